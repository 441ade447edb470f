package facts

import (
	"bytes"
	"cmp"
	"fmt"
	"math/bits"

	"github.com/teleplay/teleplay/internal/media/container"
)

var (
	aacRates = [16]int{96000, 88200, 64000, 48000, 44100, 32000, 24000, 22050, 16000, 12000, 11025, 8000, 7350}
	// aacChannels, dolbyChannels and dtsChannels have the channels of each numbered layout. The last two
	// count no channel for low frequencies.
	aacChannels   = [16]int{0, 1, 2, 3, 4, 5, 6, 8, 0, 0, 0, 7, 8, 24, 8}
	dolbyChannels = [8]int{2, 1, 2, 3, 3, 4, 4, 5}
	dtsChannels   = [16]int{1, 2, 2, 2, 2, 3, 3, 4, 4, 5, 6, 6, 6, 7, 8, 8}
)

// addAAC reads an AudioSpecificConfig of ISO/IEC 14496-3.
func (t *Track) addAAC(config []byte) {
	if len(config) < 2 {
		return
	}
	r := &container.BitReader{Data: config}
	rate := func() int {
		if n := r.Bits(4); n != 15 {
			return aacRates[n]
		}
		return r.Bits(24)
	}
	object := r.Bits(5)
	if object == 31 {
		object = 32 + r.Bits(6)
	}
	t.CodecString = fmt.Sprintf("mp4a.40.%d", object)
	sampleRate, layout := rate(), r.Bits(4)
	channels := aacChannels[layout]
	if object == aacHE || object == aacHEv2 { // HE-AAC doubles the rate, and its version 2 makes stereo of one channel
		sampleRate = rate()
		r.Skip(5)
	}
	if object == aacLC && layout != 0 && r.Bits(3+11) == 0x2b7 && r.Bits(5) == aacHE && r.Flag() { // an extension, which old decoders skip
		object, sampleRate = aacHE, rate()
		if r.Bits(11) == 0x548 && r.Flag() {
			object = aacHEv2
		}
	}
	if object == aacHEv2 {
		channels = 2
	}
	if layout == 0 { // a program config element lists the channels
		r.Skip(1)
		r.SkipIf(14)
		r.Skip(1 + 10)
		elements := r.Bits(4) + r.Bits(4) + r.Bits(4)
		channels = r.Bits(2)
		r.Skip(7)
		r.SkipIf(4)
		r.SkipIf(4)
		r.SkipIf(3)
		for range elements {
			channels += 1 + r.Bits(5)>>4
		}
	}
	t.Channels = cmp.Or(channels, t.Channels)
	if t.SampleRate != 2*sampleRate {
		t.SampleRate = cmp.Or(sampleRate, t.SampleRate)
	} else if object == aacLC { // only the container says that such a track is HE-AAC
		object = aacHE
	}
	t.setProfile(object)
}

// addSoundBox adds what a box in the description of an MP4 sound track says. The description itself
// often says "two channels" for all tracks.
func (t *Track) addSoundBox(kind string, content []byte, firstFrame func() []byte) {
	r := &container.BitReader{Data: content}
	switch kind {
	case "esds":
		codec, config, bitrate := decoderConfig(content)
		t.Bitrate = cmp.Or(bitrate, t.Bitrate)
		switch t.Codec = cmp.Or(codec, t.Codec); t.Codec {
		case "aac":
			t.addAAC(config)
		case "mp3":
			r.Data = firstFrame()
			if r.Bits(11) == 0x7ff {
				t.Codec = [4]string{"mp3", "mp3", "mp2", "mp1"}[r.Bits(4)&3]
				r.Skip(9)
				t.Channels = 2 - r.Bits(2)/3
			}
		case "dts":
			r.Data = firstFrame()
			if r.Bits(31) == 0x7ffe8001>>1 {
				r.At = 60
				t.Channels = dtsChannels[r.Bits(6)&15]
				r.At = 85
				t.Channels += min(1, r.Bits(2))
			}
		case "vorbis":
			_, header, _ := bytes.Cut(config, []byte("\x01vorbis"))
			t.Channels = cmp.Or(int(bigEndian(header, 4, 1)), t.Channels)
		}
	case "btrt":
		t.Bitrate = bigEndian(content, 8, 4)
	case "dac3":
		r.Skip(10)
		t.Channels = dolbyChannels[r.Bits(3)] + r.Bits(1)
	case "dec3":
		r.Skip(28)
		t.Channels = dolbyChannels[r.Bits(3)] + r.Bits(1)
		r.Skip(3)
		if r.Bits(4) > 0 { // further channels, of which some are pairs
			places := uint(r.Bits(9))
			t.Channels += bits.OnesCount(places) + bits.OnesCount(places&0x73)
		}
	case "dOps":
		t.Channels, t.SampleRate = int(bigEndian(content, 1, 1)), 48000
	case "dfLa":
		r.Skip(18 * 8)
		t.SampleRate, t.Channels, t.SampleBits = r.Bits(20), r.Bits(3)+1, r.Bits(5)+1
	case "alac":
		t.Channels, t.SampleRate = int(bigEndian(content, 13, 1)), int(bigEndian(content, 24, 4))
		t.SampleBits = int(bigEndian(content, 9, 1))
	}
}

// objectTypes has the codecs by their numbers in a box esds.
var objectTypes = map[int64]string{
	0x20: "mpeg4", 0x21: "h264",
	0x60: "mpeg2", 0x61: "mpeg2", 0x62: "mpeg2", 0x63: "mpeg2", 0x64: "mpeg2", 0x65: "mpeg2",
	0x6a: "mpeg1", 0x6c: "mjpeg", 0x6d: "png",
	0xa3: "vc1", 0x69: "mp3", 0x6b: "mp3", 0xa5: "ac3", 0xa6: "eac3", 0xa9: "dts", 0xad: "opus", 0xdd: "vorbis",
}

// decoderConfig returns the codec that the content of a box esds names, if it is not AAC, its configuration and its average bit rate.
func decoderConfig(esds []byte) (codec string, config []byte, bitrate int64) {
	// content returns what follows the tag and the length of a descriptor.
	content := func(b []byte, tag int64) []byte {
		if bigEndian(b, 0, 1) != tag {
			return nil
		}
		length := 0
		for i := 1; i < min(5, len(b)); i++ {
			length = length<<7 | int(b[i]&0x7f)
			if b[i] < 0x80 {
				return b[i+1 : min(len(b), i+1+length)]
			}
		}
		return nil
	}
	stream := content(after(esds, 4), 3)
	flags := int(bigEndian(stream, 2, 1))
	decoder := content(after(stream, 3+flags>>7*2+flags>>5&1*2), 4)
	return objectTypes[bigEndian(decoder, 0, 1)], content(after(decoder, 13), 5), bigEndian(decoder, 9, 4)
}
