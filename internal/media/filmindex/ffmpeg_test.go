package filmindex_test

import (
	"bytes"
	"math"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/filmindex"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/clips"
)

// TestFFmpegFiles checks that Index finds the same ranges as a search through all bytes, and that
// Detect finds the type and the length, in files that ffmpeg has written.
func TestFFmpegFiles(t *testing.T) {
	// The film has 30 s with 25 pictures a second, so that its index, the moov box, is longer than
	// a part (16 KiB).
	film := clips.Encode(t, "film.mp4", strings.Fields("-f lavfi -i testsrc=s=64x36:r=25 -f lavfi -i sine -t 30 -g 25 -c:v mpeg4 -c:a aac -b:a 256k")...)
	webm := []string{"-c:v", "libvpx", "-deadline", "realtime", "-cpu-used", "8", "-c:a", "libopus"}

	for _, c := range []struct {
		name, file string
		args       []string
		names      string // names of the index elements that the file contains, in their order
		ranges     int
		mime       string
		seconds    float64
	}{
		{"moov last", "last.mp4", nil, "moov", 1, "video/mp4", 30},
		{"moov first", "first.mp4", []string{"-movflags", "+faststart"}, "moov", 1, "video/mp4", 30},
		{"QuickTime", "film.mov", nil, "moov", 1, "video/quicktime", 30},
		{"fragments", "fragments.mp4", []string{"-movflags", "frag_keyframe"}, "moov mfra", 2, "video/mp4", 0},
		{"fragments, empty moov", "empty.mp4", []string{"-movflags", "frag_keyframe+empty_moov"}, "moov mfra", 2, "video/mp4", 0},
		{"fragments, sidx", "sidx.mp4", []string{"-movflags", "frag_keyframe+empty_moov+default_base_moof+global_sidx"},
			"moov sidx sidx mfra", 2, "video/mp4", 0},
		{"Matroska", "film.mkv", nil, "SeekHead Cues", 2, "video/x-matroska", 30},
		{"Matroska, Cues first", "first.mkv", []string{"-cues_to_front", "1"}, "SeekHead Cues", 2, "video/x-matroska", 30},
		{"Matroska, live", "live.mkv", []string{"-live", "1"}, "SeekHead", 1, "video/x-matroska", 0},
		{"WebM", "film.webm", webm, "SeekHead Cues", 2, "video/webm", 30},
		{"MP3", "song.mp3", []string{"-vn", "-c:a", "libmp3lame"}, "", 0, "audio/mpeg", 30},
		{"FLAC", "song.flac", []string{"-vn", "-c:a", "flac"}, "", 0, "audio/flac", 30},
		{"WAV", "song.wav", []string{"-vn", "-c:a", "pcm_s16le"}, "", 0, "audio/wav", 30},
		{"Vorbis", "song.ogg", []string{"-vn", "-ac", "2", "-strict", "-2", "-c:a", "vorbis"}, "", 0, "audio/ogg", 30},
		{"Opus", "song.opus", []string{"-vn", "-c:a", "libopus"}, "", 0, "audio/ogg", 30},
		{"AVI", "film.avi", nil, "", 0, "video/x-msvideo", 30},
		{"MPEG-TS", "film.ts", nil, "", 0, "video/mp2t", 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			args := c.args
			if !slices.Contains(args, "-c:a") {
				args = append([]string{"-c", "copy"}, args...)
			}
			b, err := os.ReadFile(clips.Encode(t, c.file, append([]string{"-i", film}, args...)...))
			if err != nil {
				t.Fatal(err)
			}
			names, want := findIndexes(b)
			if names != c.names || len(want) != c.ranges {
				t.Fatalf("ffmpeg wrote the index elements %q in the ranges %v, but this test case needs others", names, want)
			}
			f := filmOf(string(b))
			got, err := filmindex.Index(f, f.size)
			if err != nil || !slices.Equal(got, want) {
				t.Errorf("Index returned the ranges %v and the error %v, want %v", got, err, want)
			}
			if f.reads > 4 || (c.ranges == 0 && f.reads > 1) {
				t.Errorf("Index needed %d reads, want at most 4, or 1 if the file has no index", f.reads)
			}
			d, err := detect(f, f.size)
			if err != nil || d.MIME != c.mime || math.Abs(d.Duration-c.seconds) > 0.2 {
				t.Errorf("Detect returned %+v and the error %v, want the type %s and a length of %v s", d, err, c.mime, c.seconds)
			}
		})
	}
}

// findIndexes searches a file for the names of index elements, wherever they are. It returns these
// names and the byte ranges of the elements. A Matroska element ends where the next one starts.
func findIndexes(b []byte) (names string, runs []teleplay.Range) {
	in := make([]bool, len(b)+1)
	var found []string
	cover := func(name string, from, to int) {
		found = append(found, name)
		for i := from; i < to; i++ {
			in[i] = true
		}
	}
	if bytes.HasPrefix(b, []byte(ebml)) {
		top := map[string]string{
			seekHead: "SeekHead", cues: "Cues", info: "", cluster: "", "\x12\x54\xc3\x67": "", "\x16\x54\xae\x6b": "", "\xec\x01\x00\x00": "",
		}
		from, name := 0, ""
		for i := range b {
			next, ok := top[string(b[i:min(i+4, len(b))])]
			// After the bytes 53 AB 84 a SeekHead only mentions the id of an element that is
			// elsewhere.
			if !ok || bytes.HasSuffix(b[:i], []byte("\x53\xab\x84")) {
				continue
			}
			if name != "" {
				cover(name, from, i)
			}
			from, name = i, next
		}
		if name != "" {
			cover(name, from, len(b))
		}
	} else {
		for i := 4; i < len(b)-4; i++ {
			if name := string(b[i : i+4]); name == "moov" || name == "sidx" || name == "mfra" {
				length := int(b[i-4])<<24 | int(b[i-3])<<16 | int(b[i-2])<<8 | int(b[i-1])
				if length >= 8 && length <= len(b)-i+4 {
					cover(name, i-4, i-4+length)
				}
			}
		}
	}
	start := -1
	for i, covered := range in {
		if covered && start < 0 {
			start = i
		}
		if !covered && start >= 0 {
			runs, start = append(runs, teleplay.Range{Start: int64(start), Length: int64(i - start)}), -1
		}
	}
	return strings.Join(found, " "), runs
}
