package telegram_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/health/calltrace"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func (w *testTelegram) tracedOptions(keys *telegram.KeyStore) telegram.Options {
	o := w.options(keys)
	o.Trace = new(calltrace.Trace)
	o.Trace.SetBots(w.info.Bots[0].ID, []int64{w.info.Bots[1].ID})
	return o
}

func wantTraced(t *testing.T, trace *calltrace.Trace, lines ...string) {
	t.Helper()
	var text strings.Builder
	for _, c := range trace.Snapshot().Calls {
		fmt.Fprintf(&text, "%s|%d|%s|%s|%d|%s|%s\n", c.Bot, c.DC, c.Method, c.About, c.IDs, c.Result, c.Remark)
	}
	for _, line := range lines {
		if !strings.Contains(text.String(), line) {
			t.Fatalf("the trace lacks %q:\n%s", line, &text)
		}
	}
}

// The live check uses logins, the main session, downloads and uploads.
func TestTraceHasEachCall(t *testing.T) {
	inBubble(t, fake.Options{Bots: 2}, func(t *testing.T, w *testTelegram) {
		o := w.tracedOptions(w.loggedOutKeys(2))
		w.addFault(jsonObject{"method": "upload.getFile", "account": w.info.Bots[1].ID, "do": errorFault(420, "FLOOD_WAIT_2")})
		w.checkLive(t.Context(), o, nil)
		wantTraced(t, o.Trace, "main bot|2|(connect)||0|connected|", "main bot|2|users.getUsers||0|401 AUTH_KEY_UNREGISTERED|",
			"helper bot 1|2|auth.importBotAuthorization||0|auth.authorization|", "main bot|4|auth.importAuthorization||0|auth.authorization|",
			"helper bot 1|2|upload.getFile||0|420 FLOOD_WAIT|wait 2s", "main bot|2|upload.saveBigFilePart||0|boolTrue|",
			"main bot|2|channels.getMessages|storage channel|200|messages.channelMessages|1 with a file, 0 without, 199 empty",
			"|1|messages.channelMessages, all posts empty|", "|updates.channelDifference|1 new, 0 other updates")
		counts := map[string]int{}
		for _, c := range o.Trace.Snapshot().Calls {
			counts[c.Method]++
		}
		for _, method := range []string{"upload.getFile", "upload.saveFilePart", "upload.saveBigFilePart", "channels.getMessages", "users.getUsers"} {
			check.Equal(t, counts[method], len(w.calls(method)))
		}
		check.Equal(t, counts["(connection lost)"], 0)
	})
}

func TestTraceDoesNotCountAStopAsAFailure(t *testing.T) {
	inBubble(t, fake.Options{Bots: 2}, func(t *testing.T, w *testTelegram) {
		o := w.tracedOptions(w.loggedOutKeys(2))
		w.addFault(jsonObject{"method": "auth.importBotAuthorization", "do": jsonObject{"delay": "5s"}})
		stop := runInBackground(t, "pool", telegram.NewPool(o, w.tokens(1, 2)).Run)
		time.Sleep(2 * time.Second)
		stop()
		wantTraced(t, o.Trace, "auth.importBotAuthorization||0|ended with its connection|")
		for _, c := range o.Trace.Snapshot().Calls {
			check.Equal(t, c.Failed, c.Result == "401 AUTH_KEY_UNREGISTERED")
		}
	})
}

func TestTraceHasLostAndFailedConnections(t *testing.T) {
	inBubble(t, fake.Options{Bots: 2}, func(t *testing.T, w *testTelegram) {
		o := w.tracedOptions(w.keys(2))
		defer runInBackground(t, "pool", telegram.NewPool(o, w.tokens(1, 2)).Run)()
		time.Sleep(time.Second)
		w.control("PUT", "/dcs/2", jsonObject{"up": false, "how": "blackhole"}, nil)
		time.Sleep(2 * time.Minute)
		wantTraced(t, o.Trace, "helper bot 1|2|(connection lost)|", "helper bot 1|2|(connect)||0|no response from Telegram in time|")
	})
}
