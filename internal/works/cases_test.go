package works_test

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"

	"github.com/teleplay/teleplay/internal/media/subtitle"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// A case is a library. Each line has a path, "=>" and the result of describePlace. Films and episodes are
// listed in the order in which they play.
func parseCase(c string) (paths, want []string) {
	for line := range strings.Lines(strings.TrimSpace(c)) {
		path, place, _ := strings.Cut(strings.TrimSpace(line), " => ")
		paths, want = append(paths, path), append(want, place)
	}
	return paths, want
}

// describePlace returns the role, the work, the numbers, the label, and the line of a companion's video.
func describePlace(p works.Place) string {
	words := []string{string(p.Role), titleAndYear(p.Work.Title, p.Work.Year)}
	if p.Role == teleplay.RoleEpisode || p.Role == teleplay.RoleSpecial {
		words = append(words, strings.TrimSuffix(fmt.Sprintf("S%dE%d-%d", p.Season, p.Episode, p.LastEpisode), "-0"))
	}
	if p.Part > 0 {
		words = append(words, fmt.Sprint("part ", p.Part))
	}
	if p.Role == teleplay.RoleSubtitle {
		p.Label = subtitle.DescribeTags(p.Label).Label
	}
	if p.Label != "" {
		words = append(words, "<"+p.Label+">")
	}
	if p.Of != 0 {
		words = append(words, fmt.Sprint("of ", p.Of))
	}
	return strings.Join(slices.DeleteFunc(words, func(w string) bool { return w == "" }), " ")
}

func runCases(t *testing.T, cases []string) {
	for _, c := range cases {
		paths, want := parseCase(c)
		var files []works.File
		for i, path := range paths {
			files = append(files, fileAt(i+1, path))
		}
		places, last := groupLibrary(files), map[string]works.Place{}
		for i, f := range files {
			p := places[f.ID]
			if got := describePlace(p); got != want[i] {
				t.Errorf("%s: got %q, want %q", paths[i], got, want[i])
			}
			if f.Kind != teleplay.Video || p.Work.Kind == "" || p.Role == teleplay.RoleExtra {
				continue
			}
			work := fmt.Sprint(p.Work.Kind, p.Work.Key, p.Work.Year)
			before, ok := last[work]
			if isVersion := p.Role == teleplay.RoleVersion ||
				describePlace(before) == want[i]; ok && (p.Order < before.Order || (p.Order == before.Order && !isVersion)) {
				t.Errorf("%s: its order %d does not follow %d", paths[i], p.Order, before.Order)
			}
			last[work] = p
		}
	}
}

func TestSeries(t *testing.T)        { runCases(t, seriesCases) }
func TestFilms(t *testing.T)         { runCases(t, filmCases) }
func TestClips(t *testing.T)         { runCases(t, clipCases) }
func TestSubtitles(t *testing.T)     { runCases(t, subtitleCases) }
func TestArtworkAndNFO(t *testing.T) { runCases(t, artworkCases) }

// The libraries in testdata/libraries.txt have the form of the other cases, but their lines are in any order.
func TestLibraries(t *testing.T) {
	data, err := os.ReadFile("testdata/libraries.txt")
	if err != nil {
		t.Fatal(err)
	}
	for _, form := range []norm.Form{norm.NFC, norm.NFD} { // macOS writes the second one
		for c := range strings.SplitSeq(string(data), "\n\n") {
			if form == norm.NFD && form.IsNormalString(c) {
				continue
			}
			paths, want := parseCase(c)
			var files []works.File
			for i, path := range paths {
				files = append(files, fileAt(i+1, form.String(path)))
			}
			for id, p := range groupLibrary(files) {
				if got := norm.NFC.String(describePlace(p)); got != want[id-1] {
					t.Errorf("%+q: got %q, want %q", form.String(paths[id-1]), got, want[id-1])
				}
			}
		}
	}
}

func TestIDsAndReleases(t *testing.T) {
	for path, want := range map[string]works.Name{
		"Alien (1979) [tmdbid-348].mkv":                 {IDs: teleplay.ProviderIDs{TMDB: 348}, Release: true},
		"Alien (1979) {tmdb-348}/movie.mp4":             {IDs: teleplay.ProviderIDs{TMDB: 348}, Release: true},
		"Alien.1979.tt0078748.mp4":                      {IDs: teleplay.ProviderIDs{IMDb: "tt0078748"}, Release: true},
		"Alien [imdbid-tt0078748] [tmdbid=348].mp4":     {IDs: teleplay.ProviderIDs{TMDB: 348, IMDb: "tt0078748"}, Release: true},
		"Alien [tvdbid-7] [tvmazeid-8]/S1/01 Pilot.mp4": {IDs: teleplay.ProviderIDs{TVDB: 7, TVmaze: 8}, Release: true},
		"Alien.1979.BluRay.mp4":                         {Release: true},
		"Alien S01E01.mp4":                              {Release: true},
		"Alien 1x02.mp4":                                {},
		"Alien (1979).mp4":                              {},
		"Movies/Alien 1979 1080p.mp4":                   {},
		"Alien/Season 1/01.mp4":                         {},
	} {
		if got := works.Group([]works.File{fileAt(1, path)})[0].Work; got.Title != "Alien" || got.IDs != want.IDs || got.Release != want.Release {
			t.Errorf("%s: got %+v, want %+v", path, got, want)
		}
	}
}

func TestLengthDecidesOnlyInDoubt(t *testing.T) {
	for name, want := range map[string]teleplay.Role{
		"Heat 1995.mp4": teleplay.RoleVersion, "VID_20190714_102030.mp4": teleplay.RoleClip, "Meeting 2024-07-12.mp4": teleplay.RoleClip,
	} {
		f := fileAt(1, name)
		if f.Duration = 6000; works.Group([]works.File{f})[0].Role != want {
			t.Errorf("%s of 100 minutes is no %s", name, want)
		}
	}
	first, second := fileAt(1, "Ski 01.mp4"), fileAt(2, "Ski 02.mp4")
	for seconds, want := range map[float64]teleplay.Role{40: teleplay.RoleClip, 1400: teleplay.RoleEpisode} {
		if first.Duration, second.Duration = seconds, seconds; works.Group([]works.File{first, second})[0].Role != want {
			t.Errorf("numbered videos of %v seconds are no %s", seconds, want)
		}
	}
	for _, name := range []string{"Movies/Kite - 0%d.mkv", "Kite %d.mkv"} {
		first, second = fileAt(1, fmt.Sprintf(name, 1)), fileAt(2, fmt.Sprintf(name, 2))
		for seconds, want := range map[float64]teleplay.Role{1400: teleplay.RoleEpisode, 6000: teleplay.RoleVersion} {
			if first.Duration, second.Duration = seconds, seconds; works.Group([]works.File{first, second})[0].Role != want {
				t.Errorf("%s of %v seconds is no %s", first.Name, seconds, want)
			}
		}
	}
	short, long := fileAt(1, "Heat (1995)/BDMV/STREAM/00001.m2ts"), fileAt(2, "Heat (1995)/BDMV/STREAM/00800.m2ts")
	short.Duration, long.Duration = 20, 6000
	if got := works.Group([]works.File{short, long}); got[0].Role != teleplay.RoleExtra || got[1].Role != teleplay.RoleVersion {
		t.Errorf("got %+v, want the longer title of a disc as the film", got)
	}
}

func TestPreferredArtworkComesFirst(t *testing.T) {
	for _, names := range [][]string{
		{"poster.jpg", "folder.jpg", "poster-2.jpg", "Heat.jpg"}, {"fanart.jpg", "backdrop.jpg", "fanart1.jpg", "extrafanart/a.jpg"},
	} {
		files := []works.File{fileAt(1, "Heat (1995)/Heat.mkv")}
		for i, name := range names {
			files = append(files, fileAt(i+2, "Heat (1995)/"+name))
		}
		pictures := works.Group(files)[1:]
		for i, p := range pictures[1:] {
			if p.Label != pictures[i].Label || cmp.Compare(pictures[i].Order, p.Order) >= 0 {
				t.Errorf("%s does not follow %s: %+v", names[i+1], names[i], pictures)
			}
		}
	}
}

func TestKey(t *testing.T) {
	for _, same := range [][2]string{{"Grey’s Anatomy", "greys.anatomy"}, {"Amélie", "Ame\u0301lie"}, {"Amélie",
		"AMELIE"}, {"Law & Order", "Law and Order"}, {"WALL·E", "Wall-E"}, {"Straße", "Strasse"}, {"Ёлки", "Елки"}} {
		if works.Key(same[0]) != works.Key(same[1]) {
			t.Errorf("%q have different keys", same)
		}
	}
	for _, different := range [][2]string{{"8½", "8"}, {"Face", "Face/Off"}, {"दिल", "दाल"}, {"$", "+"}, {"ハハ", "パパ"}} {
		if works.Key(different[0]) == works.Key(different[1]) {
			t.Errorf("%q have the same key", different)
		}
	}
}

func TestDifferentIDsAreDifferentWorks(t *testing.T) {
	var files []works.File
	for i, name := range []string{"Tide (2001) [tmdbid-1].mkv", "Tide (2001) [tmdbid-2].mkv", "Tide (2001).mkv",
		"Tide.2001.720p.{tmdb-2}.mkv", "Tide.2001.1080p.mkv", "Tide (2001) {tmdb-1}-poster.jpg"} {
		files = append(files, fileAt(i+1, name))
	}
	for range 2 {
		for _, p := range works.Group(files) {
			if want := []int{1, 2, 0, 2, 0, 1}[p.File-1]; p.Work.IDs.TMDB != want || p.Work.Title != "Tide" {
				t.Errorf("file %d: got %+v, want the id %d", p.File, p.Work, want)
			}
		}
		slices.Reverse(files)
	}
}

func TestNumbersOfNFOFiles(t *testing.T) {
	for _, c := range []struct {
		first, second works.Numbers
		want          string
	}{
		{works.Numbers{Season: 1, Episode: 2}, works.Numbers{Episode: 1}, "S1E2 S1E2 S1E1"},
		{works.Numbers{Season: 3, Episode: 4, LastEpisode: 5}, works.Numbers{}, "S3E4-5 S3E4-5 S1E2"},
		{works.Numbers{}, works.Numbers{Special: true, Episode: 1}, "S1E1 S1E1 S0E1"},
		{works.Numbers{Season: 1, Episode: 7}, works.Numbers{Season: 1, Episode: 7}, "S1E1 S1E1 S1E2"}, // one file was copied
		{works.Numbers{Season: 1, Episode: 2}, works.Numbers{}, "S1E1 S1E1 S1E2"},
	} {
		var files []works.File
		for i, name := range []string{"Oak S01E01.mkv", "Oak S01E01 720p.mkv", "Oak S01E02.mkv", "Oak S01E01.nfo", "Oak S01E02.nfo", "Oak S01E01.en.srt"} {
			files = append(files, fileAt(i+1, name))
		}
		files[3].Numbers, files[4].Numbers = c.first, c.second
		places := works.Group(files)
		var got []string
		for _, p := range places[:3] {
			got = append(got, strings.Fields(describePlace(p))[2])
		}
		if strings.Join(got, " ") != c.want || places[5].Of != 1 || places[5].Order != places[0].Order {
			t.Errorf("%+v: got %v, and the subtitle %+v", c, got, places[5])
		}
	}
}
