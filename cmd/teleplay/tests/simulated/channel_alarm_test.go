package simulated_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
)

func TestALostChannelRaisesOneAlarmAndCostsNoCachedFile(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const size = 3<<20 + 1
		n := newSimulatedNode(t)
		token, _ := n.logIn(0)
		n.send(0, size, 0)
		n.wait(5 * time.Second)
		var list struct{ Files []struct{ ID int32 } }
		n.call(token, "GET", "/api/files", nil, &list)
		want := func(after time.Duration, alarm bool, messages int) {
			t.Helper()
			n.wait(after)
			_, status := n.request(token, "GET", "/api/admin/status", nil)
			_, home := n.request(token, "GET", "/api/storage-channel", nil)
			if bytes.Contains(status, []byte("teleplay move")) != alarm || bytes.Contains(home, []byte("true")) != alarm {
				t.Fatalf("the alarm must be %t: %s %s", alarm, home, status)
			}
			if chat := n.botTexts(0); strings.Count(chat, "teleplay move") != messages || n.botTexts(1) != "" {
				t.Fatalf("the bot has written %q, want %d alarms, only to the administrator", chat, messages)
			}
			if status, body := n.request(token, "GET", fmt.Sprint("/api/stream/", list.Files[0].ID), nil); !bytes.Equal(body, contentOfSize(size)) {
				t.Fatalf("the cached file plays with the status %d and %d bytes", status, len(body))
			}
		}
		setRole := func(role string) {
			n.control("PATCH", fmt.Sprint("/bots/", n.info.Bots[0].ID), map[string]any{"channel_role": role}, nil)
		}
		want(0, false, 0)
		setRole("none")
		want(9*time.Minute, false, 0)
		n.stop()
		n.start()
		want(150*time.Second, true, 1)
		setRole("member") // it may read, but not post
		want(20*time.Second, false, 1)

		n.stop()
		n.control("DELETE", strings.TrimSuffix(proctest.ChannelPosts, "/messages"), nil, nil)
		n.start()
		want(time.Minute, false, 1)
		n.control("PUT", "/clock", map[string]any{"skew": "11m"}, nil)
		want(2*time.Minute, true, 2)
	})
}
