package workstore_test

import (
	"fmt"
	"slices"
	"strconv"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestNext(t *testing.T) { catalogtest.Run(t, testNext) }

func testNext(t *testing.T, tc *catalogtest.Catalog) {
	for _, row := range []struct {
		what  string
		root  bool
		names []string
		next  map[string]string // for some of the files, the name of the file that Next must return; "" = none
	}{
		{"a season with subtitles", false,
			[]string{"Kite.S01E01.Pilot.mkv", "Kite.S01E01.Pilot.srt", "Kite.S01E02.Wind.srt", "Kite.S01E02.Wind.mkv", "Kite.S01E10.End.mkv"},
			map[string]string{"Kite.S01E01.Pilot.mkv": "Kite.S01E02.Wind.mkv", "Kite.S01E02.Wind.mkv": "Kite.S01E10.End.mkv",
				"Kite.S01E10.End.mkv": "", "Kite.S01E01.Pilot.srt": ""}},
		{"all files in the root", true,
			[]string{"The.Wire.S01E13.720p.mkv", "The.Wire.Documentary.mkv", "the wire s02e02.mkv",
				"The Wire - S02E01 - Ebb Tide.avi", "Theo.S01E14.mkv", "The Wire (2002).mkv"},
			map[string]string{"The.Wire.S01E13.720p.mkv": "The Wire - S02E01 - Ebb Tide.avi",
				"The Wire - S02E01 - Ebb Tide.avi": "the wire s02e02.mkv", "the wire s02e02.mkv": "", "The Wire (2002).mkv": ""}},
		{"many parts of an episode", false,
			[]string{"Arch S01E01.part005.mkv", "Arch S01E01.part010.mkv", "Arch S01E01.part006.mkv", "Arch S01E02.mkv"},
			map[string]string{"Arch S01E01.part005.mkv": "Arch S01E01.part006.mkv", "Arch S01E01.part006.mkv": "Arch S01E01.part010.mkv",
				"Arch S01E01.part010.mkv": "Arch S01E02.mkv"}},
		{"whole seasons", false, []string{"Fair Winds S03 1080p.mkv", "Fair Winds S04 1080p.mkv"},
			map[string]string{"Fair Winds S03 1080p.mkv": "Fair Winds S04 1080p.mkv"}},
		{"numbers like 1x09", false, []string{"1x09 - Nine.avi", "1x10 - Ten.avi", "2x01 - One.avi"},
			map[string]string{"1x09 - Nine.avi": "1x10 - Ten.avi", "1x10 - Ten.avi": "2x01 - One.avi"}},
		{"words", false, []string{"Episode 2.mp4", "Episode 10.mp4", "Extras.mp4"},
			map[string]string{"Episode 2.mp4": "Episode 10.mp4", "Episode 10.mp4": "", "Extras.mp4": ""}},
		{"sequels", true,
			[]string{"Toy Story (1995).mkv", "Toy Story 2 (1999).mkv", "Toy Story 3 (2010).mkv",
				"Alien (1979).mkv", "Aliens (1986).mkv", "Wall (1999).mkv", "Wall (2012).mkv"},
			map[string]string{"Toy Story (1995).mkv": "Toy Story 2 (1999).mkv",
				"Toy Story 2 (1999).mkv": "Toy Story 3 (2010).mkv", "Alien (1979).mkv": "", "Wall (1999).mkv": ""}},
		{"release groups and adverts", false,
			[]string{"[SubsPlease] Frieren - 04.mkv", "[SubsPlease] Frieren - 05v2.mkv", "[Erai-raws] Frieren - 06.mkv",
				"@SeriesBay_Frieren_-_07_720p.mkv", "Frieren - 07.5.mkv", "Frieren - 08 END.mkv"},
			map[string]string{"[SubsPlease] Frieren - 04.mkv": "[SubsPlease] Frieren - 05v2.mkv",
				"[SubsPlease] Frieren - 05v2.mkv": "[Erai-raws] Frieren - 06.mkv", "[Erai-raws] Frieren - 06.mkv": "@SeriesBay_Frieren_-_07_720p.mkv",
				"@SeriesBay_Frieren_-_07_720p.mkv": "Frieren - 07.5.mkv", "Frieren - 07.5.mkv": "Frieren - 08 END.mkv"}},
		{"one series spelled differently", false,
			[]string{"Grey's.Anatomy.S01E01.mkv", "Greys.Anatomy.S01E02.mkv", "Grey’s Anatomy S01E03.mkv",
				"Ma se\u0301rie E\u0301pisode 3.mkv", "Ma série Épisode 4.mkv"},
			map[string]string{"Grey's.Anatomy.S01E01.mkv": "Greys.Anatomy.S01E02.mkv", "Greys.Anatomy.S01E02.mkv": "Grey’s Anatomy S01E03.mkv",
				"Ma se\u0301rie E\u0301pisode 3.mkv": "Ma série Épisode 4.mkv"}},
		{"parts, discs and days", false,
			[]string{"Total Recall (1990)-CD1.avi", "Total Recall (1990)-CD2.avi", "Urlaub 2023 Teil 2.mp4", "Urlaub 2023 Teil 10.mp4",
				"Jeopardy 2023-02-24.mkv", "Jeopardy 2023-02-27.mkv", "Drohne 4K 1.mp4", "Drohne 4K 2.mp4",
				"VID-20240712-WA0003.mp4", "VID-20240713-WA0001.mp4", "video_2024-07-12_18-30-00.mp4",
				"video_2024-07-13_18-30-00.mp4", "01 - Iron Man (2008).mkv", "02 - The Dark Knight (2008).mkv"},
			map[string]string{"Total Recall (1990)-CD1.avi": "Total Recall (1990)-CD2.avi", "Urlaub 2023 Teil 2.mp4": "Urlaub 2023 Teil 10.mp4",
				"Jeopardy 2023-02-24.mkv": "Jeopardy 2023-02-27.mkv", "Drohne 4K 1.mp4": "Drohne 4K 2.mp4",
				"VID-20240712-WA0003.mp4": "", "video_2024-07-12_18-30-00.mp4": "", "01 - Iron Man (2008).mkv": ""}},
		{"numbers written differently", false,
			[]string{"Rocky II (1979).mkv", "Rocky III (1982).mkv", "Dune Part One (2021).mkv", "Dune Part Two (2024).mkv",
				"Titanic (1 von 2).avi", "Titanic (2 von 2).avi", "شهرزاد قسمت ۹.mp4", "شهرزاد قسمت ۱۰.mp4", "第九話.mkv", "第十話.mkv",
				"12 Angry Men (1957).mkv", "13 Hours (2016).mkv", "12 Monkeys.mkv", "21 Grams.mkv", "1_Intro.mp4", "2_Setup.mp4", "Urlaub 2022 01.mp4",
				"Urlaub 2023 02.mp4", "Bildschirmaufnahme 2024-07-12 um 18.30.00.mov", "Bildschirmaufnahme 2024-07-13 um 18.30.00.mov"},
			map[string]string{"Rocky II (1979).mkv": "Rocky III (1982).mkv", "Dune Part One (2021).mkv": "Dune Part Two (2024).mkv",
				"Titanic (1 von 2).avi": "Titanic (2 von 2).avi", "شهرزاد قسمت ۹.mp4": "شهرزاد قسمت ۱۰.mp4", "第九話.mkv": "第十話.mkv",
				"12 Angry Men (1957).mkv": "", "12 Monkeys.mkv": "", "1_Intro.mp4": "2_Setup.mp4",
				"Urlaub 2022 01.mp4": "", "Bildschirmaufnahme 2024-07-12 um 18.30.00.mov": ""}},
		{"an album", false, []string{"Clandestino.mp3", "cover.srt", "Desaparecido.mp3", "Film.mkv"},
			map[string]string{"Clandestino.mp3": "Desaparecido.mp3", "Desaparecido.mp3": ""}},
		{"songs in the root", true, []string{"A.mp3", "B.mp3"}, map[string]string{"A.mp3": ""}},
	} {
		folder := int32(0)
		if !row.root {
			folder = tc.NewFolder(t, tc.A, row.what, 0)
		}
		ids := tc.AddNamed(t, folder, row.names...)
		for name, want := range row.next {
			if got := tc.NextName(t, ids[name]); got != want {
				t.Errorf("%s: the file after %q is %q, want %q", row.what, name, got, want)
			}
		}
	}
	for i, names := range [][]string{ // each file must be followed by the next one in its list
		{"Weihnachten 2023 (1).mp4", "Weihnachten 2023 (2).mp4"}, {"Planet Earth 2006 01 Pole to Pole.mkv", "Planet Earth 2006 02 Mountains.mkv"},
		{"Napoleon (2002) Part 1 of 4.mkv", "Napoleon (2002) Part 2 of 4.mkv"}, {"Das Boot (1981) 1von2.mkv", "Das Boot (1981) 2von2.mkv"},
		{"Konzert 1080p Teil 1.mp4", "Konzert 1080p Teil 2.mp4"}, {"Urlaub [Tag 1].mp4", "Urlaub [Tag 2].mp4"}, {"Kino {1}.mp4", "Kino {2}.mp4"},
		{"Dune [Part One].mkv", "Dune [Part Two].mkv"}, {"The.Office.US.S01E01.mkv", "The Office (US) - S01E02.mkv"},
		{"Naruto - 100.mkv", "Naruto - 101-102.mkv", "Naruto - 103v0.mkv", "Naruto - 104 v2.mkv", "Naruto - 105.mkv"},
		{"00 Intro.mp3", "01 Song.mp3"}, {"Kite.S01E00.Pilot.mkv", "Kite.S01E01.mkv"},
	} {
		ids := tc.AddNamed(t, tc.NewFolder(t, tc.A, strconv.Itoa(i), 0), names...)
		for j, want := range names[1:] {
			if got := tc.NextName(t, ids[names[j]]); got != want {
				t.Errorf("the file after %q is %q, want %q", names[j], got, want)
			}
		}
	}
	for _, id := range []int32{77, tc.NewFile(t, tc.B, "Kite.S01E01.mkv", 0).ID} {
		_, err := tc.Next(t.Context(), tc.A, id)
		check.Error(t, err, teleplay.ErrNotFound, "")
	}
}

func TestNextSeason(t *testing.T) { catalogtest.Run(t, testNextSeason) }

func testNextSeason(t *testing.T, tc *catalogtest.Catalog) {
	series := tc.NewFolder(t, tc.A, "Kite", 0)
	var seasons []map[string]int32
	for n, names := range [][]string{{"S01E01.mkv", "S01E02.mkv"}, {"S02E02.mkv", "S02E01.mkv"}, {"01 - Named otherwise.mkv"}} {
		seasons = append(seasons, tc.AddNamed(t, tc.NewFolder(t, tc.A, fmt.Sprint("Season ", n+9), series), names...))
	}
	tc.AddNamed(t, tc.NewFolder(t, tc.A, "Specials", series), "S00E01.mkv")
	check.Equal(t, tc.NextName(t, seasons[0]["S01E02.mkv"]), "S02E01.mkv")
	check.Equal(t, tc.NextName(t, seasons[1]["S02E02.mkv"]), "01 - Named otherwise.mkv")
	check.Equal(t, tc.NextName(t, seasons[2]["01 - Named otherwise.mkv"]), "")
	for _, names := range [][]string{{"Dark (2017) Season 1", "Dark (2017) Season 2"}, {"Season_01", "Season 02"}, {"فصل ۱", "فصل ۲"}} {
		root := tc.NewFolder(t, tc.A, names[0], 0)
		first := tc.AddNamed(t, tc.NewFolder(t, tc.A, names[0], root), "S01E09.mkv")["S01E09.mkv"]
		tc.AddNamed(t, tc.NewFolder(t, tc.A, names[1], root), "S02E01.mkv")
		check.Equal(t, tc.NextName(t, first), "S02E01.mkv")
	}
}

// If the next episode exists in two qualities, Next stays in the one that plays.
func TestNextQuality(t *testing.T) { catalogtest.Run(t, testNextQuality) }

func testNextQuality(t *testing.T, tc *catalogtest.Catalog) {
	add := func(name string, size int64) int32 {
		u := tc.NextUpload(tc.A, name)
		u.File.Size = size
		return check.Must(tc.AddFile(t.Context(), u))(t).ID
	}
	small, big := add("Kite S01E01 480p.mkv", 300e6), add("Kite S01E01 1080p.mkv", 3000e6)
	add("Kite S01E02 1080p.mkv", 2500e6)
	add("Kite S01E02 480p.mkv", 350e6)
	check.Equal(t, tc.NextName(t, small), "Kite S01E02 480p.mkv")
	check.Equal(t, tc.NextName(t, big), "Kite S01E02 1080p.mkv")
}

func TestNextUpFindsFilmsThatGetTheirNumberLater(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		ctx, ids := t.Context(), tc.AddNamed(t, 0, "Tide.mkv", "Tide 3.mkv")
		check.Must(tc.SaveProgress(ctx, tc.A, ids["Tide.mkv"], teleplay.ProgressUpdate{Position: 100, Duration: 100}))(t)
		check.Equal(t, len(check.Must(tc.NextUp(ctx, tc.A, 20))(t)), 0)
		check.Must(tc.ChangeFile(ctx, tc.A, ids["Tide.mkv"], teleplay.FileChange{Name: new("Tide 2.mkv")}))(t)
		check.Equal(t, catalogtest.FileNames(check.Must(tc.NextUp(ctx, tc.A, 20))(t)), []string{"Tide 3.mkv"})
		check.Equal(t, catalogtest.FileNames(check.Must(tc.RestoredCopy(t).NextUp(ctx, tc.A, 20))(t)), []string{"Tide 3.mkv"})
	})
}

func TestNextUp(t *testing.T) { catalogtest.Run(t, testNextUp) }

func testNextUp(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	ids := tc.AddNamed(t, 0, "Dark S01E01.mkv", "Dark S01E02.mkv", "Dark S01E03.mkv", "Kite S01E01.mkv", "Kite S01E02.mkv", "Kite S01E03.mkv",
		"Wire S01E01.mkv", "Wire S01E02.mkv", "Film.mkv", "Lost S01E01.mkv")
	see := func(name string, part float64) {
		tc.Clock.Advance(1e9)
		check.Must(tc.SaveProgress(ctx, tc.A, ids[name], teleplay.ProgressUpdate{Position: 100 * part, Duration: 100}))(t)
	}
	up := func(most int) []string { return catalogtest.FileNames(check.Must(tc.NextUp(ctx, tc.A, most))(t)) }
	check.Equal(t, up(20), []string(nil))
	see("Lost S01E01.mkv", 1) // the series Lost has no later episode
	see("Dark S01E01.mkv", 1)
	see("Film.mkv", 1)
	see("Kite S01E02.mkv", 0.5)
	see("Kite S01E01.mkv", 1) // the user goes back to an earlier episode of the series Kite
	see("Wire S01E01.mkv", 1)
	check.Equal(t, up(20), []string{"Wire S01E02.mkv", "Kite S01E02.mkv", "Dark S01E02.mkv"}) // the files are too short for the list of started files
	check.Equal(t, up(1), []string{"Wire S01E02.mkv"})
	see("Kite S01E02.mkv", 1)
	see("Wire S01E02.mkv", 0.2)
	check.Equal(t, up(20), []string{"Wire S01E02.mkv", "Kite S01E03.mkv", "Dark S01E02.mkv"})
	check.OK(t, tc.TrashFile(ctx, tc.A, ids["Dark S01E02.mkv"]))
	check.Equal(t, slices.Contains(up(20), "Dark S01E03.mkv"), true)

	// Names such as "S01E01.mkv" do not say the series. Such files belong to the same series only if
	// they are in the same folder.
	for _, series := range []string{"Dark", "Lost"} {
		folder := tc.NewFolder(t, tc.A, series, 0)
		added := tc.AddNamed(t, folder, series[:1]+" S01E01.mkv", "S01E01.mkv", "S01E02 "+series+".mkv", "Part 1.mp4", "Part 2 "+series+".mp4")
		for _, first := range []string{"S01E01.mkv", "Part 1.mp4"} {
			check.Must(tc.SaveProgress(ctx, tc.A, added[first], teleplay.ProgressUpdate{Position: 100, Duration: 100}))(t)
		}
	}
	for _, want := range []string{"S01E02 Dark.mkv", "S01E02 Lost.mkv", "Part 2 Dark.mp4", "Part 2 Lost.mp4"} {
		if !slices.Contains(up(20), want) {
			t.Errorf("the files to play next are %q, want also %s", up(20), want)
		}
	}
	for _, form := range []string{"0%d.mkv", "0%d - Secrets.mkv", "E0%d Secrets.mkv", "Folge %d.mkv", "1x0%d.mkv", "Episode 0%d.mkv"} {
		first, second := fmt.Sprintf(form, 1), fmt.Sprintf(form, 2)
		for _, series := range []string{"Dark ", "Lost "} {
			added := tc.AddNamed(t, tc.NewFolder(t, tc.A, series+first, 0), first, second)
			check.Must(tc.SaveProgress(ctx, tc.A, added[first], teleplay.ProgressUpdate{Position: 100, Duration: 100}))(t)
		}
		check.Equal(t, up(2), []string{second, second})
	}
}

func TestNextInWorks(t *testing.T) { catalogtest.Run(t, testNextInWorks) }

func testNextInWorks(t *testing.T, tc *catalogtest.Catalog) {
	ids := tc.AddPaths(t, tc.A, "Kite (1963) S01E01.mkv", "Kite (2005) S01E02.mkv", "Kite (1963) S01E03.mkv", "Kite (1963) S00E04.mkv",
		"Old/Tide S01E09.mkv", "New/Tide S02E01.mkv", "Harbour/CD1/09 Last.mp3", "Harbour/CD2/01 First.mp3")
	for file, want := range map[string]string{
		"Kite (1963) S01E01.mkv": "Kite (1963) S01E03.mkv", "Kite (1963) S01E03.mkv": "", "Kite (2005) S01E02.mkv": "",
		"Old/Tide S01E09.mkv": "Tide S02E01.mkv", "Harbour/CD1/09 Last.mp3": "01 First.mp3", "Harbour/CD2/01 First.mp3": "",
	} {
		if got := tc.NextName(t, ids[file]); got != want {
			t.Errorf("the file after %q is %q, want %q", file, got, want)
		}
	}
	tc.Share(t, tc.A, ids["Old"], teleplay.Share{})
	check.Equal(t, check.Must(tc.Next(t.Context(), tc.B, ids["Old/Tide S01E09.mkv"]))(t), (*teleplay.File)(nil))
}
