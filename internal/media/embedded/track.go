// Package embedded reads the subtitles inside a Matroska or MP4 film, a window of some seconds at a time.
//
// Subtitles lie between the pictures, all over the file. The index of most films says where each one is, so a
// window needs only a few small reads, however large the pictures are. ffmpeg would read all pictures of the
// window, and miss a long subtitle that began before it.
package embedded

import (
	"cmp"
	"errors"
	"io"
	"iter"
	"math"
	"slices"
	"sort"

	"github.com/teleplay/teleplay/internal/media/charset"
	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/media/subtitle"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// MaxWindow is the length of the longest window, in seconds.
	MaxWindow = 60
	// windowBytes is how many bytes of the film a window may cause to be downloaded. It ends early after
	// them. As many again may be needed for the subtitles that began before it.
	windowBytes = 8 << 20
	// maxPacket and maxBody are how many bytes a subtitle and a window may have. A picture of PGS has about 50 KB.
	maxPacket, maxBody = 2 << 20, 4 << 20
	// maxEntries is more than the subtitles in a track with elaborate effects.
	maxEntries = 1 << 18
	// maxReads is how many parts of 16 KiB a scanner may read and keep.
	maxReads = 2048
	// usualLength is how many seconds a text is shown if the film does not say it.
	usualLength = 5
)

var (
	errNoTrack  = teleplay.Fail(teleplay.ErrNotFound, "", "The film has no subtitle track with this number.")
	errPictures = teleplay.Fail(teleplay.ErrNotFound, "", "This subtitle track cannot be sent by itself. The playback plan says how to show it.")
	errNoIndex  = teleplay.Fail(teleplay.ErrNotFound, "", "The subtitles cannot be found, because this film has no index. Open it in VLC.")
)

// Track is a subtitle track of a film. Any goroutine may use it.
type Track struct {
	codec  string // as in facts.Track
	size   int64  // of the film
	header string // of ASS
	// index lists the subtitles by their start, and search finds those that it does not list.
	index  []entry
	read   func(s *container.Scanner, e entry, seen map[int64]bool) iter.Seq[packet] // seen has the offsets that it has read
	search func(r *meter, from, to float64) (found packets, end float64)             // nil = the index lists all

	direction subtitle.Direction // has learned from all windows so far
}

// entry says when a subtitle is shown, in film time, and where it is.
type entry struct {
	start, end float64
	at, size   int64 // size is 0 in Matroska
}

// packet is a subtitle as the film stores it.
type packet struct {
	start, end float64 // a picture has no end: the next one replaces it
	data       []byte
	at         int64
	cost       int // how many bytes were read or decompressed for it
}

// packets are the subtitles that a window has found.
type packets struct {
	list []packet
	size int // what they have cost, in bytes
}

func (all *packets) add(p packet) {
	all.list, all.size = append(all.list, p), all.size+p.cost+64
}

// Open reads the head and the index of a film, for its subtitle track with this number.
func Open(r io.ReaderAt, size int64, number int) (*Track, error) {
	f, err := facts.Read(r, size)
	if err != nil {
		return nil, err
	}
	if number < 0 || number >= len(f.Subtitles) {
		return nil, errNoTrack
	}
	about := f.Subtitles[number]
	if kind := playback.SubtitleKind(f, about); kind != playback.TextSubtitle && kind != playback.PGSSubtitle {
		return nil, errPictures
	}
	s := container.NewScanner(r, size, maxReads)
	storage, ok := facts.SubtitleStorage(s, number)
	if s.Err != nil || !ok {
		return nil, cmp.Or(s.Err, error(errNoTrack))
	}
	t := &Track{codec: about.Codec, size: size}
	if t.codec == "ass" {
		t.header = charset.Decode(storage.Header, charset.Hints{MaxBytes: maxPacket})
	}
	if f.Container == "mp4" {
		m := mp4{Storage: storage}
		t.index, t.read = m.entries(m.Samples), readSample
		if m.First != 0 {
			m.keyframes, err = facts.Keyframes(r, size)
			t.search = m.search
			if err == nil && len(m.keyframes) == 0 && size > maxUnindexed {
				err = errNoIndex
			}
		}
	} else {
		m := matroska{Storage: storage}
		t.index, t.read = m.index(), m.read
		if t.index == nil {
			m.keyframes, err = facts.Keyframes(r, size)
			t.search = m.search
		}
	}
	t.sortIndex()
	return t, err
}

// sortIndex also lets each picture of PGS end when the next one begins.
func (t *Track) sortIndex() {
	slices.SortStableFunc(t.index, func(a, b entry) int { return cmp.Compare(a.start, b.start) })
	for i, next := len(t.index)-1, math.Inf(1); i >= 0 && t.IsPGS(); i-- {
		if i+1 < len(t.index) && t.index[i+1].start > t.index[i].start {
			next = t.index[i+1].start
		}
		t.index[i].end = next
	}
}

// Starts returns when the subtitles appear, or nil if the index does not list them all. For PGS, it also has when they vanish.
func (t *Track) Starts() subtitle.Starts {
	if t.search != nil {
		return nil
	}
	return subtitle.NewStarts(slicesx.Map(t.index, func(e entry) int64 { return int64(math.Round(min(max(e.start, 0), math.MaxInt32) * 1000)) }))
}

// IsPGS reports whether the windows are in the format of a .sup file. Otherwise they are WebVTT.
func (t *Track) IsPGS() bool { return t.codec == "pgs" }

// Window returns all subtitles that are shown at some moment between two seconds of film time. It may
// end before the second to, so that it reads only a bounded part of the film, but always after from.
func (t *Track) Window(r io.ReaderAt, from, to float64) (body []byte, end float64, err error) {
	return t.window(r, from, to, false, false)
}

// StyledWindow does what Window does, but returns a whole ASS script if the track has styles.
func (t *Track) StyledWindow(r io.ReaderAt, from, to float64) (body []byte, end float64, err error) {
	return t.window(r, from, to, true, false)
}

// NextWindow continues a window that has ended at the second from. It leaves out the subtitles that began earlier.
func (t *Track) NextWindow(r io.ReaderAt, from, to float64, styled bool) (body []byte, end float64, err error) {
	return t.window(r, from, to, styled, true)
}

func (t *Track) window(r io.ReaderAt, from, to float64, styled, continues bool) (body []byte, end float64, err error) {
	m := &meter{r: r, size: t.size, chunks: map[int64]bool{}}
	found, end := t.lookUp(m, from, min(to, from+MaxWindow))
	if t.search != nil {
		var more packets
		more, end = t.search(m, from, end)
		found.list = append(found.list, more.list...)
	}
	if m.err != nil {
		return nil, 0, m.err
	}
	list := slices.DeleteFunc(found.list, func(p packet) bool { return p.start >= end || (continues && p.start < from) })
	slices.SortFunc(list, func(a, b packet) int { return cmp.Or(cmp.Compare(a.start, b.start), cmp.Compare(a.at, b.at)) })
	if t.IsPGS() {
		return writePGS(list, from), end, nil
	}
	if styled && t.header != "" {
		if script := writeASS(t.header, list, from); script != nil {
			return t.direction.Mend(script), end, nil
		}
	}
	return t.direction.Mend(writeVTT(t.codec, list, from)), end, nil
}

// lookUp reads the subtitles of a window that the index lists.
func (t *Track) lookUp(m *meter, from, to float64) (found packets, end float64) {
	s, seen := m.scanner(), map[int64]bool{}
	add := func(e entry) {
		for p := range t.read(s, e, seen) {
			found.add(p)
			if found.size >= 2*maxBody {
				return
			}
		}
	}
	first := sort.Search(len(t.index), func(i int) bool { return t.index[i].start > from })
	for _, e := range slices.Backward(t.index[:first]) {
		if e.end > from && m.bytes() < windowBytes && found.size < maxBody {
			add(e)
		}
	}
	limit := m.bytes() + windowBytes
	for _, e := range t.index[first:] {
		if e.start >= to || m.bytes() >= limit || found.size >= maxBody {
			return found, min(e.start, to)
		}
		add(e)
	}
	return found, to
}

// meter reads a film, and counts the chunks that it has needed.
type meter struct {
	r      io.ReaderAt
	size   int64
	chunks map[int64]bool
	err    error // of the first failed read; nothing is read after it
}

func (m *meter) ReadAt(p []byte, offset int64) (n int, err error) {
	if m.err != nil {
		return 0, m.err
	}
	for chunk := offset / teleplay.ChunkSize; chunk*teleplay.ChunkSize < offset+int64(len(p)); chunk++ {
		m.chunks[chunk] = true
	}
	if n, err = m.r.ReadAt(p, offset); !errors.Is(err, io.EOF) {
		m.err = err
	}
	return n, err
}

func (m *meter) bytes() int64 { return int64(len(m.chunks)) * teleplay.ChunkSize }

func (m *meter) scanner() *container.Scanner { return container.NewScanner(m, m.size, maxReads) }
