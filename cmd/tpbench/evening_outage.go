package main

import (
	"context"
	"fmt"
	"math"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
)

// outageResult says what a site has served after Telegram was cut off.
type outageResult struct {
	atHomeAfter float64 // seconds from the start of the player until the site had the episode; +Inf = not before the outage
	memory      sample  // peak of each node's resident memory before the outage, in MB
	skips       float64 // % of the skips
	skipTimes   sample  // of the served skips, in ms
	rest        float64 // % of the episode after the player's position
	next        float64 // seconds of the next episode
}

// outage lets a player watch the beginning of an episode, cuts Telegram off, and measures what
// still plays. The baseline runs at the same time, because it needs almost no CPU time.
// Without Telegram, the viewer skips to each minute, and then reads the rest and the start of the next episode.
func (r *eveningRun) outage(ctx context.Context) error {
	least, memory := outageResult{skips: 100, rest: 100, next: math.Inf(1)}, math.Inf(-1)
	for _, c := range []struct {
		site siteOptions
		kind playerKind
	}{{siteOptions{nodes: 1}, appPlayer}, {siteOptions{nodes: 3}, ticketPlayer}} {
		sites := []siteOptions{c.site, c.site.withoutFilling()}
		results, err := measureSites(ctx, r, sites, func(ctx context.Context, s *site) (outageResult, error) { return r.watchUntilOutage(ctx, s, c.kind) })
		if err != nil {
			return err
		}
		for i, result := range results {
			conditions := sites[i].String()
			r.addMeasurement("the episode is at home after", conditions,
				fmt.Sprintf("%s watches at the last node for %v; then Telegram is cut off", c.kind.name, r.outageAfter()),
				"s", sample{result.atHomeAfter})
			r.addMeasurement("resident memory", conditions, "peak of each node until the outage", "MB", result.memory)
			r.addMeasurement("skips served without Telegram", conditions,
				"to each minute of the episode; the player needs 2 s of the film",
				"%", sample{result.skips})
			r.addMeasurement("time of a served skip", conditions, "until these 2 s have arrived", "ms", result.skipTimes)
			r.addMeasurement("rest of the episode", conditions,
				fmt.Sprintf("read at full speed, until a MiB takes over %v", patience),
				"%", sample{result.rest})
			r.addMeasurement("start of the next episode", conditions, "the same, for at most 120 s of the film", "s", sample{result.next})
		}
		on, off := results[0], results[1]
		least.skips, least.rest, least.next = min(least.skips, on.skips), min(least.rest, on.rest), min(least.next, on.next)
		for node := range on.memory {
			memory = max(memory, on.memory[node]-off.memory[node])
		}
	}
	r.checkLimit("evening_outage_skips", least.skips)
	r.checkLimit("evening_outage_rest", least.rest)
	r.checkLimit("evening_outage_next", least.next)
	r.checkLimit("evening_memory", memory)
	return nil
}

func (r *eveningRun) outageAfter() time.Duration { return r.seconds(75, 45) }

func (r *eveningRun) watchUntilOutage(ctx context.Context, s *site, kind playerKind) (result outageResult, err error) {
	episodes, err := s.addVideos(ctx, int64(r.fullOrQuick(720, 72))*1e6, 20*time.Minute, episodeNames(2)...)
	if err != nil {
		return result, err
	}
	film, next, node := episodes[0], episodes[1], s.lastNode()
	p := &player{playerKind: kind, node: node, film: film}
	err = whilePlaying(ctx, []*player{p}, func(ctx context.Context) error {
		began := time.Now()
		result.atHomeAfter = math.Inf(1)
		if s.waitAtHome(ctx, r.outageAfter()-time.Second, film) == nil {
			result.atHomeAfter = time.Since(began).Seconds()
		}
		if err := sleep.For(ctx, r.outageAfter()-time.Since(began)); err != nil {
			return err
		}
		return s.cutOff(ctx)
	})
	if err != nil {
		return result, err
	}
	for _, n := range s.nodes {
		_, peak, err := n.residentMemory()
		if err != nil {
			return result, err
		}
		result.memory = append(result.memory, inMB(peak))
	}
	if !kind.reports {
		for _, v := range []*video{&film, &next} {
			if v.libraryFile, err = node.withTicket(ctx, v.libraryFile); err != nil {
				return result, err
			}
		}
	}
	skips := 0
	for at := p.position + time.Minute; at < film.duration; at += time.Minute {
		from, to, began := film.offset(at), film.offset(at+2*time.Second), time.Now()
		skips++
		if node.available(ctx, 0, film.libraryFile, from, to) == to-from {
			result.skipTimes = append(result.skipTimes, ms(time.Since(began)))
		}
	}
	result.skips = 100 * float64(len(result.skipTimes)) / float64(skips)
	from := film.offset(p.position)
	result.rest = 100 * float64(node.available(ctx, 0, film.libraryFile, from, film.size)) / float64(film.size-from)
	result.next = next.position(node.available(ctx, 0, next.libraryFile, 0, next.offset(2*time.Minute))).Seconds()
	return result, nil
}
