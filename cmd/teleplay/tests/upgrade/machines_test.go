package upgrade_test

import (
	"fmt"
	"net/http"
	"regexp"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/cluster/certificates/certificatetest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// testUpgradeOfMachines checks that a removed machine stays removed, and that an open invitation still works.
func testUpgradeOfMachines(t *testing.T, old release) {
	s := newReleasedSite(t, old)
	removed := s.Followers[0]
	// The follower has just started, so the leader may have no report of its disk yet.
	s.Call(http.MethodPost, "/api/admin/nodes/"+s.StatusNodes(s.URL)[1].ID+"/remove", map[string]any{"silent": true}, nil)
	check.Equal(t, removed.WaitExit(), 0)
	var invitation struct{ Line string }
	s.Call(http.MethodPost, "/api/admin/invitations", map[string]any{}, &invitation)

	s.Followers = nil
	upgradeSite(s)
	startUpgraded(t, removed)
	(&proctest.UploadRun{Process: removed.Process}).ReadUntil(regexp.MustCompile("has removed this machine"))
	machine := []string{"DATA_DIR=" + t.TempDir(), fmt.Sprint("CLUSTER_BIND=127.0.0.3:", freeport.For(t))}
	proctest.WantText(t, proctest.StartProcess(t, machine, "cluster", "join", invitation.Line).Finish(0, ""), "has joined")
}

// testUpgradeOfACertificate checks that a node serves HTTPS with its stored certificate while the authority is down.
func testUpgradeOfACertificate(t *testing.T, old release) {
	authority, port := certificatetest.StartAuthority(t, certificatetest.StartDuckDNS(t), 90*24*time.Hour), freeport.For(t)
	settings := append(authority.NodeSettings(t),
		fmt.Sprint("HTTPS_PORT=", port), "AUTH_USERS=777000001", "HTTPS_NAME="+certificatetest.Name, "DUCKDNS_TOKEN="+certificatetest.Token)
	browser := &http.Client{Transport: authority.Transport()}
	serial := func() (number string) {
		wait.Until(t, "the node answers with HTTPS", func() bool {
			res, err := browser.Get(fmt.Sprint("https://", certificatetest.Name, ":", port, "/health"))
			if err == nil {
				number = res.TLS.PeerCertificates[0].SerialNumber.String()
				res.Body.Close()
			}
			return err == nil
		})
		return number
	}
	f := newReleasedFixture(t, old, settings...)
	before := serial()
	f.Node.Stop()
	authority.Down.Store(true)
	f.Before = ":"
	f.Start(settings...)
	check.Equal(t, serial(), before)
}
