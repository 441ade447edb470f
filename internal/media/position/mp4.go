package position

import (
	"encoding/binary"
	"iter"
	"regexp"

	"github.com/teleplay/teleplay/internal/media/container"
)

// These begin the content of a box uuid.
const (
	xmpID    = "\xbe\x7a\xcf\xcb\x97\xa9\x42\xe8\x9c\x71\x99\x94\x91\xe3\xaf\xac"
	sphereID = "\xff\xcc\x82\x63\xf8\x55\x4a\x93\x88\x14\x58\x7a\x02\x52\x1f\xdd" // how to show a video of 360 degrees
)

// box is a box of an MP4, MOV or HEIC file. Its span is its content.
type box struct {
	span
	kind  string
	start int64 // of its header
}

// box returns the box that begins a span. Its kind is empty if there is none. Only pictures and sound may be cut short.
func (f *file) box(s span) box {
	head := f.peek(s.at, 16)
	kind, header, length := container.BoxHeader(head)
	if binary.BigEndian.Uint32(head) == 0 && kind != "\x00\x00\x00\x00" {
		length = s.size()
	}
	if kind == "mdat" {
		length = min(length, s.size())
	}
	if length < header || length > s.size() || f.spend(header) {
		return box{}
	}
	return box{span{s.at + header, s.at + length}, kind, s.at}
}

// boxes returns the boxes in a span, and overwrites what follows them.
func (f *file) boxes(s span) iter.Seq[box] {
	return func(yield func(box) bool) {
		rest := s
		for b := f.box(rest); b.kind != ""; b = f.box(rest) {
			if !yield(b) {
				return
			}
			rest.at = b.end
		}
		f.zero(rest)
	}
}

// find returns the box at the end of a path of kinds, or the zero box.
func (f *file) find(s span, path ...string) box {
	for b := f.box(s); b.kind != ""; b = f.box(span{b.end, s.end}) {
		if b.kind == path[0] && len(path) == 1 {
			return b
		} else if b.kind == path[0] {
			return f.find(b.span, path[1:]...)
		}
	}
	return box{}
}

// signature matches the line with which a program that writes films names itself in unused space.
var signature = regexp.MustCompile(`^(IsoMedia File )?Produced (with|by) [ -~]*\x00*$`)

// free turns a box into unused space. That can hold the metadata from before an edit, so it is overwritten too.
func (f *file) free(b box) {
	const longestSignature = 200
	if b.kind != "free" && b.kind != "skip" && b.kind != "wide" {
		f.write(b.start+4, []byte("free"))
	} else if b.size() <= longestSignature && signature.Match(f.peek(b.at, b.size())) {
		return
	}
	f.zero(b.span)
}

// mp4 cleans the MP4, MOV or HEIC file that begins a span, and returns its end.
func (f *file) mp4(s span) int64 {
	m := &movie{file: f, whole: s, dataTracks: map[uint32]bool{}, sampleSizes: map[uint32]uint32{}}
	rest, described := s, false
	for b := f.box(rest); b.kind != "" && (b.kind != "ftyp" || !described); b = f.box(rest) {
		rest.at = b.end
		switch b.kind {
		case "ftyp", "styp", "mdat", "sidx", "ssix", "mfra", "pdin", "prft":
		case "moov":
			described = true
			m.cleanMovie(b)
		case "meta":
			described = m.cleanMeta(b) || described
		case "moof":
			// Each fragment costs a read. A file that ends with its index is as its recorder wrote it.
			if len(m.dataTracks) == 0 && string(f.peek(s.end-12, 4)) == "mfro" {
				rest.at = s.end
			}
			m.cleanFragment(b)
		case "mpvd", "sefd": // the clip of a photo
			f.rest(b.span)
		default:
			m.cleanOther(b)
		}
	}
	if !described { // the recording was cut off, and nothing says which bytes are a track of positions
		f.fail(ErrDamaged)
	}
	return rest.at
}

// movie is a file of boxes.
type movie struct {
	*file
	whole       span               // the offsets in the boxes count from its start
	scanner     *container.Scanner // reads the tables of samples
	dataTracks  map[uint32]bool    // the ids of the tracks whose samples are overwritten
	sampleSizes map[uint32]uint32  // by track: for fragments that state none
}

// inside returns n bytes from an offset that a box states, as far as the file has them.
func (m *movie) inside(offset, n int64) span {
	if offset < 0 || n < 0 || offset > m.whole.size() {
		return span{m.whole.end, m.whole.end}
	}
	return span{m.whole.at + offset, m.whole.at + offset + min(n, m.whole.size()-offset)}
}

func (m *movie) cleanMovie(moov box) {
	end := moov.at
	for b := range m.boxes(moov.span) {
		end = b.end
		switch b.kind {
		case "mvhd", "iods", "ctab", "pssh":
		case "trak":
			m.cleanTrackBoxes(b, "mdia", "minf")
			m.cleanSamples(b)
		case "mvex":
			for trex := range m.boxes(b.span) {
				if trex.kind == "trex" {
					fields := m.peek(trex.at, 20)
					m.sampleSizes[binary.BigEndian.Uint32(fields[4:])] = binary.BigEndian.Uint32(fields[16:])
				}
			}
		case "gps ": // a dashcam lists the offsets and lengths of positions that lie between its pictures
			for list := (container.Fields{Rest: m.load(b.after(8))}); len(list.Rest) >= 8; {
				m.zeroUnread(m.inside(int64(list.Uint32()), int64(list.Uint32())))
			}
			m.free(b)
		case "cmov": // compressed
			m.fail(ErrDamaged)
		default:
			m.cleanOther(b)
		}
	}
	if moov.end-end >= 8 && string(m.peek(end+4, 4)) == "trak" {
		m.fail(ErrDamaged)
	}
}

// cleanTrackBoxes cleans the metadata of a track, also in the boxes along a path. Its other boxes say how to play it.
func (m *movie) cleanTrackBoxes(parent box, path ...string) {
	for b := range m.boxes(parent.span) {
		switch {
		case len(path) > 0 && b.kind == path[0]:
			m.cleanTrackBoxes(b, path[1:]...)
		case b.kind == "udta", b.kind == "meta", b.kind == "uuid", b.kind == "free", b.kind == "skip":
			m.cleanOther(b)
		}
	}
}

// cleanOther cleans a box that is not needed to play the file.
func (m *movie) cleanOther(b box) {
	switch id := string(m.peek(b.at, 16)); {
	case b.kind == "udta":
		m.cleanUserData(b)
	case b.kind == "meta":
		m.cleanMeta(b)
	case b.kind == "uuid" && id == xmpID:
		m.edit(cleanXMP, b.after(16))
	case b.kind != "uuid" || id != sphereID:
		m.free(b)
	}
}
