package catalog_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/lookup"
	"github.com/teleplay/teleplay/internal/works/lookup/lookuptest"
)

func TestAgesOfFiles(t *testing.T) {
	tests := map[string]func(*testing.T, *testCatalog){}
	for name, test := range map[string]func(*childLibrary){
		"renames": testAgeAfterRenames, "moves": testAgeAfterMoves, "lost NFO files": testAgeAfterLostNFO, "replacements": testAgeAfterReplacement,
		"strictest": testStrictestRating, "doubtful NFO files": testDoubtfulNFOs, "described videos": testDescribedVideos, "look-ups": testVideosOfLookups,
		"a person's age": testAgeOfPerson, "members": testRatingsOfMembers, "restores": testAgeAfterRestore, "upgrade": testAgesAfterUpgrade, "uploads": testFilesBeforeTheirFilm,
		"early backups": testEarlyBackupsForChildren, "harmless NFO files": testHarmlessNFOs, "stray ratings": testStrayRatings, "captions": testAgeAfterNewCaption,
	} {
		tests[name] = func(t *testing.T, tc *testCatalog) {
			// The other tests need no further kind of query.
			if strings.HasPrefix(tc.url, "postgres:") && !slices.Contains([]string{"renames", "members", "upgrade", "early backups"}, name) {
				needs.Soak(t)
			}
			n := &childLibrary{testCatalog: tc, t: t, files: map[string]teleplay.File{}, texts: map[int32]string{}, fake: &lookuptest.Fake{}}
			n.child = tc.profile(t, tc.a, new(8), n.folderAt(tc.a, "Kids"))
			test(n)
		}
	}
	onBothDatabases(t, tests)
}

func testAgeAfterRenames(n *childLibrary) {
	const film = "Kids/Set (2007).mp4"
	n.add(film, "Kids/Set (2007).en.srt")
	n.setAge(film, new(18))
	for _, change := range []func(){
		func() { n.renameTo(n.t, n.files[film], "scary one.mp4") },
		func() { n.renameTo(n.t, n.files[film], "Set (2007).mp4") },
		func() { n.correct(n.t, works.Correction{NoWork: true}, n.files[film]) },
		func() { n.addFrom(n.a, n.a, "Kids/Set (2007).de.srt") },
		func() { n.correct(n.t, works.Correction{Kind: teleplay.WorkSeries, Title: "Kite"}, n.files[film]) },
		func() { n.correct(n.t, works.Correction{Automatic: true}, n.files[film]) },
	} {
		change()
		n.sees()
	}
	equal(n.t, n.view(film).MinAge, new(18))

	// It keeps its age beside a mild film, until a person has seen both.
	n.add("Kids/Bambi (1942).mkv", "Kids/Bambi (1942).nfo=G")
	n.renameTo(n.t, n.files[film], "scary one.mp4")
	n.work()
	n.renameTo(n.t, n.files[film], "Bambi (1942) - 720p.mp4")
	n.work()
	n.sees("Kids/Bambi (1942).mkv")
	equal(n.t, fmt.Sprint(n.view(film).Notes), "[“Bambi (1942) - 720p.mp4” has a minimum age of its own: 18. Set the minimum age to decide for all files.]")
	n.setAge(film, nil)
	n.sees("Kids/Bambi (1942).mkv", film, "Kids/Set (2007).en.srt", "Kids/Set (2007).de.srt")
}

func testAgeAfterMoves(n *childLibrary) {
	n.add("Kids/Dark/Dark S01E01.mkv", "Kids/Dark/Dark S01E02.mkv", "Kids/Dark/tvshow.nfo=TV-MA", "Kids/Homework.pdf", "Kids/Other.iso",
		"Kids/Grim (2019).mkv", "Kids/Grim (2019).nfo=R", "Kids/Grim (2019)-trailer.mkv", "Kids/Grim (2019).iso", "Kids/Grim (2019).rar")
	theirs := n.folderAt(n.b, "Theirs")
	n.share(n.t, n.b, theirs, teleplay.Share{CanAdd: true})
	n.changeProfile(n.t, n.a, n.child, teleplay.ProfileChange{Folders: &[]int32{n.folderAt(n.a, "Kids"), theirs}})
	n.sees("Kids/Homework.pdf")
	n.move("Kids/Dark/Dark S01E01.mkv", theirs)
	n.move("Kids/Grim (2019).mkv", n.folderAt(n.a, "Adults"))
	n.sees("Kids/Homework.pdf")
	equal(n.t, n.workOfFile(n.t, n.b, n.files["Kids/Dark/Dark S01E01.mkv"].ID).MinAge, new(17))

	// A version in the trash gets a higher age, but no lower one.
	n.add("Kids/Tide (2001).mkv", "Kids/Tide (2001) - Uncut.mkv")
	uncut := n.files["Kids/Tide (2001) - Uncut.mkv"].ID
	ok(n.t, n.TrashFile(n.t.Context(), n.a, uncut))
	n.setAge("Kids/Tide (2001).mkv", new(16))
	n.setAge("Kids/Tide (2001).mkv", new(6))
	_, _, err := n.Restore(n.t.Context(), n.a, []int32{uncut}, nil)
	ok(n.t, err)
	n.sees("Kids/Homework.pdf", "Kids/Tide (2001).mkv")
}

func testAgeAfterLostNFO(n *childLibrary) {
	const film, nfo = "Kids/Grim (2019).mkv", "Kids/Grim (2019).nfo"
	n.add(film, nfo+"=R")
	for _, next := range []string{"=<movie><title>Gr", "=G", "=NR"} {
		n.purge(nfo)
		n.sees()
		n.add(nfo + next)
		n.sees()
	}
	equal(n.t, fmt.Sprint(n.view(film).Notes), "[“Grim (2019).mkv” keeps the minimum age that it had before: 17. Set the minimum age to decide for all files.]")
	n.setAge(film, nil)
	n.sees(film)
}

func testAgeAfterReplacement(n *childLibrary) {
	send := func(content string) {
		n.files[content] = n.send(n.t, n.a, 0, local("Kids/Set (2007).mp4", content))
		execute(n.t, n.openRaw(n.t), `UPDATE files SET file_type = 'video'`)
	}
	send("1")
	n.setAge("1", new(18))
	n.correct(n.t, works.Correction{NoWork: true}, n.files["1"]) // no work has the age now
	send("2")
	n.sees()

	// The pieces of a joined file, and the file that they become again
	n.add("Kids/Grim (2019).mkv.001", "Kids/Grim (2019).mkv.002")
	joined := must(n.SegmentSets().Join(n.t.Context(), n.a, n.files["Kids/Grim (2019).mkv.001"].ID, 2))(n.t)
	n.files["joined"] = joined
	n.setAge("joined", new(18))
	pieces := must(n.SegmentSets().Separate(n.t.Context(), n.a, joined.ID))(n.t)
	n.files["piece"] = pieces[0]
	n.sees()
	n.files["joined"] = must(n.SegmentSets().Join(n.t.Context(), n.a, pieces[0].ID, 2))(n.t)
	n.sees()
}

func testStrictestRating(n *childLibrary) {
	n.fake.TMDB = []lookuptest.Entry{{ID: 1, Title: "Fog", Year: 2005, Ratings: map[string]string{"US": "R"}}, {ID: 2, Title: "Gale", Year: 2006, Ratings: map[string]string{"US": "G"}},
		{ID: 3, Title: "Hail", Year: 2007, Ratings: map[string]string{"US": "Q"}}}
	ok(n.t, n.Works().Lookups().SetSettings(n.t.Context(), lookupsOn))
	ok(n.t, n.Works().Lookups().SetConsent(n.t.Context(), n.a, lookup.Consent{Folders: []int32{n.folderAt(n.a, "Kids/Found")}}))
	n.add("Kids/Ash (2001).mkv", "Kids/Ash (2001).nfo=PG / R", "Kids/Bay (2002).mkv", "Kids/Bay (2002).nfo=<movie><mpaa>G</mpaa><certification>Australia:MA</certification></movie>",
		"Kids/Cod (2003)/Cod.mkv", "Kids/Cod (2003)/Cod.nfo=G", "Kids/Cod (2003)/movie.nfo=Rated M", "Kids/Dew (2004).mkv", "Kids/Dew (2004).nfo=<tvshow><mpaa>R</mpaa></tvshow>",
		"Kids/Found/Fog (2005).mkv", "Kids/Found/Fog (2005).nfo=G", "Kids/Found/Gale (2006).mkv", "Kids/Found/Gale (2006).nfo=R", "Kids/Found/Hail (2007).mkv",
		"Kids/Kite/tvshow.nfo=TV-Y", "Kids/Kite/Kite S01E01.mkv", "Kids/Kite/Kite S01E02.mkv", "Kids/Kite/Kite S01E02.en.srt", "Kids/Kite/Kite S01E02.nfo=TV-14")
	n.sees("Kids/Kite/Kite S01E01.mkv")
	ok(n.t, n.Works().Lookups().SetSettings(n.t.Context(), lookup.Settings{Language: "en", Country: "US"}))
	n.sees("Kids/Kite/Kite S01E01.mkv")
}

func testDoubtfulNFOs(n *childLibrary) {
	n.add("Kids/Ash (2001).mkv", "Kids/Ash (2001).rar", "Kids/Ash (2001).nfo=<movie><mpaa>R", "Kids/Bay (2002).mkv", "Kids/Bay (2002).nfo=Elbonia:Q", "Kids/Cod (2003).mkv", "Kids/Cod (2003).nfo=Not Rated",
		"Kids/Kite/tvshow.nfo=TV-Y", "Kids/Kite/Kite S01E01.mkv", "Kids/Kite/Kite S01E02.mkv", "Kids/Kite/Kite S01E02.nfo=<episodede", "Films/Up (2009)/Up.mkv", "Films/Up (2009)/Up.nfo=G")
	n.sees("Kids/Cod (2003).mkv", "Kids/Kite/Kite S01E01.mkv", "Films/Up (2009)/Up.mkv")
	equal(n.t, n.view("Kids/Bay (2002).mkv").Notes[0].String(), "“Bay (2002).nfo” has the unknown age rating “Elbonia:Q”. Correct it, or set the minimum age.")

	// A new NFO file hides a rated film at once, and an episode waits for the NFO file that came before it.
	n.add("Kids/Kite/Kite S01E03.nfo=TV-MA")
	n.addFrom(n.a, n.a, "Films/Up (2009)/movie.nfo=R", "Kids/Kite/Kite S01E03.mkv")
	n.sees("Kids/Cod (2003).mkv", "Kids/Kite/Kite S01E01.mkv")

	n.setAge("Kids/Bay (2002).mkv", new(6))
	n.purge("Kids/Kite/Kite S01E02.nfo")
	n.sees("Kids/Cod (2003).mkv", "Kids/Kite/Kite S01E01.mkv", "Kids/Bay (2002).mkv", "Kids/Kite/Kite S01E02.mkv")
}

func testHarmlessNFOs(n *childLibrary) {
	seen := []string{"Kids/Asterix 01.cbz", "Kids/Songs/Booklet.pdf"}
	n.add(append(seen, "Kids/Asterix 01.nfo=<> scanned by us <>", "Kids/Songs/Songs.nfo=<> ripped by us <>")...)
	for i, text := range []string{"Rated ", "-", "Not-Rated", "NR (Not Rated)", "Unrated (extended)", "Not Available", "TV-PG D,L,V", "TV-Y7, FV", "FR-U", "<> ripped by us <>"} {
		name := fmt.Sprintf("Kids/Tale (%d)", 2000+i)
		n.add(name+".mkv", name+".nfo="+text)
		seen = append(seen, name+".mkv")
	}
	n.sees(seen...)
}

// A rating counts against a video that it may be meant for, but does not open it.
func testStrayRatings(n *childLibrary) {
	n.add("Kids/Ash/Ash.mkv", "Kids/Ash/Bay.mkv", "Kids/Ash/movie.nfo=R",
		"Kids/Cod (2003)/Cod (2003).mkv", "Kids/Cod (2003)/Kabeljau.nfo=R", "Movies/Dew (2004)/Dew (2004).mkv", "Movies/Dew (2004)/Tau.nfo=G",
		"Kids/Elm (2005).mkv", "Kids/Elm (2005).nfo=<movie><tagline>Run<mpaa>R</mpaa></movie>",
		"Kids/Kite S01E01.mkv", "Kids/Kite S01E02.mkv", "Adults/Kite S01E02.mkv", "Adults/Kite S01E02.nfo=TV-MA")
	n.sees("Kids/Ash/Bay.mkv", "Kids/Kite S01E01.mkv")
}

// An upload sends the NFO file first, and the other files by their names.
func testFilesBeforeTheirFilm(n *childLibrary) {
	seen := []string{"Kids/Homework.pdf", "Kids/IMG_0001.mov"}
	n.add(append(seen, "Kids/IMG_0001.nfo=")...)
	for _, p := range []string{
		"Kids/Ash (2001).nfo=R", "Kids/Ash (2001)-trailer.mkv", "Kids/Ash (2001).7z", "Kids/Ash (2001).mkv",
		"Kids/Bay (2002)/Bay (2002).nfo=R", "Kids/Bay (2002)/Extras/Blood.mkv", "Kids/Bay (2002)/Extras/Gore.mp4", "Kids/Bay (2002)/art.jpg", "Kids/Bay (2002)/Bay (2002).mkv",
		"Kids/Dark/tvshow.nfo=TV-MA", "Kids/Dark/Extras/Blood.mkv", "Kids/Dark/poster.jpg", "Kids/Dark/Season 1/Dark S01E01.mkv",
	} {
		n.addFrom(n.a, n.a, p)
		n.sees(seen...)
	}
	n.add("Kids/Up (2009).nfo=G", "Kids/Up (2009)-trailer.mkv")
	n.add("Kids/Up (2009).mkv")
	n.sees(append(seen, "Kids/Up (2009)-trailer.mkv", "Kids/Up (2009).mkv")...)

	// New episodes and extras follow a series that was made home videos, and get its age.
	n.correct(n.t, works.Correction{NoWork: true}, n.files["Kids/Dark/Season 1/Dark S01E01.mkv"])
	n.add("Kids/Dark/Season 1/Dark S01E02.mkv", "Kids/Dark/Extras/Gore.mkv")
	n.sees(append(seen, "Kids/Up (2009)-trailer.mkv", "Kids/Up (2009).mkv")...)
}

func testDescribedVideos(n *childLibrary) {
	described := []string{"Movies/Frozen (2013)/Frozen.mkv", "Movies/Frozen (2013)/Frozen - 720p.mkv", "Movies/Frozen (2013)/Frozen.en.srt", "Movies/Frozen (2013)/Extras/Songs.mkv",
		"Movies/Up (2009).mkv", "Movies/Cars (2006) - 720p.mkv", "Movies/Heidi (1937) cd1.avi", "Movies/Heidi (1937) cd2.avi", "Shows/Kite/Season 1/Kite S01E01.mkv", "Shows/Kite/More/Kite S02E01.mkv",
		"For Sundays/Babe (1995).mkv"}
	n.add(described...)
	n.add("Movies/Frozen (2013)/movie.nfo=G", "Movies/Up (2009).nfo=G", "Movies/Cars (2006).nfo=G", "Movies/Heidi (1937) cd1.nfo=G", "Shows/Kite/tvshow.nfo=TV-Y",
		"For Sundays/movie.nfo=G", "Movies/Ice (2002).mkv", "Movies/Ice - 720p.mkv", "Movies/Ice.nfo=G")
	n.addFrom(n.a, n.a, "Adults/Frozen.mkv", "Adults/Frozen.en.srt", "Adults/Frozen-trailer.mkv", "Frozen (2013).mkv", "Movies/Up.mkv", "Movies/Cars.mkv", "Adults/Kite S01E02.mkv")
	n.work()
	n.sees(described...)
	frozen := n.view("Adults/Frozen.mkv")
	equal(n.t, len(frozen.Notes), 2)
	equal(n.t, must(n.WorkLists().View(n.t.Context(), n.child, frozen.ID))(n.t).Play.Folder, n.files[described[0]].Folder)

	n.purge("Movies/Frozen (2013)/movie.nfo")
	n.work()
	n.sees(described[4:]...)
}

func testVideosOfLookups(n *childLibrary) {
	n.fake.TMDB = []lookuptest.Entry{{ID: 1, Title: "Frozen", Year: 2013, Ratings: map[string]string{"US": "G"}}, {ID: 2, Title: "Up", Year: 2009, Ratings: map[string]string{"US": "G"}},
		{ID: 3, Title: "Cars", Year: 2006, Ratings: map[string]string{"US": "G"}}, {ID: 4, Title: "Heidi", Year: 1937, Ratings: map[string]string{"US": "G"}}}
	ok(n.t, n.Works().Lookups().SetSettings(n.t.Context(), lookupsOn))
	ok(n.t, n.Works().Lookups().SetConsent(n.t.Context(), n.a, lookup.Consent{Folders: []int32{n.folderAt(n.a, "Movies")}}))
	n.add("Movies/Frozen (2013).mkv", "Movies/Frozen.mkv", "Movies/Thrillers/Frozen.mkv", "Private/Frozen (2013).mkv",
		"Movies/Oben (2009).mkv", "Movies/Oben (2009).nfo=<movie><tmdbid>2</tmdbid></movie>", "Movies/Old/Oben (2009).mkv", "Movies/Old/Oben.mkv")
	n.sees("Movies/Frozen (2013).mkv", "Movies/Oben (2009).mkv")
	ok(n.t, n.Works().Lookups().SetMatch(n.t.Context(), n.a, n.view("Movies/Frozen.mkv").ID, lookup.NoMatch))
	n.work()
	n.sees("Movies/Oben (2009).mkv")

	// An id describes only the video that has it, and a member's id no video of the owner.
	n.addFrom(n.b, n.a, "Movies/Diary (2021) [tmdbid-4].mkv")
	n.add("Movies/Race (2006) [tmdbid-3].mkv", "Movies/Old/Race (2006).mkv", "Movies/Diary (2021).mkv")
	n.sees("Movies/Oben (2009).mkv", "Movies/Race (2006) [tmdbid-3].mkv", "Movies/Diary (2021) [tmdbid-4].mkv")
}

func testAgeOfPerson(n *childLibrary) {
	const film, episode, later = "Movies/Frozen (2013).mkv", "Shows/Kite/Kite S01E01.mkv", "Shows/Kite/Season 2/Kite S02E01.mkv"
	n.add(film, "Movies/Frozen (2013).nfo=PG-13", "Thrillers/Frozen.mkv", episode, "Shows/Kite/tvshow.nfo=TV-14")
	n.setAge(film, new(6))
	n.setAge(episode, new(6))
	n.sees(film, "Thrillers/Frozen.mkv", episode)
	n.renameTo(n.t, n.files["Thrillers/Frozen.mkv"], "Frozen (2010).mkv")
	n.sees(film, episode)
	n.add("Adults/Frozen (2013).mkv", "Kids/Frozen (2013).mkv", "Kids/Frozen (2013).nfo=R", "Movies/Frozen (2013).en.srt",
		later, "Shows/Kite/Kite S01E02.mkv", "Shows/Kite/Kite S01E02.nfo=TV-MA", "Adults/Kite S01E03.mkv")
	n.sees(film, "Movies/Frozen (2013).en.srt", episode, later)

	// The age also stands for an unknown rating in later episodes and subtitles.
	n.add("Kids/Elf/tvshow.nfo=Elbonia:Q", "Kids/Elf/Elf S01E01.mkv")
	n.setAge("Kids/Elf/Elf S01E01.mkv", new(6))
	n.add("Kids/Elf/Elf S01E01.en.srt", "Kids/Elf/Elf S01E02.mkv", "Kids/Elf/Elf S01E03.mkv", "Kids/Elf/Elf S01E03.nfo=Elbonia:Q")
	n.sees(film, "Movies/Frozen (2013).en.srt", episode, later, "Kids/Elf/Elf S01E01.mkv", "Kids/Elf/Elf S01E01.en.srt", "Kids/Elf/Elf S01E02.mkv")
}

func testRatingsOfMembers(n *childLibrary) {
	ctx := n.t.Context()
	n.add("Adults/Secret (2020).mkv", "Adults/Secret (2020).nfo=<movie><plot>Private.</plot><genre>Private</genre></movie>", "Adults/Diary (2021).mkv", "Shared/Gore (2019).mkv",
		"Kids/Up (2009).mkv", "Kids/Up (2009).nfo=G", "Kids/Cod (2003).mkv", "Shared/Tide (2001).mkv", "Private/Tide (2001).mkv", "Private/Tide (2001).nfo=<movie><plot>Water.</plot></movie>")
	shared := n.folderAt(n.a, "Shared")
	n.share(n.t, n.a, shared, teleplay.Share{CanAdd: true})
	n.addFrom(n.b, n.a, "Shared/Secret (2020).mkv", "Shared/Secret (2020).nfo=G", "Shared/Gore (2019).nfo=G", "Shared/Up (2009).mkv", "Shared/Up (2009).nfo=R", "Kids/Cod (2003).nfo=R")
	n.work()
	n.sees("Kids/Up (2009).mkv", "Shared/Secret (2020).mkv")
	equal(n.t, n.view("Adults/Secret (2020).mkv").MinAge, (*int)(nil))

	for p, want := range map[string]string{"Shared/Secret (2020).mkv": "[]", "Shared/Tide (2001).mkv": "Water.[]"} {
		w := n.workOfFile(n.t, n.b, n.files[p].ID)
		outline := must(n.WorkLists().Outlines(ctx, n.b, []int32{w.ID}))(n.t)[w.ID]
		equal(n.t, []string{fmt.Sprint(w.Plot, w.Genres), fmt.Sprint(outline.Plot, outline.Genres)}, []string{want, want})
	}

	// The member sets an age in the member's own library, and gives the film away.
	n.addFrom(n.b, n.b, "Diary (2021).mkv")
	n.setAge("Diary (2021).mkv", new(0))
	n.move("Diary (2021).mkv", shared)
	n.sees("Kids/Up (2009).mkv", "Shared/Secret (2020).mkv")

	// The trailer of the member's film has its rating, and not the milder one of the owner's film with that name.
	n.addFrom(n.b, n.a, "Shared/Fog (1958)/Fog (1958).mkv", "Shared/Fog (1958)/Fog (1958).nfo=R", "Shared/Fog (1958)/Trailers/Teaser.mkv")
	n.add("Private/Fog (1958).mkv", "Private/Fog (1958).nfo=G")
	n.sees("Kids/Up (2009).mkv", "Shared/Secret (2020).mkv", "Private/Fog (1958).mkv")
}

func testAgeAfterRestore(n *childLibrary) {
	ctx := n.t.Context()
	n.add("Kids/Grim (2019).mp4", "Kids/Grim (2019).nfo=R", "Kids/Set (2007).mp4", "Kids/Ash (2001).mkv", "Kids/Ash (2001).nfo=<movie>",
		"Movies/Up (2009).mkv", "Movies/Up (2009).nfo=G", "Movies/Cars (2006).mkv", "Adults/Up.mkv")
	n.setAge("Kids/Set (2007).mp4", new(18))
	n.setAge("Movies/Cars (2006).mkv", new(0))

	// The schema before files had ages
	backup := filepath.Join(n.t.TempDir(), "copy")
	ok(n.t, n.WriteCopy(ctx, backup, teleplay.CopyInfo{Made: n.clock.Now()}))
	ok(n.t, catalog.MakeCopyOlder(ctx, backup, 36))
	restored, _ := n.restoreCopy(n.t, backup)
	ok(n.t, n.Overwrite(ctx, restored))
	ok(n.t, n.Close())
	n.open(n.t)
	n.seesNow("Movies/Cars (2006).mkv")
	n.purge("Kids/Grim (2019).nfo")
	n.renameTo(n.t, n.files["Kids/Grim (2019).mp4"], "one.mp4")
	n.renameTo(n.t, n.files["Kids/Set (2007).mp4"], "two.mp4")
	n.work()
	n.sees("Movies/Cars (2006).mkv", "Movies/Up (2009).mkv")

	n.restoreItself(n.t)
	found := teleplay.Recovered{Upload: n.upload(n.a, "two.mp4"), Sender: teleplay.Person{ID: 1001}} // it has replaced that file since the backup
	found.Document, found.Folders = 77, []teleplay.FolderName{{ID: n.folderAt(n.a, "Kids"), Name: "Kids"}}
	must(n.AddRecovered(ctx, []teleplay.Recovered{found}, 0))(n.t)
	equal(n.t, n.listed(n.t, n.a, teleplay.FileQuery{Folder: &found.Folders[0].ID, Search: "two"}), []string{"two.mp4", "two.mp4"})
	equal(n.t, n.listed(n.t, n.child, teleplay.FileQuery{Kind: teleplay.Video}), []string{"Cars (2006).mkv", "Up (2009).mkv"})
	n.sees("Movies/Cars (2006).mkv", "Movies/Up (2009).mkv")
}

func testAgesAfterUpgrade(n *childLibrary) {
	seen := []string{"Movies/Up (2009).mkv", "Movies/Cars (2006).mkv"}
	n.add(append(seen, "Movies/Up (2009).nfo=G", "Kids/Grim (2019).mp4", "Kids/Grim (2019).nfo=R", "Kids/Ash (2001).mkv", "Kids/Ash (2001).nfo=<movie>",
		"Movies/Frozen (2013).mkv", "Movies/Frozen (2013).nfo=G", "Adults/Frozen.mkv")...)
	n.setAge(seen[1], new(0))
	ok(n.t, n.Close())
	execute(n.t, n.openRaw(n.t), `DROP INDEX files_unread_nfos; ALTER TABLE files DROP COLUMN min_age; ALTER TABLE files DROP COLUMN age_basis;
		ALTER TABLE files DROP COLUMN nfo_read; UPDATE work_details SET memo = replace(memo, 'ReadNFOs', 'NFOs'); DELETE FROM goose_db_version WHERE version_id = 37`)
	n.open(n.t)
	n.seesNow(seen...)
	n.renameTo(n.t, n.files["Kids/Grim (2019).mp4"], "one.mp4")
	n.purge("Kids/Grim (2019).nfo")
	n.work()
	n.sees(append(seen, "Movies/Frozen (2013).mkv")...)
}

func testEarlyBackupsForChildren(n *childLibrary) {
	ctx := n.t.Context()
	ok(n.t, n.Bind(ctx, 7000001, -1001700000001, nil))
	check := func(what string, urgent bool, change func()) {
		n.t.Helper()
		change()
		n.work()
		last := must(n.UnsavedChanges(ctx))(n.t)
		if (last != 0) != urgent {
			n.t.Errorf("%s: urgent is %v, want %v", what, last != 0, urgent)
		}
		ok(n.t, n.ChangesSaved(ctx, last))
	}
	adults, sub := n.folderAt(n.a, "Adults"), n.folderAt(n.a, "Kids/Sub")
	check("add films", false, func() {
		n.add("Kids/Ash (2001).mkv", "Kids/Bay (2002).mkv", "Kids/Cod (2003).mkv", "Kids/Cod (2003).nfo=G", "Adults/Grim (2019).mkv", "Adults/Grim (2019).nfo=R",
			"Up (2009).mkv", "Up (2009).nfo=G", "Cars (2006).mkv", "Cars (2006).nfo=G", "Heidi (1937).mkv", "Heidi (1937).nfo=G")
	})
	check("move within the child's folder", false, func() { n.move("Kids/Ash (2001).mkv", sub) })
	check("move out of it", true, func() { n.move("Kids/Ash (2001).mkv", adults) })
	check("move a folder out of it", true, func() { ok(n.t, n.MoveFolders(ctx, n.a, []int32{sub}, adults)) })
	check("delete a film in it", true, func() { n.purge("Kids/Bay (2002).mkv") })
	check("delete a film for adults", false, func() { n.purge("Adults/Grim (2019).mkv") })
	check("delete a film that its rating opens", true, func() { n.purge("Up (2009).mkv") })
	check("delete the rating that opens a film", true, func() { n.purge("Cars (2006).nfo") })
	check("raise an age in the folder", true, func() { n.add("Kids/Cod.nfo=R") })
	check("raise an age within the limit", false, func() { n.add("Heidi.nfo=PG") })
	check("raise it further", true, func() { n.add("Heidi 1937.nfo=R") })
	check("lower the limit", true, func() { n.changeProfile(n.t, n.a, n.child, teleplay.ProfileChange{MaxAge: new(new(6))}) })
}
