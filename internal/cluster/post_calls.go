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

// postCalls connects the downloads of a node with the leader, which knows where each post is and which document it
// must have.
type postCalls struct {
	cluster *Cluster
	book    *postcheck.Book
	storage *StorageChannels
	missing chan int32 // posts that have lost their files, and that this node must report to the leader

	refusedAt atomic.Pointer[time.Time] // see noteRefused
}

// A node repeats a call about a post every postCallRetry for at most postCallTimeout, because the leader
// may just have changed.
const postCallTimeout, postCallRetry = 2 * time.Second, 200 * time.Millisecond

// The request of these calls to the leader is the key of a post as text, which may lack its tag.
const (
	locateCall   Call[[]byte, teleplay.Segment] = "locate"   // the post's address and document
	documentCall Call[[]byte, int64]            = "document" // the document that the library has stored in the post
	missingCall  Call[[]byte, None]             = "missing"  // reports that the post has lost its file
)

// maxMissing is how many reports of missing posts can wait to be sent.
const maxMissing = 1000

var errNoSuchPost = wording.Fail(teleplay.ErrNotFound, "no_such_post", texts.New("No file of the library has this post."))

// PostCatalog is what the leader knows about posts.
type PostCatalog interface {
	Locate(context.Context, posts.Key) (teleplay.Segment, error)
	DocumentIn(ctx context.Context, post int32) (int64, error)
}

// AnswerPostCalls registers the leader's handlers. report queues a post for a check, and must not block.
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
	return p.storage.inFirstChannel(ctx, s)
}

// relocate implements telegram.Options.Relocate.
func (p *postCalls) relocate(ctx context.Context, key posts.Key) (teleplay.Segment, error) {
	storage, _ := p.storage.get()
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
	if _, ok := p.cluster.Leader(); !ok && !p.cluster.Leads() {
		return teleplay.Segment{}, ErrNotLeading
	}
	return p.locateInLibrary(ctx, key)
}

// locateInLibrary asks the library, on this node or on the leader, where a post is. Only the library's own answer keeps its
// kind, because the errors between nodes are not worded for viewers.
func (p *postCalls) locateInLibrary(ctx context.Context, key posts.Key) (s teleplay.Segment, err error) {
	s, err = askAboutPost(ctx, p.cluster, locateCall, key)
	if e, ok := errors.AsType[*teleplay.Error](err); ok && e.Code != errNoSuchPost.Code {
		return s, fmt.Errorf("ask the leader: %v", err)
	}
	return s, err
}

// isOriginal implements telegram.Options.IsOriginal.
func (p *postCalls) isOriginal(ctx context.Context, post int32, document int64) (bool, error) {
	return p.book.IsOriginal(ctx, post, document, p.documentIn)
}

// documentIn asks the library, on this node or on the leader, which document it has stored in a post.
func (p *postCalls) documentIn(ctx context.Context, post int32) (document int64, err error) {
	return askAboutPost(ctx, p.cluster, documentCall, posts.Key{Number: post})
}

// documentIfLed is documentIn for callers that can do without an answer. It asks only once.
func (p *postCalls) documentIfLed(ctx context.Context, post int32) (document int64, err error) {
	ctx, cancel := context.WithTimeout(ctx, postCallTimeout)
	defer cancel()
	return documentCall.AskLeader(ctx, p.cluster, posts.Key{Number: post}.Append(nil))
}

// askAboutPost makes a call at the leader, and retries it while no leader is available.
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

// noteMissing implements telegram.Options.OnMissing. A report that is lost is made again by a later download.
func (p *postCalls) noteMissing(post int32) {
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

// ReportMissing tells the leader of each post in which a download has found no file, until ctx ends.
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

// downloaders is ring.Ring.Downloaders, which knows a post with an address only by its tag.
func (p *postCalls) downloaders(id teleplay.ChunkID) []string {
	if id.Tag == 0 && p.mayHaveAddress(id) {
		id.Tag = 1
	}
	return p.cluster.Ring.Downloaders(id)
}

// mayHaveAddress is true for a post whose address this node knows, and for all posts of a library that has moved.
func (p *postCalls) mayHaveAddress(id teleplay.ChunkID) bool {
	storage, _ := p.storage.get()
	return len(storage.Later) > 0 || !p.book.Find(id.Key()).Address.IsZero()
}
