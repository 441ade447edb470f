package chapters

import (
	"bytes"
	"encoding/binary"
	"io"
	"unicode/utf8"

	"github.com/teleplay/teleplay/internal/media/charset"
	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/media/facts"
)

// maxTagBytes is how much of a file's start is read. A tag may have a picture for each chapter.
const maxTagBytes = 16 << 20

// FromID3 returns the chapters in the CHAP frames at the start of a file.
func FromID3(r io.ReaderAt) (list []facts.Chapter) {
	const numbers = 16 // bytes after a chapter's id: its start and end in milliseconds, and in bytes
	r = io.NewSectionReader(r, 0, maxTagBytes)
	for span := range container.ID3v2Tags(r) {
		tag := container.ReadID3v2(io.NewSectionReader(r, span.At, span.End-span.At))
		for name, content := range tag.Frames() {
			if _, b, _ := bytes.Cut(content, []byte{0}); name == "CHAP" && len(b) >= numbers && len(list) < facts.MaxChapters {
				list = append(list, facts.Chapter{Start: float64(binary.BigEndian.Uint32(b)) / 1000, Title: titleIn(tag.Inner(b[numbers:]))})
			}
		}
	}
	decodeTitles(list)
	return cleaned(list)
}

func titleIn(chapter container.ID3v2) string {
	for name, content := range chapter.Frames() {
		if name == "TIT2" {
			title, _ := container.CutID3Text(content[0], content[1:min(len(content), 1+8*container.MaxText)])
			return title
		}
	}
	return ""
}

// decodeTitles converts the titles in an old encoding, which all of them together show better than each.
func decodeTitles(list []facts.Chapter) {
	var old []byte
	for _, c := range list {
		if !utf8.ValidString(c.Title) {
			old = append(append(old, c.Title...), '\n')
		}
	}
	decoder := charset.Guess(old, "").NewDecoder()
	for i, c := range list {
		if !utf8.ValidString(c.Title) {
			list[i].Title, _ = decoder.String(c.Title)
		}
	}
}
