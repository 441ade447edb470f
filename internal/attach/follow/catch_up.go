package follow

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
)

// maxFailedChanges is after how many failed requests for changes in a row a look begins a catch-up.
const maxFailedChanges = 3

// catchUp finds new posts by their ids, because Telegram can refuse the changes of a channel for days.
// It cannot find edits and deletions, so a scan follows when Telegram gives changes again.
type catchUp struct {
	pts       int32 // the channel has this one after the last page; 0 = no catch-up runs
	read, end int32 // message ids
	events    int32 // how many of those up to pts are not explained by a new post yet
}

func (s *schedule) beginCatchUp(ctx context.Context, c attach.Followed, p *plan) error {
	_, pts, err := s.telegram.Posts(ctx, c.TelegramID, nil)
	if err != nil || pts <= max(c.PTS, p.catchUp.pts) {
		return err
	}
	stored, err := s.o.Catalog.PostSpan(ctx, c.TelegramID)
	if err == nil {
		p.catchUp = catchUp{pts: pts, read: max(stored.Last, p.newest), end: pts, events: pts - c.PTS}
	}
	return err
}

// continueCatchUp stores one page. Any number of deleted ids can lie before the first new post, but after it each id needs an event.
func (s *schedule) continueCatchUp(ctx context.Context, c attach.Followed, p *plan) error {
	next, newest := p.catchUp, p.newest
	ids := idsAfter(next.read, min(s.telegram.NextTurn().IDs, int(max(next.end-next.read, 1))))
	posts, _, err := s.telegram.Posts(ctx, c.TelegramID, ids)
	p.scanned, s.nextScan = time.Now(), time.Now().Add(scanPause)
	if err != nil {
		return err
	}
	for _, post := range posts {
		newest = post.Message
		if !s.isOwn(c, post) { // the bot's own posts are not stored, so they may be old
			next.events--
			next.end = min(next.end, post.Message+next.events)
		}
	}
	changes := attach.Changes{Posts: posts, PTS: c.PTS}
	if next.read += int32(len(ids)); next.read >= next.end {
		p.needsScan = p.needsScan || next.events != 0
		changes.PTS, next = max(c.PTS, next.pts), catchUp{}
	}
	if err = s.storeChanges(ctx, c, changes); err == nil {
		p.catchUp, p.newest = next, newest
	}
	return err
}
