package library

import (
	"context"
	"encoding/json"

	"github.com/teleplay/teleplay/internal/access"
)

// ReadAppSetting decodes a setting of the viewer's current profile into value. If none is stored, value does not change.
func (l *Library) ReadAppSetting(ctx context.Context, v access.Viewer, kind, name string, value any) error {
	content, err := l.o.Catalog.AppSetting(ctx, v.Watcher(), kind, name)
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
	return l.o.Catalog.SetAppSetting(ctx, v.Watcher(), kind, name, string(content))
}
