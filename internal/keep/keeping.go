package keep

import (
	"cmp"
	"slices"
	"time"

	"github.com/bits-and-blooms/bitset"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// maxReleases bounds the spans that one plan releases on a node. The next plan releases the next ones.
const maxReleases = 8192

// keeping is a site's plan for the kept files.
type keeping struct {
	list    *list
	planned time.Time
	stale   bool // a node or a job has failed or come back, or a queue is empty
	grown   bool // the kept bytes or the free space of a node have changed, as they do with each job
	strict  bool // an administrator has changed the limit while this planner runs

	used        int64              // the size of the files that have room
	noRoom      map[posts.Key]bool // the posts of the other files
	noRoomBytes int64
	missing     int64               // bytes that are neither kept nor ordered
	before      map[posts.Key]int64 // for each post with such bytes: those of the posts before it
	started     int64               // those of the missing bytes that were ordered after the plan was made
	unplaced    map[posts.Key]bool  // posts with chunks that no node can take at the moment
	local       queue               // jobs for chunks that are in the cache
	downloads   queue
	spares      queue
}

// due reports whether the site needs a new plan for the same list.
func (k *keeping) due() bool {
	age := time.Since(k.planned) - k.list.cost()
	return (k.stale && age >= passInterval/2) || (k.grown && age >= 4*passInterval)
}

func (k *keeping) lacksRoom() bool { return len(k.noRoom)+len(k.unplaced) > 0 }

// copyOn is kept chunks of a post on the node with this index.
type copyOn struct {
	node   int
	post   teleplay.Segment
	chunks *bitset.BitSet
}

// gap is the chunks of a post that the site must still keep.
type gap struct {
	post   teleplay.Segment
	chunks *bitset.BitSet
}

// planKeeping decides which files have room, where their missing chunks go, and what the nodes release. It
// looks at posts as bitmaps, and at single chunks only for the next jobs.
//
// A new file needs room below the limit. A file that the site has begun to keep goes first, and stays when only
// the free space of the disks shrinks: otherwise a temporary file of another program would cost a download.
func (s *site) planKeeping(l *list) {
	s.askAgain(cmp.Or(s.keeping.list, l), l)
	newLimit := s.keeping.list != nil && s.keeping.list.limit != l.limit
	s.keeping = keeping{
		list: l, planned: time.Now(), strict: s.keeping.strict || newLimit,
		noRoom: map[posts.Key]bool{}, before: map[posts.Key]int64{}, unplaced: map[posts.Key]bool{},
	}
	k := &s.keeping
	kept, begun := s.countKept(l)
	lastCopies := s.countLastCopies(l)
	for i, bytes := range lastCopies {
		kept[i], k.used = kept[i]+bytes, k.used+bytes
	}
	limit, shares := s.limit(l.limit)
	var held, stored int64
	for i, n := range s.nodes {
		n.held = max(n.held, shares[i])
		if newLimit {
			n.held = shares[i]
		} else if !k.strict {
			n.held = max(n.held, kept[i])
		}
		if n.KeepSizeSet {
			n.held = min(n.held, n.KeepSize)
		}
		held, stored = held+n.held, stored+kept[i]
	}
	if l.limit > 0 {
		held = min(held, l.limit)
	}
	k.choose(begun, true, held)
	k.choose(begun, false, limit.Bytes)
	gaps, surplus := s.findGaps(lastCopies)
	endangered := s.rescueGaps(l)
	s.rescue(endangered)
	gaps = append(endangered, gaps...)
	pending := slices.ContainsFunc(s.nodes, func(n *node) bool { return n.Pending })
	if pending { // it may keep what seems to be missing
		gaps, surplus = nil, nil
	}
	surplus = s.planReleases(surplus, kept, stored+k.missing-held)

	room := make([]int64, len(s.nodes))
	for i, n := range s.nodes {
		if n.keeps {
			// Small files take more disk space than their sizes, and a job that finds no space wastes its download.
			room[i] = min(n.held-kept[i], n.maxShare()-kept[i], fileBytes(n.Room.KeptLimit-n.Room.Kept))
		}
	}
	for _, g := range gaps {
		s.keepCached(g, room)
	}
	for _, g := range gaps {
		s.keepMissing(g, room)
	}
	if !pending {
		s.planSpares(room, min(held, limit.Bytes)-stored-k.missing)
		s.giveWay(surplus)
	}
}

// keptOn returns the chunks of a post that a node keeps or was told to keep.
func (s *site) keptOn(n *node, post posts.Key) *bitset.BitSet {
	_, kept := s.chunks(n, post)
	if len(s.jobs[post]) == 0 {
		return kept
	}
	return kept.Union(s.ordered(n, post, teleplay.ClassKept))
}

// countKept returns how many bytes of the list each node keeps, and of which files the site keeps any.
func (s *site) countKept(l *list) (kept []int64, begun []bool) {
	kept, begun = make([]int64, len(s.nodes)), make([]bool, len(l.files))
	for f, file := range l.files {
		for _, post := range file {
			for i, n := range s.nodes {
				bytes := bytesOf(s.keptOn(n, post.Key()), post)
				kept[i], begun[f] = kept[i]+bytes, begun[f] || bytes > 0
			}
		}
	}
	return kept, begun
}

// choose gives room, up to limit, to the files that are begun, or to those that are not.
func (k *keeping) choose(begun []bool, which bool, limit int64) {
	for f, file := range k.list.files {
		switch size := sizeOf(file); {
		case begun[f] != which:
		case k.used+size <= limit:
			k.used += size
		default:
			k.noRoomBytes += size
			for _, post := range file {
				k.noRoom[post.Key()] = true
			}
		}
	}
}

// findGaps returns what is missing of the files that have room, and the kept chunks that the site can do
// without: second copies, and those of the other files. Chunks above a node's own limit count as missing, and
// become second copies when another node has them. counted has the bytes that each node keeps besides.
func (s *site) findGaps(counted []int64) (gaps []gap, surplus []copyOn) {
	k := &s.keeping
	for _, file := range k.list.files {
		for _, post := range file {
			missing := Span{post.Key(), 0, chunksIn(post)}.set()
			var rest []copyOn
			for i, n := range s.nodes {
				kept := s.keptOn(n, post.Key())
				if !k.noRoom[post.Key()] {
					// A node takes a chunk while it has any room, so it may be above its limit by less than one.
					needed := firstBytes(kept.Intersection(missing), post, n.held+teleplay.ChunkSize-1-counted[i])
					counted[i] += bytesOf(needed, post)
					missing.InPlaceDifference(needed)
					kept = kept.Difference(needed)
				}
				if kept.Any() && n.reachable {
					rest = append(rest, copyOn{i, post, kept})
				}
			}
			if !k.noRoom[post.Key()] && len(rest) > 0 {
				s.leaveOnlyCopies(rest, missing)
			}
			surplus = append(surplus, rest...)
			if !k.noRoom[post.Key()] && missing.Any() {
				gaps, k.before[post.Key()] = append(gaps, gap{post, missing}), k.missing
				k.missing += bytesOf(missing, post)
			}
		}
	}
	return gaps, surplus
}

// firstBytes removes chunks from the end of the set until it has at most limit bytes.
func firstBytes(chunks *bitset.BitSet, post teleplay.Segment, limit int64) *bitset.BitSet {
	if bytesOf(chunks, post) <= limit {
		return chunks
	}
	for index := range chunks.EachSet() {
		if limit -= chunkLength(post, index); limit < 0 {
			chunks.Clear(index)
		}
	}
	return chunks
}

// leaveOnlyCopies reduces the surplus chunks of a post to those that a present node keeps for certain, and not as
// a surplus chunk itself.
func (s *site) leaveOnlyCopies(rest []copyOn, missing *bitset.BitSet) {
	certain := new(bitset.BitSet)
	for i, n := range s.nodes {
		_, kept := s.chunks(n, rest[0].post.Key())
		if n.reachable {
			if at := slices.IndexFunc(rest, func(c copyOn) bool { return c.node == i }); at >= 0 {
				kept = kept.Difference(rest[at].chunks)
			}
			certain.InPlaceUnion(kept)
		}
	}
	certain.InPlaceDifference(missing)
	for _, c := range rest {
		c.chunks.InPlaceIntersection(certain)
	}
}

// planReleases releases what is not in the list. It also releases surplus chunks: on nodes that are above their
// limit, and until the site has gained need bytes; second copies first, then files from the end of the list. It
// subtracts them from kept, and returns the surplus chunks that it could release too.
func (s *site) planReleases(surplus []copyOn, kept []int64, need int64) (left []copyOn) {
	k := &s.keeping
	if k.list.anyKept {
		s.firstRelease = time.Time{}
	}
	for _, n := range s.nodes {
		n.release = nil
		if !n.reachable {
			continue
		}
		if time.Now().Before(s.firstRelease) {
			k.stale = k.stale || n.Room.Kept > 0
			continue
		}
		for _, post := range s.o.Inventory.KeptPosts(n.ID) {
			if !k.list.posts[post] && !k.list.isLastCopy(post) && !s.withholds(post) && len(n.release) < maxReleases {
				_, chunks := s.chunks(n, post)
				n.release = appendSpans(n.release, post, chunks)
			}
		}
	}
	surplus = slices.DeleteFunc(surplus, func(c copyOn) bool { return s.withholds(c.post.Key()) })
	slices.Reverse(surplus)
	slices.SortStableFunc(surplus, func(a, b copyOn) int { return compareBool(k.noRoom[a.post.Key()], k.noRoom[b.post.Key()]) })
	var dropped posts.Key // the last released post without room; its chunks on the other nodes are useless too
	for _, c := range surplus {
		n := s.nodes[c.node]
		if need > 0 && k.noRoom[c.post.Key()] && !k.strict && time.Now().Before(s.firstCut) {
			need, k.stale = 0, true
		}
		if (need > 0 || kept[c.node] >= n.held+teleplay.ChunkSize || c.post.Key() == dropped) && len(n.release) < maxReleases {
			if k.noRoom[c.post.Key()] {
				dropped = c.post.Key()
			}
			n.release = appendSpans(n.release, c.post.Key(), c.chunks)
			bytes := bytesOf(c.chunks, c.post)
			need, kept[c.node] = need-bytes, kept[c.node]-bytes
		} else {
			left = append(left, c)
		}
	}
	return left
}

// keepCached lets nodes keep the chunks of a gap that they have in their caches, and removes them from the gap.
func (s *site) keepCached(g gap, room []int64) {
	for i, n := range s.nodes {
		if room[i] <= 0 {
			continue
		}
		all, _ := s.chunks(n, g.post.Key())
		for index := range all.Intersection(g.chunks).EachSet() {
			if room[i] <= 0 {
				break
			}
			s.add(&s.keeping.local, n, g.post, index, teleplay.ClassKept, true)
			room[i] -= chunkLength(g.post, index)
			g.chunks.Clear(index)
		}
	}
}

// keepMissing finds nodes for the chunks of a gap.
func (s *site) keepMissing(g gap, room []int64) {
	k := &s.keeping
	s.throttle.noteAddress(g.post)
	for index := range g.chunks.EachSet() {
		if k.downloads.full() || s.throttle.isLost(g.post.Address.Channel) {
			return
		}
		i := s.place(g.post, index, room)
		if i < 0 {
			k.unplaced[g.post.Key()] = true
			return
		}
		s.add(&k.downloads, s.nodes[i], g.post, index, teleplay.ClassKept, false)
		room[i] -= chunkLength(g.post, index)
		if _, failed := s.throttle.failed[g.post.Key()]; failed {
			return
		}
	}
}

func chunkLength(post teleplay.Segment, index uint) int64 {
	return int64(teleplay.ChunkID{Index: uint16(index)}.Length(post.Size))
}
