package proctest

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

const ClusterSecret = "a secret of at least thirty-two bytes"

// ClusterSettings returns the settings of a node that other nodes reach at an address with a port, and then more.
func ClusterSettings(address string, more ...string) []string {
	host, _, _ := strings.Cut(address, ":")
	return slices.Clip(append([]string{"CLUSTER_SECRET=" + ClusterSecret, "CLUSTER_BIND=" + address, "CLUSTER_ADVERTISE=" + host}, more...))
}

// JoinNode starts another node of the cluster. The parameter address is the node's IP address and
// port for other nodes. Apart from settings for the test, the node gets only the cluster secret and
// the address of the first node. JoinNode returns the process and the URL of the new node.
func (f *Fixture) JoinNode(address string) (p *Process, url string) {
	f.T.Helper()
	dir, port := f.T.TempDir(), freeport.For(f.T)
	check.OK(f.T, demo.StoreAuthKeys(f.T.Context(), f.Telegram.Control, f.Telegram.FakeReady, dir, cmp.Or(f.Secret, Secret)))
	cluster := ClusterSettings(address, "CLUSTER_SEEDS="+f.Seed, "CACHE_DISK_SIZE=256MiB")
	p = StartProcess(f.T, append(f.Telegram.machineSettings(dir, port), cluster...), "serve", "--no-limits")
	WaitNode(f.T, p, port)
	return p, fmt.Sprintf("http://127.0.0.1:%d", port)
}

// LeaderWithoutChunks returns the address and the settings of a first node that owns no chunks.
func LeaderWithoutChunks(t *testing.T) (seed string, settings []string) {
	seed = fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	return seed, ClusterSettings(seed, "RING_WEIGHT=0", "CACHE_DISK_SIZE=256MiB", "ADMIN_USERS=777000001")
}

// JoinOwner starts a follower, waits until it owns all chunks, and returns its URL.
func (f *Fixture) JoinOwner() (url string) {
	f.T.Helper()
	_, url = f.JoinNode(fmt.Sprintf("127.0.0.2:%d", freeport.For(f.T)))
	f.WaitOwner(url)
	return url
}

// WaitOwner waits until the leader and the follower with this URL know that one node owns all chunks.
func (f *Fixture) WaitOwner(url string) {
	f.T.Helper()
	wait.Until(f.T, "the follower owns all chunks", func() bool {
		for _, at := range []string{f.URL, url} {
			if nodes := f.StatusNodes(at); len(nodes) != 2 || max(nodes[0].Share, nodes[1].Share) < 0.99 {
				return false
			}
		}
		return true
	})
}

// AddCandidate starts another node of the cluster with all settings that a leader needs, and waits
// until the node is ready.
func (f *Fixture) AddCandidate(dir string, more ...string) (p *Process, url string) {
	f.T.Helper()
	p, url = f.StartCandidate(dir, more...)
	WaitServing(f.T, p, url)
	return p, url
}

func (f *Fixture) StartCandidate(dir string, more ...string) (p *Process, url string) {
	f.T.Helper()
	port := freeport.For(f.T)
	f.Telegram.StoreKeys(f.T, dir)
	p = StartProcess(f.T, append(f.Telegram.NodeSettings(dir, port), append(more, "CLUSTER_SECRET="+ClusterSecret,
		fmt.Sprintf("CLUSTER_BIND=127.0.0.2:%d", freeport.For(f.T)), "CLUSTER_ADVERTISE=127.0.0.2")...), "serve", "--no-limits")
	return p, fmt.Sprintf("http://127.0.0.1:%d", port)
}

// NodeInStatus has those fields of one node in the cluster's status that the tests read.
type NodeInStatus struct {
	ID      string
	Name    string
	State   string
	Leads   bool
	Share   float64
	Disk    struct{ Bytes int64 }
	Served  struct{ Nodes int } // number of chunks that the node got from other nodes
	Started *string             `json:"started_at"` // when the node started; nil = the node does not respond
}

// StatusNodes returns the status of all nodes as the node at url reports it, or nil if that node
// does not respond.
func (f *Fixture) StatusNodes(url string) []NodeInStatus {
	var s struct{ Nodes []NodeInStatus }
	_ = httpcall.JSON(f.T.Context(), http.MethodGet, url+"/api/admin/status", f.Token, nil, &s)
	return s.Nodes
}

// JoinWithSecret starts a node that gets only the cluster secret and an address of another node,
// and stores no chunks for other nodes. before has the shell commands that run before the node
// starts.
func (f *Fixture) JoinWithSecret(before, seed string) (url string) {
	f.T.Helper()
	port := freeport.For(f.T)
	cluster := ClusterSettings(fmt.Sprint("127.0.0.3:", freeport.For(f.T)), "CLUSTER_SEEDS="+seed, "RING_WEIGHT=0")
	p := StartProcessUnder(f.T, before, append(f.Telegram.machineSettings(f.T.TempDir(), port), cluster...), "serve", "--no-limits")
	WaitNode(f.T, p, port)
	return fmt.Sprintf("http://127.0.0.1:%d", port)
}
