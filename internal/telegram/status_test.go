package telegram_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// Only Telegram's wait for downloads concerns all nodes that use a bot.
func TestLocalPauses(t *testing.T) {
	needs.RaceDetector(t)
	for name, c := range map[string]struct {
		code  int
		err   string
		local bool
	}{"flood": {420, "FLOOD_WAIT_600", false}, "offline": {401, "SESSION_REVOKED", true}, "no channel": {400, "CHANNEL_PRIVATE", true}} {
		inBubble(t, fake.Options{Bots: 2}, func(t *testing.T, w *testTelegram) {
			media := syntheticFile(1, 1000)
			media["dc"] = w.info.Bots[1].DC
			message := w.storeFiles(media)[0]
			p := w.connectedPool(1, nil)
			w.addFault(jsonObject{"method": "upload.getFile", "do": errorFault(c.code, c.err)})
			go readChunk(p, message, 0, 1000)
			time.Sleep(2 * time.Second)
			if s := p.Status()[0]; s.State != "resting" || s.Local != c.local {
				t.Errorf("%s: the bot has the state %+v, want resting and Local = %t", name, s, c.local)
			}
		})
	}
}
