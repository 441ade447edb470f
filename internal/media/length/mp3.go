package length

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"io"
)

// Bit rates in kbit/s and sample rates in Hz, by the numbers in the header of an MP3 frame.
var (
	mp3BitRates    = [16]float64{0, 32, 40, 48, 56, 64, 80, 96, 112, 128, 160, 192, 224, 256, 320}
	mp3LowBitRates = [16]float64{0, 8, 16, 24, 32, 40, 48, 56, 64, 80, 96, 112, 128, 144, 160}
	mp3SampleRates = [4]float64{44100, 48000, 32000}
)

// mp3Frame is the beginning of a frame of an MP3 file.
type mp3Frame struct {
	head               [64]byte
	sampleRate         int
	seconds, perSecond float64 // its length, and how many bytes a second takes; 0 = this is no frame
}

func (s *scanner) mp3Frame(at int64) (f mp3Frame) {
	b := f.head[:]
	if s.ReadFull(b, at) < len(b) || b[0] != 0xff || b[1]&0xe6 != 0xe2 { // 11 bits of a frame are always set, then follow the version and layer 3
		return mp3Frame{}
	}
	version, bitRates, sampleRate, samples := b[1]>>3&3, &mp3BitRates, mp3SampleRates[b[2]>>2&3], 1152.0
	if version != 3 { // MPEG 2 has half the sample rates, and MPEG 2.5 a quarter
		bitRates, samples, sampleRate = &mp3LowBitRates, 576, sampleRate/2
		if version == 0 {
			sampleRate /= 2
		}
	}
	f.sampleRate = int(sampleRate)
	f.seconds, f.perSecond = quotient(samples, sampleRate), bitRates[b[2]>>4]*1000/8
	return f
}

func (f mp3Frame) size() int64 { return int64(f.seconds*f.perSecond+1e-6) + int64(f.head[2]>>1&1) }

// lengthOf returns the length of as many frames as the number at an offset of f says.
func (f mp3Frame) lengthOf(at int) float64 {
	return quotient(float64(binary.BigEndian.Uint32(f.head[at:]))*f.seconds, 1)
}

// vbriDuration returns 0 if the header describes a much longer or shorter sound than size bytes: the file was cut or joined.
func (f mp3Frame) vbriDuration(size int64) float64 {
	stated := int64(binary.BigEndian.Uint32(f.head[46:]))
	if string(f.head[36:40]) != "VBRI" || (stated != 0 && max(stated-size, size-stated) > size/10) {
		return 0
	}
	return f.lengthOf(50)
}

// FromVBRI returns the length in seconds that the VBRI header of an MP3 file states. It returns 0 for other
// files, and if a read fails.
func FromVBRI(r io.ReaderAt, size int64) float64 {
	s := newScanner(r, size)
	at := s.soundStart()
	return s.mp3Frame(at).vbriDuration(size - at)
}

// mp3Duration returns the duration in seconds of the MP3 frames from an offset on, or 0 if there are none. The first
// frame has the number of all frames if their sizes differ. Otherwise the length follows from the bit rate.
func (s *scanner) mp3Duration(at int64) float64 {
	f := s.mp3Frame(at)
	if f.seconds == 0 {
		at = s.firstWholeFrame(at)
		f = s.mp3Frame(at)
	}
	for _, name := range []string{"Xing", "Info"} {
		if i := bytes.Index(f.head[:], []byte(name)); i > 0 && i+12 <= len(f.head) && f.head[i+7]&1 != 0 {
			return f.lengthOf(i + 8)
		}
	}
	return cmp.Or(f.vbriDuration(s.Size-at), quotient(float64(s.Size-at), f.perSecond))
}

// firstWholeFrame returns where the frames of a recording begin that was cut inside a frame, or the size of the file.
func (s *scanner) firstWholeFrame(from int64) int64 {
	const largestFrame, inARow = 1441, 4 // other files have a few bytes that look like a frame
	for start := from; start <= from+largestFrame; start++ {
		for at, n := start, 1; ; n++ {
			f := s.mp3Frame(at)
			at += f.size()
			if f.seconds == 0 || f.perSecond == 0 {
				break
			} else if n == inARow {
				return start
			}
		}
	}
	return s.Size
}
