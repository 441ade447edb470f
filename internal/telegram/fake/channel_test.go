package fake

import (
	"errors"
	"testing"
	"time"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// TestInvalidPost: if one item of a list of posts for the channel is invalid, the server stores
// none of them.
func TestInvalidPost(t *testing.T) {
	b := newTestWorld(t, Options{Data: t.TempDir()})
	pending := len(b.journal.pending)
	_, err := b.post(channelID, []item{{Media: film(1, 10)}, {Media: film(2, 10)}, {Media: &media{Kind: "video", Source: source{Blob: "none"}}}})
	if !errors.Is(err, teleplay.ErrNotFound) {
		t.Fatal(err)
	}
	if n := len(b.db.documents.rows); n != 0 || len(b.journal.pending) != pending {
		t.Errorf("after an invalid post %d documents exist, want none; %d rows are waiting for the journal, want no new ones", n, len(b.journal.pending))
	}
	if p := must(b.post(channelID, []item{{Media: film(1, 10)}}))(t); p[0].Media.DC != 2 {
		t.Errorf("the first valid document is stored in DC %d, want 2, as if nothing had been posted before", p[0].Media.DC)
	}
}

// TestAutoDelete: a message that is posted while the channel has the setting auto_delete says after
// which period it will be deleted, and disappears then. All other messages stay.
func TestAutoDelete(t *testing.T) {
	b := newTestWorld(t, Options{})
	period := func(patch string) int {
		must(b.changeChannel(channelID, []byte(patch)))(t)
		must(b.post(channelID, []item{{Media: film(1, 10)}}))(t)
		full := must(do[*tg.MessagesChatFull](b, mainBot, 2, &tg.ChannelsGetFullChannelRequest{Channel: &tg.InputChannel{ChannelID: channelID}}))(t)
		return full.FullChat.(*tg.ChannelFull).TTLPeriod
	}
	if before, on, off := period(`{}`), period(`{"auto_delete":"24h"}`), period(`{"auto_delete":null}`); before != 0 || on != 86400 || off != 0 {
		t.Errorf("before, with and after the setting auto_delete, the channel has the periods %d, %d and %d s, want 0, 86400 and 0", before, on, off)
	}
	exist := func(want ...bool) {
		t.Helper()
		for i, want := range want {
			r := &tg.ChannelsGetMessagesRequest{Channel: &tg.InputChannel{ChannelID: channelID}, ID: []tg.InputMessageClass{&tg.InputMessageID{ID: i + 1}}}
			m, ok := must(do[*tg.MessagesChannelMessages](b, mainBot, 2, r))(t).Messages[0].(*tg.Message)
			if ok != want || (ok && (m.TTLPeriod != 0) != (i == 1)) {
				t.Errorf("message %d of the channel exists: %t, want %t; only message 2 must have a ttl_period; the message is %+v", i+1, ok, want, m)
			}
		}
	}
	b.now = b.now.Add(24*time.Hour - time.Second)
	exist(true, true, true)
	b.now = b.now.Add(time.Second)
	exist(true, false, true)
	for _, bad := range []string{`{"auto_delete":"-1s"}`, `{"auto_delete":"1500ms"}`} {
		if _, err := b.changeChannel(channelID, []byte(bad)); !errors.Is(err, teleplay.ErrInvalid) {
			t.Errorf("the invalid patch %s of the channel returned error %v, want ErrInvalid", bad, err)
		}
	}
}
