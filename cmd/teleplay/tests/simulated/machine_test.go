package simulated_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/recovery"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/cluster"
	"github.com/teleplay/teleplay/ring"
	"github.com/teleplay/teleplay/ring/ringtest"
)

// simulatedMachine connects one run of a node with the simulated network and the fake Telegram.
type simulatedMachine struct {
	network *ringtest.Network
	host    netip.Addr
	power   context.Context // ends with a crash

	wrapListener  func(net.Listener) net.Listener // may be nil
	laterProtocol int
}

func (m simulatedMachine) serverNetwork() cluster.Network {
	return cluster.Network{
		Listen: func(address string) (net.Listener, error) {
			ln, err := m.network.ListenStream(netip.MustParseAddrPort(address))
			if err == nil && m.wrapListener != nil {
				return m.wrapListener(ln), nil
			}
			return ln, err
		},
		Dial: func(ctx context.Context, address string) (net.Conn, error) {
			return m.connect(func() (net.Conn, error) { return m.network.Dial(ctx, m.host, address) })
		},
		NewRing: func(o ring.Options) (*ring.Ring, error) {
			o.Listen = m.network.Listen
			o.Protocol += m.laterProtocol
			return ring.New(o)
		},
	}
}

// connect opens a connection that ends with a crash.
func (m simulatedMachine) connect(dial func() (net.Conn, error)) (net.Conn, error) {
	if m.power.Err() != nil {
		return nil, net.ErrClosed
	}
	conn, err := dial()
	if err == nil {
		context.AfterFunc(m.power, func() { conn.Close() })
	}
	return conn, err
}

// crash ends the node as kill -9 does: it tells nobody, and its data directory stays as it is at this moment.
func (n *simulatedNode) crash() {
	synctest.Wait()
	disk := filepath.Join(n.t.TempDir(), "disk")
	n.must(os.CopyFS(disk, os.DirFS(n.data)))
	n.cutPower()
	n.network.Kill(n.host)
	synctest.Wait()
	n.stop()
	n.must(os.RemoveAll(n.data))
	n.must(os.Rename(disk, n.data))
}

func clusterSettings(own netip.Addr, others ...netip.Addr) []string {
	var seeds []string
	for _, other := range others {
		seeds = append(seeds, fmt.Sprintf("%v:7946", other))
	}
	return []string{"CLUSTER_SECRET=" + proctest.ClusterSecret, fmt.Sprintf("CLUSTER_BIND=%v:7946", own),
		"CLUSTER_SEEDS=" + strings.Join(seeds, ","), fmt.Sprint("NODE_NAME=", own)}
}

// addFollower restarts the node as the leader of a cluster, and returns a second node, which has no bots.
func (n *simulatedNode) addFollower(env ...string) *simulatedNode {
	machine := *n.simulatedTelegram
	machine.data = n.t.TempDir()
	f := &simulatedNode{simulatedTelegram: &machine, network: n.network, host: n.host.Next(), follows: true}
	f.log = n.log.With("node", "follower")
	f.env = slices.Concat(n.env, clusterSettings(f.host, n.host), env)
	n.env = append(n.env, clusterSettings(n.host, f.host)...)
	n.stop()
	n.start()
	f.start()
	n.t.Cleanup(func() { f.stop() })
	return f
}

// rebuild runs teleplay rebuild on the stopped node's machine, and returns what it prints.
func (n *simulatedNode) rebuild() (string, error) {
	proctest.SkipMigrations(n.t, n.data)
	var out strings.Builder
	s := n.connectedSettings()
	err := recovery.RebuildWith(n.t.Context(), &cli.Program{Stdin: &bytes.Buffer{}, Stdout: &out, Stderr: io.Discard}, &s)
	return out.String(), err
}

// restoreHere runs teleplay restore on the stopped node's machine, whose library it replaces. file may be "".
func (n *simulatedNode) restoreHere(key backup.Key, file string, env ...string) (string, error) {
	proctest.SkipMigrations(n.t, n.data)
	var out strings.Builder
	env = slices.Concat(n.environment(), env, []string{recovery.KeySetting + "=" + key.String()})
	ctx, p := n.t.Context(), &cli.Program{Env: env, Stdin: &bytes.Buffer{}, Stdout: &out, Stderr: io.Discard}
	settings, err := recovery.NewRestoreSettings(ctx, p)
	n.must(err)
	n.must(settings.AskKey(ctx))
	r := &recovery.Restore{Program: p, Settings: settings, Log: n.log, Dir: n.t.TempDir(), OnlyFile: file != ""}
	defer r.Close()
	r.Telegram = n.connection(&settings.Settings, n.t.TempDir())
	r.Replaced, err = recovery.CheckRestoreTarget(ctx, &settings.Settings)
	n.must(err)
	if file != "" {
		n.must(r.ReadFile(ctx, file, time.Time{}))
	} else {
		n.must(r.ReadHome(ctx, time.Time{}))
	}
	if err = r.ReadChannel(ctx, time.Time{}); err == nil {
		err = r.Finish(ctx)
	}
	return out.String(), err
}

// chunkFiles returns the paths of the chunks on the node's disk.
func (n *simulatedNode) chunkFiles() (kept, others []string) {
	all, err := filepath.Glob(filepath.Join(n.data, "cache", "*", "??", "*"))
	n.must(err)
	for _, name := range all {
		if strings.HasPrefix(filepath.Ext(name), ".kept") {
			kept = append(kept, name)
		} else {
			others = append(others, name)
		}
	}
	return kept, others
}
