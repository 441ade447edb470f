package channels

import (
	"time"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/attach"
)

// liveFiles selects the files of the channel $1 that are outside the trash. A joined file counts with its first post.
const liveFiles = `FROM attached_posts p CROSS JOIN files f WHERE p.channel = $1 AND f.channel_message_id = p.number AND f.deleted_at IS NULL`

// counted returns a channel with the number of its liveFiles.
func counted(t *store.Tx, user, id int32) (attach.Channel, error) {
	c, err := withReach(t, user, id)
	if err == nil {
		c.Files, err = countFiles(t, c)
	}
	return c.Channel, err
}

// withReach returns a channel with OutOfReach.
func withReach(t *store.Tx, user, id int32) (channel, error) {
	c, err := channelOf(t, user, id)
	if err != nil || c.PTS <= attach.ReadableIDs {
		return c, err
	}
	stored, err := postSpan(t, c.TelegramID)
	c.OutOfReach = max(min(stored.First-1, stored.Last-attach.ReadableIDs), 0)
	return c, err
}

func countFiles(t *store.Tx, c channel) (n int, err error) {
	if err = t.RaiseTimeout(); err == nil {
		err = t.Row(`SELECT count(*) `+liveFiles, c.TelegramID).Scan(&n)
	}
	return n, err
}

// countLife is how long a count serves during a scan, for each whole thousand of its files. Apps ask for a
// scan's progress every few seconds, and counting each time would make a scan's cost grow with the square of its files.
const countLife = 200 * time.Millisecond

type scanID struct{ channel, scan int32 }

type scanCount struct {
	files int
	until time.Time
}

// withProgress does what counted does, but may return an earlier count while a large channel is being scanned.
func (cs *Channels) withProgress(t *store.Tx, user, id int32) (attach.Channel, error) {
	c, err := withReach(t, user, id)
	if err != nil {
		return attach.Channel{}, err
	}
	scan := scanID{c.ID, c.Scan}
	if last, ok := cs.scanCounts.Lookup(scan); ok && c.State == attach.Scanning && t.Now.Before(last.until) {
		c.Files = last.files
	} else if c.Files, err = countFiles(t, c); err == nil && c.State == attach.Scanning && c.Files >= 1000 {
		cs.scanCounts.Put(scan, scanCount{c.Files, t.Now.Add(time.Duration(c.Files/1000) * countLife)})
	}
	return c.Channel, err
}
