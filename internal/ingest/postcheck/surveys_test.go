package postcheck

import (
	"testing"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestWhenMostPostsHaveLostTheirFiles(t *testing.T) {
	// f has its file, d is deleted, a is a deleted attached post, and the others have only their letter as a text.
	for channel, want := range map[string]attach.Loss{
		"fff": {}, "n": {}, "nnff": {}, "dddd": {}, "dddddfffff": {}, "aaaaaaf": {},
		"nnf":        attach.BlockedFor("n"),
		"nnddddd":    attach.BlockedFor("n"),
		"xyx":        attach.BlockedFor(""),
		"dddddffff":  {Cause: attach.Emptied},
		"ddddnaaaaa": {Cause: attach.Emptied},
	} {
		var sample []posts.Address
		var found []teleplay.Post
		for i, letter := range channel {
			sample = append(sample, posts.Address{Message: int32(i), Attached: letter == 'a'})
			u := teleplay.Update{Message: int32(i), Text: string(letter)}
			if letter == 'f' {
				u.Media = &teleplay.Media{}
			}
			if letter != 'd' && letter != 'a' {
				found = append(found, teleplay.Post{Update: u})
			}
		}
		if got := judge(sample, found); got != want {
			t.Errorf("the posts %s give %+v, want %+v", channel, got, want)
		}
	}
}
