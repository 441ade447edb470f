package main

import (
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/catalog/pgtest"
	"github.com/teleplay/teleplay/freeport"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

func (f *fixture) wantResponse(url string, status int, text string) {
	f.t.Helper()
	if res, body := f.getWith(url); res.StatusCode != status || !strings.Contains(string(body), text) {
		f.t.Errorf("%.60s: status %d and %.200q, want %d and %q", url, res.StatusCode, body, status, text)
	}
}

// The leader starts a new library, whose films get the message ids of those that the follower has cached.
func TestNodesOfTwoLibraries(t *testing.T) {
	s := newHomeSite(t, ":", 1)
	follower := s.join(":")
	s.waitOwners(2)
	old := s.sendSeason()
	for _, film := range old {
		s.playAt(follower.url, film)
	}
	oldTicket, db := s.ticketPath(old[0].id), &backupFixture{fixture: s.fixture}
	oldPosts := strings.Join(db.rows(`SELECT channel_message_id FROM files`), ",")
	next := newScannedChannel(s.fixture, "New library")
	next.setBot(map[string]any{"role": "admin"})
	(&movingSite{homeSite: s, next: next}).setHelperRole("admin")

	s.node.stop()
	database, _ := filepath.Glob(filepath.Join(s.data, config.DefaultDatabase+"*"))
	for _, file := range database {
		db.must(os.Remove(file))
	}
	s.settings = append(s.settings, fmt.Sprint("TELEGRAM_STORAGE_CHANNEL_ID=", next.Peer), fmt.Sprint("PRIVATE_BIND=127.0.0.1:", freeport.For(t)))
	s.startAndLogIn(s.leaderSettings()...)
	films := s.sendSeason()
	if len(db.rows(`SELECT id FROM files WHERE channel_message_id IN (`+oldPosts+`)`)) == 0 {
		t.Fatal("no film has got the message id that another one had")
	}
	wait.Until(t, "teleplay status says what to do", func() bool {
		_, out, _ := runCommand(t, append(s.tg.nodeSettings(s.data, s.port), s.leaderSettings()...), "status", "--once")
		out = strings.Join(strings.Fields(out), " ")
		return strings.Contains(out, "The nodes belong to different libraries.") && strings.Contains(out, "leader's library, restart this node.")
	})
	s.waitOwners(1)
	for _, film := range films {
		s.playAt(s.url, film)
	}
	s.wantResponse(s.url+oldTicket, http.StatusUnauthorized, "")
	for _, path := range []string{oldTicket, s.ticketPath(films[0].id), "/api/files", "/ready"} {
		s.wantResponse(follower.url+path, http.StatusServiceUnavailable, "another library")
	}

	follower.stop()
	s.startFollower(follower)
	for _, film := range films {
		s.playAt(follower.url, film)
	}
	s.wantResponse(follower.url+oldTicket, http.StatusUnauthorized, "")
	if left, _ := filepath.Glob(filepath.Join(s.data, "*", fmt.Sprint(-s.tg.ChannelID), "*")); len(left) == 0 {
		t.Error("the cache of the former library is gone")
	}
}

// A library has begun in the channel to which a former one had moved. The standby's data directory still says so.
func TestStandbyOfAFormerLibrary(t *testing.T) {
	needs.Program(t, "PostgreSQL")
	t.Parallel()
	server, err := pgtest.Start()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = server.Close() })
	seed, settings := leaderWithoutChunks(t)
	database := "DATABASE_URL=" + server.URL("postgres")
	f := newFixtureUnder(t, ":", append(settings, database), "--bots=3")
	film := f.storeFilm(1)
	ticket, dir := f.ticketPath(film.id), t.TempDir()
	start := func(channel int64) (*process, string) {
		if err := os.WriteFile(filepath.Join(dir, config.StorageFile), fmt.Appendf(nil, `{"first":-1001000000009,"later":[%d]}`, f.tg.ChannelID), 0o600); err != nil {
			t.Fatal(err)
		}
		return f.startCandidate(dir, database, "CLUSTER_SEEDS="+seed, fmt.Sprint("TELEGRAM_STORAGE_CHANNEL_ID=", channel))
	}

	standby, url := start(-1001000000009)
	wait.Until(t, "the alarm names the setting", func() bool {
		return strings.Contains(standby.log(), fmt.Sprint("set TELEGRAM_STORAGE_CHANNEL_ID=", f.tg.ChannelID))
	})
	f.wantStatus(url+ticket, film, http.StatusServiceUnavailable)
	for _, leads := range []bool{false, true} {
		standby.stop()
		if leads {
			f.node.stop()
		}
		standby, url = start(f.tg.ChannelID)
		wait.Until(t, "the standby has started again by itself", func() bool { return strings.Count(standby.log(), "ready for requests") == 2 })
		waitServing(t, standby, url)
		f.wantStatus(url+ticket, film, http.StatusPartialContent)
	}
}

// The library names other documents than the posts have, and nobody has edited these. The follower downloads.
func TestPostsWithOtherDocuments(t *testing.T) {
	t.Parallel()
	seed, settings := leaderWithoutChunks(t)
	f := newFixtureUnder(t, ":", settings, "--bots=3")
	f.seed = seed
	atLeader, atFollower, kept, imported := f.storeFilm(1), f.storeFilm(2), f.storeFilm(3), f.storeFilm(4)
	f.node.stop()
	db, err := sql.Open("sqlite", filepath.Join(f.data, config.DefaultDatabase))
	if err == nil {
		_, err = db.Exec(`UPDATE files SET document_id = CASE WHEN id <> ` + imported.id + ` THEN id END`)
		err = errors.Join(err, db.Close())
	}
	if err != nil {
		t.Fatal(err)
	}
	f.start(settings...)
	url := f.joinOwner()
	f.wantStatus(f.url+f.ticketPath(atLeader.id), atLeader, http.StatusGone)
	f.wantStatus(url+f.ticketPath(atFollower.id), atFollower, http.StatusGone)
	f.wantStatus(url+f.ticketPath(imported.id), imported, http.StatusPartialContent)
	(&homeSite{fixture: f}).waitLimit(storedFilmSize)
	f.call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(kept.id)}, nil)
	f.waitMissing(kept, true)
	f.wantStatus(url+f.ticketPath(kept.id), kept, http.StatusGone)
}
