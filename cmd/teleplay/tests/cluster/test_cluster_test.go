package cluster_test

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/teleplay/teleplay/catalog/pgtest"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/wait"
	"github.com/teleplay/teleplay/ring"
)

// testCluster is a cluster of three nodes that may lead. Each node has its own network namespace.
// The fake Telegram, PostgreSQL and the test are in the same virtual network. Before a test creates
// a testCluster, it must call isolated.
type testCluster struct {
	t         *testing.T
	tg        *proctest.Telegram
	nodes     []*testNode
	db        *pgx.Conn
	processes []*proctest.Process // all node processes that the test has started, including ended ones, whose logs a test may search
	demo.Client
}

// testNode is a node with its network namespace. The namespace stays when the node ends.
type testNode struct {
	*testCluster
	name, address string
	id            string // id of the node in the ring and in the lease
	dir           string
	node          *proctest.Process
}

// These are the addresses of the test, the fake Telegram and the database in the virtual network.
const (
	testAddress     = "10.77.0.1"
	telegramAddress = "10.77.0.2"
	databaseAddress = "10.77.0.3"
)

// newTestCluster starts a testCluster and waits until all its nodes are ready. The first node
// leads.
func newTestCluster(t *testing.T, telegramArgs ...string) *testCluster {
	t.Helper()
	proctest.Shell(t, fmt.Sprintf(`ip link add switch type bridge && ip link set switch up
		for a in %s %s %s; do ip address add $a/24 dev switch || exit; done`, testAddress, telegramAddress, databaseAddress))
	s := &testCluster{t: t}
	s.startDatabase()
	key := filepath.Join(t.TempDir(), "telegram.pem")
	p := proctest.StartProcess(t, nil,
		append([]string{"fake-telegram", "--json", "--listen=" + telegramAddress + ":443",
			"--allow-public", "--control=127.0.0.1:0", "--public-key-out=" + key}, telegramArgs...)...)
	s.tg = &proctest.Telegram{Process: p}
	p.ReadLine(&s.tg.FakeReady)
	s.tg.Control = demo.ControlAPI{Base: s.tg.ControlURL}
	for i := range 3 {
		s.addNode(i)
	}
	for _, n := range s.nodes {
		n.start()
		if n == s.nodes[0] {
			n.waitReady()
		}
	}
	for _, n := range s.nodes {
		n.waitReady()
	}
	s.Client = demo.Client{Control: s.tg.Control, Node: s.nodes[0].url(), User: s.tg.Users[0].ID, Bot: s.tg.Bots[0].ID}
	if err := s.Login(t.Context()); err != nil {
		t.Fatal(err)
	}
	s.waitOneRing(3)
	return s
}

func (c *testCluster) addNode(i int) {
	c.t.Helper()
	n := &testNode{testCluster: c, name: "node" + strconv.Itoa(i+1), address: "10.77.0." + strconv.Itoa(11+i), dir: c.t.TempDir()}
	proctest.Shell(c.t, fmt.Sprintf(`ip netns add %[1]s && ip link add %[1]s type veth peer name lan netns %[1]s && ip link set %[1]s master switch up &&
		ip -n %[1]s link set lo up && ip -n %[1]s address add %[2]s/24 dev lan && ip -n %[1]s link set lan up`, n.name, n.address))
	identity, err := ring.OpenIdentity(n.dir)
	if err == nil {
		err = demo.StoreAuthKeys(c.t.Context(), c.tg.Control, c.tg.FakeReady, n.dir, proctest.Secret)
	}
	if err != nil {
		c.t.Fatal(err)
	}
	n.id = string(identity.ID())
	c.nodes = append(c.nodes, n)
}

// startDatabase starts PostgreSQL at its own address, so that the method cut can disconnect it from
// the nodes.
func (c *testCluster) startDatabase() {
	c.t.Helper()
	server, err := pgtest.Start()
	if err != nil {
		c.t.Fatal(err)
	}
	c.t.Cleanup(func() { _ = server.Close() })
	connect := func() {
		if c.db, err = pgx.Connect(c.t.Context(), server.URL("postgres")); err != nil {
			c.t.Fatal(err)
		}
	}
	connect()
	c.execSQL(`ALTER SYSTEM SET listen_addresses = '` + databaseAddress + `'`)
	access, err := os.OpenFile(filepath.Join(filepath.Dir(server.Socket()), "data", "pg_hba.conf"), os.O_APPEND|os.O_WRONLY, 0)
	if err == nil {
		_, err = access.WriteString("host all all 10.77.0.0/24 trust\n")
		err = errors.Join(err, access.Close(), server.Restart())
	}
	if err != nil {
		c.t.Fatal(err)
	}
	connect()
}

func (c *testCluster) execSQL(query string) {
	c.t.Helper()
	if _, err := c.db.Exec(c.t.Context(), query); err != nil {
		c.t.Fatalf("the SQL query failed: %s: %v", query, err)
	}
}

func (n *testNode) url() string { return "http://" + n.address + ":8000" }

func (n *testNode) start() {
	n.t.Helper()
	seeds := []string{}
	for _, o := range n.nodes {
		seeds = append(seeds, o.address)
	}
	n.node = proctest.StartProcessUnder(n.t, `exec ip netns exec `+n.name+` "$0" "$@"`, append(n.tg.NodeSettings(n.dir, 8000),
		"CLUSTER_SECRET="+proctest.ClusterSecret, "CLUSTER_SEEDS="+strings.Join(seeds, ","), "CLUSTER_ADVERTISE="+n.address, "NODE_NAME="+n.name,
		"DATABASE_URL=postgres://postgres@"+databaseAddress+"/postgres?application_name="+n.id,
		"SERVER_HOST=0.0.0.0", "WEB_BASE_URL="+n.nodes[0].url(), "PRIVATE_BIND=0.0.0.0:8001", "AUTH_USERS=*",
	), "serve", "--no-limits")
	n.processes = append(n.processes, n.node)
}

func (n *testNode) waitReady() {
	n.t.Helper()
	proctest.WaitServing(n.t, n.node, n.url())
}

func (n *testNode) signal(s syscall.Signal) {
	n.t.Helper()
	if err := n.node.Cmd.Process.Signal(s); err != nil {
		n.t.Fatal(err)
	}
}

// cut drops all packets between two groups of addresses in the virtual network. The senders get no
// error.
func (c *testCluster) cut(one, other []string) {
	c.t.Helper()
	var script strings.Builder
	drop := func(from, to string) {
		inside := ""
		if i := slices.IndexFunc(c.nodes, func(n *testNode) bool { return n.address == to }); i >= 0 {
			inside = "ip netns exec " + c.nodes[i].name + " "
		}
		fmt.Fprintf(&script, "%siptables -w -A INPUT -s %s -d %s -j DROP || exit\n", inside, from, to)
	}
	for _, a := range one {
		for _, b := range other {
			drop(a, b)
			drop(b, a)
		}
	}
	proctest.Shell(c.t, script.String())
}

// heal restores all network connections that the method cut has interrupted.
func (c *testCluster) heal() {
	c.t.Helper()
	proctest.Shell(c.t, "iptables -w -F INPUT")
	for _, n := range c.nodes {
		proctest.Shell(c.t, "ip netns exec "+n.name+" iptables -w -F INPUT")
	}
}

// teleplayMetric returns the value of a metric from the node's metrics port. The metric's name is
// teleplay_ followed by the parameter name. ok is false if there is no such value.
func (n *testNode) teleplayMetric(name string) (v float64, ok bool) {
	return n.metric("teleplay_" + name)
}

func (n *testNode) metric(name string) (v float64, ok bool) {
	return proctest.MetricAt(&http.Client{Timeout: time.Second}, n.address+":8001", name) // a frozen node has no value
}

// waitOneRing waits until the given number of nodes agree about which node must store which chunks
// (the ring). It returns how long that took.
func (c *testCluster) waitOneRing(nodes int) time.Duration {
	c.t.Helper()
	started := time.Now()
	// A node that has often left the cluster and joined it again has to wait up to a minute longer
	// until it is in the ring.
	wait.Until(c.t, fmt.Sprintf("%d nodes agree which node must store which chunks", nodes), func() bool {
		agreed := 0
		for _, n := range c.nodes {
			members, _ := n.teleplayMetric("ring_members")
			if differing, ok := n.teleplayMetric("ring_views_differ"); ok && int(members) == nodes && differing == 0 {
				agreed++
			}
		}
		return agreed == nodes
	})
	return time.Since(started)
}

// leaseHolder returns the node that has the leader's lease in the database, and the epoch of the
// lease. The node is nil if the lease has expired.
func (c *testCluster) leaseHolder() (leads *testNode, epoch int64) {
	c.t.Helper()
	var holder string
	var holds bool
	if err := c.db.QueryRow(c.t.Context(), `SELECT holder, epoch, expires_at >= clock_timestamp() FROM lease`).Scan(&holder, &epoch, &holds); err != nil {
		c.t.Fatal(err)
	}
	for _, n := range c.nodes {
		if holds && n.id == holder {
			leads = n
		}
	}
	return leads, epoch
}

// newUploads returns an empty list of files that the cluster's user sends to the bot.
func (c *testCluster) newUploads() *proctest.Uploads {
	return &proctest.Uploads{Fixture: &proctest.Fixture{T: c.t, Telegram: c.tg, Client: c.Client}, Sent: map[int64]int{}}
}
