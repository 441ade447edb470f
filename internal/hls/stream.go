package hls

import (
	"bytes"
	"encoding/binary"
	"math"
	"slices"
)

// StreamInit returns the beginning of one continuous stream, which a segment and the later ones follow unchanged.
// It adds an edit list to each track of the init segment, so that players show start, the Start of that segment, at time 0.
func StreamInit(init []byte, start float64) ([]byte, error) {
	if _, _, err := readInit(bytes.NewReader(init)); err != nil {
		return nil, err
	}
	var moov []byte
	for kind, content := range boxes(find(init, "moov")) {
		if kind == "trak" {
			content = withEditList(content, start+timeOffset)
		}
		moov = append(moov, box(kind, content)...)
	}
	return append(box("ftyp", find(init, "ftyp")), box("moov", moov)...), nil
}

// withEditList returns the content of a trak box that begins at a time of its samples.
func withEditList(trak []byte, start float64) []byte {
	elst := []byte{1, 0, 0, 0, 0, 0, 0, 1}        // version 1, with one edit
	elst = binary.BigEndian.AppendUint64(elst, 0) // which lasts to the end
	elst = binary.BigEndian.AppendUint64(elst, uint64(math.Round(start*timescale(trak))))
	elst = append(elst, 0, 1, 0, 0) // at normal speed
	var edited []byte
	for kind, content := range boxes(trak) {
		if kind == "mdia" {
			edited = append(edited, box("edts", box("elst", elst))...)
		}
		edited = append(edited, box(kind, content)...)
	}
	return edited
}

func box(kind string, content []byte) []byte {
	return slices.Concat(binary.BigEndian.AppendUint32(nil, uint32(8+len(content))), []byte(kind), content)
}
