package catalog_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/works"
)

// testSearch searches for what people type. Upper and lower case, accents, punctuation, the width of
// letters and the order of the words do not matter.
func testSearch(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	names := map[string][]string{ // for the name of each file, searches that must find it and no other file
		"Breaking.Bad.S01E01.720p.mkv": {"breaking bad", "bad breaking", "Breaking Bad S1 E1", "breaking bad s01", "breaking.bad", "breaking bad s1e1"},
		"Lost 1x02.mkv":                {"lost s01e02", "lost 1x02"},
		"S.W.A.T. (2017).mkv":          {"swat"},
		"I ❤ Huckabees.mkv":            {"❤\ufe0f"},
		"Anna_am_Strand.mp4":           {"anna am strand", "anna strand", "strand"},
		"The-Big-Lebowski-1998.mkv":    {"big lebowski", "lebowski 1998"},
		"Spider-Man (2002).mkv":        {"spider man", "spiderman", "SPIDER-MAN 2002"},
		"WALL·E.mkv":                   {"wall e", "walle"},
		"Tom & Jerry.mkv":              {"tom jerry", "tom and jerry", "tom & jerry"},
		"Ocean's Eleven.mkv":           {"oceans eleven", "ocean’s eleven"},
		"Ocean’s Twelve.mkv":           {"ocean's twelve", "ocean´s twelve"},
		"Dark.Star.mkv":                {`"dark star"`, " dark  star ", "dark\u00a0star"},
		"Léon (1994).mkv":              {"leon", "LÉON"},
		"İstanbul Hatırası.mkv":        {"istanbul", "ISTANBUL", "hatirasi"},
		"Ёлки.mkv":                     {"елки", "ёлки"},
		"Zażółć.mkv":                   {"zazolc"},
		"Łódź.mkv":                     {"lodz"},
		"Øresund.mkv":                  {"oresund"},
		"Ærø.mkv":                      {"aero"},
		"Αθηνά.mkv":                    {"αθηνα", "ΑΘΗΝΑ"},
		"أحمد.mkv":                     {"احمد"},
		"ＡＢＣ.mkv":                      {"abc"},
		"Die Straße.mkv":               {"strasse"},
		"Se\u0301rie.mkv":              {"série", "serie"},
		"قسمت ۱۲۳.mkv":                 {"123"},
		"Iron.Man.3.mkv":               {"ironman", "iron-man 3"},
		"M.A.S.H. 1x02.mkv":            {"mash", "mash s1e2", "m.a.s.h. 1x02"},
		"Der Kölner Süden.mkv":         {"koelner", "kolner suden"},
		"Der.Koenig.mkv":               {"könig", "konig"},
		"Romeo.und.Julia.mkv":          {"romeo & julia"},
		"باب الحارة.mkv":               {"باب الحاره"},
	}
	for name := range names {
		tc.file(t, tc.a, name, 0)
	}
	for name, searches := range names {
		for _, search := range searches {
			if got := fileNames(must(tc.Files(ctx, tc.a, teleplay.FileQuery{Search: search}))(t).Files); !slices.Equal(got, []string{name}) {
				t.Errorf("the search for %q found %q, want %q", search, got, name)
			}
		}
	}
}

// testSearchByFolder checks that the names of folders count, also after a folder was renamed.
func testSearchByFolder(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	series := tc.folder(t, tc.a, "Léa & Ömer", 0)
	season := tc.folder(t, tc.a, "Season.1", series)
	tc.file(t, tc.a, "S01E02.mkv", season)
	tc.file(t, tc.a, "Ömer.mkv", 0)
	found := func(search string) []string {
		return fileNames(must(tc.Files(ctx, tc.a, teleplay.FileQuery{Search: search, Sort: "name", Asc: true}))(t).Files)
	}
	equal(t, found("lea omer e02"), []string{"S01E02.mkv"})
	equal(t, found("omer"), []string{"Ömer.mkv", "S01E02.mkv"})
	folders := must(tc.FindFolders(ctx, tc.a, "omer lea", 9))(t)
	equal(t, len(folders), 1)
	equal(t, folders[0].ID, series)
	must(tc.ChangeFolder(ctx, tc.a, series, teleplay.FolderChange{Name: ptr("Star Wars")}))(t)
	equal(t, found("omer"), []string{"Ömer.mkv"})
	equal(t, found("wars season 1"), []string{"S01E02.mkv"})
}

// testSearchOrder searches for a word that all files have. With each filter, in each order and on each
// page, the results must be those of the list without a search.
func testSearchOrder(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	folder := tc.folder(t, tc.a, "Clips", 0)
	for i := range 20 {
		u := tc.upload(tc.a, fmt.Sprintf("%c film.mkv", 'a'+i*7%9))
		u.File.Size, u.File.Duration, u.File.Folder = int64(1+i*5%7), float64(i*3%5)/2, folder*int32(i%2)
		if i%3 == 0 {
			u.File.Kind = teleplay.Audio
		}
		f := must(tc.AddFile(ctx, u))(t)
		if i%4 != 0 && i > 10 { // the search index loads the first files together, and adds the others one by one
			must(tc.Files(ctx, tc.a, teleplay.FileQuery{Search: "film"}))(t)
			must(tc.SaveProgress(ctx, tc.a, f.ID, teleplay.ProgressUpdate{Position: 1, Duration: 9}))(t) // changes the length of the file
		}
	}
	begun := must(tc.Files(ctx, tc.a, teleplay.FileQuery{Search: "film", Sort: "watched_at"}))(t).Files
	ok(t, tc.ForgetProgress(ctx, tc.a, begun[1].ID)) // these two calls change only playback positions
	must(tc.SaveProgress(ctx, tc.a, begun[3].ID, teleplay.ProgressUpdate{Position: 2}))(t)
	same := func(q teleplay.FileQuery) teleplay.FileList {
		t.Helper()
		want := must(tc.Files(ctx, tc.a, q))(t)
		q.Search = "film"
		if diff := cmp.Diff(want, must(tc.Files(ctx, tc.a, q))(t)); diff != "" {
			t.Fatalf("the search %+v differs from the list of all files (-want +got):\n%s", q, diff)
		}
		return want
	}
	for _, q := range []teleplay.FileQuery{{}, {Kind: teleplay.Audio}, {Kind: "unknown"}, {Folder: &folder}, {Folder: new(int32), Kind: teleplay.Video}} {
		for _, q.Sort = range []string{"created_at", "name", "size", "duration", "watched_at"} {
			for _, q.Asc = range []bool{false, true} {
				q.PerPage = 3
				second, ids, next := q, q, q
				second.Page, ids.IDsOnly = 2, true
				same(second)
				same(ids)
				for next.Cursor = same(q).NextCursor; next.Cursor != ""; {
					next.Cursor = same(next).NextCursor
				}
			}
		}
	}
}

// testSearchPartsOfWords compares the results of random searches with those of strings.Contains.
func testSearchPartsOfWords(t *testing.T, tc *testCatalog) {
	random := rand.New(rand.NewPCG(1, 2))
	word := func(length int) (word string) {
		for range length {
			word += string([]rune("bcz019ж千")[random.IntN(8)])
		}
		return word
	}
	var names []string
	for range 150 {
		names = append(names, "x"+word(2+random.IntN(5)))
		tc.file(t, tc.a, names[len(names)-1], 0)
		first, second := word(1+random.IntN(3)), word(1)
		want := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return !strings.Contains(name, first) || !strings.Contains(name, second) })
		if got := must(tc.Files(t.Context(), tc.a, teleplay.FileQuery{Search: first + " " + second}))(t); got.Total != len(want) {
			t.Fatalf("the search for %s %s found %q, want %q", first, second, fileNames(got.Files), want)
		}
	}
}

// testSearchAfterChangesWhileLoading changes the library between the transactions that load the search
// index, at each possible moment.
func testSearchAfterChangesWhileLoading(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	var files []int32
	for i := range 5 {
		files = append(files, tc.file(t, tc.a, fmt.Sprintf("film %d.mkv", i), 0).ID)
	}
	for moment := range 9 {
		transactions, word := 0, "new"+strings.Repeat("x", moment+1)+"y"
		ok(t, catalog.LoadSearchIndex(ctx, tc.DB, tc.a, func() {
			if transactions++; transactions == moment+1 {
				tc.file(t, tc.a, "film.mkv", tc.folder(t, tc.a, word, 0))
				must(tc.ChangeFile(ctx, tc.a, files[moment%5], teleplay.FileChange{Name: ptr("film " + word)}))(t)
			}
		}))
		equal(t, must(tc.Files(ctx, tc.a, teleplay.FileQuery{Search: word}))(t).Total, 2)
		equal(t, must(tc.Files(ctx, tc.a, teleplay.FileQuery{Search: "film", Sort: "name"}))(t), must(tc.Files(ctx, tc.a, teleplay.FileQuery{Sort: "name"}))(t))
	}
}

// testNameOrder checks the order of names in folders.
func testNameOrder(t *testing.T, tc *testCatalog) {
	for _, names := range [][]string{
		{"Apfel", "Ärger im Paradies", "Zebra"},
		{"قسمت ۱.mkv", "قسمت ۲.mkv", "قسمت ۱۰.mkv"},
		{"حلقة ١.mkv", "حلقة ٢.mkv", "حلقة ١٠.mkv"},
		{"第１話.mkv", "第２話.mkv", "第１０話.mkv"},
		{"পর্ব ১", "পর্ব ২", "পর্ব ১০"},
		{"Rocky.mkv", "Rocky II.mkv", "Rocky III.mkv", "Rocky IV.mkv"},
		{"Alien.mkv", "Alien 3.mkv", "Aliens.mkv"},
		{"Čert", "Dům", "Élite", "Łowca", "Miś", "Żona", "Zoo", "Ёлки", "Жизнь"},
		{"Dark.S01E01.mkv", "dark s01e02.mkv", "Dark - S01E03.mkv", "Dark_S01E04.mkv"},
		{"00 Intro.mp3", "01 A.mp3", "2 B.mp3", "010 C.mp3"},
		{"Show S01E00 Pilot.mkv", "Show S01E01.mkv", "video 18-00-00.mp4", "video 18-00-05.mp4", "video 18-30-00.mp4"},
		{"Folge 1.mp4", "Folge 2.mp4", "Folge 10.mp4"},
	} {
		folder := tc.folder(t, tc.a, names[0], 0)
		for i := range names {
			tc.file(t, tc.a, names[len(names)-1-i], folder)
		}
		equal(t, fileNames(must(tc.Files(t.Context(), tc.a, teleplay.FileQuery{Folder: &folder, Sort: "name", Asc: true}))(t).Files), names)
	}
}

// found returns the names of the files that a user's search finds, sorted and joined by commas.
func (tc *testCatalog) found(t *testing.T, user int32, search string) string {
	t.Helper()
	return strings.Join(fileNames(must(tc.Files(t.Context(), user, teleplay.FileQuery{Search: search, Sort: "name", Asc: true}))(t).Files), ",")
}

func testSearchByTags(t *testing.T, tc *testCatalog) {
	song := tc.tagged(t, "01.mp3", teleplay.Audio, 0, nil)
	equal(t, tc.found(t, tc.a, "lighthouse"), "") // the index is loaded before the tags are read
	ok(t, tc.SetTags(t.Context(), song.ID, teleplay.FileTags{Song: teleplay.Tags{Title: "Lighthouse", Artist: "Trio Süd", Album: "Harbour", AlbumArtist: "Ferries"}}))
	tc.tagged(t, "02.mp3", teleplay.Audio, 0, &teleplay.FileTags{Song: teleplay.Tags{Title: "Tide", Artist: "!!!", Album: "Harbour"}})
	for search, want := range map[string]string{"lighthouse": "01.mp3", "trio sued": "01.mp3", "ferries": "01.mp3", "harbour": "01.mp3,02.mp3", "tide harbour": "02.mp3", "tide trio": ""} {
		equal(t, tc.found(t, tc.a, search), want)
	}
	equal(t, tc.found(t, tc.b, "lighthouse"), "")
}

func testSearchWithWrongLetter(t *testing.T, tc *testCatalog) {
	secret := tc.folder(t, tc.a, "Secret", 0)
	shared := tc.folder(t, tc.a, "Harbour", secret)
	tc.file(t, tc.a, "S01E02.mkv", shared)
	for _, name := range []string{"Lighthouse.mkv", "Heat.mkv", "Head.mkv", "Дорога.mkv", "Cat.mkv"} {
		tc.file(t, tc.a, name, 0)
	}
	for search, want := range map[string]string{
		"lighthoose": "Lighthouse.mkv", "lihgthouse": "Lighthouse.mkv", "ligthouse": "Lighthouse.mkv", "llighthouse": "Lighthouse.mkv", "lighthousee": "Lighthouse.mkv",
		"nighthouse": "Lighthouse.mkv", "ligthho": "Lighthouse.mkv", "дарога": "Дорога.mkv", "harbor s01e02": "S01E02.mkv", "haet": "Heat.mkv", "heap": "Head.mkv,Heat.mkv",
		"heat": "Heat.mkv", "lighthaose": "", "cut": "", "cart": "", "s01e03": "", "ligt": "",
	} {
		if got := tc.found(t, tc.a, search); got != want {
			t.Errorf("the search for %q found %q, want %q", search, got, want)
		}
	}
	ok(t, tc.SetShares(t.Context(), tc.a, shared, []teleplay.Share{{}}))
	equal(t, tc.found(t, tc.b, "harbor"), "S01E02.mkv")
	equal(t, tc.found(t, tc.b, "sekret")+tc.found(t, tc.b, "lighthoose"), "")
	tc.file(t, tc.b, "Harbor.mkv", 0)
	equal(t, tc.found(t, tc.b, "harbor"), "Harbor.mkv")
}

// Each single mistake is forgiven, at each place of a word and in each script.
func testSearchWithEachMistake(t *testing.T, tc *testCatalog) {
	for word, wrong := range map[string]string{"ferry": "q", "Señorita": "q", "дорога": "щ"} {
		tc.file(t, tc.a, word, 0)
		letters := append(strings.Split(word, ""), "")
		for i := range len(letters) - 1 {
			before, after := strings.Join(letters[:i], ""), strings.Join(letters[i+2:], "")
			for _, middle := range []string{wrong + letters[i+1], letters[i+1], letters[i] + wrong + letters[i+1], letters[i+1] + letters[i]} {
				if got := tc.found(t, tc.a, before+middle+after); got != word {
					t.Errorf("the search for %q found %q, want %q", before+middle+after, got, word)
				}
			}
		}
	}
}

func testSearchForWorks(t *testing.T, tc *testCatalog) {
	ids := tc.addPaths(t, tc.a, "Movies/Tide (2001).mkv", "Movies/Moon Tide (2005).mkv", "Movies/Ride (2010).mkv", "Kite/Season 1/Kite S01E01.mkv",
		"Kite/Season 2/Kite - S02E01 - Thunder.mkv", "Hits/01.mp3", "Hits/02.mp3", "Bedtime/01 Lullaby.mp3")
	for name, tags := range map[string]teleplay.Tags{"Hits/01.mp3": {Title: "Lighthouse", Artist: "Trio Süd"}, "Hits/02.mp3": {Title: "Side", Artist: "North"}} {
		tags.Album = "Harbour"
		ok(t, tc.SetTags(t.Context(), ids[name], teleplay.FileTags{Song: tags}))
	}
	raw, episode := tc.openRaw(t), ids["Kite/Season 1/Kite S01E01.mkv"]
	execute(t, raw, `UPDATE works SET title = 'Drachen', has_details = true WHERE kind = 'series'`)
	execute(t, raw, `INSERT INTO work_details (work_id, original_title, provider) SELECT id, 'Cometa', 'nfo' FROM works WHERE kind = 'series'`)
	execute(t, raw, `INSERT INTO work_episodes (file_id, work_id, title, plot) SELECT id, work_id, 'Storm', '' FROM files WHERE id = $1`, episode)
	for _, search := range []string{"drachen s01e01", "cometa s01", "kite storm"} {
		equal(t, tc.found(t, tc.a, search), "Kite S01E01.mkv")
	}
	check := func(user int32, kind teleplay.WorkKind, searches map[string]string) {
		t.Helper()
		for search, want := range searches {
			if got := strings.Join(tc.listedWorks(t, user, works.Query{Search: search, Kind: kind, Limit: 1}), ", "); got != want {
				t.Errorf("the search for %q found %q, want %q", search, got, want)
			}
		}
	}
	check(tc.a, "", map[string]string{
		"tide": "Moon Tide, Tide", "tdie": "Moon Tide, Tide", "mono tide": "Moon Tide", "tdei": "", "movies": "", "mp3": "", "season": "", "!": "",
		"drachen": "Drachen", "cometa": "Drachen", "kite": "Drachen", "storm": "Drachen", "thunder": "Drachen", "kometa strom": "Drachen",
		"harbour": "Harbour", "various": "Harbour", "lighthouse": "Harbour", "trio sued": "Harbour", "north side": "Harbour", "ligthouse": "Harbour",
		"north lighthouse": "", "bedtime lullaby": "Bedtime",
	})
	check(tc.a, teleplay.WorkAlbum, map[string]string{"tide": "", "sdie": "Harbour"}) // films match "tide", so it has no wrong letter
	tc.share(t, tc.a, ids["Kite/Season 1"], teleplay.Share{})
	tc.addPaths(t, tc.b, "Bride (2020).mkv", "Tile (2020).mkv")
	check(tc.b, "", map[string]string{"cometa": "Drachen", "strom": "Drachen", "thunder": "", "lighthouse": "", "ride": "Bride", "tide": "Tile"})
	must(tc.ChangeFile(t.Context(), tc.a, ids["Movies/Ride (2010).mkv"], teleplay.FileChange{Name: ptr("Voyage (2010).mkv")}))(t)
	check(tc.a, "", map[string]string{"voyage": "Voyage"})
}
