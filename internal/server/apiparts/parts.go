// Package apiparts lists what the server gives the HTTP API while its node leads.
package apiparts

import (
	"context"
	"errors"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/lookup"
)

// Parts is what API.Lead takes. API.Lead fails if a part is nil.
type Parts struct {
	Catalog *catalog.DB
	// Services are what handlers reach through package library, which applies the viewer's rights. Most new
	// features belong there.
	library.Services

	// Bot returns the account of the main bot, or false while it is not known. It returns immediately.
	Bot func() (teleplay.Person, bool)
	// TrashLife is how long deleted files stay in the trash.
	TrashLife time.Duration
	// Checks are the leader's checks for GET /ready, by name.
	Checks map[string]func(context.Context) error
	// Backup returns the state of the backups. BackUpNow asks for a new one and returns immediately.
	Backup    func(context.Context) (BackupStatus, error)
	BackUpNow func()

	RecoveryKeys RecoveryKeys
	Lookups      *lookup.Service
	Keeper       *athome.Keeper
}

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

// ErrRestart is the cause with which the context of API.Run ends if the node starts again at once. Streams then end early,
// because no new one can begin meanwhile.
var ErrRestart = errors.New("the node restarts")
