package lookup_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
	"github.com/teleplay/teleplay/internal/works/lookup"
	"github.com/teleplay/teleplay/internal/works/lookup/lookuptest"
)

type (
	entry = lookuptest.Entry
	ids   = teleplay.ProviderIDs
)

// catalog has one work.
type catalog struct {
	lookup.Catalog
	settings lookup.Settings
	work     lookup.Work
}

func (c *catalog) Settings(context.Context) (lookup.Settings, error)       { return c.settings, nil }
func (c *catalog) Work(context.Context, int32, int32) (lookup.Work, error) { return c.work, nil }

func (c *catalog) SetSettings(_ context.Context, s lookup.Settings) error {
	c.settings = s
	return nil
}

func (c *catalog) SetMatch(_ context.Context, _, _ int32, m lookup.Match) error {
	c.work.Match = m
	return nil
}

type setup struct {
	*lookup.Service
	*lookuptest.Fake
	t       *testing.T
	catalog *catalog
}

// run calls test with a fake clock, and with a work that may be looked up.
func run(t *testing.T, name string, test func(*testing.T, setup)) {
	t.Run(name, func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			fake := &lookuptest.Fake{}
			c := &catalog{
				settings: lookup.Settings{Enabled: true, Key: lookuptest.Key, Language: "en", Country: "US"},
				work:     lookup.Work{Match: lookup.Automatic, InChosenFolder: true},
			}
			test(t, setup{lookup.New(lookup.Options{Catalog: c, TMDB: "http://tmdb.test", TVmaze: "http://tvmaze.test", Transport: fake}), fake, t, c})
		})
	})
}

func film(title string, year int, minutes float64) details.Question {
	return details.Question{Name: works.Name{Kind: teleplay.WorkFilm, Title: title, Year: year}, Duration: 60 * minutes}
}

func series(title string, year int, seasons ...int) details.Question {
	return details.Question{Name: works.Name{Kind: teleplay.WorkSeries, Title: title, Year: year}, Seasons: seasons}
}

func (s setup) find(q details.Question) *details.Details {
	s.t.Helper()
	time.Sleep(time.Minute) // on the simulated clock; earlier answers expire
	d, err := s.Find(s.t.Context(), q)
	if err != nil {
		s.t.Fatal(err)
	}
	return d
}

// want checks the id of the match; 0 = none.
func (s setup) want(id int, q details.Question) {
	s.t.Helper()
	var got details.Details
	if d := s.find(q); d != nil {
		got = *d
	}
	if got.IDs.TMDB+got.IDs.TVmaze != id {
		s.t.Errorf("%s (%d) of %.0f minutes is matched with %q %+v, want the id %d", q.Name.Title, q.Name.Year, q.Duration/60, got.Title, got.IDs, id)
	}
}

func (s setup) wantNoRequest() {
	s.t.Helper()
	for _, r := range s.Requests() {
		s.t.Errorf("%s was requested, want no request", r.URL)
	}
}

func TestDetails(t *testing.T) {
	run(t, "of a film", func(t *testing.T, s setup) {
		s.TMDB = []entry{{ID: 7, Title: "Tide", Original: "Marée", Year: 2001, IMDb: "tt0000007", Ratings: map[string]string{"US": "R", "DE": ",12,16,6"}}}
		s.catalog.settings = lookup.Settings{Enabled: true, Key: lookuptest.Token, Language: "de", Country: "DE"}
		want := &details.Details{
			Title: "Marée", OriginalTitle: "Marée", Plot: "About Tide.", Year: 2001, Rating: "16",
			MinAge: new(16), Genres: []string{"Drama"}, IDs: ids{TMDB: 7, IMDb: "tt0000007"},
			Pictures: map[string]string{"poster": "http://tmdb.test/t/p/w500/poster7.jpg", "backdrop": "http://tmdb.test/t/p/w1280/backdrop7.jpg"},
			Source:   details.Source{Provider: "tmdb", URL: "https://www.themoviedb.org/movie/7", DecidedBy: details.BySearch},
		}
		if diff := cmp.Diff(want, s.find(film("Tide", 2001, 0))); diff != "" {
			t.Error(diff)
		}
	})
	run(t, "with people", func(t *testing.T, s setup) {
		cast := [][2]string{{"Actor A", "Keeper"}}
		s.TMDB = []entry{{ID: 7, Title: "Tide", Year: 2001, Cast: cast, Director: "Director A", Average: 7.5, Tagline: "Run.", Collection: "Seas"}}
		s.TVmaze = []entry{{ID: 7, Title: "Kite", Year: 2001, Seasons: []int{1}, Cast: cast, Average: 8}}
		for want, d := range map[string]*details.Details{
			"[{Director A director } {Actor A actor Keeper}] 7.5 Run. Seas": s.find(film("Tide", 2001, 0)),
			"[{Actor A actor Keeper}] 8  ":                                  s.find(series("Kite", 2001, 1)),
		} {
			if got := fmt.Sprintf("%v %v %s %s", d.People, d.AudienceRating, d.Tagline, d.Collection); got != want {
				t.Errorf("got %q, want %q", got, want)
			}
		}
	})
	run(t, "of a series at TMDB", func(t *testing.T, s setup) {
		s.TMDB = []entry{{ID: 7, Title: "Tide", German: "Flut", Year: 2001, NoPoster: true, Seasons: []int{0, 1, 2}, Ratings: map[string]string{"US": "TV-14"}}}
		s.catalog.settings.Language = "de"
		d := s.find(series("Tide", 0, 2, 3))
		want := []details.Episode{
			{Season: 2, Episode: 1, Title: "Anfang", Plot: "Es beginnt.", Picture: "http://tmdb.test/t/p/w300/still7-2-1.jpg"},
			{Season: 2, Episode: 2, Title: "Part 2 of 2", Plot: "It goes on.", Picture: "http://tmdb.test/t/p/w300/still7-2-2.jpg"},
		}
		if diff := cmp.Diff(want, d.Episodes); diff != "" || d.Title != "Flut" || d.Seasons != 2 || *d.MinAge != 14 || d.Pictures["poster"] != "" {
			t.Errorf("got %+v\n%s", d, diff)
		}
	})
	run(t, "of untranslated episodes", func(t *testing.T, s setup) {
		s.TMDB = []entry{{ID: 7, Title: "Tide", Year: 2001, Seasons: []int{1}}}
		s.catalog.settings.Language = "zh"
		if got := s.find(series("Tide", 0, 1)).Episodes; len(got) != 2 || got[0].Title != "Part 1 of 1" || got[1].Title != "Part 2 of 1" {
			t.Errorf("got %+v, want the English titles", got)
		}
	})
	run(t, "of a daily show at TVmaze", func(t *testing.T, s setup) {
		s.TVmaze = []entry{{ID: 7, Title: "Tide", Year: 2001, TVDB: 70, Seasons: []int{2023, 2024}}}
		const pictures = "http://tvmaze.test/uploads/images/"
		want := &details.Details{
			Title: "Tide", Plot: "Tide is a show.\n\nCats & dogs.", Year: 2001, Genres: []string{"Drama"}, IDs: ids{TVmaze: 7, TVDB: 70}, Seasons: 2,
			Episodes: []details.Episode{
				{Season: 2024, Episode: 1, Title: "Start", Plot: "It begins.", Picture: pictures + "medium/still7.jpg"},
				{Season: 2024, Episode: 423, Title: "Start", Plot: "It begins.", Picture: pictures + "medium/still7.jpg"},
				{Season: 2024, Episode: 2, Title: "End"},
			},
			Pictures: map[string]string{"poster": pictures + "original_untouched/poster7.jpg", "backdrop": pictures + "original_untouched/background7.jpg"},
			Source:   details.Source{Provider: "tvmaze", URL: "https://www.tvmaze.com/shows/7", DecidedBy: details.BySearch},
		}
		if diff := cmp.Diff(want, s.find(series("Tide", 0, 2024))); diff != "" {
			t.Error(diff)
		}
	})
}

func TestPrivacy(t *testing.T) {
	tide, ctx := []entry{{ID: 7, Title: "Tide", Year: 2001}}, context.Background()
	run(t, "no request while look-ups are off", func(t *testing.T, s setup) {
		s.TMDB, s.catalog.settings.Enabled, s.catalog.work.Name = tide, false, film("Tide", 2001, 0).Name
		s.want(0, series("Tide", 2001, 1))
		s.catalog.work.Match = "tmdb:7"
		s.want(0, film("Tide", 2001, 0))
		_, _, searching := s.Candidates(ctx, 1, 1, "Tide")
		_, picture := s.Picture(ctx, "http://tmdb.test/t/p/w500/poster7.jpg")
		for _, err := range []error{searching, picture, s.SetMatch(ctx, 1, 1, "tmdb:7")} {
			if !errors.Is(err, teleplay.ErrConflict) {
				t.Errorf("got %v, want that look-ups are off", err)
			}
		}
		if err := s.SetSettings(ctx, lookup.Settings{Key: lookuptest.Token}, false); err != nil {
			t.Error(err)
		}
		s.wantNoRequest()
	})
	run(t, "switching off ends a look-up", func(t *testing.T, s setup) {
		s.TMDB = tide
		s.Intercept = func(http.ResponseWriter, *http.Request) bool { s.catalog.settings.Enabled = false; return false }
		if d, _ := s.Find(ctx, film("Tide", 2001, 0)); d != nil || len(s.Requests()) != 1 {
			t.Error("the look-up has continued")
		}
	})
	run(t, "the owner must agree", func(t *testing.T, s setup) {
		s.TMDB = tide
		home, release := film("Tide", 2001, 0).Name, works.Name{Kind: teleplay.WorkFilm, Title: "Tide", Release: true}
		for _, w := range []lookup.Work{
			{Name: home, Match: lookup.Automatic}, {Name: home, Match: lookup.Automatic, Releases: true},
			{Name: release, Match: lookup.Automatic}, {Name: home, Match: lookup.NoMatch, InChosenFolder: true},
		} {
			s.catalog.work = w
			s.want(0, film("Tide", 2001, 0))
			if conditions, err := s.Conditions(ctx, film("Tide", 2001, 0)); conditions != "" || err != nil {
				t.Errorf("%+v has the conditions %q, %v", w, conditions, err)
			}
			if _, found, err := s.Candidates(ctx, 1, 1, " "); found != nil || err != nil {
				t.Errorf("%+v has the candidates %v, %v", w, found, err)
			}
			s.wantNoRequest()
		}
		for _, w := range []lookup.Work{{Name: release, Match: lookup.Automatic, Releases: true}, {Name: home, Match: "tmdb:7"}} {
			s.catalog.work = w
			s.want(7, film("Tide", 2001, 0))
		}
	})
	run(t, "only title, year and language are sent", func(t *testing.T, s setup) {
		q := film("Tide & Time", 2001, 93)
		q.NFO.Plot = "A secret."
		s.TMDB = []entry{{ID: 7, Title: "Tide and Time", Year: 2001}}
		s.want(7, q)
		r := s.Requests()[0]
		if want := "api_key=" + lookuptest.Key +
			"&include_adult=false&language=en&page=1&primary_release_year=2001&query=Tide+%26+Time"; r.URL.RawQuery != want || len(r.Header) != 1 {
			t.Errorf("the request has %s and %v, want %s", r.URL.RawQuery, r.Header, want)
		}
	})
	run(t, "only the providers' servers are called", func(t *testing.T, s setup) {
		for _, url := range []string{
			"http://other.test/t/a.jpg", "http://tmdb.test:81/t/a.jpg", "http://tmdb.test@other.test/t/a.jpg", "https://tmdb.test/t/a.jpg", "/t/a.jpg", "%",
		} {
			if _, err := s.Picture(ctx, url); !errors.Is(err, teleplay.ErrDenied) {
				t.Errorf("%s: got %v, want ErrDenied", url, err)
			}
		}
		s.wantNoRequest()
		s.Intercept = func(w http.ResponseWriter, r *http.Request) bool {
			http.Redirect(w, r, "http://other.test/t/a.jpg", http.StatusFound)
			return true
		}
		if _, err := s.Picture(ctx, "http://tmdb.test/t/a.jpg"); !errors.Is(err, teleplay.ErrDenied) || len(s.Requests()) != 1 {
			t.Errorf("a redirect gives %v, want ErrDenied after one request", err)
		}
	})
}

func TestAFailureIsNotNoMatch(t *testing.T) {
	answer := func(status int, body string) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(status); fmt.Fprint(w, body) }
	}
	for name, c := range map[string]struct {
		answer http.HandlerFunc
		want   string
	}{
		"a refused key":     {answer(401, `{"status_code":7}`), "does not accept the key"},
		"maintenance":       {answer(503, `{"status_code":9}`), "status 503"},
		"a wrong address":   {answer(404, ""), "TMDB_URL"},
		"a filter's page":   {answer(200, "<html>Blocked"), "cannot read"},
		"half an answer":    {answer(200, `{"results":[{"id":`), "cannot read"},
		"a huge answer":     {answer(200, strings.Repeat(" ", 17<<20)), "larger than"},
		"no answer":         {func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }, "cannot be reached"},
		"another server":    {http.RedirectHandler("http://other.test/", http.StatusFound).ServeHTTP, "does not belong"},
		"endless redirects": {http.RedirectHandler("/3/again", http.StatusFound).ServeHTTP, "cannot be reached"},
	} {
		run(t, name, func(t *testing.T, s setup) {
			s.Intercept = func(w http.ResponseWriter, r *http.Request) bool { c.answer(w, r); return true }
			_, err := s.Find(t.Context(), series("Tide", 2001, 1))
			if text := fmt.Sprint(err); !errors.Is(err, teleplay.ErrUnavailable) || !strings.Contains(text, c.want) ||
				strings.Contains(text, lookuptest.Key) || strings.Contains(text, "Tide") {
				t.Errorf("got %v, want ErrUnavailable with %q, and without key and title", err, c.want)
			}
			if _, problem, _ := s.Settings(t.Context()); !strings.Contains(problem, c.want) {
				t.Errorf("the administrator sees %q, want %q", problem, c.want)
			}
			s.Intercept = nil
			s.want(0, series("Tide", 2001, 1))
			if _, problem, _ := s.Settings(t.Context()); problem != "" {
				t.Errorf("the administrator still sees %q", problem)
			}
		})
	}
}

func TestThePageOfAProxyIsNotNoMatch(t *testing.T) {
	run(t, "", func(t *testing.T, s setup) {
		s.catalog.work.Match = "tmdb:7"
		s.Intercept = func(w http.ResponseWriter, _ *http.Request) bool {
			w.Header().Set("Content-Type", "text/html")
			w.WriteHeader(404)
			return true
		}
		if _, err := s.Find(t.Context(), film("Tide", 2001, 0)); !errors.Is(err, teleplay.ErrUnavailable) {
			t.Errorf("got %v, want ErrUnavailable", err)
		}
	})
}

func TestRateLimits(t *testing.T) {
	needs.RaceDetector(t)
	run(t, "are kept", func(t *testing.T, s setup) {
		ask := func(q details.Question) {
			if _, err := s.Find(t.Context(), q); err != nil {
				t.Fatal(err)
			}
		}
		for i := range 30 {
			ask(film(fmt.Sprint("Tide ", i), 2001, 0))
		}
		for i := range 30 {
			q := series("Tide", 0, 1)
			q.Name.IDs.TVDB = 100 + i // TVmaze redirects, which counts too
			s.TVmaze = []entry{{ID: 1 + i, Title: "Tide", TVDB: 100 + i, Seasons: []int{1}}}
			ask(q)
		}
	})
	run(t, "the same question makes no request for a minute", func(t *testing.T, s setup) {
		s.TMDB = []entry{{ID: 7, Title: "Tide", Year: 2001}}
		s.want(7, film("Tide", 2001, 0))
		s.Requests()
		if d, err := s.Find(t.Context(), film("Tide", 2001, 0)); d == nil {
			t.Errorf("got no match: %v", err)
		}
		s.wantNoRequest()
	})
	run(t, "status 429 is obeyed", func(t *testing.T, s setup) {
		s.Intercept = func(w http.ResponseWriter, _ *http.Request) bool {
			w.Header().Set("Retry-After", "30")
			w.WriteHeader(429)
			return true
		}
		for _, want := range []time.Duration{30 * time.Second, 15 * time.Second} {
			_, err := s.Find(t.Context(), film("Tide", 2001, 0))
			if e, ok := errors.AsType[*teleplay.Error](err); !ok || e.Retry != want {
				t.Errorf("got %#v, want a retry after %v", err, want)
			}
			time.Sleep(15 * time.Second) // on the simulated clock
		}
		if n := len(s.Requests()); n != 1 {
			t.Errorf("%d requests were sent, want 1", n)
		}
		s.Intercept = nil
		s.want(0, film("Tide", 2001, 0))
	})
}

func TestCandidates(t *testing.T) {
	run(t, "", func(t *testing.T, s setup) {
		s.TMDB = []entry{{ID: 1, Title: "Tide Pools", Year: 2001}, {ID: 2, Title: "Tide", Year: 1950, IMDb: "tt0000002"}, {ID: 3, Title: "Tide", Year: 2001}}
		s.catalog.work.Name = film("Tide", 2001, 0).Name
		for query, want := range map[string][]lookup.Match{
			"": {"tmdb:3", "tmdb:2", "tmdb:1"}, "tide (1950)": {"tmdb:2", "tmdb:3", "tmdb:1"}, "Pools": {"tmdb:1"}, "Ebb": nil,
			"https://www.imdb.com/title/tt0000002/": {"tmdb:2"}, "https://www.themoviedb.org/movie/1-tide-pools": {"tmdb:1"},
			"https://www.themoviedb.org/tv/1": nil,
		} {
			_, found, err := s.Candidates(t.Context(), 1, 1, query)
			if err != nil || !slices.EqualFunc(found, want, func(c lookup.Candidate, m lookup.Match) bool { return c.Match == m }) {
				t.Errorf("%q finds %v, %v, want %v", query, found, err, want)
			}
		}
		for _, m := range []lookup.Match{"tmdb:4", "tvmaze:1"} {
			if err := s.SetMatch(t.Context(), 1, 1, m); !errors.Is(err, teleplay.ErrInvalid) || s.catalog.work.Match != lookup.Automatic {
				t.Errorf("choosing %s gives %v, want ErrInvalid", m, err)
			}
		}
	})
}

// FuzzAnswers lets both providers answer all requests with the same bytes.
func FuzzAnswers(f *testing.F) {
	for _, seed := range []string{`null`, `{}`, `[null]`, `[{"show":{"id":1,"name":"Tide","summary":"<p"}}]`,
		`{"id":1,"name":"Tide","poster_path":"@other.test/a.jpg","results":[{"id":1,"name":"Tide"}],"total_pages":999}`} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, body string) {
		for _, key := range []lookup.Key{"", lookuptest.Key} {
			run(t, "", func(t *testing.T, s setup) {
				s.catalog.settings.Key = key
				s.Intercept = func(w http.ResponseWriter, _ *http.Request) bool { fmt.Fprint(w, body); return true }
				if d, err := s.Find(t.Context(), series("Tide", 0, 1)); (err != nil && !errors.Is(err, teleplay.ErrUnavailable)) ||
					(d != nil && d.IDs == (ids{})) {
					t.Errorf("got %+v, %v", d, err)
				}
			})
		}
	})
}
