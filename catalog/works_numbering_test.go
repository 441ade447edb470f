package catalog_test

import (
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

func TestNumbersInNames(t *testing.T) {
	onBothDatabases(t, map[string]func(*testing.T, *testCatalog){
		"labels and order": testLabelsAndOrder, "long correction": testLongCorrection, "older rules": testWorksOfOlderRules, "disc": testNoExtraFollowsFilm,
	})
}

func testLabelsAndOrder(t *testing.T, tc *testCatalog) {
	for _, series := range [][][2]string{{
		{"Wood Shop/Season 2023/s2023.e031501 - Weave.mp4", "Wood Shop · S2023 E31501 · Weave"},
		{"Wood Shop/Season 2023/s2023e20230315 - Glue.mp4", "Wood Shop · S2023 E20230315 · Glue"},
		{"Wood Shop/Season 2023/s2023e2023123101.mp4", "Wood Shop · S2023 E2023123101"},
		{"Wood Shop/Season 2024/s2024e010100.mp4", "Wood Shop · S2024 E10100"},
	}, {
		{"Harbour (2023)/01. Harbour (2023) WEB-DL 1080p.mkv", "Harbour · E1"},
		{"Harbour (2023)/02. Harbour (2023) WEB-DL 1080p.mkv", "Harbour · E2"},
	}, {
		{"Ring Gate S01E01E02E03.mkv", "Ring Gate · S1 E1–3"},
		{"Ring Gate - S01E04 - Trailer.mkv", "Ring Gate · S1 E4 · Trailer"},
	}} {
		var files []teleplay.File
		for _, episode := range series {
			files = append(files, tc.addAt(t, tc.a, episode[0]))
			tc.Works().CatchUp(t.Context())
		}
		for i, f := range files {
			equal(t, must(tc.File(t.Context(), tc.a, f.ID))(t).Label(), series[i][1])
			if i > 0 {
				equal(t, tc.nextName(t, files[i-1].ID), f.Name)
			}
		}
	}
}

func testNoExtraFollowsFilm(t *testing.T, tc *testCatalog) {
	film := tc.addAt(t, tc.a, "Heat (1995)/BDMV/STREAM/00800.m2ts")
	tc.addAt(t, tc.a, "Heat (1995)/BDMV/STREAM/00801.m2ts")
	equal(t, tc.storedWorks(t, tc.a), map[string]string{"film Heat 1995": "extra version"})
	equal(t, tc.nextName(t, film.ID), "")
}

func testLongCorrection(t *testing.T, tc *testCatalog) {
	first, second := tc.addAt(t, tc.a, "Shop s2023e20230315.mp4"), tc.addAt(t, tc.a, "Glue.mp4")
	c := works.Correction{Work: tc.workID(t, first), Season: new(2023), Episode: new(20230316)}
	tc.correct(t, c, second)
	tc.restoreItself(t)
	equal(t, tc.nextName(t, first.ID), second.Name)
	c.Files, c.Episode = []int32{second.ID}, new(2_100_000_000)
	_, err := tc.Works().Correct(t.Context(), tc.a, c)
	wantErr(t, err, teleplay.ErrInvalid, "")
}

// Version 4 of the rules made a series of each Korean season, and had smaller steps in the order of episodes.
func testWorksOfOlderRules(t *testing.T, tc *testCatalog) {
	first, second, moved := tc.addAt(t, tc.a, "Bay QQ1.E16.mp4"), tc.addAt(t, tc.a, "Bay QQ2.E01.mp4"), tc.addAt(t, tc.a, "Finale.mkv")
	id := tc.workID(t, first)
	tc.correct(t, works.Correction{Work: tc.workID(t, second), Season: new(2), Episode: new(2)}, moved)
	ok(t, tc.Close())
	execute(t, tc.openRaw(t), `UPDATE files SET file_name = replace(file_name, 'QQ', '시즌'), work_order = season * 1000000 + episode_number * 10;
		DELETE FROM changed_folders; UPDATE stored_keys SET version = 3, works_version = 4`)
	tc.open(t)
	equal(t, []int32{tc.workID(t, first), tc.workID(t, second), tc.workID(t, moved)}, []int32{id, id, id})
	equal(t, []string{tc.nextName(t, first.ID), tc.nextName(t, second.ID)}, []string{"Bay 시즌2.E01.mp4", "Finale.mkv"})
}
