package cluster_test

import (
	"bytes"
	"crypto/tls"
	"database/sql"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/pgtest"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/commands"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/cluster/invitation"
	"github.com/teleplay/teleplay/internal/cluster/network"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
	"github.com/teleplay/teleplay/ring"
)

// invitingNode is a node that is alone, and would answer other nodes on a loopback address.
type invitingNode struct{ *proctest.Fixture }

func newInvitingNode(t *testing.T) invitingNode {
	return invitingNode{proctest.NewFixtureUnder(t, ":", []string{"AUTH_USERS=777000001", fmt.Sprint("CLUSTER_BIND=127.0.0.1:", freeport.For(t))}, "--bots=1")}
}

func (n invitingNode) invite() (id int32, _ invitation.Line) {
	n.T.Helper()
	var made struct {
		ID   int32
		Line string
	}
	n.Call(http.MethodPost, "/api/admin/invitations", map[string]any{}, &made)
	wait.Until(n.T, "the node is a cluster", func() bool {
		var list struct{ Alone bool }
		return n.API(n.T.Context(), http.MethodGet, "/api/admin/machines", nil, &list) == nil && !list.Alone
	})
	return made.ID, check.Must(invitation.Parse(made.Line))(n.T)
}

// join runs teleplay cluster join on a new machine. It returns what that prints, and the secret that it has saved.
func join(t *testing.T, line string, env ...string) (printed, secret string) {
	var out strings.Builder
	env = append([]string{"DATA_DIR=" + t.TempDir(), fmt.Sprint("CLUSTER_BIND=127.0.0.2:", freeport.For(t))}, env...)
	commands.Run(t.Context(), &cli.Program{Args: []string{"cluster", "join", line}, Env: env, Stdout: &out, Stderr: &out})
	s, _, _ := config.Read(env, t.TempDir())
	return out.String(), string(s.ClusterSecret)
}

func wantRefusal(t *testing.T, line, reason string, env ...string) {
	t.Helper()
	if printed, secret := join(t, line, env...); secret != "" || !strings.Contains(printed, reason) {
		t.Errorf("joining prints %q and saves the secret %q, want the refusal %q", printed, secret, reason)
	}
}

func TestInvitationsAreRefusedWithTheReason(t *testing.T) {
	t.Parallel()
	n := newInvitingNode(t)
	_, line := n.invite()
	_, report := n.GetWith(n.URL+"/api/admin/report", "Authorization", "Bearer "+n.Token)
	proctest.WantText(t, string(report), "messages.sendMessage") // the login link, from before the node's restart as a cluster
	otherToken, otherKey := line, line
	otherToken.Token[0]++
	otherKey.Key[0]++
	wantRefusal(t, "hello", "This is not an invitation")
	wantRefusal(t, line.String()[:80], "incomplete or was altered")
	wantRefusal(t, otherToken.String(), "unknown to the leader: it was altered")
	wantRefusal(t, otherKey.String(), "not the one that has made this invitation")
	wantRefusal(t, line.String(), "sets SITE", "SITE=elsewhere")
	wantRefusal(t, line.String(), "its own bot", "TELEGRAM_BOT_TOKEN="+n.Telegram.Bots[0].Token)

	_, unused := n.invite()
	id, withdrawn := n.invite()
	n.Call(http.MethodDelete, fmt.Sprint("/api/admin/invitations/", id), nil, nil)
	id, expired := n.invite()
	n.Node.Kill()
	db := check.Must(sql.Open("sqlite", filepath.Join(n.Data, config.DefaultDatabase)))(t)
	check.Must(db.Exec(`UPDATE invitations SET expires_at = expires_at - $2 WHERE id = $1`, id, (24 * time.Hour).Milliseconds()))(t)
	check.OK(t, db.Close())
	n.Start("CLUSTER_BIND=" + line.Leader.String())
	wantRefusal(t, withdrawn.String(), "was withdrawn")
	wantRefusal(t, expired.String(), "has expired")
	printed, _ := join(t, line.String())
	proctest.WantText(t, printed, "has joined")
	wantRefusal(t, line.String(), "has been used already")

	n.Node.Kill()
	check.OK(t, os.Remove(filepath.Join(n.Data, "telegram.keys")))
	n.Start("CLUSTER_BIND="+line.Leader.String(), "JWT_SECRET="+strings.Repeat("new", 12))
	wantRefusal(t, unused.String(), "a new JWT_SECRET")
}

// relayed returns a line whose connections go to handle. stop waits until they have ended.
func relayed(t *testing.T, line invitation.Line, handle func(net.Conn)) (_ string, stop func()) {
	ln := check.Must(net.Listen("tcp", "127.0.0.1:0"))(t)
	var serving sync.WaitGroup
	serving.Go(func() {
		for conn, err := ln.Accept(); err == nil; conn, err = ln.Accept() {
			handle(conn)
			conn.Close()
		}
	})
	line.Leader = netip.AddrPortFrom(line.Leader.Addr(), uint16(ln.Addr().(*net.TCPAddr).Port-1))
	return line.String(), func() { ln.Close(); serving.Wait() }
}

// pass copies one direction of a connection, and returns its bytes. It alters the one with the index flip.
func pass(to, from net.Conn, flip int) (seen []byte) {
	defer to.Close()
	for b := make([]byte, 4096); ; {
		n, err := from.Read(b)
		if at := flip - len(seen); at >= 0 && at < n {
			b[at] ^= 1
		}
		seen = append(seen, b[:n]...)
		if _, failed := to.Write(b[:n]); err != nil || failed != nil {
			return seen
		}
	}
}

func TestARelayGainsNoSecret(t *testing.T) {
	t.Parallel()
	n := newInvitingNode(t)
	_, line := n.invite()
	leader := network.RequestPort(line.Leader).String()

	var got []byte
	own := &tls.Config{Certificates: []tls.Certificate{check.Must(ring.TemporaryIdentity())(t).Certificate()}}
	text, stop := relayed(t, line, func(conn net.Conn) { got, _ = io.ReadAll(tls.Server(conn, own)) })
	wantRefusal(t, text, "not the one that has made this invitation")
	stop()
	check.Equal(t, string(got), "")

	// It alters the first connections in one direction each, and only reads the later ones.
	var traffic [][]byte
	flips := [][2]int{{20, -1}, {-1, 20}, {700, -1}, {-1, 1500}}
	text, stop = relayed(t, line, func(conn net.Conn) {
		if there, err := net.Dial("tcp", leader); err == nil {
			flip, answer := append(flips, [2]int{-1, -1})[min(len(traffic)/2, len(flips))], make(chan []byte)
			go func() { answer <- pass(conn, there, flip[1]) }()
			traffic = append(traffic, pass(there, conn, flip[0]), <-answer)
		}
	})
	_, secret := join(t, text)
	stop()
	saved, _, _ := config.Read([]string{"DATA_DIR=" + n.Data}, t.TempDir())
	check.Equal(t, []any{secret, len(traffic) / 2}, []any{string(saved.ClusterSecret), len(flips) + 2})

	// It asks as a guest for what only nodes may have.
	guest := &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{ServerName: invitation.ServerName, InsecureSkipVerify: true}}}
	for _, path := range []string{"/", "/peer/v1/setup", "/peer/v1/api/files"} {
		res := check.Must(guest.Post("https://"+leader+path, "", strings.NewReader(`{"address":"127.0.0.9:7946","accept":true}`)))(t)
		body := check.Must(io.ReadAll(res.Body))(t)
		res.Body.Close()
		proctest.WantText(t, string(body), "unknown to the leader")
		traffic = append(traffic, body)
	}
	for _, hidden := range []string{secret, proctest.Secret, string(line.Token[:]), string(check.Must(json.Marshal(line.Token))(t))} {
		if bytes.Contains(slices.Concat(traffic...), []byte(hidden)) || strings.Contains(n.Node.Log(), hidden) {
			t.Errorf("the relay or the log has got %q", hidden)
		}
	}
}

// The node was off when it was removed, and then takes the lease in PostgreSQL before any other could tell it.
func TestARemovedNodeNeitherLeadsNorKeepsItsID(t *testing.T) {
	t.Parallel()
	needs.Program(t, "PostgreSQL")
	postgres := check.Must(pgtest.Start())(t)
	t.Cleanup(func() { _ = postgres.Close() })
	database, seed, dir := "DATABASE_URL="+postgres.URL("postgres"), fmt.Sprint("127.0.0.1:", freeport.For(t)), t.TempDir()
	f := proctest.NewFixtureUnder(t, ":", proctest.ClusterSettings(seed, database, "AUTH_USERS=777000001"), "--bots=1")
	other, _ := f.AddCandidate(dir, database, "CLUSTER_SEEDS="+seed)
	wait.Until(t, "the leader knows the other node", func() bool { return len(f.StatusNodes(f.URL)) == 2 })
	id, copied := f.StatusNodes(f.URL)[1].ID, t.TempDir()
	other.Stop()
	check.OK(t, os.Link(filepath.Join(dir, "node.key"), filepath.Join(copied, "node.key")))
	f.Call(http.MethodPost, "/api/admin/nodes/"+id+"/remove", map[string]any{"silent": true}, nil)
	wait.Until(t, "it is removed", func() bool { return len(f.StatusNodes(f.URL)) == 1 })

	_, line := invitingNode{f}.invite()
	printed, _ := join(t, line.String(), "DATA_DIR="+copied)
	proctest.WantText(t, printed, "has joined")
	if string(check.Must(ring.OpenIdentity(copied))(t).ID()) == id {
		t.Error("it has joined with the id that is out")
	}

	f.Node.Stop()
	other, _ = f.StartCandidate(dir, database)
	check.Equal(t, other.WaitExit(), 0)
	proctest.WantText(t, other.Log(), "an administrator has removed it")
}
