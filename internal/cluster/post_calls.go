package cluster

import (
	"context"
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
)

// postCalls makes the calls to the leader that downloads need: where a post is, which document it must have, and reports of missing files.
type postCalls struct {
	cluster *Cluster
	book    *postcheck.Book
	storage *StorageChannels
	missing chan int32 // queue of posts that have lost their files, to be reported to the leader

	refusedAt atomic.Pointer[time.Time] // when noteRefused last reported a post
}

// A call about a post is retried every postCallRetry for at most postCallTimeout, because a failover may be in progress.
const postCallTimeout, postCallRetry = 2 * time.Second, 200 * time.Millisecond

// These calls go to the leader. The request is a posts.Key in its text form. The key's tag may be left out.
const (
	locateCall   Call[[]byte, teleplay.Segment] = "locate"   // asks for the post's address and document
	documentCall Call[[]byte, int64]            = "document" // asks which document the post must have
	missingCall  Call[[]byte, None]             = "missing"  // reports that the post has lost its file
)

// maxMissing is the capacity of the queue postCalls.missing.
const maxMissing = 1000

var errNoSuchPost = wording.Fail(teleplay.ErrNotFound, "no_such_post", texts.New("No file of the library has this post."))

// PostCatalog is the part of the catalog with which the leader answers calls about posts.
type PostCatalog interface {
	Locate(context.Context, posts.Key) (teleplay.Segment, error)
	DocumentIn(ctx context.Context, post int32) (int64, error)
}

// AnswerPostCalls registers the leader's handlers for calls about posts. report queues a post for a check, and must not block.
func AnswerPostCalls(calls LeaderCalls, catalog PostCatalog, report func(post int32)) {
	handlePost(calls, locateCall, catalog.Locate)
	handlePost(calls, documentCall, func(ctx context.Context, key posts.Key) (int64, error) { return catalog.DocumentIn(ctx, key.Number) })
	handlePost(calls, missingCall, func(_ context.Context, key posts.Key) (None, error) { report(key.Number); return None{}, nil })
}

func handlePost[Response any](calls LeaderCalls, call Call[[]byte, Response], handle func(context.Context, posts.Key) (Response, error)) {
	call.Handle(calls, func(ctx context.Context, _ string, body []byte) (response Response, err error) {
		var key posts.Key
		if key.UnmarshalText(body) != nil || key.Number == 0 {
			return response, teleplay.Fail(teleplay.ErrInvalid, "", "The body must be the id of a post.")
		}
		if response, err = handle(ctx, key); errors.Is(err, teleplay.ErrNotFound) {
			err = errNoSuchPost
		}
		return response, err
	})
}

// locate returns a post's address and expected document, from the cache or else from the leader. It implements telegram.Options.Locate.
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
	return p.storage.inFirstChannel(ctx, s)
}

// relocate looks up a post's address again after a download has failed, because the post may have moved. It implements telegram.Options.Relocate.
func (p *postCalls) relocate(ctx context.Context, key posts.Key) (teleplay.Segment, error) {
	storage, _ := p.storage.get()
	if s := p.book.Find(key); s.Address.Attached && !storage.Has(s.Address.Channel) {
		p.noteRefused(key.Number)
		return s, nil // no look-up is needed, because a post outside the storage channels never moves
	}
	if s := p.book.Relocate(ctx, key, p.locateIfLed); !s.Address.IsZero() || key.Number < 0 {
		return s, nil
	}
	return p.locate(ctx, key)
}

// locateIfLed is like locateInLibrary, but fails at once if no node leads. It is for callers that can continue without an answer.
func (p *postCalls) locateIfLed(ctx context.Context, key posts.Key) (teleplay.Segment, error) {
	if _, ok := p.cluster.Leader(); !ok && !p.cluster.Leads() {
		return teleplay.Segment{}, ErrNotLeading
	}
	return p.locateInLibrary(ctx, key)
}

// locateInLibrary asks the leader's catalog where a post is. Viewers are shown the message of a teleplay.Error, but errors between
// nodes are not meant for them. So it turns each error except errNoSuchPost into a plain error.
func (p *postCalls) locateInLibrary(ctx context.Context, key posts.Key) (s teleplay.Segment, err error) {
	s, err = askAboutPost(ctx, p.cluster, locateCall, key)
	if e, ok := errors.AsType[*teleplay.Error](err); ok && e.Code != errNoSuchPost.Code {
		return s, fmt.Errorf("ask the leader: %v", err)
	}
	return s, err
}

// isOriginal reports whether an edited post still has the document that the library stored in it. It implements telegram.Options.IsOriginal.
func (p *postCalls) isOriginal(ctx context.Context, post int32, document int64) (bool, error) {
	return p.book.IsOriginal(ctx, post, document, p.documentIn)
}

// documentIn asks the leader's catalog which document the library has stored in a post.
func (p *postCalls) documentIn(ctx context.Context, post int32) (document int64, err error) {
	return askAboutPost(ctx, p.cluster, documentCall, posts.Key{Number: post})
}

// documentIfLed is like documentIn, but does not retry. It is for callers that can continue without an answer.
func (p *postCalls) documentIfLed(ctx context.Context, post int32) (document int64, err error) {
	ctx, cancel := context.WithTimeout(ctx, postCallTimeout)
	defer cancel()
	return documentCall.AskLeader(ctx, p.cluster, posts.Key{Number: post}.Append(nil))
}

// askAboutPost sends a call to the leader, and retries for at most postCallTimeout while no leader is available.
func askAboutPost[Response any](ctx context.Context, c *Cluster, call Call[[]byte, Response], post posts.Key) (Response, error) {
	ctx, cancel := context.WithTimeout(ctx, postCallTimeout)
	defer cancel()
	for {
		response, err := call.AskLeader(ctx, c, post.Append(nil))
		if !errors.Is(err, teleplay.ErrUnavailable) || sleep.For(ctx, postCallRetry) != nil {
			return response, err
		}
	}
}

// noteMissing queues a report that a post has lost its file. If the queue is full, the report is dropped; a later download repeats it.
func (p *postCalls) noteMissing(post int32) {
	select {
	case p.missing <- post:
	default:
	}
}

// refusalPause is the minimum time between two reports by noteRefused. Without it, a node whose bots lack access to a channel would
// send the leader a report for each failed download.
const refusalPause = 10 * time.Second

// noteRefused tells the leader that the bots were refused access to an attached post. The leader then checks at once whether the
// post's channel is lost. If so, viewers get another version of the film.
func (p *postCalls) noteRefused(post int32) {
	if last := p.refusedAt.Load(); last == nil || time.Since(*last) >= refusalPause {
		p.refusedAt.Store(new(time.Now()))
		p.noteMissing(post)
	}
}

// ReportMissing sends the queued reports of posts without a file to the leader, until ctx ends.
func (b *Bots) ReportMissing(ctx context.Context) {
	p := b.posts
	for {
		select {
		case post := <-p.missing:
			if _, err := askAboutPost(ctx, p.cluster, missingCall, posts.Key{Number: post}); err != nil {
				p.cluster.Log.Debug("reporting a missing file to the leader failed", "message", post, "err", err)
			}
		case <-ctx.Done():
			return
		}
	}
}

// downloaders returns the nodes that may download a chunk, in the order in which to try them. If the post is outside the first storage
// channel, the list must include nodes of other sites. The ring adds those only for an id with a tag, so downloaders sets a dummy tag.
func (p *postCalls) downloaders(id teleplay.ChunkID) []string {
	if id.Tag == 0 && p.mayHaveAddress(id) {
		id.Tag = 1
	}
	return p.cluster.Ring.Downloaders(id)
}

// mayHaveAddress reports whether a chunk's post may be outside the first storage channel: its address is cached, or the library has moved.
func (p *postCalls) mayHaveAddress(id teleplay.ChunkID) bool {
	storage, _ := p.storage.get()
	return len(storage.Later) > 0 || !p.book.Find(id.Key()).Address.IsZero()
}
