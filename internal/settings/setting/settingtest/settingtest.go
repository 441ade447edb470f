// Package settingtest has the settings for tests of a leader that does not run within server.Run.
package settingtest

import (
	"context"

	"github.com/teleplay/teleplay/internal/settings/setting"
)

// Service lists one switch, and accepts each change without an effect.
type Service struct{}

func (Service) List(context.Context) []setting.Setting {
	return []setting.Setting{{Name: "JELLYFIN_APPS", Kind: setting.Switch, Value: "off"}}
}

func (Service) Change(context.Context, setting.Change) (setting.Outcome, error) {
	return setting.Outcome{State: setting.Done}, nil
}
