package length

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"fmt"
	"io"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// ReadSong is facts.ReadOrProbe for an audio file. The headers that have the length of MP3, FLAC, WAV, Opus and Vorbis also
// describe the track, so these need no ffprobe.
func ReadSong(ctx context.Context, r io.ReaderAt, file teleplay.File, p facts.Prober, background bool) (facts.Facts, error) {
	s := newScanner(r, file.Size)
	container, seconds, t := s.song()
	if s.Err != nil {
		return facts.Facts{}, s.Err
	}
	isPlausible := t.Channels > 0 && t.Channels <= 64 && t.SampleRate > 0 && t.SampleRate <= 1<<23 && t.SampleBits <= 64
	if t.Codec != "" && seconds >= 0.001 && isPlausible {
		return facts.Facts{Container: container, Duration: seconds, Bitrate: bitrate(file.Size, seconds), Streams: 1, Audio: []facts.Track{t}}, nil
	}
	return facts.ReadOrProbe(ctx, r, file, p, background)
}

func bitrate(size int64, seconds float64) int64 {
	if seconds <= 0 || size <= 0 {
		return 0
	}
	return int64(float64(size) * 8 / seconds)
}

// song returns a track without a codec for other formats.
func (s *scanner) song() (container string, seconds float64, t facts.Track) {
	at, head := s.soundStart(), make([]byte, 512)
	s.ReadFull(head, at)
	switch string(head[:4]) {
	case "fLaC":
		seconds, t = flac(head).Duration, flacTrack(head)
		t.Bitrate = bitrate(s.Size-s.flacFrames(at), seconds)
		return "flac", seconds, t
	case "OggS":
		return "ogg", s.ogg(head).Duration, oggTrack(head)
	case "RIFF":
		return "wav", s.wavDuration(), s.wavTrack()
	}
	first := s.mp3Frame(at)
	second := s.mp3Frame(at + first.size()) // the first one may have no sound, and only count the others
	if first.perSecond == 0 || second.perSecond == 0 || second.seconds != first.seconds {
		return "", 0, t
	}
	seconds = s.mp3Duration(at)
	t = facts.Track{Codec: "mp3", SampleRate: second.sampleRate, Channels: 2 - int(second.head[3]>>6)/3, Bitrate: int64(8 * second.perSecond)}
	if bytes.Contains(first.head[:], []byte("Xing")) || bytes.Contains(first.head[:], []byte("VBRI")) { // the frames differ in size
		t.Bitrate = bitrate(s.Size-at, seconds)
	}
	return "mp3", seconds, t
}

// flacTrack reads 20 bits for the sample rate, 3 for the channels and 5 for the size of a sample.
func flacTrack(head []byte) facts.Track {
	n := binary.BigEndian.Uint32(head[18:])
	return facts.Track{Codec: "flac", SampleRate: int(n >> 12), Channels: int(n>>9&7) + 1, SampleBits: int(n>>4&31) + 1}
}

// flacFrames returns the offset after the blocks with tags and covers, or the size of the file if it is unknown.
func (s *scanner) flacFrames(at int64) int64 {
	var header [4]byte
	for at += 4; s.ReadFull(header[:], at) == len(header); {
		at += 4 + int64(binary.BigEndian.Uint32(header[:])&0xffffff)
		if header[0]&0x80 != 0 {
			return at
		}
	}
	return s.Size
}

// oggTrack reads the first packet, which follows a page header of 28 bytes.
func oggTrack(head []byte) facts.Track {
	switch packet := head[28:]; {
	case bytes.HasPrefix(packet, []byte("OpusHead")):
		return facts.Track{Codec: "opus", Channels: int(packet[9]), SampleRate: 48000}
	case bytes.HasPrefix(packet, []byte("\x01vorbis")):
		return facts.Track{Codec: "vorbis", Channels: int(packet[11]), SampleRate: int(binary.LittleEndian.Uint32(packet[12:]))}
	case bytes.HasPrefix(packet, []byte("\x7fFLAC")):
		return flacTrack(packet[9:])
	}
	return facts.Track{}
}

// wavTrack knows only samples that are not compressed.
func (s *scanner) wavTrack() (t facts.Track) {
	const integers, floats, extensible = 1, 3, 0xfffe
	var b [34]byte
	le := binary.LittleEndian
	for at := int64(12); string(b[:4]) != "fmt "; at += 8 + (int64(le.Uint32(b[4:]))+1)&^1 {
		if s.ReadFull(b[:], at) < len(b) {
			return t
		}
	}
	format, bits := le.Uint16(b[8:]), le.Uint16(b[22:])
	if format == extensible {
		format, bits = le.Uint16(b[32:]), cmp.Or(le.Uint16(b[26:]), bits)
	}
	if format == integers || format == floats {
		t = facts.Track{Codec: "pcm", Channels: int(le.Uint16(b[10:])), SampleRate: int(le.Uint32(b[12:])), SampleBits: int(bits)}
		t.PCM = fmt.Sprintf("pcm_%s%dle", map[uint16]string{integers: "s", floats: "f"}[format], le.Uint16(b[22:]))
		if bits == 8 {
			t.PCM = "pcm_u8"
		}
		t.Bitrate = 8 * int64(le.Uint32(b[16:]))
	}
	return t
}
