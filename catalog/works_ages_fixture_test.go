package catalog_test

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
	"github.com/teleplay/teleplay/internal/works/lookup"
	"github.com/teleplay/teleplay/internal/works/lookup/lookuptest"
)

// childLibrary is a library of user a, whose child has the folder Kids and the age limit 8.
type childLibrary struct {
	*testCatalog
	t     *testing.T
	child int32
	files map[string]teleplay.File // by the paths with which they were added
	texts map[int32]string         // of the NFO files
	fake  *lookuptest.Fake
}

func (n *childLibrary) folderAt(owner int32, dir string) int32 {
	if dir == "." {
		return 0
	}
	parent := n.folderAt(owner, path.Dir(dir))
	for _, d := range must(n.Folders(n.t.Context(), owner, &parent))(n.t) {
		if d.Name == path.Base(dir) {
			return d.ID
		}
	}
	return n.folder(n.t, owner, path.Base(dir), parent)
}

// addFrom adds files that a person has sent to the folders of an owner. "Film.nfo=R" is an NFO file with this rating, and
// a text that begins with "<" is its whole content.
func (n *childLibrary) addFrom(sender, owner int32, paths ...string) {
	for _, p := range paths {
		p, text, _ := strings.Cut(p, "=")
		u := n.upload(owner, path.Base(p))
		u.Chat, u.File.Folder, u.File.Kind = must(n.User(n.t.Context(), sender))(n.t).TelegramID, n.folderAt(owner, path.Dir(p)), teleplay.Document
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
		n.files[p] = must(n.AddFile(n.t.Context(), u))(n.t)
		n.texts[n.files[p].ID] = text
	}
}

// add adds files of user a, and lets the leader read them.
func (n *childLibrary) add(paths ...string) {
	n.addFrom(n.a, n.a, paths...)
	n.work()
}

// work groups the library, and computes details until no work is due.
func (n *childLibrary) work() {
	n.t.Helper()
	service := lookup.New(lookup.Options{Catalog: n.Works().Lookups(), TMDB: "http://tmdb.test", TVmaze: "http://tvmaze.test", Transport: n.fake})
	w := details.New(details.Options{Catalog: n.Works().Details(), Lookup: service, ReadFile: func(_ context.Context, f teleplay.File) ([]byte, error) { return []byte(n.texts[f.ID]), nil }})
	for range 100 {
		ok(n.t, n.Works().Regroup(n.t.Context()))
		if worked, _, err := w.Step(n.t.Context()); !worked {
			ok(n.t, err)
			return
		}
	}
	n.t.Fatal("works stay due")
}

// seesNow checks which files the child finds and can open, by their first paths and without NFO files.
func (n *childLibrary) seesNow(want ...string) {
	n.t.Helper()
	var got []string
	listed := must(n.Files(n.t.Context(), n.child, teleplay.FileQuery{PerPage: 100}))(n.t).Files
	for p, f := range n.files {
		_, err := n.File(n.t.Context(), n.child, f.ID)
		if equal(n.t, slices.ContainsFunc(listed, func(l teleplay.File) bool { return l.ID == f.ID }), err == nil); err == nil && path.Ext(p) != ".nfo" {
			got = append(got, p)
		}
	}
	equal(n.t, slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(want)))
}

// sees is seesNow, before and after the leader has done its work.
func (n *childLibrary) sees(want ...string) {
	n.t.Helper()
	n.seesNow(want...)
	n.work()
	n.seesNow(want...)
}

func (n *childLibrary) view(p string) works.View { return n.viewOfWork(n.t, n.files[p]) }

func (n *childLibrary) setAge(p string, age *int) {
	ok(n.t, n.Works().Details().SetAge(n.t.Context(), n.files[p].User, n.view(p).ID, age))
	n.work()
}

func (n *childLibrary) move(p string, folder int32) {
	f := n.files[p]
	must(n.MoveFiles(n.t.Context(), f.User, []int32{f.ID}, folder, false))(n.t)
}

func (n *childLibrary) purge(p string) { ok(n.t, n.PurgeFile(n.t.Context(), n.a, n.files[p].ID)) }
