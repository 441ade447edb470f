package node

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Perhaps only some bots are in the channel of a post. The nodes of the others refuse its chunks at once, with
// attach.ErrUnavailable. The node that needs a chunk itself then asks each node that has bots. A node that only fetches
// it for another one does not: if no bot had access, such requests would circulate for ever.

// channelAccess says how the downloads of one clusterRequest have failed.
type channelAccess struct {
	failed  []string // the nodes that were asked to download the chunk, and have not delivered it
	refused bool     // whether any of them has no access to the channel
	failure error    // what Telegram has said to one that may have access
	unheard bool     // whether a node that may have access was busy or out of reach
}

// errUnheard is temporary, whereas apps give up at attach.ErrUnavailable.
var errUnheard = teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy",
	"A node whose bots may be in the channel of this file does not answer. Try again.").After(time.Second)

// lacksAccess records a request that has ended without the chunk. It returns true if that only means that another
// node must download the chunk, and adds these nodes to the candidates.
func (r *clusterRequest) lacksAccess(e result) bool {
	c, a := r.cluster, &r.access
	if e.peek || c.Downloaders == nil {
		return false
	}
	a.failed = append(a.failed, e.node)
	downloaders := c.Downloaders(r.want.ID)
	switch {
	case attach.IsUnavailable(e.err):
		a.refused = true
		if r.isForThisNode() {
			r.addDownloaders(downloaders)
		}
		return true
	case e.node == "" && !slices.Contains(downloaders, c.Self): // this node has no bots
		return a.refused
	case isAboutTelegram(e.err):
		a.failure = e.err
	case slices.Contains(downloaders, cmp.Or(e.node, c.Self)):
		a.unheard = true
	}
	return false
}

// addDownloaders adds the nodes that are not asked to download the chunk yet. Those that do not seem to reach Telegram
// come last: they may only have lost the storage channel.
func (r *clusterRequest) addDownloaders(nodes []string) {
	var last []candidate
	for _, node := range nodes {
		downloads := func(w candidate) bool { return w.node == node && !w.peek }
		asked := slices.Contains(r.access.failed, node) || slices.ContainsFunc(r.active, downloads) || slices.ContainsFunc(r.candidates, downloads)
		switch {
		case asked, node == r.cluster.Self:
		case !r.cluster.usable(node):
			r.access.unheard = true
		case r.cluster.canReachTelegram(node):
			r.candidates = append(r.candidates, candidate{node: node})
		default:
			last = append(last, candidate{node: node})
		}
	}
	r.candidates = append(r.candidates, last...)
}

func isAboutTelegram(err error) bool {
	code := teleplay.CodeOf(err)
	return code == "file_missing" || strings.HasPrefix(code, "upstream_")
}

// errorOr returns the error of a request whose sources have all failed. That is err unless a node had no access.
func (a *channelAccess) errorOr(err error) error {
	if !a.refused {
		return err
	}
	if a.unheard {
		return cmp.Or[error](a.failure, errUnheard)
	}
	return cmp.Or[error](a.failure, attach.ErrUnavailable)
}

// load runs a fetch. If the fetch was for other nodes and has found no access, load repeats it for a reader of this node
// that has joined meanwhile.
func (e *Engine) load(ctx context.Context, f *fetch, s Source, w teleplay.Want) error {
	onlyForOthers := !f.buffer.origin.ownReader.Load()
	err := f.load(ctx, s, w)
	if !onlyForOthers || !attach.IsUnavailable(err) {
		return err
	}
	e.mu.Lock()
	joined := f.buffer.origin.ownReader.Load()
	if !joined && e.fetches[f.id] == f {
		delete(e.fetches, f.id) // a reader that comes now gets a new fetch
		e.stats.Failed++
	}
	e.mu.Unlock()
	if joined {
		return f.load(ctx, s, w)
	}
	return err
}
