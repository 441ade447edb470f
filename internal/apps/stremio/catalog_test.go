package stremio_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
	"github.com/teleplay/teleplay/node/api"
)

func TestCatalogsAreSearchedFilteredAndPaged(t *testing.T) {
	srv := apitest.New(t, withoutLimits)
	for i := range 101 {
		addVideos(srv, srv.Ada, 0, fmt.Sprintf("Voyage (%d).mkv", 1910+i))
	}
	files := addVideos(srv, srv.Ada, 0, "Salt (2017).mkv", "Kite S01E01.mkv")
	describe(srv, files[0], details.Result{Details: details.Details{Title: "Salt/Sea & 100% Sky", Genres: []string{"Sci-Fi & Fantasy"}}})
	a := newApp(srv, srv.Ada, 0)

	if page := a.get("/catalog/movie/films.json").Metas; len(page) != 100 || page[0].Name != "Salt/Sea & 100% Sky" || page[1].ReleaseInfo != "2010" {
		t.Errorf("want 100 films, the newest first; got %d: %+v", len(page), page[:2])
	}
	a.want("/catalog/movie/films/skip=100.json", "Voyage", "Voyage")
	a.want("/catalog/movie/films/search=salt%2Fsea%20%26%20100%25.json", "Salt/Sea & 100% Sky")
	a.want("/catalog/movie/films/genre=Sci-Fi%20%26%20Fantasy&skip=0&later=1.json", "Salt/Sea & 100% Sky")
	a.want("/catalog/series/series.json", "Kite")
	for _, extra := range []string{"skip=102", "skip=2147483647", "search=kite", "genre=None"} {
		if got := string(a.WantRaw(200, a.call("/catalog/movie/films/%s.json", extra))); got != `{"metas":[]}`+"\n" {
			t.Errorf("%s gives %s", extra, got)
		}
	}
}

func TestManifestFitsIntoAnAccount(t *testing.T) {
	srv := apitest.New(t, withoutLimits)
	for i := range 60 {
		var genres []string
		for g := range 5 {
			genres = append(genres, fmt.Sprintf("<Genre %d of the works with the number %d>", g, i))
		}
		for _, f := range addVideos(srv, srv.Ada, 0, fmt.Sprintf("Voyage (%d).mkv", 1910+i), fmt.Sprintf("Kite (%d) S01E01.mkv", 1910+i)) {
			describe(srv, f, details.Result{Details: details.Details{Genres: genres}})
		}
	}
	a := newApp(srv, srv.Ada, 0)
	var m struct {
		Catalogs []struct{ Extra []struct{ Options []string } }
	}
	body := a.WantRaw(200, a.call("/manifest.json"))
	check.OK(t, json.Unmarshal(body, &m))
	if len(body) > 8192 || len(m.Catalogs[1].Extra[1].Options) < 50 {
		t.Errorf("the manifest has %d bytes: %s", len(body), body)
	}
}

func TestMetaHasTextsPicturesAndEachEpisodeOnce(t *testing.T) {
	srv := apitest.New(t, withoutLimits)
	series, err := srv.DB.AddFolder(t.Context(), srv.Ada.ID, "Kite (2017)", 0)
	check.OK(t, err)
	specials, err := srv.DB.AddFolder(t.Context(), srv.Ada.ID, "Specials", series.ID)
	check.OK(t, err)
	files := addVideos(srv, srv.Ada, series.ID, "Kite S01E01 1080p.mkv", "Kite S01E01 720p.mkv", "Kite S01E02-E03.mkv", "Kite S02E01.mkv", "Kite S00E01.mkv")
	unnumbered := addVideos(srv, srv.Ada, specials.ID, "Winter.mkv", "Summer.mkv")
	describe(srv, files[0], details.Result{
		Details:  details.Details{Plot: "It flies.", Genres: []string{"Drama"}, People: []works.Person{{Name: "A & B", Job: works.Actor}}},
		Pictures: []details.Picture{{Name: details.Poster, Origin: "test", JPEG: []byte("jpeg")}},
	})
	for _, node := range leaderAndFollower(srv) {
		a := newApp(node, srv.Ada, 0)
		id := a.get("/catalog/series/series.json").Metas[0].ID
		m := a.get("/meta/series/%s.json", strings.ReplaceAll(id, ":", "%3A")).Meta
		if got := fmt.Sprint(m.Name, m.ReleaseInfo, m.Description, m.Runtime, a.open(m.Poster)); got != "Kite2017It flies.100 minjpeg" {
			t.Errorf("the series has %q", got)
		}
		if len(m.Links) != 2 || !strings.HasSuffix(m.Links[0].URL, "%2Fmanifest.json/series/series?genre=Drama") ||
			m.Links[1].URL != "stremio:///search?search=A%20%26%20B" {
			t.Errorf("the series has the links %v", m.Links)
		}
		if _, err := time.Parse(time.RFC3339, m.Videos[0].Released); err != nil {
			t.Error(err)
		}
		winter, summer := fmt.Sprint(":0:3:", unnumbered[0].ID), fmt.Sprint(":0:2:", unnumbered[1].ID)
		a.want("/meta/series/"+id+".json", ":1:1", ":1:2", ":2:1", ":0:1", summer, winter)
		a.want("/stream/series/"+id+":1:1.json", "Kite S01E01 1080p.mkv", "Kite S01E01 720p.mkv")
		a.want("/stream/series/"+id+":1:3.json", "Kite S01E02-E03.mkv")
		a.want("/stream/series/"+id+":0:1.json", "Kite S00E01.mkv")
		a.want("/stream/series/"+id+winter+".json", "Winter.mkv")
	}
}

// The id in a name counts until the details have another one. Each owner's copy is found, the viewer's own first.
func TestWorksAreFoundByTheirIMDbIDs(t *testing.T) {
	srv := apitest.New(t, withoutLimits)
	own := addVideos(srv, srv.Bob, 0, "Own Salt (2017) [imdbid-tt0000001].mkv", "Own Kite S01E02.mkv")
	shared := addVideos(srv, srv.Ada, srv.ShareWithBob(), "Salt (2017) [imdbid-tt0000001].mkv", "Kite S01E01.mkv", "Kite S01E02.mkv")
	addVideos(srv, srv.Ada, 0, "Unshared (2018) [imdbid-tt0000004].mkv")
	withID := func(id string) details.Result {
		return details.Result{Details: details.Details{IDs: teleplay.ProviderIDs{IMDb: id}}}
	}
	describe(srv, own[1], withID("tt0000002"))
	describe(srv, shared[1], withID("tt0000002"))
	a := newApp(srv, srv.Bob, 0)

	if id := a.get("/catalog/series/series.json").Metas[0].ID; id != "tt0000002" {
		t.Errorf("the series has the id %s", id)
	}
	a.want("/stream/movie/tt0000001.json", own[0].Name, shared[0].Name)
	a.want("/meta/series/tt0000002.json", ":1:2", ":1:1")
	a.want("/stream/series/tt0000002%3A1%3A2.json", own[1].Name, shared[2].Name)
	for _, unknown := range []string{"movie/tt123", "movie/tt0000004", "movie/tt0000002", "series/tt0000001", "series/tt0000002", "series/tt0000002:2:5"} {
		if got := string(a.WantRaw(200, a.call("/stream/%s.json", unknown))); got != `{"streams":[]}`+"\n" {
			t.Errorf("%s gives %s", unknown, got)
		}
	}
	a.WantRaw(404, a.call("/meta/movie/tt123.json"))

	describe(srv, own[0], withID("tt0000003"))
	a.want("/stream/movie/tt0000001.json", shared[0].Name)
	a.want("/stream/movie/tt0000003.json", own[0].Name)
	check.OK(t, srv.DB.SetShares(t.Context(), srv.Ada.ID, shared[0].Folder, nil))
	a.want("/stream/movie/tt0000001.json")
}

func TestListsReadNothingFromTelegram(t *testing.T) {
	var reads atomic.Int32
	srv := apitest.New(t, withoutLimits, func(o *apitest.Options) {
		open := o.Open
		o.Open = func(client string, f teleplay.File, r teleplay.Range) api.Stream {
			reads.Add(1)
			return open(client, f, r)
		}
		o.PrepareNext = func([]int32) { reads.Add(1) }
		o.Prepare = func(teleplay.File, float64) { reads.Add(1) }
	})
	addVideos(srv, srv.Ada, 0, "Salt (2017).mkv", "Kite S01E01.mkv")
	srv.AddContent("Salt (2017).en.srt", teleplay.Document, []byte("x"))
	a := newApp(srv, srv.Ada, 0)
	a.get("/manifest.json")
	film, series := a.get("/catalog/movie/films.json").Metas[0].ID, a.get("/catalog/series/series/search=kite.json").Metas[0].ID
	a.get("/meta/movie/%s.json", film)
	a.get("/meta/series/%s.json", series)
	a.get("/stream/series/%s:1:1.json", series)
	url := a.get("/stream/movie/%s.json", film).Streams[0].URL
	if n := reads.Load(); n != 0 {
		t.Errorf("the lists have read or prepared files %d times", n)
	}
	if a.open(url); reads.Load() == 0 {
		t.Error("the test does not notice a read")
	}
}

func TestMalformedRequestsFail(t *testing.T) {
	srv := apitest.New(t, withoutLimits)
	film := srv.WorkOf(addVideos(srv, srv.Ada, 0, "Salt (2017).mkv")[0])
	for _, node := range leaderAndFollower(srv) {
		a := newApp(node, srv.Ada, 0)
		for status, paths := range map[int][]string{
			400: {
				"/stream/movie/123.json", "/stream/movie/tt1", "/stream/series/tt1:2.json", "/stream/series/tt1:-1:2.json",
				"/meta/movie/tp:99999999999.json",
				"/catalog/movie/films", "/catalog/movie/films/skip=-1.json", "/catalog/movie/films/skip=1", "/catalog/movie/films/search=%ff.json",
				"/catalog/movie/films/search=%00.json", "/catalog/movie/films/search=" + strings.Repeat("a", 501) + ".json",
			},
			404: {
				"", "/", "/configure", "/catalog/tv/films.json", "/catalog/movie/series.json", "/catalog/movie/films.json/skip=1.json",
				"/stream/movie/tp:0.json", "/video/x/a.mkv", "/video/-1/a.mkv", "/picture/1/poster", "/thumbnail/99999999999",
				fmt.Sprintf("/meta/series/tp:%d.json", film), fmt.Sprintf("/stream/series/tp:%d.json", film), fmt.Sprintf("/meta/movie/tp:%d:1:1.json", film),
			},
		} {
			for _, path := range paths {
				a.WantRaw(status, a.call("%s", path))
			}
		}
		preflight := a.call("/manifest.json")
		preflight.Method, preflight.Header = "OPTIONS", http.Header{"Origin": {"https://app.test"}, "Access-Control-Request-Method": {"GET"}}
		for _, c := range []apitest.Call{preflight, a.call("/manifest.json"), a.call("/meta/movie/tt1.json")} {
			r := a.Raw(c)
			if r.Discard(); r.Header.Get("Access-Control-Allow-Origin") != "*" {
				t.Errorf("other origins cannot read the response to %s %s", c.Method, c.Path)
			}
		}
	}
}
