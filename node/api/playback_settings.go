package api

import (
	"context"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/playback"
)

type playbackSettingsJSON struct {
	Autoplay          bool `json:"autoplay"`
	SkipIntros        bool `json:"skip_intros"`
	CanChangeAutoplay bool `json:"can_change_autoplay"`
}

func newPlaybackSettingsJSON(s playback.Settings, v access.Viewer) playbackSettingsJSON {
	return playbackSettingsJSON{s.Autoplay, s.SkipIntros, library.CanChangeAutoplay(v)}
}

// getPlaybackSettings handles GET /api/playback-settings.
func getPlaybackSettings(ctx context.Context, q *request) error {
	s, err := q.library().PlaybackSettings(ctx, q.viewer)
	return q.respond(200, newPlaybackSettingsJSON(s, q.viewer), err)
}

// changePlaybackSettings handles PATCH /api/playback-settings.
func changePlaybackSettings(ctx context.Context, q *request) error {
	var in struct {
		Autoplay   *bool `json:"autoplay"`
		SkipIntros *bool `json:"skip_intros"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	s, err := q.library().ChangePlaybackSettings(ctx, q.viewer, playback.SettingsChange(in))
	return q.respond(200, newPlaybackSettingsJSON(s, q.viewer), err)
}
