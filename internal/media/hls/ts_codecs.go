package hls

import "slices"

var errNotInTS = filmError{ErrNoVersion, "MPEG-TS cannot hold the film's own picture or sound, so they must be converted. Choose a lower quality."}

// codec says how MPEG-TS holds the samples of a track.
type codec struct {
	streamType, streamID byte
	descriptor           string
	// appendFrame appends a sample in the form that a decoder reads without the init segment, or nothing if it has none.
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

// readCodecs returns the codec of each track of an init segment.
func readCodecs(init []byte) (codecs []codec, _ error) {
	for kind, trak := range boxes(find(init, "moov")) {
		if kind != "trak" {
			continue
		}
		stsd := fields{b: find(trak, "mdia", "minf", "stbl", "stsd")}
		stsd.bytes(12) // the version, the number of entries, and the size of the first one
		c, ok := readCodec(string(stsd.bytes(4)), stsd)
		if !ok {
			return nil, errNotInTS
		}
		codecs = append(codecs, c)
	}
	return codecs, nil
}

func readCodec(format string, entry fields) (codec, bool) {
	switch format {
	case "avc1", "avc3":
		entry.bytes(pictureEntrySize)
		return readH264(fields{b: find(entry.b, "avcC")})
	case "hvc1", "hev1":
		entry.bytes(pictureEntrySize)
		return readHEVC(fields{b: find(entry.b, "hvcC")})
	case "mp4a":
		entry.bytes(soundEntrySize)
		return readMPEGSound(fields{b: find(entry.b, "esds")})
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
func readH264(config fields) (codec, bool) {
	config.bytes(4)
	u := units{lengthSize: config.number(1)&3 + 1, delimiter: "\x09\xf0", typeMask: 0x1f}
	u.parameterSets = appendUnits(nil, &config, config.number(1)&0x1f)
	u.parameterSets = appendUnits(u.parameterSets, &config, config.number(1))
	return codec{0x1b, pictureStream, "", u.appendFrame}, !config.short
}

// readHEVC reads an hvcC box (ISO/IEC 14496-15, 8.3.3).
func readHEVC(config fields) (codec, bool) {
	const suffixSEI = 40 // it must not precede a frame
	config.bytes(21)
	u := units{lengthSize: config.number(1)&3 + 1, delimiter: "\x46\x01\x50", typeMask: 0x7e}
	for range config.number(1) {
		kind := config.number(1) & 0x3f
		more := appendUnits(u.parameterSets, &config, config.number(2))
		if kind != suffixSEI {
			u.parameterSets = more
		}
	}
	return codec{0x24, pictureStream, registration + "HEVC", u.appendFrame}, !config.short
}

func appendUnits(b []byte, config *fields, count int) []byte {
	for range count {
		if unit := config.bytes(config.number(2)); len(unit) > 0 {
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
	for f := (fields{b: sample}); !f.short; {
		if unit := f.bytes(f.number(u.lengthSize)); len(unit) > 0 && unit[0]&u.typeMask != u.delimiter[0] {
			b = append(append(b, startCode...), unit...)
		}
	}
	return b
}

// readMPEGSound reads an esds box as ffmpeg writes it (ISO/IEC 14496-1, 7.2.6).
func readMPEGSound(esds fields) (codec, bool) {
	enter := func(skipped int) { // skips bytes, and then the tag and the length of a descriptor
		esds.bytes(skipped + 1)
		for esds.number(1) >= 0x80 {
		}
	}
	enter(4)
	enter(3)
	switch esds.number(1) {
	case 0x6b: // MPEG-1
		return codec{0x03, soundStream, "", appendUnchanged}, true
	case 0x69: // MPEG-2, for low sample rates
		return codec{0x04, soundStream, "", appendUnchanged}, true
	case 0x40:
		enter(12)
		return readAAC(&bits{b: esds.b})
	}
	return codec{}, false
}

// readAAC reads an AudioSpecificConfig (ISO/IEC 14496-3, 1.6.2). Each frame gets an ADTS header that says the same.
func readAAC(config *bits) (codec, bool) {
	const headerSize, largestFrame, usualRates = 7, 1<<13 - 1, 13
	object, rate, layout := config.read(5), config.read(4), config.read(4)
	if object == 5 || object == 29 { // HE-AAC: the header describes the core, and decoders find the rest in the frames
		config.read(4)
		object = config.read(5)
	}
	unusual := config.read(3) // frames of 960 samples, a core coder, or an extension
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
	ok := object >= 1 && object <= 4 && rate < usualRates && layout <= 7 && unusual == 0 && config.at <= 8*len(config.b)
	return codec{0x0f, soundStream, "", appendFrame}, ok
}

// readChannels reads the program_config_element of a layout that has no number, such as 5.1(side). It returns it as an
// element of a frame, without its comment.
func readChannels(config *bits) []byte {
	start := *config
	config.read(10)
	speakers := config.read(4) + config.read(4) + config.read(4)
	others := config.read(2) + config.read(3)
	speakers += config.read(4)
	for _, size := range []int{4, 4, 3} { // three optional ways to mix down
		config.read(size * config.read(1))
	}
	config.at += 5*speakers + 4*others

	const id, idSize = 5, 3
	element := slices.Concat([]byte{id << (8 - idSize)}, make([]byte, (idSize+config.at-start.at+7)/8))
	for i := idSize; start.at < config.at; i++ {
		element[i/8] |= byte(start.read(1)) << (7 - i%8)
	}
	return element // its last byte is the length of the comment
}

// bits reads numbers that do not fill bytes. After the end they are 0.
type bits struct {
	b  []byte
	at int
}

func (r *bits) read(size int) (n int) {
	for range size {
		n <<= 1
		if r.at/8 < len(r.b) {
			n |= int(r.b[r.at/8] >> (7 - r.at%8) & 1)
		}
		r.at++
	}
	return n
}
