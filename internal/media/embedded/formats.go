package embedded

import (
	"encoding/binary"
	"math"
	"strings"

	"github.com/teleplay/teleplay/internal/media/ass"
	"github.com/teleplay/teleplay/internal/media/charset"
	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/media/subtitle"
)

// writeVTT returns the texts that have not ended at the second from.
func writeVTT(codec string, packets []packet, from float64) []byte {
	var cues []subtitle.Cue
	var dialogues []ass.Dialogue
	for _, p := range packets {
		start, end := int64(math.Round(p.start*1000)), int64(math.Round(p.end*1000))
		switch {
		case p.end <= from:
		case codec == "ass": // eight fields come before the text
			fields := strings.SplitN(charset.Decode(p.data, charset.Hints{MaxBytes: maxPacket}), ",", 9)
			d := ass.Dialogue{Start: start, End: end, Text: fields[len(fields)-1]}
			if len(fields) == 9 {
				d.Style, d.Effect = fields[2], fields[7]
			}
			dialogues = append(dialogues, d)
		case codec == "mov_text":
			cues = append(cues, subtitle.Cue{Start: start, End: end, Text: container.SampleText(p.data)})
		default:
			cues = append(cues, subtitle.Cue{Start: start, End: end, Text: p.data})
		}
	}
	for _, d := range ass.Plain(dialogues) {
		cues = append(cues, subtitle.Cue{Start: d.Start, End: d.End, Text: []byte(d.Text)})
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
