package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"strconv"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
)

// troubleCommand is the benchmark of a stream while Telegram causes trouble. It reads a film
// through the engine of a node and an HTTP connection, as fast as possible. Meanwhile Telegram's
// file references expire quickly, and Telegram tells the busiest bot to wait.
type troubleCommand struct {
	outputFlags
	Setting    poolSize      `default:"4x2" help:"Number of helper bots x number of lanes (connections to Telegram) of each bot."`
	For        time.Duration `default:"28s" help:"How long to read the film."`
	References time.Duration `default:"20s" help:"Time after which Telegram's file references expire."`
	FloodAt    time.Duration `default:"8s" help:"Time after which Telegram tells the busiest bot to wait."`
	Flood      int           `default:"5" help:"How many seconds the busiest bot must wait. 0 = Telegram tells no bot to wait."`
	Seed       uint32        `default:"1" help:"Determines the bytes of the film."`
	Quick      bool          `help:"No simulated network delays and no limit checks: only shows that the benchmark works."`
}

// hasLimits reports whether this run of the benchmark trouble compares its figures with their
// limits. Only runs with the default pool do. They must also read the film for at least the default
// time, and Telegram must cause at least as much trouble as by default.
func (c *troubleCommand) hasLimits() bool {
	return !c.Quick && c.Setting == poolSize{helpers: 4, lanes: 2} && c.For >= 28*time.Second &&
		c.References <= 20*time.Second && c.Flood >= 5 && c.FloodAt <= 8*time.Second
}

// checkTrouble returns an error if Telegram did not cause the expected trouble during the stream:
// it told no bot to wait although c.Flood is above 0, or no file reference expired in a run that
// checks limits.
func (c *troubleCommand) checkTrouble(floods, expired int) error {
	switch {
	case c.Flood > 0 && floods == 0:
		return errors.New("no bot was told to wait, so the benchmark did not measure the effect of such a wait")
	case c.hasLimits() && expired == 0:
		return errors.New("no file reference has expired, so the benchmark did not measure the effect of expired references")
	}
	return nil
}

func (c *troubleCommand) Run(ctx context.Context) error {
	return c.runAndReport(ctx, c.measure)
}

func (c *troubleCommand) measure(ctx context.Context) (_ *report, err error) {
	network := profileBench
	if c.Quick {
		network = profileNone
	}
	tg, err := startFakeTelegram(ctx, os.Stderr, network, c.Setting.helpers)
	if err != nil {
		return nil, err
	}
	defer tg.close()
	if err := tg.call(ctx, http.MethodPatch, "/settings", jsonObject{"reference_ttl": c.References.String()}, nil); err != nil {
		return nil, err
	}
	pool, err := tg.newPoolClient(ctx, c.Setting, c.Seed)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, pool.close()) }()
	if _, err := pool.warmUp(ctx); err != nil {
		return nil, err
	}
	before, err := tg.stats(ctx)
	if err != nil {
		return nil, err
	}
	url, stop, err := serveFilm(pool)
	if err != nil {
		return nil, err
	}
	defer stop()
	var stream streamResult
	g, groupCtx := errgroup.WithContext(ctx)
	g.Go(func() error {
		if c.Flood == 0 {
			return nil
		}
		return c.sendFlood(groupCtx, pool, before)
	})
	g.Go(func() (err error) {
		stream, err = readFilm(groupCtx, url, pool.film.seed, c.For)
		return err
	})
	if err := g.Wait(); err != nil {
		return nil, err
	}
	after, err := tg.stats(ctx)
	if err != nil {
		return nil, err
	}
	floods := after.Totals.Floods - before.Totals.Floods
	expired := after.Totals.ReferenceErrors - before.Totals.ReferenceErrors
	if err := c.checkTrouble(floods, expired); err != nil {
		return nil, err
	}
	r := newReport("trouble", network.description())
	notes := fmt.Sprintf("file references expire after %v; Telegram responds with FLOOD_WAIT_%d to the busiest bot after %v", c.References, c.Flood, c.FloodAt)
	r.addMeasurement("first byte", c.Setting.String(), notes, "ms", sample{ms(stream.firstByteAfter)})
	r.addMeasurement("pause between two reads", c.Setting.String(), notes, "ms", stream.pauses)
	r.addMeasurement("rate", c.Setting.String(), notes, "MB/s", sample{mbPerSecond(stream.bytes, stream.duration)})
	r.addMeasurement("wrong bytes", c.Setting.String(), notes, "B", sample{float64(stream.wrongBytes)})
	r.addMeasurement("flood waits", c.Setting.String(), "how often Telegram told a bot to wait; counted by the fake Telegram", "waits", sample{float64(floods)})
	r.addMeasurement("calls with an expired reference", c.Setting.String(),
		"calls that Telegram refused because a file reference had expired; counted by the fake Telegram",
		"calls", sample{float64(expired)})
	if c.hasLimits() {
		r.checkLimit("trouble_wrong_bytes", float64(stream.wrongBytes))
	}
	return r, nil
}

// sendFlood sleeps for the duration c.FloodAt. Then it makes the fake Telegram tell one bot to
// wait: the one that has received the most bytes since the counters in the parameter before were
// read.
func (c *troubleCommand) sendFlood(ctx context.Context, pool *poolClient, before telegramStats) error {
	if err := sleep.For(ctx, c.FloodAt); err != nil {
		return err
	}
	now, err := pool.telegram.stats(ctx)
	if err != nil {
		return err
	}
	busiest, most := int64(0), int64(-1)
	for _, b := range pool.bots {
		id := strconv.FormatInt(b.ID, 10)
		if n := now.Accounts[id].BytesSent - before.Accounts[id].BytesSent; n > most {
			busiest, most = b.ID, n
		}
	}
	return pool.telegram.call(ctx, http.MethodPost, "/faults", jsonObject{
		"method": "upload.getFile", "account": busiest,
		"do": jsonObject{"error": jsonObject{"code": 420, "message": fmt.Sprintf("FLOOD_WAIT_%d", c.Flood)}},
	}, nil)
}

// serveFilm starts an HTTP server that streams the film of a pool. As in a node, the film passes
// through an engine and a cache. stop ends the server and all streams.
func serveFilm(pool *poolClient) (url string, stop func(), err error) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", nil, err
	}
	chunks := cache.Open(cache.Options{})
	engine := node.New(node.Options{Source: pool, Cache: chunks, ReadAhead: node.ReadAheadPerBot * pool.poolSize.bots()})
	file := teleplay.File{Message: pool.film.message, Size: teleplay.MaxFileSize}
	server := &http.Server{ReadHeaderTimeout: waitTimeout, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		reader := engine.Open(file, teleplay.Range{Length: file.Size})
		defer reader.Close()
		stopCloser := context.AfterFunc(r.Context(), func() { reader.Close() })
		defer stopCloser()
		w.Header().Set("Content-Length", strconv.FormatInt(file.Size, 10))
		reader.WriteTo(w) // if WriteTo fails, the client notices that the response is shorter than its Content-Length
	})}
	ended := make(chan struct{})
	go func() { defer close(ended); server.Serve(ln) }()
	return "http://" + ln.Addr().String(), func() {
		server.Close()
		<-ended
		engine.Close()
		chunks.Close()
	}, nil
}

// streamResult is what readFilm has measured while it read a film.
type streamResult struct {
	firstByteAfter time.Duration
	duration       time.Duration // time from the first byte to the last one
	pauses         sample        // times between successive reads from the stream, in ms
	bytes          int64
	wrongBytes     int64
}

// streamBlock has the bytes that one read from a stream has returned, and their offset in the film.
type streamBlock struct {
	offset int64
	data   []byte
}

// readFilm reads a film from url for the given time after the first byte. Another goroutine
// compares the bytes with the expected ones. That is faster than the stream, so it does not slow
// down the reading.
func readFilm(ctx context.Context, url string, seed fileSeed, duration time.Duration) (s streamResult, err error) {
	began := time.Now()
	conn, body, err := openStream(ctx, url)
	if err != nil {
		return s, err
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	blocks := make(chan streamBlock, 1024) // blocks of the film that were read and not yet checked, at most 64 MiB
	checked := make(chan int64, 1)
	go func() {
		wrong := int64(0)
		for block := range blocks {
			wrong += seed.countWrong(block.offset, block.data)
		}
		checked <- wrong
	}()
	last := time.Time{}
	for last.IsZero() || s.duration < duration {
		b := make([]byte, 64<<10)
		n, readErr := body.Read(b)
		now := time.Now()
		if n > 0 {
			blocks <- streamBlock{s.bytes, b[:n]}
			s.bytes += int64(n)
			if last.IsZero() {
				s.firstByteAfter = now.Sub(began)
				began = now
			} else {
				s.pauses = append(s.pauses, ms(now.Sub(last)))
			}
			s.duration, last = now.Sub(began), now
		}
		if readErr != nil {
			err = fmt.Errorf("the stream of the film ended after %d bytes: %w", s.bytes, readErr)
			break
		}
	}
	close(blocks)
	s.wrongBytes = <-checked
	return s, err
}

// openStream sends a GET request for url over a new connection. It returns the connection and the
// body of the response.
func openStream(ctx context.Context, url string) (net.Conn, io.Reader, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return nil, nil, err
	}
	conn, err := (&net.Dialer{}).DialContext(ctx, "tcp", req.URL.Host)
	if err != nil {
		return nil, nil, err
	}
	if err := req.Write(conn); err != nil {
		return nil, nil, errors.Join(err, conn.Close())
	}
	r := bufio.NewReader(conn)
	resp, err := http.ReadResponse(r, req)
	if err != nil {
		return nil, nil, errors.Join(err, conn.Close())
	}
	if resp.StatusCode != http.StatusOK {
		return nil, nil, errors.Join(fmt.Errorf("GET %s returned the status %s", url, resp.Status), conn.Close())
	}
	return conn, resp.Body, nil
}
