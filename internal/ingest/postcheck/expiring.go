package postcheck

import (
	"context"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// keepExpiring passes those of the posts on that Telegram will delete, because their channel had an auto-delete period.
func (c *Checker) keepExpiring(ctx context.Context, posts []teleplay.Post) error {
	var expiring []int32
	for _, p := range posts {
		if p.Expires {
			expiring = append(expiring, p.Message)
		}
	}
	if len(expiring) == 0 || c.KeepExpiring == nil {
		return nil
	}
	return c.KeepExpiring(ctx, expiring)
}
