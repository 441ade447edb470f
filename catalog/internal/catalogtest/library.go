package catalogtest

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
	"github.com/teleplay/teleplay/internal/works/lookup"
	"github.com/teleplay/teleplay/internal/works/lookup/lookuptest"
)

// Library is a library of user A, in which a test names files by their paths. It reads NFO files as a leader does.
type Library struct {
	*Catalog
	T     *testing.T
	Child int32
	Added map[string]teleplay.File // by the paths with which they were added
	Texts map[int32]string         // of the NFO files
	Fake  *lookuptest.Fake
}

// WithLibrary gives a test a library without a child.
func WithLibrary(test func(*Library)) func(*testing.T, *Catalog) {
	return func(t *testing.T, tc *Catalog) {
		test(&Library{Catalog: tc, T: t, Added: map[string]teleplay.File{}, Texts: map[int32]string{}, Fake: &lookuptest.Fake{}})
	}
}

// WithChild gives a test a library with a child, who has the folder Kids and the age limit 8.
func WithChild(test func(*Library)) func(*testing.T, *Catalog) {
	return WithLibrary(func(n *Library) {
		n.Child = n.NewProfile(n.T, n.A, new(8), n.FolderAt(n.A, "Kids"))
		test(n)
	})
}

func (n *Library) FolderAt(owner int32, dir string) int32 {
	if dir == "." {
		return 0
	}
	parent := n.FolderAt(owner, path.Dir(dir))
	for _, d := range check.Must(n.Folders(n.T.Context(), owner, &parent))(n.T) {
		if d.Name == path.Base(dir) {
			return d.ID
		}
	}
	return n.NewFolder(n.T, owner, path.Base(dir), parent)
}

// AddFrom adds files that a person has sent to the folders of an owner. "Film.nfo=R" is an NFO file with this rating, and
// a text that begins with "<" is its whole content.
func (n *Library) AddFrom(sender, owner int32, paths ...string) {
	for _, p := range paths {
		p, text, _ := strings.Cut(p, "=")
		u := n.NextUpload(owner, path.Base(p))
		u.Chat, u.File.Folder, u.File.Kind = check.Must(n.User(n.T.Context(), sender))(n.T).TelegramID, n.FolderAt(owner, path.Dir(p)), teleplay.Document
		if kind, known := teleplay.KindByName(p); known {
			u.File.Kind = kind
		}
		element := "movie"
		if strings.HasSuffix(p, "tvshow.nfo") {
			element = "tvshow"
		} else if strings.Contains(p, "E0") {
			element = "episodedetails"
		}
		if !strings.HasPrefix(text, "<") {
			text = fmt.Sprintf("<%s><mpaa>%s</mpaa></%[1]s>", element, text)
		}
		n.Added[p] = check.Must(n.AddFile(n.T.Context(), u))(n.T)
		n.Texts[n.Added[p].ID] = text
	}
}

// Add adds files of user A, and lets the leader read them.
func (n *Library) Add(paths ...string) {
	n.AddFrom(n.A, n.A, paths...)
	n.Settle()
}

// Settle groups the library, and computes details until no work is due.
func (n *Library) Settle() {
	n.T.Helper()
	service := lookup.New(lookup.Options{Catalog: n.Lookups, TMDB: "http://tmdb.test", TVmaze: "http://tvmaze.test", Transport: n.Fake})
	read := func(_ context.Context, f teleplay.File) ([]byte, error) { return []byte(n.Texts[f.ID]), nil }
	w := details.New(details.Options{Catalog: n.WorkDetails, Lookup: service, ReadFile: read})
	for range 100 {
		check.OK(n.T, n.Regroup(n.T.Context()))
		if worked, _, err := w.Step(n.T.Context()); !worked {
			check.OK(n.T, err)
			return
		}
	}
	n.T.Fatal("works stay due")
}

// SeesNow checks which files the child finds and can open, by their first paths and without NFO files.
func (n *Library) SeesNow(want ...string) {
	n.T.Helper()
	var got []string
	listed := check.Must(n.Files(n.T.Context(), n.Child, teleplay.FileQuery{PerPage: 100}))(n.T).Files
	for p, f := range n.Added {
		_, err := n.File(n.T.Context(), n.Child, f.ID)
		check.Equal(n.T, slices.ContainsFunc(listed, func(l teleplay.File) bool { return l.ID == f.ID }), err == nil)
		if err == nil && path.Ext(p) != ".nfo" {
			got = append(got, p)
		}
	}
	check.Equal(n.T, slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(want)))
}

// Sees is SeesNow, before and after the leader has done its work.
func (n *Library) Sees(want ...string) {
	n.T.Helper()
	n.SeesNow(want...)
	n.Settle()
	n.SeesNow(want...)
}

func (n *Library) View(p string) works.View { return n.ViewOfWork(n.T, n.Added[p]) }

func (n *Library) SetAge(p string, age *int) {
	check.OK(n.T, n.WorkDetails.SetAge(n.T.Context(), n.Added[p].User, n.View(p).ID, age))
	n.Settle()
}

func (n *Library) Move(p string, folder int32) {
	f := n.Added[p]
	check.Must(n.MoveFiles(n.T.Context(), f.User, []int32{f.ID}, folder, false))(n.T)
}

func (n *Library) Purge(p string) { check.OK(n.T, n.PurgeFile(n.T.Context(), n.A, n.Added[p].ID)) }
