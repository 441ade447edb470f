package simulated_test

import (
	"database/sql"
	"errors"
	"fmt"
	"io/fs"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/ingest"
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
	c := dataCopy{storage: h.channels[0], restores: h.restores, messages: slices.Clone(h.messages)}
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
// catches up and raises an alarm, and noFileIsLost checks that its trash has deleted nothing.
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
	h.wentBack = true
	h.whileOff(func() {
		n := h.machineWith(dataOf(c), h.host)
		if c.restores < h.restores {
			n.startOutdated()
			h.wantStopped(n)
			return
		}
		n.catchesUp = true
		_, err := n.startAndCatchUp()
		h.must(err)
		token, _ := n.logIn(0)
		h.wantAlarm(n, token, "other_database")
		h.wantCaughtUp(n)
		if c.hasTrash {
			h.wait(simulatedTrashLife + 2*time.Minute)
		}
		n.stop()
		for _, reader := range h.adults {
			h.readAnnouncements(reader) // the copy does not know what people were told since
		}
		caughtUp, err := h.startAndCatchUp()
		h.must(err)
		for _, a := range where(h.adults[:], func(*adult) bool { return caughtUp }) {
			a.token, a.user = h.logIn(a.person)
		}
		h.stop()
	})
	return backUp(h, a) // the copy may have made the newest backup
}

// startAndCatchUp does what teleplay serve does with a database that may be outdated.
func (n *simulatedNode) startAndCatchUp() (caughtUp bool, err error) {
	const sources = 2 // the backups at home, and the channel
	for try := 0; ; try++ {
		if err := n.tryStart(joinTime); try == sources || !errors.Is(err, backup.ErrBehind) {
			return try > 0, err
		} else if n.catchUpAfter(err) {
			n.t.Fatal("the node has given up catching up")
		}
	}
}

// wantCaughtUp: a node with an earlier database has each file that was stored since, and no share that was ended.
func (h *household) wantCaughtUp(n *simulatedNode) {
	db, err := sql.Open("sqlite", "file:"+filepath.Join(n.data, config.DefaultDatabase)+"?mode=ro&_pragma=busy_timeout(5000)")
	h.must(err)
	defer db.Close()
	has := func(query string, id int64) (found bool) {
		h.must(db.QueryRow(`SELECT EXISTS (`+query+`)`, id).Scan(&found))
		return found
	}
	for id, f := range h.folders {
		if !f.shared && has(`SELECT 1 FROM shares WHERE folder_id = $1`, int64(id)) {
			h.t.Errorf("the earlier database shares %v again", f)
		}
	}
	for _, f := range where(h.liveFiles(), func(f *lifeFile) bool { return f.post == nil && f.inTelegram() }) {
		if !has(`SELECT 1 FROM files WHERE file_size = $1`, f.size) {
			h.t.Errorf("the earlier database lacks %v", f)
		}
	}
}

// deleteNewestBackup deletes the pinned list too, as somebody does who tidies the channel. The node must still make backups.
func deleteNewestBackup(h *household, a *adult) bool {
	if !backUp(h, a) {
		return false
	}
	newest := func(heading string) (id int32) {
		for post, text := range h.textsOf(h.channels[0]) {
			if strings.HasPrefix(text, heading) {
				id = max(id, post.ID)
			}
		}
		return id
	}
	h.say(a, "deletes the newest backup and the pinned list")
	deleted := newest(ingest.BackupHeading)
	h.whileOff(func() {
		for _, id := range []int32{deleted, newest(ingest.BackupListHeading)} {
			h.control("DELETE", fmt.Sprint(h.channels[0].messages(), "/", id), nil, nil)
		}
	})
	if !h.comesTrue(7*time.Minute, func() bool { return newest(ingest.BackupHeading) > deleted && newest(ingest.BackupListHeading) != 0 }) {
		h.t.Error("the node does not replace the deleted backup and the list")
	}
	h.wait(settleTime)
	return true
}

// hideList starts a leader that cannot read the pinned list. The library may be restored elsewhere, so no trash may expire.
func hideList(h *household, a *adult) bool {
	trashed := where(h.files, func(f *lifeFile) bool { return f.exists && f.spot.value.trashed })
	if h.key == nil || len(trashed) == 0 {
		return false
	}
	h.say(a, "starts the leader while Telegram returns no posts")
	h.whileOff(func() {
		h.observe()
		trashed = where(trashed, func(f *lifeFile) bool { return f.spot.value.trashed })
		refusal := map[string]any{"error": map[string]any{"code": 500, "message": "INTERNAL"}}
		h.control("POST", "/faults", map[string]any{"method": "channels.getMessages", "count": 0, "do": refusal}, nil)
	})
	h.wait(simulatedTrashLife + time.Minute)
	h.observe()
	for _, f := range where(trashed, func(f *lifeFile) bool { return !f.spot.value.trashed }) {
		h.t.Errorf("%v has left the trash while the leader could not read the pinned list", f)
	}
	h.whileOff(func() { h.control("DELETE", "/faults", nil, nil) })
	return true
}
