package keep

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// The chunks of a file that Telegram has lost cannot be downloaded again. So they take their room before
// all other files, whatever the limits are, and no plan releases them. Because nobody may have noticed the loss yet,
// the planner also asks Options.Releasable for each post before it releases a chunk of it.

const (
	// confirmTimeout is short, because a node gets no new window meanwhile.
	confirmTimeout = 5 * time.Second
	confirmRetry   = time.Minute      // the shortest pause of a site's releases after a failure to confirm them
	withholdTime   = 10 * time.Minute // until the planner asks again for a post that must stay
)

// countLastCopies returns how many bytes of missing files each node keeps. Their second copies stay too, but count
// for no limit, because a spare must not take the room of a file.
func (s *site) countLastCopies(l *list) []int64 {
	kept := make([]int64, len(s.nodes))
	for _, post := range l.lastCopies {
		uncounted := Span{post.Key(), 0, chunksIn(post)}.set()
		for i, n := range s.nodes {
			first := s.keptOn(n, post.Key()).Intersection(uncounted)
			kept[i] += bytesOf(first, post)
			uncounted.InPlaceDifference(first)
		}
	}
	return kept
}

// rescueGaps returns what the site does not keep yet of the missing files that people keep. A cache may have it, or
// another segment's post. Files of which the site has nothing are left out, unless the other sites have them whole.
func (s *site) rescueGaps(l *list) (gaps []gap) {
	for _, file := range l.keptGone {
		var own []gap
		begun := false
		for _, post := range file {
			missing := Span{post.Key(), 0, chunksIn(post)}.set()
			for _, n := range s.nodes {
				all, _ := s.chunks(n, post.Key())
				begun = begun || all.Any()
				missing.InPlaceDifference(s.keptOn(n, post.Key()))
			}
			if missing.Any() {
				own = append(own, gap{post, missing})
			}
		}
		if begun || s.o.Inventory.HasAllAnywhere(teleplay.File{}.WithSegments(file)) {
			gaps = append(gaps, own...)
		}
	}
	return gaps
}

// rescue lets the nodes keep what their caches have of the gaps. Only the size of the disks limits that.
func (s *site) rescue(gaps []gap) {
	room := make([]int64, len(s.nodes))
	for i, n := range s.nodes {
		if n.keeps {
			room[i] = fileBytes(n.Room.KeptLimit - n.Room.Kept)
		}
	}
	for _, g := range gaps {
		s.keepCached(g, room)
	}
}

// releasable returns those of the spans that a node may release. It fails if that is not certain. The next plans leave
// out the others, so that they hold up no other release and no download.
func (p *Planner) releasable(ctx context.Context, s *site, spans []Span) ([]Span, error) {
	if len(spans) == 0 {
		return spans, nil
	}
	keys := slicesx.Map(spans, func(span Span) posts.Key { return span.Post })
	slices.SortFunc(keys, posts.Key.Compare)
	ctx, cancel := context.WithTimeout(ctx, confirmTimeout)
	defer cancel()
	free, err := p.o.Releasable(ctx, slices.Compact(keys))
	if err != nil {
		return nil, err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.DeleteFunc(spans, func(span Span) bool {
		if slices.Contains(free, span.Post) {
			return false
		}
		s.withheld[span.Post] = time.Now().Add(withholdTime)
		s.outdate()
		return true
	}), nil
}

func (s *site) withholds(post posts.Key) bool { return !s.withheld[post].IsZero() }

// askAgain ends the withholding of the posts that a new list no longer has, because a person may have released them.
func (s *site) askAgain(old, now *list) {
	has := func(l *list, post posts.Key) bool { return l.posts[post] || l.isLastCopy(post) }
	maps.DeleteFunc(s.withheld, func(post posts.Key, _ time.Time) bool { return has(old, post) && !has(now, post) })
}

// postponeReleases pauses the releases of a site after releasable has failed. The caller holds p.mu.
func (p *Planner) postponeReleases(s *site, err error) {
	pause := max(confirmRetry, teleplay.RetryAfter(err))
	p.o.Log.Debug("checking the posts of chunks before their release failed, retrying", "retry_in", pause, "err", err)
	s.nextRelease = time.Now().Add(pause)
	s.outdate()
}

// addGone adds the missing files from Options.Gone to a list. Their chunks also stay at the sites for which nobody keeps them.
func (l *list) addGone(kept, others []teleplay.File, isHere func(teleplay.File) bool) {
	l.lastCopies = map[posts.Key]teleplay.Segment{}
	for i, f := range slices.Concat(kept, others) {
		if !storable(f) {
			continue
		}
		if i < len(kept) && isHere(f) {
			l.keptGone = append(l.keptGone, f.Posts())
		}
		for _, post := range f.Posts() {
			l.lastCopies[post.Key()] = post
		}
	}
}

func (l *list) isLastCopy(post posts.Key) bool { return l.lastCopies[post].Message != 0 }
