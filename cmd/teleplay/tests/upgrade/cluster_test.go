package upgrade_test

import (
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/teleplay/teleplay/catalog/pgtest"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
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
	first := settings("NODE_NAME=released", "CLUSTER_SECRET="+proctest.ClusterSecret, "CLUSTER_BIND="+seed, "CLUSTER_ADVERTISE=127.0.0.1")
	second := settings("NODE_NAME=today", "CLUSTER_SEEDS="+seed)

	f, dir := newReleasedFixture(t, old, first...), t.TempDir()
	today, url := f.AddCandidate(dir, second...)
	wait.Until(t, "both nodes store files", func() bool {
		nodes := f.StatusNodes(url)
		return len(nodes) == 2 && nodes[0].Share > 0 && nodes[1].Share > 0
	})
	shared := playAtBoth(f, "released", url, proctest.SyntheticFilm{Seed: 1, Size: 60 << 20}) // the film is so large that each node stores a part of it
	for _, n := range f.StatusNodes(url) {
		if n.Served.Nodes == 0 {
			t.Errorf("%s got no chunks from the other node", n.Name)
		}
	}
	f.PlayAt(f.JoinWithSecret(":", seed), shared)
	if old != firstRelease { // it took no uploads
		uploadInMiB(f, url)
	}

	if schema := schemaOf(t, server); schema != old.schema {
		t.Errorf("the library has schema %d while the released program leads, want %d", schema, old.schema)
	}

	f.Node.Stop()
	waitLeader(f, "today", url)
	f.Start(first...)
	joined := f.JoinWithSecret(f.Before, seed)
	f.PlayAt(joined, playAtBoth(f, "today", url, proctest.SyntheticFilm{Seed: 2, Size: 5<<20 + 77}))
	if old != firstRelease {
		uploadInMiB(f, f.URL)
	}
	carol := f.AllowStranger("Carol")
	carolsFilm := carol.TicketPath(carol.SendSynthetic(4, 1000, 0))
	checkCarolPlays := func(nodes ...string) {
		t.Helper()
		for _, node := range nodes {
			if status := ticketStatus(f, node+carolsFilm); status != http.StatusOK {
				t.Errorf("%s answers the ticket of a person who was allowed in the chat with HTTP status %d", node, status)
			}
		}
	}
	checkCarolPlays(f.URL, joined)
	checkNarrowScopes(f, url, shared.ID)
	checkSharedTicket(carol, f, url, joined, old == firstRelease)
	checkChildProfile(f, url, shared.ID)

	if schema := schemaOf(t, server); schema <= old.schema {
		t.Errorf("the library still has schema %d although the current version leads", schema)
	}

	ticket := loginDevice(f, shared.ID).ticket
	today.Stop()
	wait.Until(t, "the released program refuses to lead", func() bool { return strings.Contains(f.Node.Log(), "this node cannot lead") })
	(&userData{Fixture: f, want: proctest.SHA256Of(&proctest.SyntheticReader{Seed: shared.Seed, End: shared.Size}).Sum(nil)}).checkPlays(ticket)
	_, url = f.AddCandidate(dir, second...)
	playAtBoth(f, "today", url, proctest.SyntheticFilm{Seed: 3, Size: 5<<20 + 77})
	checkCarolPlays(url)
}

// checkSharedTicket checks that a node accepts a member's ticket for a shared film. A node that asks the leader about
// each ticket must refuse one as soon as the share has ended. That is another ticket, because the node remembers the
// leader's answer for a minute.
func checkSharedTicket(owner, member *proctest.Fixture, leader, node string, asksLeader bool) {
	t := owner.T
	call := func(method, path string, in, out any) {
		if err := httpcall.JSON(t.Context(), method, leader+path, owner.Token, in, out); err != nil {
			t.Fatal(err)
		}
	}
	var folder struct{ ID int32 }
	call(http.MethodPost, "/api/folders", map[string]any{"name": "Family"}, &folder)
	film, shares := owner.SendSynthetic(5, 1000, 0), fmt.Sprintf("/api/folders/%d/shares", folder.ID)
	call(http.MethodPatch, "/api/files/"+film, map[string]any{"folder_id": folder.ID}, nil)
	call(http.MethodPut, shares, map[string]any{"shares": []any{map[string]any{"user_id": nil, "can_add": false}}}, nil)
	first, second := member.TicketPath(film), member.TicketPath(film)
	before := ticketStatus(member, node+first)
	call(http.MethodPut, shares, map[string]any{"shares": []any{}}, nil)
	if after := ticketStatus(member, node+second); before != http.StatusOK || asksLeader && after != http.StatusNotFound {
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

// ownStatus returns the status of the fixture's own node, as this node reports it.
func ownStatus(f *proctest.Fixture) (n proctest.NodeInStatus) {
	if list := f.StatusNodes(f.URL); len(list) > 0 {
		n = list[0]
	}
	return n
}

// waitLeader waits until the node at url reports that the node called name leads, and a new folder
// can be created through the node at url.
func waitLeader(f *proctest.Fixture, name, url string) {
	f.T.Helper()
	wait.Until(f.T, name+" leads", func() bool {
		return slices.ContainsFunc(f.StatusNodes(url), func(n proctest.NodeInStatus) bool { return n.Name == name && n.Leads }) &&
			httpcall.JSON(f.T.Context(), http.MethodPost, url+"/api/folders", f.Token, map[string]any{"name": "led by " + name}, nil) == nil
	})
}

// playAtBoth waits until both nodes see each other and the same leader. Then it sends a new film to
// the bot and plays the film at both nodes.
func playAtBoth(f *proctest.Fixture, leader, other string, film proctest.SyntheticFilm) proctest.SyntheticFilm {
	f.T.Helper()
	for _, url := range []string{f.URL, other} {
		wait.Until(f.T, url+" knows both nodes", func() bool {
			known := map[string]bool{}
			for _, n := range f.StatusNodes(url) {
				if n.State != "gone" && n.Started != nil && n.Leads == (n.Name == leader) {
					known[n.Name] = true
				}
			}
			return known["released"] && known["today"]
		})
	}
	film.ID = f.SendSynthetic(film.Seed, film.Size, 0)
	f.PlayAt(other, film)
	f.PlayAt(f.URL, film)
	return film
}

// uploadInMiB uploads a file through a node in pieces of 1 MiB, which nodes of all versions take. It sends each
// piece twice, so that the node must also pass on a refusal.
func uploadInMiB(f *proctest.Fixture, url string) {
	f.T.Helper()
	const size = 2<<20 + 77
	res, _ := proctest.SendWithToken(f.T, f.Token, "POST", url+"/api/uploads", nil, "Upload-Length", strconv.Itoa(size), "Upload-Metadata", "filename YS5iaW4=")
	if res.StatusCode != 201 {
		f.T.Fatalf("beginning an upload at %s gives status %d", url, res.StatusCode)
	}
	for offset := 0; offset < size; offset += 1 << 20 {
		for _, want := range []int{204, 409} {
			got, body := proctest.SendWithToken(f.T, f.Token, "PATCH", url+res.Header.Get("Location"), make([]byte, min(1<<20, size-offset)),
				"Upload-Offset", strconv.Itoa(offset), "Content-Type", "application/offset+octet-stream")
			if got.StatusCode != want {
				f.T.Fatalf("the piece at %d gives status %d at %s, want %d: %s", offset, got.StatusCode, url, want, body)
			}
		}
	}
}
