package server

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/ingest/postcheck"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
	"github.com/teleplay/teleplay/node"
	api "github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/node/peer"
)

// postCalls connects the downloads of a node with the leader, which knows where each post is and which document it
// must have. The body of each call between nodes is the key of a post, which may lack its tag.
type postCalls struct {
	cluster *cluster
	book    postcheck.Book
	missing chan int32 // posts that have lost their files, and that this node must report to the leader

	refusedAt atomic.Pointer[time.Time] // see noteRefused
}

// A node repeats a call about a post every postCallRetry for at most postCallTimeout, because the leader
// may just have changed.
const postCallTimeout, postCallRetry = 2 * time.Second, 200 * time.Millisecond

var (
	errNotLeading = wording.Fail(teleplay.ErrUnavailable, "no_leader", texts.New("This node does not lead."))
	errNoSuchPost = wording.Fail(teleplay.ErrNotFound, "no_such_post", texts.New("No file of the library has this post."))
)

// streamOpener returns the function that opens streams for the API. The node remembers the posts of
// each file, so a stream with a ticket needs no leader even if its post has an address or was edited.
func (p *postCalls) streamOpener(engine *node.Engine) func(string, teleplay.File, teleplay.Range) api.Stream {
	return func(client string, f teleplay.File, r teleplay.Range) api.Stream {
		p.book.Add(f.Posts()...)
		return engine.View(client, f, r)
	}
}

// locate implements telegram.Options.Locate.
func (p *postCalls) locate(ctx context.Context, key posts.Key) (teleplay.Segment, error) {
	if key.Number < 0 {
		return p.book.Locate(ctx, key, p.locateInLibrary)
	}
	s, err := p.book.Locate(ctx, key, p.locateIfLed)
	if err != nil || !s.Address.IsZero() {
		return s, err
	}
	if s.Document == 0 {
		s.Document = p.book.Document(ctx, key.Number, p.documentIfLed)
	}
	return p.cluster.storage.inFirstChannel(ctx, s)
}

// relocate implements telegram.Options.Relocate.
func (p *postCalls) relocate(ctx context.Context, key posts.Key) (teleplay.Segment, error) {
	storage, _ := p.cluster.storage.get()
	if s := p.book.Find(key); s.Address.Attached && !storage.Has(s.Address.Channel) {
		p.noteRefused(key.Number)
		return s, nil // only the posts of storage channels move
	}
	if s := p.book.Relocate(ctx, key, p.locateIfLed); !s.Address.IsZero() || key.Number < 0 {
		return s, nil
	}
	return p.locate(ctx, key)
}

// locateIfLed is locateInLibrary for callers that can do without an answer. It does not wait until a node leads.
func (p *postCalls) locateIfLed(ctx context.Context, key posts.Key) (teleplay.Segment, error) {
	if _, ok := p.cluster.leader(); !ok && p.cluster.leading() == nil {
		return teleplay.Segment{}, errNotLeading
	}
	return p.locateInLibrary(ctx, key)
}

// locateInLibrary asks the library, on this node or on the leader, where a post is. Only the library's own answer keeps its
// kind, because the errors between nodes are not worded for viewers.
func (p *postCalls) locateInLibrary(ctx context.Context, key posts.Key) (s teleplay.Segment, err error) {
	err = p.callLeader(ctx, "locate", p.handleLocate, key, &s)
	if e, ok := errors.AsType[*teleplay.Error](err); ok && e.Code != errNoSuchPost.Code {
		return s, fmt.Errorf("ask the leader: %v", err)
	}
	return s, err
}

// handleLocate tells another node the address and the document of a post.
func (p *postCalls) handleLocate(ctx context.Context, _ [32]byte, body []byte) ([]byte, error) {
	l, post, err := p.readPostCall(body)
	if err != nil {
		return nil, err
	}
	return postAnswer(l.DB.Locate(ctx, post))
}

// isOriginal implements telegram.Options.IsOriginal.
func (p *postCalls) isOriginal(ctx context.Context, post int32, document int64) (bool, error) {
	return p.book.IsOriginal(ctx, post, document, p.documentIn)
}

// documentIn asks the library, on this node or on the leader, which document it has stored in a post.
func (p *postCalls) documentIn(ctx context.Context, post int32) (document int64, err error) {
	err = p.callLeader(ctx, "document", p.handleDocument, posts.Key{Number: post}, &document)
	return document, err
}

// documentIfLed is documentIn for callers that can do without an answer. It asks only once.
func (p *postCalls) documentIfLed(ctx context.Context, post int32) (document int64, err error) {
	ctx, cancel := context.WithTimeout(ctx, postCallTimeout)
	defer cancel()
	err = p.callOnce(ctx, "document", p.handleDocument, posts.Key{Number: post}, &document)
	return document, err
}

// callOnce makes a call about a post at the leader. If this node leads, it uses the call's own handler.
func (p *postCalls) callOnce(ctx context.Context, name string, own peer.CallHandler, post posts.Key, response any) error {
	body := post.Append(nil)
	answer, err := own(ctx, [32]byte{}, body)
	if leader, ok := p.cluster.leader(); ok && err == errNotLeading {
		answer, err = p.cluster.wire.Call(ctx, leader, name, body)
	}
	if err != nil || response == nil {
		return err
	}
	return json.Unmarshal(answer, response)
}

// callLeader repeats callOnce while the leader is unavailable.
func (p *postCalls) callLeader(ctx context.Context, name string, own peer.CallHandler, post posts.Key, response any) error {
	ctx, cancel := context.WithTimeout(ctx, postCallTimeout)
	defer cancel()
	for {
		err := p.callOnce(ctx, name, own, post, response)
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
	return postAnswer(l.DB.DocumentIn(ctx, post.Number))
}

// postAnswer encodes what the catalog has said about a post.
func postAnswer(answer any, err error) ([]byte, error) {
	if errors.Is(err, teleplay.ErrNotFound) {
		return nil, errNoSuchPost
	}
	if err != nil {
		return nil, err
	}
	return json.Marshal(answer)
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

// refusalPause lies between two reports of noteRefused, because only the bots of this node may be outside the channel.
const refusalPause = 10 * time.Second

// noteRefused lets the leader find out at once whether the channel of an attached post is lost, so that Play takes another version.
func (p *postCalls) noteRefused(post int32) {
	if last := p.refusedAt.Load(); last == nil || time.Since(*last) >= refusalPause {
		p.refusedAt.Store(new(time.Now()))
		p.noteMissing(post)
	}
}

// reportMissing sends the posts from noteMissing to the leader until ctx ends.
func (p *postCalls) reportMissing(ctx context.Context) {
	for {
		select {
		case post := <-p.missing:
			if err := p.callLeader(ctx, "missing", p.handleMissing, posts.Key{Number: post}, nil); err != nil {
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
		l.posts.Report(post.Number)
	}
	return nil, err
}

func (p *postCalls) readPostCall(body []byte) (l *LeaderTasks, post posts.Key, err error) {
	if post.UnmarshalText(body) != nil || post.Number == 0 {
		return nil, post, teleplay.Fail(teleplay.ErrInvalid, "", "The body must be the id of a post.")
	}
	if l = p.cluster.leading(); l == nil {
		return nil, post, errNotLeading
	}
	return l, post, nil
}
