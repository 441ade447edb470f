package cluster

import (
	"reflect"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/ring"
)

// TestTelegramAccess checks what a node tells the other nodes about its access to Telegram: how
// many connections its usable bots have, and which bots Telegram has told to wait. A bot whose wait
// ends within a second counts as usable.
func TestTelegramAccess(t *testing.T) {
	now := time.Now()
	blocked := ring.Blocked{Bot: 3, Until: now.Add(time.Minute)}
	got := telegramAccess([]telegram.BotState{
		{Bot: 1, State: "ready", Lanes: 2},
		{Bot: 2, State: "resting", Until: now.Add(time.Second / 2), Lanes: 3},
		{Bot: 3, State: "resting", Until: blocked.Until, Lanes: 10},
		{Bot: 4, State: "connecting", Lanes: 10},
		{Bot: 6, State: "resting", Until: blocked.Until, Lanes: 10, ReportedByPeer: true},
		{Bot: 7, State: "resting", Until: blocked.Until, Lanes: 10, Local: true},
		{Bot: 5, State: "out", Lanes: 10},
	}, now)
	if want := (ring.TelegramAccess{Lanes: 5, Blocked: []ring.Blocked{blocked}}); !reflect.DeepEqual(got, want) {
		t.Errorf("telegramAccess returned %+v, want %+v", got, want)
	}
}
