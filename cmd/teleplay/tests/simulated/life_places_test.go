package simulated_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
)

// lifePlace is where an adult is in a film or an episode. All its versions must show it, also future ones.
type lifePlace struct {
	known   bool // false = files have joined or left, and have brought or taken their own progress
	watched bool // false = the model knows of no mark
	start   int
	step    int     // of the last change
	carried bool    // it has followed a file from another film or episode
	size    int     // of the smallest file that it comes from
	length  float64 // of the file that was played last
}

// isCutOf is false for a version with another length. That shares only the mark, and may have a position of its own.
func (p lifePlace) isCutOf(f *lifeFile) bool { return p.length == cmp.Or(f.length, lifeLength) }

// in returns the place in one version. Beside a much larger one, the model's videos are clips, which pass nothing on.
func (p lifePlace) in(f *lifeFile) lifePlace {
	if f.clip || len(f.bytes) > 4*p.size {
		return lifePlace{}
	}
	return p
}

type lifePlaceKey struct {
	person int
	item   string // see lifeRow
}

// noPlaceIsLost: each version that an adult sees has the mark and the position of its film or episode.
func noPlaceIsLost(h *household) {
	for _, a := range h.adults {
		for _, f := range where(h.files, func(f *lifeFile) bool { return h.sees(a, f) && h.placeOf(a, f).known }) {
			var got struct {
				Completed bool
				Start     int `json:"start_at"`
			}
			h.call(a.token, "GET", f.path(), nil, &got)
			if want := h.placeOf(a, f); (got.Start != want.start && want.isCutOf(f)) || (want.watched && !got.Completed) {
				h.t.Errorf("adult %d has %+v in %v, want %+v", a.person, got, f, want)
			}
		}
	}
}

func (m *lifeModel) placeOf(a *adult, f *lifeFile) lifePlace {
	place := m.places[lifePlaceKey{a.person, f.item}]
	if f.length == 0 { // the other versions tell what a clip is
		for _, version := range where(m.files, func(o *lifeFile) bool { return o.item == f.item && !o.clip }) {
			place = place.in(version)
		}
	}
	return place.in(f)
}

func (m *lifeModel) setPlace(a *adult, f *lifeFile, start int, watched bool) {
	old, size := m.placeOf(a, f), len(f.bytes)
	if old.known {
		size = min(size, old.size)
	}
	m.places[lifePlaceKey{a.person, f.item}] = lifePlace{
		known: true, watched: watched || old.watched, start: start, step: m.step, size: size, length: cmp.Or(f.length, lifeLength),
	}
}

// movePlaces is for a file that now belongs to another film or episode. The only version takes the place with it.
func (m *lifeModel) movePlaces(from, to string, only bool) {
	m.moveTracks(from, to, only)
	for person := range 2 {
		place, played := m.places[lifePlaceKey{person, from}]
		if !played || from == to {
			continue
		}
		if _, taken := m.places[lifePlaceKey{person, to}]; taken || !only {
			place = lifePlace{}
		}
		place.step, place.carried = m.step, true
		m.places[lifePlaceKey{person, from}], m.places[lifePlaceKey{person, to}] = lifePlace{}, place
	}
}

// followPlaces compares the files with the rows that they had before.
func (m *lifeModel) followPlaces(before map[*lifeFile]lifeRow) {
	rows := slices.Collect(maps.Values(before))
	for _, f := range where(m.liveFiles(), func(f *lifeFile) bool { return before[f].id != 0 }) {
		old := before[f]
		if old.trashed { // it takes its own progress back
			m.doubtPlaces(func(p lifePlace) bool { return p.carried })
			m.doubtTracks(func(chosen lifeTracks) bool { return chosen.carried })
		}
		hadOthers := slices.ContainsFunc(rows, func(r lifeRow) bool { return r.item == old.item && r.id != old.id && !r.trashed })
		m.movePlaces(old.item, f.item, !old.trashed && !hadOthers)
	}
}

func (m *lifeModel) doubtPlaces(which func(lifePlace) bool) {
	for key, p := range m.places {
		if which(p) {
			m.places[key] = lifePlace{}
		}
	}
}

func (h *household) seenVideo(a *adult, wanted func(lifePlace) bool) (*lifeFile, bool) {
	return pick(h.random, where(h.files, func(f *lifeFile) bool { return f.video && !f.clip && h.sees(a, f) && wanted(h.placeOf(a, f)) }))
}

// lifeLength is the length that players report for each video, in seconds.
const lifeLength = 6000

func (h *household) report(a *adult, f *lifeFile, position int) {
	h.say(a, "watches %v up to second %d", f, position)
	f.played = true
	h.call(a.token, "PUT", f.path()+"/progress", map[string]any{"position": position, "duration": lifeLength}, nil)
}

// watch lets the adult finish a video, or stop in the middle.
func (h *household) watch(a *adult, f *lifeFile) {
	position, _ := pick(h.random, []int{600 + h.step, lifeLength})
	h.report(a, f, position)
	h.setPlace(a, f, position%lifeLength, position == lifeLength)
}

// watchFilm lets the adult watch a video, and the child too if it may.
func watchFilm(h *household, a *adult) bool {
	f, ok := h.seenVideo(a, func(lifePlace) bool { return true })
	if !ok {
		return false
	}
	h.watch(a, f)
	h.checkVersions(a.token, f, func(other *lifeFile) bool { return h.sees(a, other) })
	h.checkVersions(h.child, f, func(other *lifeFile) bool { return h.forChild(other) != mustNotOpen })
	status, _ := h.request(h.child, "PUT", f.path()+"/progress", map[string]any{"position": 300, "duration": lifeLength})
	if want := h.forChild(f); want != mayOpen && (status/100 == 2) != (want == mustOpen) {
		h.t.Errorf("the child saves a position in %v with the status %d; the model has %+v", f, status, f.lifeAge)
	}
	return true
}

// checkVersions: a player offers only versions that its viewer may open.
func (h *household) checkVersions(token string, f *lifeFile, mayOpen func(*lifeFile) bool) {
	status, body := h.request(token, "GET", f.path()+"/versions", nil)
	if status != 200 && status != 404 {
		h.t.Errorf("the versions of %v have the status %d", f, status)
	}
	var list struct {
		Versions []struct{ File struct{ ID int32 } }
	}
	h.must(json.Unmarshal(body, &list))
	for _, v := range list.Versions {
		if !slices.ContainsFunc(h.liveFiles(), func(other *lifeFile) bool { return other.id == v.File.ID && mayOpen(other) }) {
			h.t.Errorf("the player of %v offers the hidden file %d", f, v.File.ID)
		}
	}
}

func lookShortly(h *household, a *adult) bool {
	f, ok := h.seenVideo(a, func(p lifePlace) bool { return p.watched })
	if ok {
		h.report(a, f, 4+h.random.IntN(56))
	}
	return ok
}

func dismiss(h *household, a *adult) bool {
	f, ok := h.seenVideo(a, func(p lifePlace) bool { return p.known })
	if !ok {
		return false
	}
	h.say(a, "removes %v from Home", f)
	h.call(a.token, "POST", f.path()+"/dismiss", nil, nil)
	h.setPlace(a, f, 0, false)
	var home struct {
		Started []struct{ ID int32 } `json:"continue_watching"`
		NextUp  []struct{ ID int32 } `json:"next_up"`
	}
	h.call(a.token, "GET", "/api/tv/browse", nil, &home)
	for _, other := range where(h.liveFiles(), func(o *lifeFile) bool { return o == f || (o.isMain() && f.isMain() && o.work == f.work) }) {
		if slices.Contains(append(home.Started, home.NextUp...), struct{ ID int32 }{other.id}) {
			h.t.Errorf("Home still has %v", other)
		}
	}
	return true
}

// addBetterVersion uploads another version of something that the adult has watched. The old one stays, or is deleted before or afterwards.
func addBetterVersion(h *household, a *adult) bool {
	o, ok := pick(h.random, where(a.originals, func(o *original) bool {
		return o.title != nil && o.file != nil && o.file.isLive() && o.file.isMain() && o.file.user == a.user && !o.undecided
	}))
	if ok {
		h.addVersion(a, o, h.random.IntN(3))
	}
	return ok
}

// addVersion returns the new file, or nil. when says when the old one is deleted: 0 = before, 1 = afterwards, 2 = never.
func (h *household) addVersion(a *adult, o *original, when int) *lifeFile {
	stem, _, _ := strings.Cut(strings.TrimSuffix(o.path, path.Ext(o.path)), " - ")
	old := o.file
	if !h.placeOf(a, old).known {
		h.watch(a, old)
	}
	if when == 0 {
		h.removeVersion(a, old)
	}
	h.addVideo(a, fmt.Sprintf("%s - [WEBDL-1080p]-G%d.mkv", stem, h.next()), o.title)
	h.upload(a, lifeUpload{})
	next := a.originals[len(a.originals)-1].file
	if next != nil && old.tooOldSince > 0 && old.rated {
		if next.item == old.item || (next.user == old.user && old.isFilm() && h.namedItem(next) != "" && !next.byHand) {
			next.tooOldSince = h.step
		}
	}
	if when == 1 && old.isLive() {
		h.removeVersion(a, old)
	}
	return next
}

func deleteVersion(h *household, a *adult) bool {
	f, ok := h.ownFile(a, func(f *lifeFile) bool {
		return slices.ContainsFunc(h.liveFiles(), func(other *lifeFile) bool { return other != f && other.item == f.item })
	})
	if ok {
		h.removeVersion(a, f)
	}
	return ok
}

func (h *household) removeVersion(a *adult, f *lifeFile) {
	forGood := h.oneIn(2)
	h.say(a, "deletes the version %v; for good: %v", f, forGood)
	list := fmt.Sprint("/api/lists/", h.newList(a, map[string]any{"file_id": f.id}))
	h.call(a.token, "DELETE", fmt.Sprint(f.path(), "?permanent=", forGood), nil, nil)
	if f.spot.set(trashOf(a.user)); forGood {
		f.spot.set(nowhere)
	}
	hasOther := slices.ContainsFunc(h.liveFiles(), func(other *lifeFile) bool { return other != f && other.item == f.item })
	h.settle()
	var page struct{ Count int }
	if h.call(a.token, "GET", list, nil, &page); hasOther && page.Count != 1 {
		h.t.Errorf("a list had %v, and now has %d entries instead of its other version", f, page.Count)
	}
	h.call(a.token, "DELETE", list, nil, nil)
}
