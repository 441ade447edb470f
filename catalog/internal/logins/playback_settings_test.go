package logins_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestPlaybackSettings(t *testing.T) { catalogtest.Run(t, testPlaybackSettings) }

func testPlaybackSettings(t *testing.T, tc *catalogtest.Catalog) {
	ctx, settings := t.Context(), tc.Preferences
	child, adult := tc.NewProfile(t, tc.A, new(6)), tc.NewProfile(t, tc.A, nil)
	check.Must(settings.ChangePlaybackSettings(ctx, tc.A, playback.SettingsChange{SkipIntros: new(true)}))(t)
	check.Must(settings.ChangePlaybackSettings(ctx, tc.A, playback.SettingsChange{Autoplay: new(false)}))(t)
	for user, want := range map[int32]playback.Settings{tc.A: {SkipIntros: true}, tc.B: {Autoplay: true}, child: {}, adult: {Autoplay: true}} {
		check.Equal(t, check.Must(settings.PlaybackSettings(ctx, user))(t), want)
	}
	if err := tc.Profiles.Delete(ctx, tc.A, child); err != nil {
		t.Fatal(err)
	}
	_, err := settings.ChangePlaybackSettings(ctx, child, playback.SettingsChange{Autoplay: new(false)})
	check.Error(t, err, teleplay.ErrNotFound, "")
}
