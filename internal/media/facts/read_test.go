package facts_test

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// countingFile has these bytes at its beginning, and repeats the filler after them.
type countingFile struct {
	head, filler string
	size         int64
	blocks       map[int64]bool // of 128 KiB, in which old files are downloaded
	reads        int
	failAt       int // the read that fails; 0 = none
}

var errDownload = errors.New("the download failed")

func (f *countingFile) ReadAt(b []byte, at int64) (int, error) {
	if f.reads++; f.reads == f.failAt || at < 0 || at+int64(len(b)) > f.size {
		return 0, errDownload
	}
	if f.blocks == nil {
		f.blocks = map[int64]bool{}
	}
	for n := 0; n < len(b); {
		if i := at + int64(n); i < int64(len(f.head)) {
			n += copy(b[n:], f.head[i:])
		} else {
			n += copy(b[n:], f.filler[(i-int64(len(f.head)))%int64(len(f.filler)):])
		}
	}
	for block := at >> 17; block<<17 < at+int64(len(b)); block++ {
		f.blocks[block] = true
	}
	return len(b), nil
}

// checkAnyFile checks what holds for each file, also a damaged or hostile one.
func checkAnyFile(t *testing.T, file *countingFile) {
	t.Helper()
	f, err := facts.Read(file, file.size)
	if (err != nil && !errors.Is(err, facts.ErrDamaged)) || len(file.blocks)<<17 > facts.MaxBytes {
		t.Fatalf("Read has read %d blocks, and returned the error %v", len(file.blocks), err)
	}
	if _, err := json.Marshal(f); err != nil || f.Duration < 0 || f.Bitrate < 0 {
		t.Fatalf("the facts %+v cannot be stored: %v", f, err)
	}
	for _, track := range slices.Concat(f.Video, f.Audio, f.Subtitles) {
		text := track.Codec + track.Language + track.Title
		isNegative := track.Width < 0 || track.Channels < 0 || track.Bitrate < 0
		if !utf8.ValidString(text) || len(text) > 600 || isNegative || track.Rotation%90 != 0 || track.Position >= f.Streams {
			t.Fatalf("the track %+v is impossible", track)
		}
	}
	file.blocks = nil
	keyframes, err := facts.Keyframes(file, file.size)
	if err != nil || len(file.blocks)<<17 > facts.MaxBytes {
		t.Fatalf("Keyframes has read %d blocks, and returned the error %v", len(file.blocks), err)
	}
	for i, k := range keyframes {
		if (i > 0 && !(k.Time > keyframes[i-1].Time)) || k.Offset <= 0 || k.Offset >= file.size {
			t.Fatalf("keyframe %d is %+v: it is out of order, or outside the file", i, k)
		}
	}
}

// seeds returns small films of the kinds that the readers treat differently.
func seeds(t testing.TB) [][]byte {
	films := [][]byte{mp4{edits: []int{500, -1, 12_000, 2000}}.bytes(), mkv{seconds: 20, frame: u32(len(hdrSPS)) + hdrSPS, secondSeekHead: true}.bytes()}
	args := strings.Fields("-f lavfi -i color=s=32x32:r=2:d=2 -f lavfi -i anullsrc=r=32000:d=0.1")
	dir, kinds := t.TempDir(), map[string]string{
		"a.mov": "-c:v libx264 -flags +ildct -c:a aac",
		"b.mp4": "-c:v libaom-av1 -cpu-used 8 -g 1 -c:a eac3 -movflags frag_keyframe+empty_moov+delay_moov",
		"c.mp4": "-c:v libvpx-vp9 -g 1 -c:a libmp3lame -movflags frag_keyframe+empty_moov+global_sidx",
		"d.mkv": "-c:v mpeg2video -c:a aac",
	}
	names := slices.Sorted(maps.Keys(kinds))
	for _, name := range names {
		args = append(append(args, strings.Fields(kinds[name]+" -fflags +bitexact")...), filepath.Join(dir, name))
	}
	run(t, "ffmpeg", args...)
	for _, name := range names {
		film, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		films = append(films, film)
	}
	return films
}

func TestDamagedFilms(t *testing.T) {
	random, rounds := rand.New(rand.NewPCG(1, 2)), 500
	if needs.LongVariant() {
		rounds = 50_000
	}
	for _, film := range seeds(t) {
		for range rounds {
			b := slices.Clone(film)
			for range 1 + random.IntN(12) {
				b[random.IntN(len(b))] = []byte{0, 1, 0x7f, 0xff, byte(random.Uint32())}[random.IntN(5)]
			}
			checkAnyFile(t, &countingFile{head: string(b), size: int64(len(b) - random.IntN(2)*random.IntN(len(b)))})
		}
	}
}

func FuzzRead(f *testing.F) {
	for _, film := range seeds(f) {
		f.Add(film, uint64(0))
	}
	f.Fuzz(func(t *testing.T, head []byte, more uint64) {
		checkAnyFile(t, &countingFile{head: string(head), filler: zeros(4096), size: int64(len(head)) + int64(more>>2)})
	})
}

// Without bounds, each of these files of 1 TiB would be read to its end, or searched for hours.
func TestHostileFilms(t *testing.T) {
	const size = 1 << 40
	header, tiny := element(0x1A45DFA3)+"\x18\x53\x80\x67\xff", func(s string) string { return strings.Repeat(s, 250_000) }
	for name, file := range map[string]countingFile{
		"many boxes":        {head: box("ftyp"), filler: box("free", zeros(1<<17))},
		"many elements":     {head: header, filler: element(0xEC, zeros(1<<17))},
		"SeekHeads in turn": {head: header + seekHead(idSeekHead, 0), filler: zeros(4096)},
		"many editions":     {head: header + element(0x1043A770, element(0x45B9, tiny("\xec\x80")), tiny("\x45\xb9\x80")), filler: zeros(4096)},
		"false Clusters":    {head: header + element(idTracks), filler: strings.Repeat(u32(idCluster), 1024)},
	} {
		t.Run(name, func(t *testing.T) {
			file.size = size
			checkAnyFile(t, &file)
		})
	}
}

func TestReadErrorsAreReturned(t *testing.T) {
	for _, film := range [][]byte{mp4{}.bytes(), mkv{seconds: 50, frame: zeros(9000)}.bytes()} {
		for name, read := range map[string]func(*countingFile) error{
			"Read":      func(f *countingFile) error { _, err := facts.Read(f, f.size); return err },
			"Keyframes": func(f *countingFile) error { _, err := facts.Keyframes(f, f.size); return err },
		} {
			for failAt, failed := 1, true; failed; failAt++ {
				file := &countingFile{head: string(film), size: int64(len(film)), failAt: failAt}
				err := read(file)
				if failed = file.reads >= failAt; errors.Is(err, errDownload) != failed || file.reads > failAt {
					t.Errorf("read %d fails, and %s returns %v after %d reads", failAt, name, err, file.reads)
				}
			}
		}
	}
}

// prober gives the same answer for each file.
type prober struct {
	container string
	err       error
}

func (p prober) CanProbe() bool { return p != prober{} }

func (p prober) Probe(context.Context, teleplay.File, bool) (facts.Facts, error) {
	return facts.Facts{Container: p.container}, p.err
}

func TestReadOrProbe(t *testing.T) {
	noIndex, avi := box("ftyp", "isom")+u32(1<<30)+"mdat", "RIFF\x00\x00\x00\x00AVI "
	for name, c := range map[string]struct {
		file         string
		prober, want prober
	}{
		"our readers need no ffprobe":     {string(mp4{}.bytes()), prober{err: errDownload}, prober{container: "mp4"}},
		"another container":               {avi, prober{container: "avi"}, prober{container: "avi"}},
		"another one, without ffprobe":    {avi, prober{}, prober{}},
		"a playlist":                      {"#EXTM3U\n", prober{err: facts.ErrDamaged}, prober{err: facts.ErrDamaged}},
		"an MP4 that ends before moov":    {noIndex, prober{}, prober{err: facts.ErrDamaged}},
		"a Matroska file without Tracks":  {string(mkv{}.bytes()[:120]), prober{}, prober{err: facts.ErrDamaged}},
		"damage with which ffprobe copes": {noIndex, prober{container: "mp4"}, prober{container: "mp4"}},
		"a HEIC photo is no damaged film": {box("ftyp", "heic") + box("meta"), prober{}, prober{}},
	} {
		f, err := facts.ReadOrProbe(t.Context(), strings.NewReader(c.file), teleplay.File{Size: int64(len(c.file))}, c.prober, false)
		if got := (prober{f.Container, err}); got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

// Debian's ffmpeg cannot make these films.
func TestFromFFprobe(t *testing.T) {
	f, err := facts.FromFFprobe([]byte(`{"format": {"format_name": "mpegts", "start_time": "100.0", "duration": "N/A"}, "streams": [
		{"codec_type": "video", "codec_name": "hevc", "start_time": "100.5", "pix_fmt": "yuv420p10le", "avg_frame_rate": "0/0", "r_frame_rate": "90000/1",
			"sample_aspect_ratio": "0:1", "side_data_list": [{"dv_profile": 5, "dv_bl_signal_compatibility_id": 0}]},
		{"codec_type": "data"}, {"codec_type": "audio", "codec_name": "pcm_bluray", "tags": {"LANGUAGE": "und"}}, {"codec_type": "subtitle", "codec_name": "dvb_subtitle"}]}`))
	want := `{"container":"ts","start":100,"streams":4,"video":[{"codec":"hevc","start":0.5,"bit_depth":10,"chroma":"420","pixel_aspect":1,` +
		`"hdr":"dolby-vision","dolby_profile":5}],"audio":[{"codec":"pcm","position":2,"pcm":"pcm_bluray"}],"subtitles":[{"codec":"dvbsub","position":3}]}`
	if got, _ := json.Marshal(f); err != nil || string(got) != want {
		t.Errorf("the facts are\n%s (%v), want\n%s", got, err, want)
	}
}
