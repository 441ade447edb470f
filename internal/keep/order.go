package keep

import (
	"iter"
	"time"

	"github.com/bits-and-blooms/bitset"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Order tells a node what to do with its disk. Carrying it out twice does no harm. Orders and results
// travel between nodes as JSON, so the names in the field tags must not change.
type Order struct {
	Epoch uint64 `json:"epoch"` // of the leader that sends the order
	// Protect replaces the chunks that the node evicts last; nil = they stay the same.
	Protect *[]Span `json:"protect,omitempty"`
	Release []Span  `json:"release,omitempty"` // chunks that the node no longer keeps
	Fill    *Fill   `json:"fill,omitempty"`
}

// Fill names chunks of one extent that a node must put on its disk.
type Fill struct {
	Span
	PostSize int64               `json:"post_size"`
	Class    teleplay.ChunkClass `json:"class"`
	From     string              `json:"from,omitempty"` // the node from which to copy the chunks, without any download; "" = any source
}

// Result is a node's answer to an order with a Fill.
type Result struct {
	Pending    bool          `json:"pending,omitempty"`    // the node is still at work, and continues if it gets the order again
	Downloaded int64         `json:"downloaded,omitempty"` // bytes that came from Telegram
	Failure    Failure       `json:"failure,omitempty"`
	Retry      time.Duration `json:"retry,omitempty"` // the length of a flood wait
	// ChannelLost adds to DownloadFailed that no bot may download from the channel of the post.
	ChannelLost bool `json:"channel_lost,omitempty"`
}

// Failure says why a node has not stored all chunks of a Fill; "" = it has stored them.
type Failure string

const (
	DiskFull       Failure = "disk_full"
	DiskFailed     Failure = "disk_failed"
	FloodWait      Failure = "flood_wait"
	PostGone       Failure = "post_gone"
	DownloadFailed Failure = "download_failed"
	NodeFailed     Failure = "node_failed" // the node has not answered, or has refused the order
)

// Span is the chunks of a post from the index First to the one before End.
type Span struct {
	Post  posts.Key `json:"post"`
	First uint      `json:"first"`
	End   uint      `json:"end"`
}

func (s Span) count() int { return int(s.End - s.First) }

func (s Span) valid() bool {
	return s.Post.Valid() && s.First < s.End && s.End <= teleplay.MaxFileSize/teleplay.ChunkSize
}

func (s Span) overlaps(o Span) bool { return s.Post == o.Post && s.First < o.End && o.First < s.End }

func (s Span) ids() iter.Seq[teleplay.ChunkID] {
	return func(yield func(teleplay.ChunkID) bool) {
		for i := s.First; i < s.End && yield(chunkOf(s.Post, i)); i++ {
		}
	}
}

func chunkOf(post posts.Key, index uint) teleplay.ChunkID {
	return teleplay.ChunkID{Message: post.Number, Tag: post.Tag, Index: uint16(index)}
}

// set returns the indexes of the span's chunks.
func (s Span) set() *bitset.BitSet { return bitset.New(s.End).FlipRange(s.First, s.End) }

func (f Fill) bytes() int64 {
	return min(f.PostSize, int64(f.End)*teleplay.ChunkSize) - int64(f.First)*teleplay.ChunkSize
}

func chunksIn(post teleplay.Segment) uint {
	return uint((post.Size + teleplay.ChunkSize - 1) / teleplay.ChunkSize)
}

// bytesOf returns the size of these chunks of a post.
func bytesOf(chunks *bitset.BitSet, post teleplay.Segment) int64 {
	n, count := int64(chunks.Count())*teleplay.ChunkSize, chunksIn(post)
	if count > 0 && chunks.Test(count-1) {
		n -= int64(count)*teleplay.ChunkSize - post.Size
	}
	return n
}

// appendSpans appends the spans that make up these chunks of a post.
func appendSpans(spans []Span, post posts.Key, chunks *bitset.BitSet) []Span {
	for i := range chunks.EachSet() {
		if last := len(spans) - 1; last >= 0 && spans[last].Post == post && spans[last].End == i {
			spans[last].End++
		} else {
			spans = append(spans, Span{post, i, i + 1})
		}
	}
	return spans
}
