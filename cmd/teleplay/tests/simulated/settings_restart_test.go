package simulated_test

import (
	"errors"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/settings/setting"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// failingListener reports its end as a fault.
type failingListener struct{ net.Listener }

func (l failingListener) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	if err != nil {
		return nil, errors.New("the network card has failed")
	}
	return c, nil
}

func TestSettingsRestartANodeThatFailsWhileItStops(t *testing.T) {
	onSettingsPage(t, func(t *testing.T, p settingsPage) {
		p.addFollower().stop()
		var peerPort atomic.Value
		p.wrapListener = func(ln net.Listener) net.Listener {
			if !strings.HasSuffix(ln.Addr().String(), ":7947") {
				return ln
			}
			peerPort.Store(failingListener{ln})
			return failingListener{ln}
		}
		var changed, logged atomic.Bool
		p.restartWithHook(func(line string) {
			switch {
			case strings.Contains(line, "an administrator has changed a setting"):
				changed.Store(true)
				peerPort.Load().(net.Listener).Close()
			case changed.Load() && strings.Contains(line, "starts again in spite of"):
				logged.Store(strings.Contains(line, "the network card has failed"))
			}
		})
		p.wait(joinTime)
		slow := check.Must(p.network.Dial(t.Context(), p.host, simulatedAddress))(t) // keeps the node from stopping before the port has failed
		defer slow.Close()
		check.Must(slow.Write([]byte("GET /health HTTP/1.1\r\n")))(t)
		p.change(appsOn)
		p.wait(joinTime)
		p.wantApps("on", setting.Done, "")
		check.Equal(t, logged.Load(), true)
	})
}

func TestSettingsThatAFollowerCannotUseLeaveItRunning(t *testing.T) {
	onSettingsPage(t, func(t *testing.T, leader settingsPage) {
		p := settingsPage{leader.addFollower(), leader.token}
		keys := filepath.Join(p.data, config.KeyStoreFile) // a directory while the follower first starts with the new value
		var restarts atomic.Int32
		p.restartWithHook(func(line string) {
			switch {
			case strings.Contains(line, "because the leader has new settings") && restarts.Add(1) == 1:
				p.must(errors.Join(os.RemoveAll(keys), os.Mkdir(keys, 0o700)))
			case strings.Contains(line, "starts again with the old ones"):
				p.must(os.Remove(keys))
			}
		})
		want := func(appsStatus int, restarted int32) {
			t.Helper()
			p.wait(time.Minute)
			p.call(p.token, "GET", "/api/files", nil, nil)
			status, _ := p.request("", "GET", "/jellyfin/System/Info/Public", nil)
			check.Equal(t, []any{status, restarts.Load()}, []any{appsStatus, restarted})
		}
		p.wait(joinTime)
		leader.change(appsOn)
		want(404, 1)
		_, status := p.request(p.token, "GET", "/api/admin/status", nil)
		check.Equal(t, strings.Contains(string(status), "could not start with the leader's new value of "+appsSetting), true)

		leader.change(setting.Change{Name: appsSetting, Value: "off"})
		want(404, 2)
		leader.change(appsOn)
		want(200, 3)
	})
}
