package longfilm

import (
	"encoding/binary"
	"slices"
)

// header returns all that comes before the frames in an MP4 file. Its length depends only on the number of frames.
func header(sizes []uint32) []byte {
	kind := box("ftyp", []byte("isom"), words(0), []byte("isomavc1"))
	start := len(kind) + len(index(sizes, 0)) + 8
	return slices.Concat(kind, index(sizes, uint32(start)), words(8+sum(sizes)), []byte("mdat"))
}

// index returns the box moov for frames that begin at the byte start. Times count in frames.
func index(sizes []uint32, start uint32) []byte {
	var keyFrames, offsets []uint32
	for group := range slices.Chunk(sizes, keyInterval) {
		keyFrames, offsets = append(keyFrames, uint32(len(offsets)*keyInterval+1)), append(offsets, start)
		start += sum(group)
	}
	const one = 1 << 16 // in the fixed-point numbers of MP4
	frames, groups := uint32(len(sizes)), uint32(len(offsets))
	matrix := words(one, 0, 0, 0, one, 0, 0, 0, 1<<30)
	table := box("stbl",
		box("stsd", words(0, 1), sampleEntry()),
		box("stts", words(0, 1, frames, 1)),
		box("stss", words(0, groups), words(keyFrames...)),
		box("stsc", words(0, 1, 1, keyInterval, 1)),
		box("stsz", words(0, 0, frames), words(sizes...)),
		box("stco", words(0, groups), words(offsets...)))
	const noLanguage = 0x55c4 << 16
	media := box("mdia",
		box("mdhd", words(0, 0, 0, frameRate, frames, noLanguage)),
		box("hdlr", words(0, 0), []byte("vide"), make([]byte, 13)),
		box("minf", box("vmhd", words(1, 0, 0)), box("dinf", box("dref", words(0, 1), box("url ", words(1)))), table))
	return box("moov",
		box("mvhd", words(0, 0, 0, frameRate, frames, one, 1<<24, 0, 0), matrix, make([]byte, 24), words(2)),
		box("trak", box("tkhd", words(3, 0, 0, 1, 0, frames, 0, 0, 0, 0), matrix, words(Width*one, Height*one)), media))
}

func sampleEntry() []byte {
	sps, pps := sequenceParameters(), pictureParameters()
	config := box("avcC", []byte{1}, sps[1:4], []byte{0xff, 0xe1, 0, byte(len(sps))}, sps, []byte{1, 0, byte(len(pps))}, pps)
	const dotsPerInch, colourDepth = 72 << 16, 24
	return box("avc1", words(0, 1, 0, 0, 0, 0, Width<<16|Height, dotsPerInch, dotsPerInch, 0), []byte{0, 1},
		make([]byte, 32), words(colourDepth<<16|0xffff), config)
}

func box(kind string, parts ...[]byte) []byte {
	content := slices.Concat(parts...)
	return slices.Concat(words(uint32(8+len(content))), []byte(kind), content)
}

func words(values ...uint32) (b []byte) {
	for _, v := range values {
		b = binary.BigEndian.AppendUint32(b, v)
	}
	return b
}

func sum(sizes []uint32) (total uint32) {
	for _, size := range sizes {
		total += size
	}
	return total
}
