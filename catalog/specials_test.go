package catalog_test

import (
	"fmt"
	"testing"

	"github.com/teleplay/teleplay"
)

func TestSpecialsBetweenEpisodes(t *testing.T) {
	onBothDatabases(t, map[string]func(*testing.T, *testCatalog){"order": testSpecialsBetweenEpisodes, "after hidden episodes": testSpecialAfterHiddenEpisodes})
}

func testSpecialsBetweenEpisodes(t *testing.T, tc *testCatalog) {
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
	ids := tc.addPaths(t, tc.a, paths...)
	tc.describe(t, texts)
	name := "Kite S11E10.mkv"
	for _, next := range []string{"S00E01", "S00E05", "S12E01", "S00E03", "S12E02", "S00E02", "S12E03", "S00E06"} {
		next = "Kite " + next + ".mkv"
		equal(t, tc.nextName(t, ids[name]), next)
		tc.watchUntil(t, tc.a, ids[name], 7200)
		equal(t, must(tc.NextUp(t.Context(), tc.a, 5))(t)[0].Name, next)
		equal(t, tc.workOfFile(t, tc.a, ids[name]).Episodes, 4)
		name = next
	}
	equal(t, tc.nextName(t, ids[name]), "")
}

func testSpecialAfterHiddenEpisodes(t *testing.T, tc *testCatalog) {
	const first, last, nfo = "Old/Kite S01E01.mkv", "Old/Kite S01E40.mkv", "Kite S00E01.nfo"
	paths := []string{first, last, "Old/Kite S00E01.mkv", "Old/" + nfo}
	for n := 2; n < 40; n++ {
		paths = append(paths, fmt.Sprintf("New/Kite S01E%02d.mkv", n))
	}
	ids := tc.addPaths(t, tc.a, paths...)
	tc.describe(t, map[string]string{nfo: "<episodedetails><airsafter_season>1</airsafter_season></episodedetails>"})
	tc.share(t, tc.a, ids["Old"], teleplay.Share{})
	equal(t, tc.nextName(t, ids[first]), "Kite S01E02.mkv")
	equal(t, must(tc.Next(t.Context(), tc.b, ids[first]))(t).Name, "Kite S01E40.mkv")
	equal(t, must(tc.Next(t.Context(), tc.b, ids[last]))(t).Name, "Kite S00E01.mkv")
}
