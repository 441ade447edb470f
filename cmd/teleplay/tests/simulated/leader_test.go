package simulated_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/cluster"
	"github.com/teleplay/teleplay/internal/cluster/machines/machinestest"
	"github.com/teleplay/teleplay/internal/ingest/receiver"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/leader"
	"github.com/teleplay/teleplay/internal/media/convert"
	"github.com/teleplay/teleplay/internal/settings"
	"github.com/teleplay/teleplay/internal/settings/setting/settingtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
	api "github.com/teleplay/teleplay/node/api"
)

// simulatedLeader is a leader whose parts a test can call. It has the program's bot, catalog, backups and restore, but
// no HTTP server.
type simulatedLeader struct {
	*simulatedTelegram
	*leader.Leader
	stop func()
}

func newSimulatedLeader(t *testing.T) *simulatedLeader {
	l := &simulatedLeader{simulatedTelegram: newSimulatedTelegram(t)}
	proctest.SkipMigrations(t, l.data)
	l.start()
	t.Cleanup(func() { l.stop() })
	return l
}

// start starts the leader with the library in l.data. stop ends it at once, wherever it is.
func (l *simulatedLeader) start() {
	s := l.settings()
	ctx, cancel := context.WithCancel(l.t.Context())
	tg, chunks := l.connection(&s, l.t.TempDir()), cache.Open(cache.Options{Memory: 32 << 20})
	c, err := cluster.Open(cluster.Options{Settings: s, Stop: func(error) {}, Log: l.log})
	l.must(err)
	bots, index := c.NewBots(&s, tg), inventory.New(inventory.Options{})
	l.pool, l.engine = bots.Pool, node.New(node.Options{Source: bots.Pool, Cache: chunks})
	l.Leader, err = leader.Open(ctx, leader.Options{
		Settings:  &s,
		Cluster:   c,
		Machines:  machinestest.New(),
		Bots:      bots,
		Engine:    l.engine,
		Converter: &convert.Service{}, // it has no ffmpeg
		API:       api.New(api.Options{SharedOptions: settings.APIOptions(&s), Log: l.log}),
		Inventory: index,
		Changes:   settingtest.Service{},
		Planning:  keep.Options{Inventory: index, NoFill: true},
		Log:       l.log,
	})
	l.must(err)
	c.SetLeading(l.Calls)
	var running sync.WaitGroup
	var poolErr, leaderErr error
	running.Go(func() { poolErr = l.pool.Run(ctx) })
	running.Go(func() { leaderErr = l.Leader.Run(ctx) })
	l.stop = sync.OnceFunc(func() {
		cancel()
		running.Wait()
		l.engine.Close()
		chunks.Close()
		l.must(errors.Join(poolErr, leaderErr, l.Close()))
	})
	l.wait(time.Second)
}

// backUp makes a backup, and returns the recovery key.
func (l *simulatedLeader) backUp() backup.Key {
	for l.Current().Backups.CopyNow(); l.Current().Backups.Status().Busy; {
		l.wait(10 * time.Millisecond)
	}
	state, err := l.DB.BackupState(l.t.Context())
	if l.must(err); l.Current().Backups.Status().Failed {
		l.t.Fatal("the backup has failed")
	}
	return backup.KeyOf(state)
}

// restoreOnNewMachine restores, starts the leader, and returns the report.
func (l *simulatedLeader) restoreOnNewMachine(key backup.Key) string {
	l.stop()
	report := l.restore(key)
	l.start()
	return report
}

// user returns the id of a person in the library.
func (l *simulatedLeader) user(person int) int32 {
	u, err := l.DB.SaveUser(l.t.Context(), teleplay.Person{ID: l.info.Users[person].ID})
	l.must(err)
	return u.ID
}

// upload lets a person upload a file, as a browser does.
func (l *simulatedLeader) upload(person int, folder int32, name string, size int64) error {
	user := l.user(person)
	u, err := l.DB.AddUpload(l.t.Context(), teleplay.ResumableUpload{User: user, Folder: folder, Name: name, Size: size})
	if err == nil {
		_, err = l.Current().Uploads.Append(l.t.Context(), user, u.ID, receiver.Piece{Length: size, Body: bytes.NewReader(contentOfSize(size))})
	}
	return err
}

// storedFile is a file of the library or of a trash.
type storedFile struct {
	teleplay.File
	owner   int64 // Telegram id
	trashed bool
}

// files reads all files from the database, also while the leader is stopped.
func (l *simulatedLeader) files() (all []storedFile) {
	f := &proctest.BackupFixture{Fixture: &proctest.Fixture{T: l.t, Data: l.data}}
	for _, row := range f.Rows(
		`SELECT concat_ws(' ', f.id, user_id, telegram_id, coalesce(folder_id, 0), channel_message_id, document_id, file_size, deleted_at IS NOT NULL)
		FROM files f JOIN users u ON u.id = user_id ORDER BY channel_message_id`) {
		var s storedFile
		_, err := fmt.Sscan(row, &s.ID, &s.User, &s.owner, &s.Folder, &s.Message, &s.Document, &s.Size, &s.trashed)
		l.must(err)
		all = append(all, s)
	}
	return all
}
