package catalogtest

import (
	"context"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// NextUpload returns the data of a new upload by a user, which the test can pass to AddFile. It also
// advances the clock by a second.
func (tc *Catalog) NextUpload(user int32, name string) teleplay.Upload {
	tc.LastMessage++
	tc.Clock.Advance(time.Second)
	return teleplay.Upload{
		File: teleplay.File{
			User: user, Message: 500 + tc.LastMessage, Size: 1 << 20, Date: tc.Clock.Now(),
			Name: name, MIME: "video/mp4", Kind: teleplay.Video, Duration: 100,
		},
		Chat: int64(user), Source: tc.LastMessage, Random: int64(tc.LastMessage), Document: 9, DC: 2,
	}
}

func (tc *Catalog) NewFile(t *testing.T, user int32, name string, folder int32) teleplay.File {
	t.Helper()
	u := tc.NextUpload(user, name)
	u.File.Folder = folder
	return check.Must(tc.AddFile(t.Context(), u))(t)
}

func (tc *Catalog) NewFolder(t *testing.T, user int32, name string, parent int32) int32 {
	t.Helper()
	return check.Must(tc.AddFolder(t.Context(), user, name, parent))(t).ID
}

// EventsSince returns the user's events whose numbers are higher than after, at most 100. It checks
// the fields Rev and User of each event and then sets them to 0, so that a test can compare the
// other fields.
func (tc *Catalog) EventsSince(t *testing.T, user int32, after int64) []teleplay.Event {
	t.Helper()
	events, complete, err := tc.Events(t.Context(), user, after, 100)
	if err != nil || !complete {
		t.Fatalf("Events returned complete = %v and error %v, want true and no error", complete, err)
	}
	for i := range events {
		if events[i].User != user || events[i].Rev != after+int64(i)+1 {
			t.Fatalf("event %d of user %d has the wrong user or number: %+v", i, user, events[i])
		}
		events[i].Rev, events[i].User = 0, 0
	}
	return events
}

func (tc *Catalog) RevOf(t *testing.T, user int32) int64 {
	t.Helper()
	return check.Must(tc.Rev(context.Background(), user))(t)
}

func FileNames(files []teleplay.File) (names []string) {
	for _, f := range files {
		names = append(names, f.Name)
	}
	return names
}

func FolderNames(folders []teleplay.Folder) (names []string) {
	for _, f := range folders {
		names = append(names, f.Name)
	}
	return names
}

// AddNamed adds files to a folder and returns their ids by name. The extension of the name decides
// whether a file is a video, music or another document.
func (tc *Catalog) AddNamed(t *testing.T, folder int32, names ...string) map[string]int32 {
	t.Helper()
	ids := map[string]int32{}
	for _, name := range names {
		u := tc.NextUpload(tc.A, name)
		u.File.Folder = folder
		switch name[len(name)-4:] {
		case ".srt":
			u.File.Kind = teleplay.Document
		case ".mp3":
			u.File.Kind = teleplay.Audio
		}
		ids[name] = check.Must(tc.AddFile(t.Context(), u))(t).ID
	}
	return ids
}

// Found returns the names of the files that a user's search finds, sorted and joined by commas.
func (tc *Catalog) Found(t *testing.T, user int32, search string) string {
	t.Helper()
	return strings.Join(FileNames(check.Must(tc.Files(t.Context(), user, teleplay.FileQuery{Search: search, Sort: "name", Asc: true}))(t).Files), ",")
}

// Listed returns the names of the files that a query selects for a user, sorted by name.
func (tc *Catalog) Listed(t *testing.T, user int32, q teleplay.FileQuery) []string {
	t.Helper()
	q.Sort, q.Asc, q.PerPage = "name", true, 100
	l := check.Must(tc.Files(t.Context(), user, q))(t)
	check.Equal(t, l.Total, len(l.Files))
	return FileNames(l.Files)
}

// AddPaths adds files of two hours with their folders to a user's library, and groups them. It returns the
// ids of the files and folders by their paths.
func (tc *Catalog) AddPaths(t *testing.T, user int32, paths ...string) map[string]int32 {
	t.Helper()
	ids := map[string]int32{".": 0}
	var folderOf func(string) int32
	folderOf = func(p string) int32 {
		if _, known := ids[p]; !known {
			ids[p] = tc.NewFolder(t, user, path.Base(p), folderOf(path.Dir(p)))
		}
		return ids[p]
	}
	for _, p := range paths {
		u := tc.NextUpload(user, path.Base(p))
		u.File.Folder, u.File.Kind, u.File.MIME, u.File.Duration = folderOf(path.Dir(p)), teleplay.Document, "", 0
		if kind, known := teleplay.KindByName(p); known {
			u.File.Kind = kind
		}
		if u.File.Kind == teleplay.Video {
			u.File.Duration = 7200
		}
		ids[p] = check.Must(tc.AddFile(t.Context(), u))(t).ID
	}
	check.OK(t, tc.Regroup(t.Context()))
	return ids
}

// AddAt adds a file with its folders, and returns it.
func (tc *Catalog) AddAt(t *testing.T, user int32, path string) teleplay.File {
	t.Helper()
	names := strings.Split(path, "/")
	u := tc.NextUpload(user, names[len(names)-1])
	for _, name := range names[:len(names)-1] {
		all := check.Must(tc.Folders(t.Context(), user, &u.File.Folder))(t)
		if i := slices.IndexFunc(all, func(d teleplay.Folder) bool { return d.Name == name }); i >= 0 {
			u.File.Folder = all[i].ID
		} else {
			u.File.Folder = tc.NewFolder(t, user, name, u.File.Folder)
		}
	}
	if u.File.Kind, _ = teleplay.KindByName(u.File.Name); u.File.Kind == "" {
		u.File.Kind = teleplay.Document
	}
	u.File.Duration = 6000
	tc.Clock.Advance(time.Second)
	return check.Must(tc.AddFile(t.Context(), u))(t)
}

func (tc *Catalog) RenameTo(t *testing.T, f teleplay.File, name string) {
	t.Helper()
	check.Must(tc.ChangeFile(t.Context(), f.User, f.ID, teleplay.FileChange{Name: &name, WithSubtitles: true}))(t)
}

// ThumbsDue returns the opened files of all users whose thumbnails the node must still download or make, the oldest first.
func (tc *Catalog) ThumbsDue(t *testing.T) (files []teleplay.File) {
	t.Helper()
	check.OK(t, tc.Read(t.Context(), "list missing thumbnails", func(tx *store.Tx) (err error) {
		files, err = store.List(tx, store.ScanFile, store.SelectFileAsOwner+`WHERE f.id IN (SELECT file_id FROM thumbs WHERE bytes IS NULL)
			AND NOT f.unopened ORDER BY f.created_at, f.id`)
		return err
	}))
	return files
}
