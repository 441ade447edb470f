package api

import (
	"cmp"
	"context"
	"fmt"
	"strconv"
	"time"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/api/internal/shapes"
)

// trashRoutes list, empty and restore the trash.
type trashRoutes struct{}

type trashedJSON struct {
	FileID     *int32  `json:"file_id"`
	FolderID   *int32  `json:"folder_id"`
	Name       string  `json:"name"`
	Files      int     `json:"files"`
	Size       int64   `json:"size"`
	TrashedAt  string  `json:"trashed_at"`
	PurgeAt    string  `json:"purge_at"`
	OwnerName  *string `json:"owner_name"`
	FromBackup bool    `json:"from_backup,omitempty"`
	Replaced   bool    `json:"replaced,omitempty"`
	Held       bool    `json:"held,omitempty"`

	FolderName string        `json:"folder_name,omitempty"`
	Deletion   *deletionJSON `json:"deletion,omitempty"`
}

type deletionJSON struct {
	ID        int64   `json:"id"`
	FileIDs   []int32 `json:"file_ids"`
	FolderIDs []int32 `json:"folder_ids"`
	Others    int     `json:"others"`
	PosterURL string  `json:"poster_url,omitempty"`
}

type trashJSON struct {
	Items   []trashedJSON `json:"items"`
	Total   int           `json:"total"`
	Page    int           `json:"page"`
	PerPage int           `json:"per_page"`
	Days    int           `json:"days"` // for how many days deleted files stay in the trash; 0 = there is no trash
}

// listTrash handles GET /api/trash: it lists the deleted files and folders that the user can
// restore.
func (trashRoutes) listTrash(ctx context.Context, q *request) error {
	page, perPage := q.queryPage()
	query := teleplay.TrashQuery{Page: page, PerPage: perPage, Grouped: q.queryFlag("grouped")}
	if text := q.queryParam("deletion"); text != nil {
		id, err := strconv.ParseUint(*text, 10, 47)
		if err != nil {
			return invalidField("deletion", "deletion must be the ID of a deletion")
		}
		query.Deleted = time.UnixMilli(int64(id))
	}
	if q.invalid != nil {
		return q.invalid
	}
	items, total, err := q.view().Trash(ctx, query)
	out := trashJSON{slicesx.Map(items, newTrashedJSON), total, page, perPage, int(q.leader.parts.TrashLife / (24 * time.Hour))}
	return q.respond(200, out, err)
}

func newTrashedJSON(i teleplay.Trashed) trashedJSON {
	out := trashedJSON{
		Name:       i.Name,
		Files:      i.Files,
		Size:       i.Size,
		TrashedAt:  shapes.Timestamp(i.Deleted),
		PurgeAt:    shapes.Timestamp(i.Purge),
		OwnerName:  shapes.NullIfEmpty(i.OwnerName),
		FromBackup: i.Restored,
		Replaced:   i.Replaced,
		Held:       i.Held,
		FolderName: i.FolderName,
	}
	if d := i.Deletion; d != nil {
		out.Deletion = &deletionJSON{i.Deleted.UnixMilli(), append([]int32{}, d.Files...), append([]int32{}, d.Folders...), d.Others, ""}
		if d.Poster != 0 {
			out.Deletion.PosterURL = fmt.Sprintf("/api/thumbnail/%d?in_trash=1", d.Poster)
		}
	}
	if i.Folder {
		out.FolderID = &i.ID
	} else {
		out.FileID = &i.ID
	}
	return out
}

// emptyTrash handles DELETE /api/trash: it permanently deletes everything in the trash of the user.
func (trashRoutes) emptyTrash(ctx context.Context, q *request) error {
	err := q.editor().EmptyTrash(ctx)
	return q.respond(200, messageJSON{"The trash is empty now."}, err)
}

type restoredJSON struct {
	Message   string  `json:"message"`
	FileIDs   []int32 `json:"file_ids"`
	FolderIDs []int32 `json:"folder_ids"`
}

// restore handles POST /api/trash/restore: it takes files and folders out of the trash.
func (trashRoutes) restore(ctx context.Context, q *request) error {
	var in struct {
		Files   []int32 `json:"file_ids"`
		Folders []int32 `json:"folder_ids"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	files, filesErr := uniqueIDs(in.Files)
	folders, err := uniqueIDs(in.Folders)
	if err = cmp.Or(filesErr, err); err != nil {
		return err
	}
	if len(files)+len(folders) == 0 {
		return invalidField("file_ids", "file_ids or folder_ids is required")
	}
	files, folders, err = q.editor().Restore(ctx, files, folders)
	return q.respond(200, restoredJSON{"The files and folders are no longer in the trash.", append([]int32{}, files...), append([]int32{}, folders...)}, err)
}
