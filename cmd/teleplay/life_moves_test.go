package main

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"time"
)

// These actions move the library to a new storage channel.

const movePath = "/api/admin/channel"

// leaveChannel moves from a healthy channel, which must stay as it is from then on.
func leaveChannel(h *household, _ *adult) bool {
	old := h.channels[0]
	h.startMove()
	h.leftChannels[old] = h.postsOf(old)
	h.finishMove()
	return true
}

// loseChannel deletes the storage channel, and then moves. Only files that nobody keeps may get lost.
func loseChannel(h *household, a *adult) bool {
	h.deleteCache(a)
	old, kept := h.channels[0], map[*lifeFile]bool{}
	for _, f := range where(h.files, func(f *lifeFile) bool { return h.sees(a, f) && !f.mayBeGone && f.post == nil && h.oneIn(2) }) {
		h.say(a, "keeps %v at home", f)
		kept[f] = h.try(a, "POST", "/api/keeps", map[string]any{"file_id": f.id})
	}
	h.wait(30 * time.Second)
	h.say(a, "loses channel %d", old.id)
	h.control("DELETE", fmt.Sprint("/channels/", old.id), nil, nil)
	h.startMove()
	h.finishMove()
	for _, f := range where(h.files, func(f *lifeFile) bool { return !kept[f] && (f.post == nil || f.post.channel == old) }) {
		f.mayBeGone = f.mayBeGone || f.missing
	}
	h.concludeAges()
	return true
}

func (h *household) deleteCache(a *adult) {
	h.say(a, "deletes the node's cache")
	h.stop()
	h.must(os.RemoveAll(filepath.Join(h.data, "cache")))
	h.start()
}

func (h *household) startMove() {
	admin := h.adults[0]
	next := h.newChannel(admin, "Storage")
	h.say(admin, "moves the library to channel %d", next.id)
	h.call(admin.token, "POST", movePath, map[string]any{"channel_id": next.peer}, nil)
	h.channels[0] = next
}

// finishMove waits for the end, sometimes with a restart. The settings name the new channel only afterwards.
func (h *household) finishMove() {
	admin := h.adults[0]
	if h.oneIn(2) {
		h.wait(time.Duration(h.random.IntN(500)) * time.Millisecond)
		restart(h, admin)
	}
	var status struct{ State, Problem string }
	for began := time.Now(); status.State != "done"; h.call(admin.token, "GET", movePath, nil, &status) {
		if time.Since(began) > 10*time.Minute {
			h.t.Fatalf("the move does not end: %+v", status)
		}
		h.wait(settleTime)
	}
	h.info.Channels[0].Peer = h.channels[0].peer
	clear(h.opened)
	h.settle()
}

func leftChannelsStayUntouched(h *household) {
	for c, posts := range h.leftChannels {
		if now := h.postsOf(c); !maps.Equal(now, posts) {
			h.t.Errorf("channel %d had the posts %v when the library left it, and now has %v", c.id, posts, now)
		}
	}
}
