package main

import (
	"fmt"
	"net/http"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/backup"
	"github.com/teleplay/teleplay/cmd/teleplay/setup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// otherKey returns a key with another secret, and with a channel whose id differs by this number.
func (f *backupFixture) otherKey(channel int64) string {
	key, err := backup.ParseKey(f.key)
	f.must(err)
	key.Secret[0]++
	key.Channel += channel
	return key.String()
}

// logInBySetupLink returns the Telegram id of the person whom the link of a finished set-up logs in.
func (f *backupFixture) logInBySetupLink(s *setupTerminal) int64 {
	f.t.Helper()
	var login struct {
		User struct {
			TelegramID int64 `json:"telegram_id"`
		}
	}
	key := regexp.MustCompile(`#k=(\w+)`).FindStringSubmatch(s.printed)[1]
	f.must(callJSON(f.t.Context(), http.MethodPost, f.url+"/api/auth/web-link", "", map[string]any{"key": key}, &login))
	return login.User.TelegramID
}

// TestSetupRestoresWithNewBot has lost the machine, the bot and the pinned post. The library has two administrators.
func TestSetupRestoresWithNewBot(t *testing.T) {
	t.Parallel()
	f := newBackupFixture(t, 1, "")
	f.node.kill()
	f.must(config.Save(filepath.Join(f.data, config.SavedFile), map[string]string{"ADMIN_USERS": fmt.Sprintf("%d,%d", f.people[0].user, f.people[1].user)}))
	f.serve()
	f.sendAndWait(12)
	link := f.organize(2)
	f.backUp()
	saved := f.contents()
	before, _, _ := config.Read(f.machine(), ".")
	f.node.kill()
	f.deletePost(slices.DeleteFunc(f.posts(), func(p channelPost) bool { return !p.Pinned })[0].ID)
	f.replaceBot()
	role := fmt.Sprintf("/bots/%d", f.people[0].bot)
	f.inTelegram("PATCH", role, map[string]any{"channel_role": "none"}, nil)
	f.data = t.TempDir()

	s := startSetup(t, f.machine())
	s.want("forbid using bots as cloud storage")
	s.answer(fmt.Sprintf("%d\n%s\n%s", f.tg.APIID, f.tg.APIHash, f.botToken), `Or type "restore" for: I have a recovery key`)
	missed := f.send(1)[0]
	s.answer("restore\n"+f.key[6:]+"-"+f.key[:5], "has a typing mistake")
	s.answer(f.key, "an administrator of that channel")
	f.inTelegram("PATCH", role, map[string]any{"channel_role": "admin", "rights": []string{"post", "edit", "delete"}}, nil)
	s.answer(f.otherKey(0), "no whole backup for this recovery key")
	s.answer(f.key, "Type 2 for: User 2")
	s.answer("2", "the helper bots of your library")
	s.answer("", "Helper bots: @teleplay_helper1_bot")
	s.answer("\n", "must press Start in @new")
	s.answer("back", "cannot be undone")
	var inSetup, inAll struct{ Totals struct{ Logins int } }
	f.tg.getJSON(t, "/stats", &inSetup)
	s.answer("\ny", "/auth#k=")
	waitNode(t, s.process, f.port)

	if id := f.logInBySetupLink(s); id != f.people[1].user {
		t.Errorf("the link logs in the person %d, want the chosen administrator %d", id, f.people[1].user)
	}
	f.checkHas(saved)
	f.waitAnswered(missed)
	if f.tg.getJSON(t, "/stats", &inAll); inAll != inSetup {
		t.Errorf("the node has logged bots in again (%v, then %v), although Telegram limits logins", inSetup, inAll)
	}
	var status int
	wait.Until(t, "the new bots have made their auth keys for downloads", func() bool {
		status = openURL(t, link+"?download=1").StatusCode
		return status != http.StatusGatewayTimeout
	})
	if status != http.StatusOK {
		t.Errorf("the public link returns HTTP status %d", status)
	}
	after, _, _ := config.Read(f.machine(), ".")
	for _, name := range []string{"JWT_SECRET", "JWT_SECRET_PREVIOUS", "AUTH_USERS", "ADMIN_USERS", "WEB_BASE_URL", "TELEGRAM_HELPER_BOT_TOKENS"} {
		if after.Vars[name] != before.Vars[name] {
			t.Errorf("%s is %q, want %q", name, after.Vars[name], before.Vars[name])
		}
	}
	if strings.Contains(s.printed+s.log(), f.key) {
		t.Error("the set-up has printed the recovery key")
	}
}

// TestSetupRestoresAfterNewLibrary first declines the offer to restore, and sends a file to the new library.
func TestSetupRestoresAfterNewLibrary(t *testing.T) {
	t.Parallel()
	f := newBackupFixture(t, 1, "")
	f.sendAndWait(3)
	f.backUp()
	saved, everybody := f.contents(), f.people
	f.node.kill()
	f.data, f.people = t.TempDir(), everybody[2:]
	missed := f.send(1)[0]

	s := startSetup(t, f.machine())
	s.answer(fmt.Sprintf("%d\n%s\n%s", f.tg.APIID, f.tg.APIHash, f.botToken), "Waiting for the bot to be added")
	f.inTelegram("POST", channelPosts, map[string]any{"items": []any{map[string]any{"text": "hello"}}}, nil)
	s.want("Type 1 for")
	s.answer("1", "This channel has backups of a library")
	s.answer(f.otherKey(1), "a library in another channel")
	s.answer("new", "Waiting for your message")
	f.people = everybody[:1]
	trial := f.send(1)[0]
	s.want("Type 1 for: User 1")
	s.answer("1\n\n\n\ny", "/auth#k=")
	waitNode(t, s.process, f.port)
	f.waitAnswered(trial)
	if files := f.rows(`SELECT id FROM files`); len(files) != 1 {
		t.Errorf("the new library has %d files, want 1", len(files))
	}
	s.kill()

	s = startSetup(t, f.machine())
	s.answer("\n\n\nrestore\n"+f.key+"\n-\n", "has a library with files (1), and the restore replaces it")
	s.answer("", "The replaced library is kept in")
	s.answer("\ny", "/auth#k=")
	waitNode(t, s.process, f.port)
	if id := f.logInBySetupLink(s); id != everybody[0].user {
		t.Errorf("the link logs in the person %d, want the administrator %d", id, everybody[0].user)
	}
	f.checkHas(saved)
	f.waitAnswered(missed) // its sender is in AUTH_USERS of the backup, but not of the new library
	f.waitAnswered(trial)
	if after, _, _ := config.Read(f.machine(), "."); len(after.HelperTokens) != 0 {
		t.Error("the helper bot that the operator has removed is back")
	}
}

func TestPeopleOfARestoredLibrary(t *testing.T) {
	for _, c := range []struct{ env, inBackup, chosen, want string }{
		{"", "1,3", "2", "[1 3]"}, // the operator has answered for a new library, and then gone back
		{"", "", "2", "[2]"},      // everybody could use the library, so it had no administrator
		{"AUTH_USERS=4", "1,3", "", "[4]"},
	} {
		dir := t.TempDir()
		s, _, _ := config.Read(strings.Fields(c.env), dir)
		fixed, _ := config.ReadOperatorVars(strings.Fields(c.env), dir)
		g, old := newGuide(s, fixed), config.Settings{Vars: map[string]string{"AUTH_USERS": c.inBackup}, ForFollowers: map[string]string{"AUTH_USERS": ""}}
		g.bot, g.restoring = &listeningBot{}, &guidedRestore{}
		if c.inBackup != "" {
			g.restoring.admins = []teleplay.Person{{ID: 1}}
		}
		if c.chosen != "" {
			if _, err := g.takeAccount(t.Context(), setup.Answer{Choice: c.chosen}); err != nil {
				t.Fatal(err)
			}
		}
		r := g.restoreSettings(backup.Key{})
		if err := r.addFromBackup(old.ForBackup()); err != nil || fmt.Sprint(r.settings.AuthUsers) != c.want {
			t.Errorf("with %+v the people are %v (error %v)", c, r.settings.AuthUsers, err)
		}
	}
}

func TestReadmeHasTheTerms(t *testing.T) {
	readme := strings.Join(strings.Fields(regexp.MustCompile(`\[|\]\(.*?\)`).ReplaceAllString(readRepoFile(t, "README.md"), "")), " ")
	if !strings.Contains(readme, termsWarning) {
		t.Errorf("README.md lacks the sentences of the set-up: %s", termsWarning)
	}
}
