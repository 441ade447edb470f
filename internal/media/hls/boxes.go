package hls

import (
	"errors"
	"io"

	"github.com/teleplay/teleplay/internal/media/container"
)

// largestHeader limits a box that is read into memory. An hour of sound in one moof needs 1.4 MB.
const largestHeader = 16 << 20

var errBadBox = errors.New("ffmpeg has written an invalid MP4 box")

// errLongMoof means that a moof box has no size. ffmpeg cannot go back in a pipe to write the size of a box above
// 32 KiB. That takes about a minute without a keyframe, as when the sound continues after the picture.
var errLongMoof = errors.New("ffmpeg has written a fragment without a size")

// readBoxHeader returns the header of the next box, and the size of its content. The error is io.EOF only before a box.
func readBoxHeader(r io.Reader) (header []byte, size int64, err error) {
	header = make([]byte, 8)
	if _, err := io.ReadFull(r, header); err != nil {
		return nil, 0, err
	}
	if string(header) == "\x00\x00\x00\x00moof" {
		return nil, 0, errLongMoof
	}
	_, headerLength, length := container.BoxHeader(header)
	if length < headerLength {
		return nil, 0, errBadBox
	}
	return header, length - headerLength, nil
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

// tracks has the rate of each track's clock, in ticks a second. The picture comes first and has the id 1. The sound,
// if there is one, has the id 2.
type tracks []float64

// readInit reads the init section.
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
	for kind, trak := range container.BoxesIn(moov[8:]) {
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
	mdhd := container.Fields{Rest: container.FindIn(trak, "mdia", "mdhd")}
	version := mdhd.Uint32()
	mdhd.Time(version) // of the creation
	mdhd.Time(version) // of the last change
	return float64(mdhd.Uint32())
}

// moofSamples describes the samples of a moof.
type moofSamples struct{ picture, sound span }

// span describes the samples of one track in a moof, in film time.
type span struct {
	samples                int
	start, lastShown       float64 // when the first sample is shown, and the one that is shown last
	decodeStart, decodeEnd float64
	longest                float64 // the duration of the longest sample
}

// readMoof reads a moof box and the header of its mdat box. It returns these bytes, and the number of those that follow.
func readMoof(r io.Reader, t tracks) (header []byte, size int64, m moofSamples, err error) {
	moof, err := readBox(r, "moof")
	if err != nil {
		return nil, 0, m, err
	}
	mdat, size, err := readBoxHeader(r)
	if err == io.EOF || (err == nil && string(mdat[4:]) != "mdat") {
		err = errBadBox
	}
	if err != nil {
		return nil, 0, m, err
	}
	if err := eachSample(moof[8:], t, func(s sample) { [...]*span{&m.picture, &m.sound}[s.track].add(s, t[s.track]) }); err != nil {
		return nil, 0, m, err
	}
	return append(moof, mdat...), size, m, nil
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

// eachSample calls do for the samples in the content of a moof box.
func eachSample(moof []byte, t tracks, do func(sample)) error {
	const noKeyframe = 0x10000 // a flag of a sample
	samples := 0
	for kind, traf := range container.BoxesIn(moof) {
		if kind != "traf" {
			continue
		}
		var header container.TrackHeader
		complete := header.Read(container.FindIn(traf, "tfhd"))
		tfdt := container.Fields{Rest: container.FindIn(traf, "tfdt")}
		s := sample{track: int(header.Track) - 1, decoded: int64(tfdt.Time(tfdt.Uint32()))}
		if !complete || tfdt.Short || header.Track < 1 || int64(header.Track) > int64(len(t)) {
			return errBadBox
		}
		for kind, content := range container.BoxesIn(traf) {
			if kind != "trun" {
				continue
			}
			list := header.Samples(content, uint32(s.offset))
			s.offset = int64(list.Offset)
			for range list.Count {
				next, complete := list.Next()
				samples++
				if !complete || samples > mostSamples {
					return errBadBox
				}
				s.duration, s.size = next.Duration, next.Size
				s.shown, s.key = s.decoded+next.Delay, next.Flags&noKeyframe == 0
				do(s)
				s.decoded, s.offset = s.decoded+s.duration, s.offset+s.size
			}
		}
	}
	return nil
}
