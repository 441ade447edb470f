package hls

import (
	"slices"

	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/teleplay"
)

var errNotInTS = teleplay.Fail(ErrNoVersion, "", "MPEG-TS cannot hold the film's own picture or sound, so they must be converted. Choose a lower quality.")

// codec says how MPEG-TS holds the samples of a track.
type codec struct {
	streamType, streamID byte
	descriptor           string
	// appendFrame appends a sample in the form that a decoder reads without the init section, or nothing if it has none.
	appendFrame func(b, sample []byte, key bool) []byte
}

const (
	pictureStream, soundStream, privateStream = 0xe0, 0xc0, 0xbd
	// registration begins a descriptor that names a format with four letters.
	registration = "\x05\x04"
	startCode    = "\x00\x00\x00\x01"
	// A sample entry has so many bytes before its boxes.
	pictureEntrySize, soundEntrySize = 78, 28
)

func appendUnchanged(b, sample []byte, _ bool) []byte { return append(b, sample...) }

// readCodecs returns the codec of each track of an init section.
func readCodecs(init []byte) (codecs []codec, _ error) {
	for kind, trak := range container.BoxesIn(container.FindIn(init, "moov")) {
		if kind != "trak" {
			continue
		}
		stsd := container.Fields{Rest: container.FindIn(trak, "mdia", "minf", "stbl", "stsd")}
		stsd.Bytes(12) // the version, the number of entries, and the size of the first one
		c, ok := readCodec(string(stsd.Bytes(4)), stsd)
		if !ok {
			return nil, errNotInTS
		}
		codecs = append(codecs, c)
	}
	return codecs, nil
}

func readCodec(format string, entry container.Fields) (codec, bool) {
	switch format {
	case "avc1", "avc3":
		entry.Bytes(pictureEntrySize)
		return readH264(container.Fields{Rest: container.FindIn(entry.Rest, "avcC")})
	case "hvc1", "hev1":
		entry.Bytes(pictureEntrySize)
		return readHEVC(container.Fields{Rest: container.FindIn(entry.Rest, "hvcC")})
	case "mp4a":
		entry.Bytes(soundEntrySize)
		return readMPEGSound(container.Fields{Rest: container.FindIn(entry.Rest, "esds")})
	case "ac-3":
		return codec{0x81, privateStream, registration + "AC-3", appendUnchanged}, true
	case "ec-3":
		return codec{0x87, privateStream, registration + "EAC3", appendUnchanged}, true
	}
	return codec{}, false
}

// units describes the samples of H.264 or HEVC. MP4 has a length before each of their NAL units, and MPEG-TS a start code.
type units struct {
	lengthSize    int
	delimiter     string // the unit with which each frame must begin
	typeMask      byte   // the bits of a unit's first byte that have its type
	parameterSets []byte
}

// readH264 reads an avcC box (ISO/IEC 14496-15, 5.3.3).
func readH264(config container.Fields) (codec, bool) {
	config.Bytes(4)
	u := units{lengthSize: config.Number(1)&3 + 1, delimiter: "\x09\xf0", typeMask: 0x1f}
	u.parameterSets = appendUnits(nil, &config, config.Number(1)&0x1f)
	u.parameterSets = appendUnits(u.parameterSets, &config, config.Number(1))
	return codec{0x1b, pictureStream, "", u.appendFrame}, !config.Short
}

// readHEVC reads an hvcC box (ISO/IEC 14496-15, 8.3.3).
func readHEVC(config container.Fields) (codec, bool) {
	const suffixSEI = 40 // it must not precede a frame
	config.Bytes(21)
	u := units{lengthSize: config.Number(1)&3 + 1, delimiter: "\x46\x01\x50", typeMask: 0x7e}
	for range config.Number(1) {
		kind := config.Number(1) & 0x3f
		more := appendUnits(u.parameterSets, &config, config.Number(2))
		if kind != suffixSEI {
			u.parameterSets = more
		}
	}
	return codec{0x24, pictureStream, registration + "HEVC", u.appendFrame}, !config.Short
}

func appendUnits(b []byte, config *container.Fields, count int) []byte {
	for range count {
		if unit := config.Bytes(config.Number(2)); len(unit) > 0 {
			b = append(append(b, startCode...), unit...)
		}
	}
	return b
}

// appendFrame leaves out what follows a wrong length in a damaged film.
func (u units) appendFrame(b, sample []byte, key bool) []byte {
	b = append(append(b, startCode...), u.delimiter...)
	if key {
		b = append(b, u.parameterSets...) // those in the sample follow, so they replace these
	}
	for f := (container.Fields{Rest: sample}); !f.Short; {
		if unit := f.Bytes(f.Number(u.lengthSize)); len(unit) > 0 && unit[0]&u.typeMask != u.delimiter[0] {
			b = append(append(b, startCode...), unit...)
		}
	}
	return b
}

// readMPEGSound reads an esds box as ffmpeg writes it (ISO/IEC 14496-1, 7.2.6).
func readMPEGSound(esds container.Fields) (codec, bool) {
	enter := func(skipped int) { // skips bytes, and then the tag and the length of a descriptor
		esds.Bytes(skipped + 1)
		for esds.Number(1) >= 0x80 {
		}
	}
	enter(4)
	enter(3)
	switch esds.Number(1) {
	case 0x6b: // MPEG-1
		return codec{0x03, soundStream, "", appendUnchanged}, true
	case 0x69: // MPEG-2, for low sample rates
		return codec{0x04, soundStream, "", appendUnchanged}, true
	case 0x40:
		enter(12)
		return readAAC(&container.BitReader{Data: esds.Rest})
	}
	return codec{}, false
}

// readAAC reads an AudioSpecificConfig (ISO/IEC 14496-3, 1.6.2). Each frame gets an ADTS header that says the same.
func readAAC(config *container.BitReader) (codec, bool) {
	const headerSize, largestFrame, usualRates = 7, 1<<13 - 1, 13
	object, rate, layout := config.Bits(5), config.Bits(4), config.Bits(4)
	if object == 5 || object == 29 { // HE-AAC: the header describes the core, and decoders find the rest in the frames
		config.Bits(4)
		object = config.Bits(5)
	}
	unusual := config.Bits(3) // frames of 960 samples, a core coder, or an extension
	var channels []byte
	if layout == 0 {
		channels = readChannels(config)
	}
	appendFrame := func(b, sample []byte, _ bool) []byte {
		size := headerSize + len(channels) + len(sample)
		if size > largestFrame {
			return b
		}
		b = append(b, 0xff, 0xf1, byte((object-1)<<6|rate<<2|layout>>2), byte(layout<<6|size>>11), byte(size>>3), byte(size<<5|0x1f), 0xfc)
		return append(append(b, channels...), sample...)
	}
	ok := object >= 1 && object <= 4 && rate < usualRates && layout <= 7 && unusual == 0 && !config.Failed()
	return codec{0x0f, soundStream, "", appendFrame}, ok
}

// readChannels reads the program_config_element of a layout that has no number, such as 5.1(side). It returns it as an
// element of a frame, without its comment.
func readChannels(config *container.BitReader) []byte {
	start := *config
	config.Bits(10)
	speakers := config.Bits(4) + config.Bits(4) + config.Bits(4)
	others := config.Bits(2) + config.Bits(3)
	speakers += config.Bits(4)
	for _, size := range []int{4, 4, 3} { // three optional ways to mix down
		config.Bits(size * config.Bits(1))
	}
	config.Skip(5*speakers + 4*others)

	const id, idSize = 5, 3
	element := slices.Concat([]byte{id << (8 - idSize)}, make([]byte, (idSize+config.At-start.At+7)/8))
	for i := idSize; start.At < config.At; i++ {
		element[i/8] |= byte(start.Bits(1)) << (7 - i%8)
	}
	return element // its last byte is the length of the comment
}
