package simulated_test

import (
	"bytes"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing/synctest"
	"time"
)

// These actions and promises are about the files that people keep at home.

// lifeKeep is a wish of an adult: for a file, or for its film, also in a list.
type lifeKeep struct {
	id    int32
	step  int
	adult *adult
	file  *lifeFile
	work  int32  // 0 = the file itself is kept
	site  string // "" = all houses
}

// keepTime is how long the nodes have to fetch a kept file, also if one of them has just left.
const keepTime = 3 * time.Minute

func isAtHome(f *lifeFile) bool { return f.atHome }

// inTelegram reports whether nobody has done anything that keeps the bot from downloading a file.
func (f *lifeFile) inTelegram() bool {
	return !f.postLost && (f.post == nil || !f.post.channel.isClosed())
}

func (f *lifeFile) isLastCopy() bool {
	return f.atHome && (f.postLost || (f.post != nil && f.post.channel.blocked))
}

// mustPlay reports whether Telegram or the running nodes have a file.
func (h *household) mustPlay(f *lifeFile) bool { return f.inTelegram() || (f.atHome && !h.followerOff) }

func (h *household) addKeep(k lifeKeep, target map[string]any) {
	var out struct{ ID int32 }
	target["site"] = k.site
	h.call(k.adult.token, "POST", "/api/keeps", target, &out)
	k.id, k.step = out.ID, h.step
	h.keeps, h.hasKept = append(where(h.keeps, func(old lifeKeep) bool { return !k.replaces(old) }), k), true
	h.awaitKeeps()
}

func (h *household) keep(a *adult, f *lifeFile) {
	if h.reachesSecondHouse() {
		h.keepAt(a, f, append(h.sites(), "")[h.step%3])
		return
	}
	h.say(a, "keeps %v at home", f)
	h.addKeep(lifeKeep{adult: a, file: f}, map[string]any{"file_id": f.id})
}

func keepFile(h *household, a *adult) bool {
	attached := h.oneIn(2)
	f, ok := h.pickFile(func(f *lifeFile) bool {
		return h.sees(a, f) && !f.atHome && f.inTelegram() && attached == (f.post != nil)
	})
	if ok {
		h.keep(a, f)
	}
	return ok
}

// keepSome lets owners keep some of the files in a channel.
func (h *household) keepSome(c *lifeChannel) {
	for _, f := range where(h.liveFiles(), func(f *lifeFile) bool { return f.channel == c.peer && f.inTelegram() && !f.atHome && h.oneIn(3) }) {
		h.keep(h.ownerOf(f), f)
	}
}

func keepPlaylist(h *household, a *adult) bool {
	f, ok := h.pickFile(func(f *lifeFile) bool { return h.sees(a, f) && f.isFilm() && f.inTelegram() && !f.damaged })
	if ok {
		h.say(a, "keeps a list with the film of %v at home", f)
		h.addKeep(lifeKeep{adult: a, file: f, work: f.work}, map[string]any{"list_id": h.newList(a, map[string]any{"work_id": f.work})})
	}
	return ok
}

// keepPoster keeps a film from its poster. Only chains do that, because the model's keeps end with their file.
func keepPoster(h *household, a *adult) bool {
	f, ok := h.ownFile(a, (*lifeFile).isFilm)
	if ok {
		h.keepFilm(a, f)
	}
	return ok
}

func (h *household) keepFilm(a *adult, f *lifeFile) lifeKeep {
	h.say(a, "keeps the film of %v at home", f)
	h.addKeep(lifeKeep{adult: a, file: f, work: f.work}, map[string]any{"file_id": f.id, "one_version": true})
	return h.keeps[len(h.keeps)-1]
}

// playOf returns the id of the file that Play starts for the film of a file.
func (h *household) playOf(a *adult, f *lifeFile) int32 {
	var film struct{ Play struct{ ID int32 } }
	h.call(a.token, "GET", fmt.Sprint("/api/works/", f.work), nil, &film)
	return film.Play.ID
}

// playsFromHome reports whether the disks keep whatever Play starts for the film of a file.
func (h *household) playsFromHome(a *adult, f *lifeFile) bool {
	id := h.playOf(a, f)
	return slices.ContainsFunc(h.liveFiles(), func(v *lifeFile) bool { return v.id == id && h.disksKeep(v) })
}

// wantPosterAtHome: whatever Play starts for the film in focus is on the disks.
func wantPosterAtHome(h *household, a *adult) bool {
	h.wait(keepTime)
	if !h.playsFromHome(a, h.focus) {
		h.t.Errorf("the film of %v is kept, but Play starts the file %d, which is not at home", h.focus, h.playOf(a, h.focus))
	}
	return true
}

func (h *household) newList(a *adult, entry map[string]any) int32 {
	var list struct{ ID int32 }
	h.call(a.token, "POST", "/api/lists", map[string]any{"name": fmt.Sprint("List ", h.next())}, &list)
	h.call(a.token, "POST", fmt.Sprintf("/api/lists/%d/items", list.ID), entry, nil)
	return list.ID
}

func stopKeeping(h *household, a *adult) bool {
	k, ok := pick(h.random, where(h.keeps, func(k lifeKeep) bool { return k.adult == a }))
	if ok {
		h.endKeep(k)
	}
	return ok
}

// endKeep releases no last copy of another person.
func (h *household) endKeep(k lifeKeep) {
	h.say(k.adult, "stops keeping %v", k.file)
	h.call(k.adult.token, "DELETE", fmt.Sprint("/api/keeps/", k.id), nil, nil)
	h.keeps = where(h.keeps, func(other lifeKeep) bool { return other.id != k.id })
	for _, f := range where(h.files, func(f *lifeFile) bool { return f == k.file || f.nfo || (k.work != 0 && f.work == k.work) }) {
		f.atHome = f.atHome && (h.isWished(f) || (f.isLastCopy() && f.user != k.adult.user))
	}
}

func (h *household) otherAdult(a *adult) *adult { return h.adults[1-a.person] }

// shareWithMember lets the other adult see one of the adult's files.
func shareWithMember(h *household, a *adult) bool {
	f, ok := h.ownFile(a, func(f *lifeFile) bool { return f.folder != 0 })
	if ok && !h.sees(h.otherAdult(a), f) {
		h.say(a, "shares %v", h.folders[f.folder])
		h.setShared(a, f.folder, true)
	}
	return ok
}

// letMemberKeep lets the other adult keep one of the adult's files.
func letMemberKeep(h *household, a *adult) bool {
	f, ok := h.ownFile(a, func(f *lifeFile) bool { return h.sees(h.otherAdult(a), f) && f.inTelegram() && !f.atHome })
	if ok {
		h.keep(h.otherAdult(a), f)
	}
	return ok
}

// letMemberStop lets the other adult stop keeping one of the adult's last copies.
func letMemberStop(h *household, a *adult) bool {
	k, ok := pick(h.random, where(h.keeps, func(k lifeKeep) bool { return k.adult != a && k.file.user == a.user && k.file.isLastCopy() }))
	if ok {
		h.endKeep(k)
	}
	return ok
}

// lookAtKeeps: the keep of a missing file warns of its last copy, also if the machine with that copy is off.
func lookAtKeeps(h *household, a *adult) bool {
	keeps := where(h.keeps, func(k lifeKeep) bool {
		return k.adult == a && k.work == 0 && k.file.atHome && k.file.postLost && k.file.missing
	})
	if len(keeps) == 0 {
		return false
	}
	h.say(a, "looks at what is kept at home")
	type entry struct {
		ID         int32
		LastCopies int `json:"last_copies"`
		Problem    string
	}
	var list struct{ Keeps []entry }
	h.call(a.token, "GET", "/api/keeps", nil, &list)
	for _, k := range keeps {
		if !slices.ContainsFunc(list.Keeps, func(e entry) bool {
			misleads := strings.Contains(e.Problem, "download that part") || strings.Contains(e.Problem, "so it cannot be kept")
			return e.ID == k.id && e.LastCopies > 0 && !misleads
		}) {
			h.t.Errorf("the keep %d has the last copy of %v, but the list does not warn of it, or misleads: %+v", k.id, k.file, list.Keeps)
		}
	}
	return true
}

// isWished reports whether a keep certainly covers a file. A list keeps only one version of a film.
func (h *household) isWished(f *lifeFile) bool { return h.isWishedBy(h.keeps, f) }

func (h *household) isWishedBy(keeps []lifeKeep, f *lifeFile) bool {
	return f.isLive() && slices.ContainsFunc(keeps, func(k lifeKeep) bool {
		if k.work != 0 && slices.ContainsFunc(h.liveFiles(), func(v *lifeFile) bool {
			return v != k.file && v.work == k.work && v.isMain() && !(h.isDoubtfulBeside(v, k.file) && k.file.inTelegram())
		}) {
			return false
		}
		return f == k.file || (f.nfo && k.file.isFilm() && h.describes(f, k.file))
	})
}

// followKeeps ends the keeps whose files people no longer see. That releases no last copy.
func (h *household) followKeeps() {
	h.keeps = where(h.keeps, func(k lifeKeep) bool {
		return h.sees(k.adult, k.file) && (k.work == 0 || (k.work == k.file.work && k.file.isFilm()))
	})
	for _, f := range where(h.files, isAtHome) {
		f.atHome = h.isWished(f) || (f.isLastCopy() && f.spot.value != nowhere)
	}
}

// awaitKeeps gives the nodes the time to fetch what people keep.
func (h *household) awaitKeeps() {
	keeps := where(h.keeps, func(k lifeKeep) bool { return k.site != secondHouse || h.reachesSecondHouse() })
	for _, f := range where(h.files, func(f *lifeFile) bool { return !f.atHome && f.inTelegram() && h.isWishedBy(keeps, f) }) {
		for began := time.Now(); !h.disksKeep(f); h.wait(time.Second) {
			if time.Since(began) > keepTime {
				h.t.Fatalf("somebody keeps %v, but the nodes do not", f)
			}
		}
		f.atHome, f.keptAt = true, h.step
	}
}

// disksKeep reports whether the nodes' disks have all bytes of a file, in chunks that nothing pushes out.
func (h *household) disksKeep(f *lifeFile) bool { return h.keepAllOf(f, h.nodes()) }

func (h *household) keepAllOf(f *lifeFile, nodes []*simulatedNode) bool {
	synctest.Wait()
	var chunks [][]byte
	for _, n := range nodes {
		kept, _ := n.chunkFiles()
		for _, name := range kept {
			chunk, err := os.ReadFile(name)
			h.must(err)
			chunks = append(chunks, chunk)
		}
	}
	for part := range slices.Chunk(f.bytes, pieceSize) {
		if !slices.ContainsFunc(chunks, func(chunk []byte) bool { return bytes.Contains(chunk, part) }) {
			return false
		}
	}
	return true
}

// keptBytesStay: they stay until a person releases them.
func keptBytesStay(h *household) {
	for _, f := range h.files {
		f.stranded = f.stranded && !f.exists
	}
	for _, f := range where(h.files, func(f *lifeFile) bool { return (f.atHome || f.stranded) && !h.disksKeep(f) }) {
		h.t.Errorf("nobody has released %v, but the nodes no longer keep it; it was a last copy: %v", f, f.isLastCopy())
	}
}

func (h *household) isShownAsLastCopy(f *lifeFile) bool {
	var shown struct {
		LastCopy bool `json:"last_copy"`
	}
	h.call(h.ownerOf(f).token, "GET", f.path(), nil, &shown)
	return shown.LastCopy
}

// sendAgain posts a last copy in the storage channel. It is a stored file with the same id then.
func sendAgain(h *household, a *adult) bool {
	f, ok := h.ownFile(a, (*lifeFile).isLastCopy)
	if !ok || h.followerOff {
		return false
	}
	if f.post != nil && f.post.channel.isLost() {
		h.wait(silentTime) // the apps offer it when the node knows
	}
	if h.isShownAsLastCopy(f) && h.oneIn(2) {
		h.say(a, "sends all last copies again")
		h.call(a.token, "POST", "/api/last-copies/send", nil, nil)
	} else {
		h.say(a, "sends %v again", f)
		h.call(a.token, "POST", f.path()+"/send-again", nil, nil)
	}
	isSent := func(now *lifeFile) bool {
		return now.id == f.id && now.content == f.content && now.post == nil && !now.postLost
	}
	for began := time.Now(); !slices.ContainsFunc(h.liveFiles(), isSent); h.observe() {
		if h.wait(followTime); time.Since(began) > keepTime {
			h.t.Fatalf("%v has got no new post", f)
		}
	}
	return true
}

// isDoubtfulBeside reports whether a file is a damaged upload of the original of good, about which nobody has decided.
func (h *household) isDoubtfulBeside(f, good *lifeFile) bool {
	a := h.ownerOf(f)
	return f.damaged && !f.played && slices.ContainsFunc(a.originals, func(o *original) bool {
		return o.file == f && o.undecided && o.earlier[len(o.earlier)-1] == good && h.isCertain(a, o, good)
	})
}

// playGivesGoodBytes: Play starts a version that plays and is not damaged, if there is one.
func playGivesGoodBytes(h *household) {
	if !slices.ContainsFunc(h.liveFiles(), func(f *lifeFile) bool { return f.damaged || f.failed }) {
		return
	}
	h.wait(settleTime) // after a failure
	for _, a := range h.adults {
		var page struct {
			Works []struct{ Play struct{ ID int32 } }
		}
		h.call(a.token, "GET", "/api/works?limit=100", nil, &page)
		for _, w := range page.Works {
			for _, offered := range where(h.liveFiles(), func(f *lifeFile) bool { return f.id == w.Play.ID }) {
				h.checkOffer(a, offered)
			}
		}
	}
}

func (h *household) checkOffer(a *adult, offered *lifeFile) {
	for _, good := range where(h.files, func(f *lifeFile) bool { return f != offered && f.item == offered.item && h.sees(a, f) && h.mustPlay(f) }) {
		if good.clip || 4*len(good.bytes) < len(offered.bytes) { // a clip or a stump comes after a film that does not play
			continue
		}
		if h.isDoubtfulBeside(offered, good) {
			h.t.Errorf("Play starts the damaged %v instead of %v", offered, good)
		} else if offered.failed {
			if status, _ := h.request(a.token, "GET", offered.stream(), nil); status != 200 {
				h.t.Errorf("Play starts %v, which has the status %d, instead of %v", offered, status, good)
			}
		}
	}
}
