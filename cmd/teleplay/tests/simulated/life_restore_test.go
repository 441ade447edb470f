package simulated_test

import (
	"database/sql"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/move/homecopy"
)

// lifeBackup is a backup that a person has made and saved, together with a copy of the database.
type lifeBackup struct {
	step           int
	file, database string
}

func backUp(h *household, _ *adult) bool {
	admin := h.adults[0]
	if len(h.liveFiles()) == 0 {
		return false
	}
	h.say(admin, "makes a backup")
	var status struct {
		Key     string `json:"recovery_key"`
		Busy    bool
		Problem string
	}
	for h.call(admin.token, "POST", proctest.BackupPath, nil, &status); status.Busy; h.call(admin.token, "GET", proctest.BackupPath, nil, &status) {
		h.wait(100 * time.Millisecond)
	}
	key, err := backup.ParseKey(status.Key)
	if h.must(err); status.Problem != "" {
		h.t.Fatal(status.Problem)
	}
	dir, home := h.t.TempDir(), homecopy.In(h.data)
	b := lifeBackup{h.step, filepath.Join(dir, "library.backup"), filepath.Join(dir, config.DefaultDatabase)}
	newest := slices.MaxFunc(home.All(), func(a, b homecopy.Copy) int { return a.Made.Compare(b.Made) })
	h.must(os.Link(home.Path(newest.Name), b.file))
	h.eachRow(fmt.Sprintf(`VACUUM INTO '%s'`, b.database), nil)
	h.key, h.backups = &key, append(h.backups, b)
	return true
}

// waitForUrgentBackup waits until the node thinks that its backup has all changes which a restore must not undo.
func (h *household) waitForUrgentBackup() {
	const limit = 10 * time.Minute // 5 after a start, and 3 more if the trash expires just after that backup
	for began := time.Now(); time.Since(began) < limit; h.wait(30 * time.Second) {
		saved := true
		if h.eachRow(`SELECT 1 FROM backups WHERE urgent_changes > saved_changes`, func(*sql.Rows) { saved = false }); saved {
			return
		}
	}
	h.t.Error("the node makes no backup after an urgent change")
}

// changeAfterBackup sometimes makes a backup and then hides something. No other change asks for the next backup then.
func (h *household) changeAfterBackup() {
	if h.oneIn(2) {
		return
	}
	parent := h.adults[childsParent]
	h.addVideo(parent, fmt.Sprintf("%s/IMG_%04d.mp4", parent.tops[2], h.next()), nil)
	h.upload(parent, lifeUpload{})
	backUp(h, parent)
	change, _ := pick(h.random, []func(*household, *adult) bool{takeFromChild, takeFromChild, takeFromChild, trashFile, moveFolder, endShare, rate})
	change(h, parent)
	h.settle()
}

// loseMachine restores the library on a new machine. The old one is lost after a clean stop or some quiet minutes, or in the middle of its work.
func loseMachine(h *household, a *adult) bool {
	if h.key == nil {
		return false
	}
	quiet := h.oneIn(2)
	switch {
	case quiet && h.step%2 == 0:
		h.changeAfterBackup()
		h.say(a, "stops the leader")
		h.stop()
	case quiet:
		h.changeAfterBackup()
		h.say(a, "waits for urgent backups")
		h.waitForUrgentBackup()
	default:
		for range h.random.IntN(3) {
			h.startSending(h.adults[h.random.IntN(2)])
		}
		if h.oneIn(4) {
			h.say(h.adults[0], "starts a backup")
			h.call(h.adults[0].token, "POST", proctest.BackupPath, nil, nil)
		}
		h.wait(time.Duration(h.random.IntN(150)) * time.Millisecond) // the bot needs 40 ms for a file
	}
	h.say(a, "loses the machine, and restores")
	h.crashLeader()
	h.putMachineAside()
	h.awaitCluster()
	for _, f := range where(h.files, func(f *lifeFile) bool { return (f.atHome || f.stranded) && !h.keepAllOf(f, h.nodes()[1:]) }) {
		f.atHome, f.stranded = false, false
	}
	if h.twoHouses && h.followerOff {
		h.unreported = where(h.liveFiles(), func(f *lifeFile) bool { return f.atHome })
	}
	b := h.backups[len(h.backups)-1]
	h.loseDatabase(b)
	h.goBack(b, quiet, func(atLoss) {
		h.data = h.t.TempDir()
		h.emptyDatabase()
		h.restoreFile("")
	})
	return true
}

// loseDatabase says that nothing may know what has happened since a backup. Newer last copies must still stay on the disks.
func (h *household) loseDatabase(b lifeBackup) {
	for _, f := range h.files {
		if f.unchecked = false; f.atHome && f.keptAt >= b.step {
			f.atHome, f.stranded = false, f.isLastCopy()
		}
	}
}

// restoreFile runs teleplay restore, and returns its report. The operator names the current channel only if nothing else can.
func (h *household) restoreFile(file string) string {
	h.restoredAt = h.step
	h.restores++
	var env []string
	if h.hasLostItsWay() {
		env = []string{fmt.Sprint("TELEGRAM_STORAGE_CHANNEL_ID=", h.channels[0].peer)}
	}
	report, err := h.restoreHere(*h.key, file, env...)
	fmt.Fprint(h.t.Output(), report)
	h.must(err)
	return report
}

// olderBackup picks a backup from after a step. People use none of the later ones afterwards.
func (h *household) olderBackup(after int) (lifeBackup, bool) {
	b, ok := pick(h.random, where(h.backups, func(b lifeBackup) bool { return after < b.step && b.step < h.step }))
	if ok {
		h.backups = h.backups[:slices.Index(h.backups, b)+1]
	}
	return b, ok
}

func restoreOlderBackup(h *household, a *adult) bool {
	b, ok := h.olderBackup(0)
	if ok {
		h.say(a, "restores the backup of step %d on the same machine", b.step)
		h.stop()
		h.goBack(b, true, func(atLoss) { h.restoreFile(b.file) })
		backUp(h, a)
	}
	return ok
}

// putBackDatabase starts the leader with an earlier database, and then lets teleplay rebuild add the newer files.
func putBackDatabase(h *household, a *adult) bool {
	b, ok := h.olderBackup(h.restoredAt) // a database of an earlier generation would not lead
	if !ok {
		return false
	}
	h.say(a, "puts back the database of step %d", b.step)
	h.stop()
	h.loseDatabase(b)
	h.goBack(b, true, func(before atLoss) {
		for _, f := range where(h.files, func(f *lifeFile) bool { return f.original != nil }) {
			before.allowed[f.content] += len(f.senders) // until the rebuild, the bot cannot know that a forward is a duplicate
		}
		h.removeDatabase()
		database, err := os.ReadFile(b.database)
		h.must(err)
		h.must(os.WriteFile(filepath.Join(h.data, config.DefaultDatabase), database, 0o600))
		if _, err := h.startAndCatchUp(); err != nil {
			h.wantChannelNamed(err)
			h.restoreFile(b.file)
			return
		}
		h.stop()
		report, err := h.rebuild()
		fmt.Fprint(h.t.Output(), report)
		h.must(err)
	})
	backUp(h, a)
	return true
}

// goBack lets bringBack give the stopped leader a library that is at least as new as b, and checks it. If quiet is true, a backup or the
// replaced database knows all ended access.
func (h *household) goBack(b lifeBackup, quiet bool, bringBack func(atLoss)) {
	h.observe()
	before := h.noteLoss()
	h.closeDatabase()
	h.wentBack = true
	bringBack(before)
	h.startLeader()
	for _, a := range h.adults {
		a.token, a.user = h.logIn(a.person)
	}
	h.wait(h.scanTime())
	h.adoptRestored(b.step, quiet)
	if len(h.formerChannels) > 0 {
		h.awaitMove()
	}
	h.restoring = 0
	h.checkNoSecondFiles(before)
	if quiet {
		h.checkNoNewAccess(before)
	}
	h.checkFilesAreBack(before)
}

// atLoss is what was true when a machine was lost.
type atLoss struct {
	files   []*lifeFile
	owners  map[*lifeFile][]int
	hidden  map[*lifeFile][3]bool // from each adult, and from the child
	channel map[int32]sentMessage
	allowed map[*content]int // how many files each content may have
}

func (h *household) noteLoss() atLoss {
	l := atLoss{files: h.liveFiles(), owners: map[*lifeFile][]int{}, hidden: map[*lifeFile][3]bool{}, channel: h.channel(), allowed: map[*content]int{}}
	for _, f := range l.files {
		l.owners[f] = slices.Clone(f.owners)
	}
	for _, f := range h.files {
		l.hidden[f] = h.hiddenFrom(f)
	}
	// A document may have one file for each of its posts, and one for each message that the bot has not answered.
	for _, post := range l.channel {
		l.allowed[h.byDocument[post.Media.Document]]++
	}
	for _, f := range where(h.files, func(f *lifeFile) bool { return len(h.formerChannels) > 0 && !h.hasPostIn(l.channel, f) }) {
		l.allowed[f.content]++ // it may move again from where the backup has it
	}
	for _, c := range h.formerChannels {
		for _, p := range c.posts { // a restore also finds what a person has posted there, and moves it
			l.allowed[p.content] = max(l.allowed[p.content], 1)
		}
	}
	handled := map[int32]bool{}
	h.eachRow(`SELECT source_message FROM bot_inbox WHERE owed IS NULL`, func(rows *sql.Rows) {
		var id int32
		h.must(rows.Scan(&id))
		handled[id] = true
	})
	for _, m := range where(h.messages, func(m sentMessage) bool { return !handled[m.ID] }) {
		l.allowed[h.byDocument[m.Media.Document]]++
	}
	return l
}

func (h *household) hasPostIn(channel map[int32]sentMessage, f *lifeFile) bool {
	return f.channel == h.channels[0].peer && len(f.postIDs()) > 0 && channel[f.postIDs()[0]].ID != 0
}

func (h *household) hiddenFrom(f *lifeFile) [3]bool {
	return [3]bool{!h.sees(h.adults[0], f), !h.sees(h.adults[1], f), h.forChild(f) == mustNotOpen}
}

// adoptRestored takes back in the model what a restore may take back: all changes since a step. After quiet
// minutes, those that hide a file from somebody are in a backup.
func (h *household) adoptRestored(since int, quiet bool) {
	h.keeps = where(h.keeps, func(k lifeKeep) bool { return k.step < since })
	for _, f := range h.files {
		f.postLost = f.postLost || (!f.exists && f.post == nil)
		f.atHome, f.failed, f.rated = f.isLive() && (f.isLastCopy() || (f.atHome && f.keptAt < since)), false, false
		f.unchecked = f.unchecked && h.isChildsFolder(f.folder) && f.post == nil
		f.withheld = f.withheld || f.lostRating || !f.described
		f.exists = false // ids are given out again
		if !quiet && f.tooOldSince >= since {
			f.tooOldSince = 0
		}
	}
	for _, a := range h.adults {
		for _, o := range slices.Concat(a.originals, a.deleted) {
			o.forgotten = o.forgotten || o.sentAt >= since
		}
	}
	h.doubtPlaces(func(p lifePlace) bool { return p.step >= since })
	h.doubtTracks(func(chosen lifeTracks) bool { return chosen.step >= since })
	h.forgetEntries(since)
	h.forgetLanguages(since)
	h.doubtLinks(func(l *lifeLink) bool { return l.step >= since })
	for _, l := range where(h.links, func(l *lifeLink) bool { return !quiet && l.endedAt >= since }) {
		l.endedAt = 0
	}
	clear(h.opened)
	h.goBackTo(since)
	h.observe()
}

func (h *household) checkNoSecondFiles(before atLoss) {
	channel := h.channel()
	for _, f := range where(h.files, func(f *lifeFile) bool { return f.exists && len(f.postIDs()) == 1 && channel[f.postIDs()[0]].ID != 0 }) {
		if before.allowed[f.content]--; before.allowed[f.content] < 0 {
			h.t.Errorf("the restore has added a second file with the content of %v", f)
		}
	}
}

func (h *household) checkNoNewAccess(before atLoss) {
	for f, hidden := range before.hidden {
		for viewer, now := range h.hiddenFrom(f) {
			// Owners may get back what they have deleted or given away.
			if !hidden[viewer] || now || (viewer < 2 && h.adults[viewer].user == f.user) || f.missing {
				continue
			}
			if viewer < 2 {
				h.t.Errorf("the restore has opened %v to adult %d again", f, viewer)
			} else if status, _ := h.request(h.child, "GET", f.path(), nil); status != 404 {
				h.t.Errorf("the restore has opened %v to the child again", f)
			}
		}
	}
}

// checkFilesAreBack checks that each file whose posts exist is back with one of its owners, who takes it out of the trash if needed.
func (h *household) checkFilesAreBack(before atLoss) {
	for _, f := range before.files {
		if slices.ContainsFunc(f.postIDs(), func(id int32) bool { return before.channel[id].ID == 0 }) {
			continue
		}
		if f.post != nil { // eachPostIsOneFile checks it, if the backup has its channel
			continue
		}
		if !f.exists || !slices.Contains(before.owners[f], h.ownerOf(f).person) {
			h.t.Fatalf("%v had the owners %v; after the restore it exists: %v, with the owner %d", f, slices.Compact(before.owners[f]), f.exists, f.user)
		}
		if f.trashed && h.oneIn(2) {
			h.wait(simulatedTrashLife + 2*time.Minute) // a restored trash must not expire
		}
		if f.trashed {
			h.rescue(f)
		}
	}
}

// endWithLoss loses the machine. Emptying the restored trash must then delete the posts of its files, and no others.
func (h *household) endWithLoss() {
	if h.key == nil {
		backUp(h, h.adults[0])
	}
	loseMachine(h, h.adults[0])
	h.settle()
	h.checkPromises()
	trashed := where(h.files, func(f *lifeFile) bool { return f.exists && f.trashed })
	if len(trashed) == 0 {
		return
	}
	for _, a := range h.adults {
		h.say(a, "empties the trash")
		h.call(a.token, "DELETE", "/api/trash", nil, nil)
	}
	for _, f := range trashed {
		f.spot.set(nowhere)
	}
	for _, w := range h.expectedFolders {
		if w.spot.value.trashed {
			w.spot.set(nowhere)
		}
	}
	h.wait(3*time.Minute + 10*time.Second) // a leader deletes no posts in its first three minutes
	h.settle()
	channel := h.channel()
	for _, f := range trashed {
		if f.exists || slices.ContainsFunc(f.postIDs(), func(id int32) bool { return channel[id].ID != 0 }) {
			h.t.Errorf("the owner has emptied the trash, but the library or the channel still has %v", f)
		}
	}
	h.checkPromises()
}
