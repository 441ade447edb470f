package ffmpeg_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// others are a directory and a server of the test, with films that no process may open.
type others struct {
	dir, url string
	requests atomic.Int32
	events   int // inotify
}

func newOthers(t *testing.T) *others {
	needs.Program(t, "ffmpeg")
	o := &others{dir: t.TempDir()}
	made := exec.Command("ffmpeg", strings.Fields("-v error -f lavfi -i testsrc2=s=160x90:r=5:d=1 other.ts other.mov -movflags frag_keyframe other.mp4")...)
	made.Dir = o.dir
	if out, err := made.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		o.requests.Add(1)
		http.FileServer(http.Dir(o.dir)).ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	o.url = server.URL
	var err error
	if o.events, err = unix.InotifyInit1(unix.IN_NONBLOCK | unix.IN_CLOEXEC); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { unix.Close(o.events) })
	for _, name := range []string{"other.ts", "other.mov", "other.mp4"} {
		if _, err := unix.InotifyAddWatch(o.events, filepath.Join(o.dir, name), unix.IN_OPEN); err != nil {
			t.Fatal(err)
		}
	}
	return o
}

// opened reports whether a film was opened since the last call.
func (o *others) opened() bool {
	n, _ := unix.Read(o.events, make([]byte, 64<<10))
	return o.requests.Swap(0) > 0 || n > 0
}

// referenceMovie returns a QuickTime film whose frames are in other.mov in the same directory.
func referenceMovie(t *testing.T, dir string) string {
	b, err := os.ReadFile(filepath.Join(dir, "other.mov"))
	if err != nil {
		t.Fatal(err)
	}
	field := func(b []byte, text string, size int) []byte {
		return append(append(append(b, byte(len(text))), text...), make([]byte, size-len(text))...)
	}
	alias := append(field(append(field(make([]byte, 4+10), "disk", 27), make([]byte, 12)...), "other.mov", 63), make([]byte, 16)...)
	alias = append(append(alias, 0, 1, 0, 1), make([]byte, 16)...) // the file is one level below the common directory
	alias = append(alias, "\x00\x02\x00\x12disk:dir:other.mov\xff\xff\x00\x00"...)
	at := bytes.LastIndex(b, []byte("dref")) + 12 // its only entry has 12 bytes
	for _, box := range []string{"moov", "trak", "mdia", "minf", "dinf", "dref"} {
		size := b[bytes.LastIndex(b[:at], []byte(box))-4:]
		binary.BigEndian.PutUint32(size, binary.BigEndian.Uint32(size)+uint32(len(alias)-4))
	}
	return string(slices.Concat(b[:at], binary.BigEndian.AppendUint32(nil, uint32(8+len(alias))), []byte("alis"), alias, b[at+12:]))
}

// Each playlist is first given to an ffmpeg without limits, which shows that it works.
func TestPlaylistSavedAsFilmOpensNothingElse(t *testing.T) {
	needs.Program(t, "ffmpeg")
	o := newOthers(t)
	hls := "#EXTM3U\n#EXT-X-TARGETDURATION:1\n#EXT-X-MEDIA-SEQUENCE:0\n#EXTINF:1,\n%s/other.ts\n#EXT-X-ENDLIST\n"
	concat := "ffconcat version 1.0\nfile '%s/other.ts'\n"
	dash := `<?xml version="1.0"?><MPD xmlns="urn:mpeg:dash:schema:mpd:2011" profiles="urn:mpeg:dash:profile:isoff-on-demand:2011" type="static"
mediaPresentationDuration="PT1S"><Period><AdaptationSet contentType="video"><Representation id="0" mimeType="video/mp4" bandwidth="1">
<BaseURL>%s/other.mp4</BaseURL></Representation></AdaptationSet></Period></MPD>`
	for _, c := range []struct{ name, content, unlimited string }{
		{"HLS with a file", fmt.Sprintf(hls, "file://"+o.dir), "-f hls"},
		{"HLS with an address", fmt.Sprintf(hls, o.url), "-f hls"},
		{"concat with a file", fmt.Sprintf(concat, "file:"+o.dir), "-f concat -safe 0"},
		{"concat with an address", fmt.Sprintf(concat, o.url), "-f concat -safe 0"},
		{"DASH", fmt.Sprintf(dash, o.url), "-f dash"},
		{"MOV reference", referenceMovie(t, o.dir), "-f mov -enable_drefs 1"},
	} {
		t.Run(c.name, func(t *testing.T) {
			path := filepath.Join(o.dir, "film.mkv")
			if err := os.WriteFile(path, []byte(c.content), 0o600); err != nil {
				t.Fatal(err)
			}
			o.opened()
			args := append(strings.Fields("-v error -protocol_whitelist file,http,tcp "+c.unlimited), "-i", path)
			if out, _ := exec.Command("ffprobe", args...).CombinedOutput(); !o.opened() {
				t.Fatalf("the playlist does not work: %s", out)
			}
			in, named := inputOf([]byte(c.content)), inputOf([]byte(c.content))
			named.Container = "mkv"
			for i, command := range []ffmpeg.Command{listPackets(in), listPackets(named), {Probe: true, Input: in}} {
				out, err := run(t, programs(t), command)
				if o.opened() || strings.Contains(out, "\n0,") {
					t.Errorf("command %d has opened another film", i)
				}
				if !errors.Is(err, ffmpeg.ErrDamaged) && c.name != "MOV reference" { // which is a film without frames
					t.Errorf("command %d: got %v, want ErrDamaged", i, err)
				}
			}
		})
	}
}
