package telegram

import (
	"context"
	"time"
)

// ServerTime returns the current time of Telegram's servers. It is zero until a connection has
// measured that time.
func (b *MainBot) ServerTime() time.Time {
	if b.err != nil || !b.connector.clock.IsMeasured() {
		return time.Time{}
	}
	return b.connector.clock.Now()
}

// WaitServerTime waits for the bot's first login, and returns Telegram's time.
func (b *MainBot) WaitServerTime(ctx context.Context) (time.Time, error) {
	if _, err := b.Self(ctx); err != nil {
		return time.Time{}, err
	}
	return b.connector.clock.Now(), nil
}

// Skew asks Telegram for its time and returns how far the local clock is behind it. Differences
// below 2 s count as 0. Skew needs no login.
func Skew(ctx context.Context, o Options) (time.Duration, error) {
	c, err := newConnector(o)
	if err != nil {
		return 0, err
	}
	traced := c.traceConnection(0, c.firstDC)
	skew, err := c.dialer.Skew(ctx, c.firstDC)
	if err != nil {
		traced.ended(ctx, err)
		return 0, err
	}
	traced.up()
	return skew, nil
}
