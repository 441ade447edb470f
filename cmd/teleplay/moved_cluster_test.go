package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// movingSite has films of one size, and a second channel in which their message ids will belong to other films.
type movingSite struct {
	*homeSite
	next     *scannedChannel
	unplayed []syntheticFilm
}

func newMovingSite(s *homeSite, films int) *movingSite {
	m := &movingSite{homeSite: s, next: newScannedChannel(s.fixture, "New storage")}
	m.next.setBot(map[string]any{"role": "admin"})
	m.setHelperRole("admin")
	m.next.post(false, episodePost("Other.mkv", 100))
	for i := range films {
		m.unplayed = append(m.unplayed, s.sendVideo(fmt.Sprintf("Film %c.mkv", 'A'+i), episodeSize))
	}
	return m
}

// take returns a film that must come from Telegram.
func (m *movingSite) take() (film syntheticFilm) {
	film, m.unplayed = m.unplayed[0], m.unplayed[1:]
	return film
}

func (m *movingSite) setHelperRole(role string) {
	m.next.control(http.MethodPut, fmt.Sprint("/channels/{id}/members/", m.tg.Bots[1].ID), map[string]any{"role": role}, nil)
}

// moveAndDeleteOldChannel also checks that these films and the unplayed ones still need Telegram.
func (m *movingSite) moveAndDeleteOldChannel(films ...syntheticFilm) {
	m.t.Helper()
	m.call(http.MethodPost, "/api/admin/channel", map[string]any{"channel_id": m.next.Peer}, nil)
	wait.Until(m.t, "the move is done", func() bool {
		var status struct{ State string }
		m.call(http.MethodGet, "/api/admin/channel", nil, &status)
		return status.State == "done"
	})
	db := &backupFixture{fixture: m.fixture}
	if len(db.rows(`SELECT a.number FROM post_addresses a JOIN post_addresses b ON b.message = a.number AND b.number <> a.number`)) == 0 {
		m.t.Fatal("no film has got the message id that another one had")
	}
	for _, film := range append(films, m.unplayed...) {
		if m.downloaded(film) >= film.size {
			m.t.Fatalf("film %d is cached before it was played", film.seed)
		}
	}
	m.asChannelOwner(http.MethodDelete, "/channels/1700000001", nil)
}

// playTicket returns the headers by which browsers cache the film.
func (m *movingSite) playTicket(url string, film syntheticFilm) string {
	m.t.Helper()
	res, body := m.getWith(url)
	if !bytes.Equal(body, episodeBytes(film.seed)) {
		m.t.Errorf("film %d at %.50s: wrong bytes %.150q; HTTP status %d", film.seed, url, body, res.StatusCode)
	}
	return fmt.Sprint(res.Header["Etag"], res.Header["Last-Modified"], res.Header["Cache-Control"])
}

// One follower runs throughout, and its bot later leaves the new channel. The other has all settings itself, is off
// during the move, and is then given the new channel's id.
func TestNodesFollowAMove(t *testing.T) {
	t.Parallel()
	s := newHomeSite(t, ":", 1, "TELEGRAM_HELPER_BOT_TOKENS=")
	common := s.settings
	absent := s.join(":")
	s.settings = append(s.settings, "TELEGRAM_HELPER_BOT_TOKENS="+s.tg.Bots[1].Token)
	outsider := s.join(":")
	s.settings = common
	s.waitOwners(3)
	m := newMovingSite(s, 7)
	kept, ofOldTicket, long := m.take(), m.take(), s.sendVideo("Long.mkv", 64<<20)
	s.call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(kept.id)}, nil)
	s.waitAtHome(kept)
	headers, oldTicket := m.playTicket(s.url+s.ticketPath(kept.id), kept), s.ticketPath(ofOldTicket.id)
	absent.stop()
	playing := openURL(t, outsider.url+s.ticketPath(long.id))

	m.moveAndDeleteOldChannel(long, ofOldTicket)
	if !bytes.Equal(sha256Of(playing.Body).Sum(nil), sha256Of(&syntheticReader{seed: long.seed, end: long.size}).Sum(nil)) {
		t.Error("the stream from before the move has broken off, or has wrong bytes")
	}
	m.setHelperRole("none")
	m.playTicket(outsider.url+oldTicket, ofOldTicket)
	s.playAt(outsider.url, m.take())

	newSetting := fmt.Sprint("TELEGRAM_STORAGE_CHANNEL_ID=", m.next.Peer)
	absent.env = append(append(s.tg.nodeSettings("", 0), absent.env...), "AUTH_USERS=777000001", newSetting)
	absent.process = startProcess(t, absent.env, "serve", "--no-limits")
	wait.Until(t, "the node has started again by itself", func() bool { return strings.Count(absent.log(), "ready for requests") == 2 })
	s.waitLibrary(absent.url)
	s.playAt(absent.url, m.take())
	s.playAt(absent.url, s.sendVideo("Later.mkv", episodeSize))

	for _, settings := range [][]string{common, append(common, newSetting)} {
		s.node.stop()
		s.settings = settings
		s.startLeader()
		s.playAt(s.url, m.take())
	}
	s.waitAtHome(kept)
	filled := m.take()
	s.call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(filled.id)}, nil)
	s.waitAtHome(filled)
	s.setTelegram(false)
	for _, url := range []string{s.url, outsider.url, absent.url} {
		if got := m.playTicket(url+s.ticketPath(kept.id), kept); got != headers {
			t.Errorf("the headers at %s have changed from %s to %s", url, headers, got)
		}
	}
	s.playAt(s.url, filled)
}

// testUpgradeWithMovedFiles has a follower that knows no addresses. It has a bot and the only disk, and owns all chunks.
func testUpgradeWithMovedFiles(t *testing.T, old release) {
	s := newHomeSite(t, ":", 1, "CACHE_DISK_SIZE=0", "RING_WEIGHT=0")
	s.settings = s.settings[:len(s.settings)-2]
	older := s.join(old.instead())
	s.waitOwners(1)
	m := newMovingSite(s, 5)
	kept, ofOldTicket := m.take(), m.take()
	s.waitLimit(episodeSize)
	s.call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(kept.id)}, nil)
	s.waitAtHome(kept)
	oldTicket := s.ticketPath(ofOldTicket.id)

	m.moveAndDeleteOldChannel(ofOldTicket)
	s.playAt(s.url, m.take())
	s.playAt(older.url, m.take())
	film := m.take()
	m.playTicket(older.url+s.ticketPath(film.id), film)
	// The older node reads a ticket from before the move itself, and may look only in the old channel.
	res := openURL(t, older.url+oldTicket)
	body, _ := io.ReadAll(res.Body)
	t.Logf("an old ticket at the older node gives status %d and %d bytes", res.StatusCode, len(body))
	if res.StatusCode == http.StatusOK && !bytes.HasPrefix(episodeBytes(ofOldTicket.seed), body) {
		t.Error("these bytes are wrong")
	}
	m.playTicket(s.url+oldTicket, ofOldTicket)

	s.waitAtHome(kept)
	s.setTelegram(false)
	s.playAt(s.url, kept)
}
