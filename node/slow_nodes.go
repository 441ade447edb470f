package node

import (
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// If the node whose task is to store a chunk is slow, the chunk is normally fetched from Telegram.
// But when such chunks are read ahead, every 16th (slowProbe) of them is requested from the slow
// node, to notice when that node is fast again.
const slowProbe = 16

// telegramSpeed measures how fast this node's bots fetch chunks from Telegram. The zero value is
// ready to use.
type telegramSpeed struct {
	// chunkTime is the average time to fetch a whole chunk from Telegram, in nanoseconds; 0 =
	// unknown.
	chunkTime atomic.Int64
	skipped   atomic.Int64
	lateAt    atomic.Pointer[time.Time] // when a rescue last delivered a chunk in place of Telegram; nil = never
}

func (t *telegramSpeed) markLate() { t.lateAt.Store(new(time.Now())) }

// isLate returns whether Telegram has been late or has failed within lateTime.
func (t *telegramSpeed) isLate() bool {
	at := t.lateAt.Load()
	return at != nil && time.Since(*at) < lateTime
}

// measure runs fetch, which asks Telegram for a chunk. If fetch delivers a whole chunk that a
// player waits for or that is read ahead, measure adds the duration to the average.
func (t *telegramSpeed) measure(w teleplay.Want, s teleplay.Sink, fetch func() error) error {
	whole, began := w.Urgency <= teleplay.ReadAhead && s.Missing() == ^uint64(0), time.Now()
	err := fetch()
	if whole && err == nil && s.Missing() == 0 {
		took, before := int64(time.Since(began)), t.chunkTime.Load()
		if before > 0 {
			took = before + (took-before)/4
		}
		t.chunkTime.Store(took) // concurrent calls may lose a measurement, which does no harm
	}
	return err
}

// probe decides whether the next chunk is requested from a slow node, to test the speed of that
// node. It chooses only chunks that no player waits for.
func (t *telegramSpeed) probe(u teleplay.Urgency) bool {
	return u == teleplay.ReadAhead && t.skipped.Add(1)%slowProbe == 0
}

// Slow returns whether a chunk from the node probably takes more than one and a half times as long
// as a chunk from Telegram. Such a node is asked after this node's own bots: it would delay films
// that Telegram would not delay.
func (c *ClusterSource) Slow(node string) bool {
	own := time.Duration(c.telegram.chunkTime.Load())
	return own > 0 && c.Peers.Expect(node) > own*3/2
}
