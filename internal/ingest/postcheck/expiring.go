package postcheck

import (
	"context"

	"github.com/teleplay/teleplay"
)

// keepExpiring passes those of the posts on that Telegram will delete, because their channel had an auto-delete period.
func (c *Checker) keepExpiring(ctx context.Context, posts []teleplay.Post) error {
	var expiring []int32
	for _, p := range posts {
		if p.Expires && p.Message > 0 { // attached posts have negative numbers
			expiring = append(expiring, p.Message)
		}
	}
	if len(expiring) == 0 || c.KeepExpiring == nil {
		return nil
	}
	return c.KeepExpiring(ctx, expiring)
}
