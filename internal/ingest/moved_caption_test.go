package ingest

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestMovedCaptionAlwaysHasItsOrigin(t *testing.T) {
	deep := slices.Repeat([]teleplay.FolderName{{ID: 1, Name: "Films"}}, 100)
	for _, old := range []string{"#Night_Ferry", "a\nReads as: Other.mkv\nAttached: yes", strings.Repeat("a", 4000), strings.Repeat("🎬", 512)} {
		for _, want := range []Origin{{}, {"Night Ferry (2016).mkv", true}} {
			for _, folders := range [][]teleplay.FolderName{nil, deep} {
				caption := MovedCaption(teleplay.PostNote{Sender: 1, Owner: 1, Document: 2, Name: "4471.mkv", Folders: folders}, old, want)
				p := teleplay.Post{Update: teleplay.Update{Text: caption, Media: &teleplay.Media{Document: 2}}}
				note, _ := p.Note()
				hasOld := folders != nil || strings.HasPrefix(SendersCaption(p), old[:min(len(old), 800)])
				if len(utf16.Encode([]rune(caption))) > 1024 || OriginOf(p) != want || note.Name != "4471.mkv" || !hasOld {
					t.Errorf("for %+v the caption is %q", want, caption)
				}
			}
		}
	}
}
