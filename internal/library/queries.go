package library

import (
	"context"

	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// Queries has further methods of the catalog, which describes them. A new query needs only a line here.
type Queries interface {
	Started(ctx context.Context, user int32, limit int) ([]teleplay.File, error)
	Dismiss(ctx context.Context, user, file int32) error
	TrackFiles(ctx context.Context, user, film int32) ([]teleplay.File, error)
	ReplacedFile(ctx context.Context, user, id int32) (teleplay.File, error)
	Versions(ctx context.Context, user, file int32) ([]works.FileVersion, error)
	Offers(ctx context.Context, user, work int32, episodes []int32) ([]works.FileVersion, error)
	WorksByIMDb(ctx context.Context, user int32, kind teleplay.WorkKind, id string) ([]int32, error)
	KindOfWork(ctx context.Context, user, work int32) (teleplay.WorkKind, error)
	RememberVersion(ctx context.Context, user, file int32) error

	PlaybackSettings(ctx context.Context, user int32) (playback.Settings, error)
	ChangePlaybackSettings(ctx context.Context, user int32, c playback.SettingsChange) (playback.Settings, error)
	TextLanguage(ctx context.Context, user int32) (string, error)
	SetTextLanguage(ctx context.Context, user int32, tag string) error
	SetLoginSite(ctx context.Context, user int32, site string) error
	AppSetting(ctx context.Context, user int32, kind, name string) (string, error)
	SetAppSetting(ctx context.Context, user int32, kind, name, content string) error
}
