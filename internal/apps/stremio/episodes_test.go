package stremio_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// seriesOf returns an app whose library has one series with the IMDb id tt0000001, and the id of that series in the catalog.
func seriesOf(t *testing.T, names ...string) (_ app, id string) {
	srv := apitest.New(t, withoutLimits)
	folder, err := srv.DB.AddFolder(t.Context(), srv.Ada.ID, "Kite (2011) [imdbid-tt0000001]", 0)
	check.OK(t, err)
	srv.WorkOf(addVideos(srv, srv.Ada, folder.ID, names...)[0])
	a := newApp(srv, srv.Ada, 0)
	return a, a.get("/catalog/series/series.json").Metas[0].ID
}

// Stremio's own list of episodes has only the usual numbers, so a series with others must get our list.
func TestEachEpisodeHasAnEntryOfItsOwn(t *testing.T) {
	for _, c := range []struct {
		names   []string
		hasIMDb bool
		want    string // the numbers of each entry, and its first stream
	}{
		{[]string{"Kite S01E01.mkv", "Kite S02E01.mkv"}, true, "1 1 Kite S01E01.mkv; 2 1 Kite S02E01.mkv"},
		{[]string{"Kite - 1071.mkv", "Kite - 1072.mkv"}, false, "1 1071 Kite - 1071.mkv; 1 1072 Kite - 1072.mkv"},
		{[]string{"Kite.2011.11.15.HDTV.mkv", "Kite.2011.11.16.HDTV.mkv"}, false, "2011 1115 Kite.2011.11.15.HDTV.mkv; 2011 1116 Kite.2011.11.16.HDTV.mkv"},
		{[]string{"Kite S01E02.mkv", "Kite S02E01.mkv", "Kite - 02.mkv"}, false, "1 3 Kite - 02.mkv; 1 2 Kite S01E02.mkv; 2 1 Kite S02E01.mkv"},
		{[]string{"Kite S01E03 - pt1.mkv", "Kite S01E03 - pt2.mkv"}, false, "1 3 Kite S01E03 - pt1.mkv; 1 3 Kite S01E03 - pt2.mkv"},
	} {
		a, id := seriesOf(t, c.names...)
		var got []string
		for _, v := range a.get("/meta/series/%s.json", id).Meta.Videos {
			got = append(got, fmt.Sprintf("%d %d %s", v.Season, v.Episode, a.get("/stream/series/%s.json", v.ID).Streams[0].BehaviorHints.Filename))
		}
		check.Equal(t, strings.Join(got, "; "), c.want)
		check.Equal(t, id == "tt0000001", c.hasIMDb)
	}
}

func TestStremiosOwnPageGetsOnlyTheEpisodeThatItAsksFor(t *testing.T) {
	a, _ := seriesOf(t, "Kite S01E02.mkv", "Kite S02E01.mkv", "Kite - 02.mkv", "Kite S02E02 - pt1.mkv", "Kite S02E02 - pt2.mkv")
	a.want("/stream/series/tt0000001:1:2.json", "Kite S01E02.mkv")
	a.want("/stream/series/tt0000001:1:3.json")
	a.want("/stream/series/tt0000001:2:2.json", "Kite S02E02 - pt1.mkv", "Kite S02E02 - pt2.mkv")
}

func TestBingeGroups(t *testing.T) {
	a, id := seriesOf(t, "Kite S01E01 1080p.mkv", "Kite S01E01 720p Spanish.mkv", "Kite S01E02-E03 1080p.mkv", "Kite S01E02 720p Spanish.mkv",
		"Kite S01E04 480p.mkv")
	for episode, want := range map[int]string{
		1: "[teleplay teleplay-other-720p-es]", 2: "[teleplay teleplay-other-720p-es]", 4: "[teleplay]",
		3: "[]", // its only file has just ended
	} {
		var groups []string
		for _, s := range a.get("/stream/series/%s:1:%d.json", id, episode).Streams {
			groups = append(groups, s.BehaviorHints.BingeGroup)
		}
		check.Equal(t, fmt.Sprint(groups), want)
	}
	a.want("/stream/series/"+id+":1:3.json", "Kite S01E02-E03 1080p.mkv")
}

func TestLongSeriesAreListedWhole(t *testing.T) {
	needs.Soak(t)
	var names []string
	for i := range 1100 {
		names = append(names, fmt.Sprintf("Kite S01E%04d 1080p.mkv", i+1), fmt.Sprintf("Kite S01E%04d 720p.mkv", i+1))
	}
	a, id := seriesOf(t, names...)
	check.Equal(t, len(a.get("/meta/series/%s.json", id).Meta.Videos), 1100)
}
