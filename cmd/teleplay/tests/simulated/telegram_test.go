package simulated_test

import (
	"bytes"
	"crypto/rsa"
	"fmt"
	"io"
	"log/slog"
	"path/filepath"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/recovery"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/settings"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
)

// simulatedTelegram is a fake Telegram with three people on the clock of synctest, and the data directory of a machine
// that uses it.
type simulatedTelegram struct {
	clockFixture
	info struct {
		Bots []struct {
			ID    int64
			Token string
		}
		Users    []struct{ ID int64 }
		Channels []struct {
			ID   int64
			Peer int64 `json:"peer_id"`
		}
	}
	data string
	log  *slog.Logger
}

func newSimulatedTelegram(t *testing.T) *simulatedTelegram {
	server, err := fake.New(fake.Options{Memory: true, Bots: 1, Users: 3, DCs: []int{2}, Network: fake.Shape{RTT: 20 * time.Millisecond}})
	if err != nil {
		t.Fatal(err)
	}
	l := &simulatedTelegram{clockFixture: clockFixture{t: t, fake: server}, data: t.TempDir(),
		log: slog.New(slog.NewTextHandler(t.Output(), &slog.HandlerOptions{Level: slog.LevelWarn}))}
	l.run("fake Telegram", server.Run)
	<-server.Ready()
	l.control("GET", "/info", nil, &l.info)
	return l
}

// simulatedTrashLife is short, because each simulated minute costs requests to the fake Telegram.
const simulatedTrashLife = 4 * time.Minute

func (l *simulatedTelegram) must(err error) {
	l.t.Helper()
	if err != nil {
		l.t.Fatal(err)
	}
}

func (l *simulatedTelegram) environment() []string {
	people := l.info.Users
	return []string{
		"TELEGRAM_API_ID=1", "TELEGRAM_API_HASH=0123456789abcdef0123456789abcdef", fmt.Sprint("TELEGRAM_STORAGE_CHANNEL_ID=", l.info.Channels[0].Peer),
		"TELEGRAM_BOT_TOKEN=" + l.info.Bots[0].Token, "JWT_SECRET=" + proctest.Secret, "FFMPEG_PATH=off",
		"DATA_DIR=" + l.data, fmt.Sprintf("AUTH_USERS=%d,%d,%d", people[0].ID, people[1].ID, people[2].ID),
	}
}

// wait lets simulated time pass.
func (l *simulatedTelegram) wait(d time.Duration) { sleep.For(l.t.Context(), d) }

func (l *simulatedTelegram) chat(person int) string {
	return fmt.Sprintf("/users/%d/chats/%d/messages", l.info.Users[person].ID, l.info.Bots[0].ID)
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
func (l *simulatedTelegram) send(person int, size, document int64) sentMessage {
	source := map[string]any{"seed": size, "size": size}
	if document != 0 {
		source = map[string]any{"document_id": fmt.Sprint(document)}
	}
	var out struct{ Messages []sentMessage }
	l.control("POST", l.chat(person), map[string]any{"media": map[string]any{"kind": "document", "file_name": fmt.Sprintf("%d.zip", size), "source": source}},
		&out)
	out.Messages[0].person = person
	return out.Messages[0]
}

func contentOfSize(size int64) []byte {
	b := make([]byte, size)
	proctest.FillSynthetic(b, uint32(size), 0)
	return b
}

// settings returns the settings of the machine, with further variables.
func (l *simulatedTelegram) settings(env ...string) config.Settings {
	s, _, problems := config.Read(append(l.environment(), env...), l.data)
	if len(problems) > 0 {
		l.t.Fatal(problems)
	}
	s.TrashDays = config.Days(simulatedTrashLife)
	return s
}

// connection returns options with a new auth key, which is logged in already and is stored in a directory.
func (l *simulatedTelegram) connection(s *config.Settings, dir string) telegram.Options {
	keys, err := telegram.OpenKeys(filepath.Join(dir, config.KeyStoreFile), s.SealingKeys(), config.KeyStoreName)
	l.must(err)
	value, salt, err := l.fake.Key(l.info.Bots[0].ID, 2)
	l.must(err)
	l.must(keys.Put(l.info.Bots[0].ID, 2, telegram.Key{Value: value, Salt: salt, Home: true}))
	o := settings.TelegramOptions(s, keys, l.log)
	o.Dial, o.DC, o.PublicKeys = l.fake.Dial, "2="+l.fake.Addr(2), []*rsa.PublicKey{l.fake.PublicKey()}
	return o
}

// restore does what teleplay restore does on a new machine, and returns the report.
func (l *simulatedTelegram) restore(key backup.Key, env ...string) string {
	report, err := l.tryRestore(key, env...)
	l.must(err)
	return report
}

func (l *simulatedTelegram) tryRestore(key backup.Key, env ...string) (string, error) {
	l.data = l.t.TempDir()
	proctest.SkipMigrations(l.t, l.data)
	var report bytes.Buffer
	env = append(append(l.environment(), recovery.KeySetting+"="+key.String()), env...)
	ctx, p := l.t.Context(), &cli.Program{Env: env, Stdin: &bytes.Buffer{}, Stdout: &report, Stderr: io.Discard}
	settings, err := recovery.NewRestoreSettings(ctx, p)
	l.must(err)
	l.must(settings.AskKey(ctx))
	r := &recovery.Restore{Program: p, Settings: settings, Log: l.log, Dir: l.t.TempDir()}
	r.Telegram = l.connection(&settings.Settings, l.t.TempDir())
	if err = r.ReadChannel(ctx, time.Time{}); err == nil {
		err = r.Finish(ctx)
	}
	r.Close()
	return report.String(), err
}
