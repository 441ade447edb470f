package main

import (
	"database/sql"
	"fmt"
	"slices"
	"time"

	"github.com/teleplay/teleplay/backup"
)

const backupPath = "/api/admin/backup"

func backUp(h *household, _ *adult) bool {
	admin := h.adults[0]
	h.say(admin, "makes a backup")
	var status struct {
		Key     string `json:"recovery_key"`
		Busy    bool
		Problem string
	}
	for h.call(admin.token, "POST", backupPath, nil, &status); status.Busy; h.call(admin.token, "GET", backupPath, nil, &status) {
		h.wait(100 * time.Millisecond)
	}
	key, err := backup.ParseKey(status.Key)
	if h.must(err); status.Problem != "" {
		h.t.Fatal(status.Problem)
	}
	h.key, h.backupAt = &key, h.step
	return true
}

// waitForUrgentBackup waits until the node thinks that its backup has all changes which a restore must not undo.
func (h *household) waitForUrgentBackup() {
	for began := time.Now(); time.Since(began) < 7*time.Minute; h.wait(30 * time.Second) {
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
	h.addVideo(parent, fmt.Sprintf("Kids/IMG_%04d.mp4", h.next()), nil)
	h.upload(parent, lifeUpload{})
	backUp(h, parent)
	change, _ := pick(h.random, []func(*household, *adult) bool{takeFromChild, takeFromChild, takeFromChild, trashFile, moveFolder, endShare, rate})
	change(h, parent)
	h.settle()
}

// loseMachine restores the library on a new machine. The old one is lost either after some quiet minutes, or in the middle of its work.
func loseMachine(h *household, a *adult) bool {
	if h.key == nil {
		return false
	}
	quiet := h.oneIn(2)
	if quiet {
		h.changeAfterBackup()
		h.say(a, "waits for urgent backups")
		h.waitForUrgentBackup()
	} else {
		for range h.random.IntN(3) {
			h.startSending(h.adults[h.random.IntN(2)])
		}
		if h.oneIn(4) {
			h.say(h.adults[0], "starts a backup")
			h.call(h.adults[0].token, "POST", backupPath, nil, nil)
		}
		h.wait(time.Duration(h.random.IntN(150)) * time.Millisecond) // the bot needs 40 ms for a file
	}
	h.say(a, "loses the machine, and restores")
	h.stop()
	h.observe()
	before := h.noteLoss()
	h.closeDatabase()
	fmt.Fprint(h.t.Output(), h.restore(*h.key))
	h.start()
	for _, a := range h.adults {
		a.token, a.user = h.logIn(a.person)
	}
	h.wait(followTime)
	h.adoptRestored(quiet)
	h.checkNoSecondFiles(before)
	if quiet {
		h.checkNoNewAccess(before)
	}
	h.checkFilesAreBack(before)
	return true
}

// atLoss is what was true when a machine was lost.
type atLoss struct {
	files   []*lifeFile
	owners  map[*lifeFile][]int32
	hidden  map[*lifeFile][3]bool // from each adult, and from the child
	channel map[int32]sentMessage
	allowed map[int64]int // how many files each document may have
}

func (h *household) noteLoss() atLoss {
	l := atLoss{files: h.liveFiles(), owners: map[*lifeFile][]int32{}, hidden: map[*lifeFile][3]bool{}, channel: h.channel(), allowed: map[int64]int{}}
	for _, f := range l.files {
		l.owners[f] = slices.Clone(f.owners)
	}
	for _, f := range h.files {
		l.hidden[f] = h.hiddenFrom(f)
	}
	// A document may have one file for each of its posts, and one for each message that the bot has not answered.
	for _, post := range l.channel {
		l.allowed[post.Media.Document]++
	}
	handled := map[int32]bool{}
	h.eachRow(`SELECT source_message FROM bot_inbox WHERE owed IS NULL`, func(rows *sql.Rows) {
		var id int32
		h.must(rows.Scan(&id))
		handled[id] = true
	})
	for _, m := range where(h.messages, func(m sentMessage) bool { return !handled[m.ID] }) {
		l.allowed[m.Media.Document]++
	}
	return l
}

func (h *household) hiddenFrom(f *lifeFile) [3]bool {
	return [3]bool{!h.sees(h.adults[0], f), !h.sees(h.adults[1], f), h.forChild(f) == mustNotOpen}
}

// adoptRestored takes back in the model what a restore may take back: all changes since the last backup. After quiet
// minutes, those that hide a file from somebody are in a backup.
func (h *household) adoptRestored(quiet bool) {
	for _, f := range h.files {
		// Ids are given out again, and each file that is back counts as wanted.
		f.mayBeGone, f.exists, f.deleted = f.mayBeGone || f.deleted, false, true
		if !quiet && f.tooOldSince >= h.backupAt {
			f.tooOldSince = 0
		}
	}
	for _, a := range h.adults {
		for _, o := range a.originals {
			o.forgotten = o.forgotten || o.sentAt >= h.backupAt
		}
	}
	h.doubtPlaces(func(p lifePlace) bool { return p.step >= h.backupAt })
	h.forgetEntries(h.backupAt)
	h.forgetLanguages(h.backupAt)
	clear(h.opened)
	clear(h.shared)
	h.folders = nil
	h.eachRow(`SELECT folder_id FROM shares`, func(rows *sql.Rows) {
		var id int32
		h.must(rows.Scan(&id))
		h.shared[id] = true
	})
	h.observe()
}

func (h *household) checkNoSecondFiles(before atLoss) {
	channel := h.channel()
	for _, f := range where(h.files, func(f *lifeFile) bool { return f.exists && len(f.postIDs()) == 1 && channel[f.postIDs()[0]].ID != 0 }) {
		if before.allowed[f.document]--; before.allowed[f.document] < 0 {
			h.t.Errorf("the restore has added a second file with the content of %v", f)
		}
	}
}

func (h *household) checkNoNewAccess(before atLoss) {
	for f, hidden := range before.hidden {
		for viewer, now := range h.hiddenFrom(f) {
			// Owners may get back what they have deleted or given away.
			if !hidden[viewer] || now || viewer < 2 && h.adults[viewer].user == f.user || f.missing {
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
		if !f.exists || !slices.Contains(before.owners[f], f.user) {
			h.t.Fatalf("%v had the owners %v; after the restore it exists: %v, with the owner %d", f, slices.Compact(before.owners[f]), f.exists, f.user)
		}
		if f.trashed && h.oneIn(2) {
			h.wait(simulatedTrashLife + 2*time.Minute) // a restored trash must not expire
		}
		if f.deleted = false; f.trashed {
			owner := h.adults[slices.IndexFunc(h.adults[:], func(a *adult) bool { return a.user == f.user })]
			h.say(owner, "takes %v out of the restored trash", f)
			h.call(owner.token, "POST", "/api/trash/restore", map[string]any{"file_ids": []int32{f.id}}, nil)
		}
	}
}

// endWithLoss loses the machine. Emptying the restored trash must then delete the posts of its files, and no others.
func (h *household) endWithLoss() {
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
