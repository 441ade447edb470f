package keep

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/posts"
)

// The chunks of a file that the storage channel has lost cannot be downloaded again. So they take their room before
// all other files, whatever the limits are, and no plan releases them. Because nobody may have noticed the loss yet,
// the planner also asks for each post before it releases a chunk of it.

const (
	// confirmTimeout is short, because a node gets no new window meanwhile.
	confirmTimeout = 5 * time.Second
	confirmRetry   = time.Minute      // the shortest pause of a site's releases after a failure to confirm them
	withholdTime   = 10 * time.Minute // until the planner asks again whether the channel of a post is lost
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
// another segment's post. Files of which the site has nothing are left out.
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
		if begun {
			gaps = append(gaps, own...)
		}
	}
	return gaps
}

// withholdLost returns the spans without those whose channel is lost. They may be last copies, and nobody can confirm
// that they are not. The next plans leave them out, so that they hold up no other release and no download.
func (p *Planner) withholdLost(ctx context.Context, s *site, spans []Span) []Span {
	if p.o.InLostChannel == nil {
		return spans
	}
	ctx, cancel := context.WithTimeout(ctx, confirmTimeout)
	defer cancel()
	return slices.DeleteFunc(spans, func(span Span) bool {
		if !p.o.InLostChannel(ctx, span.Post) {
			return false
		}
		p.mu.Lock()
		defer p.mu.Unlock()
		s.withheld[span.Post] = time.Now().Add(withholdTime)
		s.outdate()
		return true
	})
}

func (s *site) withholds(post posts.Key) bool { return !s.withheld[post].IsZero() }

// withoutLastCopies returns those of the spans that a node may release. It fails if that is not certain.
func (p *Planner) withoutLastCopies(ctx context.Context, spans []Span) ([]Span, error) {
	if len(spans) == 0 {
		return nil, nil
	}
	if p.o.Confirm != nil {
		var numbers []int32
		for _, s := range spans {
			numbers = append(numbers, s.Post.Number)
		}
		ctx, cancel := context.WithTimeout(ctx, confirmTimeout)
		defer cancel()
		if err := p.o.Confirm(ctx, slices.Compact(numbers)); err != nil {
			return nil, err
		}
	}
	l, err := p.list.read(ctx) // a file may have been marked since the plan was made
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(spans, func(s Span) bool { return l.isLastCopy(s.Post) }), nil
}

// postponeReleases pauses the releases of a site after withoutLastCopies has failed. The caller holds p.mu.
func (p *Planner) postponeReleases(s *site, err error) {
	pause := confirmRetry
	if e, ok := errors.AsType[*teleplay.Error](err); ok {
		pause = max(pause, e.Retry)
	}
	p.o.Log.Debug("checking the posts of chunks before their release failed, retrying", "retry_in", pause, "err", err)
	s.nextRelease = time.Now().Add(pause)
	s.outdate()
}

// addGone adds the missing files from Options.Gone to a list.
func (l *list) addGone(kept, others []teleplay.File) {
	l.lastCopies = map[posts.Key]teleplay.Segment{}
	for i, f := range slices.Concat(kept, others) {
		if !storable(f) {
			continue
		}
		if i < len(kept) {
			l.keptGone = append(l.keptGone, f.Posts())
		}
		for _, post := range f.Posts() {
			l.lastCopies[post.Key()] = post
		}
	}
}

func (l *list) isLastCopy(post posts.Key) bool { return l.lastCopies[post].Message != 0 }
