package backups_test

import (
	"fmt"
	"net/http"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// otherKey returns a key with another secret, and with a channel whose id differs by this number.
func otherKey(f *proctest.BackupFixture, channel int64) string {
	key, err := backup.ParseKey(f.Key)
	f.Must(err)
	key.Secret[0]++
	key.Channel += channel
	return key.String()
}

// logInBySetupLink returns the Telegram id of the person whom the link of a finished set-up logs in.
func logInBySetupLink(f *proctest.BackupFixture, s *proctest.SetupTerminal) int64 {
	f.T.Helper()
	var login struct {
		User struct {
			TelegramID int64 `json:"telegram_id"`
		}
	}
	key := regexp.MustCompile(`#k=(\w+)`).FindStringSubmatch(s.Printed)[1]
	f.Must(httpcall.JSON(f.T.Context(), http.MethodPost, f.URL+"/api/auth/web-link", "", map[string]any{"key": key}, &login))
	return login.User.TelegramID
}

// TestSetupRestoresWithNewBot has lost the machine, the bot and the pinned post. The library has two administrators.
func TestSetupRestoresWithNewBot(t *testing.T) {
	t.Parallel()
	f := proctest.NewBackupFixture(t, 1, "")
	f.Node.Kill()
	f.Must(config.Save(filepath.Join(f.Data, config.SavedFile), map[string]string{"ADMIN_USERS": fmt.Sprintf("%d,%d", f.People[0].User, f.People[1].User)}))
	f.Serve()
	f.SendAndWait(12)
	link := f.Organize(2)
	f.BackUp()
	saved := f.Contents()
	before, _, _ := config.Read(f.Machine(), ".")
	f.Node.Kill()
	f.DeletePost(slices.DeleteFunc(f.Posts(), func(p proctest.ChannelPost) bool { return !p.Pinned })[0].ID)
	f.ReplaceBot()
	role := fmt.Sprintf("/bots/%d", f.People[0].Bot)
	f.InTelegram("PATCH", role, map[string]any{"channel_role": "none"}, nil)
	f.Data = t.TempDir()

	s := proctest.StartSetup(t, f.Machine())
	s.Want("forbid using bots as cloud storage")
	s.Answer(fmt.Sprintf("%d\n%s\n%s", f.Telegram.APIID, f.Telegram.APIHash, f.BotToken), `Or type "restore" for: I have a recovery key`)
	missed := f.Send(1)[0]
	s.Answer("restore\n"+f.Key[6:]+"-"+f.Key[:5], "has a typing mistake")
	s.Answer(f.Key, "an administrator of that channel")
	f.InTelegram("PATCH", role, map[string]any{"channel_role": "admin", "rights": []string{"post", "edit", "delete"}}, nil)
	s.Answer(otherKey(f, 0), "no whole backup for this recovery key")
	s.Answer(f.Key, "Type 2 for: User 2")
	s.Answer("2", "the helper bots of your library")
	s.Answer("", "Helper bots: @teleplay_helper1_bot")
	s.Answer("\n", "must press Start in @new")
	s.Answer("back", "cannot be undone")
	var inSetup, inAll struct{ Totals struct{ Logins int } }
	f.Telegram.GetJSON(t, "/stats", &inSetup)
	s.Answer("\ny", "/auth#k=")
	proctest.WaitNode(t, s.Process, f.Port)

	if id := logInBySetupLink(f, s); id != f.People[1].User {
		t.Errorf("the link logs in the person %d, want the chosen administrator %d", id, f.People[1].User)
	}
	f.CheckHas(saved)
	waitAnswered(f, missed)
	if f.Telegram.GetJSON(t, "/stats", &inAll); inAll != inSetup {
		t.Errorf("the node has logged bots in again (%v, then %v), although Telegram limits logins", inSetup, inAll)
	}
	var status int
	wait.Until(t, "the new bots have made their auth keys for downloads", func() bool {
		status = proctest.OpenURL(t, link+"?download=1").StatusCode
		return status != http.StatusGatewayTimeout
	})
	if status != http.StatusOK {
		t.Errorf("the public link returns HTTP status %d", status)
	}
	after, _, _ := config.Read(f.Machine(), ".")
	for _, name := range []string{"JWT_SECRET", "JWT_SECRET_PREVIOUS", "AUTH_USERS", "ADMIN_USERS", "WEB_BASE_URL", "TELEGRAM_HELPER_BOT_TOKENS"} {
		if after.Vars[name] != before.Vars[name] {
			t.Errorf("%s is %q, want %q", name, after.Vars[name], before.Vars[name])
		}
	}
	if strings.Contains(s.Printed+s.Log(), f.Key) {
		t.Error("the set-up has printed the recovery key")
	}
}

// TestSetupRestoresAfterNewLibrary first declines the offer to restore, and sends a file to the new library.
func TestSetupRestoresAfterNewLibrary(t *testing.T) {
	t.Parallel()
	f := proctest.NewBackupFixture(t, 1, "")
	f.SendAndWait(3)
	f.BackUp()
	saved, everybody := f.Contents(), f.People
	f.Node.Kill()
	f.Data, f.People = t.TempDir(), everybody[2:]
	missed := f.Send(1)[0]

	s := proctest.StartSetup(t, f.Machine())
	s.Answer(fmt.Sprintf("%d\n%s\n%s", f.Telegram.APIID, f.Telegram.APIHash, f.BotToken), "Waiting for the bot to be added")
	f.InTelegram("POST", proctest.ChannelPosts, map[string]any{"items": []any{map[string]any{"text": "hello"}}}, nil)
	s.Want("Type 1 for")
	s.Answer("1", "This channel has backups of a library")
	s.Answer(otherKey(f, 1), "a library in another channel")
	s.Answer("new", "Waiting for your message")
	f.People = everybody[:1]
	trial := f.Send(1)[0]
	s.Want("Type 1 for: User 1")
	s.Answer("1\n\n\n\ny", "/auth#k=")
	proctest.WaitNode(t, s.Process, f.Port)
	waitAnswered(f, trial)
	if files := f.Rows(`SELECT id FROM files`); len(files) != 1 {
		t.Errorf("the new library has %d files, want 1", len(files))
	}
	s.Kill()

	s = proctest.StartSetup(t, f.Machine())
	s.Answer("\n\n\nrestore\n"+f.Key+"\n-\n", "has a library with files (1), and the restore replaces it")
	s.Answer("", "The replaced library is kept in")
	s.Answer("\ny", "/auth#k=")
	proctest.WaitNode(t, s.Process, f.Port)
	if id := logInBySetupLink(f, s); id != everybody[0].User {
		t.Errorf("the link logs in the person %d, want the administrator %d", id, everybody[0].User)
	}
	f.CheckHas(saved)
	waitAnswered(f, missed) // its sender is in AUTH_USERS of the backup, but not of the new library
	waitAnswered(f, trial)
	if after, _, _ := config.Read(f.Machine(), "."); len(after.HelperTokens) != 0 {
		t.Error("the helper bot that the operator has removed is back")
	}
}
