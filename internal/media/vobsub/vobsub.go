// Package vobsub reads the .idx file of a DVD's subtitles. It has their languages and times, and says where their
// pictures are in the .sub file.
package vobsub

import (
	"cmp"
	"fmt"
	"io"
	"regexp"
	"slices"
	"sort"
	"strconv"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/media/charset"
)

const (
	// maxSize is how many bytes of an index are read. A language needs about 100 kB.
	maxSize = 8 << 20
	// maxStreams is the number of subtitle streams that a DVD can have.
	maxStreams = 32
)

// Index is the content of an .idx file.
type Index struct {
	Tracks        []Track // those that have pictures
	size, palette string
}

// Track is one language.
type Track struct {
	Language string // as the file has it
	stream   int
	pictures []picture // sorted by their time
}

type picture struct {
	at     time.Duration
	offset int64
}

var (
	sizeValue    = regexp.MustCompile(`^\d{2,4}x\d{2,4}$`)
	paletteValue = regexp.MustCompile(`^[0-9a-f]{1,6}(,[0-9a-f]{1,6}){15}`)
	idValue      = regexp.MustCompile(`^([a-z-]{0,12}),index:(\d{1,2})$`)
	timeValue    = regexp.MustCompile(`^([+-]?)(\d{1,2}):(\d\d):(\d\d)[:.,](\d{1,3})(?:,filepos:([0-9a-f]{1,12}))?$`)
)

// Read skips the lines that it does not understand. It fails only if r does.
func Read(r io.Reader) (Index, error) {
	data, err := io.ReadAll(io.LimitReader(r, maxSize))
	if err != nil {
		return Index{}, err
	}
	text := strings.ToLower(charset.Decode(data, charset.Hints{Language: "en", MaxBytes: maxSize}))
	var x Index
	var streams [maxStreams]Track
	var track *Track
	var delay time.Duration
	for line := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == '\n' || r == '\r' || r == '\ufeff' }) {
		switch name, value, _ := strings.Cut(strings.Join(strings.Fields(line), ""), ":"); name {
		case "size":
			x.size = sizeValue.FindString(value)
		case "palette":
			x.palette = paletteValue.FindString(value)
		case "id":
			track, delay = nil, 0
			if m := idValue.FindStringSubmatch(value); m != nil && number(m[2]) < maxStreams {
				track = &streams[number(m[2])]
				track.Language, track.stream = m[1], number(m[2])
			}
		case "delay": // each one adds to the earlier ones of its language
			if m := timeValue.FindStringSubmatch(value); m != nil {
				delay += duration(m)
			}
		case "timestamp":
			if m := timeValue.FindStringSubmatch(value); m != nil && m[6] != "" && track != nil {
				offset, _ := strconv.ParseInt(m[6], 16, 64)
				track.pictures = append(track.pictures, picture{duration(m) + delay, offset})
			}
		}
	}
	for _, t := range streams {
		t.pictures = slices.DeleteFunc(t.pictures, func(p picture) bool { return p.at < 0 || p.at >= 100*time.Hour })
		slices.SortStableFunc(t.pictures, func(a, b picture) int { return cmp.Compare(a.at, b.at) })
		if len(t.pictures) > 0 {
			x.Tracks = append(x.Tracks, t)
		}
	}
	return x, nil
}

func number(digits string) int {
	n, _ := strconv.Atoi(digits)
	return n
}

// duration returns the time in a match of timeValue.
func duration(m []string) time.Duration {
	d := time.Duration(((number(m[2])*60+number(m[3]))*60+number(m[4]))*1000+number(m[5])) * time.Millisecond
	if m[1] == "-" {
		return -d
	}
	return d
}

// From returns an index for ffmpeg. It has one track, from the picture that may be shown at a second, and no text of the file.
func (x Index) From(track int, second float64) []byte {
	t := x.Tracks[track]
	b := fmt.Appendf(nil, "# VobSub index file, v7 (do not modify this line!)\nsize: %s\n", cmp.Or(x.size, "720x576"))
	if x.palette != "" {
		b = fmt.Appendf(b, "palette: %s\n", x.palette)
	}
	b = fmt.Appendf(b, "id: --, index: %d\n", t.stream)
	later := sort.Search(len(t.pictures), func(i int) bool { return t.pictures[i].at.Seconds() > second })
	for _, p := range t.pictures[max(later-1, 0):] {
		ms := p.at.Milliseconds()
		b = fmt.Appendf(b, "timestamp: %02d:%02d:%02d:%03d, filepos: %09x\n", ms/3_600_000, ms/60_000%60, ms/1000%60, ms%1000, p.offset)
	}
	return b
}
