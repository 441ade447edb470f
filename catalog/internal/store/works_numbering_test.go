package store_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works"
)

func TestLabelsAndOrder(t *testing.T) { catalogtest.Run(t, testLabelsAndOrder) }

func testLabelsAndOrder(t *testing.T, tc *catalogtest.Catalog) {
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
			files = append(files, tc.AddAt(t, tc.A, episode[0]))
			tc.CatchUp(t.Context())
		}
		for i, f := range files {
			check.Equal(t, check.Must(tc.File(t.Context(), tc.A, f.ID))(t).Label(), series[i][1])
			if i > 0 {
				check.Equal(t, tc.NextName(t, files[i-1].ID), f.Name)
			}
		}
	}
}

func TestNoExtraFollowsFilm(t *testing.T) { catalogtest.Run(t, testNoExtraFollowsFilm) }

func testNoExtraFollowsFilm(t *testing.T, tc *catalogtest.Catalog) {
	film := tc.AddAt(t, tc.A, "Heat (1995)/BDMV/STREAM/00800.m2ts")
	tc.AddAt(t, tc.A, "Heat (1995)/BDMV/STREAM/00801.m2ts")
	check.Equal(t, tc.StoredWorks(t, tc.A), map[string]string{"film Heat 1995": "extra version"})
	check.Equal(t, tc.NextName(t, film.ID), "")
}

func TestLongCorrection(t *testing.T) { catalogtest.Run(t, testLongCorrection) }

func testLongCorrection(t *testing.T, tc *catalogtest.Catalog) {
	first, second := tc.AddAt(t, tc.A, "Shop s2023e20230315.mp4"), tc.AddAt(t, tc.A, "Glue.mp4")
	c := works.Correction{Work: tc.WorkID(t, first), Season: new(2023), Episode: new(20230316)}
	tc.Correct(t, c, second)
	tc.RestoreItself(t)
	check.Equal(t, tc.NextName(t, first.ID), second.Name)
	c.Files, c.Episode = []int32{second.ID}, new(2_100_000_000)
	_, err := tc.DB.Correct(t.Context(), tc.A, c)
	check.Error(t, err, teleplay.ErrInvalid, "")
}

// Version 4 of the rules made a series of each Korean season, and had smaller steps in the order of episodes.
func TestWorksOfOlderRules(t *testing.T) { catalogtest.Run(t, testWorksOfOlderRules) }

func testWorksOfOlderRules(t *testing.T, tc *catalogtest.Catalog) {
	first, second, moved := tc.AddAt(t, tc.A, "Bay QQ1.E16.mp4"), tc.AddAt(t, tc.A, "Bay QQ2.E01.mp4"), tc.AddAt(t, tc.A, "Finale.mkv")
	id := tc.WorkID(t, first)
	tc.Correct(t, works.Correction{Work: tc.WorkID(t, second), Season: new(2), Episode: new(2)}, moved)
	check.OK(t, tc.Close())
	catalogtest.Exec(t, tc.OpenRaw(t), `UPDATE files SET file_name = replace(file_name, 'QQ', '시즌'), work_order = season * 1000000 + episode_number * 10;
		DELETE FROM changed_folders; UPDATE stored_keys SET version = 3, works_version = 4`)
	tc.Open(t)
	check.Equal(t, []int32{tc.WorkID(t, first), tc.WorkID(t, second), tc.WorkID(t, moved)}, []int32{id, id, id})
	check.Equal(t, []string{tc.NextName(t, first.ID), tc.NextName(t, second.ID)}, []string{"Bay 시즌2.E01.mp4", "Finale.mkv"})
}
