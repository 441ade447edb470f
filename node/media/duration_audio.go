package media

import (
	"bytes"
	"encoding/binary"

	"github.com/teleplay/teleplay"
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

// Bit rates in kbit/s and sample rates in Hz, by the numbers in the header of an MP3 frame.
var (
	mp3BitRates    = [16]float64{0, 32, 40, 48, 56, 64, 80, 96, 112, 128, 160, 192, 224, 256, 320}
	mp3LowBitRates = [16]float64{0, 8, 16, 24, 32, 40, 48, 56, 64, 80, 96, 112, 128, 144, 160}
	mp3SampleRates = [4]float64{44100, 48000, 32000}
)

// mp3Duration returns the duration of an MP3 file in seconds, or 0 if the file is no MP3. The first frame
// has the number of all frames if their sizes differ. Otherwise the length follows from the bit rate.
func (s *scanner) mp3Duration() float64 {
	var b [64]byte
	s.ReadFull(b[:10], 0)
	at := int64(0)
	if string(b[:3]) == "ID3" { // a tag before the first frame, whose length has 7 bits in each byte
		at = 10 + int64(b[6])<<21 + int64(b[7])<<14 + int64(b[8])<<7 + int64(b[9])
	}
	if s.ReadFull(b[:], at) < len(b) || b[0] != 0xff || b[1]&0xe6 != 0xe2 { // 11 bits of a frame are always set, then follow the version and layer 3
		return 0
	}
	version, bitRates, sampleRate, perFrame := b[1]>>3&3, &mp3BitRates, mp3SampleRates[b[2]>>2&3], 1152.0
	if version != 3 { // MPEG 2 has half the sample rates, and MPEG 2.5 a quarter
		bitRates, perFrame, sampleRate = &mp3LowBitRates, 576, sampleRate/2
		if version == 0 {
			sampleRate /= 2
		}
	}
	for _, name := range []string{"Xing", "Info"} {
		if i := bytes.Index(b[:], []byte(name)); i > 0 && i+12 <= len(b) && b[i+7]&1 != 0 {
			return quotient(float64(binary.BigEndian.Uint32(b[i+8:]))*perFrame, sampleRate)
		}
	}
	return quotient(float64(s.Size-at)*8, bitRates[b[2]>>4]*1000)
}
