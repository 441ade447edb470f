package tags

import (
	"bytes"
	"context"
	"encoding/binary"
	"io"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func read(data []byte, kind teleplay.FileKind) teleplay.FileTags {
	r := io.NewSectionReader(bytes.NewReader(data), 0, int64(len(data)))
	if kind == teleplay.Audio { // Read would hide a panic
		return readSong(context.Background(), r)
	}
	return Read(context.Background(), r, kind)
}

func TestSongsFromFFmpeg(t *testing.T) {
	needs.Program(t, "ffmpeg")
	want := teleplay.Tags{Title: "Über <b> 海", Artist: "The Ferries", Album: "Harbour", AlbumArtist: "Ferry", Year: 1997, Disc: 2, Track: 8, Compilation: true}
	for _, name := range []string{"a.mp3", "a.m4a", "a.flac", "a.ogg", "a.opus"} {
		file := filepath.Join(t.TempDir(), name)
		args := strings.Fields("-v error -f lavfi -i sine=d=0.2 -f lavfi -i testsrc=s=64x64:d=0.04 -map 0")
		hasCover := !strings.HasPrefix(name, "a.o")
		if hasCover {
			args = append(args, strings.Fields("-map 1 -c:v mjpeg -disposition:v attached_pic")...)
		}
		for _, tag := range []string{"title= " + want.Title +
			"\n", "artist=The Ferries", "album=Harbour", "album_artist=Ferry", "date=1997-05-21", "disc=2/2", "track=08/12", "compilation=1"} {
			args = append(args, "-metadata", tag)
		}
		if out, err := exec.Command("ffmpeg", append(args, file)...).CombinedOutput(); err != nil {
			t.Fatalf("ffmpeg: %v: %s", err, out)
		}
		data, _ := os.ReadFile(file)
		if got := read(data, teleplay.Audio); got.Song != want || got.ReplacesThumb || (got.Cover.Bytes != nil) != hasCover {
			t.Errorf("%s has the tags %+v and a cover of %d bytes", name, got.Song, len(got.Cover.Bytes))
		}
		for size := 0; size < len(data); size += 97 {
			read(data[:size], teleplay.Audio) // a file that is cut off must not end the process
		}
	}
}

// id3v1 returns a song whose old tag is at its end.
func id3v1(size int, title string) []byte {
	song := make([]byte, size)
	copy(song[size-128:], "TAG"+title)
	return song
}

// jpegTaken returns the header of a JPEG with this text as DateTimeOriginal.
func jpegTaken(text string) []byte {
	be := binary.BigEndian
	directory := func(tag, kind uint16, count, value uint32) []byte {
		return append(be.AppendUint32(be.AppendUint32(be.AppendUint16(be.AppendUint16([]byte{0, 1}, tag), kind), count), value), 0, 0, 0, 0)
	}
	exif := slices.Concat([]byte("Exif\x00\x00MM\x00*\x00\x00\x00\x08"), directory(0x8769, 4, 1, 26),
		directory(0x9003, 2, uint32(len(text)+1), 44), []byte(text+"\x00"))
	return slices.Concat(be.AppendUint16([]byte("\xff\xd8\xff\xe1"), uint16(len(exif)+2)), exif, []byte("\xff\xd9"))
}

func TestDateTaken(t *testing.T) {
	summer := time.Date(2019, 7, 14, 23, 30, 5, 0, time.UTC)
	for text, want := range map[string]time.Time{
		"2019:07:14 23:30:05": summer, "2019-07-14T23:30:05+02:00": summer, "0000:00:00 00:00:00": {}, "1970:01:01 00:00:00": {}, "yesterday": {},
	} {
		if got := read(jpegTaken(text), teleplay.Image).Taken; !got.Equal(want) {
			t.Errorf("%q is read as %v, want %v", text, got, want)
		}
	}
}

func FuzzRead(f *testing.F) {
	f.Add(jpegTaken("2019:07:14 23:30:05"), true)
	f.Add([]byte("fLaC\x86\x00\x00\x20\x00\x00\x00\x03"+strings.Repeat("\x00", 24)+"\xff\xff\xff\xff"), false) // a cover of 4 GB
	f.Add(id3v1(200, "Tide"), false)
	for _, c := range otherSongs() {
		f.Add([]byte(c.file), false)
	}
	f.Fuzz(func(t *testing.T, data []byte, photo bool) {
		if got := read(data, map[bool]teleplay.FileKind{true: teleplay.Image, false: teleplay.Audio}[photo]); got.Song.Title != cleanText(got.Song.Title) {
			t.Errorf("the title %q is not one short line", got.Song.Title)
		}
	})
}

// library is a Catalog and a Source. The message of a file is its id.
type library struct {
	mu         sync.Mutex
	files      map[int32][]byte
	failures   map[int32]error
	stored     map[int32]string
	downloaded int
}

func (l *library) Changed() <-chan struct{} { return nil }

func (l *library) TagsDue(_ context.Context, after int32, _ int) (due []teleplay.File, _ error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for id := after + 1; l.files[id] != nil; id++ {
		if _, done := l.stored[id]; !done {
			due = append(due, teleplay.File{ID: id, Message: id, Size: int64(len(l.files[id])), Kind: teleplay.Audio})
		}
	}
	return due, nil
}

func (l *library) SetTags(_ context.Context, file int32, found teleplay.FileTags) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.stored[file] = found.Song.Title
	return nil
}

func (l *library) Fetch(_ context.Context, w teleplay.Want, sink teleplay.Sink) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	chunk := l.files[w.ID.Message][w.ID.Offset():][:w.Size]
	for part := 0; l.failures[w.ID.Message] == nil && sink.Missing() != 0; part++ {
		if sink.Missing()&(1<<part) != 0 {
			sink.Put(part, chunk[part*teleplay.PartSize:min(len(chunk), (part+1)*teleplay.PartSize)])
			l.downloaded += teleplay.PartSize
		}
	}
	return l.failures[w.ID.Message]
}

func TestJobContinuesAfterFailures(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := &library{
			files:    map[int32][]byte{1: id3v1(200, "Late"), 2: id3v1(200, "Deleted"), 3: id3v1(5<<20+60, "Caf\xe9")},
			failures: map[int32]error{1: teleplay.ErrUnavailable, 2: teleplay.ErrNotFound}, stored: map[int32]string{},
		}
		go Job{l, l, slog.New(slog.DiscardHandler)}.Run(t.Context())
		after := func(d time.Duration, want ...string) {
			t.Helper()
			time.Sleep(d) // simulated time, in synctest
			synctest.Wait()
			l.mu.Lock()
			defer l.mu.Unlock()
			if got := []string{l.stored[1], l.stored[3]}; !slices.Equal(got, want) {
				t.Errorf("the titles are %q, want %q", got, want)
			}
			delete(l.failures, 1)
		}
		after(30*time.Second, "", "Café")
		after(30*time.Second, "Late", "Café")
		if len(l.stored) != 3 || l.downloaded > 3*128<<10 {
			t.Errorf("%d files have tags after %d bytes were downloaded", len(l.stored), l.downloaded)
		}
	})
}
