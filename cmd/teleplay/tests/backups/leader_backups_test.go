package backups_test

import (
	"bytes"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/health"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// waitBackupView waits until the state of the backups fits.
func waitBackupView(f *proctest.BackupFixture, what string, fits func(proctest.BackupView) bool) (state proctest.BackupView) {
	f.T.Helper()
	wait.Until(f.T, what, func() bool {
		state = proctest.BackupView{}
		f.Call(f.People[0], "GET", "/api/admin/backup", nil, &state)
		return fits(state)
	})
	return state
}

// wantAlarm waits until the log and the status have a text.
func wantAlarm(f *proctest.BackupFixture, text string) {
	f.T.Helper()
	wait.Until(f.T, "the log has the alarm: "+text, func() bool { return strings.Contains(f.Node.Log(), text) })
	wait.Until(f.T, "the status has the alarm", func() bool {
		var s health.Status
		f.Must(httpcall.JSON(f.T.Context(), "GET", fmt.Sprintf("http://127.0.0.1:%d/status", f.Port+1), "", nil, &s))
		return strings.Contains(fmt.Sprint(s.Nodes[0].Alarms), text)
	})
}

// wantCommandLine fails unless a command prints a text and ends with this exit code.
func wantCommandLine(f *proctest.BackupFixture, command string, status int, text string) {
	f.T.Helper()
	p := proctest.StartProcess(f.T, f.Machine(), command)
	wait.Until(f.T, command+" prints: "+text, func() bool { return len(p.Lines) > 0 && bytes.Contains(<-p.Lines, []byte(text)) })
	if got := p.WaitExit(); got != status {
		f.T.Errorf("%s ended with exit code %d, want %d", command, got, status)
	}
}

func copyPosts(f *proctest.BackupFixture) []proctest.ChannelPost {
	return slices.DeleteFunc(f.Posts(), func(p proctest.ChannelPost) bool { return !strings.HasPrefix(p.Text, "TelePlay backup.") })
}

// TestChangeRecoveryKey changes the key in the API, with a crash, and then with the command, when the posts are too old to
// be deleted.
func TestChangeRecoveryKey(t *testing.T) {
	t.Parallel()
	f := proctest.NewBackupFixture(t, 1, "")
	f.SendAndWait(3)
	f.BackUp()
	f.BackUp()
	saved, admin := f.Contents(), f.People[0]
	oldFile, oldKey := filepath.Join(t.TempDir(), "old.backup"), f.Key
	f.Run(0, "", "backup", oldFile)
	proctest.WantText(t, f.Run(1, "yes\n", "recovery-key", "--change"), "in the web app under Settings")

	var next proctest.BackupView
	f.Call(admin, "GET", "/api/admin/backup/new-key", nil, &next)
	if want := []string{"TELEGRAM_API_HASH", "TELEGRAM_BOT_TOKEN", "JWT_SECRET", "TELEGRAM_HELPER_BOT_TOKENS"}; !slices.Equal(next.Secrets, want) {
		t.Errorf("the secrets in the backup are %v, want %v", next.Secrets, want)
	}
	f.Must(f.People[1].Login(t.Context()))
	if f.People[1].API(t.Context(), "PUT", "/api/admin/backup/key", map[string]any{"recovery_key": next.Key}, nil) == nil {
		t.Fatal("a person who is no administrator has changed the key")
	}
	waitHeld := f.HoldCall("channels.deleteMessages", 1, false)
	f.Call(admin, "PUT", "/api/admin/backup/key", map[string]any{"recovery_key": next.Key}, nil)
	waitHeld()
	f.Node.Kill()
	f.Serve()
	waitBackupView(f, "the change is complete", func(s proctest.BackupView) bool { return !s.ChangingKey && s.Key == next.Key })
	f.Client = *admin
	f.WaitForBot("these secrets: " + strings.Join(next.Secrets, ", "))
	before := copyPosts(f)
	if len(before) != 1 || strings.Contains(f.Node.Log(), next.Key) {
		t.Fatalf("the channel has the backups %v, want one; or the key is in the log", before)
	}

	f.Node.Kill()
	f.InTelegram("PUT", "/clock", map[string]any{"skew": "49h"}, nil)
	proctest.WantText(t, f.Run(2, "no\n", "recovery-key", "--change"), "nothing was changed")
	f.Key = strings.TrimSpace(f.Run(0, "yes\n", "recovery-key", "--change"))
	if after := copyPosts(f); len(after) != 1 || after[0].ID == before[0].ID ||
		!slices.ContainsFunc(f.Posts(), func(p proctest.ChannelPost) bool { return p.ID == before[0].ID && p.Media.Size < 100 }) {
		t.Errorf("the channel has the backups %v, want a new one, and a tiny file in post %d", after, before[0].ID)
	}
	f.Data = t.TempDir()
	proctest.WantText(t, f.Run(1, fmt.Sprintf("%s\n%d\n%s\n%s\n", next.Key, f.Telegram.APIID, f.Telegram.APIHash, f.BotToken), "restore"), "no whole backup")
	f.RestoreOnNewMachine()
	f.CheckHas(saved)
	proctest.WantText(t, f.Run(0, oldKey+"\ny\n", "restore", oldFile), "The newer recovery key of that library opens this file")
}

// TestRestoreDoesNotPost restores without the pinned post, while Telegram refuses new posts.
func TestRestoreDoesNotPost(t *testing.T) {
	t.Parallel()
	f := proctest.NewBackupFixture(t, 1, "")
	f.SendAndWait(1)
	f.BackUp()
	f.Node.Kill()
	saved := f.Contents()
	f.DeletePost(slices.DeleteFunc(f.Posts(), func(p proctest.ChannelPost) bool { return !p.Pinned })[0].ID)
	f.InTelegram("POST", proctest.ChannelSkip, map[string]any{"last_id": 1900}, nil)
	failCalls(f, "messages.sendMessage", 420, "FLOOD_WAIT_600")
	reads := func() int {
		var log struct{ Calls []struct{} }
		f.InTelegram("GET", "/calls?method=channels.getMessages", nil, &log)
		return len(log.Calls)
	}
	byTheOldNode := reads() // as many as it got to before it was killed
	f.RestoreOnNewMachine()
	f.CheckHas(saved)
	if n := reads() - byTheOldNode; n > 26 {
		t.Errorf("reading 1,900 ids twice has taken %d requests, want 20 and a few for the list", n)
	}
}

// failCalls lets each call of a method fail.
func failCalls(f *proctest.BackupFixture, method string, code int, message string) {
	f.InTelegram("POST", "/faults",
		map[string]any{"method": method, "count": 0, "do": map[string]any{"error": map[string]any{"code": code, "message": message}}}, nil)
}

func TestBackupAlarmNamesItsCause(t *testing.T) {
	t.Parallel()
	f := proctest.NewBackupFixture(t, 1, "")
	failCalls(f, "channels.getFullChannel", 420, "FLOOD_WAIT_600")
	f.BackUp()
	for _, c := range []struct {
		code           int
		message, cause string
	}{{403, "CHAT_WRITE_FORBIDDEN", "lacks the rights"}, {420, "FLOOD_WAIT_600", "a wait of 10m0s"}} {
		f.InTelegram("DELETE", "/faults", nil, nil)
		failCalls(f, "messages.sendMedia", c.code, c.message)
		f.Call(f.People[0], "POST", "/api/admin/backup", nil, nil)
		state := waitBackupView(f, "the backup has failed", func(s proctest.BackupView) bool { return !s.Busy })
		if !strings.Contains(state.Problem, c.cause) || strings.Contains(state.Problem, "DATA_DIR") {
			t.Fatalf("after %s the problem is %q", c.message, state.Problem)
		}
		if c.code == 403 {
			wantAlarm(f, c.cause)
		}
	}
}

func TestBackupOnAFullDisk(t *testing.T) {
	t.Parallel()
	disk := proctest.MountSmallDisk(t, "16m")
	f := proctest.NewBackupFixture(t, 1, "")
	f.Node.Kill()
	f.Must(os.CopyFS(disk, os.DirFS(f.Data)))
	f.Data = disk
	f.Serve()
	f.BackUp()
	proctest.FillDisk(t, disk)
	f.Call(f.People[0], "POST", "/api/admin/backup", nil, nil)
	proctest.WantText(t, waitBackupView(f, "the backup has failed", func(s proctest.BackupView) bool { return !s.Busy }).Problem,
		"The disk of DATA_DIR is full")
}

func TestFullChannel(t *testing.T) {
	t.Parallel()
	f := proctest.NewBackupFixture(t, 1, "")
	f.People = f.People[:1]
	f.InTelegram("POST", proctest.ChannelSkip, map[string]any{"last_id": 499_999}, nil)
	f.SendAndWait(1)
	f.BackUp()
	wantAlarm(f, "has reached post 500000")
	f.InTelegram("POST", proctest.ChannelSkip, map[string]any{"last_id": 799_999}, nil)
	f.SendAndWait(1)
	size := f.Send(1)[0]
	f.Client = *f.People[0]
	f.WaitForBot("Not saved. The storage channel is full")
	if status := f.Upload("a.txt", make([]byte, 2<<20)); status != http.StatusForbidden || f.Telegram.Copies(t)[size] != 0 {
		t.Errorf("an upload gets status %d, or the channel has the refused file", status)
	}
	f.BackUp()
}

// TestNewLibraryInAnOldChannel starts a node with its old settings, but without its database.
func TestNewLibraryInAnOldChannel(t *testing.T) {
	t.Parallel()
	const text = "has backups of another library"
	f := proctest.NewBackupFixture(t, 1, "")
	f.SendAndWait(1)
	f.BackUp()
	saved, oldKey := f.Contents(), f.Key
	f.Node.Kill()
	wantCommandLine(f, "doctor", 0, "No problems found")
	f.DeleteDatabase()
	wantCommandLine(f, "doctor", 1, text)
	f.Serve()
	wantAlarm(f, text)
	f.Must(f.People[0].Login(t.Context()))
	f.Client = *f.People[0]
	f.WaitForBot(text)
	wantCommandLine(f, "doctor", 1, text)
	f.Key = strings.TrimSpace(f.Run(0, "", "recovery-key"))
	f.BackUp()
	f.Node.Kill()
	wantCommandLine(f, "doctor", 1, text)
	f.Key = oldKey
	f.RestoreOnNewMachine()
	f.CheckHas(saved)
}
