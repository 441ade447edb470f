package library

import (
	"context"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/settings/setting"
)

// Machines returns the service that adds and removes machines, for an administrator.
func (l *Library) Machines(v access.Viewer) (*machines.Service, error) {
	if err := l.CheckAdmin(v); err != nil {
		return nil, err
	}
	return l.o.Machines, nil
}

// ServerSettings returns the service that changes the settings of the nodes, for an administrator.
func (l *Library) ServerSettings(v access.Viewer) (setting.Service, error) {
	if err := l.CheckAdmin(v); err != nil {
		return nil, err
	}
	return l.o.ServerSettings, nil
}

// NoteLoginSite remembers where a person has logged in, for the bot's links; "" = at the leader.
func (l *Library) NoteLoginSite(ctx context.Context, login access.Login, site string) error {
	return l.o.Catalog.SetLoginSite(ctx, login.User.ID, site)
}
