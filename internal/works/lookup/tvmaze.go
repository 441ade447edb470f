package lookup

import (
	"context"
	"net/url"
	"strconv"
	"strings"

	"golang.org/x/net/html"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
)

// tvmaze has series, in English, and needs no key.
type tvmaze struct{ client *client }

type tvmazeImage struct{ Medium, Original string }

type tvmazeShow struct {
	ID                       int
	Name, Premiered, Summary string
	Genres                   []string
	Image                    tvmazeImage
	Rating                   struct{ Average float64 }
	Externals                struct {
		IMDb    string
		TheTVDB int
	}
	Embedded struct {
		Cast    []struct{ Person, Character struct{ Name string } }
		AKAs    []struct{ Name string }
		Seasons []struct{ Number int }
		Images  []struct {
			Type        string
			Resolutions struct{ Original struct{ URL string } }
		}
	} `json:"_embedded"`
}

// search gets the ten best results of any year: TVmaze has neither pages nor filters.
func (t tvmaze) search(ctx context.Context, title string, _ int) (found []entry, complete bool, err error) {
	var results []struct{ Show tvmazeShow }
	err = t.client.getJSON(ctx, "/search/shows", url.Values{"q": {title}}, "", &results)
	for _, r := range results {
		found = append(found, r.Show.convert())
	}
	return found, true, t.client.searchError(err)
}

func (t tvmaze) resolve(ctx context.Context, ids teleplay.ProviderIDs) (int, error) {
	if ids.TVmaze != 0 {
		return ids.TVmaze, nil
	}
	var queries []url.Values
	if ids.IMDb != "" {
		queries = append(queries, url.Values{"imdb": {ids.IMDb}})
	}
	if ids.TVDB != 0 {
		queries = append(queries, url.Values{"thetvdb": {strconv.Itoa(ids.TVDB)}})
	}
	for _, query := range queries {
		var show tvmazeShow
		if err := t.client.getJSON(ctx, "/lookup/shows", query, "", &show); err == nil || unlessNotFound(err) != nil {
			return show.ID, err
		}
	}
	return 0, teleplay.ErrNotFound
}

func (t tvmaze) entry(ctx context.Context, id int) (entry, error) {
	var show tvmazeShow
	err := t.client.getJSON(ctx, "/shows/"+strconv.Itoa(id), url.Values{"embed[]": {"akas", "seasons", "images", "cast"}}, "", &show)
	if err == nil && show.ID == 0 {
		err = t.client.unreadable()
	}
	return show.convert(), err
}

func (s tvmazeShow) convert() entry {
	e := entry{id: s.ID, preview: s.Image.Medium, Details: details.Details{
		Title: s.Name, Plot: withoutHTML(s.Summary), Year: yearOf(s.Premiered), Genres: s.Genres, AudienceRating: s.Rating.Average,
		IDs:      teleplay.ProviderIDs{TVmaze: s.ID, TVDB: s.Externals.TheTVDB, IMDb: imdbID.FindString(s.Externals.IMDb)},
		Source:   details.Source{Provider: "tvmaze", URL: "https://www.tvmaze.com/shows/" + strconv.Itoa(s.ID)},
		Pictures: map[string]string{},
	}}
	e.addPicture(details.Poster, s.Image.Original)
	for _, image := range s.Embedded.Images {
		if image.Type == "background" {
			e.addPicture(details.Backdrop, image.Resolutions.Original.URL)
		}
	}
	for _, season := range s.Embedded.Seasons {
		e.addSeason(season.Number)
	}
	for _, p := range s.Embedded.Cast {
		e.People = append(e.People, works.Person{Name: p.Person.Name, Job: works.Actor, Role: p.Character.Name})
	}
	for _, aka := range s.Embedded.AKAs {
		e.otherTitles = append(e.otherTitles, aka.Name)
	}
	return e
}

// episodes returns no specials, because TVmaze gives them no numbers.
func (t tvmaze) episodes(ctx context.Context, e entry, _ []int) (all []details.Episode, err error) {
	var episodes []struct {
		Season, Number         int
		Name, Summary, Airdate string
		Image                  tvmazeImage
	}
	err = t.client.getJSON(ctx, "/shows/"+strconv.Itoa(e.id)+"/episodes", nil, "", &episodes)
	for _, e := range episodes {
		episode := details.Episode{
			Season:  e.Season,
			Episode: e.Number,
			Title:   e.Name,
			Plot:    withoutHTML(e.Summary),
			Picture: e.Image.Medium,
		}
		all = appendEpisode(all, episode, e.Airdate)
	}
	return all, err
}

// withoutHTML returns the text of a summary, with an empty line between its paragraphs.
func withoutHTML(summary string) string {
	var paragraphs []string
	var text strings.Builder
	endParagraph := func() {
		if words := strings.Fields(text.String()); len(words) > 0 {
			paragraphs = append(paragraphs, strings.Join(words, " "))
		}
		text.Reset()
	}
	for tokens := html.NewTokenizer(strings.NewReader(summary)); tokens.Next() != html.ErrorToken; {
		if t := tokens.Token(); t.Type == html.TextToken {
			text.WriteString(t.Data)
		} else if t.Data == "p" || t.Data == "br" || t.Data == "li" {
			endParagraph()
		}
	}
	endParagraph()
	return strings.Join(paragraphs, "\n\n")
}
