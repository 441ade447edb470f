package api

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/media/skips"
	"github.com/teleplay/teleplay/internal/media/subtitle"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts/wording"
	"github.com/teleplay/teleplay/node/api/internal/headers"
	"github.com/teleplay/teleplay/node/api/internal/httpbody"
	"github.com/teleplay/teleplay/node/api/internal/shapes"
)

type subtitleJSON struct {
	ID       int32   `json:"id"`
	Label    string  `json:"label"`
	Language *string `json:"language"`
	Forced   bool    `json:"forced"`
	URL      string  `json:"url"`

	LanguageName string        `json:"language_name,omitempty"`
	Purpose      facts.Purpose `json:"purpose,omitempty"`
}

// trackRoutes give the tracks, chapters and subtitles of films.
type trackRoutes struct {
	streams *library.Streams
	unread  *httpbody.Unread
}

// subtitlesOf returns the subtitles beside a film. Their URLs begin with base.
func subtitlesOf(ctx context.Context, q *request, film teleplay.File, base string) ([]subtitleJSON, error) {
	list, err := q.library().Subtitles(ctx, q.viewer, film)
	if len(list) > 0 {
		q.library().PrepareSubtitles(ctx, q.viewer, film)
	}
	out := []subtitleJSON{}
	for _, s := range list {
		_, language := subtitle.Language(s.Language)
		url := fmt.Sprintf("%s/subtitles/%d/for/%d", base, s.ID, film.ID)
		out = append(out, subtitleJSON{s.ID, s.Label, shapes.NullIfEmpty(s.Language), s.Forced, url, language, s.Purpose()})
	}
	return out, err
}

// listSubtitles handles GET /api/files/{id}/subtitles.
func (trackRoutes) listSubtitles(ctx context.Context, q *request, id int32) error {
	film, err := q.library().FileToSend(ctx, q.viewer, id)
	if err != nil {
		return err
	}
	out, err := subtitlesOf(ctx, q, film, "/api")
	return q.respond(200, out, err)
}

// serveSubtitle handles GET /api/subtitles/{id} and /api/public/{token}/subtitles/{id}, also with /for/{film}: it sends
// a subtitle file as WebVTT, or with its styles.
func (rt trackRoutes) serveSubtitle(ctx context.Context, q *request, id int32) error {
	o := subtitle.Options{Start: time.Duration(querySeconds(q, "start") * float64(time.Second)), Styled: q.queryFlag("styled")}
	name, hasFilm := q.UserValue("film").(string)
	film, ok := access.ParseID(name)
	if hasFilm && (!ok || film == 0) {
		q.refuse(invalidField("film", "an ID must be an integer from 1 to 2147483647"))
	}
	if q.invalid != nil {
		return q.invalid
	}
	f, err := q.library().SubtitleFile(ctx, q.viewer, id)
	if err != nil {
		return err
	}
	text, timing, err := q.library().SubtitleText(ctx, q.viewer, f, film, o)
	if errors.Is(err, library.ErrLargeSubtitle) {
		return invalidInput("id", wording.OfError(err))
	} else if err != nil {
		return err
	}
	if timing != (subtitle.Timing{}) {
		q.Response.Header.Set("Subtitle-Timing", timing.String())
	}
	rt.sendSubtitles(q, subtitleType(text), text)
	return nil
}

func subtitleType(text []byte) string {
	if bytes.HasPrefix(text, []byte("WEBVTT")) {
		return "text/vtt; charset=utf-8"
	}
	return "text/x-ssa; charset=utf-8"
}

func (rt trackRoutes) sendSubtitles(q *request, contentType string, body []byte) {
	h := &q.Response.Header
	h.SetContentType(contentType)
	h.Set("Cache-Control", "no-store")
	h.Set("Content-Security-Policy", headers.SandboxCSP)
	q.Response.SetBodyStream(rt.unread.Add(bytes.Clone(body)), len(body)) // body may have much unused capacity
}

type tracksJSON struct {
	Video    []trackJSON   `json:"video"`
	Audio    []trackJSON   `json:"audio"`
	Chapters []chapterJSON `json:"chapters"`
	Skips    []skips.Skip  `json:"skips"`
}

type trackJSON struct {
	Codec        string  `json:"codec"`
	Language     *string `json:"language"`
	LanguageName *string `json:"language_name"`
	Title        *string `json:"title"`

	Purpose facts.Purpose `json:"purpose,omitempty"`
}

type chapterJSON struct {
	Start float64 `json:"start"`
	Title *string `json:"title"`
}

// listTracks handles GET /api/files/{id}/tracks: it returns the tracks, the chapters and the skips of a film.
func (trackRoutes) listTracks(ctx context.Context, q *request, id int32) error {
	c, err := q.library().Contents(ctx, q.viewer, id)
	if err != nil {
		return err
	}
	skippable, err := q.library().Skips(ctx, q.viewer, id)
	out := tracksJSON{[]trackJSON{}, []trackJSON{}, []chapterJSON{}, append([]skips.Skip{}, skippable...)}
	for _, t := range c.Tracks {
		code, name := subtitle.Language(t.Language)
		purpose := playback.PurposeOf(facts.Track{Language: t.Language, Title: t.Title, Purpose: t.Purpose})
		track := trackJSON{t.Codec, shapes.NullIfEmpty(code), shapes.NullIfEmpty(name), shapes.NullIfEmpty(t.Title), purpose}
		if t.Kind == teleplay.Video {
			out.Video = append(out.Video, track)
		} else {
			out.Audio = append(out.Audio, track)
		}
	}
	for _, chapter := range c.Chapters {
		out.Chapters = append(out.Chapters, chapterJSON{chapter.Start, shapes.NullIfEmpty(chapter.Title)})
	}
	return q.respond(200, out, err)
}
