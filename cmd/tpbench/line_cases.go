package main

import (
	"context"
	"errors"
	"fmt"
	"math"
	"net/http"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// lineStep measures something in a home, or makes traffic there until ctx ends.
type lineStep func(*lineHome, context.Context) error

// lineCase is a situation that the benchmark line measures.
type lineCase struct {
	name           string
	nodes, helpers int
	measure        lineStep
	company        company
	released       bool   // true = the nodes run the last release
	ffmpeg         bool   // true = the nodes can convert
	away           bool   // true = the bottleneck lies between the node and a viewer, and Telegram is fast
	format         string // the name of the film for makeLineFilm; "" = the MKV
	only           line   // the case's own line; zero = those of the command
	baseline       string // the case with which it is compared
	compared       []comparison
}

// company says how busy the machine may be while a case runs.
type company int

const (
	manyOthers company = iota
	fewOthers          // the case times seeks
	alone              // the case times starts, which mostly wait for the browser's CPU
)

// comparison names a measurement of a case and of its baseline, and the limit for their medians.
type comparison struct {
	measurement, limit string
	difference         bool // false = their ratio
}

// These are the names of measurements that are used again.
const (
	toPicture  = "until the picture moves"
	toStart    = "a start"
	toResume   = "a resume"
	stallCount = "stalls"
	stallTime  = "time in stalls"
)

// lineCases returns all cases, the longest of each kind first. The case away begins last, because its converter needs a core.
func lineCases() []lineCase {
	beside := func(traffic, measure lineStep) lineStep {
		return func(h *lineHome, ctx context.Context) error { return h.beside(ctx, traffic, measure) }
	}
	keeping, uploading, downloading := (*lineHome).keeping, (*lineHome).uploading, (*lineHome).downloading
	slow, fast, busy := line{1, 250 * time.Millisecond}, line{50, 250 * time.Millisecond}, farSeeks("seek", "line_busy_seek")
	far, weak := line{8, 250 * time.Millisecond}, line{2, 250 * time.Millisecond}
	starts, ofStarts := (*lineHome).startsFromPage, []comparison{{toStart, "line_start_of_web", false}, {toResume, "line_resume_of_web", false}}
	return []lineCase{
		{name: "recording", nodes: 1, ffmpeg: true, format: "recording.mp4", only: far, measure: (*lineHome).costOfRecordings},
		{name: "recording-no-ffmpeg", nodes: 1, format: "recording.mp4", only: far, measure: (*lineHome).costOfRecordings},
		{name: "stalls", nodes: 1, measure: (*lineHome).stallsAfterSeeks},
		{name: "flood", nodes: 1, measure: (*lineHome).underCallLimit},
		{name: "twice", nodes: 1, only: slow, measure: (*lineHome).fetchedTwice},
		{name: "twice-two-nodes", nodes: 2, helpers: 1, only: slow, measure: (*lineHome).fetchedTwice},
		{name: "rival-film", nodes: 1, measure: beside(downloading, (*lineHome).stallsOfFilm), baseline: "rival-film-released",
			compared: []comparison{{stallCount, "line_rival_stalls", true}, {stallTime, "line_rival_stalled", true}}},
		{name: "rival-film-released", nodes: 1, released: true, measure: beside(downloading, (*lineHome).stallsOfFilm)},
		{name: "rival-keep", nodes: 1, measure: beside(downloading, beside(keeping, (*lineHome).shareOfKeep))},
		{name: "play", nodes: 1, measure: (*lineHome).steadyPlaying},
		{name: "keep", nodes: 1, measure: beside(keeping, func(h *lineHome, ctx context.Context) error {
			return h.countingCalls(ctx, func() error { return h.useOfFreeLine(ctx, &h.down) })
		})},
		{name: "upload", nodes: 1, measure: beside(uploading, func(h *lineHome, ctx context.Context) error { return h.useOfFreeLine(ctx, &h.up) })},
		{name: "away", nodes: 1, ffmpeg: true, away: true, only: weak, measure: (*lineHome).viewerAway},

		{name: "start", nodes: 1, company: alone, only: far, measure: starts, baseline: "start-web", compared: ofStarts},
		{name: "start-web", company: fewOthers, only: far, measure: starts},
		{name: "start-mp4", nodes: 1, company: alone, format: "film.mp4", only: far, measure: starts, baseline: "start-mp4-web", compared: ofStarts},
		{name: "start-mp4-web", company: fewOthers, format: "film.mp4", only: far, measure: starts},
		{name: "skips", nodes: 1, company: fewOthers, measure: farSeeks("skip", "line_busy_seek")},
		{name: "second-node", nodes: 2, company: fewOthers, measure: (*lineHome).secondViewer},
		{name: "second-node-with-bot", nodes: 2, helpers: 1, company: fewOthers, measure: (*lineHome).secondViewer},
		{name: "second-viewer", nodes: 1, company: fewOthers, measure: (*lineHome).secondViewer},
		{name: "seek-upload", nodes: 1, company: fewOthers, measure: beside(uploading, busy)},
		{name: "seek-keep", nodes: 1, company: fewOthers, measure: beside(keeping, busy)},
		{name: "seek-scan", nodes: 1, company: fewOthers, measure: beside((*lineHome).scanning, busy)},
		{name: "seek", nodes: 1, company: fewOthers, measure: farSeeks("seek", "line_seek"), baseline: "web",
			compared: []comparison{{toPicture, "line_seek_of_web", false}}},
		{name: "timeline", nodes: 1, company: fewOthers, only: far, measure: farSeeks("timeline", ""), baseline: "web",
			compared: []comparison{{toPicture, "line_timeline_of_web", false}}},
		{name: "web", company: fewOthers, measure: farSeeks("seek", "")},
		{name: "fast", nodes: 1, company: fewOthers, only: fast, measure: farSeeks("seek", ""), baseline: "fast-released",
			compared: []comparison{{toPicture, "line_fast_seek", false}}},
		{name: "fast-released", nodes: 1, company: fewOthers, only: fast, released: true, measure: farSeeks("seek", "")},
	}
}

const (
	betweenSeeks = 6 * time.Second  // the film plays so long before a timed seek
	steadyTime   = 30 * time.Second // rates and stalls are measured for so long
)

// seekTo seeks to an exact second, waits for the picture, and lets the film play for a while.
func (v browserViewer) seekTo(ctx context.Context, target float64, play time.Duration) error {
	return v.play(ctx, "seek", jsonObject{"to": target}, play)
}

// timeSeeks times far seeks of a viewer whose film plays. The action "seek" is exact, and "timeline" may land on a keyframe.
// "skip" times ten quick skips after each seek, from the last of them.
// It checks their ratio to the computed limit of the place that they aim at, unless the name of that check is "".
func (h *lineHome) timeSeeks(ctx context.Context, v browserViewer, action, check string) error {
	var took, limit, came, queue sample
	var s seen
	if err := v.seekTo(ctx, farPlace(0, h.flags.Seeks+1), 0); err != nil { // the first seek also reads the film's index
		return err
	}
	for i := range h.flags.Seeks {
		var err error
		target := farPlace(i+1, h.flags.Seeks+1)
		order := jsonObject{"to": target}
		if action == "skip" { // they begin halfway between the next two keyframes
			err = v.seekTo(ctx, target, time.Second)
			order, target = jsonObject{"to": keyframeEvery / 2.0, "group": keyframeEvery}, target+keyframeEvery+10*10
		} else {
			err = sleep.For(ctx, betweenSeeks)
		}
		if err := errors.Join(err, v.do(ctx, action, order)); err != nil {
			return err
		}
		before, delay := h.payload(), h.addedDelay()
		if s, err = v.picture(ctx); err != nil {
			return err
		}
		if math.Abs(s.Target-target) > map[string]float64{"seek": 0.01, "timeline": 5, "skip": 20}[action] {
			return fmt.Errorf("the player went to second %.2f instead of %.2f", s.Target, target)
		}
		took, limit = append(took, s.Took), append(limit, seekLimit(h.line, target, len(h.viewers)-1))
		came, queue = append(came, (h.payload()-before)/1e6), append(queue, ms(delay))
	}
	h.add(toPicture, fmt.Sprintf("the limit is %.2f s; each: %.2f", limit.median(), took), "s", took...)
	h.add("… of the limit", fmt.Sprintf("%g stalls of %.1f s between the seeks", s.Stalls, s.Stalled), ofLimit, ratios(took, limit)...)
	h.add("… came meanwhile", "all traffic", "MB", came...)
	h.add("… queues at its start", "both directions", "ms", queue...)
	if check != "" {
		h.check(check, ratios(took, limit).median())
	}
	return nil
}

func farSeeks(action, check string) lineStep {
	return func(h *lineHome, ctx context.Context) error {
		v, err := h.watch(ctx, 0, 0)
		if err != nil {
			return err
		}
		return h.timeSeeks(ctx, v, action, check)
	}
}

// secondViewer times seeks at the last node, while another film plays at the first one.
func (h *lineHome) secondViewer(ctx context.Context) error {
	first, err := h.watch(ctx, 0, 1)
	if err != nil {
		return err
	}
	second, err := h.watch(ctx, h.nodes-1, 0)
	if err != nil {
		return err
	}
	if err := h.timeSeeks(ctx, second, "seek", "line_second_viewer"); err != nil {
		return err
	}
	return h.addStalls(ctx, first, "of the first viewer")
}

func (h *lineHome) addStalls(ctx context.Context, v browserViewer, notes string) error {
	s, err := v.picture(ctx)
	h.add(stallCount, notes, "stalls", s.Stalls)
	h.add(stallTime, notes, "s", s.Stalled)
	return err
}

// playAfterSeeks plays a film for steadyTime after each of n far seeks, and reports its stalls.
func (h *lineHome) playAfterSeeks(ctx context.Context, n int) error {
	v, err := h.watch(ctx, 0, 0)
	for i := 0; i < n && err == nil; i++ {
		err = v.seekTo(ctx, farPlace(i, n), steadyTime)
	}
	if err != nil {
		return err
	}
	return h.addStalls(ctx, v, fmt.Sprintf("in the %v after each of %d seeks", steadyTime, n))
}

func (h *lineHome) stallsAfterSeeks(ctx context.Context) error {
	err := h.playAfterSeeks(ctx, 2*h.flags.Seeks)
	h.check("line_stalls", h.figures[stallCount].median())
	return err
}

func (h *lineHome) stallsOfFilm(ctx context.Context) error {
	return h.playAfterSeeks(ctx, h.flags.Seeks)
}

// useOfFreeLine measures how much of one direction the running traffic uses, and how much it delays all other traffic.
func (h *lineHome) useOfFreeLine(ctx context.Context, d *direction) error {
	var delays sample
	before, began := d.delivered.Load(), time.Now()
	for time.Since(began) < steadyTime {
		delays = append(delays, ms(h.addedDelay()))
		if err := sleep.For(ctx, 20*time.Millisecond); err != nil {
			return err
		}
	}
	share := 100 * float64(d.delivered.Load()-before) / d.rate / time.Since(began).Seconds()
	h.judge("added delay", "the queues of both directions", "line_added_delay", delays...)
	h.judge("used", "nothing else uses the line", "line_free_share", share)
	return nil
}

func (h *lineHome) shareOfKeep(ctx context.Context) error {
	n, err := h.site.fetchedDuring(ctx, func() error { return sleep.For(ctx, 2*steadyTime) })
	share := 100 * float64(n) / (h.rate() * payloadPart) / (2 * steadyTime).Seconds()
	h.judge("used", "beside one endless download", "line_rival_share", share)
	return err
}

// countingCalls calls the function during, and reports the calls that the home's only bot has made meanwhile.
func (h *lineHome) countingCalls(ctx context.Context, during func() error) error {
	if err := h.site.telegram.call(ctx, http.MethodPost, "/stats/reset", jsonObject{}, nil); err != nil {
		return err
	}
	began := time.Now()
	if err := during(); err != nil {
		return err
	}
	stats, err := h.site.telegram.stats(ctx)
	methods, seconds := stats.Accounts[fmt.Sprint(h.site.telegram.Bots[0].ID)].Methods, time.Since(began).Seconds()
	calls, mib := 0.0, float64(methods["upload.getFile"].Bytes)/teleplay.ChunkSize/seconds
	for _, m := range methods {
		calls += float64(m.Calls) / seconds
	}
	h.add("calls of the bot", fmt.Sprintf("for %.2f MiB/s", mib), "calls/s", calls)
	h.check("line_calls", calls/max(10, 1.2*mib))
	return err
}

func (h *lineHome) steadyPlaying(ctx context.Context) error {
	if _, err := h.watch(ctx, 0, 0); err != nil {
		return err
	}
	if err := sleep.For(ctx, 10*time.Second); err != nil {
		return err
	}
	return h.countingCalls(ctx, func() error { return sleep.For(ctx, steadyTime) })
}

// underCallLimit starts each film and seeks three times in it, while Telegram allows the bot 20 downloads a second.
func (h *lineHome) underCallLimit(ctx context.Context) error {
	const seeks, play = 3, 2 * time.Second
	if err := h.site.telegram.call(ctx, http.MethodPatch, "/limits", jsonObject{"get_file": jsonObject{"account": jsonObject{"calls": 20}}}, nil); err != nil {
		return err
	}
	v, err := h.watch(ctx, 0, 0)
	for film := 0; film < filmsOfHome && err == nil; film++ {
		if film > 0 {
			err = v.play(ctx, "open", jsonObject{"url": h.filmPage(h.site.nodes[0].address, film)}, 0)
		}
		for i := 0; i < seeks && err == nil; i++ {
			err = v.seekTo(ctx, farPlace(i, seeks), play)
		}
	}
	if err != nil {
		return err
	}
	s, err1 := v.picture(ctx)
	stats, err2 := h.site.telegram.stats(ctx)
	notes := fmt.Sprintf("%d starts and %d seeks, at most 20 calls a second", filmsOfHome, filmsOfHome*seeks)
	h.judge("flood waits", notes, "line_flood_waits", float64(stats.Totals.Floods))
	h.judge("errors of the player", fmt.Sprintf("%.20q", s.Errors[:min(3, len(s.Errors))]), "line_player_errors", float64(len(s.Errors)))
	return errors.Join(err1, err2)
}

// fetchedTwice starts a film that is too fast for the line, seeks twice, and counts the bytes that Telegram has sent more than once.
func (h *lineHome) fetchedTwice(ctx context.Context) error {
	v, err := h.watch(ctx, h.nodes-1, 0)
	for i := 0; i < 2 && err == nil; i++ {
		err = v.seekTo(ctx, farPlace(i, 2), betweenSeeks)
	}
	if err != nil {
		return err
	}
	calls, err := h.site.telegram.newDownloads(ctx)
	all, different := 0, map[download]bool{}
	for _, c := range calls {
		for offset := c.offset; offset < c.offset+c.bytes; offset += 1024 { // Telegram's offsets are multiples of 1 KiB
			all, different[download{document: c.document, offset: offset}] = all+1, true
		}
	}
	twice := 100 * float64(all-len(different)) / float64(all)
	h.judge("fetched twice", fmt.Sprintf("of %.1f MB, for a start and two seeks", inMB(int64(all)<<10)), "line_fetched_twice", twice)
	return err
}
