package telegram_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestLiveCheckTriesAttachedChannelsAndChat(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		p := telegram.NewPool(w.options(w.keys(1)), w.tokens(0, 1))
		defer runInBackground(t, "pool", p.Run)()
		problems := func() (list []string) {
			p.CheckLive(t.Context(), w.info.Users[0].ID, func(telegram.LiveFile) {}, func(r telegram.LiveResult) {
				if r.Failed || r.Warning {
					list = append(list, fmt.Sprint(r.Step, " ", r.Failed, r.Text[strings.LastIndex(r.Text, " "):]))
				}
			})
			return list
		}
		w.userSends(jsonObject{"text": "/start"})
		check.Equal(t, problems(), []string(nil))
		check.Equal(t, len(w.calls("messages.sendMessage")), 1)

		w.addFault(jsonObject{"method": "channels.getMessages", "nth": 4, "do": errorFault(400, "LIMIT_INVALID")})
		w.addFault(jsonObject{"method": "updates.getChannelDifference", "do": errorFault(500, "PERSISTENT_TIMESTAMP_OUTDATED")})
		w.addFault(jsonObject{"method": "channels.getParticipant", "do": errorFault(400, "USER_777000001_HIDDEN")})
		w.addFault(jsonObject{"method": "messages.sendMessage", "do": errorFault(400, "USER_IS_BLOCKED")})
		check.Equal(t, problems(),
			[]string{"page true LIMIT_INVALID", "changes true PERSISTENT_TIMESTAMP_OUTDATED", "role true USER_HIDDEN", "chat false USER_IS_BLOCKED"})
	})
}
