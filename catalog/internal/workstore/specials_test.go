package workstore_test

import (
	"fmt"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestSpecialsBetweenEpisodes(t *testing.T) { catalogtest.Run(t, testSpecialsBetweenEpisodes) }

func testSpecialsBetweenEpisodes(t *testing.T, tc *catalogtest.Catalog) {
	texts, paths := map[string]string{}, []string{"Kite S11E10.mkv", "Kite S12E01.mkv", "Kite S12E02.mkv", "Kite S12E03.mkv"}
	for name, fields := range map[string]string{
		"Kite S00E01": "<airsafter_season>11</airsafter_season><displayseason>11</displayseason>",
		"Kite S00E02": "<displayseason>12</displayseason><displayepisode>3</displayepisode>",
		"Kite S00E03": "<airsbefore_season>12</airsbefore_season><airsbefore_episode>2</airsbefore_episode>",
		"Kite S00E04": "<displayseason>-1</displayseason><displayepisode>-1</displayepisode>",
		"Kite S00E05": "<airsbefore_season>12</airsbefore_season>",
		"Kite S00E06": "<displayseason>12</displayseason><displayepisode>4096</displayepisode>",
	} {
		texts[name+".nfo"], paths = "<episodedetails>"+fields+"</episodedetails>", append(paths, name+".mkv", name+".nfo")
	}
	ids := tc.AddPaths(t, tc.A, paths...)
	tc.Describe(t, texts)
	name := "Kite S11E10.mkv"
	for _, next := range []string{"S00E01", "S00E05", "S12E01", "S00E03", "S12E02", "S00E02", "S12E03", "S00E06"} {
		next = "Kite " + next + ".mkv"
		check.Equal(t, tc.NextName(t, ids[name]), next)
		tc.WatchUntil(t, tc.A, ids[name], 7200)
		check.Equal(t, check.Must(tc.NextUp(t.Context(), tc.A, 5))(t)[0].Name, next)
		check.Equal(t, tc.WorkOfFile(t, tc.A, ids[name]).Episodes, 4)
		name = next
	}
	check.Equal(t, tc.NextName(t, ids[name]), "")
}

func TestSpecialAfterHiddenEpisodes(t *testing.T) { catalogtest.Run(t, testSpecialAfterHiddenEpisodes) }

func testSpecialAfterHiddenEpisodes(t *testing.T, tc *catalogtest.Catalog) {
	const first, last, nfo = "Old/Kite S01E01.mkv", "Old/Kite S01E40.mkv", "Kite S00E01.nfo"
	paths := []string{first, last, "Old/Kite S00E01.mkv", "Old/" + nfo}
	for n := 2; n < 40; n++ {
		paths = append(paths, fmt.Sprintf("New/Kite S01E%02d.mkv", n))
	}
	ids := tc.AddPaths(t, tc.A, paths...)
	tc.Describe(t, map[string]string{nfo: "<episodedetails><airsafter_season>1</airsafter_season></episodedetails>"})
	tc.Share(t, tc.A, ids["Old"], teleplay.Share{})
	check.Equal(t, tc.NextName(t, ids[first]), "Kite S01E02.mkv")
	check.Equal(t, check.Must(tc.Next(t.Context(), tc.B, ids[first]))(t).Name, "Kite S01E40.mkv")
	check.Equal(t, check.Must(tc.Next(t.Context(), tc.B, ids[last]))(t).Name, "Kite S00E01.mkv")
}
