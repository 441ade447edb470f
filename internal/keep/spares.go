package keep

import (
	"maps"
	"slices"
	"time"

	"github.com/bits-and-blooms/bitset"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// The chunks of a file are spread over the nodes, so the loss of the leader's disk would cut a hole into most files. So
// another node copies each kept chunk that only the leader has. Such a spare is an ordinary second copy: it uses only room
// that no file needs, and is released when one does.

// spareRetry is the pause after a spare could not be copied.
const spareRetry = 10 * time.Second

// makesSpares reports whether the site has the leader, which is then its first node, and may copy from it now.
func (s *site) makesSpares() bool {
	return s.o.Spares && s.nextSpare.IsZero() && len(s.nodes) > 1 && s.nodes[0].ID == s.o.Inventory.Self()
}

func (n *node) takesSpares() bool { return n.keeps && len(n.release) == 0 }

// planSpares finds nodes for spares of at most budget bytes. room has the bytes that each node has left.
func (s *site) planSpares(room []int64, budget int64) {
	k := &s.keeping
	queued := map[posts.Key]bool{}
	if s.makesSpares() && len(k.unplaced) == 0 {
		for i, n := range s.nodes {
			if i == 0 || !n.takesSpares() {
				room[i] = 0
			}
		}
		for _, post := range slices.Concat(k.list.files...) {
			if !k.noRoom[post.Key()] && !k.spares.full() {
				bytes := s.queueSpares(post, room, budget)
				budget, queued[post.Key()] = budget-bytes, bytes > 0
			}
		}
	}
	maps.DeleteFunc(s.arriving, func(post posts.Key, _ bool) bool { return !k.spares.full() && !queued[post] && len(s.jobs[post]) == 0 })
}

// queueSpares adds the jobs for one post, and returns their bytes.
func (s *site) queueSpares(post teleplay.Segment, room []int64, budget int64) (bytes int64) {
	chunks := s.onlyOnLeader(post.Key())
	for _, n := range s.nodes[1:] {
		chunks.InPlaceDifference(s.ordered(n, post.Key(), teleplay.ClassKept))
	}
	for index := range chunks.EachSet() {
		i, size := s.place(post, index, room), chunkLength(post, index)
		for i >= 0 && room[i] < size { // unlike a first copy, a spare never exceeds a node's room
			room[i] = 0
			i = s.place(post, index, room)
		}
		if i < 0 || bytes+size > budget {
			break
		}
		q := &s.keeping.spares
		s.add(q, s.nodes[i], post, index, teleplay.ClassKept, true)
		q.jobs[len(q.jobs)-1].From = s.nodes[0].ID
		room[i], bytes = room[i]-size, bytes+size
	}
	return bytes
}

func (s *site) onlyOnLeader(post posts.Key) *bitset.BitSet {
	_, chunks := s.chunks(s.nodes[0], post)
	for _, n := range s.nodes[1:] {
		_, kept := s.chunks(n, post)
		chunks.InPlaceDifference(kept)
	}
	return chunks
}

// awaitsSpares reports whether the leader has just stored chunks of a post, and their spares may still come.
func (s *site) awaitsSpares(post posts.Key) bool {
	return s.arriving[post] && s.makesSpares() && slices.ContainsFunc(s.nodes[1:], (*node).takesSpares) && s.onlyOnLeader(post).Any()
}

// giveWay releases second copies for the chunks that have found no node. The site's limit does not show that need if
// the free room is on a node that is absent or cannot write.
func (s *site) giveWay(copies []copyOn) {
	k := &s.keeping
	if len(k.unplaced) == 0 {
		return
	}
	need := k.missing
	for _, c := range copies {
		if n := s.nodes[c.node]; need > 0 && n.keeps && !k.noRoom[c.post.Key()] && len(n.release) < maxReleases {
			n.release = appendSpans(n.release, c.post.Key(), c.chunks)
			need -= bytesOf(c.chunks, c.post)
		}
	}
	if need < k.missing {
		clear(k.unplaced) // the next plan knows whether there is a problem
	}
}
