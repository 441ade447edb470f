package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// proxyCommand is the benchmark that compares a node with a plainProxy. The node has its default settings. Both servers
// use the same three bots of one fake Telegram, in turn, and their viewers read the same bytes of equal films.
type proxyCommand struct{ nodeBenchmark }

// pictureBytes is how much a viewer reads after a seek in the benchmark proxy. It is one second of a film of 2 Mbit/s, and
// stands for what a player needs to show a picture. No picture is decoded.
const pictureBytes = 256 << 10

// comparedServer is the node or the plain proxy, with its results.
type comparedServer struct {
	*nodeProcess // of the plain proxy, only the address is set
	name         string
	addFilm      func(ctx context.Context, seed uint32, size int64) (*libraryFile, error)

	firstSeeks, repeatedSeeks sample  // in ms
	fetched                   float64 // for three viewers, as a multiple of the film's size
}

type proxyRun struct {
	*benchmarkRun
	telegram    *fakeTelegram
	node, proxy *comparedServer
}

func (c *proxyCommand) Run(ctx context.Context) error {
	return c.runAndReport(ctx, c.measure)
}

func (c *proxyCommand) measure(ctx context.Context) (_ *report, err error) {
	run, err := c.newRun("proxy", profileBench.description())
	if err != nil {
		return nil, err
	}
	var config clusterConfig
	if config.statusAddress, err = freeAddress(); err != nil {
		return nil, err
	}
	s, err := c.startSite(ctx, siteOptions{nodes: 1, helpers: 2, settings: [][]string{{"PRIVATE_BIND=" + config.statusAddress}}})
	if err != nil {
		return nil, err
	}
	defer s.close()
	if err := waitUntil(ctx, "the bots of the node did not log in in time", func() bool { return config.botsAreReady(ctx) }); err != nil {
		return nil, err
	}
	proxy, err := s.telegram.startPlainProxy(ctx)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, proxy.close()) }()
	r := &proxyRun{
		benchmarkRun: run, telegram: s.telegram,
		node:  &comparedServer{nodeProcess: s.nodes[0], name: "TelePlay", addFilm: s.addFilm},
		proxy: &comparedServer{nodeProcess: &nodeProcess{address: proxy.address}, name: "Plain proxy", addFilm: proxy.addFilm},
	}
	// The three viewers come first, so that both servers have opened their connections before the seeks.
	if err := r.inTurn(ctx, 1, r.watchFilm); err != nil {
		return nil, err
	}
	if err := r.inTurn(ctx, r.fullOrQuick(3, 1), r.seekTwice); err != nil {
		return nil, err
	}
	r.addResults()
	return r.report, nil
}

// addFilm adds a video that has pictureBytes for each second.
func (s *site) addFilm(ctx context.Context, seed uint32, size int64) (*libraryFile, error) {
	s.seed = seed - 1 // addVideos takes the next seed
	videos, err := s.addVideos(ctx, size, time.Duration(size/pictureBytes)*time.Second, fmt.Sprintf("Film %d.mkv", seed))
	if err != nil {
		return nil, err
	}
	return videos[0].libraryFile, nil
}

// inTurn calls measure for both servers in each round. Each round has another seed.
func (r *proxyRun) inTurn(ctx context.Context, rounds int, measure func(context.Context, *comparedServer) error) error {
	for range rounds {
		r.seed++
		for _, s := range []*comparedServer{r.node, r.proxy} {
			if err := measure(ctx, s); err != nil {
				return fmt.Errorf("%s: %w", s.name, err)
			}
		}
	}
	return nil
}

// watchFilm counts what a server fetches for three viewers who read a whole film as fast as they can. Each begins when the
// one before has read a third. The count begins before the film is added, because a node fetches the start of a new film.
func (r *proxyRun) watchFilm(ctx context.Context, s *comparedServer) error {
	const viewers = 3
	size := int64(r.fullOrQuick(50_000_000, 5_000_000))
	n, err := r.telegram.fetchedDuring(ctx, func() error {
		f, err := s.addFilm(ctx, r.seed, size)
		if err != nil {
			return err
		}
		g, ctx := errgroup.WithContext(ctx)
		for v := range viewers {
			c, err := s.openViewer(ctx, v, f, 0, size)
			if err != nil {
				return errors.Join(err, g.Wait())
			}
			defer c.Close()
			if err := c.readAndCompare(size / viewers); err != nil {
				return errors.Join(err, g.Wait())
			}
			g.Go(func() error { return c.readAndCompare(size) })
		}
		return g.Wait()
	})
	s.fetched = float64(n) / float64(size)
	return err
}

// seekTwice seeks to a few random places of a new film, and then to the same places again. First a viewer reads the film's
// start, so that the server's connections have left TCP's slow start. A round is too short for the node to begin filling.
func (r *proxyRun) seekTwice(ctx context.Context, s *comparedServer) error {
	const warmUp = 12 * teleplay.ChunkSize
	f, err := s.addFilm(ctx, r.seed, largeFileSize)
	if err != nil {
		return err
	}
	if _, err := s.readRange(ctx, 1, f, 0, warmUp, warmUp); err != nil {
		return err
	}
	if _, err := r.telegram.fetchedBytesWhenIdle(ctx); err != nil {
		return err
	}
	nextOffset, random := seekOffsets(f), rand.New(rand.NewPCG(uint64(r.seed), 1))
	offsets := make([]int64, r.fullOrQuick(seeksPerBurst, 1))
	for i := range offsets {
		offsets[i] = nextOffset() + seekDistance/2 + random.Int64N(teleplay.ChunkSize)
		took, fetched, err := r.seek(ctx, s, f, offsets[i])
		if err != nil {
			return err
		}
		if !fetched {
			return fmt.Errorf("the first seek to the offset %d did not fetch that place from Telegram, so it was already cached", offsets[i])
		}
		s.firstSeeks = append(s.firstSeeks, ms(took))
	}
	for _, offset := range offsets {
		took, _, err := r.seek(ctx, s, f, offset)
		if err != nil {
			return err
		}
		s.repeatedSeeks = append(s.repeatedSeeks, ms(took))
	}
	return nil
}

// seek requests the rest of a film over a new connection, and returns the time until the viewer has compared pictureBytes.
// fetched reports whether Telegram was asked for the first byte meanwhile. seek returns when the server fetches nothing more.
func (r *proxyRun) seek(ctx context.Context, s *comparedServer, f *libraryFile, offset int64) (took time.Duration, fetched bool, err error) {
	if _, err := r.telegram.newDownloads(ctx); err != nil {
		return 0, false, err
	}
	began := time.Now()
	if _, err := s.readRange(ctx, 0, f, offset, f.size, pictureBytes); err != nil {
		return 0, false, err
	}
	took = time.Since(began)
	if _, err := r.telegram.fetchedBytesWhenIdle(ctx); err != nil {
		return 0, false, err
	}
	calls, err := r.telegram.newDownloads(ctx)
	return took, slices.ContainsFunc(calls, func(d download) bool { return d.offset <= offset && offset < d.offset+d.bytes }), err
}

func (r *proxyRun) addResults() {
	var compared, wrong int64
	for _, s := range []*comparedServer{r.node, r.proxy} {
		r.addMeasurement("first seek", s.name, fmt.Sprintf("until %d KiB have arrived, at a place that nobody has read", pictureBytes>>10), "ms", s.firstSeeks)
		r.addMeasurement("repeated seek", s.name, "to the same places, a few seconds later", "ms", s.repeatedSeeks)
		r.addMeasurement("fetched for 3 viewers", s.name, "each reads the whole film; counted by the fake Telegram", "× the film", sample{s.fetched})
		compared, wrong = compared+s.comparedBytes.Load(), wrong+s.wrongBytes.Load()
	}
	r.checkLimit("proxy_first_seek", r.node.firstSeeks.median()/r.proxy.firstSeeks.median())
	r.checkLimit("proxy_repeated_seek", 100*r.node.repeatedSeeks.median()/r.proxy.repeatedSeeks.median())
	r.checkLimit("proxy_three_viewers", r.node.fetched)
	r.checkLimit("proxy_baseline", max(r.proxy.firstSeeks.median(), r.proxy.repeatedSeeks.median())/ms(warmCallTime(teleplay.ChunkSize)))
	r.addWrongBytes(compared, wrong)
}
