package api

import (
	"context"
	"net/url"
	"slices"
	"strconv"
	"time"

	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/convert"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// linkPlanTimeout is how long the page of a public link waits for the facts of its film. Then it offers the file as it is.
const linkPlanTimeout = 30 * time.Second

var errGuestHeight = teleplay.Fail(teleplay.ErrDenied, "forbidden",
	wording.Untranslated("Pictures are converted to at most %dp for a public link.", playback.GuestHeight))

// linkPlayer says how the page of a public link plays its film. Without scripts, the guest asks for the next step of the
// plan with a link, and for a later start with a form. The zero value plays the file as it is.
type linkPlayer struct {
	Converted string // the URL of the converted film; "" = the browser plays the file
	Song      string // the URL of the converted song, which the browser takes if it cannot play the file
	Audio     int    // the audio track, if the browser plays the file
	Step      int    // the number of the step in the plan
	NextStep  string // the URL of the page with the next step; "" = there is none

	Problem texts.Message // what is wrong with the film

	// A browser cannot seek in a single stream.
	Minute, LastMinute int     // where it starts; LastMinute is 0 if the page needs no form
	start              float64 // the film time at which it really starts, if the page has subtitles
}

// planLinkPlayer returns the player for a page. It fails only for invalid parameters.
func (rt convertedRoutes) planLinkPlayer(ctx context.Context, q *request, page filePage) (linkPlayer, error) {
	number, minute := q.queryInt("step", 0, 0, 99), q.queryInt("minute", 0, 0, maxFilmTime/60)
	converters := rt.converter.Converters(q.site())
	if q.invalid != nil || (page.Kind != teleplay.Video && page.Kind != teleplay.Audio) || !converters.Sound {
		return linkPlayer{}, q.invalid
	}
	link := func(path string, query url.Values) string {
		if page.Proof != "" {
			query.Set("ticket", page.Proof)
		}
		return path + "?" + query.Encode()
	}
	browser := playback.Browser(string(q.UserAgent()))
	if page.Kind == teleplay.Audio {
		part := "/stream.mp4"
		if slices.Contains(browser, "hls") {
			part = "/index.m3u8"
		}
		return linkPlayer{Song: link(page.URL+"/converted/"+playback.CommonSong(facts.Track{}).String()+part, url.Values{})}, nil
	}
	ctx, cancel := context.WithTimeout(ctx, linkPlanTimeout)
	defer cancel()
	plan, err := q.library().Plan(ctx, q.viewer, page.ID, browser, library.Choice{Audio: library.Preferred, Subtitle: library.Preferred}, converters)
	if err != nil {
		return linkPlayer{}, nil // the guest can still try the file, or download it
	}
	last := len(plan.Steps) - 2 // the page always offers an external player
	p := linkPlayer{Audio: max(plan.Wish.Audio, 0), Step: min(number, last)}
	if p.Step < last {
		p.NextStep = link(page.URL, url.Values{"step": {strconv.Itoa(p.Step + 1)}})
	}
	step := plan.Steps[p.Step]
	if step.Flawed {
		p.Problem = step.Reason
	}
	if step.Version == nil {
		return p, nil
	}
	base := page.URL + "/converted/" + step.Version.String()
	if slices.Contains(browser, "hls") {
		p.Converted = link(base+"/index.m3u8", url.Values{})
		return p, nil
	}
	p.LastMinute = int(plan.Facts.Duration-1) / 60
	p.Minute = min(minute, p.LastMinute)
	p.Converted = link(base+"/stream.mp4", url.Values{"start": {strconv.Itoa(60 * p.Minute)}})
	if p.Minute > 0 && len(page.Subtitles) > 0 {
		p.start = rt.streamStart(ctx, q, page.File, *step.Version, float64(60*p.Minute))
	}
	return p, nil
}

// streamStart returns the film time at which a guest's single stream from a second begins, or that second if no converter says it.
func (rt convertedRoutes) streamStart(ctx context.Context, q *request, f teleplay.File, version playback.Version, second float64) float64 {
	r := convert.Request{Kind: convert.Playlist, File: f, Version: version, Time: second, Viewer: "page " + q.id, User: q.viewer.User.ID, Guest: true}
	defer rt.converter.Leave(r.Viewer)
	playlist, err := rt.converter.Get(ctx, r)
	if err != nil {
		return second
	}
	_ = playlist.Body.Close()
	return playlist.Start
}
