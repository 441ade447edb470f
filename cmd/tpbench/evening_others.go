package main

import (
	"context"
	"fmt"
	"math"
	"math/rand/v2"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// fillingAfter is a time after the start of a player at which the site is filling for it.
const fillingAfter = 30 * time.Second

// seeksResult has the times of a viewer's seeks in ms, and what the site fetched meanwhile of the film of another viewer.
type seeksResult struct {
	firstByte, firstMiB sample
	otherFilm           int64
}

// seeksDuringFilling measures a viewer's seeks in an uncached film while another viewer watches a long film.
// The baseline runs afterwards, so that filling takes none of its CPU time.
func (r *eveningRun) seeksDuringFilling(ctx context.Context) error {
	var results []seeksResult
	for _, o := range []siteOptions{{nodes: 1}, {nodes: 1, fillOff: true}} {
		result, err := measureSite(ctx, r, o, r.seekBesideViewer)
		if err != nil {
			return err
		}
		results = append(results, result)
		const notes = "uncached, about 0.6 s apart, while another viewer watches a film of 4 GiB"
		r.addMeasurement("first byte of a seek", o.String(), notes, "ms", result.firstByte)
		r.addMeasurement("first MiB of a seek", o.String(), notes, "ms", result.firstMiB)
		r.addMeasurement("fetched of the watched film", o.String(), "during these seeks", "MB", sample{inMB(result.otherFilm)})
	}
	on, off := results[0], results[1]
	r.checkLimit("evening_seek_first_byte_p95", on.firstByte.percentile(95)/off.firstByte.percentile(95))
	r.checkLimit("evening_seek_first_mib_p95", on.firstMiB.percentile(95)/off.firstMiB.percentile(95))
	r.checkLimit("evening_seek_filled", inMB(on.otherFilm-off.otherFilm))
	return nil
}

func (r *eveningRun) seekBesideViewer(ctx context.Context, s *site) (result seeksResult, err error) {
	films, err := s.addVideos(ctx, largeFileSize, 2*time.Hour, "Watched.mkv", "Searched.mkv")
	if err != nil {
		return result, err
	}
	node, searched, nextOffset := s.nodes[0], films[1].libraryFile, seekOffsets(films[1].libraryFile)
	random := rand.New(rand.NewPCG(uint64(s.seed), 0))
	err = whilePlaying(ctx, []*player{{playerKind: appPlayer, node: node, film: films[0]}}, func(ctx context.Context) error {
		wait := fillingAfter
		if s.fillOff {
			wait = 5 * time.Second // the player fills its buffer
		}
		if err := sleep.For(ctx, wait); err != nil {
			return err
		}
		// Only the watched film has been read for so long, so most calls are for its document.
		calls, err := s.telegram.newDownloads(ctx)
		if err != nil {
			return err
		}
		watched := largestKey(bytesByDocument(calls))
		for range r.fullOrQuick(60, 5) {
			if err := sleep.For(ctx, time.Duration(200+random.IntN(400))*time.Millisecond); err != nil {
				return err
			}
			began := time.Now()
			first, err := node.readRange(ctx, 1, searched, nextOffset()+teleplay.ChunkSize+random.Int64N(teleplay.ChunkSize), searched.size, teleplay.ChunkSize)
			if err != nil {
				return err
			}
			result.firstByte, result.firstMiB = append(result.firstByte, ms(first)), append(result.firstMiB, ms(time.Since(began)))
		}
		calls, err = s.telegram.newDownloads(ctx)
		result.otherFilm = bytesByDocument(calls)[watched]
		return err
	})
	return result, err
}

func bytesByDocument(calls []download) map[string]int64 {
	bytes := map[string]int64{}
	for _, c := range calls {
		bytes[c.document] += c.bytes
	}
	return bytes
}

// largestKey returns the key with the largest value.
func largestKey(m map[string]int64) (largest string) {
	for key, value := range m {
		if value > m[largest] {
			largest = key
		}
	}
	return largest
}

// lineResult has the two players behind a narrow line, and what the site fetched while both played.
type lineResult struct {
	first, second *player
	fetched       int64
}

// narrowLine starts a second film while the site fills for a first one, behind a line of 25 Mbit/s. The
// second player has a small buffer. In the cluster, each node has bots and the players use different nodes.
func (r *eveningRun) narrowLine(ctx context.Context) error {
	const downlink = 25_000_000 / 8
	one, three := siteOptions{nodes: 1, downlink: downlink}, siteOptions{nodes: 3, helpers: 2, downlink: downlink}
	sites := []siteOptions{one, one.withoutFilling(), three, three.withoutFilling()}
	together := r.seconds(60, 10)
	results, err := measureSites(ctx, r, sites, func(ctx context.Context, s *site) (result lineResult, err error) {
		episodes, err := s.addVideos(ctx, 720e6, 20*time.Minute, episodeNames(2)...)
		if err != nil {
			return result, err
		}
		films, err := s.addVideos(ctx, 3600e6, time.Hour, "Film.mkv")
		if err != nil {
			return result, err
		}
		result.first = &player{playerKind: appPlayer, node: s.nodes[0], film: episodes[0]}
		result.second = &player{playerKind: ticketPlayer, node: s.lastNode(), viewer: 1, film: films[0], delay: fillingAfter}
		err = whilePlaying(ctx, []*player{result.first, result.second}, func(ctx context.Context) (err error) {
			if err := sleep.For(ctx, fillingAfter); err != nil {
				return err
			}
			result.fetched, err = s.fetchedDuring(ctx, func() error { return sleep.For(ctx, together) })
			return err
		})
		if err == nil && result.second.startedAfter == 0 {
			err = fmt.Errorf("the second film did not start within %v", together)
		}
		return result, err
	})
	if err != nil {
		return err
	}
	stalls, filled := 0, math.Inf(1)
	for i, result := range results {
		conditions := sites[i].String() + ", 25 Mbit/s"
		r.addMeasurement("stalls of a second film", conditions,
			fmt.Sprintf("8 Mbit/s for %v with a buffer of %v; it starts %v after an episode of 4.8 Mbit/s",
				together, ticketPlayer.buffer, fillingAfter),
			"stalls", sample{float64(result.second.stalls)})
		r.addMeasurement("stalls of the episode", conditions, "", "stalls", sample{float64(result.first.stalls)})
		r.addMeasurement("start of the second film", conditions, "until its first second has arrived", "ms", sample{ms(result.second.startedAfter)})
		r.addMeasurement("use of the line", conditions, "while both play", "%", sample{100 * float64(result.fetched) / together.Seconds() / downlink})
		if !sites[i].fillOff {
			stalls += result.first.stalls + result.second.stalls
			filled = min(filled, inMB(result.fetched-results[i+1].fetched))
		}
	}
	r.checkLimit("evening_line_stalls", float64(stalls))
	r.checkLimit("evening_line_filled", filled)
	return nil
}
