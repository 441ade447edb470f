package stremio

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"strconv"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
	"github.com/teleplay/teleplay/internal/works/title"
)

// meta describes a film or a series. It has no field "released", because Stremio drops an entry whose date is only a year.
type meta struct {
	ID          string   `json:"id"`
	Type        string   `json:"type"`
	Name        string   `json:"name"`
	Poster      string   `json:"poster,omitempty"`
	Background  string   `json:"background,omitempty"`
	Description string   `json:"description,omitempty"`
	ReleaseInfo string   `json:"releaseInfo,omitempty"`
	Runtime     string   `json:"runtime,omitempty"`
	Genres      []string `json:"genres,omitempty"`
	Links       []link   `json:"links"` // without it, genres would lead to Stremio's own catalog
	Videos      []video  `json:"videos,omitempty"`
}

type link struct {
	Name     string `json:"name"`
	Category string `json:"category"`
	URL      string `json:"url"`
}

// video is an episode.
type video struct {
	ID        string `json:"id"`
	Title     string `json:"title"`
	Season    int    `json:"season"`
	Episode   int    `json:"episode"`
	Released  string `json:"released"` // when it came into the library, because Stremio demands a full date
	Overview  string `json:"overview,omitempty"`
	Thumbnail string `json:"thumbnail,omitempty"`
}

var jobCategories = map[string]string{works.Director: "Directors", works.Actor: "Cast"}

func (q request) describe(t mediaType, id itemID, w works.View) meta {
	m := meta{
		ID: id.String(), Type: t.name, Name: w.Title, Description: w.Plot, Genres: w.Genres, Links: []link{},
		Poster:     cmp.Or(q.pictureURL(w.ID, details.Poster, w.Poster), q.thumbnailURL(w.Cover)),
		Background: q.pictureURL(w.ID, details.Backdrop, w.Backdrop),
	}
	if w.Year != 0 {
		m.ReleaseInfo = strconv.Itoa(w.Year)
	}
	if minutes := math.Round(w.Duration / 60); minutes > 0 {
		m.Runtime = fmt.Sprintf("%.0f min", minutes)
	}
	for _, genre := range w.Genres {
		discover := fmt.Sprintf("stremio:///discover/%s/%s/%s?genre=%s", escape(q.base+"/manifest.json"), t.name, t.catalog, escape(genre))
		m.Links = append(m.Links, link{genre, "Genres", discover})
	}
	for _, p := range w.People {
		m.Links = append(m.Links, link{p.Name, jobCategories[p.Job], "stremio:///search?search=" + escape(p.Name)})
	}
	return m
}

// sendMeta describes a film, or a series with its episodes. If several owners have it, the texts are those of the first.
func sendMeta(ctx context.Context, q request) error {
	t, id, found, err := q.worksInPath(ctx)
	if err != nil || len(found) == 0 || id.episode != nil {
		return cmp.Or(err, teleplay.ErrNotFound)
	}
	m, listed := q.describe(t, id, found[0].View), map[episodeRef]bool{}
	for _, w := range found {
		var ids []int32
		episodes := slices.DeleteFunc(episodesOf(w.Steps), func(e episode) bool { return listed[e.ref] })
		for _, e := range episodes {
			ids, listed[e.ref] = append(ids, e.Files[0]), true
		}
		files, err := q.films.Files(ctx, ids)
		if err != nil {
			return err
		}
		for _, e := range episodes {
			if f, isStillSeen := files[e.Files[0]]; isStillSeen {
				m.Videos = append(m.Videos, q.describeEpisode(itemID{id.imdb, id.work, &e.ref}, f))
			}
		}
	}
	return q.respond(map[string]meta{"meta": m})
}

func (q request) describeEpisode(id itemID, f works.ViewFile) video {
	v := video{
		ID: id.String(), Title: cmp.Or(f.Work.Label, title.WithoutExtension(f.Name)), Season: id.episode.season, Episode: id.episode.number,
		Released: f.Created.UTC().Format(time.RFC3339), Overview: f.Plot, Thumbnail: q.pictureURL(f.Work.ID, details.EpisodePicture(f.ID), f.Work.Still),
	}
	if v.Thumbnail == "" && f.ThumbETag != "" {
		v.Thumbnail = q.thumbnailURL(f.ID)
	}
	return v
}

// worksInPath returns the type and the id in a path, and the works that have this id. It fails for an id of ours that names none.
func (q request) worksInPath(ctx context.Context) (t mediaType, id itemID, found []works.Outline, err error) {
	if t, err = parseType(q.Param("type")); err == nil {
		id, err = parseID(q.Param("id"))
	}
	ids := []int32{id.work}
	if id.imdb != "" {
		ids, err = q.films.ByIMDb(ctx, t.kind, id.imdb)
	}
	found = make([]works.Outline, len(ids))
	for i := 0; i < len(ids) && err == nil; i++ {
		found[i], err = q.films.Outline(ctx, t.kind, ids[i])
	}
	return t, id, found, err
}
