package hls

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"io"
	"math"
	"slices"

	"github.com/teleplay/teleplay/internal/media/container"
)

// These numbers are those of ISO/IEC 13818-1, or the usual ones of ffmpeg.
const (
	packetSize, packetRoom = 188, 184 // bytes, with and without the header
	counterRange           = 16       // of the continuity counter
	clockRate              = 90000    // ticks a second
	programPID, picturePID = 0x1000, 0x100
	// clockLead is the time by which a frame arrives before it is decoded.
	clockLead = clockRate / 2
)

// TS returns fragment n as MPEG-TS with the same frames and times, and its size. init and fragment are what a Sink got.
// It reads the fragment once to learn the size, and again while the result is read. It holds one frame in memory.
//
// A player can begin with any fragment: each has the tables first, and then a keyframe with its parameter sets. The
// continuity counters also fit across fragments, whichever run made them: each track has a multiple of 16 packets in a
// fragment, and the tables have one packet each, which counts the fragments.
func (*timeline) TS(n int, init []byte, fragment *io.SectionReader) (_ io.Reader, size int64, err error) {
	_, t, err := readInit(bytes.NewReader(init))
	if err != nil {
		return nil, 0, err
	}
	codecs, err := readCodecs(init)
	if err != nil {
		return nil, 0, err
	}
	first, second := newTSReader(n, t, codecs, fragment), newTSReader(n, t, codecs, fragment)
	if _, err := io.Copy(io.Discard, first); err != nil {
		return nil, 0, err
	}
	packets := 2 // the tables
	for i, s := range first.streams {
		second.streams[i].missing = (counterRange - s.packets%counterRange) % counterRange
		packets += s.packets + min(second.streams[i].missing, s.splittable)
	}
	return second, int64(packets) * packetSize, nil
}

// tsReader reads the moofs of a fragment as MPEG-TS.
type tsReader struct {
	fragment *io.SectionReader
	tracks   tracks
	codecs   []codec
	streams  []packetStream

	start, end int64    // of the current moof in the fragment
	samples    []sample // those of the moof that have not been read, in the order of decoding
	unread     bytes.Buffer
	raw, pes   []byte // the last sample and its PES packet, whose memory is used again
}

func newTSReader(n int, t tracks, codecs []codec, fragment *io.SectionReader) *tsReader {
	r := &tsReader{fragment: fragment, tracks: t, codecs: codecs}
	program := []byte{0xe0 | picturePID>>8, picturePID & 0xff, 0xf0, 0} // the first track's packets have the clock
	for i, c := range codecs {
		r.streams = append(r.streams, packetStream{pid: picturePID + i})
		program = append(program, c.streamType, 0xe0|picturePID>>8, byte(picturePID+i), 0xf0, byte(len(c.descriptor)))
		program = append(program, c.descriptor...)
	}
	(&packetStream{pid: 0, packets: n}).writeTable(&r.unread, 0, []byte{0, 1, 0xe0 | programPID>>8, programPID & 0xff})
	(&packetStream{pid: programPID, packets: n}).writeTable(&r.unread, 2, program)
	return r
}

// Read fills b, so that small frames do not become small writes to the network.
func (r *tsReader) Read(b []byte) (int, error) {
	for r.unread.Len() < len(b) && (len(r.samples) > 0 || r.end < r.fragment.Size()) {
		next := r.nextSample
		if len(r.samples) == 0 {
			next = r.nextMoof
		}
		if err := next(); err == io.EOF {
			return 0, io.ErrUnexpectedEOF
		} else if err != nil {
			return 0, err
		}
	}
	return r.unread.Read(b)
}

func (r *tsReader) nextMoof() error {
	header, size, _, err := readMoof(io.NewSectionReader(r.fragment, r.end, r.fragment.Size()-r.end), r.tracks)
	if err != nil {
		return err
	}
	var total int64
	err = eachSample(container.FindIn(header, "moof"), r.tracks, func(s sample) {
		total += s.size
		if s.size > 0 {
			r.samples = append(r.samples, s)
		}
	})
	r.start, r.end = r.end, r.end+int64(len(header))+size
	if err != nil || total > size || r.end > r.fragment.Size() {
		return errBadBox
	}
	if len(r.samples) > 0 { // the first sample is the keyframe, and it stays first
		slices.SortStableFunc(r.samples[1:], func(a, b sample) int { return cmp.Compare(r.ticks(a.track, a.decoded), r.ticks(b.track, b.decoded)) })
	}
	return nil
}

// ticks converts a time of a track.
func (r *tsReader) ticks(track int, time int64) int64 {
	return int64(math.Round(float64(time) * clockRate / r.tracks[track]))
}

// nextSample writes a sample as one PES packet. It leaves out a sample of a damaged film that does not fit into one.
func (r *tsReader) nextSample() error {
	s := r.samples[0]
	r.samples, r.raw = r.samples[1:], slices.Grow(r.raw[:0], int(s.size))[:s.size]
	if _, err := r.fragment.ReadAt(r.raw, r.start+s.offset); err != nil {
		return err
	}
	c, stream, shown, decoded := r.codecs[s.track], &r.streams[s.track], r.ticks(s.track, s.shown), r.ticks(s.track, s.decoded)
	r.pes = append(r.pes[:0], 0, 0, 1, c.streamID, 0, 0, 0x84)
	if shown == decoded {
		r.pes = appendTime(append(r.pes, 0x80, 5), 2, shown)
	} else {
		r.pes = appendTime(appendTime(append(r.pes, 0xc0, 10), 3, shown), 1, decoded)
	}
	header, key := len(r.pes), s.key || stream.packets == 0
	r.pes = c.appendFrame(r.pes, r.raw, key)
	var field []byte
	if s.track == 0 {
		field = clockField(max(decoded-clockLead, 0), key)
	}
	switch length := len(r.pes) - 6; {
	case len(r.pes) == header:
		return nil
	case c.streamID == pictureStream: // its packet needs no length
	case length > math.MaxUint16:
		return nil
	default:
		binary.BigEndian.PutUint16(r.pes[4:], uint16(length))
	}
	stream.writePES(&r.unread, field, r.pes, header)
	return nil
}

// appendTime appends the lowest 33 bits of a time, which begin again after 26 hours.
func appendTime(b []byte, kind byte, t int64) []byte {
	return append(b, kind<<4|byte(t>>29)&0x0e|1, byte(t>>22), byte(t>>14)|1, byte(t>>7), byte(t<<1)|1)
}

// clockField returns an adaptation field with the program's clock.
func clockField(t int64, key bool) []byte {
	field := []byte{0x10, byte(t >> 25), byte(t >> 17), byte(t >> 9), byte(t >> 1), byte(t<<7) | 0x7e, 0}
	if key {
		field[0] |= 0x40
	}
	return field
}

// packetStream writes the packets of one PID.
type packetStream struct {
	pid        int
	packets    int // that have been written
	missing    int // so many more packets than necessary are still to be written
	splittable int // so many more packets could have been written
}

var stuffing = bytes.Repeat([]byte{0xff}, packetRoom)

// writePES writes a PES packet whose header has so many bytes. field is the adaptation field of its first packet.
func (s *packetStream) writePES(out *bytes.Buffer, field, pes []byte, header int) {
	for ; len(pes) > 0; field, header = nil, 0 {
		n := min(len(pes), packetRoom)
		if field != nil {
			n = min(n, packetRoom-1-len(field))
		}
		// Only a packet with data counts. So the last bytes of this one become the missing packets, one byte each.
		split := min((n-header)/2, s.missing)
		s.missing, s.splittable = s.missing-split, s.splittable+(n-header)/2
		s.write(out, header > 0, field, pes[:n-split])
		for i := n - split; i < n; i++ {
			s.write(out, false, nil, pes[i:i+1])
		}
		pes = pes[n:]
	}
}

// writeTable writes a table of program 1 as one packet.
func (s *packetStream) writeTable(out *bytes.Buffer, id byte, content []byte) {
	table := append([]byte{id, 0xb0, byte(len(content) + 9), 0, 1, 0xc1, 0, 0}, content...)
	crc := checksum(math.MaxUint32, table)
	s.write(out, true, nil, slices.Concat([]byte{0}, binary.BigEndian.AppendUint32(table, crc), stuffing)[:packetRoom])
}

// checksum continues the CRC of MPEG-TS and Ogg. Package crc32 has only the other order of bits.
func checksum(crc uint32, data []byte) uint32 {
	for _, b := range data {
		crc ^= uint32(b) << 24
		for range 8 {
			crc = crc<<1 ^ crc>>31*0x04c11db7
		}
	}
	return crc
}

// write writes one packet. Its adaptation field fills the room that data leaves.
func (s *packetStream) write(out *bytes.Buffer, first bool, field, data []byte) {
	out.Grow(packetSize)
	b := append(out.AvailableBuffer(), 0x47, byte(s.pid>>8), byte(s.pid), 0x10|byte(s.packets%counterRange))
	s.packets++
	if first {
		b[1] |= 0x40
	}
	if room := packetRoom - len(data); room > 0 {
		b[3] |= 0x20
		if field == nil && room > 1 {
			field = []byte{0} // no flags
		}
		b = append(append(append(b, byte(room-1)), field...), stuffing[:room-1-len(field)]...)
	}
	out.Write(append(b, data...))
}
