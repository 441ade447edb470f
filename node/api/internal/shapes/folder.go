package shapes

import "github.com/teleplay/teleplay"

// Folder is a folder without its contents.
type Folder struct {
	ID           int32           `json:"id"`
	UserID       int32           `json:"user_id"`
	Name         string          `json:"name"`
	ParentID     *int32          `json:"parent_id"`
	CreatedAt    string          `json:"created_at"`
	UpdatedAt    string          `json:"updated_at"`
	FileCount    int             `json:"file_count"`
	TotalCount   int             `json:"total_count"`
	PreviewFiles []File          `json:"preview_files"`
	Access       teleplay.Access `json:"access"`
	OwnerName    *string         `json:"owner_name"`
	Shared       bool            `json:"shared"`
	Kept         bool            `json:"kept"`
	Work         *Work           `json:"work,omitempty"`
}

// Folder returns the object for a folder, without its Work.
func (m Maker) Folder(f teleplay.Folder) Folder {
	return Folder{f.ID, f.User, f.Name, NullIfZero(f.Parent), Timestamp(f.Created), Timestamp(f.Updated), f.Files, f.Total, m.Files(f.Preview),
		f.Access, NullIfEmpty(f.OwnerName), f.Shared, m.Badges.KeepsFolder(f.ID), nil}
}

// Folders never returns nil.
func (m Maker) Folders(folders []teleplay.Folder) []Folder {
	return List(folders, m.Folder)
}
