package server

import (
	"context"
	"encoding/json"
	"time"

	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/ring"
)

// viewersTimeout limits one report of viewers to the leader. The next report replaces a lost one.
const viewersTimeout = 3 * time.Second

// reportViewers tells the leader which players read steadily at this node.
func (c *cluster) reportViewers(ctx context.Context, readings []keep.Reading) {
	if l := c.leading(); l != nil {
		l.Watchers.Read("", readings)
	} else if leader, ok := c.leader(); ok && leader != c.self {
		ctx, cancel := context.WithTimeout(ctx, viewersTimeout)
		defer cancel()
		if err := c.call(ctx, leader, "viewers", readings, nil); err != nil {
			c.log.Debug("reporting viewers to the leader failed", "err", err)
		}
	}
}

func (c *cluster) handleViewers(_ context.Context, from [32]byte, body []byte) ([]byte, error) {
	var readings []keep.Reading
	if json.Unmarshal(body, &readings) != nil {
		return nil, teleplay.Fail(teleplay.ErrInvalid, "", "The body must be a list of viewers.")
	}
	l := c.leading()
	if l == nil {
		return nil, errNotLeading
	}
	for _, m := range c.ring.Members() {
		if m.Fingerprint == ring.Fingerprint(from) {
			l.Watchers.Read(m.Site, readings)
		}
	}
	return nil, nil
}
