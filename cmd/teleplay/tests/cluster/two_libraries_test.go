package cluster_test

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
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

func wantResponse(f *proctest.Fixture, url string, status int, text string) {
	f.T.Helper()
	if res, body := f.GetWith(url); res.StatusCode != status || !strings.Contains(string(body), text) {
		f.T.Errorf("%.60s: status %d and %.200q, want %d and %q", url, res.StatusCode, body, status, text)
	}
}

// The leader starts a new library, whose films get the message ids of those that the follower has cached.
func TestNodesOfTwoLibraries(t *testing.T) {
	s := proctest.NewHomeSite(t, ":", 1)
	follower := s.Join(":")
	s.WaitOwners(2)
	old := s.SendSeason()
	for _, film := range old {
		s.PlayAt(follower.URL, film)
	}
	oldTicket, db := s.TicketPath(old[0].ID), &proctest.BackupFixture{Fixture: s.Fixture}
	oldPosts := strings.Join(db.Rows(`SELECT channel_message_id FROM files`), ",")
	next := proctest.NewScannedChannel(s.Fixture, "New library")
	next.SetBot(map[string]any{"role": "admin"})
	(&proctest.MovingSite{HomeSite: s, Next: next}).SetHelperRole("admin")

	s.Node.Stop()
	database, _ := filepath.Glob(filepath.Join(s.Data, config.DefaultDatabase+"*"))
	for _, file := range database {
		db.Must(os.Remove(file))
	}
	s.Settings = append(s.Settings, fmt.Sprint("TELEGRAM_STORAGE_CHANNEL_ID=", next.Peer), fmt.Sprint("PRIVATE_BIND=127.0.0.1:", freeport.For(t)))
	s.StartAndLogIn(s.LeaderSettings()...)
	films := s.SendSeason()
	if len(db.Rows(`SELECT id FROM files WHERE channel_message_id IN (`+oldPosts+`)`)) == 0 {
		t.Fatal("no film has got the message id that another one had")
	}
	wait.Until(t, "teleplay status says what to do", func() bool {
		_, out, _ := proctest.RunCommand(t, append(s.Telegram.NodeSettings(s.Data, s.Port), s.LeaderSettings()...), "status", "--once")
		out = strings.Join(strings.Fields(out), " ")
		return strings.Contains(out, "The nodes belong to different libraries.") && strings.Contains(out, "leader's library, restart this node.")
	})
	s.WaitOwners(1)
	for _, film := range films {
		s.PlayAt(s.URL, film)
	}
	wantResponse(s.Fixture, s.URL+oldTicket, http.StatusUnauthorized, "")
	for _, path := range []string{oldTicket, s.TicketPath(films[0].ID), "/api/files", "/ready"} {
		wantResponse(s.Fixture, follower.URL+path, http.StatusServiceUnavailable, "another library")
	}

	follower.Stop()
	s.StartFollower(follower)
	for _, film := range films {
		s.PlayAt(follower.URL, film)
	}
	wantResponse(s.Fixture, follower.URL+oldTicket, http.StatusUnauthorized, "")
	if left, _ := filepath.Glob(filepath.Join(s.Data, "*", fmt.Sprint(-s.Telegram.ChannelID), "*")); len(left) == 0 {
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
	seed, settings := proctest.LeaderWithoutChunks(t)
	database := "DATABASE_URL=" + server.URL("postgres")
	f := proctest.NewFixtureUnder(t, ":", append(settings, database), "--bots=3")
	film := f.StoreFilm(1)
	ticket, dir := f.TicketPath(film.ID), t.TempDir()
	start := func(channel int64) (*proctest.Process, string) {
		if err := os.WriteFile(filepath.Join(dir, config.StorageFile),
			fmt.Appendf(nil, `{"first":-1001000000009,"later":[%d]}`, f.Telegram.ChannelID), 0o600); err != nil {
			t.Fatal(err)
		}
		return f.StartCandidate(dir, database, "ADMIN_USERS=777000001", "CLUSTER_SEEDS="+seed, fmt.Sprint("TELEGRAM_STORAGE_CHANNEL_ID=", channel))
	}

	standby, url := start(-1001000000009)
	wait.Until(t, "the alarm names the setting", func() bool {
		return strings.Contains(standby.Log(), fmt.Sprint("set TELEGRAM_STORAGE_CHANNEL_ID=", f.Telegram.ChannelID))
	})
	f.WantStatus(url+ticket, film, http.StatusServiceUnavailable)
	for _, leads := range []bool{false, true} {
		standby.Stop()
		if leads {
			f.Node.Stop()
		}
		standby, url = start(f.Telegram.ChannelID)
		wait.Until(t, "the standby has started again by itself", func() bool { return strings.Count(standby.Log(), "ready for requests") == 2 })
		proctest.WaitServing(t, standby, url)
		f.WantStatus(url+ticket, film, http.StatusPartialContent)
	}
}

// The library names other documents than the posts have, and nobody has edited these. The follower downloads.
func TestPostsWithOtherDocuments(t *testing.T) {
	t.Parallel()
	seed, settings := proctest.LeaderWithoutChunks(t)
	f := proctest.NewFixtureUnder(t, ":", settings, "--bots=3")
	f.Seed = seed
	atLeader, atFollower, kept, imported := f.StoreFilm(1), f.StoreFilm(2), f.StoreFilm(3), f.StoreFilm(4)
	f.Node.Stop()
	db, err := sql.Open("sqlite", filepath.Join(f.Data, config.DefaultDatabase))
	if err == nil {
		_, err = db.Exec(`UPDATE files SET document_id = CASE WHEN id <> ` + imported.ID + ` THEN id END`)
		err = errors.Join(err, db.Close())
	}
	if err != nil {
		t.Fatal(err)
	}
	f.Start(settings...)
	url := f.JoinOwner()
	f.WantStatus(f.URL+f.TicketPath(atLeader.ID), atLeader, http.StatusGone)
	f.WantStatus(url+f.TicketPath(atFollower.ID), atFollower, http.StatusGone)
	f.WantStatus(url+f.TicketPath(imported.ID), imported, http.StatusPartialContent)
	(&proctest.HomeSite{Fixture: f}).WaitLimit(proctest.StoredFilmSize)
	f.Call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(kept.ID)}, nil)
	waitMissing(f, kept, true)
	f.WantStatus(url+f.TicketPath(kept.ID), kept, http.StatusGone)
}
