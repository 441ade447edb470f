package browse

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// playlistNames is how many files of a folder Playlist looks at, in the order of their names, to
// find videos and music.
const playlistNames = 5000

// Playlist returns the name of a folder, and the videos and music tracks directly in it, sorted by
// name. Folder 0 is the root folder, which has the name "". If deep is true, the videos and music
// tracks in all folders below it follow, folder by folder. The parameter most is the maximum number
// of files, and also of folders to read.
func (b Browser) Playlist(ctx context.Context, user, folder int32, deep bool, most int) (name string, files []teleplay.File, err error) {
	err = b.DB.Read(ctx, "read playlist", store.WithView(user, func(t *store.Tx, v *store.View) error {
		p, err := t.Place(v, folder)
		if err != nil {
			return err
		}
		if folder != 0 {
			if err := t.Row(`SELECT name FROM folders WHERE user_id = $1 AND id = $2`, p.Owner, folder).Scan(&name); err != nil {
				return err
			}
		}
		from := []int32{folder}
		files = nil
		if deep {
			if from, err = foldersInOrder(t, v, folder); err != nil {
				return err
			}
		}
		for _, id := range from[:min(len(from), most)] {
			p, _ := v.Shared(id)
			s := t.FilesIn(user, v.Part(cmp.Or(p.Owner, v.Person), id), false)
			more, err := store.List(t, store.ScanFile, v.SelectFile()+`WHERE f.id IN (
				SELECT id FROM (SELECT f.id, f.file_type, f.role FROM files f `+s.Where+` ORDER BY f.name_sort, f.id`+store.Limit(0, playlistNames)+`) names
				WHERE file_type IN ('video', 'audio') AND role <> 'sound')
				ORDER BY f.name_sort, f.id LIMIT $`+strconv.Itoa(len(s.Args)+1), append(s.Args, most-len(files))...)
			if err != nil {
				return err
			}
			for i := range more {
				more[i].Share = p.Share
			}
			if files = append(files, more...); len(files) == most {
				break
			}
		}
		return v.HidePrivateDetails(t, slices.Values(files))
	}))
	return name, files, err
}

// foldersInOrder returns those folders that contain files, among a folder and all folders below it.
// Each folder is followed by its subfolders, sorted by name.
func foldersInOrder(t *store.Tx, v *store.View, folder int32) (all []int32, err error) {
	own, err := v.Tree(t, v.Person)
	if err != nil {
		return nil, err
	}
	byName, err := allFolders(t, v)
	if err != nil {
		return nil, err
	}
	children, files := map[int32][]int32{}, map[int32]int{0: own.Folder(0).Count}
	for _, f := range byName {
		tr, err := v.Tree(t, f.User)
		if err != nil {
			return nil, err
		}
		parent := v.ParentOf(tr, f.ID)
		children[parent], files[f.ID] = append(children[parent], f.ID), tr.Folder(f.ID).Count
	}
	for next := []int32{folder}; len(next) > 0; {
		id := next[len(next)-1]
		next = next[:len(next)-1]
		if files[id] > 0 {
			all = append(all, id)
		}
		slices.Reverse(children[id]) // the folder that is added to the stack last is read first
		next = append(next, children[id]...)
	}
	return all, nil
}
