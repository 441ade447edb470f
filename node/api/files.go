package api

import (
	"cmp"
	"context"
	"errors"

	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/node/api/internal/shapes"
)

// fileRoutes list and change files.
type fileRoutes struct{ converter }

// listFiles handles GET /api/files: it lists files that the user may see.
func (rt fileRoutes) listFiles(ctx context.Context, q *request) error {
	c := rt.forViewer(ctx, q)
	keptFirst, hideWorks, ids := q.queryFlag("kept_first"), q.queryFlag("hide_works"), q.queryIDs("ids", 100)
	query, err := fileQuery(q, c.Badges)
	if err == nil && hideWorks && query.Search != "" {
		query.HideWorks, err = q.view().Works().FoundAsWhole(ctx, query)
	}
	if err != nil {
		return err
	}
	var list teleplay.FileList
	switch {
	case ids != nil:
		list, err = q.view().FilesByID(ctx, ids)
		query.IDsOnly = false
	case keptFirst && query.Posts != nil:
		list, err = q.view().FilesKeptFirst(ctx, query, c.Badges.KeepsFile)
	default:
		list, err = q.view().Files(ctx, query)
	}
	if errors.Is(err, teleplay.ErrNotFound) {
		// For a folder that does not exist, old apps expect an empty list of files.
		list, err = teleplay.FileList{Page: query.Page, PerPage: query.PerPage}, nil
	}
	if err != nil {
		return err
	}
	out := fileListJSON{c.Files(list.Files), list.Total, list.Page, list.PerPage, shapes.NullIfEmpty(list.NextCursor), nil}
	if query.IDsOnly {
		out.IDs = new(append([]int32{}, list.IDs...))
	}
	return q.respond(200, out, nil)
}

// queryFilter reads the filters that lists of files and of works have in common.
func queryFilter(q *request, badges athome.Badges) (out teleplay.FileQuery) {
	out.Folder, out.Kind = q.queryFolder("folder_id"), teleplay.FileKind(q.queryText("file_type"))
	out.Favorite, out.Watched = q.queryOptionalFlag("favorite"), q.queryOptionalFlag("watched")
	out.MinSize, out.MaxSize = *cmp.Or(q.querySize("min_size"), new(int64)), q.querySize("max_size")
	if q.queryFlag("at_home") {
		out.Posts = badges.Filter()
	}
	return out
}

// fileQuery reads which files the client wants to list, and in which order. Without folder_id, these are the files in the root
// folder or, if the client searches or chooses a file type, photos, a mark or what is at home, those in all folders.
func fileQuery(q *request, badges athome.Badges) (teleplay.FileQuery, error) {
	out := queryFilter(q, badges)
	out.Search, out.Cursor, out.Recursive, out.Photos = q.querySearch("search"), q.queryText("cursor"), q.queryFlag("recursive"), q.queryFlag("photos")
	out.HideSubtitles, out.HideEpisodes, out.HideCompanions = q.queryFlag("hide_subtitles"), q.queryFlag("hide_episodes"), q.queryFlag("hide_companions")
	if out.Folder == nil && out.Posts == nil && out.Search == "" && out.Kind == "" && !out.Photos && out.Marks == (teleplay.Marks{}) {
		out.Folder = new(int32)
	}
	out.Sort = q.queryEnum("sort", "created_at", "name", "title", "size", "duration", "watched_at", "taken_at")
	if out.Photos && out.Sort == "" {
		out.Sort = "taken_at"
	}
	order := q.queryEnum("order", "asc", "desc")
	out.Asc = order == "asc" || (order == "" && (out.Sort == "name" || out.Sort == "title"))
	out.Page, out.PerPage = q.queryPage()
	out.IDsOnly = q.queryEnum("fields", "id") == "id"
	return out, q.invalid
}

// getFile handles GET /api/files/{id}: it returns the data about a file, such as its name and
// length.
func (rt fileRoutes) getFile(ctx context.Context, q *request, id int32) error {
	f, err := q.view().Details(ctx, id)
	return q.respond(200, rt.forViewer(ctx, q).File(f), err)
}

// changeFile handles PATCH /api/files/{id}: it renames a file, moves it to another folder or marks it
// as a favourite.
func (rt fileRoutes) changeFile(ctx context.Context, q *request, id int32) error {
	var in struct {
		Name          *string `json:"file_name"`
		Folder        *int32  `json:"folder_id"`
		Favorite      *bool   `json:"favorite"`
		WithSubtitles bool    `json:"with_subtitles"`
		RefuseTaken   bool    `json:"refuse_taken"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	if in.Folder != nil && *in.Folder < 0 {
		return invalidFolder("folder_id")
	}
	f, err := q.editor().ChangeFile(ctx, id, teleplay.FileChange(in))
	return q.respond(200, rt.forViewer(ctx, q).File(f), err)
}

// deleteFile handles DELETE /api/files/{id}: it moves a file to the trash or deletes it
// permanently.
func (fileRoutes) deleteFile(ctx context.Context, q *request, id int32) error {
	permanent, fromTrash := q.queryFlag("permanent"), q.queryFlag("from_trash")
	if q.invalid != nil {
		return q.invalid
	}
	done := messageJSON{"The file is deleted."}
	if fromTrash {
		return q.respond(200, done, q.editor().DeleteTrashedFiles(ctx, id))
	}
	return q.respond(200, done, q.editor().DeleteFile(ctx, id, permanent))
}

// separateFile handles POST /api/files/{id}/separate: it replaces a joined file by its pieces.
func (rt fileRoutes) separateFile(ctx context.Context, q *request, id int32) error {
	files, err := q.editor().SeparateFile(ctx, id)
	return q.respond(200, piecesJSON{rt.forViewer(ctx, q).Files(files)}, err)
}

type piecesJSON struct {
	Files []shapes.File `json:"files"`
}

type duplicateJSON struct {
	Files []shapes.File `json:"files"`
}

// duplicates handles GET /api/files/duplicates: it lists files that the user has more than once.
func (rt fileRoutes) duplicates(ctx context.Context, q *request) error {
	page, perPage := q.queryPage()
	if q.invalid != nil {
		return q.invalid
	}
	groups, err := q.view().Duplicates(ctx, page, perPage)
	c := rt.forViewer(ctx, q)
	return q.respond(200, slicesx.Map(groups, func(files []teleplay.File) duplicateJSON { return duplicateJSON{c.Files(files)} }), err)
}

type storageJSON struct {
	TotalSize int64                       `json:"total_size"`
	Limit     int                         `json:"limit"` // storage limit of the user; always -1, because there is no limit
	Files     int                         `json:"files"`
	ByType    map[teleplay.FileKind]int64 `json:"by_type"`
	TrashSize int64                       `json:"trash_size"`
}

// storage handles GET /api/files/storage: it returns how many bytes the files of the user need.
func (fileRoutes) storage(ctx context.Context, q *request) error {
	usage, err := q.view().Usage(ctx)
	return q.respond(200, newStorageJSON(usage), err)
}

func newStorageJSON(usage []teleplay.Usage) storageJSON {
	out := storageJSON{Limit: -1, ByType: map[teleplay.FileKind]int64{teleplay.Video: 0, teleplay.Audio: 0, teleplay.Document: 0, teleplay.Image: 0}}
	for _, u := range usage {
		if u.Trashed {
			out.TrashSize += u.Size
			continue
		}
		out.TotalSize += u.Size
		out.Files += u.Files
		out.ByType[u.Kind] += u.Size
	}
	return out
}

// maxFoundFolders is how many folders a search returns at most.
const maxFoundFolders = 20

// searchJSON is the response to a search. It contains the found files twice, in results and in
// files, because some apps read one of these fields and some the other.
type searchJSON struct {
	Query   string          `json:"query"`
	Results []shapes.File   `json:"results"`
	Total   int             `json:"total"`
	Files   []shapes.File   `json:"files"`
	Folders []shapes.Folder `json:"folders"`
}

// search handles GET /api/tv/search: it finds files and folders by words from their names.
func (rt fileRoutes) search(ctx context.Context, q *request) error {
	part := q.querySearch("q")
	if part == "" {
		q.refuse(invalidInput("q", texts.New("the search text must have at least one character")))
	}
	limit := q.queryInt("limit", 30, 1, 100)
	if q.invalid != nil {
		return q.invalid
	}
	list, err := q.view().Files(ctx, teleplay.FileQuery{Search: part, PerPage: limit})
	if err != nil {
		return err
	}
	folders, err := q.view().FindFolders(ctx, part, maxFoundFolders)
	c := rt.forViewer(ctx, q)
	files := c.Files(list.Files)
	return q.respond(200, searchJSON{part, files, list.Total, files, c.Folders(folders)}, err)
}

// prepareFile handles POST /api/files/{id}/prepare. Apps send this request for a file that the user
// will probably play soon, so that the file then starts faster.
func (fileRoutes) prepareFile(ctx context.Context, q *request, id int32) error {
	var in struct {
		Position *float64 `json:"position"`
		OnPage   bool     `json:"on_page"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	f, err := q.view().File(ctx, id)
	if err != nil {
		return err
	}
	if !in.OnPage {
		q.library().Prepare(f, in.Position)
	}
	q.library().PrepareLikely(f, in.Position, in.OnPage)
	return q.respond(202, messageJSON{"The server is preparing the file."}, nil)
}

// prepareFiles handles POST /api/stream/prefetch. It prepares several files that the user may play
// soon. If one of them does not exist, it prepares none.
func (fileRoutes) prepareFiles(ctx context.Context, q *request) error {
	var in struct {
		IDs []int32 `json:"file_ids"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	if len(in.IDs) == 0 || len(in.IDs) > library.MaxPrepared {
		return invalidField("file_ids", "file_ids must have 1 to 20 IDs")
	}
	files := make([]teleplay.File, len(in.IDs))
	for i, id := range in.IDs {
		var err error
		if files[i], err = q.view().File(ctx, id); err != nil {
			return err
		}
	}
	for _, f := range files {
		q.library().Prepare(f, nil)
	}
	return q.respond(202, messageJSON{"The server is preparing the files."}, nil)
}
