package backup

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func (l *library) filesOf(person int64) []teleplay.File {
	user, err := l.SaveUser(l.t.Context(), teleplay.Person{ID: person})
	check(l.t, err)
	list, err := l.Files(l.t.Context(), user.ID, teleplay.FileQuery{Asc: true})
	check(l.t, err)
	return list.Files
}

// Each letter of a story takes a second, and all files have the same document.
//
//	s  a person sends the file to the bot     h  the person posts it by hand
//	n  the bot posts it with a note           f  an old bot forwards it without one
//	q  the bot answers with a quote           a  an old bot answers without one
//	.  an hour passes
func TestOnlyTheBotsPostsBecomeStoredFiles(t *testing.T) {
	for _, story := range []string{"h", "sh", "hsnq", "snqh", "shnq", "snqsha", "sqha", "sah", "sfq", "s.fa", "sfha", "hsfq", "sfqsf", "sfq.sh"} {
		t.Run(story, func(t *testing.T) {
			l := newLibrary(t, &memoryChannel{posts: map[int32]teleplay.Post{}})
			r := Recovery{Channel: l.channel, Library: l, Admin: admin, Progress: func(_, _ int32) error { return nil }}
			media := &teleplay.Media{Kind: teleplay.MediaDocument, Document: 7, FileName: "a.zip", Size: 1}
			now, sent, byHand := time.Unix(1e9, 0), int32(0), []bool{}
			for i, event := range story {
				now = now.Add(time.Second)
				u := teleplay.Update{From: teleplay.Person{ID: admin}, Message: int32(i + 1), Date: now, Media: media}
				switch event {
				case '.':
					now = now.Add(time.Hour)
				case 's':
					r.Received, sent = append(r.Received, u), u.Message
				case 'q':
					u.ReplyTo = sent
					fallthrough
				case 'a':
					l.channel.chat = append(l.channel.chat, teleplay.ChatMessage{Update: u, FromBot: true})
				case 'n':
					u.Text, _ = teleplay.PostNote{Sender: admin, Owner: admin, Document: 7, Message: sent}.Caption("")
					fallthrough
				default:
					l.channel.change(0, func(p *teleplay.Post) { p.Text, p.Date, p.Media = u.Text, now, media })
					byHand = append(byHand, event == 'h')
				}
			}
			for range 2 {
				_, err := r.Run(t.Context())
				check(t, err)
			}
			files := l.filesOf(admin)
			if len(files) != len(byHand) {
				t.Fatalf("the library has %d files, want %d", len(files), len(byHand))
			}
			for i, f := range files {
				if f.Address.Attached != byHand[i] {
					t.Errorf("post %d is attached: %v, want %v", i+1, f.Address.Attached, byHand[i])
				}
			}
		})
	}
}

// The replaced library had attached both posts, and purged the second. They have the document of a message to the
// bot, and of a stored file whose post is gone.
func TestAttachedPostsOfAReplacedLibrary(t *testing.T) {
	const member = 5
	l := newLibrary(t, &memoryChannel{posts: map[int32]teleplay.Post{}})
	sent := teleplay.Update{
		From: teleplay.Person{ID: member}, Message: 1, Date: time.Unix(1e9, 0), Media: &teleplay.Media{Document: 7, FileName: "a.zip", Size: 1},
	}
	for range 2 {
		l.channel.change(0, func(p *teleplay.Post) { p.Date, p.Media = sent.Date, sent.Media })
	}
	user, err := l.SaveUser(t.Context(), sent.From)
	check(t, err)
	_, err = l.AddFile(t.Context(),
		teleplay.Upload{File: teleplay.File{User: user.ID, Message: 99, Name: "lost", Kind: teleplay.Video}, Document: 7, Chat: member, Source: 9})
	check(t, err)
	check(t, l.MarkMissing(t.Context(), []int32{99}, nil))

	r := Recovery{Channel: l.channel, Library: l, Admin: admin, AddFrom: 2, Progress: func(_, _ int32) error { return nil }}
	r.Received, r.Replaced = []teleplay.Update{sent}, map[int32]int64{-1: member, -2: 0}
	_, err = r.Run(t.Context())
	check(t, err)
	if files := l.filesOf(member); len(files) != 2 || files[0].Address.Message != 1 || files[1].Missing.IsZero() || len(l.filesOf(admin)) > 0 {
		t.Errorf("the member has the files %+v, want the first post attached, the lost file still missing, and no other file in the library", files)
	}
}
