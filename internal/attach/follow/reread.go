package follow

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
)

// One step reads postsPerReread message ids. The pause leaves the catalog to others.
const postsPerReread, rereadPause = 200, 100 * time.Millisecond

// reread reads the newest outdated posts again. They are stored, so it needs no Telegram, and also works for a lost channel.
func (s *schedule) reread(ctx context.Context, c attach.Followed, p *plan) error {
	defer func() { p.reread = time.Now() }()
	span := attach.Span{First: max(c.Outdated-postsPerReread, 0) + 1, Last: c.Outdated}
	stored, err := s.o.Catalog.Posts(ctx, c.TelegramID, []attach.Span{{First: span.First - maxDistance, Last: span.Last + maxDistance}})
	if err != nil {
		return err
	}
	b := attach.Batch{Reread: span}
	for _, u := range stored {
		if u.Message >= span.First && u.Message <= span.Last && hasFile(u) {
			b.Neighbours = append(b.Neighbours, read(u, around(stored, u.Message), c.FolderName))
		}
	}
	return s.o.Catalog.Apply(ctx, c.User, c.ID, b)
}
