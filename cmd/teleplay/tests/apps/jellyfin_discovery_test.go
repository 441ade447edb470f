package apps_test

import (
	"encoding/json"
	"net"
	"net/http"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

func TestJellyfinAppsFindANode(t *testing.T) {
	if !proctest.Isolated(t) {
		return
	}
	proctest.Shell(t, `ip link add lan type veth peer name far && ip link set far up && ip link set lan up &&
		ip address add 10.77.0.1/24 dev lan && ip route add default dev lan`)
	proctest.NewFixtureUnder(t, ":", []string{"SERVER_HOST=0.0.0.0", "JELLYFIN_APPS=on"})
	app, err := net.ListenUDP("udp4", nil)
	if err != nil {
		t.Fatal(err)
	}
	defer app.Close()
	var found, asked struct{ Address, ID string }
	wait.Until(t, "the node answers a broadcast", func() bool {
		if _, err := app.WriteToUDP([]byte("who is JellyfinServer?"), &net.UDPAddr{IP: net.IPv4bcast, Port: 7359}); err != nil {
			t.Fatal(err)
		}
		_ = app.SetReadDeadline(time.Now().Add(time.Second))
		answer := make([]byte, 512)
		n, err := app.Read(answer)
		return err == nil && json.Unmarshal(answer[:n], &found) == nil
	})
	direct := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}} // without a proxy from the environment
	res, err := direct.Get(found.Address + "/System/Info/Public")
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	if err := json.NewDecoder(res.Body).Decode(&asked); err != nil || asked.ID != found.ID || res.Request.URL.Hostname() != "10.77.0.1" {
		t.Errorf("the broadcast has found %+v, and this server has the id %q (%v)", found, asked.ID, err)
	}
}
