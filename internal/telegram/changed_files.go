package telegram

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/tgconv"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// errUnchecked means that Options.IsOriginal has failed.
var errUnchecked = teleplay.Fail(teleplay.ErrUnavailable, "no_leader",
	"The post of this file was edited, and the library cannot say now whether it still has the same file. Try again.").After(2 * time.Second)

// checkOriginal returns errpolicy.ErrNoFile if somebody has put this document into a storage message in place
// of the library's file. Only an edit can do that, so other messages need no library. Nor does a
// message that still has the document that was accepted before.
// The check is here because all reads pass here: chunks, thumbnails and tags.
func (c *connector) checkOriginal(ctx context.Context, found tg.MessageClass, document int64) error {
	m, ok := found.(*tg.Message)
	if !ok || c.IsOriginal == nil {
		return nil
	}
	message := int32(m.ID)
	if m.EditDate != 0 && c.accepted.Get(message) != document {
		switch original, err := c.IsOriginal(ctx, message, document); {
		case err != nil:
			return fmt.Errorf("%w (cause: %v)", errUnchecked, err)
		case !original:
			return errpolicy.ErrNoFile
		}
	}
	c.accepted.Put(message, document)
	return nil
}

// keepsFile reports whether a storage message has the library's file, and Telegram will not delete it.
func (c *connector) keepsFile(ctx context.Context, found tg.MessageClass) (bool, error) {
	m, exists := found.(*tg.Message)
	if !exists || m.TTLPeriod != 0 {
		return false, nil
	}
	_, err := c.documentOf(ctx, storedPost(int32(m.ID)), m)
	if errors.Is(err, errpolicy.ErrNoFile) {
		return false, nil
	}
	return err == nil, err
}

// isConvertedGIF reports whether Telegram has made a video from an uploaded GIF.
func isConvertedGIF(u teleplay.ResumableUpload, made tg.MessageMediaClass) bool {
	return u.MIME == "image/gif" && tgconv.MediaOf(&tg.Message{Media: made}).MIME == "video/mp4"
}

// uploadChanged returns the error for an upload from which Telegram has made a file with other bytes.
// The library stores only exact copies, so that nobody deletes an original for a worse copy.
func uploadChanged(u teleplay.ResumableUpload) error {
	if u.MIME == "image/gif" {
		return teleplay.Fail(teleplay.ErrInvalid, "refused",
			"Telegram has turned this GIF into a video, so it was not stored. Put it into a ZIP archive, and upload that.")
	}
	return teleplay.Fail(teleplay.ErrInvalid, "refused", "Telegram has changed the file, so it was not stored. Put it into a ZIP archive, and upload that.")
}

// missingTime is how long a post that was not found, or had no file, counts as missing.
const missingTime = time.Minute

// isMissing reports whether a helper bot has found within the last minute that a post
// does not exist or has no file.
func (p *Pool) isMissing(post locatedPost) bool { return p.missing.Get(post) }

// markMissing remembers for a minute that a post does not exist or has no file, and ends
// all downloads of this file. The caller must hold p.mu.
func (p *Pool) markMissing(post locatedPost) {
	p.missing.PutFor(post, true, missingTime)
	p.failDownloads(post, errpolicy.FileMissing())
	if p.connector.OnMissing != nil {
		p.connector.OnMissing(post.key.Number)
	}
	p.wakeBy(time.Now())
}

// failDownloads ends all downloads of the file in a post. The caller must hold p.mu.
func (p *Pool) failDownloads(post locatedPost, err error) {
	for _, j := range slices.Clone(p.jobs) {
		if j.post == post {
			p.finishJob(j, err)
		}
	}
}
