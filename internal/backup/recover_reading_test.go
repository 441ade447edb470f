package backup

import (
	"fmt"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestRecoveredPiecesAreJoinedAndRead(t *testing.T) {
	for _, byBot := range []bool{true, false} {
		l := newLibrary(t, &memoryChannel{posts: map[int32]teleplay.Post{}})
		var received []teleplay.Update
		for i, size := range []int64{9, 9, 4} {
			l.channel.change(0, func(p *teleplay.Post) {
				m := &teleplay.Media{Kind: teleplay.MediaDocument, Document: int64(i + 1), Size: size, FileName: fmt.Sprintf("NF.mkv.part.%03d", i+1)}
				p.Text, p.Date, p.Media = "Northfield (2023)", backupMade, m
				if byBot {
					received = append(received, teleplay.Update{From: teleplay.Person{ID: admin}, Message: int32(i + 1), Date: p.Date, Text: p.Text, Media: m})
					p.Text, _ = teleplay.PostNote{Sender: admin, Owner: admin, Document: m.Document, Message: int32(i + 1), Name: m.FileName}.Caption(p.Text)
				}
			})
		}
		_, err := Recovery{Channel: l.channel, Library: l, Admin: admin, Received: received, Progress: func(_, _ int32) error { return nil }}.Run(t.Context())
		check(t, err)
		if files := l.filesOf(admin); len(files) != 1 || files[0].Name != "NF.mkv" || files[0].Size != 22 || files[0].Work.Title != "Northfield" {
			t.Errorf("posted by the bot: %v; the library has %+v, want one file of the film Northfield", byBot, files)
		}
	}
}

func TestPostIsReadAfterItsMessageWasDeleted(t *testing.T) {
	l := newLibrary(t, &memoryChannel{posts: map[int32]teleplay.Post{}})
	l.channel.change(0, func(p *teleplay.Post) {
		p.Text, _ = teleplay.PostNote{Sender: admin, Owner: admin, Document: 1, Message: 1, Name: "NF.mkv"}.Caption("Northfield (2023)")
		p.Date, p.Media = backupMade, &teleplay.Media{Kind: teleplay.MediaDocument, Document: 1, Size: 9, FileName: "NF.mkv"}
	})
	_, err := Recovery{Channel: l.channel, Library: l, Admin: admin, Progress: func(_, _ int32) error { return nil }}.Run(t.Context())
	check(t, err)
	if files := l.filesOf(admin); len(files) != 1 || files[0].Work.Title != "Northfield" {
		t.Errorf("the library has %+v, want the film Northfield", files)
	}
}
