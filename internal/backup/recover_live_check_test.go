package backup

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// TestPostOfLiveCheckBecomesNoFile: the check was killed before or after it edited its post.
func TestPostOfLiveCheckBecomesNoFile(t *testing.T) {
	const heading = "TelePlay is testing this channel. You can delete this post." // channels have posts with this text
	l := newLibrary(t, &memoryChannel{posts: map[int32]teleplay.Post{}})
	for i, text := range []string{heading, heading + "\nThe bot has edited it.", "a film"} {
		l.channel.change(0, func(p *teleplay.Post) {
			p.Text, p.Date, p.Media = text, time.Unix(1e9, 0), &teleplay.Media{Kind: teleplay.MediaDocument, Document: int64(i + 1), FileName: "a.zip"}
		})
	}
	result, err := Recovery{Channel: l.channel, Library: l, Admin: admin, Progress: func(_, _ int32) error { return nil }}.Run(t.Context())
	if err != nil || result.WithSender+result.WithoutSender != 1 {
		t.Errorf("the recovery has the result %+v and the error %v, want only the film", result, err)
	}
}
