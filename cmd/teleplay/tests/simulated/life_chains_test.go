package simulated_test

import (
	"math/rand/v2"
	"path"
	"slices"
	"testing"
	"testing/synctest"
)

// lifeChain is a row of actions on one file that is too long to be drawn by chance. The seed chooses their details.
type lifeChain struct {
	name    string
	seed    uint64
	actions []func(*household, *adult) bool
}

func chain(name string, seed uint64, actions ...func(*household, *adult) bool) lifeChain {
	return lifeChain{name, seed, actions}
}

func lifeChains() []lifeChain {
	storedFilm := focusOn(func(f *lifeFile) bool { return f.post == nil && f.isFilm() })
	postedFilm := focusOn(func(f *lifeFile) bool { return f.post != nil && f.video && f.inTelegram() })
	joinedFilm := focusOn((*lifeFile).isJoined)
	return []lifeChain{
		chain("a backup has only some pieces of a last copy", 5,
			attachChannel, postPieces, joinedFilm, backUp, repostPiece, keepFile, loseAttachedChannel, restoreOlderBackup),
		chain("an upload would replace an unnoticed last copy", 3,
			uploadTitle, storedFilm, keepFile, deletePost, improveOriginal),
		chain("another cut has the path of a linked film", 3,
			uploadChildsFilm, storedFilm, addLink, recutOriginal, uploadAgain),
		chain("a new version has the path of a renamed film", 3,
			uploadChildsFilm, storedFilm, addLink, renameFile, improveOriginal, uploadAgain),
		chain("the age in a post only hides, and outlasts its caption", 3,
			attachChannel, postedFilm, postAge(0), giveToChild, postAge(18), editCaption, renameFile, backUp, loseMachine),
		chain("a film that is newer than the backup has lost its NFO file", 1,
			uploadFilm(privateTop), backUp, uploadAdultsFilm, trashNFO, restoreOlderBackup),
		chain("an episode is announced once, despite a crash and a restore", 1,
			uploadSharedSeries, uploadEpisode, backUp, crash, awaitNews, wantNews(1, 1), restoreOlderBackup, awaitNews, wantNews(1, 1)),
		chain("a share ends before its episode is announced", 1,
			uploadSharedSeries, uploadEpisode, endShare, awaitNews, wantNews(1, 0)),
		chain("a hidden edit is renamed", 3,
			attachChannel, postedFilm, giveToChild, replacePostsFile, renameFile),
		chain("a hidden edit comes back from its new post", 3,
			attachChannel, postedFilm, giveToChild, backUp, replacePostsFile, keepFile, deletePeoplesPost, sendAgain, restoreOlderBackup),
		chain("a restored leader has never met the node with a last copy", 4,
			attachChannel, keepOnFollower, backUp, deletePeoplesPost, switchFollower, loseMachine, detachChannel, switchFollower),
		chain("an earlier database has given up the post of a last copy", 5,
			uploadTitle, keepFile, attachChannel, detachChannel, backUp,
			attachChannel, postedFilm, keepFile, deletePeoplesPost, putBackDatabase, awaitReleases),
		chain("a kept film is taken from the child and then edited", 1,
			attachChannel, postedFilm, keepFile, takeFromChild, replacePostsFile),
		chain("a new version has the former name of a rated film", 3,
			uploadChildsFilm, storedFilm, rate, renameFile, addBetterVersion),
		chain("chosen tracks outlast a better version, a rename and a restore", 3,
			uploadChildsFilm, storedFilm, chooseTracks, replaceFocused, renameToFilm, backUp, loseMachine, wantTracks),
		chain("a kept film gets another version, and loses the kept one", 3,
			uploadChildsFilm, storedFilm, keepPoster, addBetterVersion, wantPosterAtHome, deleteFocused, wantPosterAtHome),
		chain("the keep of an unnoticed last copy is narrowed, and its house leaves", 2,
			uploadTitle, storedFilm, keepIn(""), deletePost, keepIn(secondHouse), awaitReleases, removeFollower, awaitReleases),
		chain("only the second house has a last copy, and leaves", 2,
			uploadTitle, storedFilm, keepIn(secondHouse), evict, deletePost, removeFollower, awaitReleases, sendAgain),
	}
}

// TestChainsOfActions checks each of lifePromises after each action of lifeChains.
func TestChainsOfActions(t *testing.T) {
	t.Parallel()
	for _, c := range lifeChains() {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) { newHousehold(t, c.seed).follow(c) })
		})
	}
}

func (h *household) follow(c lifeChain) {
	const draws = 40 // an action may draw a kind of file that does not fit
	for _, do := range c.actions {
		h.step++
		for draw := 1; !do(h, h.adults[childsParent]); draw++ {
			if draw == draws {
				h.t.Fatalf("step %d cannot be done, so the chain needs another seed", h.step)
			}
		}
		h.settle()
		h.checkPromises()
	}
}

// focusOn returns an action after which people pick only one file and its posts.
func focusOn(wanted func(*lifeFile) bool) func(*household, *adult) bool {
	return func(h *household, a *adult) bool {
		f, ok := h.ownFile(a, wanted)
		if ok {
			h.focus = f
		}
		return ok
	}
}

// isInFocus is also true for the file with the next document of the same post.
func (h *household) isInFocus(f *lifeFile) bool {
	return h.focus == nil || f == h.focus || (f.post != nil && f.post == h.focus.post)
}

func (h *household) isPostInFocus(p *lifePost) bool {
	return h.focus == nil || slices.ContainsFunc(h.filesOf(p), h.isInFocus)
}

// deleteFocused deletes the version in focus, unless it is gone already.
func deleteFocused(h *household, a *adult) bool {
	if h.focus.isLive() {
		h.removeVersion(a, h.focus)
	}
	return true
}

func awaitReleases(h *household, a *adult) bool {
	h.say(a, "waits until the nodes have released what nobody keeps")
	h.wait(keepTime)
	return true
}

// uploadChildsFilm adds a film without an NFO to the child's folder.
func uploadChildsFilm(h *household, a *adult) bool {
	title := h.newTitle("Harbourzz (1950)", false)
	h.addVideo(a, path.Join(a.tops[2], title.name, title.name+".mkv"), title)
	h.upload(a, lifeUpload{})
	return true
}

// keepOnFollower posts and keeps a film. If the follower has got it, it comes into focus.
func keepOnFollower(h *household, a *adult) bool {
	defer func(before rand.PCG) { *h.source = before }(*h.source) // the number of calls depends on the nodes' ids
	h.addPost(where(h.channels, func(c *lifeChannel) bool { return c.readable })[0])
	h.settle()
	for _, f := range where(h.liveFiles(), func(f *lifeFile) bool { return f.video && !f.atHome }) {
		if h.keep(a, f); h.keepAllOf(f, h.nodes()[1:]) {
			h.focus = f
			break
		}
	}
	return h.focus != nil
}

// uploadAdultsFilm adds a film to the child's folder, which its NFO file hides. That comes into focus.
func uploadAdultsFilm(h *household, a *adult) bool {
	title := &lifeTitle{name: "Harbourzy (1951)", age: 18, rating: "<mpaa>DE:FSK 18</mpaa>"}
	h.addVideo(a, path.Join(a.tops[2], title.name, title.name+".mkv"), title)
	h.addNFO(a, path.Join(a.tops[2], title.name), title)
	h.upload(a, lifeUpload{})
	h.focus = a.originals[len(a.originals)-1].file
	return true
}
