package main

import (
	"bytes"
	"database/sql"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// episodePost returns a post with a film that has the same size as all others.
func episodePost(name string, seed uint32) map[string]any {
	return map[string]any{"media": map[string]any{"kind": "document", "file_name": name, "source": map[string]any{"seed": seed, "size": episodeSize}}}
}

func episodeBytes(seeds ...uint32) (all []byte) {
	for _, seed := range seeds {
		b, _ := io.ReadAll(&syntheticReader{seed: seed, end: episodeSize})
		all = append(all, b...)
	}
	return all
}

// attachFilm attaches the channel with a film as its first post.
func (c *scannedChannel) attachFilm(seed uint32) syntheticFilm {
	c.post(false, episodePost("Film.mkv", seed))
	c.attach()
	c.waitFor("ready", 1)
	return syntheticFilm{c.fileIDs()[0], seed, episodeSize}
}

// getWith sends a request with headers, given as names and values.
func (f *fixture) getWith(url string, header ...string) (*http.Response, []byte) {
	f.t.Helper()
	req, _ := http.NewRequestWithContext(f.t.Context(), http.MethodGet, url, nil)
	for ; len(header) > 0; header = header[2:] {
		req.Header.Set(header[0], header[1])
	}
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		f.t.Fatal(err)
	}
	defer res.Body.Close()
	body, err := io.ReadAll(res.Body)
	if err != nil {
		f.t.Errorf("%s: %v", url, err)
	}
	return res, body
}

// Three channels have a film of the same size in their first posts. The followers' bot is only in two of them.
func TestEqualMessageIDsOnThreeNodes(t *testing.T) {
	t.Parallel()
	s := newHomeSite(t, ":", 1)
	nodes := []string{s.url, s.join(":").url, s.join(":").url}
	s.waitOwners(3)
	leaders, everybodys := newScannedChannel(s.fixture, "Films"), newScannedChannel(s.fixture, "More films")
	everybodys.control("PUT", fmt.Sprint("/channels/{id}/members/", s.tg.Bots[1].ID), map[string]any{"role": "admin"}, nil)
	stored, attached, unplayed := s.sendVideo("Stored.mkv", episodeSize), leaders.attachFilm(101), everybodys.attachFilm(102)
	backups := &backupFixture{fixture: s.fixture, people: []*demoClient{&s.demoClient}}
	ids := backups.rows(`SELECT DISTINCT coalesce(message, channel_message_id) FROM files LEFT JOIN post_addresses ON number = channel_message_id`)
	if len(ids) != 1 {
		t.Fatalf("the posts have the message ids %v, want equal ones", ids)
	}
	playAll := func(when string, films ...syntheticFilm) {
		t.Helper()
		for _, film := range films {
			for _, url := range nodes {
				s.playAt(url, film)
			}
		}
		if t.Failed() {
			t.Fatal("that was", when)
		}
	}
	playAll("at first", stored, attached)
	backups.key = s.recoveryKey()
	backups.backUp()

	number := func() string {
		return backups.rows(`SELECT channel_message_id FROM files WHERE id = ` + attached.id)[0]
	}
	replace := func(seed uint32) (document string) {
		var post struct {
			Media struct {
				Document string `json:"document_id"`
			}
		}
		leaders.control("PATCH", "/channels/{id}/messages/1", episodePost("Film.mkv", seed), &post)
		attached.seed = seed
		return post.Media.Document
	}
	seen := map[string]bool{}
	wantNewValidators := func(names ...string) {
		t.Helper()
		res, _ := s.getWith(nodes[1]+s.ticketPath(attached.id), "Range", "bytes=0-0")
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
	forgotten, oldTicket, unplayedTicket := number(), s.ticketPath(attached.id), s.ticketPath(unplayed.id)
	otherTag := backups.rows(`SELECT tag % 65535 + 1 FROM post_addresses WHERE number = ` + forgotten)[0]

	s.node.stop()
	s.playAt(nodes[2], attached) // with the grant from its last request
	if res, body := s.getWith(nodes[1] + unplayedTicket); !bytes.Equal(body, episodeBytes(102)) {
		t.Errorf("without a leader, a ticket gives status %d or wrong bytes", res.StatusCode)
	}
	s.restoreAndEdit(backups.key, `INSERT INTO post_addresses (number, tag, channel, message, document, attached) VALUES (?, ?, ?, 1, ?, true)`,
		forgotten, otherTag, leaders.Peer, replace(104))
	wait.Until(t, "the next file has got the forgotten number", func() bool { return number() == forgotten })
	playAll("after the restore", stored, attached, unplayed)
	wantNewValidators("ETag")
	for _, url := range nodes {
		if res, body := s.getWith(url + oldTicket); !bytes.Equal(body, episodeBytes(103)) {
			t.Errorf("the ticket from before the restore gives status %d or other bytes at %s", res.StatusCode, url)
		}
	}

	s.call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(attached.id)}, nil)
	s.waitStored(episodeSize)
	s.waitAtHome(attached)
	s.setTelegram(false)
	playAll("without Telegram", stored, attached, unplayed)
}

// All bots lose the storage channel. One follower has no bot, and the other has one of its own that is not in the attached channel.
func TestAttachedFilmsOutliveTheStorageChannel(t *testing.T) {
	t.Parallel()
	s := newHomeSite(t, ":", 1, "TELEGRAM_HELPER_BOT_TOKENS=")
	withoutBot := s.join(":")
	s.settings = append(s.settings, "TELEGRAM_HELPER_BOT_TOKENS="+s.tg.Bots[1].Token)
	outsider := s.join(":")
	waitServing(t, outsider.process, outsider.url)
	s.waitOwners(3)
	channel := newScannedChannel(s.fixture, "Films")
	stored, attached := s.sendVideo("Stored.mkv", 32<<20), channel.attachFilm(101)
	wait.Until(t, "the channel names the follower's bot", func() bool {
		var status struct {
			Bots []int64 `json:"bots_without_access"`
		}
		s.call(http.MethodGet, fmt.Sprint("/api/channels/", channel.status.ID), nil, &status)
		return slices.Equal(status.Bots, []int64{s.tg.Bots[1].ID})
	})
	for _, bot := range s.tg.Bots {
		s.asChannelOwner(http.MethodPut, fmt.Sprint("/channels/1700000001/members/", bot.ID), map[string]any{"role": "none"})
	}
	s.call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(stored.id)}, nil)
	s.waitProblem("No bot can download")
	s.playAt(withoutBot.url, attached)

	channel.post(false, episodePost("Kept.mkv", 102), episodePost("Played.mkv", 103))
	channel.waitFor("ready", 3)
	channel.fileIDs()
	s.call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(s.files["kept.mkv"])}, nil)
	s.waitAtHome(syntheticFilm{s.files["kept.mkv"], 102, episodeSize})
	s.playAt(outsider.url, syntheticFilm{s.files["played.mkv"], 103, episodeSize})
}

func (s *homeSite) recoveryKey() string {
	var state struct {
		Key string `json:"recovery_key"`
	}
	s.call(http.MethodGet, "/api/admin/backup", nil, &state)
	return state.Key
}

// restoreAndEdit replaces the database of the stopped leader by its backup, changes that, and starts the leader. All caches stay.
func (s *homeSite) restoreAndEdit(key, statement string, args ...any) {
	s.t.Helper()
	must := (&backupFixture{fixture: s.fixture}).must
	path := filepath.Join(s.data, config.DefaultDatabase)
	for _, suffix := range []string{"", "-wal", "-shm"} {
		must(os.RemoveAll(path + suffix))
	}
	p := startProcess(s.t, append(s.tg.nodeSettings(s.data, s.port), append(s.leaderSettings(), "RECOVERY_KEY="+key)...), "restore")
	p.stdin.Close()
	if p.waitExit() != 0 {
		s.t.Fatalf("the restore has failed:\n%s", p.log())
	}
	db, err := sql.Open("sqlite", "file:"+path)
	must(err)
	_, err = db.Exec(statement, args...)
	must(err)
	must(db.Close())
	s.start(s.leaderSettings()...)
	must(s.login(s.t.Context()))
	for _, n := range s.followers {
		s.waitLibrary(n.url)
	}
}
