package shapes

import (
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
)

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
	TotalSize    int64           `json:"total_size,omitempty"`
	PreviewFiles []File          `json:"preview_files"`
	Access       teleplay.Access `json:"access"`
	OwnerName    *string         `json:"owner_name"`
	Shared       bool            `json:"shared"`
	Kept         bool            `json:"kept"`
	Work         *Work           `json:"work,omitempty"`
}

// Folder returns the object for a folder, without its Work.
func (m Maker) Folder(f teleplay.Folder) Folder {
	return Folder{
		ID:           f.ID,
		UserID:       f.User,
		Name:         f.Name,
		ParentID:     NullIfZero(f.Parent),
		CreatedAt:    Timestamp(f.Created),
		UpdatedAt:    Timestamp(f.Updated),
		FileCount:    f.Files,
		TotalCount:   f.Total,
		TotalSize:    f.Size,
		PreviewFiles: m.Files(f.Preview),
		Access:       f.Access,
		OwnerName:    NullIfEmpty(f.OwnerName),
		Shared:       f.Shared,
		Kept:         m.Badges.KeepsFolder(f.ID),
	}
}

// Folders never returns nil.
func (m Maker) Folders(folders []teleplay.Folder) []Folder {
	return slicesx.Map(folders, m.Folder)
}
