package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/internal/telegram/fake"
)

// telegramCommand runs a fake Telegram until its standard input is closed. So the fake Telegram
// also ends when the benchmark that started it is killed.
type telegramCommand struct {
	Bots      int    `default:"4"`
	Listen    string `default:"127.0.0.1"`
	Advertise string
}

// telegramReady is the line of JSON that the process of the fake Telegram prints when it accepts
// connections. Control is the host and port of the fake Telegram's control API.
type telegramReady struct {
	Control string `json:"control"`
}

func (c *telegramCommand) Run(ctx context.Context) error {
	ctx = untilEOF(ctx)
	s, err := fake.New(fake.Options{Listen: c.Listen + ":0", Advertise: c.Advertise, Control: "127.0.0.1:0", Bots: c.Bots})
	if err != nil {
		return err
	}
	g, ctx := errgroup.WithContext(ctx)
	g.Go(func() error { return s.Run(ctx) })
	g.Go(func() error {
		select {
		case <-ctx.Done():
			return nil
		case <-s.Ready():
			return json.NewEncoder(os.Stdout).Encode(telegramReady{s.ControlAddr()})
		}
	})
	return g.Wait()
}

// startTelegramProcess starts a fake Telegram with the given number of bots as a separate process.
// It returns the host and port of the fake Telegram's control API, and a function that ends the
// process.
func startTelegramProcess(stderr io.Writer, bots int, flags ...string) (control string, stop func(), err error) {
	p, err := startSelf(stderr, append([]string{"telegram", fmt.Sprintf("--bots=%d", bots)}, flags...)...)
	if err != nil {
		return "", nil, err
	}
	defer p.killAfterTimeout().Stop()
	var r telegramReady
	if err := json.NewDecoder(p.stdout).Decode(&r); err != nil {
		p.stop()
		return "", nil, errors.New("the fake Telegram did not become ready")
	}
	return r.Control, p.stop, nil
}
