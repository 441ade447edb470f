package sounds_test

import (
	"fmt"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/skips"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func someSound() *skips.Sound {
	s := skips.NewSound(facts.Facts{Duration: 60, Audio: []facts.Track{{Language: "eng"}, {Language: "ger"}}})
	s.Tracks[0].Print.Add(0, make([]int16, skips.SampleRate))
	return s
}

func TestLifeOfSkips(t *testing.T) { catalogtest.Run(t, testLifeOfSkips) }

func testLifeOfSkips(t *testing.T, tc *catalogtest.Catalog) {
	ctx, sounds := t.Context(), tc.Sounds
	_, seen, err := sounds.Regrouped(ctx, nil)
	check.OK(t, err)
	f, film := check.Must(tc.AddSegmented(t, tc.A, "Show S01E01.mkv", catalogtest.SegmentsFrom(900, 3)))(t), tc.NewFile(t, tc.A, "Heat (1995).mkv", 0)
	tc.CatchUp(ctx)
	series, _, err := sounds.Regrouped(ctx, seen)
	check.OK(t, err)
	check.Equal(t, check.Must(sounds.SeriesOf(ctx, []int32{f.Segments[2].Message, film.Message}))(t), series)

	result, sound := skips.Result{Skips: []skips.Skip{{Kind: skips.Intro, Start: 1, End: 20}}, Home: 1 << 63}, someSound()
	for range 2 {
		check.OK(t, sounds.SetResult(ctx, f, result))
		check.OK(t, sounds.SetSound(ctx, f, sound))
	}
	listed, stored := check.Must(sounds.Episodes(ctx, series[0]))(t)[0], check.Must(sounds.Sound(ctx, f))(t)
	check.Equal(t, []any{listed.Result, listed.Known, stored.Known(), stored.Tracks[1].Print == nil}, []any{result, 8, 8, true})

	restored := tc.RestoredCopy(t).Sounds
	check.Equal(t, []any{check.Must(restored.Skips(ctx, f))(t), check.Must(restored.Sound(ctx, f))(t) == nil}, []any{result.Skips, true})

	tc.InTransaction(t, func(tx *store.Tx) error { return tx.SetPosts(tc.A, f.ID, catalogtest.SegmentsFrom(950, 3)) })
	replaced := check.Must(sounds.Episodes(ctx, series[0]))(t)[0]
	check.Equal(t, []any{replaced.Result, replaced.Known, len(check.Must(sounds.Skips(ctx, replaced.File))(t))}, []any{skips.Result{}, 0, 0})

	check.OK(t, sounds.SetResult(ctx, teleplay.File{ID: 77}, result)) // it was purged while it was read
}

func TestOldestSoundsGo(t *testing.T) { catalogtest.Run(t, testOldestSoundsGo) }

func testOldestSoundsGo(t *testing.T, tc *catalogtest.Catalog) {
	sounds, sound := tc.Sounds, someSound()
	var files []teleplay.File
	for i := range 201 {
		files = append(files, tc.NewFile(t, tc.A, fmt.Sprint(i, ".mkv"), 0))
		check.OK(t, sounds.SetSound(t.Context(), files[i], sound))
	}
	check.Equal(t, []bool{check.Must(sounds.Sound(t.Context(), files[0]))(t) == nil, check.Must(sounds.Sound(t.Context(), files[1]))(t) == nil},
		[]bool{true, false})
}
