package main

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/setup"
	"github.com/teleplay/teleplay/freeport"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/server"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

func writeTestFile(t *testing.T, path, text string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

// setupTerminal is a running "teleplay setup".
type setupTerminal struct {
	*process
	printed string // all output so far
}

func startSetup(t *testing.T, env []string) *setupTerminal {
	return &setupTerminal{process: startProcess(t, env, "setup")}
}

// want reads lines until one contains the text.
func (s *setupTerminal) want(text string) {
	s.t.Helper()
	defer func() {
		if s.t.Failed() {
			s.t.Log(s.printed)
		}
	}()
	wait.Until(s.t, "the set-up prints "+text, func() bool {
		for len(s.lines) > 0 {
			line := string(<-s.lines)
			if s.printed += line + "\n"; strings.Contains(line, text) {
				return true
			}
		}
		return false
	})
}

// answer types lines, and waits for a text.
func (s *setupTerminal) answer(lines, text string) {
	s.t.Helper()
	fmt.Fprintln(s.stdin.(io.Writer), lines)
	s.want(text)
}

// TestSetupInTerminal sets a node up with a channel that the bot was in before. Then it runs the set-up
// again on the same library. Only the second run knows the offer to add the channel's film.
func TestSetupInTerminal(t *testing.T) {
	t.Parallel()
	tg, dir, port := startTelegram(t, "--dcs=2", "--users=2"), t.TempDir(), freeport.For(t)
	env := []string{
		"TELEGRAM_DC_ADDR=" + tg.DCAddrs[0], "TELEGRAM_PUBLIC_KEY_FILE=" + tg.PublicKeyFile, "FFMPEG_PATH=off", "DATA_DIR=" + dir,
		"SERVER_HOST=127.0.0.1", fmt.Sprintf("SERVER_PORT=%d", port), fmt.Sprintf("PRIVATE_BIND=127.0.0.1:%d", freeport.For(t)), "CACHE_DISK_SIZE=0",
	}
	inTelegram := func(method, path string, body map[string]any) {
		t.Helper()
		if err := tg.control.do(t.Context(), method, path, body, nil); err != nil {
			t.Fatal(err)
		}
	}
	const channel = "/channels/1700000001"
	token, chat := tg.Bots[0].Token, fmt.Sprintf("/users/%d/chats/%d/messages", tg.Users[0].ID, tg.Bots[0].ID)
	writeTestFile(t, filepath.Join(dir, setupKeysFile), "from a set-up that was killed")

	s := startSetup(t, env)
	s.answer("my id\nhash", "The API id is a number")
	s.answer("1\nhash", "Step 2 of 7")
	s.answer("@teleplay_bot", "This is not the token of a bot")
	s.answer(token, "Waiting for the bot to be added")
	inTelegram("PATCH", channel, map[string]any{"username": "films", "auto_delete": "24h"})
	film := map[string]any{"kind": "video", "file_name": "Dust.2014.mp4", "source": map[string]any{"seed": 1, "size": 9}}
	inTelegram("POST", channel+"/messages", map[string]any{"items": []any{map[string]any{"text": "hello"}, map[string]any{"media": film}}})
	s.want("Type 1 for")
	s.answer("1", "This channel is public")
	inTelegram("PATCH", channel, map[string]any{"username": nil})
	s.answer("1", "Turn off Auto-Delete")
	inTelegram("PATCH", channel, map[string]any{"auto_delete": nil})
	s.answer("1", "Waiting for your message")
	inTelegram("POST", fmt.Sprintf("/users/%d/chats/%d/messages", tg.Users[1].ID, tg.Bots[0].ID), map[string]any{"text": "/start"})
	s.want("Type 1 for: User 2 (@user2")
	inTelegram("POST", chat, map[string]any{"text": "/start " + regexp.MustCompile(`\?start=(\w+)`).FindStringSubmatch(s.printed)[1]})
	s.want("Type 2 for: User 1 (@user1")
	s.answer("1", "This is not in the list") // the sender who has used the link replaces all others
	s.answer("1\n"+token, "has the token of your main bot")
	s.answer("\n\n\ny", "/auth#k=")
	waitNode(t, s.process, port)
	url, key := fmt.Sprintf("http://127.0.0.1:%d", port), regexp.MustCompile(`#k=(\w+)`).FindStringSubmatch(s.printed)[1]
	if err := callJSON(t.Context(), http.MethodPost, url+"/api/auth/web-link", "", map[string]any{"key": key, "peek": true}, nil); err != nil {
		t.Fatalf("the login link does not work: %v", err)
	}
	for _, want := range []string{"wants to join", "Hello"} { // the bot answers the messages from the time of the set-up
		wait.Until(t, "the bot says "+want, func() bool {
			var seen struct{ Messages []struct{ Text string } }
			tg.getJSON(t, strings.TrimSuffix(chat, "/messages")+"?after_rev=0", &seen)
			return strings.Contains(fmt.Sprint(seen), want)
		})
	}
	var stats struct{ Totals struct{ Logins int } }
	if tg.getJSON(t, "/stats", &stats); stats.Totals.Logins != 1 {
		t.Errorf("the bot has logged in %d times, want once, because Telegram limits logins", stats.Totals.Logins)
	}
	for _, command := range findAll(t, `(?m)^    teleplay (.*?)(?: +#.*)?$`, readRepoFile(t, "docs/INSTALL.md"), 4) {
		refusal := map[string]string{"serve": "another process uses the data directory", "setup": "a node is running"}[command]
		p := startProcess(t, env, strings.Fields(command)...)
		if status := p.waitExit(); (status == 0) != (refusal == "") || !strings.Contains(p.log(), refusal) {
			t.Errorf("beside the running node, the command teleplay %s of INSTALL.md ended with %d: %s", command, status, p.log())
		}
	}
	s.kill()

	// While the library is empty, a wrong channel can be replaced. A wrong token is noticed, although the
	// bot is logged in.
	file := filepath.Join(dir, config.SavedFile)
	before, _, _ := config.Read(env, t.TempDir())
	if err := config.Save(file, map[string]string{"TELEGRAM_STORAGE_CHANNEL_ID": "-1001700000002"}); err != nil {
		t.Fatal(err)
	}
	s = startSetup(t, env)
	s.answer("\n\n"+token+"x", "does not know its token")
	s.answer("", "Type 1 for: The present channel (-1001700000002)")
	s.answer("1", "is not in the storage channel")
	inTelegram("PATCH", fmt.Sprintf("/bots/%d", tg.Bots[0].ID), map[string]any{"rights": []string{"post"}})
	inTelegram("PATCH", fmt.Sprintf("/bots/%d", tg.Bots[0].ID), map[string]any{"rights": nil})
	s.want("Type 2 for")
	s.answer("2\n1\n\n", `Or type "add" for: Add the 1 file of this channel`)
	inTelegram("PATCH", channel, map[string]any{"protected": true})
	s.answer("add", "forbids saving its content")
	inTelegram("PATCH", channel, map[string]any{"protected": false})
	s.answer("add", "The files of the channel appear when the node runs")
	s.answer("n", "Start the service")
	after, _, problems := config.Read(env, t.TempDir())
	if s.waitExit() != 0 || len(problems) > 0 || int64(after.Channel) != tg.ChannelID || after.JWTSecret != before.JWTSecret || fmt.Sprint(after.AuthUsers) != fmt.Sprint([]int64{tg.Users[0].ID}) {
		t.Errorf("after the second set-up the channel is %d and the users are %v, or the secret has changed; problems %q\n%s", after.Channel, after.AuthUsers, problems, s.log())
	}

	waitNode(t, startProcess(t, env, "serve"), port)
	var login struct {
		Token string `json:"access_token"`
	}
	key = regexp.MustCompile(`#k=(\w+)`).FindStringSubmatch(s.printed)[1]
	if err := callJSON(t.Context(), http.MethodPost, url+"/api/auth/web-link", "", map[string]any{"key": key}, &login); err != nil {
		t.Fatal(err)
	}
	wait.Until(t, "the node has added the film", func() bool {
		var list struct{ Channels []struct{ Files int } }
		err := callJSON(t.Context(), http.MethodGet, url+"/api/channels", login.Token, nil, &list)
		return err == nil && len(list.Channels) == 1 && list.Channels[0].Files == 1
	})
}

func TestSetupWithoutInputSavesNothing(t *testing.T) {
	dir := t.TempDir()
	env := []string{"DATA_DIR=" + dir, "SERVER_HOST=127.0.0.1", fmt.Sprintf("SERVER_PORT=%d", freeport.For(t))}
	if status, _, stderr := runCommand(t, env, "setup"); status != 1 || !strings.Contains(stderr, "no setting was changed") || exists(filepath.Join(dir, config.SavedFile)) {
		t.Errorf("the set-up without input ended with %d: %s", status, stderr)
	}
	for name, value := range map[string]string{"TELEGRAM_API_ID": "1", "CLUSTER_SECRET": testClusterSecret} {
		if status, _, stderr := runCommand(t, append(env, name+"="+value), "setup"); status != 2 || !strings.Contains(stderr, name) {
			t.Errorf("the set-up with %s in the environment ended with %d: %s", name, status, stderr)
		}
	}
	if os.Geteuid() == 0 && os.Chown(dir, 65534, 65534) == nil {
		if status, _, stderr := runCommand(t, env, "setup"); status != 1 || !strings.Contains(stderr, "sudo -u '#65534'") {
			t.Errorf("root's set-up in the directory of another user ended with %d: %s", status, stderr)
		}
	}
}

func TestSetupAddressBehindHTTPS(t *testing.T) {
	s, _, _ := config.Read(nil, t.TempDir())
	for typed, want := range map[string]string{
		" films.test/ ":         "Address: https://films.test",
		"HTTPS://Films.test":    "Address: https://Films.test",
		"http://films.test":     "Use https://films.test",
		"https://films.test/tv": "not an address without a path",
		"":                      "not an address without a path",
	} {
		result, err := newGuide(s, nil).takeAddress(t.Context(), setup.Answer{Origin: "https://films.test", Values: map[string]string{"address": typed}})
		if got := fmt.Sprint(result, err); !strings.Contains(got, want) {
			t.Errorf("the address %q gave %q, want %q", typed, got, want)
		}
	}
}

func TestSetupAdministrator(t *testing.T) {
	for _, c := range []struct{ env, saved, want string }{
		{"", "", "[2]"}, {"", "1,3", "[2 3]"}, {"", "1,2", "[2 1]"}, {"ADMIN_USERS=1,2", "", "[2 1]"}, {"AUTH_USERS=2,1", "", "[2 1]"},
		{"AUTH_USERS=1,2", "", "Put 2 first"}, {"AUTH_USERS=1", "", "Put 2 first"}, {"ADMIN_USERS=1", "", "Add 2 there"},
	} {
		dir := t.TempDir()
		writeTestFile(t, filepath.Join(dir, "data", config.SavedFile), "AUTH_USERS="+c.saved)
		s, _, _ := config.Read(strings.Fields(c.env), dir)
		fixed, _ := config.ReadOperatorVars(strings.Fields(c.env), dir)
		g := newGuide(s, fixed)
		g.bot = &listeningBot{}
		_, err := g.takeAccount(t.Context(), setup.Answer{Choice: "2"})
		if got := fmt.Sprint(g.settings.AuthUsers, err); !strings.Contains(got, c.want) {
			t.Errorf("with %+v, choosing the user 2 gave %s", c, got)
		}
	}
}

// channelListener is a listener that accepts the connections in a channel until the channel is closed.
type channelListener chan net.Conn

func (l channelListener) Accept() (net.Conn, error) {
	if c, ok := <-l; ok {
		return c, nil
	}
	return nil, net.ErrClosed
}
func (l channelListener) Close() error   { close(l); return nil }
func (l channelListener) Addr() net.Addr { return &net.TCPAddr{} }

// The set-up must not wait forever for the body of a request, but a step may take longer than that wait.
func TestSetupServerTimeLimits(t *testing.T) {
	for body, want := range map[string]string{"{": "no body", "{}": "tested"} {
		synctest.Test(t, func(t *testing.T) {
			server := newSetupServer(t.Context(), http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if _, err := io.ReadAll(r.Body); err != nil {
					fmt.Fprint(w, "no body")
					return
				}
				select {
				case <-time.After(server.LoginTimeout):
					fmt.Fprint(w, "tested")
				case <-r.Context().Done():
				}
			}))
			client, accepted := net.Pipe()
			ln := make(channelListener, 1)
			ln <- accepted
			go server.Serve(ln)
			defer server.Close()
			defer client.Close()
			client.SetDeadline(time.Now().Add(time.Minute))
			fmt.Fprint(client, "POST / HTTP/1.1\r\nHost: x\r\nConnection: close\r\nContent-Length: 2\r\n\r\n"+body)
			if got, err := io.ReadAll(client); !strings.HasSuffix(string(got), want) {
				t.Errorf("the body %s got the response %q (%v), want %q", body, got, err, want)
			}
		})
	}
}
