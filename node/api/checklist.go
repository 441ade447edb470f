package api

import (
	"context"

	"github.com/teleplay/teleplay/internal/health/checklist"
)

func (q *request) checklist() checklist.Service {
	parts := q.leader.parts
	recoveryKey := func(ctx context.Context) (string, error) {
		backup, err := parts.Backup(ctx)
		return backup.RecoveryKey, err
	}
	return checklist.Service{
		Viewer: q.viewer, Library: q.library(), Accounts: q.accounts(), Lookups: parts.Lookups, Keeper: parts.Keeper, RecoveryKey: recoveryKey,
	}
}

// getChecklist handles GET /api/admin/checklist.
func getChecklist(ctx context.Context, q *request) error {
	list, err := q.checklist().Get(ctx)
	return q.respond(200, list, err)
}

// changeChecklist handles PATCH /api/admin/checklist.
func changeChecklist(ctx context.Context, q *request) error {
	var in checklist.Change
	if err := q.readBody(&in); err != nil {
		return err
	}
	list, err := q.checklist().Change(ctx, in)
	return q.respond(200, list, err)
}
