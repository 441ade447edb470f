package simulated_test

import (
	"bytes"
	"fmt"
	"image"
	"image/jpeg"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// followedChannel is a channel of the first person, on a node with one bot.
type followedChannel struct {
	*simulatedNode
	token, path string
	ID          int32 // of its attachment
	peer        int64
	files       int
}

type followedStatus struct {
	State, Problem string
	Files          int
	OutOfReach     int `json:"out_of_reach"`
}

func withChannel(t *testing.T, test func(*followedChannel)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := &followedChannel{simulatedNode: newSimulatedNode(t)}
		c.token, _ = c.logIn(0)
		c.path, c.peer = c.channelWithBot(0)
		test(c)
	})
}

// postFiles posts files with thumbnails, for which the node reads their posts a second time. Grouping thousands of films would take minutes.
func (c *followedChannel) postFiles(n int, silent bool) {
	var picture bytes.Buffer
	c.must(jpeg.Encode(&picture, image.NewGray(image.Rect(0, 0, 8, 8)), nil))
	thumb := filepath.Join(c.t.TempDir(), "thumb.jpg")
	c.must(os.WriteFile(thumb, picture.Bytes(), 0o600))
	var items []any
	for range n {
		c.files++
		items = append(items, map[string]any{"media": map[string]any{"kind": "document", "file_name": fmt.Sprint(c.files, ".zip"),
			"source": map[string]any{"seed": c.files, "size": 100}, "thumb": map[string]any{"path": thumb}}})
	}
	c.control("POST", fmt.Sprint(c.path, "/messages?silent=", silent), map[string]any{"items": items}, nil)
}

func (c *followedChannel) attach() {
	c.call(c.token, "POST", "/api/channels", map[string]any{"channel_id": c.peer}, c)
}

func (c *followedChannel) statusAfter(d time.Duration) (s followedStatus) {
	c.wait(d)
	c.call(c.token, "GET", fmt.Sprint("/api/channels/", c.ID), nil, &s)
	return s
}

func (c *followedChannel) wantAfter(d time.Duration, want followedStatus) {
	c.t.Helper()
	if got := c.statusAfter(d); got != want {
		c.t.Fatalf("the channel is %+v, want %+v", got, want)
	}
}

func (l *simulatedTelegram) callsOf(method string) getFileStats {
	var stats struct {
		Accounts map[int64]struct{ Methods map[string]getFileStats }
	}
	l.control("GET", "/stats", nil, &stats)
	return stats.Accounts[l.info.Bots[0].ID].Methods[method]
}

// breakMethod makes each call of a method for a channel fail, until repair is called.
func (l *simulatedTelegram) breakMethod(peer int64, method string, code int, message string) (repair func()) {
	var fault struct{ ID int }
	l.control("POST", "/faults", map[string]any{"method": method, "channel": -peer - 1e12, "count": 0,
		"do": map[string]any{"error": map[string]any{"code": code, "message": message}}}, &fault)
	return func() { l.control("DELETE", fmt.Sprint("/faults/", fault.ID), nil, nil) }
}

func (l *simulatedTelegram) breakDifferences(peer int64) (repair func()) {
	return l.breakMethod(peer, "updates.getChannelDifference", 500, "PERSISTENT_TIMESTAMP_OUTDATED")
}

// unreadFiles stores n files, and restarts the node so that it knows none of their posts.
func (c *followedChannel) unreadFiles(n int) (ids []int32) {
	for i := range int64(n) {
		c.send(0, 1000+i, 0)
		c.wait(time.Second)
		var newest struct{ Files []struct{ ID int32 } }
		c.call(c.token, "GET", "/api/files?per_page=1", nil, &newest)
		ids = append(ids, newest.Files[0].ID)
	}
	c.stop()
	c.start("CACHE_DISK_DIR=" + c.t.TempDir())
	return ids
}

const viewerInterval = 15 * time.Second

// Viewers open files whose posts the node has not read. The short variant has mostly deleted posts.
func TestAScanFindsAPaceThatLeavesRoomForViewers(t *testing.T) {
	t.Parallel()
	for limit, ids := range map[int]int{600: 2000, 6000: 12_000} {
		t.Run(fmt.Sprint(limit, " ids a minute"), func(t *testing.T) {
			withChannel(t, func(c *followedChannel) {
				if needs.LongVariant() {
					for ids = 20_000; c.files < ids; {
						c.postFiles(1000, true)
					}
				} else {
					c.postFiles(20, true)
					c.control("POST", c.path+"/skip", map[string]any{"last_id": ids}, nil)
				}
				required := time.Duration(ids) * time.Minute / time.Duration(limit)
				unread := c.unreadFiles(int(3 * required / viewerInterval))
				c.control("PATCH", "/limits", map[string]any{"read": map[string]any{"ids_per_minute": limit}}, nil)
				c.attach()
				began, played := time.Now(), 0
				var lastRefusal time.Duration
				for ; c.statusAfter(viewerInterval).State != "ready" && len(unread) > 0; unread = unread[1:] {
					played++
					if status, _ := c.request(c.token, "GET", fmt.Sprint("/api/stream/", unread[0]), nil); status != 200 {
						lastRefusal, played = time.Since(began), 0
					}
				}
				took, waits := time.Since(began), c.callsOf("channels.getMessages").Errors["FLOOD_WAIT"]
				c.t.Logf("%d ids took %v, the limit requires %v; %d waits; %d files played since the last refusal at %v",
					ids, took, required, waits, played, lastRefusal)
				if took > 3*required || waits < 1 || waits > 5 || lastRefusal > 100*time.Second || played < 5 {
					c.t.Error("want at most three times as long, 1 to 5 waits, and no refusal after the first wait")
				}
				c.wantAfter(0, followedStatus{State: "ready", Files: c.files})
			})
		})
	}
}

func TestNewPostsArriveWhileDifferencesFail(t *testing.T) {
	withChannel(t, func(c *followedChannel) {
		c.postFiles(1, false)
		c.attach()
		c.wantAfter(followTime, followedStatus{State: "ready", Files: 1})
		c.breakDifferences(c.peer)
		roles := c.callsOf("channels.getParticipant").Calls
		c.postFiles(2, false)
		c.wantAfter(followTime, followedStatus{State: "ready", Files: 3})
		c.wait(silentTime)
		if n := c.callsOf("updates.getChannelDifference").Calls + c.callsOf("channels.getParticipant").Calls - roles; n != 0 {
			c.t.Errorf("the bot has asked %d times for differences and roles, although it has missed nothing", n)
		}
		c.postFiles(1, true)
		c.wantAfter(silentTime, followedStatus{State: "ready", Files: 4})

		repair := c.breakMethod(c.peer, "channels.getMessages", 400, "LIMIT_INVALID")
		c.postFiles(1, true)
		c.wantAfter(7*time.Minute, followedStatus{State: "ready", Files: 4, Problem: "not_followed"})
		c.wantAlarmKinds(c.token, "attached_failing")
		if _, status := c.request(c.token, "GET", "/api/admin/status", nil); bytes.Contains(status, []byte("Secret club")) {
			c.t.Errorf("the status has the channel's title: %s", status)
		}
		repair()
		c.wantAfter(silentTime, followedStatus{State: "ready", Files: 5})
		c.wantAlarmKinds(c.token, "")

		c.control("PATCH", c.path, map[string]any{"protected": true}, nil)
		c.postFiles(1, false)
		c.wantAfter(followTime, followedStatus{State: "protected", Files: 5})
		c.control("PUT", fmt.Sprint(c.path, "/members/", c.info.Users[0].ID), map[string]any{"role": "member"}, nil)
		c.wantAfter(followTime, followedStatus{State: "no_access", Files: 5})
	})
}

func TestAScanSkipsWhatBotsCannotRead(t *testing.T) {
	withChannel(t, func(c *followedChannel) {
		for _, last := range []int{199_999, 1_199_998} {
			c.control("POST", c.path+"/skip", map[string]any{"last_id": last}, nil)
			c.postFiles(2, true)
		}
		c.attach()
		c.wantAfter(followTime, followedStatus{State: "scanning", Files: 1, OutOfReach: 200_000})
	})
}
