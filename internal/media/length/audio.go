package length

import (
	"bytes"
	"encoding/binary"

	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func (s *scanner) wavDuration() float64 {
	var perSecond uint32 // how many bytes of the file one second of sound takes
	for at := int64(12); at < s.Size; {
		var b [20]byte
		s.ReadFull(b[:], at)
		length := binary.LittleEndian.Uint32(b[4:])
		switch string(b[:4]) {
		case "fmt ":
			perSecond = binary.LittleEndian.Uint32(b[16:])
		case "data":
			return quotient(float64(min(int64(length), s.Size-at-8)), float64(perSecond))
		case "\x00\x00\x00\x00":
			return 0
		}
		at += 8 + int64(length) + int64(length)%2
	}
	return 0
}

// ogg returns the type and the length of an Ogg file. The last page has the number of samples.
func (s *scanner) ogg(head []byte) teleplay.Detected {
	d := teleplay.Detected{MIME: "audio/ogg"}
	perSecond := 48000.0
	if i := bytes.Index(head, []byte("\x01vorbis")); i > 0 && i+16 <= len(head) {
		perSecond = float64(binary.LittleEndian.Uint32(head[i+12:]))
	} else if i := bytes.Index(head, []byte("\x7fFLAC")); i > 0 && i+31 <= len(head) {
		perSecond = float64(binary.BigEndian.Uint32(head[i+27:]) >> 12)
	} else if bytes.Contains(head, []byte("\x80theora")) {
		return teleplay.Detected{MIME: "video/ogg"}
	} else if !bytes.Contains(head, []byte("OpusHead")) {
		return d
	}
	tail := make([]byte, min(s.Size, 4*teleplay.PartSize)) // a page of an Ogg file has at most 64 KiB
	s.ReadFull(tail, s.Size-int64(len(tail)))
	if i := bytes.LastIndex(tail, []byte("OggS")); i >= 0 && i+14 <= len(tail) {
		d.Duration = quotient(float64(binary.LittleEndian.Uint64(tail[i+6:])), perSecond)
	}
	return d
}

// flac returns the type and the length of a FLAC file. In its header the sample rate has 20 bits, and after 8 other
// bits follows the number of samples, with 36 bits.
func flac(head []byte) teleplay.Detected {
	rate, samples := binary.BigEndian.Uint32(head[18:])>>12, binary.BigEndian.Uint64(head[18:])&(1<<36-1)
	return teleplay.Detected{MIME: "audio/flac", Duration: quotient(float64(samples), float64(rate))}
}

// dsf returns the type and the length of a DSF file, whose header has the sample rate and the number of samples.
func dsf(head []byte) teleplay.Detected {
	rate, samples := binary.LittleEndian.Uint32(head[56:]), binary.LittleEndian.Uint64(head[64:])
	return teleplay.Detected{MIME: "audio/x-dsd", Duration: quotient(float64(samples), float64(rate))}
}

// soundStart returns the offset after the ID3v2 tags and the zeros with which a file may begin.
func (s *scanner) soundStart() (at int64) {
	for tag := range container.ID3v2Tags(s) {
		at = tag.End
	}
	if string(s.Head(at, s.Size, 1)) == "\x00" {
		head := s.Head(at, s.Size, teleplay.PartSize)
		at += int64(len(head) - len(bytes.TrimLeft(head, "\x00")))
	}
	return at
}

// behindID3 returns the type and the length of an MP3 or FLAC file that may begin with ID3v2 tags and zeros.
func (s *scanner) behindID3() (d teleplay.Detected) {
	at := s.soundStart()
	if head := s.Head(at, s.Size, 26); len(head) == 26 && string(head[:4]) == "fLaC" {
		return flac(head)
	}
	if d.Duration = s.mp3Duration(at); d.Duration > 0 {
		d.MIME = "audio/mpeg"
	}
	return d
}
