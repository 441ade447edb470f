package workstore_test

import (
	"path/filepath"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestLanguages(t *testing.T) { catalogtest.Run(t, testLanguages) }

func testLanguages(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	none := playback.Languages{Audio: []string{}, Subtitles: []string{}}
	chosen := playback.Languages{Audio: []string{"ja", "pt-BR"}, Subtitles: []string{}, Mode: playback.ForeignSound}
	check.Equal(t, check.Must(tc.Languages.Of(ctx, tc.A))(t), none)
	check.OK(t, tc.Languages.Set(ctx, tc.A, playback.Languages{Subtitles: []string{"de"}, Mode: playback.Always}))
	check.OK(t, tc.Languages.Set(ctx, tc.A, chosen))
	check.Equal(t, check.Must(tc.Languages.Of(ctx, tc.A))(t), chosen)
	check.Equal(t, check.Must(tc.Languages.Of(ctx, tc.B))(t), none)

	path := filepath.Join(t.TempDir(), "copy")
	check.OK(t, tc.WriteCopy(ctx, path, teleplay.CopyInfo{Made: tc.Clock.Now()}))
	check.OK(t, tc.Languages.Set(ctx, tc.A, playback.Languages{Mode: playback.Always}))
	restored, _ := tc.RestoreCopy(t, path)
	check.OK(t, tc.Replace(ctx, restored))
	check.OK(t, tc.Close())
	tc.Open(t)
	check.Equal(t, check.Must(tc.Languages.Of(ctx, tc.A))(t), chosen)
}
