package simulated_test

import (
	"slices"
)

// Most faults need several actions of two features on one file. If all actions were equally likely, they would hardly
// ever meet. So each seed has two topics, from which most of its actions come, and people prefer the files that they keep.
// In a rare state, they also prefer the actions that could do harm in it.

// lifeAction is something that people do. do says it, does it, and tells the model what people now expect. It returns false
// if the adult has nothing to do it with.
type lifeAction struct {
	weight int // how often it is drawn within its topic
	do     func(*household, *adult) bool
	amid   lifeEvent // the events that it may interrupt
}

// lifeEvent is something that takes a while.
type lifeEvent int

const (
	inScan lifeEvent = 1 << iota
	inMove
	inLoss // the storage channel is lost, and the move has not begun
	inAny  = inScan | inMove | inLoss
)

type lifeTopic struct {
	name    string
	actions []lifeAction
}

// topicsOf returns the topics of a seed. Consecutive seeds go through all pairs.
func topicsOf(seed uint64) []lifeTopic {
	var pairs [][]lifeTopic
	all := lifeActions()
	for i, first := range all {
		for _, second := range all[i+1:] {
			pairs = append(pairs, []lifeTopic{first, second})
		}
	}
	return pairs[(seed-1)%uint64(len(pairs))]
}

// riskyActions returns the actions that could do harm in the library's present state.
func (h *household) riskyActions() (all []func(*household, *adult) bool) {
	has := func(wanted func(*lifeFile) bool) bool { return slices.ContainsFunc(h.liveFiles(), wanted) }
	if len(h.formerChannels) > 0 && h.libraries == 0 {
		all = append(all, rebuildLibrary, restoreOlderBackup, putBackDatabase, uploadAgain)
	}
	if has((*lifeFile).isLastCopy) {
		all = append(all, detachChannel, sendAgain, endShare, restoreOlderBackup, improveOriginal, putBackDatabase)
	}
	if has(func(f *lifeFile) bool { return f.post != nil && f.inTelegram() && h.isCaredFor(f) }) {
		all = append(all, replacePostsFile, replacePostsFile, deletePeoplesPost, loseAttachedChannel, detachChannel)
	}
	if has(func(f *lifeFile) bool {
		return f.post != nil && f.inTelegram() && has(func(stored *lifeFile) bool { return stored.post == nil && stored.item == f.item })
	}) {
		all = append(all, loseAttachedChannel)
	}
	if has(func(f *lifeFile) bool { return f.damaged }) && len(h.keeps) == 0 {
		all = append(all, keepPlaylist)
	}
	if has(func(f *lifeFile) bool { return f.post != nil && f.folder != f.post.channel.folder }) && len(h.folderLinks) == 0 {
		all = append(all, linkFolder)
	}
	if has(func(f *lifeFile) bool { return f.isJoined() && f.inTelegram() }) {
		all = append(all, repostPiece)
	}
	if has(func(f *lifeFile) bool { return f.unchecked && h.isChildsFolder(f.folder) }) {
		all = append(all, renameFile, leaveChannel)
	}
	if has(func(f *lifeFile) bool { return f.rated && f.tooOldSince > 0 && f.original != nil }) {
		all = append(all, renameFile, addBetterVersion)
	}
	if has(func(f *lifeFile) bool { return f.post != nil && f.post.channel.blocked }) {
		all = append(all, unblockChannel)
	}
	return all
}

// needsChannel reports whether most actions of a topic could not be done, because no channel is attached.
func (h *household) needsChannel() bool {
	return slices.ContainsFunc(h.topics, func(t lifeTopic) bool { return t.name == "channels" }) &&
		!slices.ContainsFunc(h.channels, func(c *lifeChannel) bool { return c.readable })
}

// act draws actions until an adult can do one.
func (h *household) act() {
	if do, ok := pick(h.random, h.riskyActions()); ok && h.events == 0 && h.oneIn(3) && h.letOneDo(do) {
		return
	}
	for {
		topic, _ := pick(h.random, h.topics)
		if h.oneIn(4) {
			topic, _ = pick(h.random, lifeActions())
		}
		if action := h.drawAction(topic.actions); action.amid&h.events == h.events && h.letOneDo(action.do) {
			return
		}
	}
}

func (h *household) drawAction(actions []lifeAction) lifeAction {
	var weighted []lifeAction
	for _, action := range actions {
		weighted = append(weighted, slices.Repeat([]lifeAction{action}, action.weight)...)
	}
	action, _ := pick(h.random, weighted)
	return action
}

func (h *household) letOneDo(do func(*household, *adult) bool) bool {
	first := h.random.IntN(2)
	return do(h, h.adults[first]) || do(h, h.adults[1-first])
}

// meanwhile lets people do up to two things in the middle of an event.
func (h *household) meanwhile(event lifeEvent) {
	h.events |= event
	for range h.random.IntN(3) {
		h.observe()
		h.act()
		h.settle()
	}
	h.events &^= event
}

// pickFile prefers the files that a fault would lose, or show to the child.
func (h *household) pickFile(wanted func(*lifeFile) bool) (*lifeFile, bool) {
	files := where(where(h.liveFiles(), h.isInFocus), wanted)
	return pick(h.random, slices.Concat(files, slices.Repeat(where(files, h.isInChildsFolders), 3), slices.Repeat(where(files, isAtHome), 6)))
}

// isCaredFor reports whether people keep an attached file, or have linked, rated or moved it.
func (h *household) isCaredFor(f *lifeFile) bool {
	return f.atHome || f.tooOldSince > 0 || f.byHand || f.folder != f.post.channel.folder ||
		slices.ContainsFunc(h.links, func(l *lifeLink) bool { return l.file == f })
}

// pickPost prefers the posts whose files people care for.
func (h *household) pickPost(posts []*lifePost) (*lifePost, bool) {
	posts = where(posts, h.isPostInFocus)
	used := where(posts, func(p *lifePost) bool { return slices.ContainsFunc(h.filesOf(p), h.isCaredFor) })
	return pick(h.random, slices.Concat(posts, slices.Repeat(used, 6)))
}
