package uploader

import (
	"context"
	"errors"
	"os"

	"github.com/teleplay/teleplay/internal/uploader/client"
)

// connect checks the server, logs in if needed, and learns its limits.
func (r *run) connect(ctx context.Context) error {
	logins := client.Logins{Dir: r.dir}
	// A wrong address must fail at once. But a watch that starts with its machine waits for a server that it knows.
	err := r.client.Probe(ctx)
	if client.IsOutage(err) && r.Watch && logins.Has(r.server) {
		err = r.retry.Do(ctx, func() error { return r.client.Probe(ctx) })
	}
	if err != nil {
		return err
	}
	readLimits := func() (err error) {
		r.limits, err = r.client.Limits(ctx)
		return err
	}
	if err = r.retry.Do(ctx, readLimits); errors.Is(err, client.ErrNotLoggedIn) {
		if err := r.client.LogIn(ctx, deviceName(), r.retry, r.showCode); err != nil {
			return err
		}
		r.display.Printf("Logged in.")
		err = r.retry.Do(ctx, readLimits)
	}
	if err != nil || r.token != "" || r.DryRun {
		return err
	}
	return logins.Remember(ctx, r.server)
}

func deviceName() string {
	if host, err := os.Hostname(); err == nil && host != "" {
		return "teleplay upload on " + host
	}
	return "teleplay upload"
}

func (r *run) showCode(c client.Code) {
	r.display.Printf("Log in to %s:", r.server)
	if c.Link != "" {
		r.display.Printf("  1. Send the code %s to @%s in Telegram, or open %s", c.Code, c.Bot, c.Link)
	} else {
		r.display.Printf("  1. Send the code %s to your bot in Telegram.", c.Code)
	}
	r.display.Printf("  2. Choose the number %s there.", c.Match)
}
