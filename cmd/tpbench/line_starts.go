package main

import (
	"context"
	"errors"
	"fmt"
	"math"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
)

// startsFromPage times starts and resumes of films that nobody has opened, from the press on Play after ten seconds on their page.
func (h *lineHome) startsFromPage(ctx context.Context) error {
	var took [2]sample
	n := min(2*h.flags.Seeks, filmsOfHome)
	for i := range n {
		place := float64(i%2) * farPlace(i, n)
		page := fmt.Sprintf("http://%s/#t=%g", h.web, place)
		if h.nodes > 0 {
			page = fmt.Sprintf("http://%s/films/%d", h.site.nodes[0].address, h.films[i].Work.ID)
		}
		if h.nodes > 0 && place > 0 { // an old report neither opens the film nor lets the node fetch it
			report := jsonObject{"position": place, "duration": lineFilmLength, "at": time.Now().Add(-time.Hour), "server_time": true}
			if err := h.site.nodes[0].call(ctx, http.MethodPut, fmt.Sprintf("/api/files/%d/progress", h.films[i].ID), report, nil); err != nil {
				return err
			}
		}
		v, err := h.visit(ctx, jsonObject{"url": page, "rest": 10})
		if err != nil {
			return err
		}
		s, err := v.picture(ctx)
		if err == nil && math.Abs(s.Target-place) > 10 {
			err = fmt.Errorf("the film began at second %.2f instead of %.2f", s.Target, place)
		}
		if err := errors.Join(err, v.leave(ctx)); err != nil {
			return err
		}
		took[i%2] = append(took[i%2], s.Took)
	}
	for i, name := range []string{toStart, toResume} {
		h.add(name, fmt.Sprintf("each: %.2f", took[i]), "s", took[i]...)
	}
	return nil
}

// stallsDuring lets the film play for a while, and adds its stalls to a sample. A film that falls behind has stalled at least once.
func (v browserViewer) stallsDuring(ctx context.Context, play time.Duration, stalls *sample) error {
	before, err1 := v.picture(ctx)
	err2 := sleep.For(ctx, play)
	after, err3 := v.picture(ctx)
	n := after.Stalls - before.Stalls
	if after.Position-before.Position < play.Seconds()-2 {
		n = max(n, 1)
	}
	*stalls = append(*stalls, n)
	return errors.Join(err1, err2, err3)
}

// viewerAway plays a film that is too fast for the viewer's line, and then another one. The same person's television is beside the node.
// It plays a third film meanwhile, and afterwards the first one.
func (h *lineHome) viewerAway(ctx context.Context) error {
	var first, later, next sample
	var steps []string
	home := h.site.nodes[0].address
	_, host := h.farHost()
	away := strings.Replace(home, "127.0.0.1", host, 1)
	for round := range min(h.flags.Seeks, filmsOfHome/3) {
		television, err := h.watch(ctx, 0, 3*round+2)
		if err != nil {
			return err
		}
		v, err := h.visit(ctx, jsonObject{"url": h.filmPage(away, 3*round)})
		if err != nil {
			return err
		}
		noteSteps := func() error {
			s, err := television.picture(ctx)
			steps = append(steps, strings.Join(s.Steps, "+"))
			return err
		}
		if err := errors.Join(v.stallsDuring(ctx, time.Minute, &first), v.stallsDuring(ctx, 2*time.Minute, &later), noteSteps(),
			v.play(ctx, "open", jsonObject{"url": h.filmPage(away, 3*round+1)}, 0), v.stallsDuring(ctx, steadyTime, &next), v.leave(ctx),
			television.play(ctx, "open", jsonObject{"url": h.filmPage(home, 3*round)}, betweenSeeks), noteSteps(), television.leave(ctx)); err != nil {
			return err
		}
	}
	h.judge("stalls in the first minute", fmt.Sprint("each: ", first), "line_away_first_minute", first...)
	h.judge("… in the next two", fmt.Sprint("each: ", later), "line_away_later", later...)
	h.judge("… at the next start", fmt.Sprint("in ", steadyTime, "; each: ", next), "line_away_next_start", next...)
	notes := fmt.Sprint("meanwhile and afterwards: ", steps)
	h.judge("converted for a fast line", notes, "line_fast_converted", float64(len(slices.DeleteFunc(steps, func(s string) bool { return s == "direct" }))))
	return nil
}

// costOfRecordings sends recordings to the bot as documents, and counts what Telegram sends until the node rests.
// With ffmpeg, it then counts the bytes until each one's first picture, and from a seek until the picture.
func (h *lineHome) costOfRecordings(ctx context.Context) (err error) {
	var adding, start, seek sample
	var ids []string
	count := func(to *sample, during func() error) error {
		n, err := h.site.fetchedDuring(ctx, during)
		*to = append(*to, inMB(n))
		return err
	}
	for i := 0; i < h.flags.Seeks && err == nil; i++ {
		err = count(&adding, func() error {
			f, err := h.site.nodes[0].uploadPost(ctx, h.withFilm(h.site.telegram.fileMessage(fmt.Sprintf("Recording %c.mp4", 'A'+i), 0, 0)), 0, 0)
			for fetched := int64(1); fetched > 0 && err == nil; {
				fetched, err = h.site.fetchedDuring(ctx, func() error { return sleep.For(ctx, 10*time.Second) })
			}
			if err == nil {
				ids = append(ids, f.id)
			}
			return err
		})
	}
	h.judge("adding", fmt.Sprintf("from Telegram; each: %.1f", adding), "line_recording_adding", adding...)
	if err != nil || !h.ffmpeg {
		return err
	}
	for i, id := range ids {
		var v browserViewer
		err := count(&start, func() (err error) {
			v, err = h.visit(ctx, jsonObject{"url": "http://" + h.site.nodes[0].address + "/watch/" + id})
			return err
		})
		seekFar := func() error { return v.seekTo(ctx, farPlace(i, len(ids))*recordingLength/lineFilmLength, 0) }
		if err := errors.Join(err, sleep.For(ctx, betweenSeeks), count(&seek, seekFar), v.leave(ctx)); err != nil {
			return err
		}
	}
	h.judge("the first picture", fmt.Sprintf("from Telegram; each: %.1f", start), "line_recording_start", start...)
	h.judge("a seek", fmt.Sprintf("from Telegram; each: %.1f", seek), "line_recording_seek", seek...)
	return nil
}
