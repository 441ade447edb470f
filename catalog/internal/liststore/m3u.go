package liststore

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/browse"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/apps/paths"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/m3u"
)

// Find returns for each entry of a playlist file the video or song that it names; nil = the user sees none.
func (ls Lists) Find(ctx context.Context, user, playlist int32, entries []m3u.Entry) (found []*teleplay.File, err error) {
	err = ls.read(ctx, "find the files of a playlist", user, func(t userTx) error {
		file, err := t.File(user, playlist)
		if err != nil {
			return err
		}
		if err := t.RaiseTimeout(); err != nil {
			return err
		}
		f := finder{t: t, folders: map[store.FolderRef]map[string][]store.FolderRef{}, files: map[store.FolderRef]map[string][]namedFile{}}
		f.above, f.err = t.foldersAbove(file)
		ids := make([]int32, len(entries))
		for i, e := range entries {
			for _, p := range e.Paths {
				if ids[i] == 0 {
					ids[i] = f.find(p)
				}
			}
			t.ResetTimeout()
		}
		if f.err != nil {
			return f.err
		}
		files, err := t.files(ids)
		found = nil
		for _, id := range ids {
			found = append(found, files[id])
		}
		return err
	})
	return found, err
}

// foldersAbove returns the folder of a file, and then each folder above it, as the user finds them.
func (t userTx) foldersAbove(f teleplay.File) (all []store.FolderRef, err error) {
	tr, err := t.view.Tree(t.Tx, f.User)
	for id := f.Folder; err == nil && id != 0 && tr.Folder(id) != nil; id = t.view.ParentOf(tr, id) {
		all = append(all, store.FolderRef{Owner: f.User, ID: id})
	}
	return append(all, store.FolderRef{Owner: t.view.Person}), err
}

// finder follows paths through the folders that a user sees. It reads each folder once, and nothing after an error.
type finder struct {
	t       userTx
	above   []store.FolderRef                                // the folder of the playlist, and those above it
	folders map[store.FolderRef]map[string][]store.FolderRef // by paths.Key; a shared folder can have the name of an own one
	files   map[store.FolderRef]map[string][]namedFile
	err     error
}

type namedFile struct {
	id   int32
	name string
}

// find returns 0 if a path leads to no file. An absolute path is from another machine, so only its end can be in the library.
// A relative path that leads nowhere may count from another folder, so its end is matched too.
// The longest end counts. It must include a folder, because many albums have a "01.mp3".
func (f *finder) find(p m3u.Path) int32 {
	name, keys := p.Names[len(p.Names)-1], make([]string, len(p.Names))
	for i := range keys {
		keys[i] = paths.Key(p.Names[i])
	}
	if !p.Absolute && p.Up < len(f.above) {
		if id := f.below(f.above[p.Up], keys, name); id != 0 {
			return id
		}
	}
	for ; len(keys) > 1; keys = keys[1:] {
		for _, folder := range f.above {
			if id := f.below(folder, keys, name); id != 0 {
				return id
			}
		}
	}
	return 0
}

// below returns the file at a path from a folder. Of several, it prefers one with exactly this name.
func (f *finder) below(folder store.FolderRef, keys []string, name string) int32 {
	if len(keys) > 1 {
		for _, inside := range f.foldersIn(folder)[keys[0]] {
			if id := f.below(inside, keys[1:], name); id != 0 {
				return id
			}
		}
	} else if files := f.filesIn(folder)[keys[0]]; len(files) > 0 {
		return files[max(0, slices.IndexFunc(files, func(n namedFile) bool { return n.name == name }))].id
	}
	return 0
}

func (f *finder) foldersIn(folder store.FolderRef) map[string][]store.FolderRef {
	if f.folders[folder] == nil && f.err == nil {
		all, err := browse.PathReader(f.t.Tx, f.t.view, folder).Folders(paths.Query{})
		byKey := map[string][]store.FolderRef{}
		for _, d := range all {
			key := paths.Key(d.Name)
			byKey[key] = append(byKey[key], store.FolderRef{Owner: d.User, ID: d.ID})
		}
		f.folders[folder], f.err = byKey, err
	}
	return f.folders[folder]
}

func (f *finder) filesIn(folder store.FolderRef) map[string][]namedFile {
	if f.files[folder] == nil && f.err == nil {
		all, err := browse.PathReader(f.t.Tx, f.t.view, folder).Files(paths.Query{})
		byKey := map[string][]namedFile{}
		for _, file := range all {
			if file.Deleted.IsZero() && plays(file.Kind) {
				key := paths.Key(file.Name)
				byKey[key] = append(byKey[key], namedFile{file.ID, file.Name})
			}
		}
		f.files[folder], f.err = byKey, err
	}
	return f.files[folder]
}
