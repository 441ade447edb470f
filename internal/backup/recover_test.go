package backup

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// TestWhoGetsARecoveredFile: several messages to the bot have the document of a post.
func TestWhoGetsARecoveredFile(t *testing.T) {
	const ada, bob, stranger = 1, 2, 3
	type sent struct{ from, document, second int64 }
	for name, c := range map[string]struct {
		messages, posts []sent // posts have no sender
		owners          []int64
		notInChannel    int
	}{
		"a duplicate was not stored":       {[]sent{{ada, 7, 0}, {ada, 7, 1}, {bob, 7, 2}}, []sent{{0, 7, 2}, {0, 7, 2}}, []int64{ada, bob}, 0},
		"a stranger was ignored":           {[]sent{{stranger, 7, 0}, {bob, 7, 1}}, []sent{{0, 7, 1}}, []int64{bob}, 0},
		"the first sender deleted hers":    {[]sent{{ada, 7, 0}, {bob, 7, 9000}}, []sent{{0, 7, 9000}}, []int64{bob}, 1},
		"the second message still waits":   {[]sent{{ada, 7, 0}, {bob, 7, 0}}, []sent{{0, 7, 0}}, []int64{ada}, 0},
		"the message came after the post":  {[]sent{{bob, 7, 9}}, []sent{{0, 7, 0}}, []int64{admin}, 0},
		"a person has joined since a copy": {[]sent{{stranger, 7, 0}}, []sent{{0, 7, 0}}, []int64{stranger}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLibrary(t, &memoryChannel{posts: map[int32]teleplay.Post{}})
			for _, id := range []int64{ada, bob} {
				_, err := l.SaveUser(t.Context(), teleplay.Person{ID: id})
				check(t, err)
			}
			update := func(i int, s sent) teleplay.Update {
				media := &teleplay.Media{Kind: teleplay.MediaDocument, Document: s.document, FileName: fmt.Sprint(i, ".zip")}
				return teleplay.Update{From: teleplay.Person{ID: s.from}, Message: int32(i + 1), Date: time.Unix(1e9+s.second, 0), Media: media}
			}
			r := Recovery{Channel: l.channel, Library: l, Admin: admin, Progress: func(_, _ int32) error { return nil }}
			for i, m := range c.messages {
				r.Received = append(r.Received, update(i, m))
				answer := update(100+i, sent{from: m.from, second: 10_000}) // without a quote, after all posts
				l.channel.chat = append(l.channel.chat, teleplay.ChatMessage{Update: answer, FromBot: true})
			}
			for i, p := range c.posts {
				l.channel.change(0, func(post *teleplay.Post) { post.Update = update(i, p) })
			}
			result, err := r.Run(t.Context())
			check(t, err)
			var owners []int64
			for _, person := range []int64{ada, bob, stranger, admin} {
				if len(l.filesOf(person)) > 0 {
					owners = append(owners, person)
				}
			}
			if !slices.Equal(owners, c.owners) || len(result.NotInChannel) != c.notInChannel || result.WithSender+result.WithoutSender != len(c.posts) {
				t.Errorf("the owners are %v, want %v; the result is %+v", owners, c.owners, result)
			}
		})
	}
}

func TestUploadGoesToItsUploader(t *testing.T) {
	const uploader, admin = 5, 9
	l := newLibrary(t, &memoryChannel{posts: map[int32]teleplay.Post{}})
	caption := teleplay.ResumableUpload{Sender: uploader, Document: teleplay.UploadedDocument{ID: 7}}.Caption()
	for _, document := range []int64{7, 8} { // somebody has copied the caption to the second file
		l.channel.change(0, func(p *teleplay.Post) {
			p.Text, p.Date, p.Media = caption, time.Unix(1e9, 0), &teleplay.Media{Kind: teleplay.MediaDocument, Document: document, FileName: "a.zip"}
		})
	}
	_, err := Recovery{Channel: l.channel, Library: l, Admin: admin, Progress: func(_, _ int32) error { return nil }}.Run(t.Context())
	check(t, err)
	for person, document := range map[int64]int64{uploader: 7, admin: 8} {
		if files := l.filesOf(person); len(files) != 1 || files[0].Document != document || files[0].Address.Attached != (person == admin) {
			t.Errorf("person %d has the files %+v, want document %d, attached only for the administrator", person, files, document)
		}
	}
}

// TestNoteSaysWhoGetsAFile: people have deleted their messages, or have sent the same document.
func TestNoteSaysWhoGetsAFile(t *testing.T) {
	const ada, bob = 1, 2
	made := time.Unix(1e9, 0)
	l := newLibrary(t, &memoryChannel{posts: map[int32]teleplay.Post{}})
	post := func(age time.Duration, n teleplay.PostNote) {
		l.channel.change(0, func(p *teleplay.Post) {
			p.Text, _ = n.Caption(copyHeading)
			p.Date, p.Media = made.Add(-age), &teleplay.Media{Kind: teleplay.MediaDocument, Document: n.Document, FileName: "cut_mkv.001"}
		})
	}
	post(48*time.Hour, teleplay.PostNote{Sender: ada, Owner: ada, Document: 5, Name: "of an earlier library.mkv"})
	post(time.Second,
		teleplay.PostNote{Sender: bob, Owner: ada, Document: 6, Name: "added after the backup.mkv", Folders: []teleplay.FolderName{{ID: 3, Name: "Films"}}})
	post(time.Second, teleplay.PostNote{Sender: bob, Owner: ada, Document: 6, Name: "posted twice.mkv"})
	post(-time.Hour, teleplay.PostNote{Sender: bob, Owner: bob, Document: 7, Message: 1, Name: "private.mkv"})
	sent := func(from int64, message int32) teleplay.Update {
		return teleplay.Update{From: teleplay.Person{ID: from}, Message: message, Date: made, Media: &teleplay.Media{Document: 7}}
	}
	r := Recovery{Channel: l.channel, Library: l, Admin: admin, AddFrom: 4, Made: made,
		Received: []teleplay.Update{sent(ada, 2), sent(bob, 3)}, Progress: func(_, _ int32) error { return nil }}
	_, err := r.Run(t.Context())
	check(t, err)
	for person, want := range map[int64]string{ada: "3 added after the backup.mkv video;", bob: "0 private.mkv video;"} {
		user, err := l.UserByTelegram(t.Context(), person)
		check(t, err)
		list, err := l.Files(t.Context(), user.ID, teleplay.FileQuery{})
		check(t, err)
		got := ""
		for _, f := range list.Files {
			got += fmt.Sprintf("%d %s %s;", f.Folder, f.Name, f.Kind)
		}
		if got != want {
			t.Errorf("person %d has the files %q, want %q", person, got, want)
		}
	}
	if handled, _, err := l.Newest(t.Context()); err != nil || handled != 0 {
		t.Errorf("message %d counts as handled (%v), but the bot has posted neither of the two", handled, err)
	}
}

func TestReplacedLibraryKnowsItsOwners(t *testing.T) {
	const member = 5
	l := newLibrary(t, &memoryChannel{posts: map[int32]teleplay.Post{}})
	for document := range int64(3) { // the second post belongs to neither library
		l.channel.change(0, func(p *teleplay.Post) {
			p.Date, p.Media = time.Unix(1e9, 0), &teleplay.Media{Kind: teleplay.MediaDocument, Document: document + 1, FileName: "a.zip"}
		})
	}
	result, err := Recovery{Channel: l.channel, Library: l, Admin: admin, AddFrom: 3,
		Replaced: map[int32]int64{1: member, 3: member}, Progress: func(_, _ int32) error { return nil }}.Run(t.Context())
	check(t, err)
	for document, want := range map[int64]bool{1: true, 2: false, 3: true} {
		if _, has, err := l.HasDocument(t.Context(), member, document); err != nil || has != want || result.WithoutSender != 0 {
			t.Errorf("the member has document %d: %v (%v), want %v; the result is %+v", document, has, err, want, result)
		}
	}
}
