package catalog_test

import (
	"path/filepath"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/media/playback"
)

func testLanguages(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	none := playback.Languages{Audio: []string{}, Subtitles: []string{}}
	chosen := playback.Languages{Audio: []string{"ja", "pt-BR"}, Subtitles: []string{}, Mode: playback.ForeignSound}
	equal(t, must(tc.Languages().Of(ctx, tc.a))(t), none)
	ok(t, tc.Languages().Set(ctx, tc.a, playback.Languages{Subtitles: []string{"de"}, Mode: playback.Always}))
	ok(t, tc.Languages().Set(ctx, tc.a, chosen))
	equal(t, must(tc.Languages().Of(ctx, tc.a))(t), chosen)
	equal(t, must(tc.Languages().Of(ctx, tc.b))(t), none)

	path := filepath.Join(t.TempDir(), "copy")
	ok(t, tc.WriteCopy(ctx, path, teleplay.CopyInfo{Made: tc.clock.Now()}))
	ok(t, tc.Languages().Set(ctx, tc.a, playback.Languages{Mode: playback.Always}))
	restored, _ := tc.restoreCopy(t, path)
	ok(t, tc.Replace(ctx, restored))
	ok(t, tc.Close())
	tc.open(t)
	equal(t, must(tc.Languages().Of(ctx, tc.a))(t), chosen)
}
