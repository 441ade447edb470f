package browse_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/browse"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works"
)

// TestSearch searches for what people type. Upper and lower case, accents, punctuation, the width of
// letters and the order of the words do not matter.
func TestSearch(t *testing.T) { catalogtest.Run(t, testSearch) }

func testSearch(t *testing.T, tc *catalogtest.Catalog) {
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
		tc.NewFile(t, tc.A, name, 0)
	}
	for name, searches := range names {
		for _, search := range searches {
			if got := catalogtest.FileNames(check.Must(tc.Files(ctx, tc.A, teleplay.FileQuery{Search: search}))(t).Files); !slices.Equal(got, []string{name}) {
				t.Errorf("the search for %q found %q, want %q", search, got, name)
			}
		}
	}
}

// TestSearchByFolder checks that the names of folders count, also after a folder was renamed.
func TestSearchByFolder(t *testing.T) { catalogtest.Run(t, testSearchByFolder) }

func testSearchByFolder(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	series := tc.NewFolder(t, tc.A, "Léa & Ömer", 0)
	season := tc.NewFolder(t, tc.A, "Season.1", series)
	tc.NewFile(t, tc.A, "S01E02.mkv", season)
	tc.NewFile(t, tc.A, "Ömer.mkv", 0)
	found := func(search string) []string {
		return catalogtest.FileNames(check.Must(tc.Files(ctx, tc.A, teleplay.FileQuery{Search: search, Sort: "name", Asc: true}))(t).Files)
	}
	check.Equal(t, found("lea omer e02"), []string{"S01E02.mkv"})
	check.Equal(t, found("omer"), []string{"Ömer.mkv", "S01E02.mkv"})
	folders := check.Must(tc.FindFolders(ctx, tc.A, "omer lea", 9))(t)
	check.Equal(t, len(folders), 1)
	check.Equal(t, folders[0].ID, series)
	check.Must(tc.ChangeFolder(ctx, tc.A, series, teleplay.FolderChange{Name: new("Star Wars")}))(t)
	check.Equal(t, found("omer"), []string{"Ömer.mkv"})
	check.Equal(t, found("wars season 1"), []string{"S01E02.mkv"})
}

// TestSearchOrder searches for a word that all files have. With each filter, in each order and on each
// page, the results must be those of the list without a search.
func TestSearchOrder(t *testing.T) { catalogtest.Run(t, testSearchOrder) }

func testSearchOrder(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	folder := tc.NewFolder(t, tc.A, "Clips", 0)
	for i := range 20 {
		u := tc.NextUpload(tc.A, fmt.Sprintf("%c film.mkv", 'a'+i*7%9))
		u.File.Size, u.File.Duration, u.File.Folder = int64(1+i*5%7), float64(i*3%5)/2, folder*int32(i%2)
		if i%3 == 0 {
			u.File.Kind = teleplay.Audio
		}
		f := check.Must(tc.AddFile(ctx, u))(t)
		if i%4 != 0 && i > 10 { // the search index loads the first files together, and adds the others one by one
			check.Must(tc.Files(ctx, tc.A, teleplay.FileQuery{Search: "film"}))(t)
			check.Must(tc.SaveProgress(ctx, tc.A, f.ID, teleplay.ProgressUpdate{Position: 1, Duration: 9}))(t) // changes the length of the file
		}
	}
	begun := check.Must(tc.Files(ctx, tc.A, teleplay.FileQuery{Search: "film", Sort: "watched_at"}))(t).Files
	check.OK(t, tc.ForgetProgress(ctx, tc.A, begun[1].ID)) // these two calls change only playback positions
	check.Must(tc.SaveProgress(ctx, tc.A, begun[3].ID, teleplay.ProgressUpdate{Position: 2}))(t)
	same := func(q teleplay.FileQuery) teleplay.FileList {
		t.Helper()
		want := check.Must(tc.Files(ctx, tc.A, q))(t)
		q.Search = "film"
		if diff := cmp.Diff(want, check.Must(tc.Files(ctx, tc.A, q))(t)); diff != "" {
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

// TestSearchPartsOfWords compares the results of random searches with those of strings.Contains.
func TestSearchPartsOfWords(t *testing.T) { catalogtest.Run(t, testSearchPartsOfWords) }

func testSearchPartsOfWords(t *testing.T, tc *catalogtest.Catalog) {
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
		tc.NewFile(t, tc.A, names[len(names)-1], 0)
		first, second := word(1+random.IntN(3)), word(1)
		want := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return !strings.Contains(name, first) || !strings.Contains(name, second) })
		if got := check.Must(tc.Files(t.Context(), tc.A, teleplay.FileQuery{Search: first + " " + second}))(t); got.Total != len(want) {
			t.Fatalf("the search for %s %s found %q, want %q", first, second, catalogtest.FileNames(got.Files), want)
		}
	}
}

// TestSearchAfterChangesWhileLoading changes the library between the transactions that load the search
// index, at each possible moment.
func TestSearchAfterChangesWhileLoading(t *testing.T) {
	catalogtest.Run(t, testSearchAfterChangesWhileLoading)
}

func testSearchAfterChangesWhileLoading(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	var files []int32
	for i := range 5 {
		files = append(files, tc.NewFile(t, tc.A, fmt.Sprintf("film %d.mkv", i), 0).ID)
	}
	for moment := range 9 {
		transactions, word := 0, "new"+strings.Repeat("x", moment+1)+"y"
		check.OK(t, loadSearchIndex(ctx, tc.DB, tc.A, func() {
			if transactions++; transactions == moment+1 {
				tc.NewFile(t, tc.A, "film.mkv", tc.NewFolder(t, tc.A, word, 0))
				check.Must(tc.ChangeFile(ctx, tc.A, files[moment%5], teleplay.FileChange{Name: new("film " + word)}))(t)
			}
		}))
		check.Equal(t, check.Must(tc.Files(ctx, tc.A, teleplay.FileQuery{Search: word}))(t).Total, 2)
		check.Equal(t, check.Must(tc.Files(ctx, tc.A, teleplay.FileQuery{Search: "film", Sort: "name"}))(t),
			check.Must(tc.Files(ctx, tc.A, teleplay.FileQuery{Sort: "name"}))(t))
	}
}

// TestNameOrder checks the order of names in folders.
func TestNameOrder(t *testing.T) { catalogtest.Run(t, testNameOrder) }

func testNameOrder(t *testing.T, tc *catalogtest.Catalog) {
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
		folder := tc.NewFolder(t, tc.A, names[0], 0)
		for i := range names {
			tc.NewFile(t, tc.A, names[len(names)-1-i], folder)
		}
		check.Equal(t, catalogtest.FileNames(check.Must(tc.Files(t.Context(), tc.A, teleplay.FileQuery{Folder: &folder, Sort: "name", Asc: true}))(t).Files),
			names)
	}
}

func TestSearchByTags(t *testing.T) { catalogtest.Run(t, testSearchByTags) }

func testSearchByTags(t *testing.T, tc *catalogtest.Catalog) {
	song := tc.AddTagged(t, "01.mp3", teleplay.Audio, 0, nil)
	check.Equal(t, tc.Found(t, tc.A, "lighthouse"), "") // the index is loaded before the tags are read
	check.OK(t, tc.SetTags(t.Context(), song.ID,
		teleplay.FileTags{Song: teleplay.Tags{Title: "Lighthouse", Artist: "Trio Süd", Album: "Harbour", AlbumArtist: "Ferries"}}))
	tc.AddTagged(t, "02.mp3", teleplay.Audio, 0, &teleplay.FileTags{Song: teleplay.Tags{Title: "Tide", Artist: "!!!", Album: "Harbour"}})
	for search, want := range map[string]string{
		"lighthouse": "01.mp3", "trio sued": "01.mp3", "ferries": "01.mp3", "harbour": "01.mp3,02.mp3", "tide harbour": "02.mp3", "tide trio": "",
	} {
		check.Equal(t, tc.Found(t, tc.A, search), want)
	}
	check.Equal(t, tc.Found(t, tc.B, "lighthouse"), "")
}

func TestSearchWithWrongLetter(t *testing.T) { catalogtest.Run(t, testSearchWithWrongLetter) }

func testSearchWithWrongLetter(t *testing.T, tc *catalogtest.Catalog) {
	secret := tc.NewFolder(t, tc.A, "Secret", 0)
	shared := tc.NewFolder(t, tc.A, "Harbour", secret)
	tc.NewFile(t, tc.A, "S01E02.mkv", shared)
	for _, name := range []string{"Lighthouse.mkv", "Heat.mkv", "Head.mkv", "Дорога.mkv", "Cat.mkv"} {
		tc.NewFile(t, tc.A, name, 0)
	}
	for search, want := range map[string]string{
		"lighthoose": "Lighthouse.mkv", "lihgthouse": "Lighthouse.mkv", "ligthouse": "Lighthouse.mkv",
		"llighthouse": "Lighthouse.mkv", "lighthousee": "Lighthouse.mkv",
		"nighthouse": "Lighthouse.mkv", "ligthho": "Lighthouse.mkv", "дарога": "Дорога.mkv",
		"harbor s01e02": "S01E02.mkv", "haet": "Heat.mkv", "heap": "Head.mkv,Heat.mkv",
		"heat": "Heat.mkv", "lighthaose": "", "cut": "", "cart": "", "s01e03": "", "ligt": "",
	} {
		if got := tc.Found(t, tc.A, search); got != want {
			t.Errorf("the search for %q found %q, want %q", search, got, want)
		}
	}
	check.OK(t, tc.SetShares(t.Context(), tc.A, shared, []teleplay.Share{{}}))
	check.Equal(t, tc.Found(t, tc.B, "harbor"), "S01E02.mkv")
	check.Equal(t, tc.Found(t, tc.B, "sekret")+tc.Found(t, tc.B, "lighthoose"), "")
	tc.NewFile(t, tc.B, "Harbor.mkv", 0)
	check.Equal(t, tc.Found(t, tc.B, "harbor"), "Harbor.mkv")
}

// Each single mistake is forgiven, at each place of a word and in each script.
func TestSearchWithEachMistake(t *testing.T) { catalogtest.Run(t, testSearchWithEachMistake) }

func testSearchWithEachMistake(t *testing.T, tc *catalogtest.Catalog) {
	for word, wrong := range map[string]string{"ferry": "q", "Señorita": "q", "дорога": "щ"} {
		tc.NewFile(t, tc.A, word, 0)
		letters := append(strings.Split(word, ""), "")
		for i := range len(letters) - 1 {
			before, after := strings.Join(letters[:i], ""), strings.Join(letters[i+2:], "")
			for _, middle := range []string{wrong + letters[i+1], letters[i+1], letters[i] + wrong + letters[i+1], letters[i+1] + letters[i]} {
				if got := tc.Found(t, tc.A, before+middle+after); got != word {
					t.Errorf("the search for %q found %q, want %q", before+middle+after, got, word)
				}
			}
		}
	}
}

func TestSearchForWorks(t *testing.T) { catalogtest.Run(t, testSearchForWorks) }

func testSearchForWorks(t *testing.T, tc *catalogtest.Catalog) {
	ids := tc.AddPaths(t, tc.A, "Movies/Tide (2001).mkv", "Movies/Moon Tide (2005).mkv", "Movies/Ride (2010).mkv", "Kite/Season 1/Kite S01E01.mkv",
		"Kite/Season 2/Kite - S02E01 - Thunder.mkv", "Hits/01.mp3", "Hits/02.mp3", "Bedtime/01 Lullaby.mp3")
	for name, tags := range map[string]teleplay.Tags{
		"Hits/01.mp3": {Title: "Lighthouse", Artist: "Trio Süd"}, "Hits/02.mp3": {Title: "Side", Artist: "North"},
	} {
		tags.Album = "Harbour"
		check.OK(t, tc.SetTags(t.Context(), ids[name], teleplay.FileTags{Song: tags}))
	}
	raw, episode := tc.OpenRaw(t), ids["Kite/Season 1/Kite S01E01.mkv"]
	catalogtest.Exec(t, raw, `UPDATE works SET title = 'Drachen', has_details = true WHERE kind = 'series'`)
	catalogtest.Exec(t, raw, `INSERT INTO work_details (work_id, original_title, provider) SELECT id, 'Cometa', 'nfo' FROM works WHERE kind = 'series'`)
	catalogtest.Exec(t, raw, `INSERT INTO work_episodes (file_id, work_id, title, plot) SELECT id, work_id, 'Storm', '' FROM files WHERE id = $1`, episode)
	for _, search := range []string{"drachen s01e01", "cometa s01", "kite storm"} {
		check.Equal(t, tc.Found(t, tc.A, search), "Kite S01E01.mkv")
	}
	wantFound := func(user int32, kind teleplay.WorkKind, searches map[string]string) {
		t.Helper()
		for search, want := range searches {
			if got := strings.Join(tc.ListedWorks(t, user, works.Query{Search: search, Kind: kind, Limit: 1}), ", "); got != want {
				t.Errorf("the search for %q found %q, want %q", search, got, want)
			}
		}
	}
	wantFound(tc.A, "", map[string]string{
		"tide": "Tide, Moon Tide", "tdie": "Moon Tide, Tide", "mono tide": "Moon Tide", "tdei": "", "movies": "", "mp3": "", "season": "", "!": "",
		"drachen": "Drachen", "cometa": "Drachen", "kite": "Drachen", "storm": "Drachen", "thunder": "Drachen", "kometa strom": "Drachen",
		"harbour": "Harbour", "various": "Harbour", "lighthouse": "Harbour", "trio sued": "Harbour", "north side": "Harbour", "ligthouse": "Harbour",
		"north lighthouse": "", "bedtime lullaby": "Bedtime",
	})
	wantFound(tc.A, teleplay.WorkAlbum, map[string]string{"tide": "", "sdie": "Harbour"}) // films match "tide", so it has no wrong letter
	tc.Share(t, tc.A, ids["Kite/Season 1"], teleplay.Share{})
	tc.AddPaths(t, tc.B, "Bride (2020).mkv", "Tile (2020).mkv")
	wantFound(tc.B, "", map[string]string{"cometa": "Drachen", "strom": "Drachen", "thunder": "", "lighthouse": "", "ride": "Bride", "tide": "Tile"})
	check.Must(tc.ChangeFile(t.Context(), tc.A, ids["Movies/Ride (2010).mkv"], teleplay.FileChange{Name: new("Voyage (2010).mkv")}))(t)
	wantFound(tc.A, "", map[string]string{"voyage": "Voyage"})
}

// loadSearchIndex loads a user's search index two names at a time, and calls between after each of its
// transactions.
func loadSearchIndex(ctx context.Context, d *catalog.DB, user int32, between func()) error {
	return browse.LoadIndex(d.DB, user, 2, func(f func(*store.Tx) error) error {
		defer between()
		return d.Read(ctx, "load the search index", f)
	})
}
