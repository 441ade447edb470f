package backup

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// TestRecoveryAdoptsMovedPosts: the library has the posts 1001 and 1002, and the channel has neither.
func TestRecoveryAdoptsMovedPosts(t *testing.T) {
	for channel, wantMissing := range map[int64]int{testKey.Channel: 1, testKey.Channel - 1: 0} {
		l, ctx := newLibrary(t, &memoryChannel{posts: map[int32]teleplay.Post{}, last: 1010}), t.Context()
		l.addFiles(2)
		check(t, l.SwitchChannel(ctx, channel))
		post := func(number int32, size int64) {
			_, err := l.channel.change(0, func(p *teleplay.Post) {
				p.Date = time.Now()
				p.Media = &teleplay.Media{Document: int64(p.Message), Size: size, FileName: "a.zip"}
				p.Text, _ = teleplay.PostNote{Sender: admin, Owner: admin, Document: p.Media.Document, Key: posts.Key{Number: number}}.Caption("")
			})
			check(t, err)
		}
		post(1001, 0)
		post(1001, 0) // posted twice
		post(1002, 7) // other bytes
		post(1003, 8) // its file is newer than the backup
		for _, wantAdded := range []int{2, 0} {
			result, err := Recovery{Channel: l.channel, Library: l, Progress: func(_, _ int32) error { return nil }}.Run(ctx)
			check(t, err)
			missing, err := l.MissingFiles(ctx)
			check(t, err)
			moved, err := l.Locate(ctx, posts.Key{Number: 1001})
			check(t, err)
			if result.WithSender != wantAdded || len(missing) != wantMissing || moved.Address != (posts.Address{Channel: channel, Message: 1011}) {
				t.Errorf("in the channel %d the result is %+v, %d files are missing, and the post is at %+v", channel, result, len(missing), moved.Address)
			}
		}
	}
}

// The notes name the message ids of a first channel that this library has never had.
func TestRecoveryTrustsDocumentsMoreThanMessageIDs(t *testing.T) {
	l, ctx := newLibrary(t, &memoryChannel{}), t.Context()
	for move := range int64(2) {
		l.channel = &memoryChannel{posts: map[int32]teleplay.Post{}}
		check(t, l.SwitchChannel(ctx, testKey.Channel-move))
		for i, name := range []string{"a.zip", "b.zip", "c.zip"}[:2+move] {
			_, err := l.channel.change(0, func(p *teleplay.Post) {
				p.Date, p.Media = time.Now(), &teleplay.Media{Document: int64(100 + i), Size: 5, FileName: name}
				key := posts.Key{Number: int32(i+1)%3 + 1}
				p.Text, _ = teleplay.PostNote{Sender: admin, Owner: admin, Document: p.Media.Document, Name: name, Key: key}.Caption("")
			})
			check(t, err)
		}
		result, err := Recovery{Channel: l.channel, Library: l, Progress: func(_, _ int32) error { return nil }}.Run(ctx)
		if check(t, err); result.WithSender != int(2-move) {
			t.Errorf("after %d moves the result is %+v", move, result)
		}
	}
	for number, document := range map[int32]int64{1: 100, 2: 101} {
		s, err := l.Locate(ctx, posts.Key{Number: number})
		if check(t, err); s.Document != document || s.Address.Channel != testKey.Channel-1 {
			t.Errorf("post %d is %+v, want the document %d in the second channel", number, s, document)
		}
	}
}
