package dial

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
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
	for {
		d.mu.Lock()
		now := time.Now()
		wait := d.nextConnect.Sub(now)
		if wait <= 0 {
			d.nextConnect = later(d.nextConnect, now.Add(-(connectBurst-1)*connectInterval)).Add(connectInterval)
		}
		d.mu.Unlock()
		if wait <= 0 {
			return true
		}
		if sleep.For(ctx, wait) != nil {
			return false
		}
	}
}

// ConnectFailed is called when an attempt to connect to the data centre failed, or when a new
// connection did not work. The next attempt waits for reconnectInterval (1 s).
func (d *DataCentre) ConnectFailed() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.nextConnect = later(d.nextConnect, time.Now().Add(reconnectInterval))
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
	d.nextConnect = later(d.nextConnect, d.refusedUntil)
}
