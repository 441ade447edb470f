package main

import (
	"bytes"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/server"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

type backupView struct {
	Key         string `json:"recovery_key"`
	Busy        bool
	ChangingKey bool `json:"changing_key"`
	Problem     string
	Secrets     []string
}

// waitBackupView waits until the state of the backups fits.
func (f *backupFixture) waitBackupView(what string, fits func(backupView) bool) (state backupView) {
	f.t.Helper()
	wait.Until(f.t, what, func() bool {
		state = backupView{}
		f.call(f.people[0], "GET", "/api/admin/backup", nil, &state)
		return fits(state)
	})
	return state
}

// wantAlarm waits until the log and the status have a text.
func (f *backupFixture) wantAlarm(text string) {
	f.t.Helper()
	wait.Until(f.t, "the log has the alarm: "+text, func() bool { return strings.Contains(f.node.log(), text) })
	wait.Until(f.t, "the status has the alarm", func() bool {
		var s server.Status
		f.must(callJSON(f.t.Context(), "GET", fmt.Sprintf("http://127.0.0.1:%d/status", f.port+1), "", nil, &s))
		return strings.Contains(fmt.Sprint(s.Nodes[0].Alarms), text)
	})
}

// wantCommandLine fails unless a command prints a text and ends with this exit code.
func (f *backupFixture) wantCommandLine(command string, status int, text string) {
	f.t.Helper()
	p := startProcess(f.t, f.machine(), command)
	wait.Until(f.t, command+" prints: "+text, func() bool { return len(p.lines) > 0 && bytes.Contains(<-p.lines, []byte(text)) })
	if got := p.waitExit(); got != status {
		f.t.Errorf("%s ended with exit code %d, want %d", command, got, status)
	}
}

func (f *backupFixture) copyPosts() []channelPost {
	return slices.DeleteFunc(f.posts(), func(p channelPost) bool { return !strings.HasPrefix(p.Text, "TelePlay backup.") })
}

// TestChangeRecoveryKey changes the key in the API, with a crash, and then with the command, when the posts are too old to
// be deleted.
func TestChangeRecoveryKey(t *testing.T) {
	t.Parallel()
	f := newBackupFixture(t, 1, "")
	f.sendAndWait(3)
	f.backUp()
	f.backUp()
	saved, admin := f.contents(), f.people[0]
	oldFile, oldKey := filepath.Join(t.TempDir(), "old.backup"), f.key
	f.run(0, "", "backup", oldFile)
	wantText(t, f.run(1, "yes\n", "recovery-key", "--change"), "in the web app under Settings")

	var next backupView
	f.call(admin, "GET", "/api/admin/backup/new-key", nil, &next)
	if want := []string{"TELEGRAM_API_HASH", "TELEGRAM_BOT_TOKEN", "JWT_SECRET", "TELEGRAM_HELPER_BOT_TOKENS"}; !slices.Equal(next.Secrets, want) {
		t.Errorf("the secrets in the backup are %v, want %v", next.Secrets, want)
	}
	f.must(f.people[1].login(t.Context()))
	if f.people[1].api(t.Context(), "PUT", "/api/admin/backup/key", map[string]any{"recovery_key": next.Key}, nil) == nil {
		t.Fatal("a person who is no administrator has changed the key")
	}
	waitHeld := f.holdCall("channels.deleteMessages", 1, false)
	f.call(admin, "PUT", "/api/admin/backup/key", map[string]any{"recovery_key": next.Key}, nil)
	waitHeld()
	f.node.kill()
	f.serve()
	f.waitBackupView("the change is complete", func(s backupView) bool { return !s.ChangingKey && s.Key == next.Key })
	f.demoClient = *admin
	f.waitForBot("these secrets: " + strings.Join(next.Secrets, ", "))
	before := f.copyPosts()
	if len(before) != 1 || strings.Contains(f.node.log(), next.Key) {
		t.Fatalf("the channel has the backups %v, want one; or the key is in the log", before)
	}

	f.node.kill()
	f.inTelegram("PUT", "/clock", map[string]any{"skew": "49h"}, nil)
	wantText(t, f.run(2, "no\n", "recovery-key", "--change"), "nothing was changed")
	f.key = strings.TrimSpace(f.run(0, "yes\n", "recovery-key", "--change"))
	if after := f.copyPosts(); len(after) != 1 || after[0].ID == before[0].ID ||
		!slices.ContainsFunc(f.posts(), func(p channelPost) bool { return p.ID == before[0].ID && p.Media.Size < 100 }) {
		t.Errorf("the channel has the backups %v, want a new one, and a tiny file in post %d", after, before[0].ID)
	}
	f.data = t.TempDir()
	wantText(t, f.run(1, fmt.Sprintf("%s\n%d\n%s\n%s\n", next.Key, f.tg.APIID, f.tg.APIHash, f.botToken), "restore"), "no whole backup")
	f.restoreOnNewMachine()
	f.checkHas(saved)
	wantText(t, f.run(0, oldKey+"\ny\n", "restore", oldFile), "The newer recovery key of that library opens this file")
}

// TestRestoreDoesNotPost restores without the pinned post, while Telegram refuses new posts.
func TestRestoreDoesNotPost(t *testing.T) {
	t.Parallel()
	f := newBackupFixture(t, 1, "")
	f.sendAndWait(1)
	f.backUp()
	f.node.kill()
	saved := f.contents()
	f.deletePost(slices.DeleteFunc(f.posts(), func(p channelPost) bool { return !p.Pinned })[0].ID)
	f.inTelegram("POST", channelSkip, map[string]any{"last_id": 1900}, nil)
	f.failCalls("messages.sendMessage", 420, "FLOOD_WAIT_600")
	f.restoreOnNewMachine()
	f.checkHas(saved)
	var log struct{ Calls []struct{} }
	if f.inTelegram("GET", "/calls?method=channels.getMessages", nil, &log); len(log.Calls) > 32 {
		t.Errorf("reading 1,900 ids twice has taken %d requests, want 20 and a few for the list", len(log.Calls))
	}
}

// failCalls lets each call of a method fail.
func (f *backupFixture) failCalls(method string, code int, message string) {
	f.inTelegram("POST", "/faults", map[string]any{"method": method, "count": 0, "do": map[string]any{"error": map[string]any{"code": code, "message": message}}}, nil)
}

func TestBackupAlarmNamesItsCause(t *testing.T) {
	t.Parallel()
	f := newBackupFixture(t, 1, "")
	f.failCalls("channels.getFullChannel", 420, "FLOOD_WAIT_600")
	f.backUp()
	for _, c := range []struct {
		code           int
		message, cause string
	}{{403, "CHAT_WRITE_FORBIDDEN", "lacks the rights"}, {420, "FLOOD_WAIT_600", "a wait of 10m0s"}} {
		f.inTelegram("DELETE", "/faults", nil, nil)
		f.failCalls("messages.sendMedia", c.code, c.message)
		f.call(f.people[0], "POST", "/api/admin/backup", nil, nil)
		state := f.waitBackupView("the backup has failed", func(s backupView) bool { return !s.Busy })
		if !strings.Contains(state.Problem, c.cause) || strings.Contains(state.Problem, "DATA_DIR") {
			t.Fatalf("after %s the problem is %q", c.message, state.Problem)
		}
		if c.code == 403 {
			f.wantAlarm(c.cause)
		}
	}
}

func TestBackupOnAFullDisk(t *testing.T) {
	t.Parallel()
	disk := mountSmallDisk(t, "16m")
	f := newBackupFixture(t, 1, "")
	f.node.kill()
	f.must(os.CopyFS(disk, os.DirFS(f.data)))
	f.data = disk
	f.serve()
	f.backUp()
	fillDisk(t, disk)
	f.call(f.people[0], "POST", "/api/admin/backup", nil, nil)
	wantText(t, f.waitBackupView("the backup has failed", func(s backupView) bool { return !s.Busy }).Problem, "The disk of DATA_DIR is full")
}

func TestFullChannel(t *testing.T) {
	t.Parallel()
	f := newBackupFixture(t, 1, "")
	f.people = f.people[:1]
	f.inTelegram("POST", channelSkip, map[string]any{"last_id": 499_999}, nil)
	f.sendAndWait(1)
	f.backUp()
	f.wantAlarm("has reached post 500000")
	f.inTelegram("POST", channelSkip, map[string]any{"last_id": 799_999}, nil)
	f.sendAndWait(1)
	size := f.send(1)[0]
	f.demoClient = *f.people[0]
	f.waitForBot("Not saved. The storage channel is full")
	if status := f.upload("a.txt", make([]byte, 2<<20)); status != http.StatusForbidden || f.tg.copies(t)[size] != 0 {
		t.Errorf("an upload gets status %d, or the channel has the refused file", status)
	}
	f.backUp()
}

// TestNewLibraryInAnOldChannel starts a node with its old settings, but without its database.
func TestNewLibraryInAnOldChannel(t *testing.T) {
	t.Parallel()
	const text = "has backups of another library"
	f := newBackupFixture(t, 1, "")
	f.sendAndWait(1)
	f.backUp()
	saved, oldKey := f.contents(), f.key
	f.node.kill()
	f.wantCommandLine("doctor", 0, "No problems found")
	f.deleteDatabase()
	f.wantCommandLine("doctor", 1, text)
	f.serve()
	f.wantAlarm(text)
	f.must(f.people[0].login(t.Context()))
	f.demoClient = *f.people[0]
	f.waitForBot(text)
	f.wantCommandLine("doctor", 1, text)
	f.key = strings.TrimSpace(f.run(0, "", "recovery-key"))
	f.backUp()
	f.node.kill()
	f.wantCommandLine("doctor", 1, text)
	f.key = oldKey
	f.restoreOnNewMachine()
	f.checkHas(saved)
}

func (f *backupFixture) deleteDatabase() {
	for _, end := range []string{"", "-wal", "-shm"} {
		os.Remove(filepath.Join(f.data, config.DefaultDatabase+end))
	}
}
