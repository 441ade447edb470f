package keep

import (
	"cmp"
	"iter"
	"slices"

	"github.com/bits-and-blooms/bitset"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// maxBehind is how many chunks before a viewer's wish stay protected. A wish begins after what the viewer has
// read, and the filled chunks in between would otherwise be the first to leave the disk.
const maxBehind = 32

// wishes are all wishes for one site.
type wishes struct {
	viewers, night []Wish
	fetchNight     bool
}

func (w wishes) equal(o wishes) bool {
	same := func(a, b Wish) bool {
		return slices.EqualFunc(a.Stretches, b.Stretches, func(a, b Stretch) bool {
			return slices.Equal(a.File.Posts(), b.File.Posts()) && a.Range == b.Range && a.Step == b.Step
		})
	}
	return w.fetchNight == o.fetchNight && slices.EqualFunc(w.viewers, o.viewers, same) && slices.EqualFunc(w.night, o.night, same)
}

// window is a site's plan for the wishes: their most urgent chunks, as many as the site has room for. The nodes
// protect the whole window, so a chunk leaves the disk only after it has left the window.
type window struct {
	wishes         wishes
	stale          bool
	spans          []Span
	viewers, night queue
	had            map[posts.Key]*bitset.BitSet // for the posts of the viewers' files: the chunks that were stored in a window
}

// wishedPost says which nodes have which chunks of a post that a wish names.
type wishedPost struct {
	teleplay.Segment
	cached       []*bitset.BitSet // for each node: the chunks that it has or was told to fill
	kept, absent *bitset.BitSet   // the chunks that present nodes keep, and those that absent ones keep
	wished       *bitset.BitSet   // the chunks that the plan has looked at
	lastSpan     int              // 1 + the index of the post's last span in the window
}

// windowPlan is the state of planWindow.
type windowPlan struct {
	*site
	posts   map[posts.Key]*wishedPost
	left    int     // chunks that still fit into the window
	room    []int64 // for each node: the bytes that it can still fill
	missing []wishedChunk
}

type wishedChunk struct {
	post  *wishedPost
	index uint
	queue *queue
}

// planWindow cuts the wishes to the site's room, and finds nodes for the missing chunks.
func (s *site) planWindow(w wishes) {
	had := map[posts.Key]*bitset.BitSet{}
	for _, wish := range w.viewers {
		for _, stretch := range wish.Stretches {
			for _, post := range stretch.File.Posts() {
				had[post.Key()] = cmp.Or(had[post.Key()], s.window.had[post.Key()], new(bitset.BitSet))
			}
		}
	}
	s.window = window{wishes: w, had: had}
	p := windowPlan{site: s, posts: map[posts.Key]*wishedPost{}, room: make([]int64, len(s.nodes))}
	for i, n := range s.nodes {
		if n.fills {
			chunks := n.Room.FilledLimit / cache.SpaceFor(teleplay.ChunkSize)
			p.room[i], p.left = chunks*teleplay.ChunkSize, min(p.left+int(chunks), maxOrderChunks)
		}
	}
	behind := int64(min(maxBehind, p.left/2/max(len(w.viewers), 1))) * teleplay.ChunkSize
	for _, wish := range w.viewers {
		if len(wish.Stretches) > 0 && storable(wish.Stretches[0].File) {
			first := wish.Stretches[0]
			start := first.File.ChunkAt(min(max(first.Range.Start, 0), first.File.Size-1)).Start
			for c := range first.File.Chunks(teleplay.Range{Start: start - behind, Length: behind}) {
				p.take(&first, c.ID, nil, false)
			}
		}
	}
	p.takeInTurns(w.viewers, &s.window.viewers, false)
	if w.fetchNight {
		p.takeInTurns(w.night, &s.window.night, true)
	} else {
		p.takeInTurns(w.night, nil, true)
	}
	// All stored chunks of the window have their room now, so no missing one pushes them out.
	for _, c := range p.missing {
		if i := s.place(c.post.Segment, c.index, p.room); i >= 0 {
			s.add(c.queue, s.nodes[i], c.post.Segment, c.index, teleplay.ClassFilled, false)
			p.room[i] -= teleplay.ChunkSize
		}
	}
	s.forgetJobs(func(j *job) bool {
		post := p.posts[j.Post]
		return j.Class == teleplay.ClassFilled && (post == nil || post.wished.IntersectionCardinality(j.set()) == 0)
	})
}

func (p *windowPlan) takeInTurns(wishes []Wish, q *queue, night bool) {
	for stretch, id := range inTurns(wishes) {
		if p.left <= 0 {
			return
		}
		p.take(stretch, id, q, night)
	}
}

// take adds a chunk to the window. If it is missing, it goes into the queue q, unless that is nil. Kept chunks
// need no room. Only a viewer needs a second copy of what an absent node keeps.
func (p *windowPlan) take(s *Stretch, id teleplay.ChunkID, q *queue, night bool) {
	post, index := p.post(s.File, id.Key()), uint(id.Index)
	if post.wished.Test(index) || post.kept.Test(index) || (night && post.absent.Test(index)) || p.throttle.failed[id.Key()].gone {
		return
	}
	stored := false
	for i, cached := range post.cached {
		if cached.Test(index) {
			p.room[i] -= teleplay.ChunkSize
			stored = true
		}
	}
	if !stored && p.throttle.isLost(post.Address.Channel) { // it must not take the room of other films
		return
	}
	if !night {
		// The last step includes what a viewer has watched. A small cache has evicted that, and must not fetch it again.
		had := p.window.had[id.Key()]
		if !stored && (q == nil || (s.Step == NextRest && had.Test(index))) {
			return
		}
		if stored {
			had.Set(index)
		}
	}
	post.wished.Set(index)
	p.left--
	if spans := p.window.spans; post.lastSpan > 0 && spans[post.lastSpan-1].End == index {
		spans[post.lastSpan-1].End++
	} else {
		p.window.spans = append(spans, Span{id.Key(), index, index + 1})
		post.lastSpan = len(p.window.spans)
	}
	if !stored && q != nil {
		p.missing = append(p.missing, wishedChunk{post, index, q})
	}
}

func (p *windowPlan) post(f teleplay.File, key posts.Key) *wishedPost {
	if post := p.posts[key]; post != nil {
		return post
	}
	segments := f.Posts()
	post := &wishedPost{
		Segment: segments[slices.IndexFunc(segments, func(s teleplay.Segment) bool { return s.Key() == key })],
		kept:    new(bitset.BitSet), absent: new(bitset.BitSet), wished: new(bitset.BitSet),
	}
	for _, n := range p.nodes {
		cached := new(bitset.BitSet)
		if n.Present {
			all, _ := p.chunks(n, key)
			cached = all.Union(p.ordered(n, key, teleplay.ClassFilled))
			post.kept.InPlaceUnion(p.keptOn(n, key))
		} else {
			post.absent.InPlaceUnion(p.keptOn(n, key))
		}
		post.cached = append(post.cached, cached)
	}
	p.throttle.noteAddress(post.Segment)
	p.posts[key] = post
	return post
}

// inTurns returns the chunks of all wishes: the lowest step first, and within a step one extent of each wish in
// turn.
func inTurns(wishes []Wish) iter.Seq2[*Stretch, teleplay.ChunkID] {
	return func(yield func(*Stretch, teleplay.ChunkID) bool) {
		var rest [][]Stretch
		for _, w := range wishes {
			rest = append(rest, slices.DeleteFunc(slices.Clone(w.Stretches), func(s Stretch) bool { return !storable(s.File) }))
		}
		for {
			if rest = slices.DeleteFunc(rest, func(s []Stretch) bool { return len(s) == 0 }); len(rest) == 0 {
				return
			}
			step := rest[0][0].Step
			for _, stretches := range rest {
				step = min(step, stretches[0].Step)
			}
			for i := range rest {
				s := &rest[i][0]
				if s.Step != step {
					continue
				}
				end, next := s.Range.End(), s.Range.End()
				for c := range s.File.Chunks(s.Range) {
					if !yield(s, c.ID) {
						return
					}
					if (c.ID.Index+1)%teleplay.ExtentChunks == 0 {
						next = c.End()
						break
					}
				}
				s.Range = teleplay.Range{Start: next, Length: end - next}
				if next >= end {
					rest[i] = rest[i][1:]
				}
			}
		}
	}
}
