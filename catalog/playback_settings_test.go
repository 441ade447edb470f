package catalog_test

import (
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/media/playback"
)

func testPlaybackSettings(t *testing.T, tc *testCatalog) {
	ctx, settings := t.Context(), tc.Parts().PlaybackSettings
	child, adult := tc.profile(t, tc.a, new(6)), tc.profile(t, tc.a, nil)
	must(settings.Change(ctx, tc.a, playback.SettingsChange{SkipIntros: new(true)}))(t)
	must(settings.Change(ctx, tc.a, playback.SettingsChange{Autoplay: new(false)}))(t)
	for user, want := range map[int32]playback.Settings{tc.a: {SkipIntros: true}, tc.b: {Autoplay: true}, child: {}, adult: {Autoplay: true}} {
		equal(t, must(settings.Of(ctx, user))(t), want)
	}
	if err := tc.Parts().Profiles.Delete(ctx, tc.a, child); err != nil {
		t.Fatal(err)
	}
	_, err := settings.Change(ctx, child, playback.SettingsChange{Autoplay: new(false)})
	wantErr(t, err, teleplay.ErrNotFound, "")
}
