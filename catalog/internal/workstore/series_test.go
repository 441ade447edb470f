package workstore_test

import (
	"encoding/base64"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestSeries(t *testing.T) { catalogtest.Run(t, testSeries) }

func testSeries(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	first, second := tc.NewFolder(t, tc.A, "Season 1", 0), tc.NewFolder(t, tc.A, "Season 2", 0)
	tc.Share(t, tc.A, first, teleplay.Share{})
	tc.Share(t, tc.A, second, teleplay.Share{})
	var ids []int32
	for _, name := range []string{"Kite S01E01.mkv", "kite.s01e02.720p.mkv", "Kite S01E10.mkv"} {
		ids = append(ids, tc.NewFile(t, tc.A, name, first).ID)
	}
	ids = append(ids, tc.NewFile(t, tc.A, "Kite S02E01.mkv", second).ID)
	tc.NewFile(t, tc.A, "Kite S03E01.mkv", 0) // this episode is not shared
	for _, name := range []string{"Ärger S01E01.mkv", "Ärger S01E02.mkv", "Toy Story 2.mkv", "Toy Story 3.mkv",
		"Twice S01E01 720p.mkv", "Twice S01E01 1080p.mkv", "S01E01.mkv", "S01E02.mkv"} {
		tc.NewFile(t, tc.B, name, 0)
	}
	names := func(folder *int32) (list []string) {
		for _, s := range check.Must(tc.Series(ctx, tc.B, folder))(t) {
			list = append(list, s.Name)
		}
		return list
	}
	check.Equal(t, [][]string{names(nil), names(new(int32)), names(&first), names(&second)}, [][]string{{"Ärger", "Kite"}, {"Ärger"}, {"Kite"}, nil})

	key := check.Must(tc.Series(ctx, tc.B, &first))(t)[0].Key
	wantSeries := func(cover, next int32, watched int) {
		t.Helper()
		s, files, err := tc.SeriesFiles(ctx, tc.B, key)
		check.OK(t, err)
		if s.Next == nil {
			s.Next = &teleplay.File{}
		}
		check.Equal(t, []any{s.Files, files[3].Name, s.Episodes, s.Seasons, s.Cover.ID, s.Next.ID, s.Watched},
			[]any{ids, "Kite S02E01.mkv", 4, 2, cover, next, watched})
	}
	watch := func(id int32, position float64) {
		tc.Clock.Advance(time.Second)
		check.Must(tc.SaveProgress(ctx, tc.B, id, teleplay.ProgressUpdate{Position: position}))(t)
	}
	wantSeries(ids[0], ids[0], 0)
	check.Must(tc.AddThumb(ctx, tc.B, ids[2], teleplay.Thumb{Bytes: []byte("jpeg")}))(t)
	watch(ids[1], 50)
	wantSeries(ids[2], ids[1], 0)
	watch(ids[1], 100)
	wantSeries(ids[2], ids[2], 1)
	watch(ids[3], 100)
	wantSeries(ids[2], ids[0], 2)
	check.OK(t, tc.MarkFiles(ctx, tc.B, ids, teleplay.Marks{Watched: new(true)}))
	wantSeries(ids[2], 0, 4)
	key = base64.RawURLEncoding.EncodeToString([]byte("kite")) // the key from before there were works
	wantSeries(ids[2], 0, 4)
	ownKey := check.Must(tc.Series(ctx, tc.B, new(int32)))(t)[0].Key
	_, _, err := tc.SeriesFiles(ctx, tc.A, ownKey)
	check.Error(t, err, teleplay.ErrNotFound, "")
	for _, unknown := range []string{"", "?", "bm8", "_w"} {
		_, _, err := tc.SeriesFiles(ctx, tc.B, unknown)
		check.Error(t, err, teleplay.ErrNotFound, "")
	}
}
