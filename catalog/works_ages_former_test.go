package catalog_test

import (
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
	"github.com/teleplay/teleplay/internal/works/lookup"
	"github.com/teleplay/teleplay/internal/works/lookup/lookuptest"
)

func TestAgesLast(t *testing.T) {
	tests := map[string]func(*testing.T, *testCatalog){}
	for name, test := range map[string]func(*childLibrary){
		"purge": testAgeAfterPurge, "detach": testAgeAfterDetach, "poster": testAgeOfStrayPoster, "move": testRatingAfterMove,
		"edit in a folder": testEditInChildsFolder, "edit to another film": testEditToAnotherFilm, "rename": testAgeAfterRename,
		"edited poster": testEditedPoster, "edit of a hidden film": testEditOfHiddenFilm,
	} {
		tests[name] = func(t *testing.T, tc *testCatalog) {
			n := &childLibrary{testCatalog: tc, t: t, files: map[string]teleplay.File{}, texts: map[int32]string{}, fake: &lookuptest.Fake{}}
			n.child = tc.profile(t, tc.a, new(8), n.folderAt(tc.a, "Kids"))
			test(n)
		}
	}
	onBothDatabases(t, tests)
}

// attachIn attaches a channel with posts of these names, which must be in ascending order.
func (n *childLibrary) attachIn(dir string, names ...string) testChannel {
	c := n.attachChannel(n.t)
	must(n.ChangeFolder(n.t.Context(), n.a, c.Folder, teleplay.FolderChange{Parent: new(n.folderAt(n.a, dir))}))(n.t)
	for i, name := range names {
		c.post(channelPost(int32(i+1), name, 5))
	}
	for _, f := range c.want(names...) {
		n.files[f.Name] = f
	}
	return c
}

func testAgeAfterPurge(n *childLibrary) {
	const film, better, remake, mild = "Kids/Grim (2019).mkv", "Kids/Grim (2019) 1080p.mkv", "Kids/Grim (2030).mkv", "Kids/Kite/Kite S01E01.mkv"
	n.add(film, mild, "Kids/Dark S01E01.mkv", "Kids/Kite/Kite S01E02.mkv", "Kids/Kite/Kite S01E02.nfo=TV-MA")
	n.setAge(film, new(18))
	n.setAge("Kids/Dark S01E01.mkv", new(16))
	for p := range n.files {
		n.purge(p)
	}
	n.work()
	n.restoreItself(n.t)
	n.addFrom(n.a, n.a, better, remake, mild, "Kids/Dark S02E01.mkv", "Kids/Kite/Kite S01E02 1080p.mkv")
	n.sees(remake, mild)
	equal(n.t, n.view(better).MinAge, new(18))

	n.setAge(better, nil)
	n.purge(better)
	n.work()
	n.add(film)
	n.sees(remake, mild, film)
}

func testAgeAfterDetach(n *childLibrary) {
	names := []string{"Grim (2019).mkv", "IMG_0001.mkv", "Up (2009).mkv"}
	c := n.attachIn("Kids", names...)
	n.correct(n.t, works.Correction{Kind: teleplay.WorkFilm, Title: "Gore"}, n.files[names[1]])
	n.setAge(names[0], new(18))
	n.setAge(names[1], new(18))
	c.detach()
	n.work()
	c = n.attachIn("Kids", names...)
	n.sees(names[2])

	n.setAge(names[0], new(6))
	c.detach()
	n.work()
	n.attachIn("Kids", names...)
	n.sees(names[0], names[2])
}

func (n *childLibrary) hasPoster(user int32, video string) bool {
	n.describe(n.t, nil)
	_, err := n.Works().Details().Picture(n.t.Context(), user, n.view(video).ID, details.Poster)
	return err == nil
}

func testAgeOfStrayPoster(n *childLibrary) {
	const film, cartoon = "Grim (2019).mkv", "Up (2009).mkv"
	c := n.attachIn("Kids", film, cartoon, "photo.jpg")
	posterOf := func(video string) []attach.Post {
		p := channelPost(3, "photo.jpg", 5)
		p.File.ReadsAs = video + "-poster.jpg"
		return []attach.Post{p}
	}
	c.apply(attach.Batch{Neighbours: posterOf("Grim (2019)")})
	equal(n.t, n.hasPoster(n.child, film), true)
	n.setAge(film, new(18))
	c.apply(attach.Batch{Deleted: []int32{1}, Neighbours: posterOf("Up (2009)")})
	equal(n.t, []bool{n.hasPoster(n.child, cartoon), n.hasPoster(n.a, cartoon)}, []bool{false, false})
	n.setAge(cartoon, new(6))
	equal(n.t, n.hasPoster(n.child, cartoon), false)
	n.sees(cartoon)

	// A stored picture is the poster that its name says, but only for those who are old enough.
	n.addFrom(n.a, n.a, "Kids/Ash (2001).mkv", "Kids/Ash (2001)-poster.jpg", "Kids/Bay (2002).mkv")
	n.setAge("Kids/Ash (2001).mkv", new(18))
	n.renameTo(n.t, n.files["Kids/Ash (2001)-poster.jpg"], "Bay (2002)-poster.jpg")
	equal(n.t, []bool{n.hasPoster(n.child, "Kids/Bay (2002).mkv"), n.hasPoster(n.a, "Kids/Bay (2002).mkv")}, []bool{false, true})
}

func testRatingAfterMove(n *childLibrary) {
	const film, nfo = "Tide (2020).mkv", "Tide (2020).nfo"
	c := n.attachIn("Adults", film, nfo)
	n.texts[n.files[nfo].ID] = "<movie><mpaa>G</mpaa></movie>"
	c.moveToStorage(n.files[film], 1)
	c.moveToStorage(n.files[nfo], 2)
	n.restoreItself(n.t)
	n.sees()
	n.setAge(film, new(6))
	n.sees(film)
}

func testEditInChildsFolder(n *childLibrary) {
	const film = "Up (2009).mkv"
	c, kids := n.attachIn("Adults", film), n.folderAt(n.a, "Kids")
	n.move(film, kids)
	n.sees(film)
	c.post(channelPost(1, film, 6))
	n.sees()
	equal(n.t, n.view(film).Notes[0].String(),
		"Children do not see “Up (2009).mkv”, because the file in its post was replaced. Set the minimum age to decide for all files.")
	n.setAge(film, new(6))
	n.sees(film)

	n.child = n.profile(n.t, n.a, nil, kids)
	c.post(channelPost(1, film, 7))
	n.sees()
	n.move(film, n.folderAt(n.a, "Kids/Checked"))
	n.sees(film)
}

// The name and the age that a person has chosen for the former film do not count for the new one.
func testEditToAnotherFilm(n *childLibrary) {
	const film = "Up (2009).mkv"
	n.fake.TMDB = []lookuptest.Entry{{ID: 1, Title: "Fog", Year: 2005, Ratings: map[string]string{"US": "R"}}}
	ok(n.t, n.Works().Lookups().SetSettings(n.t.Context(), lookupsOn))
	ok(n.t, n.Works().Lookups().SetConsent(n.t.Context(), n.a, lookup.Consent{Folders: []int32{n.folderAt(n.a, "Kids")}}))
	c := n.attachIn("Kids", film)
	n.renameTo(n.t, n.files[film], "Oben (2009).mkv")
	n.setAge(film, new(6))
	c.post(channelPost(1, "Up (2009) 1080p.mkv", 6))
	c.want("Oben (2009).mkv")
	n.work()
	n.sees(film)
	c.post(channelPost(1, "Fog (2005).mkv", 7))
	n.sees()
}

func testAgeAfterRename(n *childLibrary) {
	const film, better, cartoon = "Kids/Grim (2019).mkv", "Kids/Grim (2019) 1080p.mkv", "Kids/Up (2009).mkv"
	n.add(film, cartoon)
	n.setAge(film, new(18))
	n.renameTo(n.t, n.files[film], "Gram (2019).mkv")
	n.work()
	n.add(better)
	n.sees(cartoon)
}

func testEditedPoster(n *childLibrary) {
	const film, poster = "Up (2009).mkv", "Up (2009)-poster.jpg"
	c := n.attachIn("Adults", poster, film)
	n.describe(n.t, nil)
	n.setAge(film, new(6))
	equal(n.t, n.hasPoster(n.child, film), true)
	c.post(channelPost(1, poster, 6))
	equal(n.t, []bool{n.hasPoster(n.child, film), n.hasPoster(n.a, film)}, []bool{false, true})
	n.setAge(film, new(6))
	equal(n.t, n.hasPoster(n.child, film), true)
}

// Both films are kept, so their edits become second files in the child's folder.
func testEditOfHiddenFilm(n *childLibrary) {
	const film, cartoon = "Grim (2019).mkv", "Up (2009).mkv"
	c := n.attachIn("Kids", film, cartoon)
	n.keep(n.t, n.a, athome.Target{File: n.files[film].ID})
	n.keep(n.t, n.a, athome.Target{File: n.files[cartoon].ID})
	n.move(film, n.folderAt(n.a, "Adults"))
	c.post(channelPost(1, "Gore.mkv", 6), channelPost(2, "Toon.mkv", 7))
	for _, f := range c.want("Gore.mkv", film, "Toon.mkv", cartoon) {
		n.files[f.Name] = f
	}
	n.sees(cartoon, "Toon.mkv")
	c.post(channelPost(1, "Gore.mkv", 8))
	n.sees(cartoon, "Toon.mkv")
}
