package main

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"os"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"
)

// siteOptions describes the nodes of one household.
type siteOptions struct {
	nodes    int
	helpers  int        // number of helper bots; with 0, only the first node has a bot
	fillOff  bool       // true = the nodes have the setting FILL=off
	downlink int        // bytes a second of the line that all nodes share; 0 = no limit
	settings [][]string // additional settings of the first nodes, each as NAME=VALUE

	bottleneck *bottleneck // the line to Telegram, which then simulates no network; nil = none
	log        *os.File    // for the nodes' logs; nil = standard error
}

// withoutFilling returns the options of the baseline for a site.
func (o siteOptions) withoutFilling() siteOptions {
	o.fillOff = true
	return o
}

func (o siteOptions) String() string {
	text := fmt.Sprintf("nodes: %d, bots: %d", o.nodes, 1+o.helpers)
	if o.fillOff {
		text += ", FILL=off"
	}
	return text
}

// site is a fake Telegram with the network profile "bench" or behind a bottleneck, and the nodes that use it.
// The first node leads. A single node has no cluster secret.
type site struct {
	siteOptions
	telegram *fakeTelegram
	nodes    []*nodeProcess
	seed     uint32 // of the latest film
}

// startSite starts a site, and waits until each of its nodes owns a share of the chunks.
func (c *nodeBenchmark) startSite(ctx context.Context, o siteOptions) (_ *site, err error) {
	s := &site{siteOptions: o, seed: c.Seed}
	network, flags := profileBench, []string(nil)
	if o.bottleneck != nil {
		listen, dial := o.bottleneck.farHost()
		network, flags = profileNone, []string{"--listen", listen, "--advertise", dial}
	}
	if s.telegram, err = startFakeTelegram(ctx, os.Stderr, network, o.helpers, flags...); err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			s.close()
		}
	}()
	if o.downlink > 0 {
		if err := s.telegram.call(ctx, http.MethodPatch, "/network", jsonObject{"default": jsonObject{"downlink": o.downlink}}, nil); err != nil {
			return nil, err
		}
	}
	settings := func(node int) (list []string) {
		if node < len(o.settings) {
			list = o.settings[node]
		}
		if o.fillOff {
			return slices.Concat(list, c.Set, []string{"FILL=off"})
		}
		return slices.Concat(list, c.Set)
	}
	config, leaderSettings, err := newClusterConfig(nil, nil)
	if err != nil {
		return nil, err
	}
	if o.nodes == 1 {
		leaderSettings = nil
	}
	leader, err := c.startNode(ctx, s.telegram, cmp.Or(o.log, os.Stderr), append(leaderSettings, settings(0)...)...)
	if err != nil {
		return nil, err
	}
	s.nodes = []*nodeProcess{leader}
	if o.nodes == 1 {
		return s, nil
	}
	for i := 1; i < o.nodes; i++ {
		node, err := config.newNode(leader, i)
		if err != nil {
			return nil, err
		}
		node.nodeSettings = append(node.nodeSettings, settings(i)...)
		if err := node.start(ctx); err != nil {
			return nil, err
		}
		s.nodes = append(s.nodes, node)
	}
	return s, poll(ctx, 100*time.Millisecond, 3*waitTimeout, "the nodes did not form a cluster in which each owns a share", func() bool {
		return config.hasFormed(ctx, o.nodes, o.nodes) && (o.helpers == 0 || config.botsAreReady(ctx))
	})
}

func (s *site) close() {
	for _, n := range s.nodes {
		n.kill()
	}
	s.telegram.close()
}

// lastNode returns a follower, if the site has one.
func (s *site) lastNode() *nodeProcess { return s.nodes[len(s.nodes)-1] }

// video is a synthetic film in the library. Each of its seconds has the same number of bytes.
type video struct {
	*libraryFile
	duration time.Duration
}

// offset returns the offset of a position in the film.
func (v video) offset(position time.Duration) int64 {
	return min(v.size, int64(float64(v.size)*position.Seconds()/v.duration.Seconds()))
}

// position returns the position in the film of an offset.
func (v video) position(offset int64) time.Duration {
	return time.Duration(float64(v.duration) * float64(offset) / float64(v.size))
}

// addVideos sends films of the same size and duration to the bot, and waits until the library has them.
// A library may have at most 100 files.
func (s *site) addVideos(ctx context.Context, size int64, duration time.Duration, names ...string) ([]video, error) {
	chat := fmt.Sprintf("/users/%d/chats/%d/messages", s.telegram.Users[0].ID, s.telegram.Bots[0].ID)
	videos := make([]video, len(names))
	for i, name := range names {
		s.seed++
		videos[i] = video{&libraryFile{size: size, seed: fileSeed(s.seed)}, duration}
		if err := s.telegram.call(ctx, http.MethodPost, chat, s.telegram.videoMessage(name, s.seed, size, duration), nil); err != nil {
			return nil, err
		}
	}
	return videos, poll(ctx, 100*time.Millisecond, 3*waitTimeout, "the bot did not add the films to the library in time", func() bool {
		var out struct {
			Files []struct {
				ID   int    `json:"id"`
				Name string `json:"file_name"`
			} `json:"files"`
		}
		err := s.nodes[0].call(ctx, http.MethodGet, "/api/files?per_page=100", nil, &out)
		for _, f := range out.Files {
			if i := slices.Index(names, f.Name); i >= 0 {
				videos[i].id = fmt.Sprint(f.ID)
			}
		}
		return err == nil && !slices.ContainsFunc(videos, func(v video) bool { return v.id == "" })
	})
}

// episodeNames returns the file names of the first n episodes of a series.
func episodeNames(n int) (names []string) {
	for i := range n {
		names = append(names, fmt.Sprintf("Show S01E%02d.mkv", 1+i))
	}
	return names
}

// waitAtHome waits until the library says that the site has all bytes of the films.
func (s *site) waitAtHome(ctx context.Context, limit time.Duration, videos ...video) error {
	return poll(ctx, 500*time.Millisecond, limit, "the site did not store the films in time", func() bool {
		for len(videos) > 0 {
			var out struct {
				AtHome bool `json:"at_home"`
			}
			if err := s.nodes[0].call(ctx, http.MethodGet, "/api/files/"+videos[0].id, nil, &out); err != nil || !out.AtHome {
				return false
			}
			videos = videos[1:]
		}
		return true
	})
}

// cutOff lets all connections to Telegram become silent, as in a failure of the internet.
func (s *site) cutOff(ctx context.Context) error {
	for _, dc := range s.telegram.DCs {
		if err := s.telegram.call(ctx, http.MethodPut, fmt.Sprint("/dcs/", dc.ID), jsonObject{"up": false, "how": "blackhole"}, nil); err != nil {
			return err
		}
	}
	return nil
}

// fetchedDuring calls the function during, and returns how many bytes the nodes have fetched meanwhile.
func (s *site) fetchedDuring(ctx context.Context, during func() error) (int64, error) {
	before, err := s.telegram.fetchedBytes(ctx)
	if err != nil {
		return 0, err
	}
	if err := during(); err != nil {
		return 0, err
	}
	after, err := s.telegram.fetchedBytes(ctx)
	return after - before, err
}

// whilePlaying lets the players play until the function during returns. It fails if a player fails.
func whilePlaying(ctx context.Context, players []*player, during func(context.Context) error) error {
	g, ctx := errgroup.WithContext(ctx)
	playing, stop := context.WithCancel(ctx)
	defer stop()
	for _, p := range players {
		g.Go(func() error { return p.play(playing) })
	}
	g.Go(func() error {
		err := during(ctx)
		if err == nil {
			stop()
		}
		return err
	})
	return g.Wait()
}
