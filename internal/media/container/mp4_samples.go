package container

import (
	"bytes"
	"encoding/binary"
	"iter"

	"golang.org/x/text/encoding/unicode"
)

// maxSamples is more than the pictures of a film of 18 hours with 60 of them a second.
const maxSamples = 4 << 20

// Sample is a picture, a piece of sound or a subtitle in an MP4 file. Its times are in the units of its
// track, before the edit list is applied.
type Sample struct {
	Time, Duration int64 // when and how long it is shown
	At, Size       int64
	Keyframe       bool
}

// SampleText returns the text in a sample of subtitles or chapters. Its length comes before it, and styles follow
// it. A text with a byte order mark is converted from UTF-16.
func SampleText(sample []byte) []byte {
	if len(sample) < 2 {
		return nil
	}
	text := sample[2:min(len(sample), 2+int(binary.BigEndian.Uint16(sample)))]
	if bytes.HasPrefix(text, []byte("\xfe\xff")) || bytes.HasPrefix(text, []byte("\xff\xfe")) {
		text, _ = unicode.UTF16(unicode.BigEndian, unicode.UseBOM).NewDecoder().Bytes(text)
	}
	return text
}

// table is the unread entries of a box, or of its end.
type table []byte

// next returns the next number of 32 bits, or 0 if there is none.
func (t *table) next() int64 {
	if len(*t) < 4 {
		*t = nil
		return 0
	}
	n := binary.BigEndian.Uint32(*t)
	*t = (*t)[4:]
	return int64(n)
}

// runs is a table of pairs: a number of samples, and their value.
type runs struct {
	table
	left, value int64
}

func (r *runs) next() int64 {
	for r.left == 0 && len(r.table) > 0 {
		r.left, r.value = r.table.next(), r.table.next()
	}
	r.left--
	return r.value
}

// Samples reads the tables in the box stbl of a track. The result returns the samples in the order of
// decoding, and none if a table is missing or too large.
func (s *Scanner) Samples(stbl Span) iter.Seq[Sample] {
	tables := map[string]table{}
	for kind, box := range s.Boxes(stbl) {
		switch kind {
		case "stts", "ctts", "stss", "stsc", "stsz", "stco", "co64":
			if tables[kind] == nil { // a hostile file could repeat a box, and each would cost a read
				if tables[kind] = s.Bytes(box.Data+4, box.End); len(tables[kind]) < 4 {
					return func(func(Sample) bool) {}
				}
			}
		}
	}
	entries := func(kind string) table { return tables[kind][min(4, len(tables[kind])):] } // after their number
	return func(yield func(Sample) bool) {
		durations, delays := runs{table: entries("stts")}, runs{table: entries("ctts")}
		keyframes, chunkRuns, sizes := entries("stss"), entries("stsc"), tables["stsz"]
		offsets, wide := entries("stco"), tables["co64"] != nil
		if wide {
			offsets = entries("co64")
		}
		everySize, count := sizes.next(), sizes.next()
		nextKeyframe, nextRun := keyframes.next(), chunkRuns.next()
		allKeyframes := nextKeyframe == 0
		var n, decoded, perChunk int64
		for chunk := int64(1); len(offsets) > 0 && count <= maxSamples; chunk++ {
			if chunk == nextRun {
				perChunk, _, nextRun = chunkRuns.next(), chunkRuns.next(), chunkRuns.next()
			}
			at := offsets.next()
			if wide {
				at = at<<32 | offsets.next()
			}
			for range min(perChunk, count-n) {
				n++
				sample := Sample{decoded + int64(int32(delays.next())), durations.next(), at, everySize, allKeyframes || n == nextKeyframe}
				if everySize == 0 {
					sample.Size = sizes.next()
				}
				if n == nextKeyframe {
					nextKeyframe = keyframes.next()
				}
				if !yield(sample) {
					return
				}
				decoded, at = decoded+sample.Duration, at+sample.Size
			}
		}
	}
}
