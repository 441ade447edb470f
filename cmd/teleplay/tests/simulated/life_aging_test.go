package simulated_test

import (
	"fmt"
	"path"
	"slices"
	"time"
)

// These tables have what happens to a household once in years. Most of it does harm only after several other actions on one
// file. So each seed goes through one of agingChains, and also draws single agingActions.

// agingOdds says in one of how many steps people draw from agingActions.
const agingOdds = 8

// agingActions interrupt no other event. The weight 0 switches one off, except in agingChains.
func agingActions() []lifeAction {
	return []lifeAction{
		{3, startOldMachine, 0}, {3, losePower, 0}, {1, moveToNewMachine, 0}, {0, moveWithOlderBackup, 0}, {0, startNewMachineLate, 0},
		{2, copyDirectory, 0}, {2, startCopy, 0}, {2, startEarlierDatabase, 0}, {1, undoTrialRestore, 0}, {1, deleteNewestBackup, 0}, {1, hideList, 0},
		{1, startOldMachineWithoutItsBot, 0}, {1, startCopyInOutage, 0}, {1, startEarlierDatabaseOffline, 0}, {1, changeKey, 0}, {2, endLinks, 0},
		{1, switchLeaderOff, 0}, {3, removeClosedHouse, 0},
		{2, keepInSecondHouse, 0}, {2, closeHouse, 0}, {3, inviteHouseAgain, 0}, {2, lookAtKeeps, 0},
		{1, withoutDisk(detachChannel), 0}, {1, withoutDisk(replacePostsFile), 0},
		{1, withClock(-fortyDays), 0}, {1, withClock(fortyDays), 0},
		{2, letMemberKeep, 0}, {3, letMemberStop, 0},
		{1, sendShortClip, 0}, {1, sendTinyClip, 0}, {1, sendLargeClip, 0}, {1, sendUnreadClip, 0},
		{1, ungroupChosenFilm, 0}, {1, mergeChosenFilm, 0}, {1, replaceChosenFilm, 0}, {1, replaceKeptFilm, 0}, {1, reattachChosenFilm, 0},
	}
}

// agingChains have seeds that go through them early and undisturbed. All other seeds draw one. The chains with seeds above those of
// "make test" have shorter tests in catch_up_test.go and outdated_test.go.
func agingChains() []lifeChain {
	storedFile := func(h *household, a *adult) bool { // what an adult uploads into a shared folder belongs to its owner
		return focusOn(func(f *lifeFile) bool { return f.post == nil && f.inTelegram() && !f.atHome })(h, a) || uploadFilm(privateTop)(h, a)
	}
	postedFilm := focusOn(func(f *lifeFile) bool { return f.isPostedFilm() && !f.atHome })
	return []lifeChain{
		chain("the old machine returns after a power cut", 4,
			storedFile, trashFile, backUp, loseMachine, perhaps(rescueFile), perhaps(endShare), losePower),
		chain("a copied directory has a rescued file in its trash", 7,
			backUp, storedFile, trashFile, copyDirectory, rescueFile, perhaps(endShare), perhaps(uploadHomeVideo), startCopy),
		chain("an earlier database has a rescued file in its trash", 17,
			backUp, storedFile, trashFile, copyDirectory, rescueFile, perhaps(endShare), startEarlierDatabase),
		chain("a channel is detached while the house with its last copy is closed", 2,
			haveChannel, postedFilm, keepInSecondHouse, deletePeoplesPost, closeHouse, evict, detachChannel, openHouse),
		chain("a post is edited while the house that keeps it is closed", 6,
			haveChannel, postedFilm, keepInSecondHouse, closeHouse, afterEviction(replacePostsFile), openHouse),
		chain("a post that was kept after the backup is edited while its house is closed", 14,
			haveChannel, postedFilm, backUp, keepInSecondHouse, closeHouse, loseMachine, afterEviction(replacePostsFile), openHouse),
		chain("a closed house is nearly removed", 18,
			storedFile, keepInSecondHouse, deletePost, closeHouse, removeClosedHouse),
		chain("a restored leader invites the house with a last copy", 10,
			storedFile, keepInSecondHouse, backUp, deletePost, closeHouse, loseMachine, perhaps(lookAtKeeps), inviteHouseAgain),
		chain("a channel is detached while the disk with its last copy is not mounted", 3,
			haveChannel, postedFilm, keepFile, deletePeoplesPost, withoutDisk(detachChannel)),
		chain("the library moves, and its last copy is on the old machine", 5,
			haveChannel, postedFilm, keepFile, deletePeoplesPost, moveToNewMachine, sendAgain),
		chain("the old machine gets a film before the new one starts", 1, startNewMachineLate),
		chain("the library moves with a backup that is older than a last copy", 21,
			backUp, uploadFilm(privateTop), keepFile, deletePost, moveWithOlderBackup),
		chain("a member stops keeping a last copy", 9,
			haveChannel, postedFilm, shareWithMember, letMemberKeep, deletePeoplesPost, letMemberStop, awaitReleases),
		chain("a file goes to the trash while the clock is slow", 15, withClock(-fortyDays)),
		chain("a clip has the name of a kept film", 11, uploadFilm(privateTop), sendShortClip),
		chain("a tiny file has the name of a kept film", 8, uploadFilm(privateTop), sendTinyClip),
		chain("a clip is much larger than a kept film", 23, uploadFilm(privateTop), sendLargeClip),
		chain("a clip of unknown length has the name of a kept film", 24, uploadFilm(privateTop), sendUnreadClip),
		chain("a trial restore is undone", 25, storedFile, keepFile, trashFile, undoTrialRestore),
		chain("the pinned list is unreadable, and then deleted", 27, storedFile, backUp, trashFile, hideList, deleteNewestBackup),
		chain("a film with a chosen poster is no film for a while", 13, uploadFilm(privateTop), ungroupChosenFilm),
		chain("a private film is merged into a shared one for a while", 12, uploadFilm(sharedTop), uploadFilm(privateTop), mergeChosenFilm),
		chain("a film with a chosen poster is deleted before its better version arrives", 16, uploadFilm(privateTop), replaceChosenFilm),
		chain("a kept film is deleted before its better version arrives", 20, uploadFilm(privateTop), replaceKeptFilm),
		chain("the channel of a film with a chosen poster is attached again", 19, haveChannel, postedFilm, reattachChosenFilm),
		chain("the old machine gets a film while the new one runs", 29, startNewMachineBeside),
		chain("an earlier database with a revoked link has no internet", 28,
			backUp, storedFile, addLink, copyDirectory, endLinks, perhaps(endShare), startEarlierDatabaseOffline),
		chain("a copy with a revoked link cannot catch up", 31,
			backUp, storedFile, addLink, copyDirectory, endLinks, perhaps(endShare), startCopyInOutage),
		chain("a copy has an earlier recovery key", 32,
			backUp, storedFile, addLink, copyDirectory, changeKey, endLinks, perhaps(endShare), perhaps(uploadHomeVideo), startCopy),
		chain("the old machine returns with a revoked token", 33, backUp, loseMachine, startOldMachineWithoutItsBot),
		chain("a channel is detached after the backup", 37, haveChannel, postedFilm, shareWithMember, backUp, detachChannel, restoreOlderBackup),
		chain("a shared film of a channel is deleted after the backup", 39,
			haveChannel, postedFilm, shareWithMember, backUp, deleteForGood, restoreOlderBackup),
		chain("a film that the child saw by its age is deleted after the backup", 35,
			uploadFilm(privateTop), approveFilm, backUp, trashFile, restoreOlderBackup),
	}
}

// agingChainOf returns the chain of a seed, and the step in which it begins.
func (h *household) agingChainOf(seed uint64, steps int) (lifeChain, int) {
	first := len(h.adults) + 1
	all := where(agingChains(), func(c lifeChain) bool { return h.twoHouses || !hasTwoHouses(c.seed) })
	if i := slices.IndexFunc(all, func(c lifeChain) bool { return c.seed == seed }); i >= 0 {
		return all[i], first
	}
	ofTwoHouses := where(all, func(c lifeChain) bool { return hasTwoHouses(c.seed) }) // only one seed in four can draw these
	c, _ := pick(h.random, slices.Concat(all, slices.Repeat(ofTwoHouses, 5)))
	return c, first + h.random.IntN(steps-first)
}

// goThrough lets one adult go through a chain. If it is disturbed, people do other things in between, which may end it early.
func (h *household) goThrough(c lifeChain, disturbed bool) {
	const draws = 12 // an action may draw a kind of file that does not fit
	a := h.adults[h.random.IntN(len(h.adults))]
	fmt.Fprintf(h.t.Output(), "chain: %s\n", c.name)
	defer func() { h.focus = nil }()
	for i, do := range c.actions {
		if i > 0 && disturbed && h.oneIn(4) {
			h.act()
			h.checkpoint()
			h.step++
		}
		began := time.Now()
		for draw := 1; !do(h, a); draw++ {
			if draw == draws && !disturbed {
				h.t.Fatalf("action %d cannot be done, so the chain needs another seed", i+1)
			} else if draw == draws {
				fmt.Fprintf(h.t.Output(), "the chain ends before its action %d\n", i+1)
				return
			}
		}
		if isLast := i == len(c.actions)-1; !isLast && (h.acted || time.Since(began) > 0) {
			h.checkpoint()
			h.step++
		}
	}
}

// ageOnce draws some of agingActions, until an adult can do one.
func (h *household) ageOnce() bool {
	for range 4 {
		if h.letOneDo(h.drawAction(agingActions()).do) {
			return true
		}
	}
	return false
}

// perhaps returns an action without which a chain goes on.
func perhaps(do func(*household, *adult) bool) func(*household, *adult) bool {
	return func(h *household, a *adult) bool {
		do(h, a)
		return true
	}
}

// afterEviction returns an action that finds only kept files on the disks. Between two steps, the promises fill the caches again.
func afterEviction(do func(*household, *adult) bool) func(*household, *adult) bool {
	return func(h *household, a *adult) bool { return evict(h, a) && perhaps(do)(h, a) }
}

func haveChannel(h *household, a *adult) bool {
	return slices.ContainsFunc(h.channels, func(c *lifeChannel) bool { return c.owner == a && c.readable }) || attachChannel(h, a)
}

// isPostedFilm reports whether a video has a single post in an attached channel of its owner.
func (f *lifeFile) isPostedFilm() bool {
	return f.video && f.post != nil && !f.isJoined() && f.inTelegram() && f.post.channel.readable && f.post.channel.owner.user == f.user
}

// These are indexes of adult.tops.
const privateTop, sharedTop = 0, 1

// uploadFilm returns an action that adds a film without other files. It comes into focus.
func uploadFilm(top int) func(*household, *adult) bool {
	return func(h *household, a *adult) bool {
		n := h.next()
		title := h.newTitle(fmt.Sprintf("Harbour%c%c (%d)", 'a'+n/26%26, 'a'+n%26, 1950+n%40), false)
		h.addVideo(a, path.Join(a.tops[top], title.name, title.name+".mkv"), title)
		h.upload(a, lifeUpload{})
		h.focus = a.originals[len(a.originals)-1].file
		return true
	}
}
