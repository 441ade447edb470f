package api

import (
	"context"
	"errors"

	"github.com/teleplay/teleplay"
)

// listFiles handles GET /api/files: it lists files that the user may see.
func (a *API) listFiles(ctx context.Context, q *request) error {
	query, err := fileQuery(q)
	if err != nil {
		return err
	}
	list, err := q.library.Files(ctx, q.user.ID, query)
	if errors.Is(err, teleplay.ErrNotFound) {
		// For a folder that does not exist, old apps expect an empty list of files.
		list, err = teleplay.FileList{Page: query.Page, PerPage: query.PerPage}, nil
	}
	if err != nil {
		return err
	}
	q.library.notifyShown(list.Files...)
	out := fileListJSON{a.filesJSON(list.Files), list.Total, list.Page, list.PerPage, nullIfEmpty(list.NextCursor), nil}
	if query.IDsOnly {
		ids := append([]int32{}, list.IDs...)
		out.IDs = &ids
	}
	q.writeJSON(200, out)
	return nil
}

// fileQuery reads which files the client wants to list, and in which order. Without folder_id,
// these are the files in the root folder or, if the client searches or chooses a file type or a
// mark, those in all folders.
func fileQuery(q *request) (teleplay.FileQuery, error) {
	var out teleplay.FileQuery
	var err error
	if out.Folder, err = q.queryFolder("folder_id"); err != nil {
		return out, err
	}
	if out.Search, err = q.querySearch("search"); err != nil {
		return out, err
	}
	if s := q.queryParam("file_type"); s != nil {
		out.Kind = teleplay.FileKind(*s)
	}
	if err := readFilters(q, &out); err != nil {
		return out, err
	}
	if out.Folder == nil && out.Search == "" && out.Kind == "" && out.Marks == (teleplay.Marks{}) {
		out.Folder = new(int32)
	}
	if out.Sort, err = q.queryEnum("sort", "created_at", "name", "size", "duration", "watched_at", "taken_at"); err != nil {
		return out, err
	}
	order, err := q.queryEnum("order", "asc", "desc")
	if err != nil {
		return out, err
	}
	out.Asc = order == "asc" || (order == "" && out.Sort == "name")
	if out.Page, err = q.queryInt("page", 1, 1, 1<<31-1); err != nil {
		return out, err
	}
	if out.PerPage, err = q.queryInt("per_page", 20, 1, 100); err != nil {
		return out, err
	}
	if s := q.queryParam("cursor"); s != nil {
		out.Cursor = *s
	}
	fields, err := q.queryEnum("fields", "id")
	out.IDsOnly = fields == "id"
	return out, err
}

// readFilters reads the parameters that select files by marks and size, and that add or leave out files.
func readFilters(q *request, out *teleplay.FileQuery) (err error) {
	if out.Favorite, err = q.queryOptionalFlag("favorite"); err != nil {
		return err
	}
	if out.Watched, err = q.queryOptionalFlag("watched"); err != nil {
		return err
	}
	if out.Recursive, err = q.queryFlag("recursive"); err != nil {
		return err
	}
	if out.HideSubtitles, err = q.queryFlag("hide_subtitles"); err != nil {
		return err
	}
	if out.HideEpisodes, err = q.queryFlag("hide_episodes"); err != nil {
		return err
	}
	if out.MaxSize, err = q.querySize("max_size"); err != nil {
		return err
	}
	smallest, err := q.querySize("min_size")
	if smallest != nil {
		out.MinSize = *smallest
	}
	return err
}

// getFile handles GET /api/files/{id}: it returns the data about a file, such as its name and
// length.
func (a *API) getFile(ctx context.Context, q *request) error {
	id, err := q.pathID()
	if err != nil {
		return err
	}
	f, err := q.library.File(ctx, q.user.ID, id)
	if err != nil {
		return err
	}
	q.library.notifyShown(f)
	q.writeJSON(200, a.fileJSON(f))
	return nil
}

// changeFile handles PATCH /api/files/{id}: it renames a file, moves it to another folder or marks it
// as a favourite.
func (a *API) changeFile(ctx context.Context, q *request) error {
	id, err := q.pathID()
	if err != nil {
		return err
	}
	var in struct {
		Name          *string `json:"file_name"`
		Folder        *int32  `json:"folder_id"`
		Favorite      *bool   `json:"favorite"`
		WithSubtitles bool    `json:"with_subtitles"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	if in.Folder != nil && *in.Folder < 0 {
		return invalidField("folder_id", "a folder ID must be an integer from 0 to 2147483647; 0 is the root folder")
	}
	f, err := q.library.ChangeFile(ctx, q.user.ID, id, teleplay.FileChange{Name: in.Name, Folder: in.Folder, Favorite: in.Favorite, WithSubtitles: in.WithSubtitles})
	if err != nil {
		return err
	}
	q.writeJSON(200, a.fileJSON(f))
	return nil
}

// deleteFile handles DELETE /api/files/{id}: it moves a file to the trash or deletes it
// permanently.
func (a *API) deleteFile(ctx context.Context, q *request) error {
	id, err := q.pathID()
	if err != nil {
		return err
	}
	permanent, err := q.queryFlag("permanent")
	if err != nil {
		return err
	}
	if permanent {
		err = q.library.PurgeFile(ctx, q.user.ID, id)
	} else {
		err = q.library.TrashFile(ctx, q.user.ID, id)
	}
	if err != nil {
		return err
	}
	q.writeJSON(200, messageJSON{"The file is deleted."})
	return nil
}
