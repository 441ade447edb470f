package library

import (
	"context"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// PlaybackSettings returns the settings of the viewer's current profile.
func (l *Library) PlaybackSettings(ctx context.Context, v access.Viewer) (playback.Settings, error) {
	return l.o.Catalog.PlaybackSettings(ctx, v.Watcher())
}

// CanChangeAutoplay reports whether a viewer may switch their own autoplay. An adult does so for a child.
func CanChangeAutoplay(v access.Viewer) bool { return !v.Child }

// ChangePlaybackSettings changes the settings of the viewer's current profile, and returns all of them.
func (l *Library) ChangePlaybackSettings(ctx context.Context, v access.Viewer, c playback.SettingsChange) (playback.Settings, error) {
	if c.Autoplay != nil && !CanChangeAutoplay(v) {
		return playback.Settings{}, teleplay.Fail(teleplay.ErrDenied, "forbidden",
			"A child cannot switch autoplay. An adult can do so in the web app, under Settings, Profiles.")
	}
	return l.o.Catalog.ChangePlaybackSettings(ctx, v.Watcher(), c)
}

// Autoplay reports whether autoplay is on for a profile, which must come from access.Profiles.
func (l *Library) Autoplay(ctx context.Context, p teleplay.Profile) (bool, error) {
	s, err := l.o.Catalog.PlaybackSettings(ctx, p.ID)
	return s.Autoplay, err
}

// SetAutoplay switches autoplay for a profile that access.Profiles has just added or changed.
func (l *Library) SetAutoplay(ctx context.Context, p teleplay.Profile, on bool) error {
	_, err := l.o.Catalog.ChangePlaybackSettings(ctx, p.ID, playback.SettingsChange{Autoplay: &on})
	return err
}
