package follow

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// page is one answer in a scan.
type page struct {
	posts             []teleplay.Post
	gaps              []int32
	pts, scanned, end int32
}

// readPage reads the ids after scanned. Bots cannot list a channel's posts, but each post raises its pts. So a scan
// ends at the pts of its first answer, however long the gaps are.
func readPage(ctx context.Context, tg attach.Telegram, channel int64, scanned, end int32, size int) (p page, err error) {
	ids := idsAfter(scanned, size)
	if p.posts, p.pts, err = tg.Posts(ctx, channel, ids); err != nil {
		return p, err
	}
	if scanned == 0 {
		end = p.pts
	}
	if n := len(p.posts); n > 0 && p.posts[n-1].Message > p.pts { // Telegram does not promise that this never happens
		end = scanned + 2*attach.MaxIDs
	}
	p.scanned, p.end = min(scanned+int32(size), end), end
	p.gaps = slices.DeleteFunc(ids, func(id int32) bool {
		return slices.ContainsFunc(p.posts, func(post teleplay.Post) bool { return post.Message == id })
	})
	return p, nil
}

func idsAfter(id int32, n int) []int32 {
	ids := make([]int32, n)
	for i := range ids {
		ids[i] = id + 1 + int32(i)
	}
	return ids
}

// skipUnreadable moves the position of an empty first page past the ids that bots cannot read. Edits and deletions raise
// the pts too, so only a post shows how far the ids go. One request looks for some: right below the pts, and all over the channel.
func (s *schedule) skipUnreadable(ctx context.Context, channel int64, first *page) error {
	n := int32(s.telegram.NextTurn().IDs / 2)
	var ids []int32
	for i := range n {
		ids = append(ids, first.pts/(n+1)*(i+1))
	}
	found, _, err := s.telegram.Posts(ctx, channel, append(ids, idsAfter(first.pts-n, int(n))...))
	if err != nil || len(found) == 0 {
		return err
	}
	unreadable := found[len(found)-1].Message - attach.ReadableIDs
	if found[0].Message <= unreadable { // Telegram shows more than its users report
		return nil
	}
	stored, err := s.o.Catalog.PostSpan(ctx, channel)
	if stored.First != 0 { // only Telegram's answer marks a file as missing
		unreadable = min(unreadable, stored.First-1)
	}
	first.scanned = max(first.scanned, unreadable)
	return err
}

// scan stores the next page of a channel's scan.
func (s *schedule) scan(ctx context.Context, c attach.Followed, p *plan) error {
	size := s.telegram.NextTurn().IDs
	if c.IsCrawling() {
		size, s.nextCrawl = min(size, crawlIDs), time.Now().Add(crawlPause)
	}
	page, err := readPage(ctx, s.telegram, c.TelegramID, c.Scanned, c.ScanEnd, size)
	if err == nil && c.Scanned == 0 && len(page.posts) == 0 && page.pts > attach.ReadableIDs {
		if err = s.skipUnreadable(ctx, c.TelegramID, &page); err == nil && page.scanned > int32(size) {
			p.skipped = page.scanned
		}
	}
	p.scanned, s.nextScan = time.Now(), time.Now().Add(scanPause)
	if err != nil {
		return err
	}
	b, err := s.batchOf(ctx, c, page.posts, page.gaps)
	if err != nil {
		return err
	}
	b.Scan, b.Scanned, b.ScanEnd, b.Summary = c.Scan, page.scanned, page.end, s.o.Summary
	b.PTS = cmp.Or(c.PTS, page.pts, 1)
	return s.o.Catalog.Apply(ctx, c.User, c.ID, b)
}

// countTries is how often in a row Count asks for a page while Telegram is unavailable.
const countTries = 5

// Count returns how many files people have posted in a storage channel. It reads at the pace of a scan, and obeys
// each wait. progress may be nil; it learns how many of all message ids are done.
func Count(ctx context.Context, tg attach.Telegram, channel int64, progress func(files int, done, all int32)) (files int, err error) {
	var scanned, end int32
	for tries := 1; ; tries++ {
		page, err := readPage(ctx, tg, channel, scanned, end, tg.NextTurn().IDs)
		if err == nil {
			scanned, end, tries = page.scanned, page.end, 0
			files += len(slices.DeleteFunc(page.posts, func(p teleplay.Post) bool { return !hasFile(p.Update) || ingest.IsOwnPost(p) }))
			if progress != nil {
				progress(files, scanned, end)
			}
			if scanned >= end {
				return files, nil
			}
		} else if tries == countTries || !errors.Is(err, teleplay.ErrUnavailable) {
			return files, err
		}
		if err := sleep.For(ctx, max(scanPause, teleplay.RetryAfter(err), time.Until(tg.NextTurn().At))); err != nil {
			return files, err
		}
	}
}
