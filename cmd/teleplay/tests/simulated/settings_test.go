package simulated_test

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/settings/setting"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

const (
	settingsPath = "/api/admin/settings"
	restartTime  = 10 * time.Second

	addressSetting, appsSetting, helpersSetting, sizeSetting = "WEB_BASE_URL", "JELLYFIN_APPS", "TELEGRAM_HELPER_BOT_TOKENS", "CACHE_DISK_SIZE"
)

// settingsPage is the Server page of an administrator at one node.
type settingsPage struct {
	*simulatedNode
	token string
}

// onSettingsPage starts a node whose environment has none of the page's settings.
func onSettingsPage(t *testing.T, test func(*testing.T, settingsPage)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		n := newSimulatedNode(t)
		token, _ := n.logIn(0)
		n.stop()
		n.env = []string{addressSetting + "=", appsSetting + "=", sizeSetting + "="}
		n.start()
		test(t, settingsPage{n, token})
	})
}

func (p settingsPage) rows(name string) []setting.Setting {
	p.t.Helper()
	var list struct{ Settings []setting.Setting }
	p.call(p.token, "GET", settingsPath, nil, &list)
	return slices.DeleteFunc(list.Settings, func(s setting.Setting) bool { return s.Name != name })
}

func (p settingsPage) change(c setting.Change) {
	p.t.Helper()
	p.call(p.token, "POST", settingsPath, c, nil)
	p.wait(restartTime)
}

func (p settingsPage) wantRefused(c setting.Change, why string) {
	p.t.Helper()
	if status, body := p.request(p.token, "POST", settingsPath, c); status/100 != 4 || !strings.Contains(string(body), why) {
		p.t.Fatalf("%+v: status %d, %s; want a refusal with %q", c, status, body, why)
	}
}

func (p settingsPage) wantApps(value string, state setting.State, problem string) {
	p.t.Helper()
	row := p.rows(appsSetting)[0]
	status, _ := p.request("", "GET", "/jellyfin/System/Info/Public", nil)
	check.Equal(p.t, []any{row.Value, status == 200, row.Last.State}, []any{value, value == "on", state})
	proctest.WantText(p.t, row.Last.Problem, problem)
}

// restartWithHook calls hook for each line of the node's log.
func (p settingsPage) restartWithHook(hook logHook) {
	p.stop()
	p.log = slog.New(slog.NewTextHandler(hook, &slog.HandlerOptions{Level: slog.LevelDebug}))
	p.start()
}

type logHook func(line string)

func (h logHook) Write(b []byte) (int, error) { h(string(b)); return len(b), nil }

var appsOn = setting.Change{Name: appsSetting, Value: "on"}

func TestSettingsChangeThroughAFollower(t *testing.T) {
	onSettingsPage(t, func(t *testing.T, leader settingsPage) {
		p := settingsPage{leader.addFollower(), leader.token}
		p.wait(joinTime)
		p.change(appsOn)
		p.wait(restartTime)
		leader.wantApps("on", setting.Done, "")
		p.wantApps("on", setting.Done, "")

		second := p.rows(sizeSetting)[1].Node
		p.wantRefused(setting.Change{Name: sizeSetting, Node: second, Value: "0"}, "A size of 0")
		p.wantRefused(setting.Change{Name: appsSetting, Node: second, Value: "off"}, "cannot be changed here")
		p.change(setting.Change{Name: sizeSetting, Node: second, Value: "65MiB"})
		row := p.rows(sizeSetting)[1]
		check.Equal(t, []any{row.NodeName, row.Value, row.Last.State}, []any{"127.0.0.2", "68157440", setting.Done})
		check.Equal(t, []string{leader.settings().Vars[sizeSetting], p.settings().Vars[sizeSetting]}, []string{"", "65MiB"})

		leader.change(setting.Change{Name: addressSetting, Value: "127.0.0.2:8000"})
		proctest.WantText(t, leader.loginLink(0), "http://127.0.0.2:8000/")

		p.stop()
		proctest.WantText(t, leader.rows(sizeSetting)[1].Fixed, "does not respond")
		p.follows = false
		p.start()
		p.wait(restartTime)
		proctest.WantText(t, leader.rows(helpersSetting)[0].Fixed, "Several machines may lead")
		leader.wantRefused(setting.Change{Name: appsSetting, Value: "off"}, "Several machines may lead")
		check.Equal(t, leader.rows(sizeSetting)[0].Fixed, "")
		p.stop()
		p.wait(restartTime)
		check.Equal(t, leader.rows(appsSetting)[0].Fixed, "")
	})
}

func TestSettingsReachAFollowerAfterTheLeaderHasMoved(t *testing.T) {
	onSettingsPage(t, func(t *testing.T, leader settingsPage) {
		p := settingsPage{leader.addFollower(), leader.token}
		p.wait(joinTime)
		leader.stop()
		check.OK(t, os.Remove(filepath.Join(leader.data, "node.key"))) // the follower sees another machine
		leader.start()
		p.wait(time.Minute)
		leader.change(appsOn)
		p.wait(restartTime)
		p.wantApps("on", setting.Done, "")
	})
}

func TestSettingsAddAndRemoveAHelperBot(t *testing.T) {
	onSettingsPage(t, func(t *testing.T, p settingsPage) {
		var bot struct {
			ID              int64
			Username, Token string
		}
		p.control("POST", "/bots", map[string]any{"channel_role": "none"}, &bot)
		wantNoToken := func(text string) {
			if _, secret, _ := strings.Cut(bot.Token, ":"); strings.Contains(text, secret) {
				t.Errorf("the token is in %s", text)
			}
		}
		p.restartWithHook(wantNoToken)
		add := setting.Change{Name: helpersSetting, Value: "Use this token: " + bot.Token}
		p.wantRefused(setting.Change{Name: helpersSetting, Value: "hello"}, "not the token of a bot")
		p.wantRefused(setting.Change{Name: helpersSetting, Value: p.info.Bots[0].Token}, "your main bot")

		var first sync.WaitGroup
		first.Go(func() { p.wantRefused(add, "Make it an administrator") })
		p.wait(30 * time.Millisecond) // the bot is logging in
		p.wantRefused(appsOn, "Another change")
		first.Wait()

		p.control("PATCH", fmt.Sprint("/bots/", bot.ID), map[string]any{"channel_role": "admin"}, nil)
		p.change(add)
		check.Equal(t, p.rows(helpersSetting)[0].Bots, []setting.Bot{{ID: bot.ID, Username: bot.Username}})
		check.Equal(t, p.settings().Vars[helpersSetting], bot.Token)
		_, list := p.request(p.token, "GET", settingsPath, nil)
		wantNoToken(string(list))
		p.wantRefused(add, "one bot twice")

		p.wantRefused(setting.Change{Name: helpersSetting, RemoveBot: p.info.Bots[0].ID}, "not one of your helper bots")
		p.change(setting.Change{Name: helpersSetting, RemoveBot: bot.ID})
		check.Equal(t, []int{len(p.rows(helpersSetting)[0].Bots), len(p.settings().HelperTokens)}, []int{0, 0})
		p.wantRefused(setting.Change{Name: helpersSetting, Value: bot.Token + "x"}, "does not know its token")
	})
}

func TestSettingsThatFailLeaveTheOldValue(t *testing.T) {
	onSettingsPage(t, func(t *testing.T, p settingsPage) {
		p.wantRefused(setting.Change{Name: appsSetting, Value: "yes"}, "must be on or off")
		p.wantRefused(setting.Change{Name: appsSetting}, "The value is missing")
		p.wantRefused(setting.Change{Name: "AUTH_USERS", Value: "1"}, "cannot be changed here")

		var broken atomic.Value // this file is a directory while the node starts with the new value
		crashed := filepath.Join(t.TempDir(), "disk")
		var onTrial bool
		p.restartWithHook(func(line string) {
			path, _ := broken.Load().(string)
			switch {
			case strings.Contains(line, "an administrator has changed a setting"):
				onTrial = true
			case strings.Contains(line, "this node has stopped") && onTrial:
				onTrial = false
				p.must(errors.Join(os.RemoveAll(crashed), os.CopyFS(crashed, os.DirFS(p.data)), os.Rename(path, path+".good"), os.Mkdir(path, 0o700)))
			case strings.Contains(line, "starts again with the old value"):
				p.must(errors.Join(os.Remove(path), os.Rename(path+".good", path)))
			}
		})
		for name, why := range map[string]string{config.KeyStoreFile: "could not start", config.SavedFile: "cannot be saved"} {
			broken.Store(filepath.Join(p.data, name))
			p.change(appsOn)
			p.wantApps("off", setting.Failed, why)
			check.Equal(t, p.settings().Vars[appsSetting], "")
		}

		p.stop()
		p.data = crashed // as after kill -9 between the two starts
		p.restartWithHook(func(string) {})
		p.wantApps("off", setting.Failed, "was stopped before")

		p.change(appsOn)
		p.crash()
		p.start()
		p.wantApps("on", setting.Done, "")
		p.stop()
		p.start(appsSetting + "=on")
		proctest.WantText(t, p.rows(appsSetting)[0].Fixed, "in the environment")
		p.wantRefused(setting.Change{Name: appsSetting, Value: "off"}, "in the environment")
	})
}
