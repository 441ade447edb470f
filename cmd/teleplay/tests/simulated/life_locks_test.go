package simulated_test

import (
	"bytes"
	"testing"
	"testing/synctest"
	"time"
)

// The child's parent has a television that asks "Who is watching?". Its login locks when its page has been closed for a while.

const (
	lifePIN  = "2468"
	lockTime = 5 * time.Minute
	// lockSpread is how much later all nodes know of a lock, and a crash no longer loses it.
	lockSpread = 45 * time.Second
)

type lifeTelevision struct {
	token    string
	since    string    // the parent's token when the television logged in; a restore replaces it, and ends all logins
	lastPage time.Time // when its page was last open
	locked   bool      // true = it must be locked; otherwise it may be, from lockTime after lastPage
}

func (h *household) hasTelevision() bool { return h.television.since == h.adults[childsParent].token }

// reportPage does what the television's open page does once a minute.
func (h *household) reportPage(key string) (nextKey string, locked bool) {
	var out struct {
		Locked bool
		Key    string `json:"page_key"`
	}
	h.call(h.television.token, "PUT", "/api/auth/lock", map[string]any{"auto_lock": true, "open": true, "page_key": key}, &out)
	return out.Key, out.Locked
}

// openTelevision logs the television in, or chooses the parent's profile there. It returns the key of its page.
func (h *household) openTelevision(a *adult) string {
	tv := &h.television
	if !h.hasTelevision() {
		tv.token, _ = h.logIn(a.person)
		tv.since, tv.locked = a.token, false
		h.call(tv.token, "PUT", "/api/auth/pin", map[string]any{"pin": lifePIN}, nil)
	}
	if tv.locked {
		if status, _ := h.request(tv.token, "POST", "/api/auth/profile", map[string]any{"profile_id": nil}); status != 403 {
			h.t.Errorf("without the PIN, the locked television gets the status %d for the parent's profile", status)
		}
	}
	h.call(tv.token, "POST", "/api/auth/profile", map[string]any{"profile_id": nil, "pin": lifePIN}, nil)
	tv.lastPage, tv.locked = time.Now(), false
	key, _ := h.reportPage("")
	return key
}

func useTelevision(h *household, a *adult) bool {
	if a.person != childsParent {
		return false
	}
	h.say(a, "watches on the television, and closes its page")
	h.openTelevision(a)
	return true
}

// leaveTelevision: the lock ends no ticket, and a new page does not open the login.
func leaveTelevision(h *household, a *adult) bool {
	if a.person != childsParent {
		return false
	}
	h.say(a, "closes the television's page, and waits until it locks")
	h.openTelevision(a)
	f, plays := h.ownFile(a, h.mustPlay)
	var ticket string
	if plays {
		ticket = h.ticketFor(h.television.token, f)
	}
	h.wait(lockTime + lockSpread)
	h.television.locked = true
	if _, locked := h.reportPage(""); !locked {
		h.t.Error("a new page has opened the television's login")
	}
	if !plays {
		return true
	}
	if status, body := h.request("", "GET", ticket, nil); !bytes.Equal(body, f.bytes) {
		h.t.Errorf("after the lock, the ticket for %v has the status %d", f, status)
	}
	return true
}

func watchWithoutLeader(h *household, a *adult) bool {
	if a.person != childsParent {
		return false
	}
	h.say(a, "keeps watching on the television while its reports are lost")
	key := h.openTelevision(a)
	h.wait(lockTime + lockSpread)
	if _, locked := h.reportPage(key); locked {
		h.t.Error("the television asks for the PIN, although its page has stayed open")
	}
	h.television.lastPage = time.Now()
	return true
}

// lockedLoginOpensNothing holds on each node. A login whose page was open a moment ago is not locked.
func lockedLoginOpensNothing(h *household) {
	tv := h.television
	if !h.hasTelevision() {
		return
	}
	for _, n := range where(h.runningNodes(), func(n *simulatedNode) bool { return n != h.follower || !h.followerIsStale }) {
		for _, path := range []string{"/api/files", "/api/cluster"} {
			status, body := n.request(tv.token, "GET", path, nil)
			if (tv.locked && !bytes.Contains(body, []byte("login_locked"))) || (!tv.locked && time.Since(tv.lastPage) < lockTime && status != 200) {
				h.t.Errorf("the television must be locked: %v, but %s gives %d %.100s", tv.locked, path, status, body)
			}
		}
	}
}

func TestLifeOfALockedTelevision(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		h := newHousehold(t, 4) // it has a follower
		for _, do := range []func(*household, *adult) bool{uploadTitle, useTelevision, crash, leaveTelevision, crash, evict, watchWithoutLeader, restart} {
			h.step++
			do(h, h.adults[childsParent])
			h.settle()
			h.checkPromises()
		}
	})
}
