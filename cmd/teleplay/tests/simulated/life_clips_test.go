package simulated_test

import (
	"slices"
	"time"
)

// These actions send a file that has the name of a film and a better picture, but is no version of it.

// swapTime is how long a keep needs to change to another version: the leader chooses once a minute.
const swapTime = 90 * time.Second

// isPlainFilm reports whether a file is the only version of its film, and nobody has damaged, renamed or corrected it.
func (h *household) isPlainFilm(f *lifeFile) bool {
	isUntouched := !f.damaged && !f.corrected && len(f.given) == 0
	return f.isLive() && f.isFilm() && f.inTelegram() && !f.clip && isUntouched &&
		!slices.ContainsFunc(h.liveFiles(), func(other *lifeFile) bool { return other != f && other.work == f.work && other.isMain() })
}

// isUploadedFilm reports whether a plain film still has the name and the folder that its upload has given it.
func (h *household) isUploadedFilm(f *lifeFile) bool {
	return f.title != nil && h.namedItem(f) != "" && h.isPlainFilm(f)
}

func (h *household) isUnkept(f *lifeFile) bool {
	return !f.atHome && !slices.ContainsFunc(h.keeps, func(k lifeKeep) bool { return k.file == f })
}

func sendShortClip(h *household, a *adult) bool { return h.tryClip(a, 20_000, 40, true) }
func sendTinyClip(h *household, a *adult) bool  { return h.tryClip(a, 2000, lifeLength, true) }

// sendLargeClip sends a clip beside which most of the model's films are far too small.
func sendLargeClip(h *household, a *adult) bool { return h.tryClip(a, 100_000, 40, true) }

// sendUnreadClip sends a clip that is larger than most films, and whose length only a player finds.
func sendUnreadClip(h *household, a *adult) bool { return h.tryClip(a, 30_000, 40, false) }

// tryClip: a clip neither replaces a kept film, nor wins Play, nor passes on its marks. At the end the adult deletes it.
func (h *household) tryClip(a *adult, size, seconds int, statesLength bool) bool {
	film, ok := h.ownFile(a, func(f *lifeFile) bool { return f.length >= lifeLength && h.isUploadedFilm(f) && h.isUnkept(f) })
	if !ok {
		return false
	}
	keep := h.keepFilm(a, film)
	stated := 0
	if statesLength {
		stated = seconds
	}
	clip := h.sendClip(a, film.title.name+" 1080p.mkv", size, stated)
	h.wait(swapTime)
	if !h.disksKeep(film) {
		h.t.Errorf("the keep has given up %v for the clip %v", film, clip)
	}
	if id := h.playOf(a, film); id != film.id {
		h.t.Errorf("Play starts the file %d instead of %v", id, film)
	}

	h.report(a, film, lifeLength/2)
	h.setPlace(a, film, lifeLength/2, false)
	h.wait(settleTime)
	h.say(a, "watches %v to its end", clip)
	h.call(a.token, "PUT", clip.path()+"/progress", map[string]any{"position": seconds, "duration": seconds}, nil)
	h.settle()
	noPlaceIsLost(h)

	h.say(a, "deletes %v for good", clip)
	h.call(a.token, "DELETE", clip.path()+"?permanent=1", nil, nil)
	clip.spot.set(nowhere)
	h.settle()
	h.endKeep(keep)
	return true
}

// sendClip sends a video to the bot, and returns its file.
func (h *household) sendClip(a *adult, name string, size, seconds int) *lifeFile {
	c := h.newOriginalVideo(nil, size, float64(seconds))
	c.clip, c.senders = true, []*adult{a}
	h.say(a, "sends %q with %d bytes and %d seconds to the bot", name, len(c.bytes), seconds)
	media := h.documentOf(c, name)
	media["kind"], media["duration"], media["width"], media["height"] = "video", seconds, 1920, 1080
	var out struct{ Messages []sentMessage }
	h.control("POST", h.chat(a.person), map[string]any{"media": media}, &out)
	sent := out.Messages[0]
	sent.person = a.person
	h.messages, h.byDocument[sent.Media.Document] = append(h.messages, sent), c
	h.wantStored(a, c)
	i := slices.IndexFunc(h.files, func(f *lifeFile) bool { return f.content == c })
	if i < 0 {
		h.t.FailNow()
	}
	return h.files[i]
}
