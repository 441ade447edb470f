package hls

import (
	"encoding/binary"
	"errors"
	"io"
	"iter"
)

// largestHeader limits a box that is read into memory. An hour of sound in one fragment needs 1.4 MB.
const largestHeader = 16 << 20

var errBadBox = errors.New("ffmpeg has written an invalid MP4 box")

// errLongFragment means that a moof box has no size. ffmpeg cannot go back in a pipe to write the size of a box above
// 32 KiB. That takes about a minute without a keyframe, as when the sound continues after the picture.
var errLongFragment = errors.New("ffmpeg has written a fragment without a size")

// readBoxHeader returns the header of the next box, and the size of its content. The error is io.EOF only before a box.
func readBoxHeader(r io.Reader) (header []byte, size int64, err error) {
	header = make([]byte, 8)
	if _, err := io.ReadFull(r, header); err != nil {
		return nil, 0, err
	}
	if string(header) == "\x00\x00\x00\x00moof" {
		return nil, 0, errLongFragment
	}
	if size = int64(binary.BigEndian.Uint32(header)) - 8; size < 0 {
		return nil, 0, errBadBox
	}
	return header, size, nil
}

// readBox returns the next box with its header. It must be of this kind.
func readBox(r io.Reader, kind string) ([]byte, error) {
	header, size, err := readBoxHeader(r)
	if err != nil {
		return nil, err
	}
	if string(header[4:]) != kind || size > largestHeader {
		return nil, errBadBox
	}
	content, err := io.ReadAll(&payload{r, size})
	return append(header, content...), err
}

// payload reads the next bytes of r, and fails if r ends before them.
type payload struct {
	r    io.Reader
	left int64
}

func (p *payload) Read(b []byte) (int, error) {
	if p.left == 0 {
		return 0, io.EOF
	}
	n, err := p.r.Read(b[:min(int64(len(b)), p.left)])
	if p.left -= int64(n); err == io.EOF && p.left > 0 {
		err = io.ErrUnexpectedEOF
	}
	return n, err
}

// boxes yields the kind and the content of each box in b, up to the first one that does not fit.
func boxes(b []byte) iter.Seq2[string, []byte] {
	return func(yield func(string, []byte) bool) {
		for len(b) >= 8 {
			size := int64(binary.BigEndian.Uint32(b))
			if size < 8 || size > int64(len(b)) || !yield(string(b[4:8]), b[8:size]) {
				return
			}
			b = b[size:]
		}
	}
}

// find returns the content of the first box at a path below b, or nil.
func find(b []byte, path ...string) []byte {
	if len(path) == 0 {
		return b
	}
	for kind, content := range boxes(b) {
		if kind == path[0] {
			return find(content, path[1:]...)
		}
	}
	return nil
}

// fields reads the numbers in a box. After its end they are 0, and short is set.
type fields struct {
	b     []byte
	short bool
}

func (f *fields) bytes(n int) (b []byte) {
	if n < 0 || n > len(f.b) {
		f.short = true
		return nil
	}
	b, f.b = f.b[:n], f.b[n:]
	return b
}

// number reads a number of up to four bytes.
func (f *fields) number(size int) (n int) {
	for _, b := range f.bytes(size) {
		n = n<<8 | int(b)
	}
	return n
}

func (f *fields) uint32() uint32 { return uint32(f.number(4)) }

// optional reads a number that is there if flags has the flag.
func (f *fields) optional(flags, flag, otherwise uint32) uint32 {
	if flags&flag == 0 {
		return otherwise
	}
	return f.uint32()
}

// time reads a time, which has 64 bits in version 1 of a box.
func (f *fields) time(versionAndFlags uint32) uint64 {
	high := f.optional(versionAndFlags, 1<<24, 0)
	return uint64(high)<<32 | uint64(f.uint32())
}

// tracks has the rate of each track's clock, in ticks a second. The picture comes first and has the id 1. The sound,
// if there is one, has the id 2.
type tracks []float64

// readInit reads the init segment.
func readInit(r io.Reader) ([]byte, tracks, error) {
	init, err := readBox(r, "ftyp")
	if err != nil {
		return nil, nil, err
	}
	moov, err := readBox(r, "moov")
	if err != nil {
		return nil, nil, err
	}
	var t tracks
	for kind, trak := range boxes(moov[8:]) {
		if kind != "trak" {
			continue
		}
		if t = append(t, timescale(trak)); t[len(t)-1] == 0 || len(t) > 2 {
			return nil, nil, errBadBox
		}
	}
	return append(init, moov...), t, nil
}

func timescale(trak []byte) float64 {
	mdhd := fields{b: find(trak, "mdia", "mdhd")}
	version := mdhd.uint32()
	mdhd.time(version) // of the creation
	mdhd.time(version) // of the last change
	return float64(mdhd.uint32())
}

// fragment describes the samples of a moof box.
type fragment struct{ picture, sound span }

// span describes the samples of one track in a fragment, in film time.
type span struct {
	samples                int
	start, lastShown       float64 // when the first sample is shown, and the one that is shown last
	decodeStart, decodeEnd float64
	longest                float64 // the duration of the longest sample
}

// readFragment reads a moof box and the header of its mdat box. It returns these bytes, and the number of those that follow.
func readFragment(r io.Reader, t tracks) (header []byte, size int64, f fragment, err error) {
	moof, err := readBox(r, "moof")
	if err != nil {
		return nil, 0, f, err
	}
	mdat, size, err := readBoxHeader(r)
	if err == io.EOF || err == nil && string(mdat[4:]) != "mdat" {
		err = errBadBox
	}
	if err != nil {
		return nil, 0, f, err
	}
	if err := eachSample(moof[8:], t, func(s sample) { [...]*span{&f.picture, &f.sound}[s.track].add(s, t[s.track]) }); err != nil {
		return nil, 0, f, err
	}
	return append(moof, mdat...), size, f, nil
}

func (s *span) add(one sample, scale float64) {
	seconds := func(ticks int64) float64 { return float64(ticks)/scale - timeOffset }
	if s.samples++; s.samples == 1 {
		s.start, s.lastShown, s.decodeStart = seconds(one.shown), seconds(one.shown), seconds(one.decoded)
	}
	s.lastShown, s.decodeEnd = max(s.lastShown, seconds(one.shown)), seconds(one.decoded+one.duration)
	s.longest = max(s.longest, float64(one.duration)/scale)
}

// sample is a frame of the picture or of the sound.
type sample struct {
	track                    int   // 0 = the picture, 1 = the sound
	decoded, shown, duration int64 // in the track's ticks
	offset, size             int64 // of its bytes; the offset counts from the moof box
	key                      bool
}

// mostSamples limits the work for a box whose samples need no bytes in it. Ten hours of AAC have fewer.
const mostSamples = 2 << 20

// eachSample calls do for the samples in the content of a moof box. The flags are those of ISO/IEC 14496-12, 8.8.7 and 8.8.8.
func eachSample(moof []byte, t tracks, do func(sample)) error {
	samples := 0
	for kind, traf := range boxes(moof) {
		if kind != "traf" {
			continue
		}
		tfhd, tfdt := fields{b: find(traf, "tfhd")}, fields{b: find(traf, "tfdt")}
		flags, id := tfhd.uint32(), tfhd.uint32()
		tfhd.optional(flags, 0x1, 0) // the two halves of the base offset
		tfhd.optional(flags, 0x1, 0)
		tfhd.optional(flags, 0x2, 0) // the sample description
		usualDuration, usualSize, usualFlags := tfhd.optional(flags, 0x8, 0), tfhd.optional(flags, 0x10, 0), tfhd.optional(flags, 0x20, 0)
		s := sample{track: int(id) - 1, decoded: int64(tfdt.time(tfdt.uint32()))}
		if tfhd.short || tfdt.short || id < 1 || int64(id) > int64(len(t)) {
			return errBadBox
		}
		for kind, content := range boxes(traf) {
			if kind != "trun" {
				continue
			}
			trun := fields{b: content}
			flags, count := trun.uint32(), trun.uint32()
			s.offset = int64(trun.optional(flags, 0x1, uint32(s.offset)))
			sampleFlags := trun.optional(flags, 0x4, usualFlags) // of the first sample
			for range count {
				s.duration, s.size = int64(trun.optional(flags, 0x100, usualDuration)), int64(trun.optional(flags, 0x200, usualSize))
				s.key = trun.optional(flags, 0x400, sampleFlags)&0x10000 == 0
				s.shown = s.decoded + int64(int32(trun.optional(flags, 0x800, 0)))
				if samples++; trun.short || samples > mostSamples {
					return errBadBox
				}
				do(s)
				s.decoded, s.offset, sampleFlags = s.decoded+s.duration, s.offset+s.size, usualFlags
			}
		}
	}
	return nil
}
