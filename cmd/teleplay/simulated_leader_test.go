package main

import (
	"bytes"
	"context"
	"crypto/rsa"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/backup"
	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/convert"
	"github.com/teleplay/teleplay/internal/inventory"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/receiver"
	"github.com/teleplay/teleplay/internal/server"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/node"
	api "github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/telegram"
	"github.com/teleplay/teleplay/telegram/fake"
)

// simulatedLeader is a leader and a fake Telegram with three people, in one process and on the clock of
// synctest. It has the program's bot, catalog, backups and restore, but no HTTP server.
type simulatedLeader struct {
	clockFixture
	*server.LeaderTasks
	info struct {
		Bots []struct {
			ID    int64
			Token string
		}
		Users    []struct{ ID int64 }
		Channels []struct {
			Peer int64 `json:"peer_id"`
		}
	}
	data string
	log  *slog.Logger
	stop func()
}

// simulatedTrashLife is short, because each simulated minute costs requests to the fake Telegram.
const simulatedTrashLife = 4 * time.Minute

func newSimulatedLeader(t *testing.T) *simulatedLeader {
	server, err := fake.New(fake.Options{Memory: true, Bots: 1, Users: 3, DCs: []int{2}, Network: fake.Shape{RTT: 20 * time.Millisecond}})
	if err != nil {
		t.Fatal(err)
	}
	l := &simulatedLeader{clockFixture: clockFixture{t: t, fake: server}, data: t.TempDir(), log: slog.New(slog.NewTextHandler(t.Output(), &slog.HandlerOptions{Level: slog.LevelWarn}))}
	l.clockFixture.run("fake Telegram", server.Run)
	<-server.Ready()
	l.control("GET", "/info", nil, &l.info)
	l.start()
	t.Cleanup(func() { l.stop() })
	return l
}

func (l *simulatedLeader) must(err error) {
	l.t.Helper()
	if err != nil {
		l.t.Fatal(err)
	}
}

func (l *simulatedLeader) environment() []string {
	people := l.info.Users
	return []string{
		"TELEGRAM_API_ID=1", "TELEGRAM_API_HASH=0123456789abcdef0123456789abcdef", fmt.Sprint("TELEGRAM_STORAGE_CHANNEL_ID=", l.info.Channels[0].Peer),
		"TELEGRAM_BOT_TOKEN=" + l.info.Bots[0].Token, "JWT_SECRET=" + testSecret, "FFMPEG_PATH=off", "DATA_DIR=" + l.data, fmt.Sprintf("AUTH_USERS=%d,%d,%d", people[0].ID, people[1].ID, people[2].ID),
	}
}

// connection returns options with a new auth key, which is logged in already.
func (l *simulatedLeader) connection(s *config.Settings) telegram.Options {
	keys, err := telegram.OpenKeys(filepath.Join(l.t.TempDir(), config.KeyStoreFile), s.SealingKeys(), config.KeyStoreName)
	l.must(err)
	value, salt, err := l.fake.Key(l.info.Bots[0].ID, 2)
	l.must(err)
	l.must(keys.Put(l.info.Bots[0].ID, 2, telegram.Key{Value: value, Salt: salt, Home: true}))
	o := server.TelegramOptions(s, keys, l.log)
	o.Dial, o.DC, o.PublicKeys = l.fake.Dial, "2="+l.fake.Addr(2), []*rsa.PublicKey{l.fake.PublicKey()}
	return o
}

// start starts the leader with the library in l.data. stop ends it at once, wherever it is.
func (l *simulatedLeader) start() {
	s, _, problems := config.Read(l.environment(), l.data)
	if len(problems) > 0 {
		l.t.Fatal(problems)
	}
	s.TrashDays = config.Days(simulatedTrashLife)
	ctx, cancel := context.WithCancel(l.t.Context())
	tg, chunks := l.connection(&s), cache.Open(cache.Options{Memory: 32 << 20})
	l.pool = telegram.NewPool(tg, s.BotTokens())
	l.engine = node.New(node.Options{Source: l.pool, Cache: chunks})
	var err error
	index := inventory.New(inventory.Options{})
	converter := &convert.Service{} // it has no ffmpeg
	l.LeaderTasks, err = server.OpenLeader(ctx, &s, "", func() uint64 { return 0 }, tg, l.pool, l.engine, converter, api.New(api.Options{SharedOptions: server.SharedOptions(&s), Log: l.log}),
		index, keep.Options{Inventory: index, NoFill: true}, l.log)
	l.must(err)
	var running sync.WaitGroup
	var poolErr, leaderErr error
	running.Go(func() { poolErr = l.pool.Run(ctx) })
	running.Go(func() { leaderErr = l.LeaderTasks.Run(ctx) })
	l.stop = sync.OnceFunc(func() {
		cancel()
		running.Wait()
		l.engine.Close()
		chunks.Close()
		l.must(errors.Join(poolErr, leaderErr, l.Close()))
	})
	l.wait(time.Second)
}

// wait lets simulated time pass.
func (l *simulatedLeader) wait(d time.Duration) { sleep.For(l.t.Context(), d) }

// backUp makes a backup, and returns the recovery key.
func (l *simulatedLeader) backUp() backup.Key {
	for l.Backups.CopyNow(); l.Backups.Status().Busy; {
		l.wait(10 * time.Millisecond)
	}
	state, err := l.DB.BackupState(l.t.Context())
	if l.must(err); l.Backups.Status().Failed {
		l.t.Fatal("the backup has failed")
	}
	return backup.KeyOf(state)
}

// restoreOnNewMachine does what teleplay restore does, starts the leader, and returns the report.
func (l *simulatedLeader) restoreOnNewMachine(key backup.Key) string {
	l.stop()
	l.data = l.t.TempDir()
	var report bytes.Buffer
	ctx, p := l.t.Context(), &program{env: l.environment(), stdin: &bytes.Buffer{}, stdout: &report, stderr: io.Discard}
	settings, err := newRestoreSettings(ctx, p)
	l.must(err)
	settings.key = key
	r := &restore{program: p, settings: settings, log: l.log, dir: l.t.TempDir()}
	r.bot, err = startRecoveryBot(ctx, l.connection(&settings.settings), settings.settings.BotToken)
	l.must(err)
	if err = r.readChannel(ctx, time.Time{}); err == nil {
		err = r.finish(ctx)
	}
	r.close()
	l.must(err)
	l.start()
	return report.String()
}

func (l *simulatedLeader) chat(person int) string {
	return fmt.Sprintf("/users/%d/chats/%d/messages", l.info.Users[person].ID, l.info.Bots[0].ID)
}

// user returns the id of a person in the library.
func (l *simulatedLeader) user(person int) int32 {
	u, err := l.DB.SaveUser(l.t.Context(), teleplay.Person{ID: l.info.Users[person].ID})
	l.must(err)
	return u.ID
}

// sentMessage is a message with a file in a person's chat with the bot.
type sentMessage struct {
	person int
	ID     int32
	Media  struct {
		Document int64 `json:"document_id,string"`
	}
}

// send lets a person send a file to the bot, and does not wait for the bot. The file's content follows from its size. If
// document is not 0, the person forwards this document.
func (l *simulatedLeader) send(person int, size, document int64) sentMessage {
	source := map[string]any{"seed": size, "size": size}
	if document != 0 {
		source = map[string]any{"document_id": fmt.Sprint(document)}
	}
	var out struct{ Messages []sentMessage }
	l.control("POST", l.chat(person), map[string]any{"media": map[string]any{"kind": "document", "file_name": fmt.Sprintf("%d.zip", size), "source": source}}, &out)
	out.Messages[0].person = person
	return out.Messages[0]
}

func contentOfSize(size int64) []byte {
	b := make([]byte, size)
	fillSynthetic(b, uint32(size), 0)
	return b
}

// upload lets a person upload a file, as a browser does.
func (l *simulatedLeader) upload(person int, folder int32, name string, size int64) error {
	user := l.user(person)
	u, err := l.DB.AddUpload(l.t.Context(), teleplay.ResumableUpload{User: user, Folder: folder, Name: name, Size: size})
	if err == nil {
		_, err = l.Uploads.Append(l.t.Context(), user, u.ID, receiver.Piece{Length: size, Body: bytes.NewReader(contentOfSize(size))})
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
	f := &backupFixture{fixture: &fixture{t: l.t, data: l.data}}
	for _, row := range f.rows(`SELECT concat_ws(' ', f.id, user_id, telegram_id, coalesce(folder_id, 0), channel_message_id, document_id, file_size, deleted_at IS NOT NULL)
		FROM files f JOIN users u ON u.id = user_id ORDER BY channel_message_id`) {
		var s storedFile
		_, err := fmt.Sscan(row, &s.ID, &s.User, &s.owner, &s.Folder, &s.Message, &s.Document, &s.Size, &s.trashed)
		l.must(err)
		all = append(all, s)
	}
	return all
}

// checkBytes reads a file through the node.
func (l *simulatedLeader) checkBytes(f teleplay.File) {
	l.t.Helper()
	r := l.engine.Open(f, teleplay.Range{Length: f.Size})
	defer r.Close()
	if got, err := io.ReadAll(r); err != nil || !bytes.Equal(got, contentOfSize(f.Size)) {
		l.t.Errorf("the file of post %d has wrong bytes, or the error %v", f.Message, err)
	}
}
