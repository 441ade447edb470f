// Package paths gives files and folders the names under which other programs see them as a file system.
//
// Programs remember paths, so a path should never lead to another file than before:
//
//  1. A name is used as it is if it is unique in its folder, ignoring case and the encoding of accents.
//  2. Otherwise each of these files gets its id, as in "Film [id1234567].mkv". So does a name that a path cannot
//     have, that lacks its extension, or that seems to have an id. The name with the id always works.
//  3. The name without the id still leads to the file that had it first. While that file is in the trash, the
//     name leads nowhere, and the other files keep their ids.
//  4. A folder keeps its name against files, and the viewer's own folder against shared ones.
//  5. A video with an id gets further entries for its subtitles, such as "Film [id1234567].en.srt".
package paths

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Entry is a file or a folder with its name in a path. The root folder has no name.
type Entry struct {
	Name   string
	Folder *teleplay.Folder // nil for a file
	File   *teleplay.File   // nil for a folder
}

// Query selects files or folders by one of its fields. The zero Query selects all.
type Query struct {
	Name string // the result may also have similar names
	ID   int32
}

// Reader reads what a viewer sees directly in one folder.
type Reader interface {
	// Folders sets Shared for the folders of other people.
	Folders(Query) ([]teleplay.Folder, error)
	// Files also returns files that have gone from this folder to the trash. Updated is when a file got its path.
	Files(Query) ([]teleplay.File, error)
}

// ErrNotFound is the error for a name that leads nowhere.
var ErrNotFound = teleplay.Fail(teleplay.ErrNotFound, "", "There is no such file or folder.")

// namesakes are files whose names have the same Key.
type namesakes struct{ live, trashed []*teleplay.File }

func (n *namesakes) add(f *teleplay.File) {
	if f.Deleted.IsZero() {
		n.live = append(n.live, f)
	} else {
		n.trashed = append(n.trashed, f)
	}
}

// wasTaken reports whether a file that is now in the trash had the name when f got it.
func (n *namesakes) wasTaken(f *teleplay.File) bool {
	return slices.ContainsFunc(n.trashed, func(t *teleplay.File) bool { return !t.Updated.After(f.Updated) && t.Deleted.After(f.Updated) })
}

func (n *namesakes) isUnique(f *teleplay.File) bool { return len(n.live) == 1 && !n.wasTaken(f) }

// fileNamed returns the file that has this name in the library, or nil.
func fileNamed(r Reader, name string) (*teleplay.File, error) {
	files, err := r.Files(Query{Name: name})
	var n namesakes
	for i, key := 0, Key(name); i < len(files); i++ {
		if Key(files[i].Name) == key {
			n.add(&files[i])
		}
	}
	if exact := slices.DeleteFunc(slices.Clone(n.live), func(f *teleplay.File) bool { return f.Name != name }); len(exact) > 0 {
		n.live = exact
	}
	if len(n.live) > 0 {
		if first := slices.MinFunc(n.live, byArrival); !n.wasTaken(first) {
			return first, err
		}
	}
	return nil, err
}

func byArrival(a, b *teleplay.File) int {
	return cmp.Or(a.Updated.Compare(b.Updated), cmp.Compare(a.Address.Message, b.Address.Message), cmp.Compare(a.Message, b.Message))
}

// keeperOfName returns which of the folders with the same name is shown without its id, or nil.
func keeperOfName(folders []*teleplay.Folder) *teleplay.Folder {
	if len(folders) > 1 {
		folders = slices.DeleteFunc(slices.Clone(folders), func(f *teleplay.Folder) bool { return f.Shared })
	}
	if len(folders) == 1 && isUsable(folders[0].Name) {
		return folders[0]
	}
	return nil
}

// Find returns the entry with a name. It fails with ErrNotFound. With onlyFolders it reads no files.
func Find(r Reader, name string, onlyFolders bool) (Entry, error) {
	e, key := Entry{Name: name}, Key(name)
	var err error
	switch marks := mark.FindAllStringSubmatch(key, -1); {
	case len(marks) > 0 && marks[len(marks)-1][1] == folderMark:
		e.Folder, err = findFolderWithID(r, key, idIn(marks[len(marks)-1]))
	case len(marks) > 0:
		if !onlyFolders {
			e.File, err = findFileWithID(r, key, marks)
		}
	case isUsable(name):
		if e.Folder, err = findFolder(r, name); err == nil && e.Folder == nil && !onlyFolders {
			e.File, err = fileNamed(r, name)
		}
	}
	if err == nil && e.Folder == nil && e.File == nil {
		err = ErrNotFound
	}
	return e, err
}

// idIn returns the id in a match of mark, or -1 if it is too large.
func idIn(match []string) int32 {
	id, err := strconv.ParseInt(match[2], 10, 32)
	if err != nil {
		return -1
	}
	return int32(id)
}

func findFolder(r Reader, name string) (*teleplay.Folder, error) {
	folders, err := r.Folders(Query{Name: name})
	var same []*teleplay.Folder
	for i := range folders {
		if Key(folders[i].Name) == Key(name) {
			same = append(same, &folders[i])
		}
	}
	return keeperOfName(same), err
}

func findFolderWithID(r Reader, key string, id int32) (*teleplay.Folder, error) {
	folders, err := r.Folders(Query{ID: id})
	if len(folders) == 0 || Key(folderWithID(&folders[0])) != key {
		return nil, err
	}
	return &folders[0], err
}

func fileByID(r Reader, id int32) (*teleplay.File, error) {
	files, err := r.Files(Query{ID: id})
	if len(files) == 0 || !files[0].Deleted.IsZero() {
		return nil, err
	}
	return &files[0], err
}

// findFileWithID finds a result of fileWithID or besideVideo. The last mark in the name is that of the file, or that
// of a subtitle's video.
func findFileWithID(r Reader, key string, marks [][]string) (*teleplay.File, error) {
	last, err := fileByID(r, idIn(marks[len(marks)-1]))
	if last == nil || Key(fileWithID(last)) == key {
		return last, err
	}
	video, subtitle, withID := last, last, last.Kind != teleplay.Video
	if suffix, ok := strings.CutPrefix(key, Key(videoStem(video))); ok && !withID {
		stem, _ := split(video)
		subtitle, err = fileNamed(r, stem+suffix)
	} else if len(marks) > 1 {
		video, err = fileByID(r, idIn(marks[len(marks)-2]))
	}
	if video == nil || subtitle == nil || Key(besideVideo(video, subtitle, withID)) != key {
		return nil, err
	}
	return subtitle, err
}
