package backups_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/catalog/pgtest"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestBackupFile moves a library from a running node with SQLite to PostgreSQL, and back.
func TestBackupFile(t *testing.T) {
	needs.Program(t, "PostgreSQL")
	t.Parallel()
	server, err := pgtest.Start()
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	f := proctest.NewBackupFixture(t, 1, "")
	f.SendAndWait(30)
	file := filepath.Join(t.TempDir(), "my library.backup")
	for _, database := range []string{server.URL("postgres"), ""} {
		f.Organize(3)
		f.Run(0, "", "backup", file)
		saved := f.Contents()
		f.SendAndWait(2)
		f.Node.Kill()
		f.Data, f.Database = t.TempDir(), database
		proctest.WantText(t, f.Run(0, f.Key+"\n", "restore", file), "back with their senders: 2\n", "no longer has: 0\n")
		proctest.WantText(t, f.Run(1, f.Key+"\n", "restore", file), "has a library with files")
		f.Serve()
		f.CheckHas(saved)
		f.SendAndWait(1)
		if files := f.Rows(`SELECT id FROM files`); len(files) != len(f.Sent) {
			t.Errorf("the library has %d files, want %d", len(files), len(f.Sent))
		}
	}
	proctest.WantText(t, f.Run(2, "", "backup", filepath.Join(f.Data, config.DefaultDatabase)), "is no backup")
	f.BackUp()
	f.Node.Kill()

	f.ReplaceBot()
	f.Data = t.TempDir()
	proctest.WantText(t, f.Run(0, f.Key+"\n"+f.BotToken+"\n", "restore", file), "must press Start in @new") // the token in the file no longer works
	if s, _, _ := config.Read(f.Machine(), "."); string(s.BotToken) != f.BotToken || s.JWTSecret != proctest.Secret {
		t.Error("restore has not saved the new token and the old secret")
	}

	f.Data = t.TempDir()
	whole, _ := os.ReadFile(file)
	f.Must(os.WriteFile(file, whole[:len(whole)-9], 0o600))
	proctest.WantText(t, f.Run(1, "0"+f.Key[2:]+"\n"+f.Key+"\n", "restore", file), "not a whole recovery key", "damaged or incomplete")
	proctest.WantText(t, f.Run(2, "", "restore"), "needs the setting RECOVERY_KEY")
	proctest.WantText(t, f.Run(2, "", "restore", f.Key), "without the key")
	proctest.WantText(t, f.Run(1, fmt.Sprintf("%s\n1\n%s\n%s\n", f.Key, f.Telegram.APIHash, f.BotToken), "restore", "--before=2020-01-01"), "the oldest backup")
	if left, _ := os.ReadDir(f.Data); len(left) != 1 {
		t.Errorf("failed restores have left %v in the data directory, want only its lock", left)
	}
}

// TestRebuild makes a library from the channel alone, and is killed halfway.
func TestRebuild(t *testing.T) {
	t.Parallel()
	f := proctest.NewBackupFixture(t, 1, "")
	f.SendAndWait(10)
	f.InTelegram("POST", proctest.ChannelSkip, map[string]any{"last_id": 190}, nil) // the first request reads 10 of the following files
	f.SendAndWait(30)
	f.BackUp()
	f.InTelegram("POST", proctest.ChannelPosts, map[string]any{"items": []any{
		map[string]any{"text": "no file"},
		map[string]any{"media": map[string]any{"kind": "document", "file_name": "by hand.zip", "source": map[string]any{"seed": 1, "size": 1}}},
	}}, nil)
	const files = `SELECT telegram_id || ' ' || channel_message_id || ' ' || file_name FROM files JOIN users u ON u.id = user_id WHERE folder_id IS NULL ` +
		`ORDER BY channel_message_id`
	before := f.Rows(files)
	f.Node.Kill()
	for _, end := range []string{"", "-wal", "-shm"} {
		os.Remove(filepath.Join(f.Data, config.DefaultDatabase+end))
	}
	waiting := f.Send(1)[0]
	waitHeld := f.HoldCall("channels.getMessages", 3, false) // the first call asks for the bound of the ids
	p := proctest.StartProcess(t, f.Machine(), "rebuild")
	waitHeld()
	p.Kill()
	proctest.WantText(t, f.Run(0, "", "rebuild"), "back with their senders: 20\n", `"Recovered": 1`)
	proctest.WantText(t, f.Run(0, "", "rebuild"), "back with their senders: 0\n", `"Recovered": 0`)
	if after := f.Rows(files); !slices.Equal(after, before) {
		t.Errorf("the library has the files %q, want %q", after, before)
	}
	f.Serve()
	f.WaitStored(waiting)
	if got := f.Rows(`SELECT id FROM files`); len(got) != len(f.Sent)+1 {
		t.Errorf("the library has %d files, want %d", len(got), len(f.Sent)+1)
	}
}

// TestNewBot checks which bots a library accepts, and that people are asked to start the new one.
func TestNewBot(t *testing.T) {
	t.Parallel()
	f := proctest.NewBackupFixture(t, 1, "")
	f.SendAndWait(5)
	admin, oldToken := f.People[0], f.BotToken
	startBot := func() string {
		var me struct {
			Bot string `json:"start_bot"`
		}
		f.Call(admin, "GET", "/api/auth/me", nil, &me)
		return me.Bot
	}
	if bot := startBot(); bot != "" {
		t.Errorf("the person must start @%s, although the bot is the same", bot)
	}
	useToken := func(token string) {
		f.Node.Kill()
		f.Must(config.Save(filepath.Join(f.Data, config.SavedFile), map[string]string{"TELEGRAM_BOT_TOKEN": token}))
	}
	f.ReplaceBot()
	useToken(f.BotToken)
	role := fmt.Sprintf("/bots/%d", admin.Bot)
	f.InTelegram("PATCH", role, map[string]any{"channel_role": "member"}, nil)
	proctest.WantText(t, f.Run(1, "", "serve"), "is not an administrator of the storage channel")
	f.InTelegram("PATCH", role, map[string]any{"channel_role": "admin", "rights": []string{"post"}}, nil)
	proctest.WantText(t, f.Run(1, "", "serve"), "may not edit or delete messages")
	f.InTelegram("PATCH", role, map[string]any{"rights": []string{"post", "edit", "delete"}}, nil)
	proctest.WantText(t, f.Run(0, "", "doctor"), "replaces it for good")
	f.Serve()
	if bot := startBot(); !strings.HasPrefix(bot, "new") {
		t.Errorf("the person must start @%s, want the new bot", bot)
	}
	f.People = f.People[:1]
	f.SendAndWait(10) // these messages have the same ids as those to the old bot
	if bot, files := startBot(), f.Rows(`SELECT id FROM files`); bot != "" || len(files) != 15 {
		t.Errorf("the library has %d files, want 15; the person must start %q, want no bot", len(files), bot)
	}
	useToken(oldToken)
	proctest.WantText(t, f.Run(1, "", "serve"), "which has replaced")
}
