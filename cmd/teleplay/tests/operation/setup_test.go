package operation_test

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/guide"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestSetupInTerminal sets a node up with a channel that the bot was in before. Then it runs the set-up
// again on the same library. Only the second run knows the offer to add the channel's film.
func TestSetupInTerminal(t *testing.T) {
	t.Parallel()
	tg, dir, port := proctest.StartTelegram(t, "--dcs=2", "--users=2"), t.TempDir(), freeport.For(t)
	env := []string{
		"TELEGRAM_DC_ADDR=" + tg.DCAddrs[0], "TELEGRAM_PUBLIC_KEY_FILE=" + tg.PublicKeyFile, "FFMPEG_PATH=off", "DATA_DIR=" + dir,
		"SERVER_HOST=127.0.0.1", fmt.Sprintf("SERVER_PORT=%d", port), fmt.Sprintf("PRIVATE_BIND=127.0.0.1:%d", freeport.For(t)), "CACHE_DISK_SIZE=0",
	}
	inTelegram := func(method, path string, body map[string]any) {
		t.Helper()
		if err := tg.Control.Do(t.Context(), method, path, body, nil); err != nil {
			t.Fatal(err)
		}
	}
	const channel = "/channels/1700000001"
	token, chat := tg.Bots[0].Token, fmt.Sprintf("/users/%d/chats/%d/messages", tg.Users[0].ID, tg.Bots[0].ID)
	check.OK(t, os.WriteFile(filepath.Join(dir, guide.KeysFile), []byte("from a set-up that was killed"), 0o600))

	s := proctest.StartSetup(t, env)
	s.Answer("my id\nhash", "The API id is a number")
	s.Answer("1\nhash", "Step 2 of 7")
	s.Answer("@teleplay_bot", "This is not the token of a bot")
	s.Answer(token, "Waiting for the bot to be added")
	inTelegram("PATCH", channel, map[string]any{"username": "films", "auto_delete": "24h"})
	film := map[string]any{"kind": "video", "file_name": "Dust.2014.mp4", "source": map[string]any{"seed": 1, "size": 9}}
	inTelegram("POST", channel+"/messages", map[string]any{"items": []any{map[string]any{"text": "hello"}, map[string]any{"media": film}}})
	s.Want("Type 1 for")
	s.Answer("1", "This channel is public")
	inTelegram("PATCH", channel, map[string]any{"username": nil})
	s.Answer("1", "Turn off Auto-Delete")
	inTelegram("PATCH", channel, map[string]any{"auto_delete": nil})
	s.Answer("1", "Waiting for your message")
	inTelegram("POST", fmt.Sprintf("/users/%d/chats/%d/messages", tg.Users[1].ID, tg.Bots[0].ID), map[string]any{"text": "/start"})
	s.Want("Type 1 for: User 2 (@user2")
	inTelegram("POST", chat, map[string]any{"text": "/start " + regexp.MustCompile(`\?start=(\w+)`).FindStringSubmatch(s.Printed)[1]})
	s.Want("Type 2 for: User 1 (@user1")
	s.Answer("1", "This is not in the list") // the sender who has used the link replaces all others
	s.Answer("1\n"+token, "has the token of your main bot")
	s.Answer("\n\n\ny", "/auth#k=")
	proctest.WaitNode(t, s.Process, port)
	url, key := fmt.Sprintf("http://127.0.0.1:%d", port), regexp.MustCompile(`#k=(\w+)`).FindStringSubmatch(s.Printed)[1]
	if err := httpcall.JSON(t.Context(), http.MethodPost, url+"/api/auth/web-link", "", map[string]any{"key": key, "peek": true}, nil); err != nil {
		t.Fatalf("the login link does not work: %v", err)
	}
	for _, want := range []string{"wants to join", "Hello"} { // the bot answers the messages from the time of the set-up
		wait.Until(t, "the bot says "+want, func() bool {
			var seen struct{ Messages []struct{ Text string } }
			tg.GetJSON(t, strings.TrimSuffix(chat, "/messages")+"?after_rev=0", &seen)
			return strings.Contains(fmt.Sprint(seen), want)
		})
	}
	var stats struct{ Totals struct{ Logins int } }
	if tg.GetJSON(t, "/stats", &stats); stats.Totals.Logins != 1 {
		t.Errorf("the bot has logged in %d times, want once, because Telegram limits logins", stats.Totals.Logins)
	}
	for _, command := range proctest.FindAll(t, `(?m)^    teleplay (.*?)(?: +#.*)?$`, proctest.ReadRepoFile(t, "docs/INSTALL.md"), 4) {
		refusal := map[string]string{"serve": "another process uses the data directory", "setup": "a node is running"}[command]
		p := proctest.StartProcess(t, env, strings.Fields(command)...)
		if status := p.WaitExit(); (status == 0) != (refusal == "") || !strings.Contains(p.Log(), refusal) {
			t.Errorf("beside the running node, the command teleplay %s of INSTALL.md ended with %d: %s", command, status, p.Log())
		}
	}
	s.Kill()

	// While the library is empty, a wrong channel can be replaced. A wrong token is noticed, although the
	// bot is logged in.
	file := filepath.Join(dir, config.SavedFile)
	before, _, _ := config.Read(env, t.TempDir())
	if err := config.Save(file, map[string]string{"TELEGRAM_STORAGE_CHANNEL_ID": "-1001700000002"}); err != nil {
		t.Fatal(err)
	}
	s = proctest.StartSetup(t, env)
	s.Answer("\n\n"+token+"x", "does not know its token")
	s.Answer("", "Type 1 for: The present channel (-1001700000002)")
	s.Answer("1", "is not in the storage channel")
	inTelegram("PATCH", fmt.Sprintf("/bots/%d", tg.Bots[0].ID), map[string]any{"rights": []string{"post"}})
	inTelegram("PATCH", fmt.Sprintf("/bots/%d", tg.Bots[0].ID), map[string]any{"rights": nil})
	s.Want("Type 2 for")
	s.Answer("2\n1\n\n", `Or type "add" for: Add the 1 file of this channel`)
	inTelegram("PATCH", channel, map[string]any{"protected": true})
	s.Answer("add", "forbids saving its content")
	inTelegram("PATCH", channel, map[string]any{"protected": false})
	s.Answer("add", "The files of the channel appear when the node runs")
	s.Answer("n", "Start the service")
	after, _, problems := config.Read(env, t.TempDir())
	if s.WaitExit() != 0 || len(problems) > 0 || int64(after.Channel) != tg.ChannelID ||
		after.JWTSecret != before.JWTSecret || fmt.Sprint(after.AuthUsers) != fmt.Sprint([]int64{tg.Users[0].ID}) {
		t.Errorf("after the second set-up the channel is %d and the users are %v, or the secret has changed; problems %q\n%s",
			after.Channel, after.AuthUsers, problems, s.Log())
	}

	proctest.WaitNode(t, proctest.StartProcess(t, env, "serve"), port)
	var login struct {
		Token string `json:"access_token"`
	}
	key = regexp.MustCompile(`#k=(\w+)`).FindStringSubmatch(s.Printed)[1]
	if err := httpcall.JSON(t.Context(), http.MethodPost, url+"/api/auth/web-link", "", map[string]any{"key": key}, &login); err != nil {
		t.Fatal(err)
	}
	wait.Until(t, "the node has added the film", func() bool {
		var list struct{ Channels []struct{ Files int } }
		err := httpcall.JSON(t.Context(), http.MethodGet, url+"/api/channels", login.Token, nil, &list)
		return err == nil && len(list.Channels) == 1 && list.Channels[0].Files == 1
	})
}

func TestSetupWithoutInputSavesNothing(t *testing.T) {
	dir := t.TempDir()
	env := []string{"DATA_DIR=" + dir, "SERVER_HOST=127.0.0.1", fmt.Sprintf("SERVER_PORT=%d", freeport.For(t))}
	if status, _, stderr := proctest.RunCommand(t, env, "setup"); status != 1 ||
		!strings.Contains(stderr, "no setting was changed") || exists(filepath.Join(dir, config.SavedFile)) {
		t.Errorf("the set-up without input ended with %d: %s", status, stderr)
	}
	for name, value := range map[string]string{"TELEGRAM_API_ID": "1", "CLUSTER_SECRET": proctest.ClusterSecret} {
		if status, _, stderr := proctest.RunCommand(t, append(env, name+"="+value), "setup"); status != 2 || !strings.Contains(stderr, name) {
			t.Errorf("the set-up with %s in the environment ended with %d: %s", name, status, stderr)
		}
	}
	if os.Geteuid() == 0 && os.Chown(dir, 65534, 65534) == nil {
		if status, _, stderr := proctest.RunCommand(t, env, "setup"); status != 1 || !strings.Contains(stderr, "sudo -u '#65534'") {
			t.Errorf("root's set-up in the directory of another user ended with %d: %s", status, stderr)
		}
	}
}
