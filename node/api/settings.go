package api

import (
	"context"

	"github.com/teleplay/teleplay/internal/settings/setting"
)

// settingRoutes show and change the settings of the nodes.
type settingRoutes struct{ *origins }

// listSettings handles GET /api/admin/settings.
func (settingRoutes) listSettings(ctx context.Context, q *request) error {
	s, err := q.library().ServerSettings(q.viewer)
	if err != nil {
		return err
	}
	return q.respond(200, map[string]any{"settings": s.List(ctx)}, nil)
}

// changeSetting handles POST /api/admin/settings.
func (rt settingRoutes) changeSetting(ctx context.Context, q *request) error {
	s, err := q.library().ServerSettings(q.viewer)
	if err != nil {
		return err
	}
	var in setting.Change
	if err := q.readBody(&in); err != nil {
		return err
	}
	in.Origin = rt.clientOrigin(q)
	outcome, err := s.Change(ctx, in)
	return q.respond(202, outcome, err)
}
