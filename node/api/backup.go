package api

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/node/api/internal/shapes"
)

// BackupStatus is the state of the library's backups in the storage channel.
type BackupStatus struct {
	RecoveryKey string
	Made        time.Time // when the newest backup was made; zero = one is due
	Busy        bool
	Problem     string
	ChangingKey bool     // the channel may still have backups that an older key opens
	Nodes       []string // the names of the nodes that have the newest backup on their disks
}

// RecoveryKeys changes the recovery key in two steps, so that the library never has a key that nobody has seen.
type RecoveryKeys interface {
	// NewKey returns a random key, and the names of the secret settings in the backups. It changes nothing.
	NewKey() (key string, secrets []string)
	// ChangeKey makes a key from NewKey the recovery key. The backups follow in the background.
	ChangeKey(ctx context.Context, key string) error
}

// backupRoutes show and start backups, and change the recovery key.
type backupRoutes struct{}

type backupJSON struct {
	RecoveryKey string   `json:"recovery_key"`
	MadeAt      *string  `json:"made_at"`
	Busy        bool     `json:"busy"`
	Problem     *string  `json:"problem"`
	ChangingKey bool     `json:"changing_key"`
	Nodes       []string `json:"nodes"`
}

// getBackup handles GET /api/admin/backup.
func (backupRoutes) getBackup(ctx context.Context, q *request) error { return writeBackup(ctx, q, 200) }

// startBackup handles POST /api/admin/backup.
func (backupRoutes) startBackup(ctx context.Context, q *request) error {
	q.leader.parts.BackUpNow()
	return writeBackup(ctx, q, 202)
}

// getNewKey handles GET /api/admin/backup/new-key.
func (backupRoutes) getNewKey(_ context.Context, q *request) error {
	key, secrets := q.leader.parts.RecoveryKeys.NewKey()
	q.writeJSON(200, struct {
		RecoveryKey string   `json:"recovery_key"`
		Secrets     []string `json:"secrets"`
	}{key, append([]string{}, secrets...)})
	return nil
}

// changeKey handles PUT /api/admin/backup/key.
func (backupRoutes) changeKey(ctx context.Context, q *request) error {
	var in struct {
		RecoveryKey string `json:"recovery_key"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	if err := q.leader.parts.RecoveryKeys.ChangeKey(ctx, in.RecoveryKey); err != nil {
		return err
	}
	return writeBackup(ctx, q, 202)
}

func writeBackup(ctx context.Context, q *request, status int) error {
	s, err := q.leader.parts.Backup(ctx)
	if err != nil {
		return err
	}
	out := backupJSON{RecoveryKey: s.RecoveryKey, Busy: s.Busy, Problem: shapes.NullIfEmpty(s.Problem), ChangingKey: s.ChangingKey}
	out.Nodes = append([]string{}, s.Nodes...)
	if !s.Made.IsZero() {
		out.MadeAt = new(shapes.Timestamp(s.Made))
	}
	q.writeJSON(status, out)
	return nil
}
