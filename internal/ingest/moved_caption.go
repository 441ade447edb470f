package ingest

import (
	"strings"
	"unicode/utf16"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Origin is what the caption of a moved post says after its note.
type Origin struct {
	// ReadsAs may have come from the posts around the old one, or from the name of its channel. These do not move.
	ReadsAs     string
	WasAttached bool
}

// Later versions must read these lines.
const readsAsLine, attachedLine = "\nReads as: ", "\nAttached: yes"

// maxCaption is the length of the longest caption that Telegram accepts from a bot, in UTF-16 code units.
const maxCaption = 1024

// MovedCaption returns the caption of a post that takes the place of one with the caption old. If not all fits, it shortens
// old, and then leaves out the highest folders.
func MovedCaption(note teleplay.PostNote, old string, o Origin) string {
	for {
		caption, kept := note.Caption(old)
		if o.WasAttached {
			caption += attachedLine
		}
		if o.ReadsAs != "" {
			caption += readsAsLine + OneLine(o.ReadsAs)
		}
		excess := len(utf16.Encode([]rune(caption))) - maxCaption
		switch {
		case excess <= 0 || o == Origin{}:
			return caption
		case old != "":
			runes := []rune(old)
			old = string(runes[:max(0, min(kept, len(runes))-(excess+1)/2)]) // a rune has one or two code units
		case len(note.Folders) > 0:
			note.Folders = note.Folders[1:]
		default:
			o = Origin{WasAttached: o.WasAttached && o.ReadsAs != ""}
		}
	}
}

// OriginOf returns the zero value unless a post has a MovedCaption.
func OriginOf(p teleplay.Post) (o Origin) {
	if note, ok := p.Note(); ok {
		text := p.Text[noteStart(p.Text, note):]
		_, rest, _ := strings.Cut(text, readsAsLine)
		o.ReadsAs, _, _ = strings.Cut(rest, "\n")
		o.WasAttached = strings.Contains(text, attachedLine)
	}
	return o
}

// SendersCaption returns what a person has written under a file, without the words of the bot.
func SendersCaption(p teleplay.Post) string {
	note, ok := p.Note()
	switch {
	case ok:
		return strings.TrimSpace(p.Text[:noteStart(p.Text, note)])
	case p.Uploader() != 0:
		return ""
	}
	return p.Text
}

// noteStart returns where the note of a caption begins.
func noteStart(caption string, note teleplay.PostNote) int {
	text, _ := note.Caption("")
	firstLine, _, _ := strings.Cut(text, "\n")
	return max(strings.LastIndex(caption, firstLine), 0)
}
