package simulated_test

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestRefusedButtonsAndLongWaitsLeaveNobodyWithoutAnswer(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		n := newSimulatedNode(t)
		n.control("PATCH", "/settings", map[string]any{"refuse_links": true}, nil)
		n.control("POST", "/faults", map[string]any{
			"method": "messages.sendMedia", "do": map[string]any{"error": map[string]any{"code": 420, "message": "FLOOD_WAIT_120"}},
		}, nil)
		n.send(0, 5, 0)
		n.wait(5 * time.Second)
		proctest.WantText(t, n.botTexts(0), "Not saved yet")
		n.crash()
		n.start()
		n.wait(125 * time.Second)
		proctest.WantText(t, n.botTexts(0), "Saved", "Open: http://"+simulatedAddress+"/watch/")
		check.Equal(t, strings.Count(n.botTexts(0), "Not saved yet"), 1)
		n.control("POST", n.chat(0), map[string]any{"text": "/web"}, nil)
		n.wait(5 * time.Second)
		proctest.WantText(t, n.botTexts(0), "Open the library: http://"+simulatedAddress+"/auth#k=")
	})
}
