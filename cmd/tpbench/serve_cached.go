package main

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// loads are the ways in which viewers read a cached film, at most three.
type loads []load

var (
	plainLoads = loads{{"whole file × 64", filmSize, 64, false}, {"1 MiB × 8", teleplay.ChunkSize, 8, false}, {"1 MiB × 64", teleplay.ChunkSize, 64, false}}
	fastLoads  = loads{
		{"whole file × 64, reno", filmSize, 64, true},
		{"1 MiB × 8, reno", teleplay.ChunkSize, 8, true},
		{"1 MiB × 64, reno", teleplay.ChunkSize, 64, true},
	}
	tlsLoads = loads{{"10 MB × 64", filmSize / 10, 64, false}, plainLoads[1], plainLoads[2]} // whole files would take too long
)

// A load runs usualRounds times on each server, or closeRounds times if the limit allows only a small difference.
const usualRounds, closeRounds = 5, 15

// cachedServer is a server that has a film in its cache, with its figures for each load.
type cachedServer struct {
	name string
	*process
	target
	cost, firstByte [3]sample // CPU seconds for each GB; 99th percentile of the time until the first byte, in ms
}

// cachedPlain compares nodes with and without a disk cache with nginx, over plain HTTP.
func (r *serveRun) cachedPlain(ctx context.Context) error {
	return r.withCachedFilm(ctx, "TelePlay", nil, nil, func(node *cachedServer) error {
		return r.withCachedFilm(ctx, "TelePlay without a disk", []string{"CACHE_DISK_SIZE=0"}, nil, func(diskless *cachedServer) error {
			return withNginx(ctx, nil, []nginxForm{sliceCache, sliceCacheNoPush}, func(nginx []*cachedServer) error {
				if err := r.measureInTurn(ctx, usualRounds, fastLoads, append([]*cachedServer{node}, nginx...)); err != nil {
					return err
				}
				r.compareCosts("serve_cached_reno", fastLoads, node, nginx)
				r.compareFirstBytes("serve_first_byte_p99_reno", fastLoads, node, nginx)
				if err := r.measureInTurn(ctx, usualRounds, plainLoads, append([]*cachedServer{node, diskless}, nginx...)); err != nil {
					return err
				}
				r.compareCosts("serve_cached", plainLoads, node, nginx)
				r.compareCosts("serve_without_disk", plainLoads, diskless, nginx)
				r.compareFirstBytes("serve_first_byte_p99", plainLoads, node, nginx)
				return nil
			})
		})
	})
}

// cachedTLS compares a node with nginx, over TLS.
func (r *serveRun) cachedTLS(ctx context.Context) error {
	c, err := newCertificate()
	if err != nil {
		return err
	}
	defer c.remove()
	return r.withCachedFilm(ctx, "TelePlay, TLS", nil, c, func(node *cachedServer) error {
		return withNginx(ctx, c, []nginxForm{sliceCache, staticFile}, func(nginx []*cachedServer) error {
			err := r.measureInTurn(ctx, usualRounds, tlsLoads, append([]*cachedServer{node}, nginx...))
			if err == nil {
				r.compareCosts("serve_tls", tlsLoads, node, nginx)
			}
			return err
		})
	})
}

// withCachedFilm calls use with a node that has a film in its caches. If c is not nil, the node serves TLS.
func (r *serveRun) withCachedFilm(ctx context.Context, name string, settings []string, c *certificate, use func(*cachedServer) error) error {
	return r.withNode(ctx, r.flags.programFlag, settings, func(node *nodeRun) error {
		f, err := node.uploadNewFile(ctx, filmSize)
		if err != nil {
			return err
		}
		if c != nil {
			node.stop()
			node.tls = c.client
			node.nodeSettings = append(node.nodeSettings, "TLS_CERT_FILE="+c.file, "TLS_KEY_FILE="+c.file, "WEB_BASE_URL=https://"+node.address)
			if err := node.start(ctx); err != nil {
				return err
			}
		}
		return use(&cachedServer{name: name, process: node.process, target: node.target(f)})
	})
}

// measureInTurn runs each load on one server after the other, in several rounds. Viewers compare every byte
// of the film before and afterwards.
func (r *serveRun) measureInTurn(ctx context.Context, rounds int, loads loads, servers []*cachedServer) error {
	compare := func(times int) error {
		for _, s := range slices.Repeat(servers, times) {
			if err := s.compareFile(ctx); err != nil {
				return fmt.Errorf("%s: %w", s.name, err)
			}
		}
		return nil
	}
	if err := compare(4); err != nil { // the first read fills the caches
		return err
	}
	for i, l := range loads {
		for _, s := range servers {
			s.cost[i], s.firstByte[i] = nil, nil
		}
		rounds := r.fullOrQuick(rounds, 1)
		if l.length == teleplay.ChunkSize { // the speed of a machine changes within seconds, so many short runs are better than a few long ones
			rounds *= 3
		}
		for _, s := range slices.Repeat(servers, rounds) {
			cost, firstBytes, err := r.measureLoad(ctx, l, s)
			if err != nil {
				return fmt.Errorf("%s, %s: %w", s.name, l.name, err)
			}
			s.cost[i], s.firstByte[i] = append(s.cost[i], cost), append(s.firstByte[i], firstBytes.percentile(99))
		}
		for _, s := range servers {
			r.addMeasurement(s.name, l.name, fmt.Sprintf("first byte, p99: %v ms", figure(s.firstByte[i].median())), "CPU ms/GB", scaled(s.cost[i], 1000))
		}
	}
	return compare(1)
}

// measureLoad returns a server's cost for a load, without that of connecting, and the times until the first bytes.
func (r *serveRun) measureLoad(ctx context.Context, l load, s *cachedServer) (cost float64, firstBytes sample, err error) {
	ctx, closeAll := context.WithCancel(ctx)
	defer closeAll()
	run, err := l.connect(ctx, s.target)
	if err == nil && l.length == teleplay.ChunkSize { // otherwise TCP's slow start would be a large part of such a short run
		_, err = run(100*time.Millisecond, r.seed+1)
	}
	if err != nil {
		return 0, nil, err
	}
	cost, err = r.costOf(ctx, func() (int64, error) {
		firstBytes, err = run(250*time.Millisecond, r.seed)
		return int64(len(firstBytes)) * l.length, err
	}, s.process)
	return cost, firstBytes, err
}

// compareCosts reports a node's CPU time relative to the best of the baselines for each load, and checks the
// limit with this name for their geometric mean.
// The ratio for a load is the median of the pairs, because single pairs vary widely.
func (r *serveRun) compareCosts(limit string, loads loads, node *cachedServer, baselines []*cachedServer) {
	product := 1.0
	for i, l := range loads {
		best := lowest(baselines, func(s *cachedServer) sample { return s.cost[i] })
		ratio := ratios(node.cost[i], best.cost[i])
		r.addMeasurement(node.name+": CPU time", l.name, "relative to "+best.name, "×", ratio)
		product *= ratio.median()
	}
	r.checkLimit(limit, math.Pow(product, 1/float64(len(loads))))
}

// compareFirstBytes does what compareCosts does, for the time until the first byte under the last load.
func (r *serveRun) compareFirstBytes(limit string, loads loads, node *cachedServer, baselines []*cachedServer) {
	last := len(loads) - 1
	best := lowest(baselines, func(s *cachedServer) sample { return s.firstByte[last] })
	ratio := ratios(node.firstByte[last], best.firstByte[last])
	r.addMeasurement(node.name+": first byte, p99", loads[last].name, "relative to "+best.name, "×", ratio)
	r.checkLimit(limit, ratio.median())
}

// lowest returns the server whose figures have the lowest median.
func lowest(servers []*cachedServer, figures func(*cachedServer) sample) *cachedServer {
	return slices.MinFunc(servers, func(a, b *cachedServer) int { return cmp.Compare(figures(a).median(), figures(b).median()) })
}

func scaled(values sample, factor float64) (s sample) {
	for _, v := range values {
		s = append(s, v*factor)
	}
	return s
}
