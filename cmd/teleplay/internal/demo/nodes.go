package demo

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"net/http"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/freeport"
)

// demoProcess is a node of the demo with its process.
type demoProcess struct {
	Node
	*childProcess
	start func() (*childProcess, error) // starts another process with the same settings
}

// addresses returns the addresses of the demo's nodes for browsers: the first node listens at
// --listen, the others on the next ports.
func (c *Command) addresses() (list []string, err error) {
	host, port, err := net.SplitHostPort(c.Listen)
	first, portErr := strconv.Atoi(port)
	if err != nil || portErr != nil {
		return nil, cli.Exit(2, "teleplay: --listen must be HOST:PORT.")
	}
	if first == 0 {
		return nil, cli.Exit(2, "teleplay: --listen needs a port above 0, because the bot's links contain the port.")
	}
	for i := range c.Nodes {
		list = append(list, net.JoinHostPort(host, strconv.Itoa(first+i)))
	}
	return list, nil
}

// startNodes starts all nodes of the demo and fills the library. It returns when all nodes are
// ready.
func (d *demo) startNodes(ctx context.Context, tg FakeReady) error {
	secret, err := d.loadSecret()
	if err != nil {
		return err
	}
	cluster, seed := config.NewSecret(), ""
	for i, listen := range d.listen {
		var env []string
		if len(d.listen) > 1 {
			port, err := d.reservePorts()
			if err != nil {
				return err
			}
			meet := fmt.Sprintf("127.0.0.1:%d", port) // the node also uses the next port
			env = append(env, "CLUSTER_SECRET="+cluster, "CLUSTER_BIND="+meet, "CLUSTER_ADVERTISE=127.0.0.1", "CACHE_MEMORY=256MiB")
			seed = cmp.Or(seed, meet)
			if i > 0 {
				env = append(env, "CLUSTER_SEEDS="+seed)
			}
		}
		if i == 0 {
			env = append(env, leaderSettings(tg, localURL(listen))...)
		}
		// The demo starts its second node only when the first one is ready: a node that does not find the first one at
		// once tries again only after about 10 seconds.
		if i == 1 {
			if err := waitReady(ctx, d.nodes[0]); err != nil {
				return err
			}
		}
		if err := d.startNode(ctx, tg, listen, secret, env); err != nil {
			return err
		}
	}
	for i, n := range d.nodes {
		if err := waitReady(ctx, n); err != nil {
			return err
		}
		if i == 0 {
			if err := d.fillLibrary(ctx, ControlAPI{tg.ControlURL}, tg, n.URL); err != nil {
				return err
			}
		}
	}
	return nil
}

// leaderSettings returns the settings that the demo passes only to the first node, which is the
// leader. The other nodes receive them from the leader, except for TELEGRAM_BOT_TOKEN, which only a
// leader needs.
func leaderSettings(tg FakeReady, url string) []string {
	helpers := make([]string, 0, len(tg.Bots))
	for _, b := range tg.Bots[1:] {
		helpers = append(helpers, b.Token)
	}
	return []string{
		fmt.Sprintf("TELEGRAM_API_ID=%d", tg.APIID), "TELEGRAM_API_HASH=" + tg.APIHash,
		fmt.Sprintf("TELEGRAM_STORAGE_CHANNEL_ID=%d", tg.ChannelID),
		"TELEGRAM_BOT_TOKEN=" + tg.Bots[0].Token, "TELEGRAM_HELPER_BOT_TOKENS=" + strings.Join(helpers, ","),
		"WEB_BASE_URL=" + url, fmt.Sprintf("AUTH_USERS=%d,%d", tg.Users[0].ID, tg.Users[1].ID),
	}
}

// startNode starts the next node of the demo. listen is its address for browsers. env has its
// settings, without those that startNode sets for every node.
func (d *demo) startNode(ctx context.Context, tg FakeReady, listen, secret string, env []string) error {
	name := fmt.Sprintf("node-%d", len(d.nodes)+1)
	dir := filepath.Join(d.data, name)
	if err := StoreAuthKeys(ctx, ControlAPI{tg.ControlURL}, tg, dir, secret); err != nil {
		return err
	}
	host, port, _ := net.SplitHostPort(listen)
	url := localURL(listen)
	metricsPort, err := d.reservePorts() // a real node on this machine may use the default metrics port
	if err != nil {
		return err
	}
	metrics := fmt.Sprintf("127.0.0.1:%d", metricsPort)
	env = append(slices.Concat(d.env, env),
		"TELEGRAM_DC_ADDR="+tg.DCAddrs[0], "TELEGRAM_PUBLIC_KEY_FILE="+tg.PublicKeyFile,
		// Every node needs JWT_SECRET to decrypt the bots' auth keys: CLUSTER_SECRET, which can also do that, is new at
		// each start of the demo.
		"JWT_SECRET="+secret,
		fmt.Sprint("ADMIN_USERS=", tg.Users[0].ID),
		"NODE_NAME="+name, "NODE_URL="+url, "DATA_DIR="+dir, "SERVER_HOST="+host, "SERVER_PORT="+port, "PRIVATE_BIND="+metrics)
	if !slices.ContainsFunc(env, func(e string) bool { return strings.HasPrefix(e, "LOG_LEVEL=") }) {
		env = append(env, "LOG_LEVEL=error") // hide the nodes' warnings about settings that the demo needs
	}
	args := []string{"serve", "--until-eof"}
	if d.command.NoLimits {
		args = append(args, "--no-limits")
	}
	if d.tour != nil {
		// With filling, the whole film would be at home after a minute, and no seek could show Telegram.
		// Tokens last a day, because the tour cannot log in again while Telegram is cut off.
		args, env = append(args, "--tour="+d.tour.url), append(env, "FILL=off", "JWT_EXPIRY_MINUTES=1440")
	}
	// The node runs in its data directory, so that it does not read the file .env in the directory of the demo.
	start := func() (*childProcess, error) { return startChild(name, d.program.Stderr, env, dir, nil, args...) }
	c, err := start()
	if err != nil {
		return err
	}
	d.nodes = append(d.nodes, &demoProcess{Node{name, url, "http://" + metrics, c.cmd.Process.Pid}, c, start})
	return nil
}

// localURL returns the URL at which browsers on this machine reach the address listen. It has
// 127.0.0.1 instead of localhost, because Telegram accepts no button whose URL has a host name
// without a dot.
func localURL(listen string) string {
	host, port, _ := net.SplitHostPort(listen)
	if ip := net.ParseIP(host); host == "" || host == "localhost" || (ip != nil && ip.IsUnspecified()) {
		host = "127.0.0.1"
	}
	return "http://" + net.JoinHostPort(host, port)
}

// reservePorts returns the first of some free ports, which are reserved until the demo ends.
func (d *demo) reservePorts() (int, error) {
	first, lock, err := freeport.Reserve()
	if err == nil {
		d.portLocks = append(d.portLocks, lock)
	}
	return first, err
}

// readyInterval is the time between two checks whether a node of the demo is ready.
const readyInterval = 25 * time.Millisecond

// waitReady waits until a node of the demo is ready. It returns an error if the node ends or is not
// ready after readyTimeout.
func waitReady(ctx context.Context, n *demoProcess) error {
	deadline, tick := time.After(readyTimeout), time.Tick(readyInterval)
	for {
		if httpcall.JSON(ctx, http.MethodGet, n.URL+"/ready", "", nil, nil) == nil {
			return nil
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-n.ended:
			return n.failure()
		case <-deadline:
			return cli.Exit(1, "teleplay: "+n.Name+" did not start in time")
		case <-tick:
		}
	}
}

// nodeSettingPrefixes are the beginnings of the names of the settings that the demo must not use.
var nodeSettingPrefixes = []string{
	"TELEGRAM_", "JWT_", "DATABASE_URL", "DATA_DIR", "AUTH_USERS", "ADMIN_USERS", "SERVER_", "PORT", "WEB_BASE_URL",
	"CLUSTER_", "NODE_NAME", "NODE_URL", "SITE", "RING_", "CORS_ORIGINS", "TRUSTED_PROXIES", "TLS_", "PRIVATE_BIND",
	"HTTPS_NAME", "HTTPS_PORT", "HTTPS_ADDRESS", "DUCKDNS_", "ACME_URL",
}

// WithoutNodeSettings returns the environment variables without those settings of a real node that
// the demo must not use. So the demo cannot connect to the real Telegram. dropped reports whether
// there was a TELEGRAM_* setting.
func WithoutNodeSettings(environ []string) (kept []string, dropped bool) {
	kept = slices.DeleteFunc(slices.Clone(environ), func(e string) bool {
		name, _, _ := strings.Cut(e, "=")
		for _, prefix := range nodeSettingPrefixes {
			if strings.HasPrefix(name, prefix) {
				dropped = dropped || strings.HasPrefix(name, "TELEGRAM_")
				return true
			}
		}
		return false
	})
	return kept, dropped
}
