package server

import (
	"context"
	"encoding/json"
	"errors"
	"strconv"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/ingest/postcheck"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/node"
	api "github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/node/peer"
)

// postCalls connects the downloads of a node with the leader, for posts that somebody has deleted or
// edited. The body of both calls between nodes is the id of a post.
type postCalls struct {
	cluster   *cluster
	originals postcheck.Originals
	missing   chan int32 // posts that have lost their files, and that this node must report to the leader
}

// A node repeats a call about a post every postCallRetry for at most postCallTimeout, because the leader
// may just have changed.
const postCallTimeout, postCallRetry = 2 * time.Second, 200 * time.Millisecond

var (
	errNotLeading = teleplay.Fail(teleplay.ErrUnavailable, "no_leader", "This node does not lead.")
	errNoSuchPost = teleplay.Fail(teleplay.ErrNotFound, "no_such_post", "No file of the library has this post.")
)

// streamOpener returns the function that opens streams for the API. The node remembers the document of
// each file, so a stream with a ticket needs no leader even if its post was edited.
func (p *postCalls) streamOpener(engine *node.Engine) func(string, teleplay.File, teleplay.Range) api.Stream {
	return func(client string, f teleplay.File, r teleplay.Range) api.Stream {
		for _, s := range f.Posts() {
			p.originals.Add(s.Message, s.Document)
		}
		return engine.View(client, f, r)
	}
}

// isOriginal implements telegram.Options.IsOriginal.
func (p *postCalls) isOriginal(ctx context.Context, post int32, document int64) (bool, error) {
	return p.originals.Is(ctx, post, document, p.documentIn)
}

// documentIn asks the library, on this node or on the leader, which document it has stored in a post.
func (p *postCalls) documentIn(ctx context.Context, post int32) (document int64, err error) {
	err = p.callLeader(ctx, "document", p.handleDocument, post, &document)
	if e, ok := errors.AsType[*teleplay.Error](err); ok && e.Kind == teleplay.ErrNotFound && e.Code != errNoSuchPost.Code {
		return 0, nil // a leader with an older version does not have this call
	}
	return document, err
}

// callLeader makes a call about a post at the leader. If this node leads, it uses the call's own handler.
func (p *postCalls) callLeader(ctx context.Context, name string, own peer.CallHandler, post int32, response any) error {
	ctx, cancel := context.WithTimeout(ctx, postCallTimeout)
	defer cancel()
	for {
		body := strconv.AppendInt(nil, int64(post), 10)
		answer, err := own(ctx, [32]byte{}, body)
		if leader, ok := p.cluster.leader(); ok && err == errNotLeading {
			answer, err = p.cluster.wire.Call(ctx, leader, name, body)
		}
		if err == nil && response != nil {
			return json.Unmarshal(answer, response)
		}
		if !errors.Is(err, teleplay.ErrUnavailable) || sleep.For(ctx, postCallRetry) != nil {
			return err
		}
	}
}

// handleDocument tells another node which document the library has stored in a post.
func (p *postCalls) handleDocument(ctx context.Context, _ [32]byte, body []byte) ([]byte, error) {
	l, post, err := p.readPostCall(body)
	if err != nil {
		return nil, err
	}
	document, err := l.DB.DocumentIn(ctx, post)
	if errors.Is(err, teleplay.ErrNotFound) {
		return nil, errNoSuchPost
	}
	if err != nil {
		return nil, err
	}
	return json.Marshal(document)
}

// noteMissing implements telegram.Options.OnMissing. A report that is lost is made again by a later download.
func (p *postCalls) noteMissing(post int32) {
	if l := p.cluster.leading(); l != nil {
		l.posts.Report(post)
		return
	}
	select {
	case p.missing <- post:
	default:
	}
}

// reportMissing sends the posts from noteMissing to the leader until ctx ends.
func (p *postCalls) reportMissing(ctx context.Context) {
	for {
		select {
		case post := <-p.missing:
			if err := p.callLeader(ctx, "missing", p.handleMissing, post, nil); err != nil {
				p.cluster.log.Debug("reporting a missing file to the leader failed", "message", post, "err", err)
			}
		case <-ctx.Done():
			return
		}
	}
}

// handleMissing lets the leader check a post whose file another node has not found.
func (p *postCalls) handleMissing(_ context.Context, _ [32]byte, body []byte) ([]byte, error) {
	l, post, err := p.readPostCall(body)
	if err == nil {
		l.posts.Report(post)
	}
	return nil, err
}

func (p *postCalls) readPostCall(body []byte) (l *LeaderTasks, post int32, err error) {
	if json.Unmarshal(body, &post) != nil || post <= 0 {
		return nil, 0, teleplay.Fail(teleplay.ErrInvalid, "", "The body must be the id of a post.")
	}
	if l = p.cluster.leading(); l == nil {
		return nil, 0, errNotLeading
	}
	return l, post, nil
}
