package simulated_test

import (
	"bytes"
	"fmt"
	"image"
	"image/jpeg"
	"slices"
	"time"
)

// These actions choose a poster and a plot for a film, or keep it, and then take the film away for a while. People expect
// that their choice returns with it, and stays on no other film.

// describeTime is how long the node has to show the poster and the plot of a work that has changed.
const describeTime = time.Minute

// lifeLooks is the plot and the poster of a work.
type lifeLooks struct {
	Plot   string
	poster string
}

// looksOf returns the zero value for a file without a work.
func (h *household) looksOf(a *adult, f *lifeFile) (looks lifeLooks) {
	if f.work == 0 {
		return looks
	}
	work := fmt.Sprint("/api/works/", f.work)
	h.call(a.token, "GET", work, nil, &looks)
	if status, body := h.request(a.token, "GET", work+"/pictures/poster", nil); status == 200 {
		looks.poster = string(body)
	}
	return looks
}

// chooseLooks takes a white poster, a shade that postersKeepTheirAges does not look for. Its height tells it from the others.
func (h *household) chooseLooks(a *adult, f *lifeFile) lifeLooks {
	h.say(a, "chooses a poster and a plot for the film of %v", f)
	n := h.next()
	picture, plot := image.NewGray(image.Rect(0, 0, 60, 90+n%600)), fmt.Sprint("Plot ", n)
	picture.Pix = bytes.Repeat([]byte{255}, len(picture.Pix))
	var encoded bytes.Buffer
	h.must(jpeg.Encode(&encoded, picture, nil))
	h.call(a.token, "PATCH", fmt.Sprint("/api/works/", f.work), map[string]any{"plot": plot, "poster": encoded.Bytes()}, nil)
	looks := h.looksOf(a, f)
	if looks.Plot != plot || looks.poster == "" {
		h.t.Fatalf("the film of %v has the plot %.100q and a poster of %d bytes, want the chosen ones", f, looks.Plot, len(looks.poster))
	}
	return looks
}

func (h *household) wantLooks(a *adult, f *lifeFile, want lifeLooks) {
	if !h.comesTrue(describeTime, func() bool { return h.looksOf(a, f) == want }) {
		got := h.looksOf(a, f)
		h.t.Errorf("the film of %v has the plot %.100q, want %q; it has the chosen poster: %v", f, got.Plot, want.Plot, got.poster == want.poster)
	}
}

// regroupAndBack corrects a file, and undoes that.
func (h *household) regroupAndBack(a *adult, f *lifeFile, to any) {
	h.regroup(a, f, to)
	h.checkpoint()
	h.regroup(a, f, "automatic")
	h.settle()
}

func ungroupChosenFilm(h *household, a *adult) bool {
	f, ok := h.ownFile(a, h.isUploadedFilm)
	if ok {
		looks := h.chooseLooks(a, f)
		h.regroupAndBack(a, f, "none")
		h.wantLooks(a, f, looks)
	}
	return ok
}

// mergeChosenFilm prefers to merge into a film that the other adult sees.
func mergeChosenFilm(h *household, a *adult) bool {
	f, ok := h.ownFile(a, h.isUploadedFilm)
	others := where(h.liveFiles(), func(other *lifeFile) bool { return other != f && other.user == a.user && h.isUploadedFilm(other) })
	shared := where(others, func(other *lifeFile) bool { return h.sees(h.otherAdult(a), other) })
	into, found := pick(h.random, slices.Concat(others, slices.Repeat(shared, 6)))
	if !ok || !found {
		return false
	}
	looks := h.chooseLooks(a, f)
	h.regroupAndBack(a, f, map[string]any{"work_id": into.work})
	for _, viewer := range where(h.adults[:], func(viewer *adult) bool { return h.sees(viewer, into) }) {
		if got := h.looksOf(viewer, into); got.Plot == looks.Plot || got.poster == looks.poster {
			h.t.Errorf("adult %d still sees the poster or the plot of %v on %v", viewer.person, f, into)
		}
	}
	h.wantLooks(a, f, looks)
	return true
}

// filmOnDisk picks a film of which the adult can upload a better version.
func (h *household) filmOnDisk(a *adult, wanted func(*lifeFile) bool) (*lifeFile, bool) {
	return h.ownFile(a, func(f *lifeFile) bool {
		o := f.original
		return slices.Contains(a.originals, o) && o.file == f && !o.undecided && h.isUploadedFilm(f) && wanted(f)
	})
}

// replaceFilm deletes a film, and then uploads a better version. ok is false if that has got another owner or name.
func (h *household) replaceFilm(a *adult, f *lifeFile) (next *lifeFile, ok bool) {
	name := h.namedItem(f)
	next = h.addVersion(a, f.original, 0)
	return next, next != nil && next.isLive() && h.namedItem(next) == name
}

func replaceChosenFilm(h *household, a *adult) bool {
	f, ok := h.filmOnDisk(a, anyFile)
	if !ok {
		return false
	}
	looks := h.chooseLooks(a, f)
	if next, isSame := h.replaceFilm(a, f); isSame {
		h.wantLooks(a, next, looks)
	}
	return true
}

func replaceKeptFilm(h *household, a *adult) bool {
	f, ok := h.filmOnDisk(a, h.isUnkept)
	if !ok {
		return false
	}
	keep := h.keepFilm(a, f)
	next, isSame := h.replaceFilm(a, f)
	if !isSame {
		return true
	}
	if !h.comesTrue(keepTime, func() bool { return h.playsFromHome(a, next) }) {
		h.t.Fatalf("the film of %v was kept, but its better version %v is not at home", f, next)
	}
	h.endKeep(keep)
	return true
}

// reattachChosenFilm expects nothing if people change the film while its channel is scanned.
func reattachChosenFilm(h *household, a *adult) bool {
	isUnchanged := func(f *lifeFile) bool { return f.user == a.user && f.isPostedFilm() && h.isPlainFilm(f) }
	f, ok := h.ownFile(a, isUnchanged)
	if !ok {
		return false
	}
	looks, c := h.chooseLooks(a, f), f.post.channel
	h.detach(a, c)
	h.checkpoint()
	h.attach(a, c)
	h.settle()
	if isUnchanged(f) {
		h.wantLooks(a, f, looks)
	}
	return true
}
