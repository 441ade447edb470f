package embedded

import (
	"bytes"
	"encoding/binary"
	"math"

	"github.com/teleplay/teleplay/internal/media/ass"
	"github.com/teleplay/teleplay/internal/media/charset"
	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/subtitle"
)

// writeVTT returns the texts that have not ended at the second from.
func writeVTT(codec string, packets []packet, from float64) []byte {
	var cues []subtitle.Cue
	for _, p := range packets {
		text := p.data
		switch codec {
		case "ass": // eight fields come before the text
			fields := bytes.SplitN(text, []byte(","), 9)
			text = fields[len(fields)-1]
		case "mov_text":
			text = container.SampleText(text)
		}
		if p.end > from {
			cues = append(cues, subtitle.Cue{Start: int64(math.Round(p.start * 1000)), End: int64(math.Round(p.end * 1000)), Text: text, ASS: codec == "ass"})
		}
	}
	return subtitle.CuesToVTT(cues)
}

// writeASS returns a script with the dialogues that have not ended at the second from, or nil if the header has no styles.
func writeASS(header string, packets []packet, from float64) []byte {
	script := ass.Parse(header)
	for _, p := range packets {
		if p.end > from {
			script.AddBlock(p.start, p.end, charset.Decode(p.data, charset.Hints{MaxBytes: maxPacket}))
		}
	}
	return script.Bytes()
}

// writePGS returns the display set that is on the screen at the second from, and the later ones. Matroska
// stores their sections without the headers that have their times.
func writePGS(packets []packet, from float64) (out []byte) {
	shown := math.Inf(-1)
	for _, p := range packets {
		if p.start <= from {
			shown = p.start
		}
	}
	for _, p := range packets {
		for rest := p.data; len(rest) >= 3 && p.start >= shown; {
			size := 3 + int(binary.BigEndian.Uint16(rest[1:]))
			if size > len(rest) {
				break
			}
			out = binary.BigEndian.AppendUint32(append(out, "PG"...), uint32(min(max(0, math.Round(p.start*90_000)), math.MaxUint32)))
			out, rest = append(append(out, 0, 0, 0, 0), rest[:size]...), rest[size:]
		}
	}
	return out
}
