package simulated_test

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
)

// lifePromises are checked after each step. What must hold only after one action is checked by that action.
var lifePromises = []func(*household){
	noFileIsLost,
	noFileIsDoubled,
	namesMakeWorks,
	keptBytesStay,
	eachHouseKeepsItsFiles,
	noPlaceIsLost,
	noTracksAreLost,
	adultsOpenTheirOwnAndSharedFiles,
	childOpensWhatItsLimitsAllow,
	postersKeepTheirAges,
	playGivesGoodBytes,
	followerGivesTheSameBytes,
	linksGiveOnlyTheirFiles,
	endedLinksStayEnded,
	noEntryIsLost,
	flatListsShowNothingHidden,
	stremioOffersTheSeenFilmsAndNothingElse,
	peoplesPostsStayUntouched,
	eachPostIsOneFile,
	leftChannelsStayUntouched,
	eachViewerKeepsItsLanguage,
	lockedLoginOpensNothing,
	seenEpisodesAreAnnouncedOnce,
}

// noFileIsLost: the posts of each file are in the channel, unless a person has deleted them.
func noFileIsLost(h *household) {
	channel := h.channel()
	for _, f := range h.liveFiles() {
		switch {
		case f.postLost, f.post != nil && f.post.channel.blocked:
		case f.missing && f.post != nil && f.post.channel.attachment == 0 && (h.wentBack || h.restores > 0):
			// The channel was detached again before Telegram could confirm this kept file, so it has stayed as a last copy.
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

var filmOrEpisode = regexp.MustCompile(`^(Harbour.. (?:\(\d+\)|S01E\d+))(?: - \[.*| 1080p)?\.mkv$`)

// namedItem returns the film or episode that the name of a file and its place leave no doubt about, or "".
func (m *lifeModel) namedItem(f *lifeFile) string {
	name, folder := filmOrEpisode.FindStringSubmatch(f.name), m.folders[f.folder]
	if folder.name == "Season 1" {
		folder = m.folders[folder.parent]
	}
	isUploaded := f.title != nil && folder.name == f.title.name && f.title.series == (folder.id != f.folder)
	isPosted := f.post != nil && f.post.caption == "" && f.folder == f.post.channel.folder
	if name == nil || f.corrected || (!isUploaded && !isPosted) {
		return ""
	}
	return fmt.Sprint(f.user, name[1])
}

// followCorrections lets a new episode follow the others of its series, if people have corrected them all.
func (m *lifeModel) followCorrections() {
	for _, f := range where(m.fresh, func(f *lifeFile) bool { return f.video && f.title != nil && f.title.series }) {
		others := where(m.liveFiles(), func(o *lifeFile) bool { return o.title == f.title && o.user == f.user && !slices.Contains(m.fresh, o) })
		if slices.ContainsFunc(others, func(o *lifeFile) bool { return o.corrected }) &&
			!slices.ContainsFunc(others, func(o *lifeFile) bool { return m.namedItem(o) != "" }) {
			f.corrected = true
		}
	}
}

// namesMakeWorks: an owner's files are versions of each other exactly if they name the same film or episode.
func namesMakeWorks(h *household) {
	files := where(h.liveFiles(), func(f *lifeFile) bool { return h.namedItem(f) != "" })
	for i, f := range files {
		for _, other := range files[:i+1] {
			if !f.isMain() || (f.item == other.item) != (h.namedItem(f) == h.namedItem(other)) {
				h.t.Errorf("the node takes %v for %q, and %v for %q", f, f.item, other, other.item)
			}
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
		if (listed && want == mustNotOpen) || (!listed && want == mustOpen) {
			h.t.Errorf("%s lists %v: %v, want %v; the model has %+v", who, f, listed, !listed, f.lifeAge)
			continue
		}
		if !h.isDue(who, f, listed) {
			continue
		}
		status, body := h.request(token, "GET", f.stream(), nil)
		if listed {
			f.failed, f.viewers = status != 200, append(f.viewers, who)
		}
		switch {
		case !listed && f.replaced && slices.Contains(f.viewers, who) && bytes.Equal(body, f.bytes): // a replaced film plays to its end
		case !listed && f.replaced && slices.Contains(f.viewers, who) && f.postLost && status == 410: // unless its post is gone
		case !listed && status != 404:
			h.t.Errorf("%s does not list %v, but its stream has the status %d", who, f, status)
		case !listed, status == 200 && bytes.Equal(body, f.bytes):
		case h.mustPlay(f) || status == 200 || (status == 0 && !bytes.HasPrefix(f.bytes, body)):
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
