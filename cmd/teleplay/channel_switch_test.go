package main

import (
	"errors"
	"fmt"
	"testing"
	"testing/synctest"

	"github.com/teleplay/teleplay"
)

// nextChannel is the id that the fake gives its second channel.
const nextChannel, nextChannelPeer = 1700000002, -1_001_700_000_002

func (l *simulatedTelegram) setRights(channel, bot int64, role string, rights ...string) {
	l.control("PUT", fmt.Sprintf("/channels/%d/members/%d", channel, bot), map[string]any{"role": role, "rights": append([]string{}, rights...)}, nil)
}

func TestLeaderChecksANewChannel(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		l := newSimulatedLeader(t)
		bot := l.info.Bots[0].ID
		refused := func(channel int64, code string) {
			t.Helper()
			_, err := l.CheckChannel(t.Context(), channel)
			if e, ok := errors.AsType[*teleplay.Error](err); !ok || e.Code != code || !errors.Is(err, teleplay.ErrConflict) {
				t.Errorf("the check gave %v, want %s", err, code)
			}
		}
		l.control("POST", "/channels", map[string]any{"title": "New"}, nil)
		refused(5, "bot_not_in_channel")
		refused(nextChannelPeer, "bot_not_in_channel")
		l.setRights(nextChannel, bot, "admin", "post", "edit")
		refused(nextChannelPeer, "bot_not_in_channel")
		l.setRights(nextChannel, bot, "admin", "post", "edit", "delete")
		for setting, value := range map[string]string{"username": "everybody", "auto_delete": "24h"} {
			l.control("PATCH", fmt.Sprint("/channels/", nextChannel), map[string]any{setting: value}, nil)
			refused(nextChannelPeer, "unsuitable_channel")
			l.control("PATCH", fmt.Sprint("/channels/", nextChannel), map[string]any{setting: nil}, nil)
		}
		if title, err := l.CheckChannel(t.Context(), nextChannelPeer); title != "New" {
			t.Errorf("the check gave the title %q and the error %v", title, err)
		}
		for range 2 {
			l.must(l.SwitchChannel(t.Context(), nextChannelPeer))
		}
		refused(l.info.Channels[0].Peer, "former_channel")
		l.must(l.upload(0, 0, "new.zip", 5))
		l.backUp()
	})
}
