package library

import (
	"context"
	"io"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/lists"
	"github.com/teleplay/teleplay/internal/works/m3u"
)

// Lists are the lists of a viewer's current profile. Everybody who may watch may change them, but see CheckKeep.
type Lists struct{ view *View }

// Lists returns the viewer's lists.
func (v *View) Lists() *Lists { return &Lists{v} }

// CheckKeep fails if a list is kept at home and the viewer may not change keeps. Its entries decide what the disks store.
func (l *Lists) CheckKeep(ctx context.Context, id int32) error {
	if l.view.viewer.Has(access.Change) {
		return nil
	}
	kept, err := l.view.catalog.Lists.IsKept(ctx, l.view.user, id)
	if kept {
		return teleplay.Fail(teleplay.ErrDenied, "forbidden", "This list is kept at home. Change it on a device that may change the library.")
	}
	return err
}

// All returns the lists with their first entries. Each says whether it contains ref, which may be zero.
func (l *Lists) All(ctx context.Context, ref lists.Ref) ([]lists.List, error) {
	return l.view.catalog.Lists.All(ctx, l.view.user, ref)
}

// Page returns a list with one page of its entries.
func (l *Lists) Page(ctx context.Context, id int32, q lists.Query) (lists.List, error) {
	return l.view.catalog.Lists.Page(ctx, l.view.user, id, q)
}

// Refs returns all entries of a list.
func (l *Lists) Refs(ctx context.Context, id int32) ([]lists.Ref, error) {
	return l.view.catalog.Lists.Refs(ctx, l.view.user, id)
}

// PlaylistIDs returns the ids of the playlists. Watch later is the first, unless it is empty.
func (l *Lists) PlaylistIDs(ctx context.Context) ([]int32, error) {
	return l.view.catalog.Lists.PlaylistIDs(ctx, l.view.user)
}

// Flat returns those of the lists that the viewer has, each as a list of files.
func (l *Lists) Flat(ctx context.Context, ids ...int32) ([]lists.Flat, error) {
	if len(ids) == 0 {
		return nil, nil
	}
	return l.view.catalog.Lists.Flat(ctx, l.view.user, ids)
}

// Queue returns the files that play for a list.
func (l *Lists) Queue(ctx context.Context, id int32, o lists.Order) ([]teleplay.File, error) {
	files, err := l.view.catalog.Lists.Queue(ctx, l.view.user, id, o)
	l.view.library.notifyShown(files...)
	return files, err
}

// Create makes a playlist with these entries.
func (l *Lists) Create(ctx context.Context, name string, refs ...lists.Ref) (lists.List, error) {
	return l.view.catalog.Lists.Create(ctx, l.view.user, name, refs...)
}

// Rename gives a playlist another name.
func (l *Lists) Rename(ctx context.Context, id int32, name string) (lists.List, error) {
	return l.view.catalog.Lists.Rename(ctx, l.view.user, id, name)
}

// Delete deletes a playlist, and ends its keep.
func (l *Lists) Delete(ctx context.Context, id int32) error {
	if err := l.CheckKeep(ctx, id); err != nil {
		return err
	}
	return l.view.catalog.Lists.Delete(ctx, l.view.user, id)
}

// Add adds works and files at the end of a list, except those that it has.
func (l *Lists) Add(ctx context.Context, id int32, refs ...lists.Ref) error {
	if err := l.CheckKeep(ctx, id); err != nil {
		return err
	}
	return l.view.catalog.Lists.Add(ctx, l.view.user, id, refs...)
}

// Remove takes a work or a file out of a list.
func (l *Lists) Remove(ctx context.Context, id int32, ref lists.Ref) error {
	if err := l.CheckKeep(ctx, id); err != nil {
		return err
	}
	return l.view.catalog.Lists.Remove(ctx, l.view.user, id, ref)
}

// Move gives an entry another position.
func (l *Lists) Move(ctx context.Context, id int32, ref lists.Ref, to int) error {
	return l.view.catalog.Lists.Move(ctx, l.view.user, id, ref, to)
}

// Arrange gives a playlist the files that change makes of those which Flat returns. It may call change several times.
func (l *Lists) Arrange(ctx context.Context, id int32, change func(files []int32) []int32) error {
	if err := l.CheckKeep(ctx, id); err != nil {
		return err
	}
	return l.view.catalog.Lists.Arrange(ctx, l.view.user, id, change)
}

// PlaylistEntry is an entry of an .m3u file.
type PlaylistEntry struct {
	Title string
	File  *teleplay.File // nil = not found
}

// ReadFile reads an .m3u file, and finds the files that it names. more is true if it has further entries.
func (l *Lists) ReadFile(ctx context.Context, s *Streams, id int32) (all []PlaylistEntry, more bool, err error) {
	f, err := l.view.library.FileToSend(ctx, l.view.viewer, id)
	if err != nil {
		return nil, false, err
	}
	if !m3u.IsPlaylist(f.Name) || f.Size > m3u.MaxSize {
		return nil, false, teleplay.Fail(teleplay.ErrInvalid, "", "A playlist must be an .m3u or .m3u8 file of at most 8 MB.")
	}
	release, err := s.largeSubtitles.Wait(ctx) // both need about the same memory
	if err != nil {
		return nil, false, err
	}
	defer release()
	data := make([]byte, f.Size)
	if _, err := io.ReadFull(s.Seekable(ctx, f), data); err != nil {
		return nil, false, err
	}
	entries, more, err := m3u.Read(data)
	if err != nil {
		return nil, false, notUsed(f, err)
	}
	files, err := l.view.catalog.Lists.Find(ctx, l.view.user, id, entries)
	for i, file := range files {
		e := PlaylistEntry{entries[i].Title, file}
		if file != nil {
			e.Title = lists.Entry{File: file}.Title()
		}
		all = append(all, e)
	}
	return all, more, err
}
