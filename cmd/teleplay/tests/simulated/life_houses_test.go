package simulated_test

import (
	"cmp"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// These actions and promises are about two houses, and about a machine that leaves. The second house has no bot.

const firstHouse, secondHouse = "default", "cabin"

// sites returns the site of each house, in the order of the nodes.
func (h *household) sites() []string {
	if h.twoHouses {
		return []string{firstHouse, secondHouse}
	}
	return []string{firstHouse}
}

func (h *household) reachesSecondHouse() bool {
	return h.twoHouses && !h.followerOff && !h.followerIsStale
}

// replaces: a keep for one house replaces the adult's keep for all, and the reverse.
func (k lifeKeep) replaces(old lifeKeep) bool {
	return k.adult == old.adult && k.file == old.file && k.work+old.work == 0 && (k.site == "") != (old.site == "")
}

// keepAt also checks that the file does not fill the disk of the other house.
func (h *household) keepAt(a *adult, f *lifeFile, site string) {
	h.say(a, "keeps %v in %s", f, cmp.Or(site, "both houses"))
	wasKept := h.disksKeep(f)
	h.addKeep(lifeKeep{adult: a, file: f, site: site}, map[string]any{"file_id": f.id})
	eachHouseKeepsItsFiles(h)
	if i := slices.Index(h.sites(), site); i >= 0 && !wasKept && h.keepAllOf(f, h.nodes()[1-i:][:1]) {
		h.t.Errorf("%v is kept for %s, but is on the disk of the other house", f, site)
	}
}

// keepIn returns an action that keeps a file in one house, or with "" in both. It may narrow or widen a keep.
func keepIn(site string) func(*household, *adult) bool {
	return func(h *household, a *adult) bool {
		f, ok := h.ownFile(a, h.mustPlay)
		if ok {
			h.keepAt(a, f, site)
		}
		return ok
	}
}

// eachHouseKeepsItsFiles: a house gets its own copy of what is kept for it.
func eachHouseKeepsItsFiles(h *household) {
	if !h.reachesSecondHouse() {
		return
	}
	for i, site := range h.sites() {
		keeps := where(h.keeps, func(k lifeKeep) bool { return k.site == "" || k.site == site })
		for _, f := range where(h.files, func(f *lifeFile) bool { return f.inTelegram() && h.isWishedBy(keeps, f) }) {
			for began := time.Now(); !h.keepAllOf(f, h.nodes()[i:i+1]); h.wait(time.Second) {
				if time.Since(began) > keepTime {
					h.t.Fatalf("%v is kept for %s, but that house does not have it", f, site)
				}
			}
		}
	}
}

// removeFollower loses no last copy. The leader fetches again what else was kept for its house.
func removeFollower(h *household, a *adult) bool {
	h.say(a, "removes the follower")
	check.Equal(h.t, h.removeSecondNode(h.adults[0].token, 0).State, machines.Done)
	h.follower.stop()
	h.follower, h.twoHouses = nil, false
	h.keeps = where(h.keeps, func(k lifeKeep) bool { return k.site != secondHouse })
	for _, f := range where(h.files, (*lifeFile).inTelegram) {
		f.atHome = false
	}
	return true
}
