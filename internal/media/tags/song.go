package tags

import (
	"context"
	"encoding/binary"
	"io"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/media/thumbnail"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// maxText is how many characters of a tag are kept, and maxValues how many values of one tag.
const maxText, maxValues = 200, 20

const (
	// maxHeaders is how many frames, blocks, items or pages of a tag are read.
	maxHeaders = 4096
	// maxScannerReads is how many parts of 16 KiB of an MP4 or Matroska file are read, besides pictures.
	maxScannerReads = 32
	// maxBytes is how many bytes of a song are read, whatever its headers claim.
	maxBytes = 17 << 20
)

// field is something that the tags of a song say.
type field int

const (
	title field = iota + 1
	artist
	album
	albumArtist
	date
	disc
	track
	compilation
	genre
)

// fieldNames has the names of the fields in ID3v2, MP4, RIFF and AIFF, and then those in Vorbis comments, APE,
// Matroska and the output of ffprobe. They are in lower case.
var fieldNames = map[string]field{
	"tit2": title, "tt2": title, "\xa9nam": title, "inam": title, "name": title, "title": title,
	"tpe1": artist, "tp1": artist, "\xa9art": artist, "iart": artist, "auth": artist, "artist": artist,
	"talb": album, "tal": album, "\xa9alb": album, "iprd": album, "album": album,
	"tpe2": albumArtist, "tp2": albumArtist, "aart": albumArtist, "albumartist": albumArtist, "album artist": albumArtist, "album_artist": albumArtist,
	"tdrc": date, "tyer": date, "tye": date, "tdrl": date, "\xa9day": date, "icrd": date,
	"date": date, "year": date, "wm/year": date, "date_released": date, "date_recorded": date,
	"tpos": disc, "tpa": disc, "disk": disc, "discnumber": disc, "disc": disc,
	"trck": track, "trk": track, "trkn": track, "iprt": track, "itrk": track, "tracknumber": track, "track": track, "part_number": track,
	"tcmp": compilation, "tcp": compilation, "cpil": compilation, "compilation": compilation,
	"tcon": genre, "tco": genre, "\xa9gen": genre, "ignr": genre, "genre": genre,
}

// frontCover and otherPicture are types of pictures in ID3 and FLAC. Many programs give a cover the second one.
const frontCover, otherPicture = 3, 0

// song collects the content of one tag. Its texts may still be in an old encoding.
type song struct {
	values    map[field][]string
	cover     []byte
	coverRank int
	notFirst  bool // another picture comes before the cover
}

// fieldOf returns the field with this name, or 0.
func fieldOf(name string) field {
	lower := []byte(name) // strings.ToLower would replace the first byte of the names in MP4
	for i, c := range lower {
		if c >= 'A' && c <= 'Z' {
			lower[i] += 'a' - 'A'
		}
	}
	return fieldNames[string(lower)]
}

// add adds a value, if its name is that of a field.
func (s *song) add(name, value string) {
	if len(value) > 4*maxText {
		end := 4 * maxText
		for end > 3*maxText && !utf8.RuneStart(value[end]) { // half a character would look like an old encoding
			end--
		}
		value = value[:end]
	}
	f, value := fieldOf(name), strings.Trim(value, " \x00")
	if f == genre {
		value = genreName(value)
	}
	if f == 0 || value == "" || len(s.values[f]) == maxValues || slices.Contains(s.values[f], value) {
		return
	}
	if s.values == nil {
		s.values = map[field][]string{}
	}
	s.values[f] = append(s.values[f], value)
}

// addPicture keeps the first front cover, or else the picture that is most likely one.
func (s *song) addPicture(kind int, picture []byte) {
	if rank := pictureRank(kind); len(picture) > 0 && rank > s.coverRank {
		s.cover, s.coverRank, s.notFirst = picture, rank, s.cover != nil
	}
}

// pictureKind returns the type for a format that only names the front cover.
func pictureKind(isFront bool) int {
	if isFront {
		return frontCover
	}
	return otherPicture
}

func pictureRank(kind int) int { return 2 + slices.Index([]int{otherPicture, frontCover}, kind) }

func (s *song) hasFrontCover() bool { return s.coverRank == pictureRank(frontCover) }

// complete takes what s lacks from another tag of the same file.
func (s *song) complete(other song) {
	all := map[field][]string{}
	maps.Copy(all, other.values)
	maps.Copy(all, s.values)
	s.values = all
	if other.coverRank > s.coverRank {
		s.cover, s.coverRank, s.notFirst = other.cover, other.coverRank, other.notFirst
	}
}

func (s *song) tags() teleplay.Tags {
	decode := decoderFor(slices.Concat(s.values[title], s.values[artist], s.values[album], s.values[albumArtist], s.values[genre]))
	text := func(f field, most int) string {
		var values []string
		for _, value := range s.values[f] {
			if value = cleanText(decode(value)); value != "" && len(values) < most {
				values = append(values, value)
			}
		}
		return cleanText(strings.Join(values, ", "))
	}
	number := func(f field, pattern *regexp.Regexp) (n int) {
		for _, value := range s.values[f] {
			if m := pattern.FindStringSubmatch(value); m != nil && n == 0 {
				n, _ = strconv.Atoi(m[1])
			}
		}
		return n
	}
	t := teleplay.Tags{
		Title: text(title, 1), Artist: text(artist, maxValues), Album: text(album, 1), AlbumArtist: text(albumArtist, maxValues), Genre: text(genre, maxValues),
		Compilation: number(compilation, firstNumber) == 1, Year: number(date, yearInDate), Disc: number(disc, firstNumber), Track: number(track, firstNumber),
	}
	if m := onRecordSide.FindStringSubmatch(strings.ToUpper(text(track, 1))); m != nil { // each side counts as a disc
		n, _ := strconv.Atoi(m[2])
		t.Disc, t.Track = int(m[1][0]-'A')+1, max(n, 1)
	}
	return t
}

var (
	firstNumber  = regexp.MustCompile(`^\W*(\d{1,4})`)                    // as in "03/12"
	yearInDate   = regexp.MustCompile(`(?:^|\D)([12]\d{3})`)              // as in "1997-05-21" and "21.05.1997"
	onRecordSide = regexp.MustCompile(`^([A-L])[ .-]?(\d{0,2})(?:/.*)?$`) // as in "A1" and "B"
)

// FromFFprobe returns the tags of a song from the names and values that ffprobe prints.
func FromFFprobe(values map[string]string) teleplay.Tags {
	var s song
	for _, name := range slices.Sorted(maps.Keys(values)) {
		s.add(name, values[name])
	}
	return s.tags()
}

// readSong returns the tags and the cover of a song. The format's own tags come first, then ID3v2, and then
// those at the end of the file.
func readSong(ctx context.Context, r *io.SectionReader) (found teleplay.FileTags) {
	r = io.NewSectionReader(&limitedReader{r, maxBytes}, 0, r.Size())
	var s, inFront song
	at := int64(0)
	for tag := range container.ID3v2Tags(r) {
		inFront.complete(readID3v2(io.NewSectionReader(r, tag.At, tag.End-tag.At)))
		at = tag.End
	}
	body, head := io.NewSectionReader(r, at, r.Size()-at), make([]byte, 28)
	_, _ = body.ReadAt(head, 0)
	switch start := string(head[:4]); {
	case start == "fLaC":
		s = readFLAC(body)
	case start == "OggS":
		s = readOgg(body)
	case start == "RIFF", start == "FORM":
		s = readChunks(body, start)
	case start == container.EBMLHeader:
		s = readMatroska(body)
	case string(head[4:8]) == "ftyp":
		s = readMP4(body)
	case start == "DSD ":
		s = readID3v2(io.NewSectionReader(body, int64(binary.LittleEndian.Uint64(head[20:])&(1<<62-1)), maxBytes))
	default:
		if inFront.values[title] == nil || inFront.values[artist] == nil || inFront.values[album] == nil {
			inFront.complete(readEnd(r))
		}
	}
	s.complete(inFront)
	found.Song = s.tags()
	if th, err := thumbnail.FromPhoto(ctx, s.cover); err == nil {
		found.Cover, found.ReplacesThumb = th, s.notFirst
	}
	return found
}

// limitedReader ends after a number of bytes, from whatever offsets.
type limitedReader struct {
	io.ReaderAt
	left int
}

func (r *limitedReader) ReadAt(p []byte, at int64) (int, error) {
	n, err := r.ReaderAt.ReadAt(p[:min(len(p), r.left)], at)
	r.left -= n
	if n < len(p) && err == nil {
		err = io.EOF
	}
	return n, err
}

// readBytes returns the next n bytes, or as many as there are.
func readBytes(r io.Reader, n int64) []byte {
	b, _ := io.ReadAll(io.LimitReader(r, n))
	return b
}

// cleanText makes one short line from a tag.
func cleanText(s string) string {
	words := strings.FieldsFunc(s, func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) || r == '\ufeff' })
	text := []rune(norm.NFC.String(strings.Join(words, " ")))
	return strings.TrimSpace(string(text[:min(len(text), maxText)]))
}
