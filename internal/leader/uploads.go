package leader

import (
	"cmp"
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

// lengthTimeout is the timeout for detecting the durations of videos in FinishUpload. It stays below the 30 s after which many proxies and clients give up.
const lengthTimeout = 25 * time.Second

// measuringCatalog wraps the catalog, so that FinishUpload detects the durations of an uploaded video and of the existing video that it would replace.
// It does so only if the durations decide whether the old video is replaced. If a duration cannot be detected, the library keeps both videos.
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
		// Cache where the new file's posts are in Telegram, so that Detect can read the file. The catalog cannot tell, because the file is not in it yet.
		c.notePosts(next.Posts()...)
		reading, cancel := context.WithTimeout(ctx, lengthTimeout)
		defer cancel()
		if u.Length = c.contents.Detect(reading, next).Duration; old.Duration == 0 && u.Length > 0 {
			// The old file's duration is unknown, so detect and store it for the comparison.
			_ = c.AddDetected(ctx, old, c.contents.Detect(reading, old))
		}
	}
	return c.DB.FinishUpload(ctx, u, posted)
}

// uploadStates wraps the catalog, so that SaveUpload fails once its close method has been called at a switch of the storage channel.
// Otherwise an upload request that outlives the switch would store message ids of the old channel.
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

// checkUploads returns, for each of a client's files, whether the library already has it. It fails while Telegram denies
// the bots access to the storage channel: the library's files could then be lost, so the client must not delete its
// originals. It returns an error for this, because older clients would ignore a new field in the result.
func (p *ChannelParts) checkUploads(ctx context.Context, user, folder int32, files []sources.File, dryRun bool) ([]sources.Result, error) {
	p.refusals.CatchUp(ctx, p.mainBotAnswer() == refusal.Refused || p.leader.o.Bots.HaveLostStorage())
	if stored, _ := (observedTelegram{p.leader.term}).Trouble(); stored[p.storage.Current()].Refuses {
		return nil, errStorageRefused
	}
	results, err := p.leader.DB.Sources.Check(ctx, user, folder, files, dryRun)
	if err != nil {
		return nil, err
	}
	if !dryRun {
		err = p.leader.noteHeld(ctx, user, files, results)
	}
	return results, cmp.Or(err, p.confirmSafe(ctx, files, results), p.confirmReplaceable(ctx, results))
}

// confirmReplaceable keeps an upload from replacing the last copy of a file unnoticed. A file that is kept at home plays from
// disk, so nobody notices when its posts are gone. So this checks the posts of each file that an upload would replace, if the
// file is kept at home or that is unknown. If a post is gone, it reports the post to the Checker and returns an error. Once
// the Checker has marked the post as missing, the client's retry succeeds and shows that the copy at home is the last one.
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
		numbers = append(numbers, teleplay.PostNumbers(f.Posts())...)
	}
	// Ignore ErrNoAccess, which means that the bot cannot read the channel with these posts. The replaced files are not lost then:
	// a move to another storage channel uploads them again from the nodes' disks, even if they are in the trash by that time.
	if err := p.rounds.Confirm(ctx, numbers); !errors.Is(err, attach.ErrNoAccess) {
		return err
	}
	return nil
}
