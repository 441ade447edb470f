package simulated_test

import (
	"errors"
	"io/fs"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/config"
)

// These actions bring back an earlier state of the library: an old machine, a copied directory, or an earlier database.

// supersedeTime is how long a machine may run after its library was restored elsewhere.
const supersedeTime = 2 * time.Minute

// oldMachine is a leader that people have replaced by a restore. It has a third address.
type oldMachine struct {
	*simulatedNode
	storage   *lifeChannel
	inCluster bool
}

// dataCopy is a copy of the leader's data directory, with what was true at its time.
type dataCopy struct {
	data     string
	storage  *lifeChannel
	restores int
	token    string // the administrator's
	messages []sentMessage
	hasTrash bool
}

// machineWith returns a stopped node with the leader's settings.
func (h *household) machineWith(data string, host netip.Addr) *simulatedNode {
	machine := *h.simulatedTelegram
	machine.data, machine.log = data, h.log.With("node", "earlier")
	n := &simulatedNode{simulatedTelegram: &machine, network: h.network, host: host, env: slices.Clone(h.env), stop: func() {}}
	h.t.Cleanup(func() { n.stop() })
	return n
}

// putMachineAside is for a stopped leader whose library is about to be restored on another machine.
func (h *household) putMachineAside() {
	m := oldMachine{h.machineWith(h.data, h.host.Next().Next()), h.channels[0], h.follower != nil}
	if m.inCluster {
		m.env = append(m.env, clusterSettings(m.host, h.host, h.follower.host)...)
	}
	h.oldMachines = append(h.oldMachines, m)
}

// pickOldMachine picks only among those that have the present storage channel.
func (h *household) pickOldMachine() (oldMachine, bool) {
	return pick(h.random, where(h.oldMachines, func(m oldMachine) bool { return m.storage == h.channels[0] }))
}

// startOutdated starts a node whose library was restored elsewhere. wantStopped must follow.
func (n *simulatedNode) startOutdated() {
	n.superseded = new(atomic.Bool)
	n.start()
}

// wantStopped: the node neither leads nor follows, but stops for its set-up page. It keeps its database.
func (h *household) wantStopped(n *simulatedNode) {
	if !h.comesTrue(supersedeTime, n.superseded.Load) {
		h.t.Errorf("the library was restored elsewhere, but its earlier database still runs after %v", supersedeTime)
	}
	n.stop()
	_, err := os.Stat(filepath.Join(n.data, config.DefaultDatabase))
	h.must(err)
}

func startOldMachine(h *household, a *adult) bool {
	m, ok := h.pickOldMachine()
	if ok {
		h.say(a, "switches an old machine on")
		m.startOutdated()
		h.wantStopped(m.simulatedNode)
		h.awaitCluster()
	}
	return ok
}

// losePower lets all machines start in any order. An old one is among them, and may find only the other nodes, but not Telegram.
func losePower(h *household, a *adult) bool {
	h.say(a, "has a power cut")
	h.closeDatabase()
	all := h.runningNodes()
	for _, n := range all {
		n.crash()
	}
	old, hasOld := h.pickOldMachine()
	if hasOld {
		all = append(all, old.simulatedNode)
	}
	for _, i := range h.random.Perm(len(all)) {
		h.wait(time.Duration(h.random.IntN(20)) * time.Second)
		switch n := all[i]; {
		case n != old.simulatedNode:
			h.say(a, "sees the node %v start", n.host)
			n.start()
		case old.inCluster && h.oneIn(2):
			h.say(a, "sees an old machine start without the internet")
			n.withoutInternet(n.startOutdated)
		default:
			h.say(a, "sees an old machine start")
			n.startOutdated()
		}
	}
	if hasOld {
		h.wantStopped(old.simulatedNode)
	}
	h.awaitCluster()
	clear(h.opened)
	return true
}

// copyDirectory waits for the first backup. Without the pinned list, nothing can tell a copy that it is outdated.
func copyDirectory(h *household, a *adult) bool {
	if h.key == nil {
		return false
	}
	h.say(a, "copies the leader's data directory")
	c := dataCopy{storage: h.channels[0], restores: h.restores, token: h.adults[0].token, messages: slices.Clone(h.messages)}
	c.hasTrash = slices.ContainsFunc(h.files, func(f *lifeFile) bool { return f.exists && f.trashed })
	h.whileOff(func() { c.data = h.copyOfData() })
	h.dataCopies = append(h.dataCopies, c)
	return true
}

func (h *household) copyOfData() string {
	data := filepath.Join(h.t.TempDir(), "data")
	h.must(os.CopyFS(data, os.DirFS(h.data)))
	return data
}

func startCopy(h *household, a *adult) bool {
	return h.runCopy(a, "a copy of the data directory", func(c dataCopy) string { return c.data })
}

// startEarlierDatabase gives the present directory the database of a copy. Unlike in putBackDatabase, people undo that later.
func startEarlierDatabase(h *household, a *adult) bool {
	return h.runCopy(a, "an earlier database", func(c dataCopy) string {
		data := h.copyOfData()
		for _, ending := range []string{"", "-wal", "-shm"} {
			name := config.DefaultDatabase + ending
			h.must(os.RemoveAll(filepath.Join(data, name)))
			if err := os.Rename(filepath.Join(c.data, name), filepath.Join(data, name)); !errors.Is(err, fs.ErrNotExist) {
				h.must(err)
			}
		}
		return data
	})
}

// runCopy uses up a copy. It runs in the leader's place, while all nodes are off. After a restore it must stop. Otherwise it
// raises an alarm, and noFileIsLost checks that its trash has deleted nothing.
func (h *household) runCopy(a *adult, what string, dataOf func(dataCopy) string) bool {
	c, ok := pick(h.random, where(h.dataCopies, func(c dataCopy) bool {
		hasNoNewMessages := slices.Equal(c.messages, h.messages) // its bot would store their files again
		return c.storage == h.channels[0] && (c.restores < h.restores || hasNoNewMessages)
	}))
	if !ok || len(h.liveFiles()) == 0 {
		return false
	}
	h.dataCopies = where(h.dataCopies, func(other dataCopy) bool { return other.data != c.data })
	h.say(a, "runs %s for a while", what)
	h.whileOff(func() {
		n := h.machineWith(dataOf(c), h.host)
		if c.restores < h.restores {
			n.startOutdated()
			h.wantStopped(n)
			return
		}
		n.start()
		h.wantAlarm(n, c.token, "other_database")
		if c.hasTrash {
			h.wait(simulatedTrashLife + 2*time.Minute)
		}
		n.stop()
		for _, reader := range h.adults {
			h.readAnnouncements(reader) // the copy does not know what people were told since
		}
	})
	return backUp(h, a) // the copy may have made the newest backup
}
