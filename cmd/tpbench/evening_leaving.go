package main

import (
	"context"
	"fmt"
	"os"
	"runtime"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// leavingPlayers measures what players cost that take 1 MiB and then leave or stop reading, and when
// the node stops fetching for many that leave at once.
func (r *eveningRun) leavingPlayers(ctx context.Context) error {
	sites := []siteOptions{{nodes: 1}, {nodes: 1, fillOff: true}}
	costs, err := measureSites(ctx, r, sites, r.costOfShortReads)
	if err != nil {
		return err
	}
	for i, cost := range costs {
		r.addMeasurement("fetched for a player that leaves", sites[i].String(),
			"mean; each player takes 1 MiB of the rest of another film",
			"MiB", sample{cost.leaves})
		r.addMeasurement("fetched for a player that stops", sites[i].String(),
			fmt.Sprintf("the same, but they stay connected for %v", r.stoppedFor()),
			"MiB", sample{cost.stops})
	}
	r.checkLimit("evening_player_leaves", costs[0].leaves/costs[1].leaves)
	r.checkLimit("evening_player_stops", costs[0].stops/costs[1].stops)
	latest, err := measureSite(ctx, r, sites[0], r.lastCalls)
	if err == nil {
		r.checkLimit("evening_last_call", latest/ms(benchRTT))
	}
	return err
}

// stoppedFor is longer than the time after which a site fills for somebody who watches.
func (r *eveningRun) stoppedFor() time.Duration { return r.seconds(35, 1) }

// playerCosts has the MiB that a site has fetched for each player.
type playerCosts struct{ leaves, stops float64 }

// costOfShortReads lets players leave, and then lets others stop. If the site filled for one of the
// first, that would count for the others.
func (r *eveningRun) costOfShortReads(ctx context.Context, s *site) (cost playerCosts, err error) {
	count := r.fullOrQuick(20, 2)
	films, err := s.addVideos(ctx, 720e6, 20*time.Minute, episodeNames(2*count)...)
	if err != nil {
		return cost, err
	}
	if _, err := s.telegram.fetchedBytesWhenIdle(ctx); err != nil {
		return cost, err
	}
	measure := func(films []video, stay time.Duration) (float64, error) {
		n, err := s.fetchedDuring(ctx, func() error {
			for i, f := range films {
				conn, err := takeOneMiB(ctx, s.nodes[0], i, f.libraryFile, seekDistance)
				if err != nil {
					return err
				}
				defer conn.Close()
				if stay == 0 {
					conn.Close()
				}
				if _, err := s.telegram.fetchedBytesWhenIdle(ctx); err != nil {
					return err
				}
			}
			return sleep.For(ctx, stay)
		})
		return float64(n) / teleplay.ChunkSize / float64(count), err
	}
	if cost.leaves, err = measure(films[:count], 0); err != nil {
		return cost, err
	}
	cost.stops, err = measure(films[count:], r.stoppedFor())
	return cost, err
}

// takeOneMiB requests the rest of a file and reads 1 MiB. The caller closes the connection.
func takeOneMiB(ctx context.Context, n *nodeProcess, viewer int, f *libraryFile, from int64) (*viewerConn, error) {
	conn, err := n.openViewer(ctx, viewer, f, from, f.size)
	if err != nil {
		return nil, err
	}
	// The kernel would otherwise take a different number of MB from the node each time.
	if err = conn.SetReadBuffer(256 << 10); err == nil {
		err = conn.readAndCompare(teleplay.ChunkSize)
	}
	if err != nil {
		conn.Close()
		return nil, err
	}
	return conn, nil
}

// lastCalls lets 30 players take 1 MiB each and leave at once, first on an idle machine and then on a busy
// one. It returns how many ms later the latest call reached Telegram.
func (r *eveningRun) lastCalls(ctx context.Context, s *site) (latest float64, err error) {
	for _, busy := range []int{0, 2 * runtime.NumCPU()} {
		for range busy {
			p, err := startSelf(os.Stderr, "busy")
			if err != nil {
				return 0, err
			}
			defer p.stop()
		}
		films, err := s.addVideos(ctx, largeFileSize, 2*time.Hour, fmt.Sprintf("Film %d.mkv", busy))
		if err != nil {
			return 0, err
		}
		var times sample
		nextOffset := seekOffsets(films[0].libraryFile)
		for range r.fullOrQuick(4, 1) {
			after, err := leaveAtOnce(ctx, s, films[0].libraryFile, nextOffset)
			if err != nil {
				return 0, err
			}
			times = append(times, ms(after))
		}
		latest = max(latest, times.percentile(100))
		r.addMeasurement("last call to Telegram", fmt.Sprintf("30 players leave at once, busy processes: %d", busy),
			"from their leaving until the call reaches the fake Telegram",
			"ms", times)
	}
	return latest, nil
}

func leaveAtOnce(ctx context.Context, s *site, f *libraryFile, nextOffset func() int64) (lastCall time.Duration, err error) {
	conns := make([]*viewerConn, 30)
	var g errgroup.Group // it has no context, whose end would close the connections
	for i := range conns {
		from := nextOffset()
		g.Go(func() (err error) {
			conns[i], err = takeOneMiB(ctx, s.nodes[0], i, f, from)
			return err
		})
	}
	err = g.Wait()
	for _, conn := range conns {
		if conn != nil {
			conn.Close()
		}
	}
	left := time.Now()
	if err != nil {
		return 0, err
	}
	// A busy node may send nothing for a while, and then continue.
	if err := sleep.For(ctx, time.Second); err != nil {
		return 0, err
	}
	if _, err := s.telegram.fetchedBytesWhenIdle(ctx); err != nil {
		return 0, err
	}
	last, err := s.telegram.lastRequestTime(ctx)
	return last.Sub(left), err
}

// busyCommand keeps one CPU busy until its standard input is closed.
type busyCommand struct{}

func (busyCommand) Run(ctx context.Context) error {
	for ctx = untilEOF(ctx); ctx.Err() == nil; {
	}
	return nil
}
