// Package lookuptest is a fake of TMDB and TVmaze in one handler. It has the shapes, errors and limits of their
// published descriptions, and none of their content. Its searches rank wrong results first.
package lookuptest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"image"
	"image/color"
	"image/draw"
	"image/jpeg"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode"
)

// TMDB accepts only these.
const (
	Key   = "0123456789abcdef0123456789abcdef"
	Token = "eyJmYWtl.dG9rZW4.c2lnbmF0dXJl"
)

// Logo stands for TMDB's logo.
const Logo = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 77 10"><rect width="77" height="10" rx="5" fill="teal"/></svg>`

// Entry is a film, or a series if it has seasons.
type Entry struct {
	ID, Year, Minutes int
	Title, Original   string
	Alternative       []string
	German            string            // its title and its only plot in another language than English
	Ratings           map[string]string // by country; a comma separates those of several releases
	IMDb              string
	TVDB              int
	Seasons           []int // each has two episodes
	NoPoster          bool

	Cast                          [][2]string // names and roles
	Average                       float64     // of the audience's votes
	Director, Tagline, Collection string      // only TMDB has these
}

// Fake answers for both providers and for their pictures. Set its fields while no request runs.
type Fake struct {
	TMDB, TVmaze []Entry
	// Intercept may answer a request instead of the fake, and then returns true.
	Intercept func(http.ResponseWriter, *http.Request) bool

	mu       sync.Mutex
	requests []*http.Request
	recent   [2][]time.Time // of TMDB and TVmaze
}

// Requests returns the requests since its last call.
func (f *Fake) Requests() (all []*http.Request) {
	f.mu.Lock()
	defer f.mu.Unlock()
	all, f.requests = f.requests, nil
	return all
}

// RoundTrip answers a request to any host without a network.
func (f *Fake) RoundTrip(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	f.ServeHTTP(w, r.Clone(r.Context()))
	if err := r.Context().Err(); err != nil {
		return nil, err
	}
	return w.Result(), nil
}

func (f *Fake) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	f.mu.Lock()
	f.requests = append(f.requests, r)
	f.mu.Unlock()
	switch path := strings.Split(r.URL.Path, "/")[1:]; {
	case f.Intercept != nil && f.Intercept(w, r):
	case path[0] == "t" || path[0] == "uploads":
		w.Header().Set("Content-Type", "image/jpeg")
		w.Write(Picture(r.URL.Path))
	case path[0] == "assets":
		w.Header().Set("Content-Type", "image/svg+xml")
		fmt.Fprint(w, Logo)
	case path[0] == "3":
		f.serveTMDB(w, r, append(path[1:], "", "", "", ""))
	default:
		f.serveTVmaze(w, r, append(path, "", ""))
	}
}

// allow counts a request against a limit.
func (f *Fake) allow(provider, limit int, period time.Duration) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.recent[provider] = append(slices.DeleteFunc(f.recent[provider], func(t time.Time) bool { return time.Since(t) >= period }), time.Now())
	return len(f.recent[provider]) <= limit
}

// Picture returns the picture at a path. Each has a colour of its own.
func Picture(path string) []byte {
	sum := crc32.ChecksumIEEE([]byte(path))
	picture := image.NewRGBA(image.Rect(0, 0, 40, 60))
	draw.Draw(picture, picture.Rect, image.NewUniform(color.RGBA{byte(sum), byte(sum >> 8), byte(sum >> 16), 255}), image.Point{}, draw.Src)
	var b bytes.Buffer
	jpeg.Encode(&b, picture, nil)
	return b.Bytes()
}

type object = map[string]any

func send(w http.ResponseWriter, status int, v any) {
	w.Header().Set("Content-Type", "application/json;charset=utf-8")
	w.WriteHeader(status)
	json.NewEncoder(w).Encode(v)
}

// search returns the entries with the longest word of the query anywhere in a title. Longer titles come first.
func search(all []Entry, query string, keep func(Entry) bool) (found []Entry) {
	words := strings.FieldsFunc(strings.ToLower(query), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	for _, e := range all {
		if !keep(e) || len(words) == 0 {
			continue
		}
		titles := strings.ToLower(fmt.Sprint(e.Title, " ", e.Original, " ", e.German, " ", e.Alternative))
		if strings.Contains(titles, slices.MaxFunc(words, func(a, b string) int { return len(a) - len(b) })) {
			found = append(found, e)
		}
	}
	slices.SortStableFunc(found, func(a, b Entry) int { return len(b.Title) - len(a.Title) })
	return found
}

func find(all []Entry, is func(Entry) bool) (Entry, bool) {
	if i := slices.IndexFunc(all, is); i >= 0 {
		return all[i], true
	}
	return Entry{}, false
}

// aired returns the date of an episode. A season may be a year.
func (e Entry) aired(season, episode int) string {
	return fmt.Sprintf("%04d-04-%02d", max(e.Year, season), 22+episode)
}
