package settings

import (
	"context"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/cluster"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/settings/setting"
	api "github.com/teleplay/teleplay/node/api"
)

// wantRefusal wants no error if why is empty.
func wantRefusal(t *testing.T, input any, err error, why string) {
	t.Helper()
	if (err == nil) != (why == "") || (err != nil && !strings.Contains(err.Error(), why)) {
		t.Errorf("%+v: got the error %v, want %q", input, err, why)
	}
}

func TestCacheSizeLeavesRoomForWhatMustStay(t *testing.T) {
	room := cache.Room{Size: 500, Read: 200, Filled: 100, Kept: 100, Free: 600}
	for _, c := range []struct {
		size int64
		held bool
		why  string
	}{{99, false, "keeps 100 bytes"}, {100, false, ""}, {299, true, "last copies"}, {300, true, ""}, {900, false, ""}, {901, false, "room for only 900"}} {
		wantRefusal(t, c, checkRoom(c.size, room, c.held), c.why)
	}
	for text, why := range map[string]string{"0": "size of 0", "0MiB": "size of 0", "63MiB": "at least 64", "-1GiB": "at least 64", "64MiB": ""} {
		_, err := new(Page).checkCacheSize(t.Context(), setting.Change{Value: text})
		wantRefusal(t, text, err, why)
	}
}

func TestAddressDoesNotLockTheAdministratorOut(t *testing.T) {
	hosts := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Host == "ours.test" {
			w.Header().Set(api.ProxyReportHeader, "{}")
		}
	}))
	defer hosts.Close()
	pg := Page{cluster: new(cluster.Cluster), own: &config.Settings{WebBase: "https://films.test"}}
	pg.cluster.Network.Dial = func(context.Context, string) (net.Conn, error) {
		return net.Dial("tcp", hosts.Listener.Addr().String())
	}
	const home, proxy = "http://nas.test:8000", "https://films.test"
	for _, c := range []struct {
		page, typed string
		confirmed   bool
		why         string
	}{
		{home, "nas.test:8000", false, ""},
		{home, "ours.test", false, ""},
		{home, "other.test", false, "another server responds"},
		{home, "other.test", true, ""},
		{home, "ours.test/films", true, "without a path"},
		{home, "localhost:8000", true, "only on the server itself"},
		{home, "https://nas.test:8000", true, "no longer log in"},
		{proxy, "http://films.test", true, "opened this page with HTTPS"},
		{proxy, "flims.test", true, "no longer log in"},
		{proxy, "http://ours.test", true, "change the address there"},
	} {
		_, err := pg.checkAddress(t.Context(), setting.Change{Value: c.typed, Origin: c.page, Confirmed: c.confirmed})
		wantRefusal(t, c, err, c.why)
	}
}
