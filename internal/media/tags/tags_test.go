package tags

import (
	"bytes"
	"context"
	"encoding/binary"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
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

// countingReader counts the bytes that are read.
type countingReader struct {
	io.ReaderAt
	bytes int
}

func (r *countingReader) ReadAt(b []byte, at int64) (int, error) {
	r.bytes += len(b)
	return r.ReaderAt.ReadAt(b, at)
}

func TestTagAtTheEndNeedsFewBytes(t *testing.T) {
	song := id3v1(5<<20+60, "Caf\xe9")
	r := &countingReader{ReaderAt: bytes.NewReader(song)}
	if got := Read(t.Context(), io.NewSectionReader(r, 0, int64(len(song))), teleplay.Audio); got.Song.Title != "Café" || r.bytes > 128<<10 {
		t.Errorf("the title is %q after %d bytes were read", got.Song.Title, r.bytes)
	}
}
