package cluster

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"sync/atomic"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/api"
)

// restart is a pending request to restart the node within the same process.
type restart struct {
	mu           sync.Mutex
	next         *config.Settings // the settings for the next start; nil = no restart was requested
	firstChannel atomic.Int64     // the corrected id of the library's first storage channel, to use after the restart; 0 = no correction
}

// RestartWith restarts the node with the settings that prepare() returns.
// It returns ErrStarting if a restart is already pending, or if a changed setting is still being tested and could be rolled back.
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
	c.Stop(api.ErrRestart)
	return nil
}

// IsRestarting reports whether RestartWith has requested a restart.
func (c *Cluster) IsRestarting() bool {
	c.restart.mu.Lock()
	defer c.restart.mu.Unlock()
	return c.restart.next != nil
}

// NextSettings is called after the node has stopped. It returns the settings to restart with, or nil if the node should stay stopped.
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

// drainCall shuts a node down gracefully. Its request type is struct{} because calls with the request type None can be retried automatically. A retry
// could stop the node a second time, after it has restarted.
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
