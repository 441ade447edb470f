package simulated_test

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/cluster/machines"
)

// These actions take a house, a disk or the right time away for a while. People expect that this loses nothing.

const fortyDays = 40 * 24 * time.Hour

// whileOff stops the running nodes, calls do, and starts them again.
func (h *household) whileOff(do func()) {
	h.closeDatabase()
	for _, n := range slices.Backward(h.runningNodes()) {
		n.stop()
	}
	do()
	for _, n := range h.runningNodes() {
		n.start()
	}
	h.awaitCluster()
	clear(h.opened)
}

func (h *household) wantAlarm(n *simulatedNode, token, kind string) {
	var status []byte
	if !h.comesTrue(time.Minute, func() bool {
		_, status = n.request(token, "GET", "/api/admin/status", nil)
		return bytes.Contains(status, []byte(`"`+kind+`"`))
	}) {
		h.t.Errorf("the status lacks the alarm %s: %s", kind, status)
	}
}

func keepInSecondHouse(h *household, a *adult) bool {
	f, ok := h.ownFile(a, func(f *lifeFile) bool { return f.inTelegram() && !f.atHome })
	if ok = ok && h.reachesSecondHouse(); ok {
		h.keepAt(a, f, secondHouse)
	}
	return ok
}

var absentSeconds = regexp.MustCompile(`"absent_seconds":\d+`)

// closeHouse leaves the follower off. Forty simulated days would take hours, so it changes the absence that the leader has saved.
func closeHouse(h *household, a *adult) bool {
	if h.follower == nil {
		return false
	}
	lastCopies := where(h.liveFiles(), func(f *lifeFile) bool { return f.isLastCopy() && h.disksKeep(f) && h.isShownAsLastCopy(f) })
	if !h.followerOff {
		switchFollower(h, a)
	}
	h.say(a, "leaves the follower off for 40 days")
	h.whileOff(func() {
		names, err := filepath.Glob(filepath.Join(h.data, "kept-*.json"))
		h.must(err)
		for _, name := range names {
			saved, err := os.ReadFile(name)
			h.must(err)
			aged := fmt.Sprint(`"absent_seconds":`, int(fortyDays/time.Second))
			h.must(os.WriteFile(name, absentSeconds.ReplaceAll(saved, []byte(aged)), 0o600))
		}
	})
	for _, f := range lastCopies {
		if !h.comesTrue(silentTime, func() bool { return h.isShownAsLastCopy(f) }) {
			h.t.Errorf("the card of %v no longer says that it is a last copy", f)
		}
	}
	return true
}

func openHouse(h *household, a *adult) bool { return h.followerOff && switchFollower(h, a) }

// inviteHouseAgain types the name of a house with keeps in another spelling. In a new house, its node would give up all that it keeps.
func inviteHouseAgain(h *household, a *adult) bool {
	if !h.twoHouses || !h.followerOff || !slices.ContainsFunc(h.keeps, func(k lifeKeep) bool { return k.site == secondHouse }) {
		return false
	}
	typed := strings.ToUpper(secondHouse)
	h.say(h.adults[0], "invites the house %q", typed)
	var made struct{ Site string }
	h.call(h.adults[0].token, "POST", "/api/admin/invitations", map[string]any{"site": typed, "address": h.host.String()}, &made)
	if made.Site != secondHouse {
		h.t.Errorf("the invitation is for the new house %q, want %q", made.Site, secondHouse)
	}
	if h.oneIn(2) {
		h.say(a, "gives the follower a new key, as joining does on a copied directory")
		h.must(os.Remove(filepath.Join(h.follower.data, "node.key")))
	}
	h.joinFollower(a)
	var listed []machines.Machine
	if !h.comesTrue(time.Minute, func() bool { listed, _ = h.listedFollowers(); return len(listed) == 1 }) {
		h.t.Errorf("the follower is listed as %+v", listed)
	}
	return true
}

// listedFollowers returns what the Server page shows of the follower's machine, and of the last removal.
func (h *household) listedFollowers() ([]machines.Machine, *machines.Removal) {
	var page struct {
		Machines []machines.Machine
		Removal  *machines.Removal
	}
	h.call(h.adults[0].token, "GET", "/api/admin/machines", nil, &page)
	name := h.follower.nodeName()
	return where(page.Machines, func(m machines.Machine) bool { return m.Name == name }), page.Removal
}

// removeClosedHouse gives no consent, so the machine stays. When it runs again, the refusal is forgotten.
func removeClosedHouse(h *household, a *adult) bool {
	if h.follower == nil || !h.followerOff {
		return false
	}
	listed, removal := h.listedFollowers()
	if len(listed) == 0 {
		return false
	}
	h.say(h.adults[0], "wants to remove the follower, which is off")
	h.call(h.adults[0].token, "POST", "/api/admin/nodes/"+listed[0].ID+"/remove", machines.Consent{}, nil)
	h.comesTrue(keepTime, func() bool {
		_, removal = h.listedFollowers()
		return removal == nil || removal.State != machines.Copying
	})
	if removal == nil || removal.State != machines.WouldLose {
		h.t.Fatalf("the removal of a silent machine is not refused: %+v", removal)
	}
	openHouse(h, a)
	if !h.comesTrue(time.Minute, func() bool { _, removal = h.listedFollowers(); return removal == nil }) {
		h.t.Errorf("the follower runs again, but the Server page still shows %+v", removal)
	}
	return true
}

// withoutDisk returns an action that is done while the leader runs without the disk of its cache. The action must not wait for keeps.
func withoutDisk(do func(*household, *adult) bool) func(*household, *adult) bool {
	return func(h *household, a *adult) bool {
		if !slices.ContainsFunc(h.files, func(f *lifeFile) bool { return f.atHome && h.keepAllOf(f, h.nodes()[:1]) }) {
			return false
		}
		mountPoint, disk := filepath.Join(h.data, "cache"), filepath.Join(h.t.TempDir(), "disk")
		h.say(a, "starts the leader without the disk of its cache")
		h.whileOff(func() { h.must(os.Rename(mountPoint, disk)) })
		h.wait(joinTime)
		if h.follower == nil || h.twoHouses { // otherwise the house may have a second copy of everything
			h.wantAlarm(h.simulatedNode, h.adults[0].token, "cache_lost")
		}
		h.settle()
		do(h, a)
		h.settle()
		h.say(a, "mounts the disk again")
		h.whileOff(func() {
			h.must(os.RemoveAll(mountPoint))
			h.must(os.Rename(disk, mountPoint))
		})
		return true
	}
}

// withClock returns an action that lets the nodes run with a wrong clock. A file that goes to the trash then must get its whole time there.
// The simulation has one clock, so Telegram's goes the other way. Nothing that Telegram has dated may remain when it returns.
func withClock(ahead time.Duration) func(*household, *adult) bool {
	return func(h *household, a *adult) bool {
		f, ok := h.ownFile(a, anyFile)
		if !ok || slices.ContainsFunc(h.channels, (*lifeChannel).isLost) || slices.ContainsFunc(h.files, func(f *lifeFile) bool { return f.stranded }) {
			return false
		}
		setSkew := func(skew time.Duration) {
			h.whileOff(func() { h.control("PUT", "/clock", map[string]any{"skew": skew.String()}, nil) })
			h.wait(joinTime)
		}
		h.say(a, "starts the nodes with a clock that is ahead by %v", ahead)
		setSkew(-ahead)
		later := time.Now().Add(max(0, -ahead))
		h.moveToTrash(a, f)
		h.checkpoint()
		if early := later.Sub(time.UnixMilli(f.deletedAt)); early > time.Minute {
			h.t.Errorf("the time of %v in the trash has begun %v too early", f, early)
		}
		h.rescue(f)
		h.settle()
		h.say(a, "corrects the clock")
		h.crashLeader() // a clean stop would make a backup, which Telegram dates
		setSkew(0)
		return true
	}
}
