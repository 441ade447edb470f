package dial

import (
	"context"
	"time"

	"golang.org/x/time/rate"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// All bots of this process together may open connectBurst connections to a data centre at once,
	// and then one every connectInterval. After a failed attempt to connect, they wait at least
	// reconnectInterval before the next one.
	connectBurst      = 8
	connectInterval   = 500 * time.Millisecond
	reconnectInterval = time.Second

	MinRefusalBackoff = time.Second // first wait after Telegram refused a connection because the bot has too many (transport error −429)
	MaxRefusalBackoff = time.Minute
)

// WaitTurn waits until the caller may open a connection to the data centre. It returns false if ctx
// ended first.
func (d *DataCentre) WaitTurn(ctx context.Context) bool {
	for wait := d.takeTurn(); wait > 0; wait = d.takeTurn() {
		if sleep.For(ctx, wait) != nil {
			return false
		}
	}
	return true
}

// takeTurn returns 0 if the caller may connect now, and otherwise when to ask again. It keeps no later turn
// for the caller, because a pause may begin before that turn.
func (d *DataCentre) takeTurn() time.Duration {
	d.mu.Lock()
	defer d.mu.Unlock()
	now := time.Now()
	if now.Before(d.pausedUntil) {
		return d.pausedUntil.Sub(now)
	}
	if d.turns == nil {
		d.turns = newTurns()
	}
	turn := d.turns.ReserveN(now, 1)
	wait := turn.DelayFrom(now)
	if wait > 0 {
		turn.CancelAt(now)
	}
	return wait
}

func newTurns() *rate.Limiter { return rate.NewLimiter(rate.Every(connectInterval), connectBurst) }

// pause allows no connection before end, and only one at end: a burst could be refused again. The caller holds d.mu.
func (d *DataCentre) pause(end time.Time) {
	d.pausedUntil, d.turns = teleplay.Later(d.pausedUntil, end), newTurns()
	d.turns.ReserveN(d.pausedUntil, connectBurst-1)
}

// ConnectFailed is called when an attempt to connect to the data centre failed, or when a new
// connection did not work. The next attempt waits for reconnectInterval (1 s).
func (d *DataCentre) ConnectFailed() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.pause(time.Now().Add(reconnectInterval))
}

// ConnectRefused is called after Telegram has refused a connection with transport error −429,
// because there are too many connections. All bots of this process then open no connection to the
// data centre for MinRefusalBackoff. This wait doubles with each refusal, up to MaxRefusalBackoff.
// The next wait is short again if the last one ended longer ago than it had lasted.
func (d *DataCentre) ConnectRefused() {
	d.mu.Lock()
	defer d.mu.Unlock()
	now := time.Now()
	if now.Before(d.refusedUntil) { // the refused connection was opened before the present wait began
		return
	}
	if now.Sub(d.refusedUntil) > d.refusalWait {
		d.refusalWait = 0
	}
	d.refusalWait = sleep.NextBackoff(d.refusalWait, MinRefusalBackoff, MaxRefusalBackoff)
	d.refusedUntil = now.Add(d.refusalWait)
	d.pause(d.refusedUntil)
}
