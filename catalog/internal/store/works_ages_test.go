package store_test

import (
	"fmt"
	"path/filepath"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/lookup"
	"github.com/teleplay/teleplay/internal/works/lookup/lookuptest"
)

func TestAgeAfterRenames(t *testing.T) {
	catalogtest.Run(t, catalogtest.WithChild(testAgeAfterRenames))
}

func testAgeAfterRenames(n *catalogtest.Library) {
	const film = "Kids/Set (2007).mp4"
	n.Add(film, "Kids/Set (2007).en.srt")
	n.SetAge(film, new(18))
	for _, change := range []func(){
		func() { n.RenameTo(n.T, n.Added[film], "scary one.mp4") },
		func() { n.RenameTo(n.T, n.Added[film], "Set (2007).mp4") },
		func() { n.Correct(n.T, works.Correction{NoWork: true}, n.Added[film]) },
		func() { n.AddFrom(n.A, n.A, "Kids/Set (2007).de.srt") },
		func() { n.Correct(n.T, works.Correction{Kind: teleplay.WorkSeries, Title: "Kite"}, n.Added[film]) },
		func() { n.Correct(n.T, works.Correction{Automatic: true}, n.Added[film]) },
	} {
		change()
		n.Sees()
	}
	check.Equal(n.T, n.View(film).MinAge, new(18))

	// It keeps its age beside a mild film, until a person has seen both.
	n.Add("Kids/Bambi (1942).mkv", "Kids/Bambi (1942).nfo=G")
	n.RenameTo(n.T, n.Added[film], "scary one.mp4")
	n.Settle()
	n.RenameTo(n.T, n.Added[film], "Bambi (1942) - 720p.mp4")
	n.Settle()
	n.Sees("Kids/Bambi (1942).mkv")
	check.Equal(n.T, fmt.Sprint(n.View(film).Notes),
		"[“Bambi (1942) - 720p.mp4” has a minimum age of its own: 18. Set the minimum age to decide for all files.]")
	n.SetAge(film, nil)
	n.Sees("Kids/Bambi (1942).mkv", film, "Kids/Set (2007).en.srt", "Kids/Set (2007).de.srt")
}

func TestAgeAfterMoves(t *testing.T) {
	catalogtest.RunOnSQLite(t, catalogtest.WithChild(testAgeAfterMoves))
}

func testAgeAfterMoves(n *catalogtest.Library) {
	n.Add("Kids/Dark/Dark S01E01.mkv", "Kids/Dark/Dark S01E02.mkv", "Kids/Dark/tvshow.nfo=TV-MA", "Kids/Homework.pdf", "Kids/Other.iso",
		"Kids/Grim (2019).mkv", "Kids/Grim (2019).nfo=R", "Kids/Grim (2019)-trailer.mkv", "Kids/Grim (2019).iso", "Kids/Grim (2019).rar")
	theirs := n.FolderAt(n.B, "Theirs")
	n.Share(n.T, n.B, theirs, teleplay.Share{CanAdd: true})
	n.ChangeProfile(n.T, n.A, n.Child, teleplay.ProfileChange{Folders: &[]int32{n.FolderAt(n.A, "Kids"), theirs}})
	n.Sees("Kids/Homework.pdf")
	n.Move("Kids/Dark/Dark S01E01.mkv", theirs)
	n.Move("Kids/Grim (2019).mkv", n.FolderAt(n.A, "Adults"))
	n.Sees("Kids/Homework.pdf")
	check.Equal(n.T, n.WorkOfFile(n.T, n.B, n.Added["Kids/Dark/Dark S01E01.mkv"].ID).MinAge, new(17))

	// A version in the trash gets a higher age, but no lower one.
	n.Add("Kids/Tide (2001).mkv", "Kids/Tide (2001) - Uncut.mkv")
	uncut := n.Added["Kids/Tide (2001) - Uncut.mkv"].ID
	check.OK(n.T, n.TrashFile(n.T.Context(), n.A, uncut))
	n.SetAge("Kids/Tide (2001).mkv", new(16))
	n.SetAge("Kids/Tide (2001).mkv", new(6))
	_, _, err := n.Restore(n.T.Context(), n.A, []int32{uncut}, nil)
	check.OK(n.T, err)
	n.Sees("Kids/Homework.pdf", "Kids/Tide (2001).mkv")
}

func TestAgeAfterLostNFO(t *testing.T) {
	catalogtest.RunOnSQLite(t, catalogtest.WithChild(testAgeAfterLostNFO))
}

func testAgeAfterLostNFO(n *catalogtest.Library) {
	const film, nfo = "Kids/Grim (2019).mkv", "Kids/Grim (2019).nfo"
	n.Add(film, nfo+"=R")
	for _, next := range []string{"=<movie><title>Gr", "=G", "=NR"} {
		n.Purge(nfo)
		n.Sees()
		n.Add(nfo + next)
		n.Sees()
	}
	check.Equal(n.T, fmt.Sprint(n.View(film).Notes),
		"[“Grim (2019).mkv” keeps the minimum age that it had before: 17. Set the minimum age to decide for all files.]")
	n.SetAge(film, nil)
	n.Sees(film)
}

func TestAgeAfterReplacement(t *testing.T) {
	catalogtest.RunOnSQLite(t, catalogtest.WithChild(testAgeAfterReplacement))
}

func testAgeAfterReplacement(n *catalogtest.Library) {
	send := func(content string) {
		n.Added[content] = n.Send(n.T, n.A, 0, catalogtest.Original("Kids/Set (2007).mp4", content))
		catalogtest.Exec(n.T, n.OpenRaw(n.T), `UPDATE files SET file_type = 'video'`)
	}
	send("1")
	n.SetAge("1", new(18))
	n.Correct(n.T, works.Correction{NoWork: true}, n.Added["1"]) // no work has the age now
	send("2")
	n.Sees()

	// The pieces of a joined file, and the file that they become again
	n.Add("Kids/Grim (2019).mkv.001", "Kids/Grim (2019).mkv.002")
	joined := check.Must(n.SegmentSets.Join(n.T.Context(), n.A, n.Added["Kids/Grim (2019).mkv.001"].ID, 2))(n.T)
	n.Added["joined"] = joined
	n.SetAge("joined", new(18))
	pieces := check.Must(n.SegmentSets.Separate(n.T.Context(), n.A, joined.ID))(n.T)
	n.Added["piece"] = pieces[0]
	n.Sees()
	n.Added["joined"] = check.Must(n.SegmentSets.Join(n.T.Context(), n.A, pieces[0].ID, 2))(n.T)
	n.Sees()
}

func TestStrictestRating(t *testing.T) {
	catalogtest.RunOnSQLite(t, catalogtest.WithChild(testStrictestRating))
}

func testStrictestRating(n *catalogtest.Library) {
	n.Fake.TMDB = []lookuptest.Entry{
		{ID: 1, Title: "Fog", Year: 2005, Ratings: map[string]string{"US": "R"}}, {ID: 2, Title: "Gale", Year: 2006, Ratings: map[string]string{"US": "G"}},
		{ID: 3, Title: "Hail", Year: 2007, Ratings: map[string]string{"US": "Q"}},
	}
	check.OK(n.T, n.Lookups.SetSettings(n.T.Context(), catalogtest.LookupsOn))
	check.OK(n.T, n.Lookups.SetConsent(n.T.Context(), n.A, lookup.Consent{Folders: []int32{n.FolderAt(n.A, "Kids/Found")}}))
	n.Add("Kids/Ash (2001).mkv", "Kids/Ash (2001).nfo=PG / R", "Kids/Bay (2002).mkv",
		"Kids/Bay (2002).nfo=<movie><mpaa>G</mpaa><certification>Australia:MA</certification></movie>",
		"Kids/Cod (2003)/Cod.mkv", "Kids/Cod (2003)/Cod.nfo=G", "Kids/Cod (2003)/movie.nfo=Rated M",
		"Kids/Dew (2004).mkv", "Kids/Dew (2004).nfo=<tvshow><mpaa>R</mpaa></tvshow>",
		"Kids/Found/Fog (2005).mkv", "Kids/Found/Fog (2005).nfo=G", "Kids/Found/Gale (2006).mkv", "Kids/Found/Gale (2006).nfo=R", "Kids/Found/Hail (2007).mkv",
		"Kids/Kite/tvshow.nfo=TV-Y", "Kids/Kite/Kite S01E01.mkv", "Kids/Kite/Kite S01E02.mkv",
		"Kids/Kite/Kite S01E02.en.srt", "Kids/Kite/Kite S01E02.nfo=TV-14")
	n.Sees("Kids/Kite/Kite S01E01.mkv")
	check.OK(n.T, n.Lookups.SetSettings(n.T.Context(), lookup.Settings{Language: "en", Country: "US"}))
	n.Sees("Kids/Kite/Kite S01E01.mkv")
}

func TestDoubtfulNFOs(t *testing.T) {
	catalogtest.RunOnSQLite(t, catalogtest.WithChild(testDoubtfulNFOs))
}

func testDoubtfulNFOs(n *catalogtest.Library) {
	n.Add("Kids/Ash (2001).mkv", "Kids/Ash (2001).rar", "Kids/Ash (2001).nfo=<movie><mpaa>R", "Kids/Bay (2002).mkv",
		"Kids/Bay (2002).nfo=Elbonia:Q", "Kids/Cod (2003).mkv", "Kids/Cod (2003).nfo=Not Rated",
		"Kids/Kite/tvshow.nfo=TV-Y", "Kids/Kite/Kite S01E01.mkv", "Kids/Kite/Kite S01E02.mkv",
		"Kids/Kite/Kite S01E02.nfo=<episodede", "Films/Up (2009)/Up.mkv", "Films/Up (2009)/Up.nfo=G")
	n.Sees("Kids/Cod (2003).mkv", "Kids/Kite/Kite S01E01.mkv", "Films/Up (2009)/Up.mkv")
	check.Equal(n.T, n.View("Kids/Bay (2002).mkv").Notes[0].String(),
		"“Bay (2002).nfo” has the unknown age rating “Elbonia:Q”. Correct it, or set the minimum age.")

	// A new NFO file hides a rated film at once, and an episode waits for the NFO file that came before it.
	n.Add("Kids/Kite/Kite S01E03.nfo=TV-MA")
	n.AddFrom(n.A, n.A, "Films/Up (2009)/movie.nfo=R", "Kids/Kite/Kite S01E03.mkv")
	n.Sees("Kids/Cod (2003).mkv", "Kids/Kite/Kite S01E01.mkv")

	n.SetAge("Kids/Bay (2002).mkv", new(6))
	n.Purge("Kids/Kite/Kite S01E02.nfo")
	n.Sees("Kids/Cod (2003).mkv", "Kids/Kite/Kite S01E01.mkv", "Kids/Bay (2002).mkv", "Kids/Kite/Kite S01E02.mkv")
}

func TestHarmlessNFOs(t *testing.T) {
	catalogtest.RunOnSQLite(t, catalogtest.WithChild(testHarmlessNFOs))
}

func testHarmlessNFOs(n *catalogtest.Library) {
	seen := []string{"Kids/Asterix 01.cbz", "Kids/Songs/Booklet.pdf"}
	n.Add(append(seen, "Kids/Asterix 01.nfo=<> scanned by us <>", "Kids/Songs/Songs.nfo=<> ripped by us <>")...)
	for i, text := range []string{
		"Rated ", "-", "Not-Rated", "NR (Not Rated)", "Unrated (extended)", "Not Available", "TV-PG D,L,V", "TV-Y7, FV", "FR-U", "<> ripped by us <>",
	} {
		name := fmt.Sprintf("Kids/Tale (%d)", 2000+i)
		n.Add(name+".mkv", name+".nfo="+text)
		seen = append(seen, name+".mkv")
	}
	n.Sees(seen...)
}

// A rating counts against a video that it may be meant for, but does not open it.
func TestStrayRatings(t *testing.T) {
	catalogtest.RunOnSQLite(t, catalogtest.WithChild(testStrayRatings))
}

func testStrayRatings(n *catalogtest.Library) {
	n.Add("Kids/Ash/Ash.mkv", "Kids/Ash/Bay.mkv", "Kids/Ash/movie.nfo=R",
		"Kids/Cod (2003)/Cod (2003).mkv", "Kids/Cod (2003)/Kabeljau.nfo=R", "Movies/Dew (2004)/Dew (2004).mkv", "Movies/Dew (2004)/Tau.nfo=G",
		"Kids/Elm (2005).mkv", "Kids/Elm (2005).nfo=<movie><tagline>Run<mpaa>R</mpaa></movie>",
		"Kids/Kite S01E01.mkv", "Kids/Kite S01E02.mkv", "Adults/Kite S01E02.mkv", "Adults/Kite S01E02.nfo=TV-MA")
	n.Sees("Kids/Ash/Bay.mkv", "Kids/Kite S01E01.mkv")
}

// An upload sends the NFO file first, and the other files by their names.
func TestFilesBeforeTheirFilm(t *testing.T) {
	catalogtest.RunOnSQLite(t, catalogtest.WithChild(testFilesBeforeTheirFilm))
}

func testFilesBeforeTheirFilm(n *catalogtest.Library) {
	seen := []string{"Kids/Homework.pdf", "Kids/IMG_0001.mov"}
	n.Add(append(seen, "Kids/IMG_0001.nfo=")...)
	for _, p := range []string{
		"Kids/Ash (2001).nfo=R", "Kids/Ash (2001)-trailer.mkv", "Kids/Ash (2001).7z", "Kids/Ash (2001).mkv",
		"Kids/Bay (2002)/Bay (2002).nfo=R", "Kids/Bay (2002)/Extras/Blood.mkv",
		"Kids/Bay (2002)/Extras/Gore.mp4", "Kids/Bay (2002)/art.jpg", "Kids/Bay (2002)/Bay (2002).mkv",
		"Kids/Dark/tvshow.nfo=TV-MA", "Kids/Dark/Extras/Blood.mkv", "Kids/Dark/poster.jpg", "Kids/Dark/Season 1/Dark S01E01.mkv",
	} {
		n.AddFrom(n.A, n.A, p)
		n.Sees(seen...)
	}
	n.Add("Kids/Up (2009).nfo=G", "Kids/Up (2009)-trailer.mkv")
	n.Add("Kids/Up (2009).mkv")
	n.Sees(append(seen, "Kids/Up (2009)-trailer.mkv", "Kids/Up (2009).mkv")...)

	// New episodes and extras follow a series that was made home videos, and get its age.
	n.Correct(n.T, works.Correction{NoWork: true}, n.Added["Kids/Dark/Season 1/Dark S01E01.mkv"])
	n.Add("Kids/Dark/Season 1/Dark S01E02.mkv", "Kids/Dark/Extras/Gore.mkv")
	n.Sees(append(seen, "Kids/Up (2009)-trailer.mkv", "Kids/Up (2009).mkv")...)
}

func TestDescribedVideos(t *testing.T) {
	catalogtest.RunOnSQLite(t, catalogtest.WithChild(testDescribedVideos))
}

func testDescribedVideos(n *catalogtest.Library) {
	described := []string{"Movies/Frozen (2013)/Frozen.mkv", "Movies/Frozen (2013)/Frozen - 720p.mkv",
		"Movies/Frozen (2013)/Frozen.en.srt", "Movies/Frozen (2013)/Extras/Songs.mkv",
		"Movies/Up (2009).mkv", "Movies/Cars (2006) - 720p.mkv", "Movies/Heidi (1937) cd1.avi",
		"Movies/Heidi (1937) cd2.avi", "Shows/Kite/Season 1/Kite S01E01.mkv", "Shows/Kite/More/Kite S02E01.mkv",
		"For Sundays/Babe (1995).mkv"}
	n.Add(described...)
	n.Add("Movies/Frozen (2013)/movie.nfo=G", "Movies/Up (2009).nfo=G", "Movies/Cars (2006).nfo=G",
		"Movies/Heidi (1937) cd1.nfo=G", "Shows/Kite/tvshow.nfo=TV-Y",
		"For Sundays/movie.nfo=G", "Movies/Ice (2002).mkv", "Movies/Ice - 720p.mkv", "Movies/Ice.nfo=G")
	n.AddFrom(n.A, n.A, "Adults/Frozen.mkv", "Adults/Frozen.en.srt", "Adults/Frozen-trailer.mkv",
		"Frozen (2013).mkv", "Movies/Up.mkv", "Movies/Cars.mkv", "Adults/Kite S01E02.mkv")
	n.Settle()
	n.Sees(described...)
	frozen := n.View("Adults/Frozen.mkv")
	check.Equal(n.T, len(frozen.Notes), 2)
	check.Equal(n.T, check.Must(n.WorkLists.View(n.T.Context(), n.Child, frozen.ID))(n.T).Play.Folder, n.Added[described[0]].Folder)

	n.Purge("Movies/Frozen (2013)/movie.nfo")
	n.Settle()
	n.Sees(described[4:]...)
}

func TestVideosOfLookups(t *testing.T) {
	catalogtest.RunOnSQLite(t, catalogtest.WithChild(testVideosOfLookups))
}

func testVideosOfLookups(n *catalogtest.Library) {
	n.Fake.TMDB = []lookuptest.Entry{
		{ID: 1, Title: "Frozen", Year: 2013, Ratings: map[string]string{"US": "G"}}, {ID: 2, Title: "Up", Year: 2009, Ratings: map[string]string{"US": "G"}},
		{ID: 3, Title: "Cars", Year: 2006, Ratings: map[string]string{"US": "G"}}, {ID: 4, Title: "Heidi", Year: 1937, Ratings: map[string]string{"US": "G"}},
	}
	check.OK(n.T, n.Lookups.SetSettings(n.T.Context(), catalogtest.LookupsOn))
	check.OK(n.T, n.Lookups.SetConsent(n.T.Context(), n.A, lookup.Consent{Folders: []int32{n.FolderAt(n.A, "Movies")}}))
	n.Add("Movies/Frozen (2013).mkv", "Movies/Frozen.mkv", "Movies/Thrillers/Frozen.mkv", "Private/Frozen (2013).mkv",
		"Movies/Oben (2009).mkv", "Movies/Oben (2009).nfo=<movie><tmdbid>2</tmdbid></movie>", "Movies/Old/Oben (2009).mkv", "Movies/Old/Oben.mkv")
	n.Sees("Movies/Frozen (2013).mkv", "Movies/Oben (2009).mkv")
	check.OK(n.T, n.Lookups.SetMatch(n.T.Context(), n.A, n.View("Movies/Frozen.mkv").ID, lookup.NoMatch))
	n.Settle()
	n.Sees("Movies/Oben (2009).mkv")

	// An id describes only the video that has it, and a member's id no video of the owner.
	n.AddFrom(n.B, n.A, "Movies/Diary (2021) [tmdbid-4].mkv")
	n.Add("Movies/Race (2006) [tmdbid-3].mkv", "Movies/Old/Race (2006).mkv", "Movies/Diary (2021).mkv")
	n.Sees("Movies/Oben (2009).mkv", "Movies/Race (2006) [tmdbid-3].mkv", "Movies/Diary (2021) [tmdbid-4].mkv")
}

func TestAgeOfPerson(t *testing.T) {
	catalogtest.RunOnSQLite(t, catalogtest.WithChild(testAgeOfPerson))
}

func testAgeOfPerson(n *catalogtest.Library) {
	const film, episode, later = "Movies/Frozen (2013).mkv", "Shows/Kite/Kite S01E01.mkv", "Shows/Kite/Season 2/Kite S02E01.mkv"
	n.Add(film, "Movies/Frozen (2013).nfo=PG-13", "Thrillers/Frozen.mkv", episode, "Shows/Kite/tvshow.nfo=TV-14")
	n.SetAge(film, new(6))
	n.SetAge(episode, new(6))
	n.Sees(film, "Thrillers/Frozen.mkv", episode)
	n.RenameTo(n.T, n.Added["Thrillers/Frozen.mkv"], "Frozen (2010).mkv")
	n.Sees(film, episode)
	n.Add("Adults/Frozen (2013).mkv", "Kids/Frozen (2013).mkv", "Kids/Frozen (2013).nfo=R", "Movies/Frozen (2013).en.srt",
		later, "Shows/Kite/Kite S01E02.mkv", "Shows/Kite/Kite S01E02.nfo=TV-MA", "Adults/Kite S01E03.mkv")
	n.Sees(film, "Movies/Frozen (2013).en.srt", episode, later)

	// The age also stands for an unknown rating in later episodes and subtitles.
	n.Add("Kids/Elf/tvshow.nfo=Elbonia:Q", "Kids/Elf/Elf S01E01.mkv")
	n.SetAge("Kids/Elf/Elf S01E01.mkv", new(6))
	n.Add("Kids/Elf/Elf S01E01.en.srt", "Kids/Elf/Elf S01E02.mkv", "Kids/Elf/Elf S01E03.mkv", "Kids/Elf/Elf S01E03.nfo=Elbonia:Q")
	n.Sees(film, "Movies/Frozen (2013).en.srt", episode, later, "Kids/Elf/Elf S01E01.mkv", "Kids/Elf/Elf S01E01.en.srt", "Kids/Elf/Elf S01E02.mkv")
}

func TestRatingsOfMembers(t *testing.T) {
	catalogtest.Run(t, catalogtest.WithChild(testRatingsOfMembers))
}

func testRatingsOfMembers(n *catalogtest.Library) {
	ctx := n.T.Context()
	n.Add("Adults/Secret (2020).mkv", "Adults/Secret (2020).nfo=<movie><plot>Private.</plot><genre>Private</genre></movie>",
		"Adults/Diary (2021).mkv", "Shared/Gore (2019).mkv",
		"Kids/Up (2009).mkv", "Kids/Up (2009).nfo=G", "Kids/Cod (2003).mkv", "Shared/Tide (2001).mkv",
		"Private/Tide (2001).mkv", "Private/Tide (2001).nfo=<movie><plot>Water.</plot></movie>")
	shared := n.FolderAt(n.A, "Shared")
	n.Share(n.T, n.A, shared, teleplay.Share{CanAdd: true})
	n.AddFrom(n.B, n.A, "Shared/Secret (2020).mkv", "Shared/Secret (2020).nfo=G", "Shared/Gore (2019).nfo=G",
		"Shared/Up (2009).mkv", "Shared/Up (2009).nfo=R", "Kids/Cod (2003).nfo=R")
	n.Settle()
	n.Sees("Kids/Up (2009).mkv", "Shared/Secret (2020).mkv")
	check.Equal(n.T, n.View("Adults/Secret (2020).mkv").MinAge, (*int)(nil))

	for p, want := range map[string]string{"Shared/Secret (2020).mkv": "[]", "Shared/Tide (2001).mkv": "[]"} {
		w := n.WorkOfFile(n.T, n.B, n.Added[p].ID)
		outline := check.Must(n.WorkLists.Outlines(ctx, n.B, []int32{w.ID}))(n.T)[w.ID]
		check.Equal(n.T, []string{fmt.Sprint(w.Plot, w.Genres), fmt.Sprint(outline.Plot, outline.Genres)}, []string{want, want})
	}

	// The member sets an age in the member's own library, and gives the film away.
	n.AddFrom(n.B, n.B, "Diary (2021).mkv")
	n.SetAge("Diary (2021).mkv", new(0))
	n.Move("Diary (2021).mkv", shared)
	n.Sees("Kids/Up (2009).mkv", "Shared/Secret (2020).mkv")

	// The trailer of the member's film has its rating, and not the milder one of the owner's film with that name.
	n.AddFrom(n.B, n.A, "Shared/Fog (1958)/Fog (1958).mkv", "Shared/Fog (1958)/Fog (1958).nfo=R", "Shared/Fog (1958)/Trailers/Teaser.mkv")
	n.Add("Private/Fog (1958).mkv", "Private/Fog (1958).nfo=G")
	n.Sees("Kids/Up (2009).mkv", "Shared/Secret (2020).mkv", "Private/Fog (1958).mkv")
}

func TestAgeAfterRestore(t *testing.T) {
	catalogtest.RunOnSQLite(t, catalogtest.WithChild(testAgeAfterRestore))
}

func testAgeAfterRestore(n *catalogtest.Library) {
	ctx := n.T.Context()
	n.Add("Kids/Grim (2019).mp4", "Kids/Grim (2019).nfo=R", "Kids/Set (2007).mp4", "Kids/Ash (2001).mkv", "Kids/Ash (2001).nfo=<movie>",
		"Movies/Up (2009).mkv", "Movies/Up (2009).nfo=G", "Movies/Cars (2006).mkv", "Adults/Up.mkv")
	n.SetAge("Kids/Set (2007).mp4", new(18))
	n.SetAge("Movies/Cars (2006).mkv", new(0))

	// The schema before files had ages
	backup := filepath.Join(n.T.TempDir(), "copy")
	check.OK(n.T, n.WriteCopy(ctx, backup, teleplay.CopyInfo{Made: n.Clock.Now()}))
	check.OK(n.T, catalogtest.MakeCopyOlder(ctx, backup, 36))
	restored, _ := n.RestoreCopy(n.T, backup)
	check.OK(n.T, n.Overwrite(ctx, restored))
	check.OK(n.T, n.Close())
	n.Open(n.T)
	n.SeesNow("Movies/Cars (2006).mkv")
	n.Purge("Kids/Grim (2019).nfo")
	n.RenameTo(n.T, n.Added["Kids/Grim (2019).mp4"], "one.mp4")
	n.RenameTo(n.T, n.Added["Kids/Set (2007).mp4"], "two.mp4")
	n.Settle()
	n.Sees("Movies/Cars (2006).mkv", "Movies/Up (2009).mkv")

	n.RestoreItself(n.T)
	found := teleplay.Recovered{Upload: n.NextUpload(n.A, "two.mp4"), Sender: teleplay.Person{ID: 1001}} // it has replaced that file since the backup
	found.Document, found.Folders = 77, []teleplay.FolderName{{ID: n.FolderAt(n.A, "Kids"), Name: "Kids"}}
	check.Must(n.AddRecovered(ctx, []teleplay.Recovered{found}, 0))(n.T)
	check.Equal(n.T, n.Listed(n.T, n.A, teleplay.FileQuery{Folder: &found.Folders[0].ID, Search: "two"}), []string{"two.mp4", "two.mp4"})
	check.Equal(n.T, n.Listed(n.T, n.Child, teleplay.FileQuery{Kind: teleplay.Video}), []string{"Cars (2006).mkv", "Up (2009).mkv"})
	n.Sees("Movies/Cars (2006).mkv", "Movies/Up (2009).mkv")
}

func TestAgesAfterUpgrade(t *testing.T) {
	catalogtest.Run(t, catalogtest.WithChild(testAgesAfterUpgrade))
}

func testAgesAfterUpgrade(n *catalogtest.Library) {
	seen := []string{"Movies/Up (2009).mkv", "Movies/Cars (2006).mkv"}
	n.Add(append(seen, "Movies/Up (2009).nfo=G", "Kids/Grim (2019).mp4", "Kids/Grim (2019).nfo=R", "Kids/Ash (2001).mkv", "Kids/Ash (2001).nfo=<movie>",
		"Movies/Frozen (2013).mkv", "Movies/Frozen (2013).nfo=G", "Adults/Frozen.mkv")...)
	n.SetAge(seen[1], new(0))
	check.OK(n.T, n.Close())
	catalogtest.Exec(n.T, n.OpenRaw(n.T), `DROP INDEX files_unread_nfos; ALTER TABLE files DROP COLUMN min_age; ALTER TABLE files DROP COLUMN age_basis;
		ALTER TABLE files DROP COLUMN nfo_read; UPDATE work_details SET memo = replace(memo, 'ReadNFOs', 'NFOs'); DELETE FROM goose_db_version WHERE version_id = 37`)
	n.Open(n.T)
	n.SeesNow(seen...)
	n.RenameTo(n.T, n.Added["Kids/Grim (2019).mp4"], "one.mp4")
	n.Purge("Kids/Grim (2019).nfo")
	n.Settle()
	n.Sees(append(seen, "Movies/Frozen (2013).mkv")...)
}
