package api

import (
	"cmp"
	"context"
	"errors"

	"golang.org/x/sync/semaphore"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/api/internal/shapes"
)

// folderRoutes list, change and share folders.
type folderRoutes struct {
	converter
	whole *semaphore.Weighted // limits the responses with a whole folder that are built at once
}

// listFolders handles GET /api/folders: it lists folders from all levels, or those in one folder.
func (rt folderRoutes) listFolders(ctx context.Context, q *request) (err error) {
	parent, name := cmp.Or(q.queryFolder("parent_id"), new(int32)), q.queryText("name")
	ids, search := q.queryIDs("ids", maxPartSize), q.querySearch("search")
	all := q.queryFlag("all") || ids != nil || search != ""
	offset, limit, paged := q.queryPart()
	if q.invalid != nil {
		return q.invalid
	}
	var list []teleplay.Folder
	switch {
	case ids != nil:
		list, err = q.view().FoldersWithParents(ctx, ids)
	case search != "":
		list, err = q.view().FindFoldersWithParents(ctx, search, limit)
	case all && paged:
		list, err = q.view().HighestFolders(ctx, limit)
	case all:
		list, err = q.view().Folders(ctx, nil)
	case paged || name != "":
		list, err = q.view().FoldersIn(ctx, *parent, name, offset, limit)
	default:
		list, err = q.view().Folders(ctx, parent)
	}
	if errors.Is(err, teleplay.ErrNotFound) {
		list, err = nil, nil // for a parent folder that does not exist, old apps expect an empty list of folders
	}
	if err != nil || all {
		return q.respond(200, rt.forViewer(ctx, q).Folders(list), err)
	}
	out, err := subfoldersJSON(ctx, q, rt.forViewer(ctx, q), list)
	return q.respond(200, out, err)
}

// subfoldersJSON converts the folders of one parent. A folder with one film also has that film.
func subfoldersJSON(ctx context.Context, q *request, c shapes.Maker, folders []teleplay.Folder) ([]shapes.Folder, error) {
	films, err := q.view().Works().FilmsIn(ctx, folders)
	out := c.Folders(folders)
	for i, f := range folders {
		if film, found := films[f.ID]; found {
			out[i].Work = new(c.Work(film))
		}
	}
	return out, err
}

// folderTree handles GET /api/folders/tree: it returns the folders in the root folder, each with
// all folders below it.
func (rt folderRoutes) folderTree(ctx context.Context, q *request) error {
	all, err := q.view().Folders(ctx, nil)
	if err != nil {
		return err
	}
	below := map[int32][]teleplay.Folder{}
	for _, f := range all {
		below[f.Parent] = append(below[f.Parent], f)
	}
	return q.respond(200, subtrees(rt.forViewer(ctx, q), below, 0), nil)
}

// subtrees returns the folders in parent, each with all folders below it. below contains, for each
// folder ID, the folders in that folder.
func subtrees(c shapes.Maker, below map[int32][]teleplay.Folder, parent int32) []folderTreeJSON {
	return slicesx.Map(below[parent], func(f teleplay.Folder) folderTreeJSON { return folderTreeJSON{c.Folder(f), subtrees(c, below, f.ID)} })
}

// addFolder handles POST /api/folders: it creates a folder.
func (rt folderRoutes) addFolder(ctx context.Context, q *request) error {
	var in struct {
		Name   *string `json:"name"`
		Parent *int32  `json:"parent_id"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	if in.Name == nil {
		return invalidField("name", "the name of the folder is required")
	}
	parent := int32(0)
	if in.Parent != nil {
		parent = *in.Parent
	}
	if parent < 0 {
		return invalidFolder("parent_id")
	}
	f, err := q.editor().AddFolder(ctx, *in.Name, parent)
	return q.respond(201, rt.forViewer(ctx, q).Folder(f), err)
}

// getFolder handles GET /api/folders/{id}: it returns a folder with its contents. The ID 0 is the
// root folder. Without per_page, the response contains up to 5,000 folders and files, because apps
// of an older TelePlay read only one page.
func (rt folderRoutes) getFolder(ctx context.Context, q *request) error {
	id, page := q.pathFolder(), folderQuery(q, 0)
	if q.invalid != nil {
		return q.invalid
	}
	if page.PerPage == 0 {
		if err := rt.whole.Acquire(ctx, 1); err != nil {
			return err
		}
		defer rt.whole.Release(1)
	}
	v, err := q.view().FolderView(ctx, id, page)
	if err != nil {
		return err
	}
	c := rt.forViewer(ctx, q)
	subfolders, err := subfoldersJSON(ctx, q, c, v.Subfolders)
	self := c.Folder(v.Folder)
	return q.respond(200, folderViewJSON{self, self, subfolders, c.Files(v.Files), c.Folders(v.Path), shapes.NullIfEmpty(v.NextCursor), v.Folders}, err)
}

// folderQuery reads which page of a folder the client wants. If the client sends no per_page, a
// page has at most def folders and files; def = 0 means as many as the library allows.
func folderQuery(q *request, def int) teleplay.FolderQuery {
	return teleplay.FolderQuery{Cursor: q.queryText("cursor"), PerPage: q.queryInt("per_page", def, 1, 100)}
}

// changeFolder handles PATCH /api/folders/{id}: it renames a folder or moves it into another one.
func (rt folderRoutes) changeFolder(ctx context.Context, q *request, id int32) error {
	var in struct {
		Name   *string `json:"name"`
		Parent *int32  `json:"parent_id"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	if in.Parent != nil && *in.Parent < 0 {
		return invalidFolder("parent_id")
	}
	f, err := q.editor().ChangeFolder(ctx, id, teleplay.FolderChange{Name: in.Name, Parent: in.Parent})
	return q.respond(200, rt.forViewer(ctx, q).Folder(f), err)
}

// deleteFolder handles DELETE /api/folders/{id}: it moves a folder with its contents to the trash
// or deletes it permanently.
func (folderRoutes) deleteFolder(ctx context.Context, q *request, id int32) error {
	moveTo, permanent, fromTrash := q.queryFolder("move_files_to"), q.queryFlag("permanent"), q.queryFlag("from_trash")
	if q.invalid != nil {
		return q.invalid
	}
	done := messageJSON{"The folder is deleted."}
	if fromTrash {
		return q.respond(200, done, q.editor().DeleteTrashedFolder(ctx, id))
	}
	return q.respond(200, done, q.editor().DeleteFolder(ctx, id, moveTo, permanent))
}

// deleteFolders handles POST /api/folders/batch-delete: it moves several folders with their
// contents to the trash.
func (folderRoutes) deleteFolders(ctx context.Context, q *request) error {
	in, err := q.idsBody()
	if err != nil {
		return err
	}
	err = q.editor().TrashFolders(ctx, in.IDs)
	return q.respond(200, messageJSON{"The folders are in the trash."}, err)
}

// moveFolders handles POST /api/folders/batch-move: it moves several folders into another folder.
func (folderRoutes) moveFolders(ctx context.Context, q *request) error {
	in, err := q.batchBody()
	if err != nil {
		return err
	}
	err = q.editor().MoveFolders(ctx, in.IDs, in.Folder)
	return q.respond(200, messageJSON{"The folders are in their new folder."}, err)
}

type shareJSON struct {
	UserID *int32 `json:"user_id"` // nil = everybody
	CanAdd bool   `json:"can_add"`
}

func sharesJSON(shares []teleplay.Share) []shareJSON {
	return slicesx.Map(shares, func(s teleplay.Share) shareJSON { return shareJSON{shapes.NullIfZero(s.Member), s.CanAdd} })
}

// listShares handles GET /api/folders/{id}/shares: it lists the members of a folder for its owner.
func (folderRoutes) listShares(ctx context.Context, q *request, id int32) error {
	shares, err := q.view().Shares(ctx, id)
	return q.respond(200, sharesJSON(shares), err)
}

// setShares handles PUT /api/folders/{id}/shares: it replaces the shares of a folder.
func (folderRoutes) setShares(ctx context.Context, q *request, id int32) error {
	var in struct {
		Shares []struct {
			Member idOrNull `json:"user_id"`
			CanAdd bool     `json:"can_add"`
		} `json:"shares"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	if in.Shares == nil {
		return invalidField("shares", "the list of shares is required; an empty list ends all shares")
	}
	var shares []teleplay.Share
	for _, s := range in.Shares {
		if !s.Member.valid {
			return invalidField("user_id", "each share needs the ID of a person, or null for everybody")
		}
		shares = append(shares, teleplay.Share{Member: s.Member.id, CanAdd: s.CanAdd})
	}
	err := q.editor().SetShares(ctx, id, shares)
	return q.respond(200, sharesJSON(shares), err)
}

// idOrNull is a required ID in a request. It tells null from a missing field and from 0, so that, for example,
// a mistake of a client shares no folder with everybody.
type idOrNull struct {
	id    int32
	valid bool
}

func (m *idOrNull) UnmarshalJSON(b []byte) error {
	m.id, m.valid = access.ParseID(string(b))
	m.valid = (m.valid && m.id > 0) || string(b) == "null"
	return nil
}

type personJSON struct {
	ID   int32  `json:"id"`
	Name string `json:"name"`
}

// listPeople handles GET /api/people: it lists the people that the user can share a folder with.
func (folderRoutes) listPeople(ctx context.Context, q *request) error {
	users, err := q.view().People(ctx)
	out := slicesx.Map(users, func(u teleplay.User) personJSON { return personJSON{u.ID, u.Name()} })
	return q.respond(200, out, err)
}
