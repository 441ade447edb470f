package embedded_test

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/embedded"
	"github.com/teleplay/teleplay/internal/media/subtitle"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func open(t testing.TB, f *film, number int) *embedded.Track {
	t.Helper()
	track, err := embedded.Open(f, f.size, number)
	if err != nil {
		t.Fatal(err)
	}
	return track
}

// window returns the cues of a window, each as "00:00:01.000 --> 00:00:02.000\ntext".
func window(t testing.TB, f *film, track *embedded.Track, from, to float64) (cues []string, end float64) {
	t.Helper()
	body, end, err := track.Window(f, from, to)
	if err != nil || end <= from || end > to {
		t.Fatalf("the window from %v to %v ends at %v: %v", from, to, end, err)
	}
	return strings.Split(strings.TrimSpace(string(body)), "\n\n")[1:], end
}

func (l line) String() string {
	clock := func(ms int64) string {
		return fmt.Sprintf("%02d:%02d:%02d.%03d", ms/3_600_000, ms/60_000%60, ms/1000%60, ms%1000)
	}
	return clock(l.start) + " --> " + clock(l.end) + "\n" + l.text
}

func TestAWindowReadsOnlyItsPartOfTheFilm(t *testing.T) {
	lines := []line{{100_000, 400_000, "a long sign"}, {300_100, 303_000, "under way"}, {301_300, 304_000, "next"}, {590_000, 592_000, "after a silence"}}
	for _, c := range []struct {
		index    index
		from, to float64
		want     []line
		mostMiB  int
	}{
		{everything, 301, 303, lines[:3], 3},
		{everything, 450, 510, nil, 0},
		// The picture needs 10 MiB from the keyframe to the window, and 10 MiB for each of its seconds.
		{onlyPictures, 301, 331, lines[1:3], 28},
		{onlyPictures, 450, 510, nil, 18},
		{noIndex, 300.5, 330, lines[1:2], 80},
	} {
		f := recipe{seconds: 600, bitrate: 80e6, index: c.index, lines: lines}.make()
		track := open(t, f, 0)
		if len(f.chunks) > 4 && c.index != noIndex {
			t.Errorf("%s: opening the track has read %d chunks", c.index, len(f.chunks))
		}
		clear(f.chunks)
		got, _ := window(t, f, track, c.from, c.to)
		if fmt.Sprint(got) != fmt.Sprint(c.want) || len(f.chunks) > c.mostMiB {
			t.Errorf("%s, from %v: got %q from %d MiB, want %q from at most %d", c.index, c.from, got, len(f.chunks), c.want, c.mostMiB)
		}
	}
}

func TestWindowsTogetherHaveEachSubtitle(t *testing.T) {
	for seed := range uint64(12) {
		random := rand.New(rand.NewPCG(seed, 0))
		r := recipe{seconds: 60, bitrate: []int64{1e5, 8e6, 20e6, 1e6}[seed%4], index: []index{everything, onlyPictures, noIndex}[seed%3], zlib: seed%5 == 0}
		for start := int64(0); start < 59_000; start += random.Int64N(4) * random.Int64N(1500) { // some begin together
			r.lines = append(r.lines, line{start, start + 1 + random.Int64N(9000), fmt.Sprint("line ", len(r.lines))})
		}
		f, first := r.make(), float64(random.Int64N(40_000))/1000
		track, seen := open(t, f, 0), map[string]bool{}
		for from := first; from < 60; {
			cues, end := window(t, f, track, from, from+1+random.Float64()*30)
			var shown []string
			for _, l := range r.lines {
				if float64(l.start)/1000 < end+1e-9 && float64(l.end)/1000 > from-1e-9 {
					shown = append(shown, l.String())
				}
			}
			for i, cue := range cues {
				if seen[cue] = true; !slices.Contains(shown, cue) || slices.Index(cues, cue) != i {
					t.Fatalf("seed %d: the window from %v to %v has %q twice or wrongly", seed, from, end, cue)
				}
			}
			from = end
		}
		for _, l := range r.lines {
			if begun := float64(l.start)/1000 >= first; !seen[l.String()] && (begun || (r.index == everything && float64(l.end)/1000 > first)) {
				t.Fatalf("seed %d: no window from %v on has %q, only %q", seed, first, l, slices.Sorted(maps.Keys(seen)))
			}
		}
	}
}

func TestTextStaysText(t *testing.T) {
	for _, c := range []struct{ codec, stored, want string }{
		{"S_TEXT/UTF8", "<i>a</i> <script>b & c</script>\r\n\r\n00:00:07,000 --> 00:00:09,000\nDialogue: d",
			"<i>a</i> &lt;script&gt;b &amp; c&lt;/script&gt;\n00:00:07,000 --&gt; 00:00:09,000\nDialogue: d"},
		{"S_TEXT/UTF8", "Gr\xfc\xdfe aus K\xf6ln", "Grüße aus Köln"},
		{"S_TEXT/ASS", `1,0,Default,,0,0,0,,{\pos(1,2)\i1}One, two{note}\Nthree`, "<i>One, two\nthree"},
		{"S_TEXT/ASS", `1,0,Default,,0,0,0,,{\p1}m 0 0 l 9 9`, ""},
	} {
		f := recipe{seconds: 4, index: everything, codec: c.codec, lines: []line{{1000, 2000, c.stored}}}.make()
		cues, _ := window(t, f, open(t, f, 0), 0, 10)
		if _, got, _ := strings.Cut(strings.Join(cues, "|"), "\n"); got != c.want {
			t.Errorf("%q became %q, want %q", c.stored, got, c.want)
		}
	}
}

func TestStartsNeedOnlyACompleteIndex(t *testing.T) {
	var lines []line
	var starts subtitle.Starts
	for ms := int64(1100); ms < 100_000; ms += 3300 {
		lines, starts = append(lines, line{ms, ms + 900, "a"}), append(starts, ms)
	}
	for index, want := range map[index]subtitle.Starts{everything: starts, onlyPictures: nil, noIndex: nil} {
		f := recipe{seconds: 100, bitrate: 8_000_000, index: index, lines: lines}.make()
		if got := open(t, f, 0).Starts(); !slices.Equal(got, want) || len(f.chunks) > 3 {
			t.Errorf("%s: got %v from %d chunks, want %v", index, got, len(f.chunks), want)
		}
	}
}

func TestLaterWindowsKnowHowTheTrackIsTyped(t *testing.T) {
	f := recipe{seconds: 30, index: everything, lines: []line{{1000, 2000, ".שלום"}, {21_000, 22_000, "...ואז"}}}.make()
	track := open(t, f, 0)
	window(t, f, track, 0, 10)
	if cues, _ := window(t, f, track, 20, 30); !strings.HasSuffix(cues[0], "\n\u200fואז...\u200f") {
		t.Errorf("got %q", cues)
	}
}

func TestErrors(t *testing.T) {
	for codec, number := range map[string]int{"S_TEXT/UTF8": 1, "S_VOBSUB": 0} {
		f := recipe{seconds: 4, index: everything, codec: codec}.make()
		if _, err := embedded.Open(f, f.size, number); !errors.Is(err, teleplay.ErrNotFound) {
			t.Errorf("track %d of a film with %s: got %v, want ErrNotFound", number, codec, err)
		}
	}
	for _, index := range []index{everything, onlyPictures, noIndex} {
		f := recipe{seconds: 4, bitrate: 8e6, index: index, lines: []line{{1000, 2000, "a"}}}.make()
		track := open(t, f, 0)
		f.err = teleplay.ErrUnavailable
		if _, _, err := track.Window(f, 0, 10); !errors.Is(err, f.err) {
			t.Errorf("%s: a failed download gives the error %v", index, err)
		}
	}
}

// readAnyFilm checks that a file, whatever it contains, gives windows of a bounded size that make progress.
func readAnyFilm(t *testing.T, data []byte) {
	f := newFilm([]piece{{bytes: data}})
	track, err := embedded.Open(f, f.size, 0)
	for from := 0.0; err == nil && from < 6; from += 3 {
		if body, end, err := track.Window(f, from, from+3); err != nil || !(end > from && end <= from+3) || len(body) > 64<<20 {
			t.Fatalf("the window from %v ends at %v and has %d bytes: %v", from, end, len(body), err)
		}
	}
}

func smallFilms(t testing.TB) (all [][]byte) {
	for i, index := range []index{everything, onlyPictures, noIndex} {
		f := recipe{seconds: 4, index: index, zlib: i == 1, codec: []string{"S_TEXT/ASS", "S_HDMV/PGS", ""}[i],
			lines: []line{{0, 900, "\x80\x00\x00"}, {2500, 3500, "b"}}}.make()
		data, _ := io.ReadAll(io.NewSectionReader(f, 0, f.size))
		all = append(all, data)
	}
	return append(all, clips(t)["text.mp4"], clips(t)["fragments.mp4"])
}

func TestDamagedFilms(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for _, whole := range smallFilms(t) {
		for range 200 {
			data := slices.Clone(whole)
			for range 1 + random.IntN(8) {
				data[random.IntN(len(data))] = []byte{0, 0xff, byte(random.Int())}[random.IntN(3)]
			}
			readAnyFilm(t, data[:len(data)-random.IntN(2)*random.IntN(len(data))])
		}
	}
}

func FuzzWindow(f *testing.F) {
	for _, data := range smallFilms(f) {
		f.Add(data)
	}
	f.Fuzz(readAnyFilm)
}

// ffmpeg 4 stores each section of a picture in a block of its own.
func TestBlocksWithTheSameTimeKeepTheirOrder(t *testing.T) {
	f := recipe{seconds: 4, index: everything, codec: "S_HDMV/PGS", lines: []line{{0, 0, "\x16\x00\x00"}, {0, 0, "\x80\x00\x00"}}}.make()
	header := "PG" + strings.Repeat("\x00", 8)
	if got, _, err := open(t, f, 0).Window(f, 2, 3); err != nil || string(got) != header+"\x16\x00\x00"+header+"\x80\x00\x00" {
		t.Errorf("got %q, %v", got, err)
	}
}

func TestNextWindowsHaveEachSubtitleOnce(t *testing.T) {
	lines := []line{{0, 25_000, "long"}, {9_999, 11_000, "before the cut"}, {10_000, 12_000, "at the cut"}, {29_000, 30_000, "last"}}
	for _, index := range []index{everything, onlyPictures, noIndex} {
		f := recipe{seconds: 30, bitrate: 1e5, index: index, lines: lines}.make()
		track := open(t, f, 0)
		got, from := window(t, f, track, 0, 10)
		for from < 30 {
			body, end, err := track.NextWindow(f, from, from+10, false)
			if err != nil {
				t.Fatal(err)
			}
			got, from = append(got, strings.Split(strings.TrimSpace(string(body)), "\n\n")[1:]...), end
		}
		if fmt.Sprint(got) != fmt.Sprint(lines) {
			t.Errorf("%s: got %q", index, got)
		}
	}
}

func TestEffectsOfASSAreLeftOutOfPlainText(t *testing.T) {
	var lines []line
	for _, text := range []string{`fx,{\pos(1,2)}u`, `fx,{\pos(3,2)}mi`, `,{\bord4}E{*\c&H20&}xit`, `,{\bord0}Exit{was: Way\Nout}`} {
		lines = append(lines, line{1000, 2000, "1,0,Default,,0,0,0," + text})
	}
	f := recipe{seconds: 4, index: everything, codec: "S_TEXT/ASS", lines: lines}.make()
	if cues, _ := window(t, f, open(t, f, 0), 0, 10); len(cues) != 1 || !strings.HasSuffix(cues[0], "\nExit") {
		t.Errorf("got %q, want only Exit", cues)
	}
}
