package guide

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/setup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/settings"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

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
		{"AUTH_USERS=*", "", "[-1] <nil> [2]"}, {"ADMIN_USERS=1,2", "*", "[-1] <nil> [2 1]"},
	} {
		dir := t.TempDir()
		check.OK(t, os.Mkdir(filepath.Join(dir, "data"), 0o700))
		check.OK(t, os.WriteFile(filepath.Join(dir, "data", config.SavedFile), []byte("AUTH_USERS="+c.saved), 0o600))
		s, _, _ := config.Read(strings.Fields(c.env), dir)
		fixed, _ := config.ReadOperatorVars(strings.Fields(c.env), dir)
		g := newGuide(s, fixed)
		g.bot = &listeningBot{}
		_, err := g.takeAccount(t.Context(), setup.Answer{Choice: "2"})
		if got := fmt.Sprint(g.settings.AuthUsers, err, g.settings.AdminUsers); !strings.Contains(got, c.want) {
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
				case <-time.After(settings.LoginTimeout):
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

func TestAStoppedMachinePrintsNoLinkToTheLeader(t *testing.T) {
	s, _, _ := config.Read([]string{"WEB_BASE_URL=https://films.test"}, t.TempDir())
	for _, superseded := range []bool{false, true} {
		var log strings.Builder
		g := newGuide(s, nil)
		g.superseded = superseded
		g.printInvitation(&log, setup.NewAccess())
		check.Equal(t, []bool{strings.Contains(log.String(), "/setup#k="), strings.Contains(log.String(), "films.test")}, []bool{true, !superseded})
	}
}
