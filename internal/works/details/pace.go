package details

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// A scan brings thousands of posters at once. Each download reads a post first, and a flood wait for that call also stops
// playback. So after attachedBurst pictures of attached channels, one is downloaded in each attachedInterval.
const attachedBurst, attachedInterval = 20, time.Second

// pace spaces out the downloads of attached pictures.
type pace struct{ next time.Time }

// take reports whether a download may begin. If mayWait is true, it waits until then.
func (p *pace) take(ctx context.Context, mayWait bool) bool {
	p.next = teleplay.Later(p.next, time.Now().Add(-(attachedBurst-1)*attachedInterval))
	if wait := time.Until(p.next); wait > 0 && (!mayWait || sleep.For(ctx, wait) != nil) {
		return false
	}
	p.next = p.next.Add(attachedInterval)
	return true
}
