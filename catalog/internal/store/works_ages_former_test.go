package store_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
	"github.com/teleplay/teleplay/internal/works/lookup"
	"github.com/teleplay/teleplay/internal/works/lookup/lookuptest"
)

// Only a person's age shows an attached video outside a child's folders, and only until its post gets another file.
func TestAgesInChannel(t *testing.T) { catalogtest.Run(t, testAgesInChannel) }

func testAgesInChannel(t *testing.T, tc *catalogtest.Catalog) {
	const film = "Tide (2020).mkv"
	ctx, c := t.Context(), tc.AttachChannel(t)
	check.OK(t, tc.Bind(ctx, 7, -1001700000001, nil))
	c.Post(catalogtest.ChannelPost(1, film, 5), catalogtest.ChannelPost(2, "Tide (2020).nfo", 5))
	files, kids := c.Want(film, "Tide (2020).nfo"), tc.NewFolder(t, tc.A, "Kids", 0)
	n := &catalogtest.Library{Catalog: tc, T: t, Child: tc.NewProfile(t, tc.A, new(8), kids), Fake: &lookuptest.Fake{}}
	n.Added, n.Texts = map[string]teleplay.File{film: files[0]}, map[int32]string{files[1].ID: "<movie><mpaa>G</mpaa></movie>"}
	n.Sees()
	n.SetAge(film, new(6))
	n.Sees(film)

	before := check.Must(tc.UnsavedChanges(ctx))(t)
	c.Post(catalogtest.ChannelPost(1, film, 6))
	check.Equal(t, check.Must(tc.UnsavedChanges(ctx))(t), before+1)
	n.Sees()

	check.Must(tc.ChangeFolder(ctx, tc.A, c.Folder, teleplay.FolderChange{Parent: &kids}))(t)
	n.Settle()
	n.Sees(film)
	n.SetAge(film, new(18))
	c.Post(catalogtest.ChannelPost(1, film, 7))
	n.Sees()
}

// attachIn attaches a channel with posts of these names, which must be in ascending order.
func attachIn(n *catalogtest.Library, dir string, names ...string) catalogtest.Attached {
	c := n.AttachChannel(n.T)
	check.Must(n.ChangeFolder(n.T.Context(), n.A, c.Folder, teleplay.FolderChange{Parent: new(n.FolderAt(n.A, dir))}))(n.T)
	for i, name := range names {
		c.Post(catalogtest.ChannelPost(int32(i+1), name, 5))
	}
	for _, f := range c.Want(names...) {
		n.Added[f.Name] = f
	}
	return c
}

func TestAgeAfterPurge(t *testing.T) { catalogtest.Run(t, catalogtest.WithChild(testAgeAfterPurge)) }

func testAgeAfterPurge(n *catalogtest.Library) {
	const film, better, remake, mild = "Kids/Grim (2019).mkv", "Kids/Grim (2019) 1080p.mkv", "Kids/Grim (2030).mkv", "Kids/Kite/Kite S01E01.mkv"
	n.Add(film, mild, "Kids/Dark S01E01.mkv", "Kids/Kite/Kite S01E02.mkv", "Kids/Kite/Kite S01E02.nfo=TV-MA")
	n.SetAge(film, new(18))
	n.SetAge("Kids/Dark S01E01.mkv", new(16))
	for p := range n.Added {
		n.Purge(p)
	}
	n.Settle()
	n.RestoreItself(n.T)
	n.AddFrom(n.A, n.A, better, remake, mild, "Kids/Dark S02E01.mkv", "Kids/Kite/Kite S01E02 1080p.mkv")
	n.Sees(remake, mild)
	check.Equal(n.T, n.View(better).MinAge, new(18))

	n.SetAge(better, nil)
	n.Purge(better)
	n.Settle()
	n.Add(film)
	n.Sees(remake, mild, film)
}

func TestAgeAfterDetach(t *testing.T) { catalogtest.Run(t, catalogtest.WithChild(testAgeAfterDetach)) }

func testAgeAfterDetach(n *catalogtest.Library) {
	names := []string{"Grim (2019).mkv", "IMG_0001.mkv", "Up (2009).mkv"}
	c := attachIn(n, "Kids", names...)
	n.Correct(n.T, works.Correction{Kind: teleplay.WorkFilm, Title: "Gore"}, n.Added[names[1]])
	n.SetAge(names[0], new(18))
	n.SetAge(names[1], new(18))
	c.Detach()
	n.Settle()
	c = attachIn(n, "Kids", names...)
	n.Sees(names[2])

	n.SetAge(names[0], new(6))
	c.Detach()
	n.Settle()
	attachIn(n, "Kids", names...)
	n.Sees(names[0], names[2])
}

func hasPoster(n *catalogtest.Library, user int32, video string) bool {
	n.Describe(n.T, nil)
	_, err := n.WorkDetails.Picture(n.T.Context(), user, n.View(video).ID, details.Poster)
	return err == nil
}

func TestAgeOfStrayPoster(t *testing.T) {
	catalogtest.Run(t, catalogtest.WithChild(testAgeOfStrayPoster))
}

func testAgeOfStrayPoster(n *catalogtest.Library) {
	const film, cartoon = "Grim (2019).mkv", "Up (2009).mkv"
	c := attachIn(n, "Kids", film, cartoon, "photo.jpg")
	posterOf := func(video string) []attach.Post {
		p := catalogtest.ChannelPost(3, "photo.jpg", 5)
		p.File.ReadsAs = video + "-poster.jpg"
		return []attach.Post{p}
	}
	c.Apply(attach.Batch{Neighbours: posterOf("Grim (2019)")})
	check.Equal(n.T, hasPoster(n, n.Child, film), true)
	n.SetAge(film, new(18))
	c.Apply(attach.Batch{Deleted: []int32{1}, Neighbours: posterOf("Up (2009)")})
	check.Equal(n.T, []bool{hasPoster(n, n.Child, cartoon), hasPoster(n, n.A, cartoon)}, []bool{false, false})
	n.SetAge(cartoon, new(6))
	check.Equal(n.T, hasPoster(n, n.Child, cartoon), false)
	n.Sees(cartoon)

	// A stored picture is the poster that its name says, but only for those who are old enough.
	n.AddFrom(n.A, n.A, "Kids/Ash (2001).mkv", "Kids/Ash (2001)-poster.jpg", "Kids/Bay (2002).mkv")
	n.SetAge("Kids/Ash (2001).mkv", new(18))
	n.RenameTo(n.T, n.Added["Kids/Ash (2001)-poster.jpg"], "Bay (2002)-poster.jpg")
	check.Equal(n.T, []bool{hasPoster(n, n.Child, "Kids/Bay (2002).mkv"), hasPoster(n, n.A, "Kids/Bay (2002).mkv")}, []bool{false, true})
}

func TestRatingAfterMove(t *testing.T) {
	catalogtest.Run(t, catalogtest.WithChild(testRatingAfterMove))
}

func testRatingAfterMove(n *catalogtest.Library) {
	const film, nfo = "Tide (2020).mkv", "Tide (2020).nfo"
	c := attachIn(n, "Adults", film, nfo)
	n.Texts[n.Added[nfo].ID] = "<movie><mpaa>G</mpaa></movie>"
	c.MoveToStorage(n.Added[film], 1)
	c.MoveToStorage(n.Added[nfo], 2)
	n.RestoreItself(n.T)
	n.Sees()
	n.SetAge(film, new(6))
	n.Sees(film)
}

func TestEditInChildsFolder(t *testing.T) {
	catalogtest.Run(t, catalogtest.WithChild(testEditInChildsFolder))
}

func testEditInChildsFolder(n *catalogtest.Library) {
	const film = "Up (2009).mkv"
	c, kids := attachIn(n, "Adults", film), n.FolderAt(n.A, "Kids")
	n.Move(film, kids)
	n.Sees(film)
	c.Post(catalogtest.ChannelPost(1, film, 6))
	n.Sees()
	check.Equal(n.T, n.View(film).Notes[0].String(),
		"Children do not see “Up (2009).mkv”, because the file in its post was replaced. Set the minimum age to decide for all files.")
	n.SetAge(film, new(6))
	n.Sees(film)

	n.Child = n.NewProfile(n.T, n.A, nil, kids)
	c.Post(catalogtest.ChannelPost(1, film, 7))
	n.Sees()
	n.Move(film, n.FolderAt(n.A, "Kids/Checked"))
	n.Sees(film)
}

// The name and the age that a person has chosen for the former film do not count for the new one.
func TestEditToAnotherFilm(t *testing.T) {
	catalogtest.Run(t, catalogtest.WithChild(testEditToAnotherFilm))
}

func testEditToAnotherFilm(n *catalogtest.Library) {
	const film = "Up (2009).mkv"
	n.Fake.TMDB = []lookuptest.Entry{{ID: 1, Title: "Fog", Year: 2005, Ratings: map[string]string{"US": "R"}}}
	check.OK(n.T, n.Lookups.SetSettings(n.T.Context(), catalogtest.LookupsOn))
	check.OK(n.T, n.Lookups.SetConsent(n.T.Context(), n.A, lookup.Consent{Folders: []int32{n.FolderAt(n.A, "Kids")}}))
	c := attachIn(n, "Kids", film)
	n.RenameTo(n.T, n.Added[film], "Oben (2009).mkv")
	n.SetAge(film, new(6))
	c.Post(catalogtest.ChannelPost(1, "Up (2009) 1080p.mkv", 6))
	c.Want("Oben (2009).mkv")
	n.Settle()
	n.Sees(film)
	c.Post(catalogtest.ChannelPost(1, "Fog (2005).mkv", 7))
	n.Sees()
}

func TestAgeAfterRename(t *testing.T) { catalogtest.Run(t, catalogtest.WithChild(testAgeAfterRename)) }

func testAgeAfterRename(n *catalogtest.Library) {
	const film, better, cartoon = "Kids/Grim (2019).mkv", "Kids/Grim (2019) 1080p.mkv", "Kids/Up (2009).mkv"
	n.Add(film, cartoon)
	n.SetAge(film, new(18))
	n.RenameTo(n.T, n.Added[film], "Gram (2019).mkv")
	n.Settle()
	n.Add(better)
	n.Sees(cartoon)
}

func TestEditedPoster(t *testing.T) { catalogtest.Run(t, catalogtest.WithChild(testEditedPoster)) }

func testEditedPoster(n *catalogtest.Library) {
	const film, poster = "Up (2009).mkv", "Up (2009)-poster.jpg"
	c := attachIn(n, "Adults", poster, film)
	n.Describe(n.T, nil)
	n.SetAge(film, new(6))
	check.Equal(n.T, hasPoster(n, n.Child, film), true)
	c.Post(catalogtest.ChannelPost(1, poster, 6))
	check.Equal(n.T, []bool{hasPoster(n, n.Child, film), hasPoster(n, n.A, film)}, []bool{false, true})
	n.SetAge(film, new(6))
	check.Equal(n.T, hasPoster(n, n.Child, film), true)
}

// Both films are kept, so their edits become second files in the child's folder.
func TestEditOfHiddenFilm(t *testing.T) {
	catalogtest.Run(t, catalogtest.WithChild(testEditOfHiddenFilm))
}

func testEditOfHiddenFilm(n *catalogtest.Library) {
	const film, cartoon = "Grim (2019).mkv", "Up (2009).mkv"
	c := attachIn(n, "Kids", film, cartoon)
	n.Keep(n.T, n.A, athome.Target{File: n.Added[film].ID})
	n.Keep(n.T, n.A, athome.Target{File: n.Added[cartoon].ID})
	n.Move(film, n.FolderAt(n.A, "Adults"))
	c.Post(catalogtest.ChannelPost(1, "Gore.mkv", 6), catalogtest.ChannelPost(2, "Toon.mkv", 7))
	for _, f := range c.Want("Gore.mkv", film, "Toon.mkv", cartoon) {
		n.Added[f.Name] = f
	}
	n.Sees(cartoon, "Toon.mkv")
	c.Post(catalogtest.ChannelPost(1, "Gore.mkv", 8))
	n.Sees(cartoon, "Toon.mkv")
}
