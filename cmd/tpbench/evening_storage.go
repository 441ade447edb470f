package main

import (
	"context"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"
)

// fillTimeout limits how long a site may take to store some hundred MB.
const fillTimeout = 3 * time.Minute

// fetchedOnce lets a viewer at each node watch the same episode, until the site has this episode and
// the next one. It measures how many bytes the nodes have fetched for that.
func (r *eveningRun) fetchedOnce(ctx context.Context) error {
	size, most := int64(r.fullOrQuick(150, 30))*1e6, 0.0
	for _, o := range []siteOptions{{nodes: 1}, {nodes: 3}, {nodes: 3, helpers: 2}} {
		fetched, err := measureSite(ctx, r, o, func(ctx context.Context, s *site) (int64, error) {
			// The nodes fetch the start of each new film. That counts, except for the third episode, which they must not fill.
			names := episodeNames(3)
			if _, err := s.addVideos(ctx, size, 10*time.Minute, names[2]); err != nil {
				return 0, err
			}
			before, err := s.telegram.fetchedBytesWhenIdle(ctx)
			if err != nil {
				return 0, err
			}
			episodes, err := s.addVideos(ctx, size, 10*time.Minute, names[:2]...)
			if err != nil {
				return 0, err
			}
			var players []*player
			for i, node := range s.nodes {
				kind := []playerKind{ticketPlayer, appPlayer}[i%2]
				players = append(players, &player{playerKind: kind, node: node, viewer: i, film: episodes[0], delay: time.Duration(i) * 2 * time.Second})
			}
			if err := whilePlaying(ctx, players, func(ctx context.Context) error { return s.waitAtHome(ctx, fillTimeout, episodes...) }); err != nil {
				return 0, err
			}
			after, err := s.telegram.fetchedBytesWhenIdle(ctx)
			return after - before, err
		})
		if err != nil {
			return err
		}
		ratio := float64(fetched) / float64(2*size)
		most = max(most, ratio)
		r.addMeasurement("fetched until two episodes are at home", o.String(),
			fmt.Sprintf("a viewer at each node watches the first of three episodes; %d bytes were fetched for %d",
				fetched, 2*size),
			"× the filled files", sample{ratio})
	}
	r.checkLimit("evening_fetched", most)
	return nil
}

// room measures how much one node keeps, three equal nodes, and these with a small fourth one. The
// small node has the same weight in the ring as the others.
func (r *eveningRun) room(ctx context.Context) error {
	size := int64(r.fullOrQuick(20, 4)) << 20
	equal, small := []string{fmt.Sprintf("KEEP_SIZE=%dMiB", 5*size>>20)}, []string{fmt.Sprintf("KEEP_SIZE=%dMiB", size>>20)}
	var kept sample
	for _, nodes := range []int{1, 3, 4} {
		o := siteOptions{nodes: nodes, settings: [][]string{equal, equal, equal, small}}
		n, err := measureSite(ctx, r, o, func(ctx context.Context, s *site) (int64, error) { return keepWhatFits(ctx, s, size*9/10, 20) })
		if err != nil {
			return err
		}
		kept = append(kept, inMB(n))
		r.addMeasurement("kept", o.String(),
			fmt.Sprintf("films are kept until one is refused, and then read without Telegram; three nodes have %s, the fourth %s",
				equal[0], small[0]),
			"MB", sample{inMB(n)})
	}
	r.checkLimit("evening_room_three_nodes", kept[1]/kept[0])
	r.checkLimit("evening_room_small_node", kept[2]/kept[1])
	return nil
}

// keepWhatFits adds count films of the given size, and keeps one after the other until the site refuses
// one. It returns how many bytes of them play without Telegram.
func keepWhatFits(ctx context.Context, s *site, size int64, count int) (n int64, err error) {
	videos, err := s.addVideos(ctx, size, time.Minute, episodeNames(count)...)
	if err != nil {
		return 0, err
	}
	for i, v := range videos {
		id, _ := strconv.Atoi(v.id)
		err := s.nodes[0].call(ctx, http.MethodPost, "/api/keeps", jsonObject{"file_id": id}, nil)
		if err != nil && i > 0 && strings.Contains(err.Error(), "no_room") {
			videos = videos[:i]
			break
		}
		if err != nil {
			return 0, err
		}
	}
	if len(videos) == count {
		return 0, fmt.Errorf("the site accepted all %d films, although they exceed KEEP_SIZE", count)
	}
	if err := s.waitAtHome(ctx, fillTimeout, videos...); err != nil {
		return 0, err
	}
	if err := s.cutOff(ctx); err != nil {
		return 0, err
	}
	for _, v := range videos {
		if s.lastNode().available(ctx, 0, v.libraryFile, 0, size) < size {
			return 0, fmt.Errorf("the kept film %s does not play without Telegram", v.id)
		}
		n += size
	}
	return n, nil
}
