package upgrade_test

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
)

// testUpgradeWithMovedFiles has a follower that knows no addresses. It has a bot and the only disk, and owns all chunks.
func testUpgradeWithMovedFiles(t *testing.T, old release) {
	s := proctest.NewHomeSite(t, ":", 1, "CACHE_DISK_SIZE=0", "RING_WEIGHT=0")
	s.Settings = s.Settings[:len(s.Settings)-2]
	older := s.Join(old.instead(t))
	s.WaitOwners(1)
	m := proctest.NewMovingSite(s, 5)
	kept, ofOldTicket := m.Take(), m.Take()
	s.WaitLimit(proctest.EpisodeSize)
	s.Call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(kept.ID)}, nil)
	s.WaitAtHome(kept)
	oldTicket := s.TicketPath(ofOldTicket.ID)

	m.MoveAndDeleteOldChannel(ofOldTicket)
	s.PlayAt(s.URL, m.Take())
	s.PlayAt(older.URL, m.Take())
	film := m.Take()
	m.PlayTicket(older.URL+s.TicketPath(film.ID), film)
	// The older node reads a ticket from before the move itself, and may look only in the old channel.
	res := proctest.OpenURL(t, older.URL+oldTicket)
	body, _ := io.ReadAll(res.Body)
	t.Logf("an old ticket at the older node gives status %d and %d bytes", res.StatusCode, len(body))
	if res.StatusCode == http.StatusOK && !bytes.HasPrefix(proctest.EpisodeBytes(ofOldTicket.Seed), body) {
		t.Error("these bytes are wrong")
	}
	m.PlayTicket(s.URL+oldTicket, ofOldTicket)

	s.WaitAtHome(kept)
	s.SetTelegram(false)
	s.PlayAt(s.URL, kept)
}
