package simulated_test

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"time"
)

// lifeActions returns what people do, by topics. An action may belong to several.
func lifeActions() []lifeTopic {
	return []lifeTopic{
		{"machines", []lifeAction{
			{1, restart, inAny}, {2, crash, inAny}, {3, switchFollower, inScan}, {1, runOtherVersion, 0}, {1, evict, 0}, {2, backUp, 0},
			{1, loseMachine, 0}, {3, restoreOlderBackup, 0}, {2, putBackDatabase, 0}, {2, rebuildLibrary, 0}, {2, startNewLibrary, 0},
			{2, sendToBot, inMove}, {2, forwardToBot, 0}, {1, deleteMessage, inAny},
			{1, useTelevision, 0}, {2, leaveTelevision, 0}, {1, watchWithoutLeader, 0},
		}},
		{"moves", []lifeAction{
			{3, leaveChannel, inScan}, {3, loseChannel, 0}, {4, uploadAgain, inLoss}, {2, uploadTitle, inMove}, {2, attachChannel, 0}, {1, crash, inAny},
		}},
		{"channels", []lifeAction{
			{2, attachChannel, 0}, {2, detachChannel, inMove}, {2, loseAttachedChannel, 0}, {2, unblockChannel, 0},
			{4, rate, inMove | inLoss}, {3, giveToChild, 0}, {1, takeFromChild, inAny}, {2, keepFile, inMove},
			{2, postFilm, 0}, {4, postVersion, 0}, {2, postPieces, 0}, {2, repostPiece, 0}, {2, postWhileDifferencesFail, 0},
			{2, editCaption, 0}, {1, postAge(0), 0}, {2, postAge(18), 0}, {8, replacePostsFile, 0}, {3, deletePeoplesPost, 0},
		}},
		{"home", []lifeAction{
			{8, keepFile, inMove}, {3, keepPlaylist, 0}, {1, stopKeeping, inAny}, {4, sendAgain, 0},
			{4, addLink, inAny}, {1, linkFolder, inAny}, {4, deletePost, 0}, {1, endShare, inAny},
		}},
		{"originals", []lifeAction{
			{6, uploadTitle, inMove}, {4, uploadNamesake, 0}, {1, uploadHomeVideo, inMove}, {2, uploadAgain, inLoss}, {4, addLateNFO, 0}, {3, damageNFO, 0},
			{5, improveOriginal, 0}, {7, damageOriginal, 0}, {2, uploadFromOtherMachine, 0}, {5, decide, 0}, {3, renameOriginal, 0},
			{6, watchFilm, inAny}, {7, addBetterVersion, 0}, {4, deleteVersion, inAny}, {4, lookShortly, inAny}, {2, dismiss, inAny},
			{5, uploadEpisode, 0}, {1, awaitNews, 0}, {3, recutOriginal, 0}, {4, freeDisk, 0}, {3, renameDirectory, 0}, {4, feedSeries, 0},
			{6, chooseTracks, 0},
		}},
		{"folders", []lifeAction{
			{5, renameFile, inAny}, {8, moveFile, inAny}, {1, takeFromChild, inAny}, {1, addFolder, inAny}, {3, moveFolder, inMove | inLoss},
			{1, share, inAny}, {2, endShare, inAny}, {3, trashFile, inAny}, {2, trashNFO, inAny}, {1, trashFolder, inMove | inLoss},
			{3, rescueFile, inAny}, {2, rescueFolder, inAny}, {2, deleteForGood, inAny}, {1, letTrashExpire, 0},
			{3, trashTitle, inAny}, {3, rescueDeletion, inAny},
			{4, correct, inAny}, {4, rate, inMove | inLoss}, {3, chooseLanguage, 0}, {3, uploadTitle, inMove}, {4, chooseTracks, 0},
		}},
	}
}

// ownFile picks one of the adult's files outside the trash.
func (h *household) ownFile(a *adult, wanted func(*lifeFile) bool) (*lifeFile, bool) {
	return h.pickFile(func(f *lifeFile) bool { return f.user == a.user && wanted(f) })
}

func anyFile(*lifeFile) bool   { return true }
func isVideo(f *lifeFile) bool { return f.video }

func (h *household) pickFolder(wanted func(lifeFolder) bool) (lifeFolder, bool) {
	byPath := func(a, b lifeFolder) int { return strings.Compare(h.pathOf(a.id), h.pathOf(b.id)) } // ids do not follow from the seed
	return pick(h.random, where(slices.SortedFunc(maps.Values(h.folders), byPath), wanted))
}

func (h *household) ownFolder(a *adult) (lifeFolder, bool) {
	return h.pickFolder(func(f lifeFolder) bool { return f.user == a.user && !f.trashed })
}

// target picks the root folder or another one, mostly one at the top that the adult sees.
func (h *household) target(a *adult) lifeFolder {
	top, seen := !h.oneIn(3), !h.oneIn(8)
	if f, ok := h.pickFolder(func(f lifeFolder) bool {
		return !f.trashed && (f.parent == 0 || !top) && (h.seesFolder(a, f.id) || !seen)
	}); ok && !h.oneIn(10) {
		return f
	}
	return lifeFolder{}
}

func (f lifeFolder) String() string { return fmt.Sprintf("the folder %q (%d)", f.name, f.id) }
func (f lifeFolder) path() string   { return fmt.Sprint("/api/folders/", f.id) }

// startSending lets an adult send a new file to the bot, and does not wait for the bot.
func (h *household) startSending(a *adult) *content {
	c := h.newContent(content{bytes: contentOfSize(int64(h.next())), senders: []*adult{a}})
	h.say(a, "sends %d.zip to the bot", len(c.bytes))
	h.messages = append(h.messages, h.send(a.person, int64(len(c.bytes)), 0))
	h.byDocument[h.messages[len(h.messages)-1].Media.Document] = c
	return c
}

func (h *household) wantStored(a *adult, c *content) {
	if h.events != 0 {
		h.wait(followTime)
	}
	h.settle()
	if !slices.ContainsFunc(h.files, func(f *lifeFile) bool { return f.content == c && h.sees(a, f) }) {
		h.t.Errorf("adult %d has no file with the %d bytes that were sent", a.person, len(c.bytes))
	}
}

func sendToBot(h *household, a *adult) bool {
	h.wantStored(a, h.startSending(a))
	return true
}

func forwardToBot(h *household, a *adult) bool {
	f, ok := pick(h.random, where(h.files, func(f *lifeFile) bool { return f.exists && len(f.postIDs()) == 1 && f.poster == 0 }))
	if ok {
		h.say(a, "forwards the document of %v to the bot", f)
		f.senders = append(f.senders, a)
		for _, deleted := range where(h.files, func(o *lifeFile) bool { return o.exists && o.trashed && o.content == f.content && o.user == a.user }) {
			h.expectRestored(&deleted.spot, a.user, deleted.folder, false)
		}
		h.messages = append(h.messages, h.send(a.person, f.size, f.document))
		h.wantStored(a, f.content)
	}
	return ok
}

func deleteMessage(h *household, _ *adult) bool {
	m, ok := pick(h.random, h.messages)
	if ok {
		h.say(h.adults[m.person], "deletes message %d in the chat", m.ID)
		h.control("DELETE", fmt.Sprint(h.chat(m.person), "/", m.ID), nil, nil)
		h.messages = where(h.messages, func(other sentMessage) bool { return other != m })
	}
	return ok
}

func renameFile(h *household, a *adult) bool {
	f, ok := h.ownFile(a, isVideo)
	if ok {
		name, _ := pick(h.random, []string{"scary one %d", "Other %d (1999)", "IMG_%04d"})
		name = fmt.Sprintf(name, h.next()) + path.Ext(f.name)
		h.say(a, "renames %v to %q", f, name)
		if h.try(a, "PATCH", f.path(), map[string]any{"file_name": name}) {
			f.given = append(slices.Clip(f.given), name)
		}
	}
	return ok
}

func moveFile(h *household, a *adult) bool {
	f, ok := h.ownFile(a, anyFile)
	to := h.target(a)
	if ok = ok && to.id != f.folder; ok {
		h.moveTo(a, f, to)
	}
	return ok
}

// putInto makes a request that must fail if the adult does not see the folder. Otherwise only a conflict may stop it.
func (h *household) putInto(a *adult, to lifeFolder, path string, body map[string]any) bool {
	status, response := h.request(a.token, "POST", path, body)
	if allowed := to.id == 0 || h.seesFolder(a, to.id); allowed != (status/100 == 2 || status == 400 || status == 409) || status >= 500 {
		h.t.Fatalf("%s: status %d, %s", path, status, response)
	}
	return status/100 == 2
}

func (h *household) moveTo(a *adult, f *lifeFile, to lifeFolder) {
	h.say(a, "moves %v to %v", f, to)
	if h.putInto(a, to, "/api/files/batch-move", map[string]any{"ids": []int32{f.id}, "folder_id": to.id}) {
		f.spot.set(h.inside(to.id, a.user))
		f.unchecked = false
	}
}

func giveToChild(h *household, a *adult) bool {
	f, ok := h.ownFile(a, func(f *lifeFile) bool { return f.post != nil && f.video && !h.isChildsFolder(f.folder) })
	to := h.folders[h.childsFolders[a.person]]
	if ok = ok && to.id != 0 && !to.trashed; ok {
		h.moveTo(a, f, to)
	}
	return ok
}

func takeFromChild(h *household, a *adult) bool {
	f, ok := h.ownFile(a, func(f *lifeFile) bool { return h.isInChildsFolders(f) && h.forChild(f) == mustOpen })
	if ok {
		h.moveTo(a, f, lifeFolder{})
	}
	return ok
}

func addFolder(h *household, a *adult) bool {
	to, name := h.target(a), fmt.Sprint("Folder ", h.next())
	h.say(a, "adds %q to %v", name, to)
	h.putInto(a, to, "/api/folders", map[string]any{"name": name, "parent_id": to.id})
	return true
}

func moveFolder(h *household, a *adult) bool {
	f, ok := h.ownFolder(a)
	if !ok {
		return false
	}
	to := h.target(a)
	h.say(a, "moves %v to %v", f, to)
	if !h.putInto(a, to, "/api/folders/batch-move", map[string]any{"ids": []int32{f.id}, "folder_id": to.id}) {
		return true
	}
	next := h.inside(to.id, a.user)
	h.expectBelow(f, func(folder int32) lifeSpot { return lifeSpot{user: next.user, folder: folder} })
	h.expectedOf(f.id).spot.set(next)
	for id, below := range h.folders {
		if next.user != a.user && !below.trashed && h.isIn(id, f.id) && h.isShared(id) { // a share ends with its owner
			h.expectedOf(id).shared.set(false)
		}
	}
	for _, file := range h.files {
		file.unchecked = file.unchecked && !h.isIn(file.folder, f.id)
	}
	return true
}

func (h *household) setShared(a *adult, folder int32, shared bool) {
	shares := []any{}
	if h.expectedOf(folder).shared.set(shared); shared {
		shares = append(shares, map[string]any{"user_id": nil, "can_add": true})
	}
	h.call(a.token, "PUT", fmt.Sprintf("/api/folders/%d/shares", folder), map[string]any{"shares": shares}, nil)
}

func share(h *household, a *adult) bool {
	f, ok := h.ownFolder(a)
	if ok {
		h.say(a, "shares %v", f)
		h.setShared(a, f.id, true)
	}
	return ok
}

func endShare(h *household, a *adult) bool {
	f, ok := h.pickFolder(func(f lifeFolder) bool { return f.user == a.user && !f.trashed && h.isShared(f.id) })
	if ok {
		h.say(a, "ends the share of %v", f)
		h.setShared(a, f.id, false)
	}
	return ok
}

func (h *household) trash(a *adult, wanted func(*lifeFile) bool) bool {
	f, ok := h.ownFile(a, wanted)
	if ok {
		h.moveToTrash(a, f)
	}
	return ok
}

func (h *household) moveToTrash(a *adult, f *lifeFile) {
	h.say(a, "moves %v to the trash", f)
	h.call(a.token, "DELETE", f.path(), nil, nil)
	f.spot.set(trashOf(a.user))
}

func trashFile(h *household, a *adult) bool { return h.trash(a, anyFile) }
func trashNFO(h *household, a *adult) bool {
	return h.trash(a, func(f *lifeFile) bool { return f.nfo })
}

func trashFolder(h *household, a *adult) bool {
	folder, ok := h.ownFolder(a)
	if ok {
		h.say(a, "moves %v to the trash", folder)
		h.call(a.token, "DELETE", folder.path(), nil, nil)
		h.expectBelow(folder, func(int32) lifeSpot { return trashOf(a.user) })
	}
	return ok
}

func rescueFile(h *household, a *adult) bool {
	f, ok := pick(h.random, where(h.files, func(f *lifeFile) bool { return f.spot.value == trashOf(a.user) }))
	if ok {
		h.rescue(f)
	}
	return ok
}

func (h *household) rescue(f *lifeFile) {
	h.say(h.ownerOf(f), "takes %v out of the trash", f)
	h.call(h.ownerOf(f).token, "POST", "/api/trash/restore", map[string]any{"file_ids": []int32{f.id}}, nil)
	h.expectRestored(&f.spot, f.user, f.folder, true)
}

func rescueFolder(h *household, a *adult) bool {
	f, ok := h.pickFolder(func(f lifeFolder) bool { return h.expectedOf(f.id).spot.value == trashOf(a.user) })
	if ok {
		h.say(a, "takes %v out of the trash", f)
		h.call(a.token, "POST", "/api/trash/restore", map[string]any{"folder_ids": []int32{f.id}}, nil)
		h.expectBelow(f, func(folder int32) lifeSpot { return lifeSpot{user: a.user, folder: folder} })
		h.expectRestored(&h.expectedOf(f.id).spot, a.user, f.parent, true)
	}
	return ok
}

func deleteForGood(h *household, a *adult) bool {
	f, ok := pick(h.random, where(h.files, func(f *lifeFile) bool { return f.spot.value.user == a.user }))
	if ok {
		h.say(a, "deletes %v for good", f)
		h.call(a.token, "DELETE", f.path()+"?permanent=1", nil, nil)
		f.spot.set(nowhere)
	}
	return ok
}

func correct(h *household, a *adult) bool {
	f, ok := h.ownFile(a, func(f *lifeFile) bool { return f.video && !isDiscImage(f) })
	if !ok {
		return false
	}
	choices := []any{"none", "automatic", map[string]any{"kind": "film", "title": fmt.Sprint("Corrected ", h.next()), "year": 1990}}
	other, found := h.ownFile(a, func(other *lifeFile) bool { return other.work != 0 && other.work != f.work })
	if found {
		choices = append(choices, map[string]any{"work_id": other.work})
	}
	to, _ := pick(h.random, choices)
	h.regroup(a, f, to)
	return true
}

func (h *household) regroup(a *adult, f *lifeFile, to any) {
	h.say(a, "says that %v belongs to %v", f, to)
	if h.try(a, "POST", "/api/works/regroup", map[string]any{"file_ids": []int32{f.id}, "to": to}) {
		f.corrected = true
		if to == "none" && (h.wentBack || h.restores > 0) {
			h.doubtPlaceInLists(f)
		}
	}
}

// deletePost is what an administrator of the channel can do by mistake. The node mostly loses its cache then, so that it notices.
func deletePost(h *household, a *adult) bool {
	f, ok := h.ownFile(a, func(f *lifeFile) bool { return !f.postLost && f.post == nil })
	if !ok {
		return false
	}
	post, _ := pick(h.random, f.postIDs())
	h.say(a, "deletes the post %d of %v in the channel", post, f)
	h.control("DELETE", fmt.Sprint(h.channels[0].messages(), "/", post), nil, nil)
	if h.losePosts(h.channels[0].peer, post); !h.oneIn(4) {
		evict(h, a)
	}
	return true
}

func letTrashExpire(h *household, a *adult) bool {
	if !slices.ContainsFunc(h.files, func(f *lifeFile) bool { return f.exists && f.trashed }) {
		return false
	}
	h.say(a, "waits until the trash has expired")
	h.wait(simulatedTrashLife + time.Minute)
	return true
}
