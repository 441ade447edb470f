package leader

import (
	"context"
	"fmt"
	"path"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/ingest/readback"
	"github.com/teleplay/teleplay/internal/ingest/sources"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/recent"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// confirmSafe sets Safe of the results. A person deletes the original then, so each post must show now what was read back.
// An error of Telegram leaves the files unconfirmed.
func (p *ChannelParts) confirmSafe(ctx context.Context, originals []sources.File, results []sources.Result) error {
	var ids, numbers []int32
	for _, r := range results {
		if r.Settled && !r.Unsafe {
			ids = append(ids, r.File)
		}
	}
	if len(ids) == 0 || p.Bot.CheckSafety(ctx, 0) != nil || p.Bot.Safety().AutoDelete > 0 {
		return nil
	}
	files, err := p.leader.DB.Moves.Files(ctx, ids)
	for _, f := range files {
		numbers = append(numbers, teleplay.PostNumbers(f.Posts())...)
	}
	shown := p.posts.Existing(ctx, numbers)
	for _, f := range files {
		for i, r := range results {
			if r.File == f.ID && r.Settled && isStoredWhole(f.File, p.storage, shown) {
				results[i].Safe = originals[i].Proof == readback.Proof(f.File, originals[i].Hash)
			}
		}
	}
	return err
}

// isStoredWhole reports whether all posts of a file are the bot's own in the current storage channel, and Telegram has shown
// each with its document and without a time to expire. An unknown document does not count.
func isStoredWhole(f teleplay.File, storage posts.Storage, shown []teleplay.Post) bool {
	return f.Deleted.IsZero() && !slices.ContainsFunc(f.Posts(), func(s teleplay.Segment) bool {
		at := storage.Locate(s.Message, s.Address)
		lasts := func(p teleplay.Post) bool {
			return p.Message == s.Message && p.Media != nil && p.Media.Document == s.Document && !p.Expires
		}
		return at.Attached || at.Channel != storage.Current() || s.Document == 0 || !slices.ContainsFunc(shown, lasts)
	})
}

// heldLife is how long a file counts as held back. A watch reports it again each hour, and a nightly run each day.
const heldLife = 25 * time.Hour

// heldFiles has the files that the upload command holds back, and the users who were told within heldLife.
type heldFiles struct {
	sources recent.Map[[2]any, bool] // by the user and the source
	told    recent.Map[int32, bool]
}

func (h *heldFiles) count() int { return len(h.sources.All()) }

// noteHeld records which of a user's files are held back, and lets the bot tell the user.
func (l *Leader) noteHeld(ctx context.Context, user int32, files []sources.File, results []sources.Result) error {
	var example string
	for i, f := range files {
		key := [2]any{user, f.Source}
		l.held.sources.Delete(key)
		if f.Held && results[i].State == sources.Changed {
			l.held.sources.PutFor(key, true, heldLife)
			example = fmt.Sprintf("%.100s", path.Base(f.Source))
		}
	}
	if example == "" || l.held.told.Get(user) {
		return nil
	}
	err := l.DB.NotifyUser(ctx, user, func(l *texts.Language) teleplay.Outgoing {
		return teleplay.Outgoing{Text: l.T("\"teleplay upload\" holds back files such as “{name}”, because too many have changed at once. "+
			"Check that they are intact. Then run the command with --replace or --keep-both.", texts.Values{"name": example})}
	})
	l.held.told.PutFor(user, err == nil, heldLife)
	return err
}
