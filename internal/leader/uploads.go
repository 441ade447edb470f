package leader

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/ingest/receiver"
	"github.com/teleplay/teleplay/internal/ingest/sources"
	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/move/refusal"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// lengthTimeout is how long FinishUpload may take to detect the durations of videos. Many proxies and clients time out after 30 s.
const lengthTimeout = 25 * time.Second

// measuringCatalog wraps the catalog for uploads. Whether an uploaded video replaces an existing one can depend on the durations of
// both. In that case FinishUpload first detects the durations. If a duration cannot be detected, both videos are kept.
type measuringCatalog struct {
	*catalog.DB
	contents  *ingest.Contents
	notePosts func(...teleplay.Segment)
}

func (c measuringCatalog) FinishUpload(ctx context.Context, u teleplay.ResumableUpload, posted teleplay.Upload) (teleplay.File, error) {
	old, next, err := c.Sources.VideosToCompare(ctx, u, posted)
	if err != nil {
		return teleplay.File{}, err
	}
	if old.ID != 0 {
		// Detect reads the new file, which is not in the catalog yet. Its posts cannot be looked up there, so cache their addresses now.
		c.notePosts(next.Posts()...)
		reading, cancel := context.WithTimeout(ctx, lengthTimeout)
		defer cancel()
		if u.Length = c.contents.Detect(reading, next).Duration; old.Duration == 0 && u.Length > 0 {
			// The old file has no duration yet, so detect and store that too.
			_ = c.AddDetected(ctx, old, c.contents.Detect(reading, old))
		}
	}
	return c.DB.FinishUpload(ctx, u, posted)
}

// uploadStates wraps the catalog for the receiver, and rejects SaveUpload after close. A request can outlive a switch of
// the storage channel, and must not then store message ids of the old channel.
type uploadStates struct {
	receiver.Catalog
	mu     sync.RWMutex
	closed bool
}

var errSwitched = wording.Fail(teleplay.ErrUnavailable, "busy", texts.New("The library has just changed its storage channel. Try again.")).After(time.Second)

func (s *uploadStates) SaveUpload(ctx context.Context, u teleplay.ResumableUpload) (teleplay.ResumableUpload, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if s.closed {
		return u, errSwitched
	}
	return s.Catalog.SaveUpload(ctx, u)
}

func (s *uploadStates) close() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.closed = true
}

var errStorageRefused = teleplay.Fail(teleplay.ErrConflict, "channel_refused",
	"Telegram refuses the storage channel, so its files may be lost. Keep your originals, and tell the administrator.")

// checkUploads tells which of a client's files the library already has. It fails while the storage channel refuses the bots, because the library's files
// may then be lost, and the client must not delete its originals. That is an error instead of a new field in the result, which older clients would ignore.
func (p *ChannelParts) checkUploads(ctx context.Context, user, folder int32, files []sources.File, dryRun bool) ([]sources.Result, error) {
	p.refusals.CatchUp(ctx, p.mainBotAnswer() == refusal.Refused || p.leader.o.Bots.HaveLostStorage())
	if stored, _ := (observedTelegram{p.leader.term}).Trouble(); stored[p.storage.Current()].Refuses {
		return nil, errStorageRefused
	}
	results, err := p.leader.DB.Sources.Check(ctx, user, folder, files, dryRun)
	if err != nil {
		return nil, err
	}
	return results, p.confirmReplaceable(ctx, results)
}

// confirmReplaceable verifies that Telegram still has the files that uploads would replace. It checks only files that may be kept at
// home: those play from disk, so nobody would notice that their posts are gone. If a post is gone, confirmReplaceable fails until
// the file is marked as missing. The client then retries, and learns that the copy at home is the last one.
func (p *ChannelParts) confirmReplaceable(ctx context.Context, results []sources.Result) error {
	var ids, numbers []int32
	for _, r := range results {
		if r.State == sources.Changed && !r.Stays {
			ids = append(ids, r.File)
		}
	}
	if len(ids) == 0 {
		return nil
	}
	files, err := p.leader.DB.Moves.Files(ctx, ids)
	if err != nil {
		return err
	}
	for _, f := range files {
		if c := p.leader.o.Inventory.CopyOf(f.File); c != whereabouts.Kept && c != whereabouts.Unknown {
			continue
		}
		for _, post := range f.Posts() {
			numbers = append(numbers, post.Message)
		}
	}
	// A channel that the bot cannot access is no reason to fail. A move will send its files again from home, even those that are in the trash by then.
	if err := p.rounds.Confirm(ctx, numbers); !errors.Is(err, attach.ErrNoAccess) {
		return err
	}
	return nil
}
