package tags

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/dhowden/tag"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/unicode/norm"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/thumbnail"
)

// maxText is how many characters of a tag are kept.
const maxText = 200

// readSong returns the tags and the cover of a song. head is the beginning of the file.
func readSong(ctx context.Context, r *io.SectionReader, head string) (found teleplay.FileTags) {
	var t teleplay.Tags
	var cover []byte
	switch {
	case strings.HasPrefix(head, "fLaC"):
		t, cover = readFLAC(r)
	case strings.HasPrefix(head, "OggS"):
		t, cover = readOgg(r)
	default:
		t, cover = readWithLibrary(&fewReads{r, 50_000})
	}
	for _, text := range []*string{&t.Title, &t.Artist, &t.Album, &t.AlbumArtist} {
		*text = cleanText(*text)
	}
	for _, n := range []*int{&t.Year, &t.Disc, &t.Track} {
		if *n < 0 || *n > 9999 {
			*n = 0
		}
	}
	found.Song = t
	if th, err := thumbnail.FromPhoto(ctx, cover); err == nil {
		found.Cover = th
	}
	return found
}

// readWithLibrary reads ID3 tags and those of MP4 files.
func readWithLibrary(r io.ReadSeeker) (t teleplay.Tags, cover []byte) {
	m, err := tag.ReadFrom(r)
	if err != nil {
		return t, nil
	}
	t = teleplay.Tags{Title: m.Title(), Artist: m.Artist(), Album: m.Album(), AlbumArtist: m.AlbumArtist(), Year: m.Year()}
	t.Disc, _ = m.Disc()
	t.Track, _ = m.Track()
	for name, value := range m.Raw() {
		if own, ok := value.(*tag.Comm); ok { // a frame with a name of its own, as ffmpeg writes it
			name, value = own.Description, strings.TrimRight(own.Text, "\x00")
		}
		if slices.Contains([]string{"tcmp", "tcp", "cpil", "compilation"}, strings.ToLower(name)) {
			t.Compilation = fmt.Sprint(value) == "1"
		}
	}
	if p := m.Picture(); p != nil {
		cover = p.Data
	}
	return t, cover
}

// fewReads ends after a number of reads. The library calls itself for each nested box of an MP4 file,
// so that a file with endless nesting would overflow the stack. It also needs minutes for 100,000 ID3 frames
// with the same name. Reads of one byte do not count, because it reads some covers that way.
type fewReads struct {
	io.ReadSeeker
	left int
}

func (r *fewReads) Read(p []byte) (int, error) {
	if len(p) > 1 {
		r.left--
	}
	if r.left < 0 {
		return 0, io.EOF
	}
	return r.ReadSeeker.Read(p)
}

// cleanText makes one short line from a tag. Old tags that are not UTF-8 count as Windows-1252.
func cleanText(s string) string {
	if !utf8.ValidString(s) {
		s, _ = charmap.Windows1252.NewDecoder().String(s)
	}
	words := strings.FieldsFunc(s, func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) || r == '\ufeff' })
	text := []rune(norm.NFC.String(strings.Join(words, " ")))
	return string(text[:min(len(text), maxText)])
}
