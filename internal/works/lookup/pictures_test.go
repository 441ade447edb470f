package lookup_test

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"image/jpeg"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/works/lookup"
	"github.com/teleplay/teleplay/internal/works/lookup/lookuptest"
)

func TestPostersOfCandidates(t *testing.T) {
	needs.RaceDetector(t)
	run(t, "", func(t *testing.T, s setup) {
		s.catalog.work.Name = series("Tide", 0).Name
		for id := 1; id <= 5; id++ {
			s.TMDB = append(s.TMDB, entry{ID: id, Title: "Tide", Seasons: []int{1}, NoPoster: id == 2})
		}
		s.TVmaze = s.TMDB[:1]
		s.Intercept = func(w http.ResponseWriter, r *http.Request) bool {
			switch r.URL.Path {
			case "/t/p/w154/poster3.jpg":
				fmt.Fprint(w, "<script>")
			case "/t/p/w154/poster4.jpg":
				<-r.Context().Done()
			case "/t/p/w154/poster5.jpg":
				http.Redirect(w, r, "http://other.test/t/a.jpg", http.StatusFound)
			default:
				return false
			}
			return true
		}
		began := time.Now()
		_, found, err := s.Candidates(t.Context(), 1, 1, "Tide")
		var got []lookup.Match
		for _, c := range found {
			data, _ := base64.StdEncoding.DecodeString(strings.TrimPrefix(c.Poster, "data:image/jpeg;base64,"))
			if _, err := jpeg.Decode(bytes.NewReader(data)); err == nil {
				got = append(got, c.Match)
			} else if c.Poster != "" {
				t.Errorf("%s has the poster %q", c.Match, c.Poster)
			}
		}
		if got, want := fmt.Sprint(len(found), got, time.Since(began), err), "6 [tmdb:1 tvmaze:1] 2s <nil>"; got != want {
			t.Errorf("candidates, those with posters, wait and error are %s, want %s", got, want)
		}
	})
}

func TestLogo(t *testing.T) {
	run(t, "", func(t *testing.T, s setup) {
		want := func(enabled bool, logo string, requests int) {
			t.Helper()
			err := s.SetSettings(t.Context(), lookup.Settings{Enabled: enabled}, true)
			if n := len(s.Requests()); err != nil || s.catalog.settings.Logo != logo || n != requests {
				t.Errorf("got %q after %d requests, %v, want %q after %d", s.catalog.settings.Logo, n, err, logo, requests)
			}
		}
		logo := "data:image/svg+xml;base64," + base64.StdEncoding.EncodeToString([]byte(lookuptest.Logo))
		s.Intercept = func(w http.ResponseWriter, _ *http.Request) bool { fmt.Fprint(w, "<html>Blocked"); return true }
		want(true, "", 1)
		s.Intercept = nil
		want(true, logo, 1)
		want(true, logo, 0)
		want(false, "", 0)
		want(true, logo, 2) // the first request tests the key
	})
}

func TestAdministratorsSeeThatPicturesFail(t *testing.T) {
	run(t, "", func(t *testing.T, s setup) {
		s.Intercept = func(w http.ResponseWriter, _ *http.Request) bool { w.WriteHeader(403); return true }
		_, _ = s.Picture(t.Context(), "http://tmdb.test/t/p/w500/poster7.jpg")
		if _, problem, _ := s.Settings(t.Context()); !strings.Contains(problem, "picture server has answered with status 403") {
			t.Errorf("the administrator sees %q", problem)
		}
	})
}
