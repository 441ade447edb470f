package ring_test

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
	"github.com/teleplay/teleplay/ring"
)

// TestInvalidOptions checks that New refuses invalid options with an error that names the wrong
// setting.
func TestInvalidOptions(t *testing.T) {
	id, err := ring.OpenIdentity(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	s := secrets(t, secret, "")
	for _, c := range []struct {
		o       ring.Options
		wantErr string
	}{
		{ring.Options{Seeds: []string{"nas"}}, "CLUSTER_SEEDS is set without CLUSTER_SECRET"},
		{ring.Options{Secrets: s, Seeds: []string{"nas", "http://nas:7946"}}, `"http://nas:7946", which is not an address`},
		{ring.Options{Secrets: s, Seeds: []string{"nas:70000"}}, "which is not an address"},
		{ring.Options{Name: strings.Repeat("n", 500)}, "NODE_NAME (500 bytes)"},
		{ring.Options{Placement: "random"}, "RING_PLACEMENT"},
	} {
		c.o.Identity = id
		if _, err := ring.New(c.o); !errors.Is(err, teleplay.ErrInvalid) || !strings.Contains(err.Error(), c.wantErr) {
			t.Errorf("New returned the error %v, want ErrInvalid with the text %q", err, c.wantErr)
		}
	}
	for _, seeds := range [][]string{{"nas"}, {"nas:7946", " 10.0.0.1 "}, {"[fd00::1]:7946"}, {"fd00::1"}} {
		if _, err := ring.New(ring.Options{Identity: id, Secrets: s, Seeds: seeds}); err != nil {
			t.Errorf("New refused the valid seeds %v: %v", seeds, err)
		}
	}
}

// TestPortInUse checks that Run returns an error at once if another program uses the gossip
// port.
func TestPortInUse(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	id, err := ring.OpenIdentity(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	r, err := ring.New(ring.Options{Identity: id, Secrets: secrets(t, secret, ""), Bind: netip.MustParseAddrPort(l.Addr().String())})
	if err != nil {
		t.Fatal(err)
	}
	var e *teleplay.Error
	if err := r.Run(t.Context()); !errors.As(err, &e) || !strings.Contains(e.Hint, "CLUSTER_BIND") {
		t.Error(err)
	}
}

// TestBridgeRefused checks that Run returns an error if the machine's only private address belongs
// to a container engine's bridge and a seed is outside this bridge. The seed could never answer the
// node.
func TestBridgeRefused(t *testing.T) {
	id, err := ring.OpenIdentity(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	r, err := ring.New(ring.Options{
		Identity: id, Secrets: secrets(t, secret, ""), Seeds: []string{"192.168.1.9"},
		Interfaces: func() ([]ring.Interface, error) {
			return []ring.Interface{{Name: "eth0", Prefix: netip.MustParsePrefix("172.17.0.2/16"), Internal: true}}, nil
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	var e *teleplay.Error
	if err := r.Run(t.Context()); !errors.As(err, &e) || e.Code != "bridge_address" || !strings.Contains(e.Hint, "CLUSTER_ADVERTISE") {
		t.Error(err)
	}
}

// TestAlone checks that a node without a cluster secret runs alone and, with a weight above 0, owns
// all extents.
func TestAlone(t *testing.T) {
	needs.RaceDetector(t)
	id, err := ring.OpenIdentity(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	r, err := ring.New(ring.Options{Identity: id, Listen: nil})
	if err != nil {
		t.Fatal(err)
	}
	if p := r.Snapshot().Owners(teleplay.ChunkID{Message: 1}); p != (ring.Owners{}) {
		t.Errorf("while the only node has weight 0, a chunk has the owners %+v, want none", p)
	}
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error)
	go func() { done <- r.Run(ctx) }()
	r.SetWeight(3)
	for r.Snapshot().Owners(teleplay.ChunkID{Message: 1}) != (ring.Owners{Owner: id.ID()}) {
		<-r.Changed()
	}
	if m := r.Members(); len(m) != 1 || m[0].ID != id.ID() || m[0].Share != 1 || m[0].Weight != 3 || m[0].State != ring.Alive {
		t.Errorf("Members returns %+v, want only this node, alive, with weight 3 and all extents", m)
	}
	cancel()
	if err := <-done; err != nil {
		t.Error(err)
	}
}

// until waits until ok returns true. The test fails if that takes more than wait.Limit. what says what ok
// checks.
func until(t *testing.T, r *ring.Ring, what string, ok func() bool) {
	t.Helper()
	end := time.After(wait.Limit)
	for {
		changed := r.Changed()
		if ok() {
			return
		}
		select {
		case <-changed:
		case <-end:
			t.Fatal("still not true: " + what)
		}
	}
}
