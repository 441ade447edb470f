package main

import (
	"bytes"
	"fmt"
	"slices"
)

// lifePromises are checked after each step. What must hold only after one action is checked by that action.
var lifePromises = []func(*household){
	noFileIsLost,
	noFileIsDoubled,
	keptBytesStay,
	noPlaceIsLost,
	adultsOpenTheirOwnAndSharedFiles,
	childOpensWhatItsLimitsAllow,
	postersKeepTheirAges,
	playGivesGoodBytes,
	followerGivesTheSameBytes,
	linksGiveOnlyTheirFiles,
	noEntryIsLost,
	flatListsShowNothingHidden,
	peoplesPostsStayUntouched,
	eachPostIsOneFile,
	leftChannelsStayUntouched,
	eachViewerKeepsItsLanguage,
}

// noFileIsLost: each file that a person has added and not deleted is in the library, and its posts are in the channel.
func noFileIsLost(h *household) {
	channel := h.channel()
	for _, f := range where(h.files, func(f *lifeFile) bool { return !f.deleted }) {
		switch {
		case !f.isLive():
			h.t.Errorf("nobody has deleted %v, but it has left the library", f)
		case f.folder != f.putIn:
			h.t.Errorf("nobody has moved %v, but it is in %v instead of %v", f, h.folders[f.folder], h.folders[f.putIn])
		case f.postLost, f.post != nil && f.post.channel.blocked:
		case f.missing:
			h.t.Errorf("%v is marked as missing, but nobody has deleted its post", f)
		case slices.ContainsFunc(f.postIDs(), func(id int32) bool { return channel[id].ID == 0 }):
			h.t.Errorf("%v is in the library, but the node has deleted its post", f)
		}
	}
}

// noFileIsDoubled: a file that has got new posts is not there with its old ones too.
func noFileIsDoubled(h *household) {
	files := h.liveFiles()
	for i, f := range files {
		for _, other := range where(files[:i], func(other *lifeFile) bool { return other.first == f.first && other.content == f.content }) {
			h.t.Errorf("%v is in the library a second time, as %v", other, f)
		}
	}
}

func adultsOpenTheirOwnAndSharedFiles(h *household) {
	for _, a := range h.adults {
		h.checkViewer(fmt.Sprint("adult ", a.person), a.token, func(f *lifeFile) verdict {
			if h.sees(a, f) {
				return mustOpen
			}
			return mustNotOpen
		})
	}
}

func childOpensWhatItsLimitsAllow(h *household) { h.checkViewer("the child", h.child, h.forChild) }

// checkViewer compares what a viewer lists and opens with the model. A file that opens must have its original's bytes,
// or be reported as missing.
func (h *household) checkViewer(who, token string, allowed func(*lifeFile) verdict) {
	var list struct{ IDs []int32 }
	h.call(token, "GET", "/api/files?folder_id=0&recursive=1&fields=id", nil, &list)
	for _, f := range where(h.files, func(f *lifeFile) bool { return f.exists }) {
		want, listed := allowed(f), slices.Contains(list.IDs, f.id)
		if listed && want == mustNotOpen || !listed && want == mustOpen {
			h.t.Errorf("%s lists %v: %v, want %v; the model has %+v", who, f, listed, !listed, f.lifeAge)
			continue
		}
		if !h.isDue(who, f, listed) {
			continue
		}
		status, body := h.request(token, "GET", f.stream(), nil)
		if listed {
			f.failed = status != 200
		}
		switch {
		case !listed && status != 404:
			h.t.Errorf("%s does not list %v, but its stream has the status %d", who, f, status)
		case !listed, status == 200 && bytes.Equal(body, f.bytes):
		case h.mustPlay(f) || status == 200 || status == 0 && !bytes.HasPrefix(f.bytes, body):
			h.t.Errorf("%s does not get the original's %d bytes of %v: status %d, %d bytes: %.100q", who, len(f.bytes), f, status, len(body), body)
		case status == 503 && f.post != nil && f.post.channel.isClosed(), h.channels[0].isLost():
		default:
			h.wait(settleTime)
			var report struct{ Missing, Unplayable bool }
			if h.call(token, "GET", f.path(), nil, &report); !report.Missing && !report.Unplayable {
				h.t.Errorf("%v does not play for %s (status %d), but is not reported as missing", f, who, status)
			}
			h.observe()
		}
	}
}

// isDue reports whether a viewer should open a file: if something about it has changed, and after a restore.
// Opening all files after all steps would take most of the test's time.
func (h *household) isDue(who string, f *lifeFile, listed bool) bool {
	key, state := who+f.posts, fmt.Sprint(f.lifeRow, f.inTelegram(), listed)
	due := h.opened[key] != state
	h.opened[key] = state
	return due
}
