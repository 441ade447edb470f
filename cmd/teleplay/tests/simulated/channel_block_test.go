package simulated_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/attach"
)

// pressNewest presses a button of the newest message in a person's chat.
func (n *simulatedNode) pressNewest(person int, label string) {
	n.t.Helper()
	var chat struct{ Messages []struct{ ID int32 } }
	path := strings.TrimSuffix(n.chat(person), "/messages")
	n.control("GET", path, nil, &chat)
	n.control("POST", path+"/press", map[string]any{"message_id": chat.Messages[len(chat.Messages)-1].ID, "text": label}, nil)
	n.wait(30 * time.Second)
}

// channelWithBot returns the path in the control API, and the id, of a new channel of a person.
func (n *simulatedNode) channelWithBot(person int) (path string, peer int64) {
	var c proctest.ScannedChannel
	n.control("POST", "/channels", map[string]any{"title": "Secret club", "owner": n.info.Users[person].ID}, &c)
	path = fmt.Sprint("/channels/", c.ID)
	n.control("PUT", fmt.Sprint(path, "/members/", n.info.Bots[0].ID), map[string]any{"role": "admin"}, nil)
	n.wait(5 * time.Second)
	return path, c.Peer
}

func (n *simulatedNode) wantAlarmKinds(token, want string) {
	n.t.Helper()
	var status struct {
		Nodes []struct{ Alarms []struct{ Kind string } }
	}
	n.call(token, "GET", "/api/admin/status", nil, &status)
	if got := strings.Trim(fmt.Sprint(status.Nodes[0].Alarms), "[{}]"); got != want {
		n.t.Fatalf("the alarms are %q, want %q", got, want)
	}
}

func TestABlockedStorageChannelGivesOneAlarmAndTheBotMovesTheLibrary(t *testing.T) {
	t.Parallel()
	for shows, want := range map[string]attach.Loss{
		"channel": attach.BlockedFor("Spam."), "notice": attach.BlockedFor("Spam."), "empty": {Cause: attach.Emptied},
	} {
		t.Run(shows, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				n := newSimulatedNode(t)
				token, _ := n.logIn(0)
				for size := range int64(5) {
					n.send(0, 3<<20+size, 0)
					n.wait(5 * time.Second)
				}
				var list struct{ Files []struct{ ID int32 } }
				n.call(token, "GET", "/api/files", nil, &list)
				stream := func(i int) []byte {
					_, body := n.request(token, "GET", fmt.Sprint("/api/stream/", list.Files[i].ID), nil)
					return body
				}
				cached, block := stream(0), fmt.Sprint("/channels/", n.info.Channels[0].ID, "/block")
				n.control("PUT", block, map[string]any{"shows": shows, "reason": "Spam."}, nil)
				n.wait(6 * time.Minute) // nobody plays
				n.wantAlarmKinds(token, "channel_lost")
				wantUnplayable := func(want int) {
					t.Helper()
					if _, files := n.request(token, "GET", "/api/files", nil); bytes.Count(files, []byte(`"unplayable":true`)) != want {
						t.Errorf("want %d unplayable files: %s", want, files)
					}
				}
				wantUnplayable(4)
				n.control("DELETE", block, nil, nil)
				n.wait(time.Minute)
				wantUnplayable(0)
				if _, status := n.request(token, "GET", "/api/admin/status", nil); bytes.Contains(status, []byte("channel_lost")) {
					t.Fatalf("the alarm outlasts the block: %s", status)
				}

				n.control("PUT", block, map[string]any{"shows": shows, "reason": "Spam."}, nil)
				stream(1)
				n.wait(30 * time.Second)
				var before, after struct {
					Last int `json:"last_id"`
				}
				n.control("GET", proctest.ChannelPosts, nil, &before)
				n.wait(11 * time.Minute)
				n.control("GET", proctest.ChannelPosts, nil, &after)
				_, files := n.request(token, "GET", "/api/files", nil)
				if want.Cause == attach.Blocked && (before != after || bytes.Contains(files, []byte(`"missing":true`))) {
					t.Errorf("the blocked channel has got %d posts, or a file is missing: %s", after.Last-before.Last, files)
				}
				n.wantAlarmKinds(token, "channel_lost")
				var home attach.Loss
				n.call(token, "GET", "/api/storage-channel", nil, &home)
				if chat := n.botTexts(0); home != want || strings.Count(chat, "teleplay move") != 1 || !strings.Contains(chat, want.Reason) {
					t.Fatalf("Home says %+v and the bot %q, want one alarm with %+v", home, chat, want)
				}

				n.channelWithBot(0)
				n.pressNewest(0, "Move the library here")
				n.wait(time.Minute)
				proctest.WantText(t, n.botTexts(0), "sent from home: 1 ", "upload them again: 4 ", "The library is moving")
				var move struct {
					State       string
					Moved, Lost int
				}
				n.call(token, "GET", "/api/admin/channel", nil, &move)
				if fmt.Sprint(move) != "{done 1 4}" || !bytes.Equal(stream(0), cached) {
					t.Errorf("the move is %+v, or the cached file has other bytes", move)
				}
				n.wantAlarmKinds(token, "")
			})
		})
	}
}

func TestOnlyThePersonWhoHasAttachedALostChannelIsToldOnce(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		n := newSimulatedNode(t)
		admin, _ := n.logIn(0)
		member, _ := n.logIn(1)
		n.control("POST", n.chat(1), map[string]any{"text": "/start"}, nil)
		channel, peer := n.channelWithBot(1)
		var c proctest.ScannedChannel
		n.control("POST", channel+"/messages", map[string]any{"items": []any{c.Film(1), c.Film(2)}}, nil)
		n.call(member, "POST", "/api/channels", map[string]any{"channel_id": peer}, &c.Status)
		n.wait(10 * time.Second)
		n.call(member, "POST", "/api/keeps", map[string]any{"folder_id": c.Status.Folder}, nil)
		want := func(after time.Duration, alarm, reason string, messages int) {
			t.Helper()
			n.wait(after)
			n.wantAlarmKinds(admin, alarm)
			_, home := n.request(member, "GET", "/api/storage-channel", nil)
			_, adminsHome := n.request(admin, "GET", "/api/storage-channel", nil)
			if bytes.Contains(home, []byte("Secret")) != (alarm != "") ||
				!bytes.Contains(home, []byte(reason)) || bytes.Contains(adminsHome, []byte("Secret")) {
				t.Fatalf("the member's Home has %s, and the administrator's %s", home, adminsHome)
			}
			if chat := n.botTexts(1); strings.Count(chat, "no longer read") != messages || !strings.Contains(chat, reason) {
				t.Fatalf("the bot has written %q, want %d alarms", chat, messages)
			}
		}
		want(30*time.Second, "", "", 0)
		for i, shows := range []string{"channel", "posts"} {
			n.control("PUT", channel+"/block", map[string]any{"shows": shows, "reason": "No " + shows}, nil)
			n.call(member, "POST", fmt.Sprint("/api/channels/", c.Status.ID, "/scan"), nil, nil)
			want(90*time.Second, "attached_lost", "No "+shows, i+1)
			n.stop()
			n.start()
			want(90*time.Second, "attached_lost", "No "+shows, i+1)
			n.control("DELETE", channel+"/block", nil, nil)
			want(time.Minute, "", "", i+1)
		}
		n.control("DELETE", channel, nil, nil)
		want(150*time.Second, "attached_lost", "", 3)
		n.pressNewest(1, "Send the last copies")
		proctest.WantText(t, n.botTexts(1), "Files: 2")
		if _, left := n.request(member, "GET", "/api/last-copies", nil); !bytes.Contains(left, []byte(`"files":0`)) {
			t.Errorf("these last copies were not sent: %s", left)
		}
	})
}
