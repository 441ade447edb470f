package main

import (
	"context"
	"crypto/rsa"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// poolClient downloads a film with telegram.Pool, the download code of a node. Each poolClient has
// its own film and its own helper bots.
type poolClient struct {
	*telegram.Pool
	poolSize
	telegram  *fakeTelegram
	bots      []bot
	film      *film
	cancel    context.CancelFunc
	runResult chan error // receives the error with which the pool or the main bot has ended

	retriesFloods bool // whether readAhead waits and tries again when Telegram tells a bot to wait
}

// newPoolClient starts a telegram.Pool with the numbers of helper bots and lanes in size, and
// waits until one of the bots can download. close ends the pool.
func (t *fakeTelegram) newPoolClient(ctx context.Context, size poolSize, seed uint32) (*poolClient, error) {
	bots, err := t.unusedBots(ctx, size.helpers)
	if err != nil {
		return nil, err
	}
	if size.mainBot {
		if err := t.addKey(ctx, t.Bots[0]); err != nil {
			return nil, err
		}
		bots = append([]bot{t.Bots[0]}, bots...)
	}
	f, err := t.addFilm(ctx, seed)
	if err != nil {
		return nil, err
	}
	var tokens []string
	for _, b := range bots {
		tokens = append(tokens, b.Token)
	}
	c := &poolClient{poolSize: size, telegram: t, bots: bots, film: f, runResult: make(chan error, 1)}
	o := telegram.Options{
		APIID: 1, APIHash: "fake", Channel: t.Channels[0].Peer, DC: fmt.Sprintf("%d=%s", t.HomeDC, t.dcAddress),
		PublicKeys: []*rsa.PublicKey{t.publicKey}, Keys: t.keys, Lanes: size.lanes, MaxLanes: size.lanes,
	}
	c.Pool = telegram.NewPool(o, tokens)
	run, cancel := context.WithCancel(context.WithoutCancel(ctx))
	c.cancel = cancel
	tasks, run := errgroup.WithContext(run)
	tasks.Go(func() error { return c.Run(run) })
	if size.mainBot {
		tasks.Go(func() error { return telegram.NewMainBot(o, t.Bots[0].Token, noState{}).Run(run) })
	}
	go func() { c.runResult <- tasks.Wait() }()
	if err := c.waitReady(ctx); err != nil {
		return nil, errors.Join(err, c.close())
	}
	return c, nil
}

func (c *poolClient) waitReady(ctx context.Context) error {
	for end := time.Now().Add(waitTimeout); !c.Ready(); {
		if time.Now().After(end) {
			return errors.New("no bot of the pool became ready to download in time")
		}
		if err := sleep.For(ctx, 5*time.Millisecond); err != nil {
			return err
		}
	}
	return nil
}

func (c *poolClient) close() error {
	c.cancel()
	return <-c.runResult
}

// seek downloads an unread chunk, as for a player that waits for the byte at a random offset in it.
// It returns an error if the chunk has wrong bytes.
func (c *poolClient) seek(ctx context.Context) (*chunkSink, error) {
	id, err := c.film.nextChunk()
	if err != nil {
		return nil, err
	}
	offset := c.film.randomOffset()
	s := newChunkSink(id, offset, nil)
	if err := c.Fetch(ctx, teleplay.Want{ID: id, Size: teleplay.ChunkSize, From: offset}, s); err != nil {
		return nil, err
	}
	return s, c.film.checkChunk(s)
}

// readChunks downloads n unread chunks, with enough requests at the same time to keep all lanes
// (connections to Telegram) busy. When stop returns true, readChunks starts no further download and
// returns the chunks so far. The caller must check the bytes. stop may be nil.
func (c *poolClient) readChunks(ctx context.Context, n int, received *atomic.Int64, stop func() bool) ([]*chunkSink, error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var mu sync.Mutex
	var sinks []*chunkSink
	next := func() (*chunkSink, error) {
		mu.Lock()
		defer mu.Unlock()
		if len(sinks) == n || (stop != nil && stop()) || ctx.Err() != nil {
			return nil, nil
		}
		id, err := c.film.nextChunk()
		if err != nil {
			return nil, err
		}
		s := newChunkSink(id, 0, received)
		sinks = append(sinks, s)
		return s, nil
	}
	var fetches sync.WaitGroup
	for range fetchesPerLane * c.totalLanes() {
		fetches.Go(func() {
			for {
				s, err := next()
				if s == nil {
					if err != nil {
						cancel(err)
					}
					return
				}
				if err := c.readAhead(ctx, s); err != nil {
					cancel(err)
					return
				}
			}
		})
	}
	fetches.Wait()
	return sinks, context.Cause(ctx)
}

// readAhead downloads a chunk into s with the low urgency of a node's read-ahead.
func (c *poolClient) readAhead(ctx context.Context, s *chunkSink) error {
	for {
		err := c.Fetch(ctx, teleplay.Want{ID: s.id, Size: teleplay.ChunkSize, Urgency: teleplay.ReadAhead}, s)
		var failure *teleplay.Error
		if !c.retriesFloods || !errors.As(err, &failure) || failure.Retry == 0 {
			return err
		}
		if err := sleep.For(ctx, failure.Retry); err != nil {
			return err
		}
	}
}

// fetchesPerLane is how many chunks readChunks requests at the same time for each lane (connection
// to Telegram). With 2, a lane is always busy.
const fetchesPerLane = 2

// checkChunks returns an error if one of the chunks in sinks differs from the synthetic film.
func (c *poolClient) checkChunks(sinks []*chunkSink) error {
	for _, s := range sinks {
		if err := c.film.checkChunk(s); err != nil {
			return err
		}
	}
	return nil
}

const (
	// warmUpBytes is how many bytes must pass over a connection before a benchmark regards it as
	// warm. TCP's slow start ends after less than half of them.
	warmUpBytes = 1 << 20
	// warmUpTries is how often warmUp tries to download enough bytes over all lanes (connections to
	// Telegram) before it fails.
	warmUpTries = 5
)

// warmUp reads chunks until the fake Telegram has sent at least warmUpBytes over each of the pool's
// lanes (connections). It fails if the pool uses more or fewer lanes than configured, because the
// figures would be those of another pool size. note describes the warm-up for the report.
func (c *poolClient) warmUp(ctx context.Context) (note string, err error) {
	warm := 0
	for range warmUpTries {
		before, err := c.telegram.sentBytes(ctx, c.bots)
		if err != nil {
			return "", err
		}
		sinks, err := c.readChunks(ctx, 4*c.totalLanes(), nil, nil)
		if err != nil {
			return "", err
		}
		if err := c.checkChunks(sinks); err != nil {
			return "", err
		}
		after, err := c.telegram.sentBytes(ctx, c.bots)
		if err != nil {
			return "", err
		}
		warm = 0
		used := 0
		for l, n := range after {
			switch n -= before[l]; {
			case n >= warmUpBytes:
				warm++
				used++
			case n >= teleplay.PartSize:
				used++
			}
		}
		switch {
		case used > c.totalLanes():
			return "", fmt.Errorf("the pool %v used %d connections to Telegram, more than configured", c.poolSize, used)
		case warm == c.totalLanes():
			return fmt.Sprintf("measured after a warm-up with %d MiB, at least 1 MiB over each of %d lanes", len(sinks), warm), nil
		}
	}
	return "", fmt.Errorf("the pool %v did not warm up: only %d of its %d lanes carried at least 1 MiB of %d MiB",
		c.poolSize, warm, c.totalLanes(), 4*c.totalLanes())
}

// noState is the state of a main bot that has not processed any updates.
type noState struct{}

func (noState) Mark(context.Context) (m teleplay.Mark, ok bool, err error) { return m, false, nil }
func (noState) Newest(context.Context) (box, storage int32, err error)     { return 0, 0, nil }

// poolSize is the number of helper bots of a telegram.Pool, and the number of lanes (connections to
// Telegram) of each bot. If mainBot is set, the main bot downloads too, and has one more connection
// for updates.
type poolSize struct {
	mainBot        bool
	helpers, lanes int
}

const mainBotPrefix = "main+"

func (s poolSize) bots() int {
	if s.mainBot {
		return s.helpers + 1
	}
	return s.helpers
}

func (s poolSize) totalLanes() int { return s.bots() * s.lanes }

func (s poolSize) String() string {
	text := fmt.Sprintf("%dx%d", s.helpers, s.lanes)
	if s.mainBot {
		return mainBotPrefix + text
	}
	return text
}

// UnmarshalText reads the size of a pool, for example "2x4" (2 helper bots with 4 lanes each) or
// "main+3x1" (the main bot and 3 helper bots with one lane each).
func (s *poolSize) UnmarshalText(b []byte) error {
	text, mainBot := strings.CutPrefix(string(b), mainBotPrefix)
	s.mainBot = mainBot
	var rest string
	n, _ := fmt.Sscanf(text+"\n", "%dx%d%s", &s.helpers, &s.lanes, &rest)
	if n != 2 || s.helpers < 1 || s.lanes < 1 || s.totalLanes() > 256 || strings.ContainsAny(text, "+ ") {
		return fmt.Errorf("%q is not a number of helper bots and lanes like 2x4 or main+3x1, with at most 256 lanes in total", b)
	}
	return nil
}
