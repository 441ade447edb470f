package main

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

	"github.com/teleplay/teleplay/backup"
	"github.com/teleplay/teleplay/internal/server"
	"github.com/teleplay/teleplay/ring"
	"github.com/teleplay/teleplay/ring/ringtest"
)

// simulatedMachine connects one run of a node with the simulated network and the fake Telegram.
type simulatedMachine struct {
	network *ringtest.Network
	host    netip.Addr
	power   context.Context // ends with a crash
}

func (m simulatedMachine) serverNetwork() server.Network {
	return server.Network{
		Listen: func(address string) (net.Listener, error) {
			return m.network.ListenStream(netip.MustParseAddrPort(address))
		},
		Dial: func(ctx context.Context, address string) (net.Conn, error) {
			return m.connect(func() (net.Conn, error) { return m.network.Dial(ctx, m.host, address) })
		},
		NewRing: func(o ring.Options) (*ring.Ring, error) {
			o.Listen = m.network.Listen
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

// addFollower restarts the node as the leader of a cluster, and returns a second node, which has no bots.
func (n *simulatedNode) addFollower() *simulatedNode {
	machine := *n.simulatedTelegram
	machine.data = n.t.TempDir()
	f := &simulatedNode{simulatedTelegram: &machine, network: n.network, host: n.host.Next(), follows: true}
	f.log = n.log.With("node", "follower")
	cluster := func(own, other netip.Addr) []string {
		return []string{"CLUSTER_SECRET=" + testClusterSecret, fmt.Sprintf("CLUSTER_BIND=%v:7946", own), fmt.Sprintf("CLUSTER_SEEDS=%v:7946", other), fmt.Sprint("NODE_NAME=", own)}
	}
	f.env = slices.Concat(n.env, cluster(f.host, n.host))
	n.env = append(n.env, cluster(n.host, f.host)...)
	n.stop()
	n.start()
	f.start()
	n.t.Cleanup(func() { f.stop() })
	return f
}

// rebuild runs teleplay rebuild on the stopped node's machine, and returns what it prints.
func (n *simulatedNode) rebuild() (string, error) {
	var out strings.Builder
	s := n.connectedSettings()
	err := rebuildWith(n.t.Context(), &program{stdin: &bytes.Buffer{}, stdout: &out, stderr: io.Discard}, &s)
	return out.String(), err
}

// restoreHere runs teleplay restore on the stopped node's machine, whose library it replaces. file may be "".
func (n *simulatedNode) restoreHere(key backup.Key, file string, env ...string) (string, error) {
	var out strings.Builder
	env = slices.Concat(n.environment(), env, []string{recoveryKeySetting + "=" + key.String()})
	ctx, p := n.t.Context(), &program{env: env, stdin: &bytes.Buffer{}, stdout: &out, stderr: io.Discard}
	settings, err := newRestoreSettings(ctx, p)
	n.must(err)
	n.must(settings.askKey(ctx))
	r := &restore{program: p, settings: settings, log: n.log, dir: n.t.TempDir(), onlyFile: file != ""}
	defer r.close()
	r.telegram = n.connection(&settings.settings, n.t.TempDir())
	r.replaced, err = checkRestoreTarget(ctx, &settings.settings)
	n.must(err)
	if file != "" {
		n.must(r.readFile(ctx, file, time.Time{}))
	} else {
		n.must(r.readHome(ctx, time.Time{}))
	}
	if err = r.readChannel(ctx, time.Time{}); err == nil {
		err = r.finish(ctx)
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
