package follow

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// maxPushes is how many pushes of a channel can wait. A look finds the others.
const maxPushes = attach.MaxIDs

// news has the events of a channel that no step has taken yet. Service.mu guards it.
type news struct {
	pushes         []attach.Push
	overflow       bool
	woken, demoted bool // there was an event without a push; one with attach.Event.Demoted
}

// add reports whether the event makes a step due.
func (n *news) add(e attach.Event) (isFirst bool) {
	switch {
	case e.Push == nil:
		isFirst = !n.woken
		n.woken, n.demoted = true, n.demoted || e.Demoted
	case len(n.pushes) < maxPushes:
		isFirst = len(n.pushes) == 0
		n.pushes = append(n.pushes, *e.Push)
	default:
		n.overflow = true
	}
	return isFirst
}

// storePushes stores the pushes that follow the channel's pts. A failure leaves the rest to a look.
// So does a gap that is still there at the next step: a push can overtake the one before it.
func (s *schedule) storePushes(ctx context.Context, c attach.Followed, p *plan) error {
	s.mu.Lock()
	n := s.news[c.TelegramID]
	pushes, complete := n.pushes, !n.overflow
	mayStore := !n.woken && !p.doubted && c.Refusal == "" && c.PTS != 0
	n.pushes, n.overflow = nil, false
	s.mu.Unlock()
	p.pushed = time.Now()
	changes, gap := joinPushes(pushes, c.PTS)
	if p.awaitsPush = gap && complete && mayStore && !p.awaitsPush; p.awaitsPush {
		s.putBack(n, pushes)
		return nil
	}
	var err error
	if mayStore && changes.PTS != c.PTS {
		err = s.storeChanges(ctx, c, changes)
	}
	p.lookAgain = p.lookAgain || gap || !complete || !mayStore || err != nil
	return err
}

func (s *Service) putBack(n *news, pushes []attach.Push) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, push := range pushes {
		n.add(attach.Event{Push: &push})
	}
}

// joinPushes returns the last state of each post that the pushes after pts have changed, up to the first gap.
func joinPushes(pushes []attach.Push, pts int32) (all attach.Changes, gap bool) {
	slices.SortStableFunc(pushes, func(a, b attach.Push) int { return cmp.Compare(a.PTS, b.PTS) })
	posts := map[int32]*teleplay.Post{}
	all.PTS = pts
	for _, push := range pushes {
		if push.After != all.PTS {
			gap = gap || push.PTS > all.PTS
			continue
		}
		all.PTS = push.PTS
		for _, post := range push.Posts {
			posts[post.Message] = &post
		}
		for _, id := range push.Deleted {
			posts[id] = nil
		}
	}
	for _, id := range slices.Sorted(maps.Keys(posts)) {
		if post := posts[id]; post != nil {
			all.Posts = append(all.Posts, *post)
		} else {
			all.Deleted = append(all.Deleted, id)
		}
	}
	return all, gap
}

func (s *Service) storeChanges(ctx context.Context, c attach.Followed, changes attach.Changes) error {
	b, err := s.batchOf(ctx, c, changes.Posts, changes.Deleted)
	if err != nil {
		return err
	}
	b.PTS = changes.PTS
	return s.o.Catalog.Apply(ctx, c.User, c.ID, b)
}
