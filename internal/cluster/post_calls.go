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

// postCalls talks to the leader about the Telegram posts that this node downloads. It asks where a post is and which document (Telegram's word for a
// file) the post should contain. It also reports posts whose file is gone.
type postCalls struct {
	cluster *Cluster
	book    *postcheck.Book
	storage *StorageChannels
	missing chan int32 // queue of Telegram posts to report to the leader because their file is gone or inaccessible

	refusedAt atomic.Pointer[time.Time] // when this node last told the leader that Telegram denied its bots access to a post
}

// While no leader is available, as during a failover, askAboutPost retries every postCallRetry. It gives up after postCallTimeout.
const postCallTimeout, postCallRetry = 2 * time.Second, 200 * time.Millisecond

// These calls go to the leader, and each concerns one Telegram post. The request is the post's posts.Key as text, in which Key.Tag is optional.
const (
	locateCall   Call[[]byte, teleplay.Segment] = "locate"   // asks for the post's channel, message id and Telegram document id
	documentCall Call[[]byte, int64]            = "document" // asks for the id of the Telegram document that the post should contain
	missingCall  Call[[]byte, None]             = "missing"  // reports that the post's file is gone from Telegram or inaccessible
)

// maxMissing is the capacity of the queue postCalls.missing.
const maxMissing = 1000

var errNoSuchPost = wording.Fail(teleplay.ErrNotFound, "no_such_post", texts.New("No file of the library has this post."))

// PostCatalog is the part of the catalog with which the leader answers calls about posts.
type PostCatalog interface {
	Locate(context.Context, posts.Key) (teleplay.Segment, error)
	DocumentIn(ctx context.Context, post int32) (int64, error)
}

// AnswerPostCalls registers the leader's handlers for calls about Telegram posts.
// When a node says that a post's file is gone, the handler calls report(), which must queue a check of that post without blocking.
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

// locate returns where a post is in Telegram and the id of the document that it should contain. It asks the leader unless the answer is cached. It
// implements telegram.Options.Locate.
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

// relocate implements telegram.Options.Relocate. It looks a post up again after a failed download, as the file might now be in another storage channel.
func (p *postCalls) relocate(ctx context.Context, key posts.Key) (teleplay.Segment, error) {
	storage, _ := p.storage.get()
	if s := p.book.Find(key); s.Address.Attached && !storage.Has(s.Address.Channel) {
		p.noteRefused(key.Number)
		return s, nil // the cached location is still right: TelePlay only moves files that are in its storage channels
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

// locateInLibrary asks the leader's catalog where a post is in Telegram. It converts each teleplay.Error except errNoSuchPost into a plain error.
// Otherwise viewers would see internal messages between nodes, because the API shows the text of a teleplay.Error.
func (p *postCalls) locateInLibrary(ctx context.Context, key posts.Key) (s teleplay.Segment, err error) {
	s, err = askAboutPost(ctx, p.cluster, locateCall, key)
	if e, ok := errors.AsType[*teleplay.Error](err); ok && e.Code != errNoSuchPost.Code {
		return s, fmt.Errorf("ask the leader: %v", err)
	}
	return s, err
}

// isOriginal reports whether an edited Telegram post still has its original file, by comparing the given document id with the catalog's.
// It implements telegram.Options.IsOriginal.
func (p *postCalls) isOriginal(ctx context.Context, post int32, document int64) (bool, error) {
	return p.book.IsOriginal(ctx, post, document, p.documentIn)
}

// documentIn asks the leader's catalog for the id of the Telegram document (the file) that a post should contain.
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

// noteMissing queues a report to the leader that a post's file is gone from Telegram. If the queue is full, the report is dropped. The next failed
// download of that post reports it again.
func (p *postCalls) noteMissing(post int32) {
	select {
	case p.missing <- post:
	default:
	}
}

// refusalPause is the minimum time between two reports by noteRefused. Without it, a node whose bots lack access to a channel would
// send the leader a report for each failed download.
const refusalPause = 10 * time.Second

// noteRefused tells the leader that Telegram denied the bots access to a post in an attached channel (a person's channel that TelePlay only reads). The
// leader then checks at once whether the whole channel is inaccessible. If so, viewers get another version of the film.
func (p *postCalls) noteRefused(post int32) {
	if last := p.refusedAt.Load(); last == nil || time.Since(*last) >= refusalPause {
		p.refusedAt.Store(new(time.Now()))
		p.noteMissing(post)
	}
}

// ReportMissing tells the leader about each Telegram post that noteMissing has queued because its file is gone or inaccessible. It runs until ctx ends.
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

// downloaders returns the nodes that can be asked to download a chunk from Telegram, best first. If the chunk's post is outside the first storage
// channel, it is possible that only bots at other sites have access, so those sites' nodes must be included. Ring.Downloaders includes them whenever
// id.Tag is not 0, so this function sets a dummy Tag.
func (p *postCalls) downloaders(id teleplay.ChunkID) []string {
	if id.Tag == 0 && p.mayHaveAddress(id) {
		id.Tag = 1
	}
	return p.cluster.Ring.Downloaders(id)
}

// mayHaveAddress reports whether a chunk's post might be outside the first storage channel. That is so if the library has ever moved to another storage
// channel, or if this node has cached an explicit address (channel and message id) for the post.
func (p *postCalls) mayHaveAddress(id teleplay.ChunkID) bool {
	storage, _ := p.storage.get()
	return len(storage.Later) > 0 || !p.book.Find(id.Key()).Address.IsZero()
}
