package simulated_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/catalog/sqlitetest"
	"github.com/teleplay/teleplay/internal/config"
)

// These actions end the library, and begin another one on the same machines.

func (h *household) removeDatabase() {
	h.closeDatabase()
	for _, ending := range []string{"", "-wal", "-shm"} {
		h.must(os.RemoveAll(filepath.Join(h.data, config.DefaultDatabase+ending)))
	}
}

// emptyDatabase saves the time of the migrations.
func (h *household) emptyDatabase() {
	h.removeDatabase()
	_, err := sqlitetest.Create(h.data)
	h.must(err)
}

// isYoung reports whether so little has happened in the library that its end would show nothing.
func (h *household) isYoung() bool {
	return (h.step < h.beganAt+7 && len(h.formerChannels) == 0) || h.step < h.beganAt+3
}

// endLibrary leaves an empty database. People keep their links, and the nodes their caches.
func (h *household) endLibrary() {
	h.emptyDatabase()
	old := h.lifeModel
	h.lifeModel = newLifeModel()
	h.step, h.bySize, h.byDocument = old.step, old.bySize, old.byDocument
	h.beganAt = h.step
	h.libraries++
	h.followerIsStale = true
	h.doubtLinks(func(*lifeLink) bool { return true })
	for _, c := range h.channels {
		c.attachment, c.folder, c.attached = 0, 0, expected[bool]{}
		h.forgetChannel(c)
	}
}

// startNewLibrary uses a new channel. Its files get the sizes and message ids that other files had before.
func startNewLibrary(h *household, a *adult) bool {
	if h.isYoung() {
		return false
	}
	h.say(a, "starts a new library in a new channel")
	h.stop()
	h.endLibrary()
	h.channels, h.formerChannels, h.messages, h.serial = []*lifeChannel{h.newChannel(h.adults[0], "Storage")}, nil, nil, 0
	h.addChannels()
	h.writeChannelSetting()
	h.startLeader()
	h.setUp()
	random := h.random
	h.random = rand.New(new(h.beginning))
	for _, a := range h.adults {
		uploadTitle(h, a)
	}
	h.random = random
	return true
}

// writeChannelSetting puts the current channel into the leader's settings.
func (h *household) writeChannelSetting() { h.info.Channels[0].Peer = h.channels[0].peer }

// hasLostItsWay reports whether the notes in the former channels may not lead to the current one.
func (h *household) hasLostItsWay() bool {
	return slices.ContainsFunc(h.formerChannels, (*lifeChannel).isLost)
}

// wantChannelNamed checks that a command has only failed because of a move, and says where to.
func (h *household) wantChannelNamed(err error) {
	fmt.Fprintln(h.t.Output(), " ", err)
	named := func(c *lifeChannel) bool { return strings.Contains(err.Error(), fmt.Sprint(c.peer)) }
	if len(h.formerChannels) == 0 || (!h.hasLostItsWay() && !named(h.channels[0]) && !slices.ContainsFunc(h.formerChannels[1:], named)) {
		h.t.Fatalf("the command fails, and names no channel to which the library has moved: %v", err)
	}
}

// rebuildLibrary follows the loss of the database, or of the whole machine, and of the recovery key.
func rebuildLibrary(h *household, a *adult) bool {
	if h.isYoung() {
		return false
	}
	stored := where(h.liveFiles(), func(f *lifeFile) bool { return f.channel == h.channels[0].peer && f.inTelegram() })
	newMachine := h.oneIn(3)
	h.say(a, "loses the database, and rebuilds; on a new machine: %v", newMachine)
	if h.stop(); newMachine {
		h.data = h.t.TempDir()
	}
	h.endLibrary()
	report, err := h.rebuild()
	if err != nil {
		h.wantChannelNamed(err)
		h.writeChannelSetting()
		report, err = h.rebuild()
	}
	h.must(err)
	fmt.Fprint(h.t.Output(), report)
	h.startLeader()
	h.restoring = h.step
	h.setUp()
	h.awaitMove()
	h.restoring = 0
	for _, f := range h.files { // replaced and deleted NFO files are back too
		f.lifeAge = lifeAge{doubtful: true, byHand: true}
	}
	for _, old := range stored {
		if !slices.ContainsFunc(h.liveFiles(), func(f *lifeFile) bool {
			return f.content == old.content && (old.postedIn != nil || slices.Contains(old.owners, h.ownerOf(f).person))
		}) {
			h.t.Errorf("the rebuild has not given %v back to one of its owners", old)
		}
	}
	return true
}
