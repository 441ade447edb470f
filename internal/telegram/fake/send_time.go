package fake

import (
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
)

// spendSendTime lets a call that sends files run for the time in the setting send_time. Meanwhile other calls with
// its random_ids fail. It returns at once if the bot has used one of them before. The caller must not hold w.mu.
func (w *world) spendSendTime(c *call, randoms ...int64) {
	w.mu.Lock()
	defer w.mu.Unlock()
	took := time.Duration(w.settings().SendTime)
	if took == 0 || slices.ContainsFunc(randoms, func(random int64) bool {
		_, again, err := w.sentBefore(c.account, random)
		return again || err != nil
	}) {
		return
	}
	for _, random := range randoms {
		w.sending[randomKey{c.account, random}] = true
		defer delete(w.sending, randomKey{c.account, random})
	}
	w.mu.Unlock()
	defer w.mu.Lock()
	sleep.For(c.ctx, took)
}
