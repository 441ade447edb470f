package backup

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/posts"
)

// TestRecoveryAdoptsMovedPosts: the library has the posts 1001 and 1002, and the channel has neither.
func TestRecoveryAdoptsMovedPosts(t *testing.T) {
	for channel, wantMissing := range map[int64]int{testKey.Channel: 1, testKey.Channel - 1: 0} {
		l, ctx := newLibrary(t, &memoryChannel{posts: map[int32]teleplay.Post{}, last: 1010}), t.Context()
		l.addFiles(2)
		check(t, l.Parts().SwitchChannel(ctx, channel))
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
			moved, err := l.Parts().Locate(ctx, posts.Key{Number: 1001})
			check(t, err)
			if result.WithSender != wantAdded || len(missing) != wantMissing || moved.Address != (posts.Address{Channel: channel, Message: 1011}) {
				t.Errorf("in the channel %d the result is %+v, %d files are missing, and the post is at %+v", channel, result, len(missing), moved.Address)
			}
		}
	}
}
