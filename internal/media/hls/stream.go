package hls

import (
	"bytes"
	"encoding/binary"
	"io"
	"math"
	"slices"

	"github.com/teleplay/teleplay/internal/media/container"
)

// Stream returns one continuous MP4 that shows start at its time 0. parts has an init section, the fragment whose Start is
// start, and the later ones.
//
// The decode times of each track begin at 0, and its edit list skips only the samples before start. An edit list alone cannot
// move the times: Chromium would drop as much AAC as the list skips, however late the first sample is.
func Stream(parts io.Reader, start float64) io.Reader {
	return &stream{parts: parts, start: start + timeOffset, unread: bytes.NewReader(nil)}
}

type stream struct {
	parts  io.Reader
	start  float64 // in the times of fragments
	unread io.Reader

	tracks tracks   // nil until the init section is read
	moov   []byte   // its content, until the first moof is read
	shifts []uint64 // the ticks by which each track becomes earlier
}

func (s *stream) Read(b []byte) (int, error) {
	for {
		n, err := s.unread.Read(b)
		if err != io.EOF {
			return n, err
		} else if n > 0 {
			return n, nil
		}
		if err := s.next(); err != nil {
			return 0, err
		}
	}
}

// next fills unread. The box ftyp comes alone, so that a response can begin before its first fragment is complete.
func (s *stream) next() error {
	if s.tracks == nil {
		init, t, err := readInit(s.parts)
		if err == nil && t == nil {
			err = errBadBox
		}
		s.tracks, s.moov = t, container.FindIn(init, "moov")
		s.unread = bytes.NewReader(box("ftyp", container.FindIn(init, "ftyp")))
		return err
	}
	header, size, moof, err := readMoof(s.parts, s.tracks)
	if err != nil {
		return err
	}
	var moov []byte
	if s.shifts == nil {
		moov = s.begin(moof)
	}
	for kind, traf := range container.BoxesIn(container.FindIn(header, "moof")) {
		if kind == "traf" {
			s.shift(traf)
		}
	}
	s.unread = io.MultiReader(bytes.NewReader(append(moov, header...)), &payload{s.parts, size})
	return nil
}

// begin sets the shifts, and returns the box moov with an edit list for each track.
func (s *stream) begin(first moofSamples) []byte {
	var moov []byte
	for kind, content := range container.BoxesIn(s.moov) {
		if kind == "trak" {
			i := len(s.shifts)
			start := math.Round(s.start * s.tracks[i])
			shift := start
			if span := [...]span{first.picture, first.sound}[i]; span.samples > 0 {
				shift = max(min(start, math.Round((span.decodeStart+timeOffset)*s.tracks[i])), 0)
			}
			s.shifts, content = append(s.shifts, uint64(shift)), withEditList(content, uint64(start-shift))
		}
		moov = append(moov, box(kind, content)...)
	}
	return box("moov", moov)
}

// shift changes the decode time in a traf box that readMoof has accepted.
func (s *stream) shift(traf []byte) {
	shift := s.shifts[binary.BigEndian.Uint32(container.FindIn(traf, "tfhd")[4:])-1]
	tfdt := container.FindIn(traf, "tfdt")
	old := container.Fields{Rest: tfdt}
	ticks := old.Time(old.Uint32())
	later := binary.BigEndian.AppendUint64(nil, ticks-min(ticks, shift))
	field := tfdt[4 : len(tfdt)-len(old.Rest)] // it has 4 or 8 bytes
	copy(field, later[8-len(field):])
}

// withEditList returns the content of a trak box that is shown from so many ticks on.
func withEditList(trak []byte, ticks uint64) []byte {
	elst := []byte{1, 0, 0, 0, 0, 0, 0, 1}        // version 1, with one edit
	elst = binary.BigEndian.AppendUint64(elst, 0) // which lasts to the end
	elst = binary.BigEndian.AppendUint64(elst, ticks)
	elst = append(elst, 0, 1, 0, 0) // at normal speed
	var edited []byte
	for kind, content := range container.BoxesIn(trak) {
		if kind == "mdia" {
			edited = append(edited, box("edts", box("elst", elst))...)
		}
		edited = append(edited, box(kind, content)...)
	}
	return edited
}

func box(kind string, content []byte) []byte {
	return slices.Concat(binary.BigEndian.AppendUint32(nil, uint32(8+len(content))), []byte(kind), content)
}
