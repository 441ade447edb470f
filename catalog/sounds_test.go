package catalog_test

import (
	"fmt"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/skips"
)

func TestSounds(t *testing.T) {
	onBothDatabases(t, map[string]func(*testing.T, *testCatalog){"life": testLifeOfSkips, "oldest": testOldestSoundsGo})
}

func someSound() *skips.Sound {
	s := skips.NewSound(facts.Facts{Duration: 60, Audio: []facts.Track{{Language: "eng"}, {Language: "ger"}}})
	s.Tracks[0].Print.Add(0, make([]int16, skips.SampleRate))
	return s
}

func testLifeOfSkips(t *testing.T, tc *testCatalog) {
	ctx, sounds := t.Context(), tc.Parts().Sounds
	_, seen, err := sounds.Regrouped(ctx, nil)
	ok(t, err)
	f, film := must(tc.addSegmented(t, tc.a, "Show S01E01.mkv", segmentsFrom(900, 3)))(t), tc.file(t, tc.a, "Heat (1995).mkv", 0)
	tc.Parts().CatchUp(ctx)
	series, _, err := sounds.Regrouped(ctx, seen)
	ok(t, err)
	equal(t, must(sounds.SeriesOf(ctx, []int32{f.Segments[2].Message, film.Message}))(t), series)

	result, sound := skips.Result{Skips: []skips.Skip{{Kind: skips.Intro, Start: 1, End: 20}}, Home: 1 << 63}, someSound()
	for range 2 {
		ok(t, sounds.SetResult(ctx, f, result))
		ok(t, sounds.SetSound(ctx, f, sound))
	}
	listed, stored := must(sounds.Episodes(ctx, series[0]))(t)[0], must(sounds.Sound(ctx, f))(t)
	equal(t, []any{listed.Result, listed.Known, stored.Known(), stored.Tracks[1].Print == nil}, []any{result, 8, 8, true})

	restored := tc.restoredCopy(t).Parts().Sounds
	equal(t, []any{must(restored.Skips(ctx, f))(t), must(restored.Sound(ctx, f))(t) == nil}, []any{result.Skips, true})

	tc.inTransaction(t, func(tx *store.Tx) error { return tx.SetPosts(tc.a, f.ID, segmentsFrom(950, 3)) })
	replaced := must(sounds.Episodes(ctx, series[0]))(t)[0]
	equal(t, []any{replaced.Result, replaced.Known, len(must(sounds.Skips(ctx, replaced.File))(t))}, []any{skips.Result{}, 0, 0})

	ok(t, sounds.SetResult(ctx, teleplay.File{ID: 77}, result)) // it was purged while it was read
}

func testOldestSoundsGo(t *testing.T, tc *testCatalog) {
	sounds, sound := tc.Parts().Sounds, someSound()
	var files []teleplay.File
	for i := range 201 {
		files = append(files, tc.file(t, tc.a, fmt.Sprint(i, ".mkv"), 0))
		ok(t, sounds.SetSound(t.Context(), files[i], sound))
	}
	equal(t, []bool{must(sounds.Sound(t.Context(), files[0]))(t) == nil, must(sounds.Sound(t.Context(), files[1]))(t) == nil}, []bool{true, false})
}
