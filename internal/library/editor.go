package library

import (
	"context"
	"strconv"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/lists"
)

// Editor changes the library for a viewer who is logged in. The caller checks the right that its
// operation needs, with Viewer.Check.
type Editor struct {
	library *Library
	catalog *catalog.DB
	user    int32 // see ownerOf
	viewer  access.Viewer
}

// Editor returns the editor of a viewer, or nil if the viewer may change nothing at all.
func (l *Library) Editor(v access.Viewer) *Editor {
	if !v.Has(access.Watch) && !v.Has(access.Upload) {
		return nil
	}
	return &Editor{l, l.o.Catalog, ownerOf(v), v}
}

// withOwnMarks takes the results of a change of a file, and returns the file with the progress and the
// favourite mark of the viewer's profile.
func (e *Editor) withOwnMarks(ctx context.Context, f teleplay.File, err error) (teleplay.File, error) {
	if err != nil || e.viewer.Watcher() == e.user {
		return f, err
	}
	return e.catalog.File(ctx, e.viewer.Watcher(), f.ID)
}

// DeleteFile moves a file to the trash, or deletes it permanently.
func (e *Editor) DeleteFile(ctx context.Context, id int32, permanent bool) error {
	if permanent {
		return e.catalog.PurgeFile(ctx, e.user, id)
	}
	return e.catalog.TrashFile(ctx, e.user, id)
}

// DeleteFolder does that for a folder. If moveFilesTo is not nil, the folder's files first move to the folder with that ID.
func (e *Editor) DeleteFolder(ctx context.Context, id int32, moveFilesTo *int32, permanent bool) error {
	if permanent {
		return e.catalog.PurgeFolder(ctx, e.user, id, moveFilesTo)
	}
	return e.catalog.TrashFolder(ctx, e.user, id, moveFilesTo)
}

// SeparateFile replaces a file that was joined from pieces by these pieces.
func (e *Editor) SeparateFile(ctx context.Context, id int32) ([]teleplay.File, error) {
	return e.catalog.SegmentSets.Separate(ctx, e.user, id)
}

// ChangeFile renames or moves a file, or marks it as a favourite. Only the last needs no right to change the library.
func (e *Editor) ChangeFile(ctx context.Context, id int32, c teleplay.FileChange) (teleplay.File, error) {
	if err := e.checkFavorite(ctx, c.Favorite); err != nil {
		return teleplay.File{}, err
	}
	if c.Name != nil || c.Folder != nil {
		if err := e.viewer.Check(access.Change); err != nil {
			return teleplay.File{}, err
		}
		if e.viewer.Watcher() != e.user { // the person changes the file, and the profile marks it
			change := c
			change.Favorite, c = nil, teleplay.FileChange{Favorite: c.Favorite}
			if f, err := e.catalog.ChangeFile(ctx, e.user, id, change); err != nil {
				return f, err
			}
		}
	}
	return e.catalog.ChangeFile(ctx, e.viewer.Watcher(), id, c)
}

// SaveProgress saves how far the viewer has watched a file. It ignores position 0 from an old app if another
// position is saved: old apps report 0 while a film loads, also if the user closes it then or if it fails.
// It also ignores a short look at a watched file. site is that of the node that the player talks to.
func (e *Editor) SaveProgress(ctx context.Context, site string, file int32, u teleplay.ProgressUpdate) (teleplay.Progress, error) {
	if e.viewer.OldApp && u.Position == 0 && (u.Completed == nil || !*u.Completed) {
		if p, err := e.library.View(e.viewer).Progress(ctx, file); err != nil || p.Position != 0 {
			return p, err
		}
	}
	if e.library.looks.isShort(e.lookKey(), file, u, e.library.o.Now()) {
		if p, err := e.KeepAlive(ctx, site, file, u); err != nil || (p.Completed && p.Start == 0 && !reachesEnd(u, p)) {
			return p, err
		}
	}
	// Jellyfin's apps start the same version for everybody, so theirs is no choice. A late report must not undo a later one.
	if u.Position > 0 && e.viewer.Device == 0 && !u.IsLate(e.library.o.Now()) {
		_ = e.catalog.RememberVersion(ctx, e.viewer.Watcher(), file) // the position is saved all the same
	}
	p, err := e.catalog.SaveProgress(ctx, e.viewer.Watcher(), file, u)
	p.User = e.viewer.User.ID
	if err == nil {
		e.watched(site, file, u)
	}
	return p, err
}

// KeepAlive notes that the viewer's player is open at a position, and returns the saved progress. It saves
// nothing: a paused player must not undo what the person does on another device.
func (e *Editor) KeepAlive(ctx context.Context, site string, file int32, u teleplay.ProgressUpdate) (teleplay.Progress, error) {
	p, err := e.library.View(e.viewer).Progress(ctx, file)
	if err == nil {
		e.library.looks.open(e.lookKey(), p, u.Position, e.library.o.Now())
		e.watched(site, file, u)
	}
	return p, err
}

func (e *Editor) lookKey() lookKey { return lookKey{e.viewer.Session, e.viewer.Watcher()} }

func (e *Editor) watched(site string, file int32, u teleplay.ProgressUpdate) {
	if u.OtherVersion || u.IsLate(e.library.o.Now()) { // nobody plays there now, so nothing is fetched ahead
		return
	}
	e.library.o.Watched(site, keep.Viewer{Client: strconv.Itoa(int(e.viewer.Session)), User: e.viewer.User.ID, File: file}, u)
}

// The following methods are those of Catalog, for this viewer.

func (e *Editor) MoveFiles(ctx context.Context, ids []int32, folder int32, subtitles bool) (teleplay.BatchResult, error) {
	return e.catalog.MoveFiles(ctx, e.user, ids, folder, subtitles)
}

func (e *Editor) TrashFiles(ctx context.Context, ids []int32, with teleplay.TrashOptions) (teleplay.BatchResult, error) {
	return e.catalog.TrashFiles(ctx, e.user, ids, with)
}

func (e *Editor) MarkFiles(ctx context.Context, ids []int32, m teleplay.Marks) error {
	if err := e.checkFavorite(ctx, m.Favorite); err != nil {
		return err
	}
	return e.catalog.MarkFiles(ctx, e.viewer.Watcher(), ids, m)
}

// checkFavorite fails if a mark is given and the viewer may not change the list of favourites.
func (e *Editor) checkFavorite(ctx context.Context, mark *bool) error {
	if mark == nil {
		return nil
	}
	return e.library.View(e.viewer).Lists().CheckKeep(ctx, lists.Favorites)
}

func (e *Editor) AddThumb(ctx context.Context, file int32, t teleplay.Thumb) (teleplay.File, error) {
	f, err := e.catalog.AddThumb(ctx, e.user, file, t)
	return e.withOwnMarks(ctx, f, err)
}

func (e *Editor) ForgetProgress(ctx context.Context, file int32) error {
	return e.catalog.ForgetProgress(ctx, e.viewer.Watcher(), file)
}

func (e *Editor) AddFolder(ctx context.Context, name string, parent int32) (teleplay.Folder, error) {
	return e.catalog.AddFolder(ctx, e.user, name, parent)
}

func (e *Editor) ChangeFolder(ctx context.Context, id int32, c teleplay.FolderChange) (teleplay.Folder, error) {
	return e.catalog.ChangeFolder(ctx, e.user, id, c)
}

func (e *Editor) MoveFolders(ctx context.Context, ids []int32, parent int32) error {
	return e.catalog.MoveFolders(ctx, e.user, ids, parent)
}

func (e *Editor) TrashFolders(ctx context.Context, ids []int32) error {
	return e.catalog.TrashFolders(ctx, e.user, ids)
}

func (e *Editor) SetShares(ctx context.Context, folder int32, shares []teleplay.Share) error {
	return e.catalog.SetShares(ctx, e.user, folder, shares)
}

func (e *Editor) ChangeLink(ctx context.Context, id int32, c teleplay.LinkChange) (teleplay.Link, error) {
	return e.catalog.ChangeLink(ctx, e.user, id, c)
}

func (e *Editor) DropLink(ctx context.Context, id int32) error {
	return e.catalog.DropLink(ctx, e.user, id)
}

func (e *Editor) Restore(ctx context.Context, files, folders []int32) (gotFiles, gotFolders []int32, err error) {
	return e.catalog.Restore(ctx, e.user, files, folders)
}

// DeleteTrashedFiles deletes files for good, but only if all are in the trash.
func (e *Editor) DeleteTrashedFiles(ctx context.Context, ids ...int32) error {
	return e.catalog.PurgeTrashedFiles(ctx, e.user, ids...)
}

// DeleteTrashedFolder does that for a folder.
func (e *Editor) DeleteTrashedFolder(ctx context.Context, id int32) error {
	return e.catalog.PurgeTrashedFolder(ctx, e.user, id)
}

func (e *Editor) EmptyTrash(ctx context.Context) error {
	return e.catalog.EmptyTrash(ctx, e.user)
}

func (e *Editor) Once(ctx context.Context, key string, request []byte, f func(context.Context) ([]byte, error)) (response []byte, err error) {
	return e.catalog.Once(ctx, e.viewer.Watcher(), key, request, f)
}
