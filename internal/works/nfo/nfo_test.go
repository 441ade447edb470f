package nfo_test

import (
	"encoding/xml"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/unicode/norm"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/nfo"
)

type ids = teleplay.ProviderIDs

func sample(t testing.TB) string {
	data, err := os.ReadFile("testdata/movie.nfo")
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

func encoded(t *testing.T, e encoding.Encoding, text string) string {
	out, err := e.NewEncoder().String(text)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func wantEntries(t *testing.T, name, text string, want ...nfo.Entry) {
	t.Helper()
	got, err := nfo.Parse([]byte(text))
	if diff := cmp.Diff(want, got); diff != "" || err != nil {
		t.Errorf("%s: error %v, -want +got:\n%s", name, err, diff)
	}
}

func TestFilesAsWindowsAndEditorsSaveThem(t *testing.T) {
	clean := sample(t)
	_, bare, _ := strings.Cut(clean, "\n")
	for name, text := range map[string]string{
		"clean":                     clean,
		"byte order mark":           "\ufeff" + clean,
		"two byte order marks":      "\ufeff\ufeff" + clean,
		"CR LF":                     strings.ReplaceAll(clean, "\n", "\r\n"),
		"CR CR LF":                  strings.ReplaceAll(clean, "\n", "\r\r\n"),
		"CR":                        strings.ReplaceAll(clean, "\n", "\r"),
		"spaces at line ends":       strings.ReplaceAll(clean, "\n", " \t\n"),
		"blank lines first":         "\n\n" + clean,
		"Ctrl-Z":                    clean + "\x1a",
		"zeros at the end":          clean + strings.Repeat("\x00", 500),
		"no declaration":            bare,
		"decomposed letters":        norm.NFD.String(clean),
		"upper case":                strings.NewReplacer("movie>", "Movie>", "title>", "TITLE>", `type="tmdb"`, `TYPE='TMDB'`).Replace(clean),
		"end tags in another case":  strings.NewReplacer("</title>", "</Title>", "<plot>", "<PLOT>").Replace(clean),
		"typographic quotes":        strings.ReplaceAll(clean, `type="tmdb"`, `type=“tmdb”`),
		"a comment with dashes":     strings.Replace(clean, "<plot>", "<!-- a -- <title>b</title> --><plot>", 1),
		"control characters":        strings.Replace(clean, "<plot>", "<plot>&#0;&#x1F;\x1b[32m", 1),
		"bare ampersand":            strings.ReplaceAll(clean, "&amp;", "&"),
		"entities of HTML":          strings.NewReplacer("é", "&eacute;", "ö", "&#246;").Replace(clean),
		"CDATA":                     strings.NewReplacer("<plot>", "<plot><![CDATA[", "</plot>", "]]></plot>").Replace(clean),
		"UTF-16 LE":                 encoded(t, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), clean),
		"UTF-16 BE":                 encoded(t, unicode.UTF16(unicode.BigEndian, unicode.UseBOM), clean),
		"ANSI that declares UTF-8":  encoded(t, charmap.Windows1252, clean),
		"ANSI that says so":         encoded(t, charmap.Windows1252, strings.Replace(clean, "UTF-8", "ISO-8859-1", 1)),
		"UTF-8 that declares ANSI":  strings.Replace(clean, "UTF-8", "windows-1252", 1),
		"UTF-8 that declares UTF16": strings.Replace(clean, "UTF-8", "utf-16", 1),
	} {
		wantEntries(t, name, text, nfo.Entry{
			Kind: nfo.Movie, Title: "Café am Fluß", OriginalTitle: "Le Café & la Rivière", Year: 2019, Rating: "DE:FSK 12",
			Plot:   "Zoë opens a café by the river.\nThen the water rises – and “everybody” stays.",
			Genres: []string{"Komödie", "Drama"}, IDs: ids{TMDB: 9001, IMDb: "tt9000001"},
			Collection: "Rivers", People: people{actor("Ann Other", "")},
		})
	}
}

func TestOtherAlphabets(t *testing.T) {
	const plot = "Старый смотритель маяка находит на берегу письмо и отправляется в город, чтобы найти того, кто его написал."
	text := "<movie>\n<title>Маяк</title>\n<plot>" + plot + "</plot>\n</movie>"
	want := nfo.Entry{Kind: nfo.Movie, Title: "Маяк", Plot: plot}
	wantEntries(t, "not declared", encoded(t, charmap.Windows1251, text), want)
	wantEntries(t, "declared", encoded(t, charmap.KOI8R, `<?xml version="1.0" encoding="KOI8-R"?>`+text), want)
	// In UTF-16, this character contains the byte of "/".
	wantEntries(t, "Chinese", encoded(t, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), "<movie><title>是是是</title></movie>"),
		nfo.Entry{Kind: nfo.Movie, Title: "是是是"})
}

func TestForms(t *testing.T) {
	for text, want := range map[string][]nfo.Entry{
		"https://www.imdb.com/de/title/tt9000001/?ref=x\r\n":                 {{IDs: ids{IMDb: "tt9000001"}}},
		"https://www.themoviedb.org/movie/9001-cafe":                         {{Kind: nfo.Movie, IDs: ids{TMDB: 9001}}},
		"https://www.themoviedb.org/tv/12\nhttps://www.tvmaze.com/shows/7/x": {{Kind: nfo.Show, IDs: ids{TMDB: 12, TVmaze: 7}}},
		"http://thetvdb.com/?tab=series&id=81000":                            {{Kind: nfo.Show, IDs: ids{TVDB: 81000}}},
		"tt9000001\r\n": {{IDs: ids{IMDb: "tt9000001"}}},
		strings.Repeat("\x1b[1;32m GROUP \x1b[0m", 30) + "imdb.com/title/tt9000001":   {{IDs: ids{IMDb: "tt9000001"}}},
		"<movie><plot>Ask <a@b.c> if 3<x</plot><year>2001</year></movie>":             {{Kind: nfo.Movie, Plot: "Ask <a@b.c> if 3<x", Year: 2001}},
		"https://thetvdb.com/series/1899":                                             nil, // a title
		"<movie><title>A</title></movie>\nhttps://themoviedb.org/movie/5":             {{Kind: nfo.Movie, Title: "A", IDs: ids{TMDB: 5}}},
		"<movie><title>A</title></movie>\nhttps://themoviedb.org/tv/5":                {{Kind: nfo.Movie, Title: "A"}},
		"\xdb\xdb\xb2\xb1 GROUP <presents> \xdb\xdb\r\n\xb3 imdb.com/title/tt9000001": {{IDs: ids{IMDb: "tt9000001"}}},
		"\xdb\xdb\xb2\xb1 GROUP \xdb\xdb\r\nVideo: 1920x1080":                         nil,
		"imdb.com/title/tt9000001 and its sequel imdb.com/title/tt9000002":            nil,
		`<?xml version="1.0"?><season><title>Season 1</title></season>`:               nil,

		"<tvshow><premiered>2011-04-17</premiered><year>0</year><id>121</id><season>-1</season></tvshow>": {{Kind: nfo.Show, Year: 2011}},
		"<movie><id>tt9000001</id><tmdbid>4</tmdbid><premiered>1969-12-31</premiered></movie>": {
			{Kind: nfo.Movie, IDs: ids{TMDB: 4, IMDb: "tt9000001"}},
		},
		"<movie><title>I <3 you</title><plot>a < b<br>[B]c[/B][CR]<i>d</i>&lt;br/&gt;e</plot></movie>": {
			{Kind: nfo.Movie, Title: "I <3 you", Plot: "a < b\nc\nd\ne"},
		},
		"<movie><genre>Action / Sci-Fi &amp; Fantasy</genre><genre/><plot/><outline>Short</outline></movie>": {
			{Kind: nfo.Movie, Plot: "Short", Genres: []string{"Action", "Sci-Fi & Fantasy"}},
		},
		"<episodedetails><season>0</season><episode>3</episode></episodedetails>": {{Kind: nfo.Episode, Episode: 3, Special: true}},
		"<episodedetails><episode>1</episode></episodedetails>\n<episodedetails><episode>02</episode></episodedetails>": {{Kind: nfo.Episode, Episode: 1},
			{Kind: nfo.Episode, Episode: 2}},
	} {
		wantEntries(t, text, text, want...)
	}
}

func TestBrokenFilesGetAReason(t *testing.T) {
	clean := sample(t)
	for text, want := range map[string]string{
		"":                         "empty",
		"\ufeff \r\n":              "empty",
		strings.Repeat("\x00", 99): "empty",
		clean[:strings.Index(clean, "the water")]: "cut off in line 9",
		clean[:30]: "no element <movie>",
		encoded(t, unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), clean): "without a byte order mark",
		strings.Replace(clean, "</title>", "", 1):                                 "damaged or cut off in line 5",
		"<html><title>Not found</title></html>":                                   "no element <movie>",
		strings.Repeat("\x89PNG\x01\x02\x03\x00\x10", 50):                         "not a text file",
		clean + strings.Repeat(" ", nfo.MaxSize):                                  "larger than 1 MiB",
		"<movie>" + strings.Repeat("<a>", 20_000):                                 "cut off in line 1",
	} {
		got, err := nfo.Parse([]byte(text))
		if !errors.Is(err, teleplay.ErrInvalid) || !strings.Contains(err.Error(), want) || got != nil {
			t.Errorf("Parse(%.60q) = %v, %v; want an error with %q", text, got, err, want)
		}
	}
}

// A file that was cut at any place must not pass for one without a rating.
func TestEachCutOfAFileIsAnError(t *testing.T) {
	for _, text := range []string{`<movie xmlns="x"><mpaa>R</mpaa></movie>`, "<!-- made today -->\n<tvshow><mpaa>R</mpaa></tvshow>",
		`<?xml version="1.0"?><episodedetails></episodedetails>`} {
		for n := range len(text) {
			if got, err := nfo.Parse([]byte(text[:n])); err == nil {
				t.Errorf("Parse(%q) = %v", text[:n], got)
			}
		}
	}
	if got, err := nfo.Parse([]byte("R</mpaa></movie>")); err == nil {
		t.Errorf("the end of a file gives %v", got)
	}
}

func TestAllRatingsAreRead(t *testing.T) {
	wantEntries(t, "ratings", `<movie><certification>PG</certification><mpaa>PG</mpaa><mpaa>R</mpaa><customrating>X</customrating></movie>`,
		nfo.Entry{Kind: nfo.Movie, Rating: "PG", OtherRatings: []string{"R", "X"}})
}

func TestRatingsInOtherPlacesAreRead(t *testing.T) {
	for text, kind := range map[string]nfo.Kind{
		`<movie><tagline>Run<mpaa>R</mpaa></movie>`: nfo.Movie, `<movie></thumb><mpaa>R</mpaa></movie>`: nfo.Movie, `<movie/><MPAA> R </MPAA>`: nfo.Movie,
		`<tvshow><release><certification><![CDATA[R]]></certification></release><!-- <mpaa>X</mpaa> --></tvshow>`: nfo.Show,
		`<musicvideo><mpaa>R</mpaa></musicvideo>`: "", `<episode><season>1</season><mpaa>R</mpaa></episode>`: "",
	} {
		wantEntries(t, text, text, nfo.Entry{Kind: kind, OtherRatings: []string{"R"}})
	}
}

func TestEntitiesAreNotExpanded(t *testing.T) {
	wantEntries(t, "entity", `<!DOCTYPE movie [<!ENTITY a "long">]><movie><title>&a;</title></movie>`, nfo.Entry{Kind: nfo.Movie, Title: "&a;"})
}

func TestRandomTitlesSurviveAndCutFilesFail(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	pieces := strings.Fields(`a Z 9 é ß Ж 是 😀 & < > " ' ]]> <!-- &amp; </movie> /`)
	for range 300 {
		title := ""
		for range 1 + random.IntN(8) {
			title += pieces[random.IntN(len(pieces))]
		}
		data, _ := xml.Marshal(struct {
			XMLName xml.Name `xml:"movie"`
			Title   string   `xml:"title"`
		}{Title: title})
		wantEntries(t, string(data), string(data), nfo.Entry{Kind: nfo.Movie, Title: title})
		cut := data[:len("<movie>")+random.IntN(len(data)-len("<movie>"))]
		if got, err := nfo.Parse(cut); err == nil {
			t.Errorf("Parse(%q) = %v, want an error", cut, got)
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add([]byte(sample(f)))
	f.Add([]byte("\xff\xfe<\x00/\x00https://imdb.com/title/tt9000001"))
	f.Fuzz(func(t *testing.T, data []byte) {
		entries, err := nfo.Parse(data)
		if err != nil && !errors.Is(err, teleplay.ErrInvalid) {
			t.Errorf("error %v is not ErrInvalid", err)
		}
		for _, e := range entries {
			if text := fmt.Sprint(e.Title, e.Plot, e.Tagline, e.Collection, e.People); !utf8.ValidString(text) ||
				strings.Contains(text, "\x00") || strings.Contains(e.Title, "\n") {
				t.Errorf("entry %+v has a text that cannot be stored", e)
			}
		}
	})
}
