package subtitle

import (
	"strings"

	"github.com/teleplay/teleplay/internal/media/ass"
	"github.com/teleplay/teleplay/internal/media/charset"
)

// Cue is a subtitle from a track inside a film, where its times are not part of its text.
type Cue struct {
	Start, End int64  // in milliseconds
	Text       []byte // with the tags of SubRip or WebVTT
	ASS        bool   // true = Text is the last field of a dialogue in ASS instead
}

// CuesToVTT converts cues by the rules of Convert, but leaves their direction to the caller.
func CuesToVTT(list []Cue) []byte {
	var cues []cue
	var dialogues []ass.Dialogue
	for _, c := range list[:min(len(list), maxCues)] {
		if len(c.Text) > maxCueSize {
			continue
		}
		text := strings.TrimSpace(normalize(charset.Decode(c.Text, charset.Hints{MaxBytes: maxText})))
		if c.ASS {
			dialogues = append(dialogues, ass.Dialogue{Start: c.Start, End: c.End, Text: text})
		} else {
			cues = append(cues, cue{c.Start, c.End, text})
		}
	}
	return writeVTT(append(cues, plainCues(dialogues)...), 0)
}
