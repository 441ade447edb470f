package simulated_test

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// These actions lose channels, and move the library to a new storage channel.

const movePath = "/api/admin/channel"

// leaveChannel moves from a healthy channel, which must stay as it is from then on.
func leaveChannel(h *household, _ *adult) bool {
	old := h.channels[0]
	awaited := where(old.posts, func(p *lifePost) bool { return old.readable && !p.deleted && !p.hadFile && p.whole == nil })
	h.move()
	h.leftChannels[old] = h.textsOf(old)
	for _, p := range where(awaited, func(p *lifePost) bool {
		return !slices.ContainsFunc(h.files, func(f *lifeFile) bool { return f.postedIn == p })
	}) {
		h.t.Errorf("the move has left %v behind", p)
	}
	return true
}

// loseChannel loses the storage channel, and then moves. Only files that nobody keeps may get lost.
func loseChannel(h *household, a *adult) bool {
	old := h.channels[0]
	if h.followerOff { // the manual asks for all nodes
		switchFollower(h, a)
	}
	h.lose(old, h.oneIn(3))
	h.losePosts(old.peer)
	adultsOpenTheirOwnAndSharedFiles(h)
	h.meanwhile(inLoss)
	h.move()
	for _, f := range where(h.liveFiles(), func(f *lifeFile) bool { return f.atHome && f.channel == old.peer }) {
		h.t.Errorf("%v is at home, but the move has not sent it", f)
	}
	return true
}

// lose deletes a channel, or lets Telegram block it. Mostly only kept files are at home then.
func (h *household) lose(c *lifeChannel, blocked bool) {
	if h.keepSome(c); !h.oneIn(4) {
		evict(h, c.owner)
	}
	if c.blocked, c.deleted = blocked, !blocked; c.blocked {
		h.say(c.owner, "finds channel %d blocked", c.id)
		h.control("PUT", fmt.Sprintf("/channels/%d/block", c.id), map[string]any{}, nil)
		return
	}
	h.say(c.owner, "deletes channel %d", c.id)
	h.control("DELETE", fmt.Sprint("/channels/", c.id), nil, nil)
	h.losePosts(c.peer)
}

// losePosts notes the loss of the posts whose addresses begin with a channel's id, and perhaps those of a message and its document.
func (h *household) losePosts(ids ...any) {
	h.lostPosts = append(h.lostPosts, fmt.Sprint(ids...)+" ")
	for _, f := range h.files {
		f.postLost = f.postLost || h.isLostAddress(f.address)
	}
}

func (h *household) isLostAddress(address string) bool {
	return slices.ContainsFunc(h.lostPosts, func(lost string) bool { return strings.Contains(strings.ReplaceAll(address, ",", " ")+" ", lost) })
}

func loseAttachedChannel(h *household, a *adult) bool {
	c, ok := pick(h.random, where(h.channels[1:], func(c *lifeChannel) bool { return c.owner == a && c.readable }))
	if !ok {
		return false
	}
	if h.lose(c, h.oneIn(2)); h.oneIn(2) {
		h.wait(silentTime)
	}
	h.channels = append(h.channels, h.newChannel(a, fmt.Sprint("Cinema ", h.next())))
	return true
}

func unblockChannel(h *household, a *adult) bool {
	c, ok := pick(h.random, where(h.channels[1:], func(c *lifeChannel) bool { return c.owner == a && c.blocked && c.attachment != 0 }))
	if ok {
		h.say(a, "gets channel %d back", c.id)
		h.control("DELETE", fmt.Sprintf("/channels/%d/block", c.id), nil, nil)
		c.blocked = false
		h.wait(silentTime + h.scanTime())
	}
	return ok
}

// move leaves the settings as they are, as the manual demands. Telegram is slow at first, so that people act in the middle.
func (h *household) move() {
	admin := h.adults[0]
	next := h.newChannel(admin, "Storage")
	h.say(admin, "moves the library to channel %d", next.id)
	h.control("POST", "/faults", map[string]any{"method": "messages.sendMedia", "for": "5s", "do": map[string]any{"delay": "1s"}}, nil)
	if to := map[string]any{"channel_id": next.peer}; h.events&inScan == 0 || !h.try(admin, "POST", movePath, to) {
		if h.events&inScan != 0 {
			h.wait(h.scanTime())
		}
		h.call(admin.token, "POST", movePath, to, nil)
	}
	h.channels[0].attachment = 0
	h.formerChannels, h.channels[0] = append(h.formerChannels, h.channels[0]), next
	h.meanwhile(inMove)
	h.awaitMove()
}

// awaitMove waits until no move runs.
func (h *household) awaitMove() {
	var status struct{ State, Problem string }
	for began := time.Now(); status.State == "" || status.State == "moving"; h.call(h.adults[0].token, "GET", movePath, nil, &status) {
		if time.Since(began) > 10*time.Minute {
			h.t.Fatalf("the move does not end: %+v", status)
		}
		h.wait(settleTime)
	}
	clear(h.opened)
	h.settle()
}

// leftChannelsStayUntouched includes the notes that say where the library has moved.
func leftChannelsStayUntouched(h *household) {
	for c, posts := range h.leftChannels {
		now := h.textsOf(c)
		for post, text := range posts {
			if now[post] != text {
				h.t.Errorf("post %d of channel %d said %q when the library left, and now %q", post.ID, c.id, text, now[post])
			}
		}
		if len(now) != len(posts) {
			h.t.Errorf("channel %d had %d posts when the library left it, and now has %d", c.id, len(posts), len(now))
		}
	}
}
