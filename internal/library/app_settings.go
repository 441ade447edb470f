package library

import (
	"context"
	"encoding/json"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/access"
)

// AppSettingsStore stores the settings of other projects' apps for each person and profile. It limits their size,
// and their number within each kind.
type AppSettingsStore interface {
	Of(ctx context.Context, user int32, kind, name string) (string, error)
	Set(ctx context.Context, user int32, kind, name, content string) error
}

// ReadAppSetting decodes a setting of the viewer's current profile into value. If none is stored, value does not change.
func (l *Library) ReadAppSetting(ctx context.Context, v access.Viewer, kind, name string, value any) error {
	content, err := l.o.AppSettings.Of(ctx, v.Watcher(), kind, name)
	if err != nil || content == "" {
		return err
	}
	return json.Unmarshal([]byte(content), value)
}

// SaveAppSetting stores a value as JSON for the viewer's current profile. The kind and the name must be short.
func (l *Library) SaveAppSetting(ctx context.Context, v access.Viewer, kind, name string, value any) error {
	content, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return l.o.AppSettings.Set(ctx, v.Watcher(), kind, name, string(content))
}

// noAppSettings leaves all apps with their defaults.
type noAppSettings struct{}

func (noAppSettings) Of(context.Context, int32, string, string) (string, error) { return "", nil }

func (noAppSettings) Set(context.Context, int32, string, string, string) error {
	return teleplay.Fail(teleplay.ErrNotFound, "", "This server cannot store the settings of apps.")
}
