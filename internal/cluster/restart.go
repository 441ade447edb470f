package cluster

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"sync/atomic"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/server/apiparts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// restart says how a stopping node starts again in the same process.
type restart struct {
	mu           sync.Mutex
	next         *config.Settings // nil = no restart was requested
	firstChannel atomic.Int64     // replaces the storage channel in the settings, unless it is 0; see errOtherIdentity
}

// RestartWith restarts the node with the settings from prepare. During another restart it returns ErrStarting.
func (c *Cluster) RestartWith(prepare func() (config.Settings, error)) error {
	c.restart.mu.Lock()
	defer c.restart.mu.Unlock()
	if c.restart.next != nil || c.OnTrial() {
		return ErrStarting
	}
	next, err := prepare()
	if err != nil {
		return err
	}
	c.restart.next = &next
	c.Stop(apiparts.ErrRestart)
	return nil
}

// IsRestarting reports whether RestartWith has succeeded.
func (c *Cluster) IsRestarting() bool {
	c.restart.mu.Lock()
	defer c.restart.mu.Unlock()
	return c.restart.next != nil
}

// NextSettings returns the settings with which a stopped node starts again, or nil if it does not.
func (c *Cluster) NextSettings() *config.Settings {
	c.restart.mu.Lock()
	defer c.restart.mu.Unlock()
	next := c.restart.next
	if first := c.restart.firstChannel.Load(); first != 0 {
		if next = cmp.Or(next, new(c.Settings)); !next.JoinsCluster() {
			next.ReplaceChannel(first)
		}
	}
	return next
}

// drainCall stops a node. Its request is not None, because it must not be sent twice.
const drainCall Call[struct{}, None] = "drain"

// drain stops this node or another one, as SIGTERM would.
func (c *Cluster) drain(ctx context.Context, node string) error {
	if node == c.Self {
		c.Log.Info("this node stops, because an administrator or another node has asked for it")
		c.Stop(nil)
		return nil
	}
	if _, _, running := c.Ring.Find(node); !running {
		return teleplay.Fail(teleplay.ErrNotFound, "", "There is no running node with this id.")
	}
	if _, err := drainCall.Send(ctx, c, node, struct{}{}); err != nil {
		return fmt.Errorf("%w: %w", errNoResponse, err)
	}
	return nil
}

var errNoResponse = teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "The node did not respond to the request to stop. Check whether it is stopping.")
