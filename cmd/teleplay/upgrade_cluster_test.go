package main

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/teleplay/teleplay/catalog/pgtest"
	"github.com/teleplay/teleplay/freeport"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// testUpgradeOfACluster runs a node of the released version and a node of the current version in
// one cluster. Both must play films, whichever of them leads. The current version migrates the
// library only when it leads. After that the released version follows, but never leads. A node that has
// only the cluster secret must be able to join a leader of the other version. Followers of the
// released version must play the films of a person who was allowed in the chat, and those of a
// share until it ends.
func testUpgradeOfACluster(t *testing.T, old release) {
	needs.Program(t, "PostgreSQL")
	server, err := pgtest.Start()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = server.Close() })
	seed := fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	settings := func(more ...string) []string {
		return append(more, "DATABASE_URL="+server.URL("postgres"), "AUTH_USERS=777000001", "ADMIN_USERS=777000001")
	}
	first := settings("NODE_NAME=released", "CLUSTER_SECRET="+testClusterSecret, "CLUSTER_BIND="+seed, "CLUSTER_ADVERTISE=127.0.0.1")
	second := settings("NODE_NAME=today", "CLUSTER_SEEDS="+seed)

	f, dir := newReleasedFixture(t, old, first...), t.TempDir()
	today, url := f.addCandidate(dir, second...)
	wait.Until(t, "both nodes store files", func() bool {
		nodes := f.statusNodes(url)
		return len(nodes) == 2 && nodes[0].Share > 0 && nodes[1].Share > 0
	})
	shared := f.playAtBoth("released", url, syntheticFilm{seed: 1, size: 60 << 20}) // the film is so large that each node stores a part of it
	for _, n := range f.statusNodes(url) {
		if n.Served.Nodes == 0 {
			t.Errorf("%s got no chunks from the other node", n.Name)
		}
	}
	f.playAt(f.joinWithSecret(":", seed), shared)
	if old != firstRelease { // it took no uploads
		f.uploadInMiB(url)
	}

	if schema := schemaOf(t, server); schema != old.schema {
		t.Errorf("the library has schema %d while the released program leads, want %d", schema, old.schema)
	}

	f.node.stop()
	f.waitLeader("today", url)
	f.start(first...)
	joined := f.joinWithSecret(f.before, seed)
	f.playAt(joined, f.playAtBoth("today", url, syntheticFilm{seed: 2, size: 5<<20 + 77}))
	if old != firstRelease {
		f.uploadInMiB(f.url)
	}
	carol := f.allowStranger("Carol")
	carolsFilm := carol.ticketPath(carol.sendSynthetic(4, 1000, 0))
	checkCarolPlays := func(nodes ...string) {
		t.Helper()
		for _, node := range nodes {
			if status := f.ticketStatus(node + carolsFilm); status != http.StatusOK {
				t.Errorf("%s answers the ticket of a person who was allowed in the chat with HTTP status %d", node, status)
			}
		}
	}
	checkCarolPlays(f.url, joined)
	f.checkNarrowScopes(url, shared.id)
	checkSharedTicket(carol, f, url, joined, old.commit == firstRelease.commit)
	f.checkChildProfile(url, shared.id)

	if schema := schemaOf(t, server); schema <= old.schema {
		t.Errorf("the library still has schema %d although the current version leads", schema)
	}

	ticket := f.loginDevice(shared.id).ticket
	today.stop()
	wait.Until(t, "the released program refuses to lead", func() bool { return strings.Contains(f.node.log(), "this node cannot lead") })
	(&userData{fixture: f, want: sha256Of(&syntheticReader{seed: shared.seed, end: shared.size}).Sum(nil)}).checkPlays(ticket)
	_, url = f.addCandidate(dir, second...)
	f.playAtBoth("today", url, syntheticFilm{seed: 3, size: 5<<20 + 77})
	checkCarolPlays(url)
}

// checkSharedTicket checks that a node accepts a member's ticket for a shared film. A node that asks the leader about
// each ticket must refuse one as soon as the share has ended. That is another ticket, because the node remembers the
// leader's answer for a minute.
func checkSharedTicket(owner, member *fixture, leader, node string, asksLeader bool) {
	t := owner.t
	call := func(method, path string, in, out any) {
		if err := callJSON(t.Context(), method, leader+path, owner.token, in, out); err != nil {
			t.Fatal(err)
		}
	}
	var folder struct{ ID int32 }
	call(http.MethodPost, "/api/folders", map[string]any{"name": "Family"}, &folder)
	film, shares := owner.sendSynthetic(5, 1000, 0), fmt.Sprintf("/api/folders/%d/shares", folder.ID)
	call(http.MethodPatch, "/api/files/"+film, map[string]any{"folder_id": folder.ID}, nil)
	call(http.MethodPut, shares, map[string]any{"shares": []any{map[string]any{"user_id": nil, "can_add": false}}}, nil)
	first, second := member.ticketPath(film), member.ticketPath(film)
	before := member.ticketStatus(node + first)
	call(http.MethodPut, shares, map[string]any{"shares": []any{}}, nil)
	if after := member.ticketStatus(node + second); before != http.StatusOK || asksLeader && after != http.StatusNotFound {
		t.Errorf("%s answers a member's ticket with HTTP status %d, and with %d after the end of the share; want 200 and 404", node, before, after)
	}
}

func schemaOf(t *testing.T, server *pgtest.Server) (version int) {
	t.Helper()
	db, err := pgx.Connect(t.Context(), server.URL("postgres"))
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close(t.Context())
	if err := db.QueryRow(t.Context(), `SELECT max(version_id) FROM goose_db_version`).Scan(&version); err != nil {
		t.Fatal(err)
	}
	return version
}

// nodeInStatus has those fields of one node in the cluster's status that the tests read.
type nodeInStatus struct {
	ID      string
	Name    string
	State   string
	Leads   bool
	Share   float64
	Disk    struct{ Bytes int64 }
	Served  struct{ Nodes int } // number of chunks that the node got from other nodes
	Started *string             `json:"started_at"` // when the node started; nil = the node does not respond
}

// statusNodes returns the status of all nodes as the node at url reports it, or nil if that node
// does not respond.
func (f *fixture) statusNodes(url string) []nodeInStatus {
	var s struct{ Nodes []nodeInStatus }
	_ = callJSON(f.t.Context(), http.MethodGet, url+"/api/admin/status", f.token, nil, &s)
	return s.Nodes
}

// ownStatus returns the status of the fixture's own node, as this node reports it.
func (f *fixture) ownStatus() (n nodeInStatus) {
	if list := f.statusNodes(f.url); len(list) > 0 {
		n = list[0]
	}
	return n
}

// waitLeader waits until the node at url reports that the node called name leads, and a new folder
// can be created through the node at url.
func (f *fixture) waitLeader(name, url string) {
	f.t.Helper()
	wait.Until(f.t, name+" leads", func() bool {
		return slices.ContainsFunc(f.statusNodes(url), func(n nodeInStatus) bool { return n.Name == name && n.Leads }) &&
			callJSON(f.t.Context(), http.MethodPost, url+"/api/folders", f.token, map[string]any{"name": "led by " + name}, nil) == nil
	})
}

// syntheticFilm is a film in the library whose content is computed from seed.
type syntheticFilm struct {
	id   string
	seed uint32
	size int64
}

// playAtBoth waits until both nodes see each other and the same leader. Then it sends a new film to
// the bot and plays the film at both nodes.
func (f *fixture) playAtBoth(leader, other string, film syntheticFilm) syntheticFilm {
	f.t.Helper()
	for _, url := range []string{f.url, other} {
		wait.Until(f.t, url+" knows both nodes", func() bool {
			known := map[string]bool{}
			for _, n := range f.statusNodes(url) {
				if n.State != "gone" && n.Started != nil && n.Leads == (n.Name == leader) {
					known[n.Name] = true
				}
			}
			return known["released"] && known["today"]
		})
	}
	film.id = f.sendSynthetic(film.seed, film.size, 0)
	f.playAt(other, film)
	f.playAt(f.url, film)
	return film
}

// playAt plays a film at the node with this URL and checks the bytes.
func (f *fixture) playAt(url string, film syntheticFilm) {
	f.t.Helper()
	there, got := *f, sha256.New()
	there.url = url
	status, _, err := there.get(film.id, "", got)
	if want := sha256Of(&syntheticReader{seed: film.seed, end: film.size}); err != nil || status != http.StatusOK || !bytes.Equal(got.Sum(nil), want.Sum(nil)) {
		f.t.Errorf("film %d at %s: HTTP status %d, %v, or wrong bytes", film.seed, url, status, err)
	}
}

// joinWithSecret starts a node that gets only the cluster secret and an address of another node,
// and stores no chunks for other nodes. before has the shell commands that run before the node
// starts.
func (f *fixture) joinWithSecret(before, seed string) (url string) {
	f.t.Helper()
	port := freeport.For(f.t)
	p := startProcessUnder(f.t, before, []string{
		"CLUSTER_SECRET=" + testClusterSecret, "CLUSTER_SEEDS=" + seed, "RING_WEIGHT=0", fmt.Sprintf("CLUSTER_BIND=127.0.0.3:%d", freeport.For(f.t)), "CLUSTER_ADVERTISE=127.0.0.3",
		"TELEGRAM_DC_ADDR=" + f.tg.DCAddrs[0], "TELEGRAM_PUBLIC_KEY_FILE=" + f.tg.PublicKeyFile,
		"FFMPEG_PATH=off", "DATA_DIR=" + f.t.TempDir(), "SERVER_HOST=127.0.0.1", fmt.Sprintf("SERVER_PORT=%d", port), "PRIVATE_BIND=127.0.0.1:0", "CACHE_MEMORY=64MiB", "CACHE_DISK_SIZE=0",
	}, "serve", "--no-limits")
	waitNode(f.t, p, port)
	return fmt.Sprintf("http://127.0.0.1:%d", port)
}
