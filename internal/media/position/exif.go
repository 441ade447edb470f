package position

import (
	"bytes"
	"encoding/binary"
	"slices"
)

// These are tags of EXIF.
const (
	tagDescription, tagComment       = 0x010e, 0x9286
	tagSubDirectories, tagEXIF       = 0x014a, 0x8769
	tagThumbnail, tagThumbnailLength = 0x0201, 0x0202
	tagXMP, tagIPTC, tagPhotoshop    = 0x02bc, 0x83bb, 0x8649
	tagGPS, tagMakerNote             = 0x8825, 0x927c
)

const (
	entrySize      = 12 // bytes of an entry of a directory
	maxDirectories = 32 // a photo has five
)

// valueSizes has the bytes of one value, by its type.
var valueSizes = [...]int64{1: 1, 2: 1, 3: 2, 4: 4, 5: 8, 6: 1, 7: 1, 8: 2, 9: 4, 10: 8, 11: 4, 12: 8, 13: 4}

// exif is a block of EXIF. A pointer out of it is common, and points to nothing.
type exif struct {
	in, out []byte // as it was, and as it becomes
	order   binary.ByteOrder
	work    int64 // bytes that may still be looked at; the values of a hostile block overlap

	directories []int64 // those that were found
	hasGPS      bool
	makerNotes  []span
}

// cleanEXIF empties the directory of GPS, and keeps the rest, which has the date and the orientation.
func cleanEXIF(b []byte) {
	if bytes.HasPrefix(b, exifStart) {
		b = b[min(len(b), len(exifStart)+1):]
	}
	e := exif{in: slices.Clone(b), out: b, work: 8 * int64(len(b))}
	switch string(e.read(span{0, 4})) {
	case "II*\x00":
		e.order = binary.LittleEndian
	case "MM\x00*":
		e.order = binary.BigEndian
	default:
		clear(b)
		return
	}
	e.follow(e.number(4, 4))
	for i := 0; i < len(e.directories) && e.work >= 0; i++ {
		e.cleanDirectory(e.directories[i])
	}
	// A camera with GPS repeats the place in its own notes. Those of Apple have none, and say how bright the photo is.
	for _, note := range e.makerNotes {
		if e.hasGPS && !bytes.HasPrefix(e.read(note), []byte("Apple iOS")) {
			clear(e.change(note))
		}
	}
	if e.work < 0 {
		clear(b)
	}
}

func within(b []byte, s span) []byte {
	return b[min(s.at, int64(len(b))):min(s.end, int64(len(b)))]
}

func (e *exif) read(s span) []byte { return within(e.in, s) }

func (e *exif) change(s span) []byte {
	b := within(e.out, s)
	if e.work -= int64(len(b)); e.work < 0 {
		return nil
	}
	return b
}

// number returns a number of 2 or 4 bytes, or 0 if it is outside the block.
func (e *exif) number(at, size int64) int64 {
	switch b := e.read(span{at, at + size}); {
	case int64(len(b)) < size:
		return 0
	case size == 2:
		return int64(e.order.Uint16(b))
	default:
		return int64(e.order.Uint32(b))
	}
}

func (e *exif) follow(directory int64) {
	if len(e.directories) == maxDirectories {
		e.work = -1
	} else if directory > 0 && !slices.Contains(e.directories, directory) {
		e.directories = append(e.directories, directory)
	}
}

// entries returns the entries of a directory, as far as they are in the block.
func (e *exif) entries(directory int64) span {
	s := span{directory + 2, directory + 2 + e.number(directory, 2)*entrySize}
	return span{s.at, s.at + int64(len(e.change(s)))}
}

func (e *exif) value(entry int64) span {
	size := int64(1)
	if kind := e.number(entry+2, 2); kind < int64(len(valueSizes)) {
		size = max(size, valueSizes[kind])
	}
	at := entry + 8
	if size *= e.number(entry+4, 4); size > 4 {
		at = e.number(at, 4)
	}
	return span{at, at + size}
}

func (e *exif) cleanDirectory(directory int64) {
	var thumbnail, thumbnailLength int64
	entries := e.entries(directory)
	for entry := entries.at; entry < entries.end; entry += entrySize {
		value, first := e.value(entry), e.number(entry+8, 4)
		switch e.number(entry, 2) {
		case tagGPS:
			if value.size() > 0 { // otherwise it points anywhere
				e.emptyGPS(first)
			}
		case tagEXIF, tagSubDirectories:
			for at := value.at; at < min(value.end, value.at+4*maxDirectories); at += 4 {
				e.follow(e.number(at, 4))
			}
		case tagMakerNote:
			e.makerNotes = append(e.makerNotes, value)
		case tagDescription, tagComment:
			cleanText(e.change(value))
		case tagXMP:
			cleanXMP(e.change(value))
		case tagIPTC:
			cleanIPTC(e.change(value))
		case tagPhotoshop:
			cleanPhotoshop(e.change(value))
		case tagThumbnail:
			thumbnail = first
		case tagThumbnailLength:
			thumbnailLength = first
		}
	}
	cleanThumbnail(e.change(span{thumbnail, thumbnail + thumbnailLength}))
	e.follow(e.number(entries.end, 4))
}

func (e *exif) emptyGPS(directory int64) {
	entries := e.entries(directory)
	if directory == 0 || entries.size() == 0 {
		return
	}
	e.hasGPS = true
	for entry := entries.at; entry < entries.end; entry += entrySize {
		if value := e.value(entry); value.at >= 8 { // a field without a value may point to the header
			clear(e.change(value))
		}
	}
	clear(e.change(span{directory, entries.end}))
}

// cleanThumbnail overwrites a thumbnail that has metadata of its own.
func cleanThumbnail(b []byte) {
	if bytes.Contains(b, exifStart) || bytes.Contains(b, xmpStart) {
		clear(b)
	}
}
