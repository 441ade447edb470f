package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/catalog/pgtest"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func wantText(t *testing.T, got string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(got, part) {
			t.Errorf("the output lacks %q:\n%s", part, got)
		}
	}
}

// TestBackupFile moves a library from a running node with SQLite to PostgreSQL, and back.
func TestBackupFile(t *testing.T) {
	needs.Program(t, "PostgreSQL")
	t.Parallel()
	server, err := pgtest.Start()
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	f := newBackupFixture(t, 1, "")
	f.sendAndWait(30)
	file := filepath.Join(t.TempDir(), "my library.backup")
	for _, database := range []string{server.URL("postgres"), ""} {
		f.organize(3)
		f.run(0, "", "backup", file)
		saved := f.contents()
		f.sendAndWait(2)
		f.node.kill()
		f.data, f.database = t.TempDir(), database
		wantText(t, f.run(0, f.key+"\n", "restore", file), "back with their senders: 2\n", "no longer has: 0\n")
		wantText(t, f.run(1, f.key+"\n", "restore", file), "has a library with files")
		f.serve()
		f.checkHas(saved)
		f.sendAndWait(1)
		if files := f.rows(`SELECT id FROM files`); len(files) != len(f.sent) {
			t.Errorf("the library has %d files, want %d", len(files), len(f.sent))
		}
	}
	wantText(t, f.run(2, "", "backup", filepath.Join(f.data, config.DefaultDatabase)), "is no backup")
	f.backUp()
	f.node.kill()

	f.replaceBot()
	f.data = t.TempDir()
	wantText(t, f.run(0, f.key+"\n"+f.botToken+"\n", "restore", file), "must press Start in @new") // the token in the file no longer works
	if s, _, _ := config.Read(f.machine(), "."); string(s.BotToken) != f.botToken || s.JWTSecret != testSecret {
		t.Error("restore has not saved the new token and the old secret")
	}

	f.data = t.TempDir()
	whole, _ := os.ReadFile(file)
	f.must(os.WriteFile(file, whole[:len(whole)-9], 0o600))
	wantText(t, f.run(1, "0"+f.key[2:]+"\n"+f.key+"\n", "restore", file), "not a whole recovery key", "damaged or incomplete")
	wantText(t, f.run(2, "", "restore"), "needs the setting RECOVERY_KEY")
	wantText(t, f.run(2, "", "restore", f.key), "without the key")
	wantText(t, f.run(1, fmt.Sprintf("%s\n1\n%s\n%s\n", f.key, f.tg.APIHash, f.botToken), "restore", "--before=2020-01-01"), "the oldest backup")
	if left, _ := os.ReadDir(f.data); len(left) != 1 {
		t.Errorf("failed restores have left %v in the data directory, want only its lock", left)
	}
}

// TestRebuild makes a library from the channel alone, and is killed halfway.
func TestRebuild(t *testing.T) {
	t.Parallel()
	f := newBackupFixture(t, 1, "")
	f.sendAndWait(10)
	f.inTelegram("POST", channelSkip, map[string]any{"last_id": 190}, nil) // the first request reads 10 of the following files
	f.sendAndWait(30)
	f.backUp()
	f.inTelegram("POST", channelPosts, map[string]any{"items": []any{
		map[string]any{"text": "no file"}, map[string]any{"media": map[string]any{"kind": "document", "file_name": "by hand.zip", "source": map[string]any{"seed": 1, "size": 1}}},
	}}, nil)
	const files = `SELECT telegram_id || ' ' || channel_message_id || ' ' || file_name FROM files JOIN users u ON u.id = user_id WHERE folder_id IS NULL ORDER BY channel_message_id`
	before := f.rows(files)
	f.node.kill()
	for _, end := range []string{"", "-wal", "-shm"} {
		os.Remove(filepath.Join(f.data, config.DefaultDatabase+end))
	}
	waiting := f.send(1)[0]
	waitHeld := f.holdCall("channels.getMessages", 3, false) // the first call asks for the bound of the ids
	p := startProcess(t, f.machine(), "rebuild")
	waitHeld()
	p.kill()
	wantText(t, f.run(0, "", "rebuild"), "back with their senders: 20\n", `"Recovered": 1`)
	wantText(t, f.run(0, "", "rebuild"), "back with their senders: 0\n", `"Recovered": 0`)
	if after := f.rows(files); !slices.Equal(after, before) {
		t.Errorf("the library has the files %q, want %q", after, before)
	}
	f.serve()
	f.waitStored(waiting)
	if got := f.rows(`SELECT id FROM files`); len(got) != len(f.sent)+1 {
		t.Errorf("the library has %d files, want %d", len(got), len(f.sent)+1)
	}
}

// TestNewBot checks which bots a library accepts, and that people are asked to start the new one.
func TestNewBot(t *testing.T) {
	t.Parallel()
	f := newBackupFixture(t, 1, "")
	f.sendAndWait(5)
	admin, oldToken := f.people[0], f.botToken
	startBot := func() string {
		var me struct {
			Bot string `json:"start_bot"`
		}
		f.call(admin, "GET", "/api/auth/me", nil, &me)
		return me.Bot
	}
	if bot := startBot(); bot != "" {
		t.Errorf("the person must start @%s, although the bot is the same", bot)
	}
	useToken := func(token string) {
		f.node.kill()
		f.must(config.Save(filepath.Join(f.data, config.SavedFile), map[string]string{"TELEGRAM_BOT_TOKEN": token}))
	}
	f.replaceBot()
	useToken(f.botToken)
	role := fmt.Sprintf("/bots/%d", admin.bot)
	f.inTelegram("PATCH", role, map[string]any{"channel_role": "member"}, nil)
	wantText(t, f.run(1, "", "serve"), "is not an administrator of the storage channel")
	f.inTelegram("PATCH", role, map[string]any{"channel_role": "admin", "rights": []string{"post"}}, nil)
	wantText(t, f.run(1, "", "serve"), "may not edit or delete messages")
	f.inTelegram("PATCH", role, map[string]any{"rights": []string{"post", "edit", "delete"}}, nil)
	wantText(t, f.run(0, "", "doctor"), "replaces it for good")
	f.serve()
	if bot := startBot(); !strings.HasPrefix(bot, "new") {
		t.Errorf("the person must start @%s, want the new bot", bot)
	}
	f.people = f.people[:1]
	f.sendAndWait(10) // these messages have the same ids as those to the old bot
	if bot, files := startBot(), f.rows(`SELECT id FROM files`); bot != "" || len(files) != 15 {
		t.Errorf("the library has %d files, want 15; the person must start %q, want no bot", len(files), bot)
	}
	useToken(oldToken)
	wantText(t, f.run(1, "", "serve"), "which has replaced")
}
