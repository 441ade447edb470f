package ingest

import (
	"strings"
	"unicode/utf16"

	"github.com/teleplay/teleplay"
)

// readsAsLine follows the note of a moved post. The posts around the old one, and the name of its channel, may have
// said what the file is, and they do not move. Later versions must read this line.
const readsAsLine = "\nReads as: "

// maxCaption is the length of the longest caption that Telegram accepts from a bot, in UTF-16 code units.
const maxCaption = 1024

// MovedCaption returns the caption of a post that takes the place of one with the caption old.
func MovedCaption(note teleplay.PostNote, old, readsAs string) string {
	caption, _ := note.Caption(old)
	if longer := caption + readsAsLine + OneLine(readsAs); readsAs != "" && len(utf16.Encode([]rune(longer))) <= maxCaption {
		return longer
	}
	return caption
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

// readMovedPost returns the Upload.ReadsAs of a post with a MovedCaption, and "" for an upload.
func readMovedPost(p teleplay.Post) string {
	note, ok := p.Note()
	if !ok {
		return ""
	}
	if _, rest, ok := strings.Cut(p.Text[noteStart(p.Text, note):], readsAsLine); ok {
		readsAs, _, _ := strings.Cut(rest, "\n")
		return readsAs
	}
	u, media := p.Update, *p.Media
	if u.Text = SendersCaption(p); u.Text == "" || !note.Key.Valid() || note.Segment.Count > 0 {
		return ""
	}
	u.Media, media.FileName = &media, note.Name
	return ReadPost(u, nil, "")
}
