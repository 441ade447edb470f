package cluster_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// One follower runs throughout, and its bot later leaves the new channel. The other has all settings itself, is off
// during the move, and is then given the new channel's id.
func TestNodesFollowAMove(t *testing.T) {
	t.Parallel()
	s := proctest.NewHomeSite(t, ":", 1, "TELEGRAM_HELPER_BOT_TOKENS=")
	common := s.Settings
	absent := s.Join(":")
	s.Settings = append(s.Settings, "TELEGRAM_HELPER_BOT_TOKENS="+s.Telegram.Bots[1].Token)
	outsider := s.Join(":")
	s.Settings = common
	s.WaitOwners(3)
	m := proctest.NewMovingSite(s, 7)
	kept, ofOldTicket, long := m.Take(), m.Take(), s.SendVideo("Long.mkv", 64<<20)
	s.Call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(kept.ID)}, nil)
	s.WaitAtHome(kept)
	headers, oldTicket := m.PlayTicket(s.URL+s.TicketPath(kept.ID), kept), s.TicketPath(ofOldTicket.ID)
	absent.Stop()
	playing := proctest.OpenURL(t, outsider.URL+s.TicketPath(long.ID))

	m.MoveAndDeleteOldChannel(long, ofOldTicket)
	if !bytes.Equal(proctest.SHA256Of(playing.Body).Sum(nil), proctest.SHA256Of(&proctest.SyntheticReader{Seed: long.Seed, End: long.Size}).Sum(nil)) {
		t.Error("the stream from before the move has broken off, or has wrong bytes")
	}
	m.SetHelperRole("none")
	m.PlayTicket(outsider.URL+oldTicket, ofOldTicket)
	s.PlayAt(outsider.URL, m.Take())

	newSetting := fmt.Sprint("TELEGRAM_STORAGE_CHANNEL_ID=", m.Next.Peer)
	absent.Env = append(append(s.Telegram.NodeSettings("", 0), absent.Env...), "AUTH_USERS=777000001", newSetting)
	absent.Process = proctest.StartProcess(t, absent.Env, "serve", "--no-limits")
	wait.Until(t, "the node has started again by itself", func() bool { return strings.Count(absent.Log(), "ready for requests") == 2 })
	s.WaitLibrary(absent.URL)
	s.PlayAt(absent.URL, m.Take())
	s.PlayAt(absent.URL, s.SendVideo("Later.mkv", proctest.EpisodeSize))

	for _, settings := range [][]string{common, append(common, newSetting)} {
		s.Node.Stop()
		s.Settings = settings
		s.StartLeader()
		s.PlayAt(s.URL, m.Take())
	}
	s.WaitAtHome(kept)
	filled := m.Take()
	s.Call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(filled.ID)}, nil)
	s.WaitAtHome(filled)
	s.SetTelegram(false)
	for _, url := range []string{s.URL, outsider.URL, absent.URL} {
		if got := m.PlayTicket(url+s.TicketPath(kept.ID), kept); got != headers {
			t.Errorf("the headers at %s have changed from %s to %s", url, headers, got)
		}
	}
	s.PlayAt(s.URL, filled)
}
