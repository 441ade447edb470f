package stremio

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/works"
)

// stream is one version of a film or an episode.
type stream struct {
	URL         string         `json:"url"`
	Name        string         `json:"name"`
	Description string         `json:"description"`
	Subtitles   []subtitleFile `json:"subtitles,omitempty"`
	Hints       streamHints    `json:"behaviorHints"`
}

type streamHints struct {
	Filename    string `json:"filename"`
	VideoSize   int64  `json:"videoSize"`
	NotWebReady bool   `json:"notWebReady"`          // false = an MP4 file behind HTTPS
	BingeGroup  string `json:"bingeGroup,omitempty"` // after an episode, Stremio starts the next one's stream of the same group
}

type subtitleFile struct {
	ID       string `json:"id"`
	URL      string `json:"url"`
	Language string `json:"lang"` // three letters; Stremio shows any other text as it is
	Label    string `json:"label"`
}

// sendStreams lists the versions of a film or an episode. Stremio asks for each title that somebody opens, so an IMDb
// id that the library lacks is no error.
func sendStreams(ctx context.Context, q request) error {
	_, id, found, err := q.worksInPath(ctx)
	if err != nil {
		return err
	}
	l, err := q.language(ctx)
	if err != nil {
		return err
	}
	var offers []library.Offer
	for _, w := range found {
		some, err := q.offersOf(ctx, w, id.episode)
		if err != nil {
			return err
		}
		offers = append(offers, some...)
	}
	if len(offers) == 0 && id.imdb == "" {
		return teleplay.ErrNotFound
	}
	streams := []stream{}
	for i, o := range playingFirst(offers) {
		streams = append(streams, q.describeStream(l, o, bingeGroup(o, id.episode, i == 0)))
	}
	return q.respond(map[string][]stream{"streams": streams})
}

// offersOf returns the versions of an episode, or with nil of a film.
func (q request) offersOf(ctx context.Context, w works.Outline, ref *episodeRef) ([]library.Offer, error) {
	if ref == nil {
		return q.films.Offers(ctx, q.Site(), w.ID, nil)
	}
	files := filesOf(*ref, w.Steps)
	if files == nil {
		return nil, nil
	}
	offers, err := q.films.Offers(ctx, q.Site(), w.ID, files)
	endsEarlier := func(o library.Offer) bool {
		return ref.file == 0 && max(o.File.Work.Episode, o.File.Work.LastEpisode) < ref.number
	}
	return slices.DeleteFunc(offers, endsEarlier), err
}

// playingFirst moves the versions that cannot play behind those of another owner that can.
func playingFirst(offers []library.Offer) []library.Offer {
	playing := slices.DeleteFunc(slices.Clone(offers), func(o library.Offer) bool { return !o.Plays })
	return append(playing, slices.DeleteFunc(offers, func(o library.Offer) bool { return o.Plays })...)
}

func (q request) describeStream(l *texts.Language, o library.Offer, group string) stream {
	name := library.SafeFileName(library.DownloadName(o.File))
	mime, _ := library.MediaType(o.File)
	s := stream{
		URL:         fmt.Sprintf("%s/video/%d/%s", q.base, o.File.ID, escape(name)),
		Name:        joined("\n", "TelePlay", qualityOf(o)),
		Description: joined("\n", factsOf(l, o), name),
		Hints: streamHints{
			Filename: name, VideoSize: o.File.Size, BingeGroup: group,
			NotWebReady: mime != "video/mp4" || !strings.HasPrefix(q.base, "https:"),
		},
	}
	for _, file := range o.Subtitles {
		url := fmt.Sprintf("%s/subtitle/%d/for/%d/%s.vtt", q.base, file.ID, o.File.ID, escape(library.SafeFileName(file.Label)))
		s.Subtitles = append(s.Subtitles, subtitleFile{fmt.Sprint("tp:", file.ID), url, cmp.Or(playback.ThreeLetters(file.Language), file.Label), file.Label})
	}
	return s
}

func qualityOf(o library.Offer) string {
	if o.File.Summary.HDR {
		return joined(" ", o.Resolution, "HDR")
	}
	return o.Resolution
}

// factsOf returns the line by which people choose a version.
func factsOf(l *texts.Language, o library.Offer) string {
	var where, part string
	switch {
	case !o.Plays:
		where = l.T("This cannot be played")
	case o.AtHome:
		where = l.T("At home")
	}
	if o.File.Work.Part > 0 {
		part = l.T("Part {number}", texts.Values{"number": o.File.Work.Part})
	}
	spoken := slicesx.Map(o.Languages, func(code string) string { return cmp.Or(playback.NativeName(code), code) })
	return joined(" · ", where, part, o.Name, joined(", ", spoken...), l.Text(texts.Size(o.File.Size)))
}

// bingeGroup lets people who take the first stream continue with the first one, whatever its quality is. The others continue
// if a further stream has their quality and languages. No group leads past a part, or into the file that has just ended.
func bingeGroup(o library.Offer, ref *episodeRef, isFirst bool) string {
	switch w := o.File.Work; {
	case ref == nil, w.Part > 0, !o.Plays, ref.file == 0 && w.Episode < ref.number:
		return ""
	case isFirst:
		return "teleplay"
	}
	return joined("-", "teleplay-other", o.Resolution, joined("-", o.Languages...))
}

// joined joins the texts that are not empty.
func joined(separator string, all ...string) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(all), func(text string) bool { return text == "" }), separator)
}
