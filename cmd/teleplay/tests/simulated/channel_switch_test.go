package simulated_test

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/teleplay"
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

// wantPostedSizes checks the sizes of the files in a channel, except for backups and other large ones.
func (l *simulatedTelegram) wantPostedSizes(channel int64, want ...int) {
	l.t.Helper()
	var page struct {
		Messages []struct{ Media struct{ Size int } }
	}
	l.control("GET", fmt.Sprintf("/channels/%d/messages", channel), nil, &page)
	var sizes []int
	for _, m := range page.Messages {
		if m.Media.Size > 0 && m.Media.Size < 100 {
			sizes = append(sizes, m.Media.Size)
		}
	}
	if slices.Sort(sizes); !slices.Equal(sizes, want) {
		l.t.Errorf("channel %d has files with the sizes %v, want %v", channel, sizes, want)
	}
}

// idsBySize returns the ids of all files, whose sizes must differ.
func (c *collection) idsBySize() map[int64]int32 {
	c.t.Helper()
	var page struct {
		Files []struct {
			ID   int32
			Size int64 `json:"file_size"`
		}
	}
	c.call(c.token, "GET", "/api/files?folder_id=0&recursive=1", nil, &page)
	ids := map[int64]int32{}
	for _, f := range page.Files {
		ids[f.Size] = f.ID
	}
	if len(ids) != len(page.Files) {
		c.t.Errorf("a file is in the library twice: %v", page.Files)
	}
	return ids
}

func (c *collection) purgeSizes(sizes ...int64) {
	for _, size := range sizes {
		c.call(c.token, "DELETE", fmt.Sprint("/api/files/", c.idsBySize()[size]), nil, nil)
	}
	c.call(c.token, "DELETE", "/api/trash", nil, nil)
}

func (c *collection) wantStreamOf(content []byte) {
	c.t.Helper()
	status, got := c.request(c.token, "GET", fmt.Sprint("/api/stream/", c.idsBySize()[int64(len(content))]), nil)
	if !bytes.Equal(got, content) {
		c.t.Errorf("the file with %d bytes gave the status %d and %.200q", len(content), status, got)
	}
}

// Both channels count their messages from 1.
func TestLibraryWorksAfterASwitch(t *testing.T) {
	withCollection(t, func(c *collection) {
		old := c.info.Channels[0].ID
		c.control("POST", "/channels", map[string]any{"title": "New"}, nil)
		c.setRights(nextChannel, c.info.Bots[0].ID, "admin", "post", "edit", "delete")
		var before sentMessage
		for size := range int64(5) {
			before = c.send(0, size+1, 0)
		}
		c.wait(10 * time.Second)
		flood := map[string]any{"error": map[string]any{"code": 420, "message": "FLOOD_WAIT_30"}}
		c.control("POST", "/faults", map[string]any{"method": "channels.deleteMessages", "do": flood}, nil)
		c.purgeSizes(1, 2, 3, 4)

		polled := make(chan struct{})
		go func() {
			defer close(polled)
			for range 25 {
				for _, path := range []string{"/api/files", "/api/auth/bot/info", "/ready"} {
					start := time.Now()
					if status, body := c.request(c.token, "GET", path, nil); status != 200 || time.Since(start) > 0 {
						c.t.Errorf("during the switch, %s gave the status %d and %s after %v", path, status, body, time.Since(start))
					}
				}
				c.wait(20 * time.Millisecond)
			}
		}()
		c.call(c.token, "POST", "/api/admin/channel", map[string]any{"channel_id": nextChannelPeer}, nil)
		c.send(0, 6, 0)
		<-polled
		c.control("DELETE", "/faults", nil, nil)
		c.send(0, 8, 0)
		after, film := c.send(0, 7, 0), c.write("Film.zip", 512<<10+9)
		c.upload("", 0)
		c.wait(time.Minute)
		c.send(0, 5, before.Media.Document)
		c.send(0, 7, after.Media.Document)
		c.wait(2 * time.Minute)
		c.wantPostedSizes(nextChannel, 5, 6, 7, 8, 9)
		for _, content := range [][]byte{contentOfSize(5), contentOfSize(6), contentOfSize(7), film} {
			c.wantStreamOf(content)
		}

		c.purgeSizes(5, 7, int64(len(film)))
		c.wait(10 * time.Second)
		c.wantPostedSizes(nextChannel, 6, 8)
		c.wantPostedSizes(old, 1, 2, 3, 4, 5)
	})
}

func TestLeaderStartsWithoutItsChannelAndItsBot(t *testing.T) {
	withCollection(t, func(c *collection) {
		lost := c.send(0, 1, 0)
		c.wait(2 * time.Second)
		c.stop()
		c.control("POST", "/channels", map[string]any{"title": "New"}, nil)
		c.control("DELETE", fmt.Sprint("/channels/", c.info.Channels[0].ID), nil, nil)
		c.start()
		c.send(0, 1, lost.Media.Document)
		c.send(0, 3, 0)
		c.token, _ = c.logIn(0) // the bot answers, although it can store neither file
		c.stop()

		bot := &c.info.Bots[0]
		c.control("PATCH", fmt.Sprint("/bots/", bot.ID), map[string]any{"revoked": true}, nil)
		c.control("POST", "/bots", map[string]any{"username": "new_bot", "dc": 2, "channel_role": "none"}, bot)
		c.setRights(nextChannel, bot.ID, "admin", "post", "edit", "delete")
		for i, settings := range [][]string{{fmt.Sprint("TELEGRAM_NEW_CHANNEL_ID=", nextChannelPeer)}, nil} {
			c.start(settings...)
			c.send(0, int64(10+i), 0)
			c.wait(5 * time.Second)
			c.wantStreamOf(contentOfSize(int64(10 + i)))
			c.stop()
		}
	})
}

func TestMoveBySettingIsAnnouncedOnce(t *testing.T) {
	withCollection(t, func(c *collection) {
		c.send(0, 1, 0)
		c.wait(10 * time.Minute) // for the first backup
		next := proctest.MakeNextChannel(c.control, c.info.Bots[0].ID)
		for range 2 {
			c.stop()
			c.start(fmt.Sprint("TELEGRAM_NEW_CHANNEL_ID=", next.Peer))
			c.wait(10 * time.Second)
			var page struct{ Messages []struct{ Text string } }
			c.control("GET", fmt.Sprintf("/channels/%d/messages", c.info.Channels[0].ID), nil, &page)
			if strings.Count(fmt.Sprint(page), fmt.Sprint("Moved to: ", next.Peer)) != 1 {
				c.t.Fatalf("the old channel has the posts %q, want one line with the new channel", page)
			}
		}
	})
}

func TestLeaderForgetsAMoveThatNeverBegan(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		l := newSimulatedLeader(t)
		l.backUp()
		l.must(l.Current().Backups.AnnounceMove(t.Context(), proctest.MakeNextChannel(l.control, l.info.Bots[0].ID).Peer))
		l.stop()
		proctest.WantText(t, l.textsIn(l.info.Channels[0].ID), "Moved to")
		l.start()
		if texts := l.textsIn(l.info.Channels[0].ID); strings.Contains(texts, "Moved to") {
			t.Errorf("the channel has the posts %q", texts)
		}
	})
}
