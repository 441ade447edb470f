package cluster_test

import (
	"bytes"
	"database/sql"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// Three channels have a film of the same size in their first posts. The followers' bot is only in two of them.
func TestEqualMessageIDsOnThreeNodes(t *testing.T) {
	t.Parallel()
	s := proctest.NewHomeSite(t, ":", 1)
	nodes := []string{s.URL, s.Join(":").URL, s.Join(":").URL}
	s.WaitOwners(3)
	leaders, everybodys := proctest.NewScannedChannel(s.Fixture, "Films"), proctest.NewScannedChannel(s.Fixture, "More films")
	everybodys.Control("PUT", fmt.Sprint("/channels/{id}/members/", s.Telegram.Bots[1].ID), map[string]any{"role": "admin"}, nil)
	stored, attached, unplayed := s.SendVideo("Stored.mkv", proctest.EpisodeSize), leaders.AttachFilm(101), everybodys.AttachFilm(102)
	backups := &proctest.BackupFixture{Fixture: s.Fixture, People: []*demo.Client{&s.Client}}
	ids := backups.Rows(`SELECT DISTINCT coalesce(message, channel_message_id) FROM files LEFT JOIN post_addresses ON number = channel_message_id`)
	if len(ids) != 1 {
		t.Fatalf("the posts have the message ids %v, want equal ones", ids)
	}
	playAll := func(when string, films ...proctest.SyntheticFilm) {
		t.Helper()
		for _, film := range films {
			for _, url := range nodes {
				s.PlayAt(url, film)
			}
		}
		if t.Failed() {
			t.Fatal("that was", when)
		}
	}
	playAll("at first", stored, attached)
	backups.Key = s.RecoveryKey()
	backups.BackUp()

	number := func() string {
		return backups.Rows(`SELECT channel_message_id FROM files WHERE id = ` + attached.ID)[0]
	}
	replace := func(seed uint32) (document string) {
		var post struct {
			Media struct {
				Document string `json:"document_id"`
			}
		}
		leaders.Control("PATCH", "/channels/{id}/messages/1", proctest.EpisodePost("Film.mkv", seed), &post)
		attached.Seed = seed
		return post.Media.Document
	}
	seen := map[string]bool{}
	wantNewValidators := func(names ...string) {
		t.Helper()
		res, _ := s.GetWith(nodes[1]+s.TicketPath(attached.ID), "Range", "bytes=0-0")
		for _, name := range names {
			value := res.Header.Get(name)
			if seen[value] {
				t.Errorf("other bytes have the same %s: %s", name, value)
			}
			seen[value] = true
		}
	}
	wantNewValidators("ETag", "Last-Modified")
	first := number()
	replace(103)
	wait.Until(t, "the library has the new file", func() bool { return number() != first })
	playAll("after the owner has replaced the file", stored, attached)
	wantNewValidators("ETag")
	forgotten, oldTicket, unplayedTicket := number(), s.TicketPath(attached.ID), s.TicketPath(unplayed.ID)
	otherTag := backups.Rows(`SELECT tag % 65535 + 1 FROM post_addresses WHERE number = ` + forgotten)[0]

	s.Node.Stop()
	s.PlayAt(nodes[2], attached) // with the grant from its last request
	if res, body := s.GetWith(nodes[1] + unplayedTicket); !bytes.Equal(body, proctest.EpisodeBytes(102)) {
		t.Errorf("without a leader, a ticket gives status %d or wrong bytes", res.StatusCode)
	}
	restoreAndEdit(s, backups.Key, `INSERT INTO post_addresses (number, tag, channel, message, document, attached) VALUES (?, ?, ?, 1, ?, true)`,
		forgotten, otherTag, leaders.Peer, replace(104))
	wait.Until(t, "the next file has got the forgotten number", func() bool { return number() == forgotten })
	playAll("after the restore", stored, attached, unplayed)
	wantNewValidators("ETag")
	for _, url := range nodes {
		if res, body := s.GetWith(url + oldTicket); !bytes.Equal(body, proctest.EpisodeBytes(103)) {
			t.Errorf("the ticket from before the restore gives status %d or other bytes at %s", res.StatusCode, url)
		}
	}

	s.Call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(attached.ID)}, nil)
	s.WaitStored(proctest.EpisodeSize)
	s.WaitAtHome(attached)
	s.SetTelegram(false)
	playAll("without Telegram", stored, attached, unplayed)
}

// All bots lose the storage channel. One follower has no bot, and the other has one of its own that is not in the attached channel.
func TestAttachedFilmsOutliveTheStorageChannel(t *testing.T) {
	t.Parallel()
	s := proctest.NewHomeSite(t, ":", 1, "TELEGRAM_HELPER_BOT_TOKENS=")
	withoutBot := s.Join(":")
	s.Settings = append(s.Settings, "TELEGRAM_HELPER_BOT_TOKENS="+s.Telegram.Bots[1].Token)
	outsider := s.Join(":")
	proctest.WaitServing(t, outsider.Process, outsider.URL)
	s.WaitOwners(3)
	channel := proctest.NewScannedChannel(s.Fixture, "Films")
	stored, attached := s.SendVideo("Stored.mkv", 32<<20), channel.AttachFilm(101)
	wait.Until(t, "the channel names the follower's bot", func() bool {
		var status struct {
			Bots []int64 `json:"bots_without_access"`
		}
		s.Call(http.MethodGet, fmt.Sprint("/api/channels/", channel.Status.ID), nil, &status)
		return slices.Equal(status.Bots, []int64{s.Telegram.Bots[1].ID})
	})
	for _, bot := range s.Telegram.Bots {
		s.AsChannelOwner(http.MethodPut, fmt.Sprint("/channels/1700000001/members/", bot.ID), map[string]any{"role": "none"})
	}
	s.Call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(stored.ID)}, nil)
	s.WaitProblem("No bot can download")
	s.PlayAt(withoutBot.URL, attached)

	channel.Post(false, proctest.EpisodePost("Kept.mkv", 102), proctest.EpisodePost("Played.mkv", 103))
	channel.WaitFor("ready", 3)
	channel.FileIDs()
	s.Call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(s.Files["kept.mkv"])}, nil)
	s.WaitAtHome(proctest.SyntheticFilm{ID: s.Files["kept.mkv"], Seed: 102, Size: proctest.EpisodeSize})
	s.PlayAt(outsider.URL, proctest.SyntheticFilm{ID: s.Files["played.mkv"], Seed: 103, Size: proctest.EpisodeSize})
}

// restoreAndEdit replaces the database of the stopped leader by its backup, changes that, and starts the leader. All caches stay.
func restoreAndEdit(s *proctest.HomeSite, key, statement string, args ...any) {
	s.T.Helper()
	must := (&proctest.BackupFixture{Fixture: s.Fixture}).Must
	path := filepath.Join(s.Data, config.DefaultDatabase)
	for _, suffix := range []string{"", "-wal", "-shm"} {
		must(os.RemoveAll(path + suffix))
	}
	p := proctest.StartProcess(s.T, append(s.Telegram.NodeSettings(s.Data, s.Port), append(s.LeaderSettings(), "RECOVERY_KEY="+key)...), "restore")
	p.Stdin.Close()
	if p.WaitExit() != 0 {
		s.T.Fatalf("the restore has failed:\n%s", p.Log())
	}
	db, err := sql.Open("sqlite", "file:"+path)
	must(err)
	_, err = db.Exec(statement, args...)
	must(err)
	must(db.Close())
	s.Start(s.LeaderSettings()...)
	must(s.Login(s.T.Context()))
	for _, n := range s.Followers {
		s.WaitLibrary(n.URL)
	}
}
