package simulated_test

import (
	"fmt"
	"slices"
	"strings"
)

// matroskaTracks describes a picture, English and German sound, and English subtitles.
var matroskaTracks = func() string {
	element := func(id, content string) string { return id + string([]byte{0x80 | byte(len(content))}) + content }
	entries := ""
	for i, t := range [][3]string{{"\x01", "V_VP9", "und"}, {"\x02", "A_OPUS", "eng"}, {"\x02", "A_OPUS", "ger"}, {"\x11", "S_TEXT/UTF8", "eng"}} {
		entries += element("\xae", element("\xd7", string([]byte{byte(i + 1)}))+element("\x83", t[0])+element("\x86", t[1])+element("\x22\xb5\x9c", t[2]))
	}
	return element("\x16\x54\xae\x6b", entries)
}()

// lifeTracks is what an adult has chosen for a film or an episode. All its versions must have it, also future ones.
type lifeTracks struct {
	file    *lifeFile // in which it was chosen; nil = files have joined or left, and have brought or taken their own choices
	owner   int32     // of that file
	audio   int       // -1 = it was chosen for a series
	delay   int       // in seconds; no two are the same
	step    int       // of the last change
	carried bool      // it has followed a file from another film or episode
}

func (h *household) hasTracks(a *adult, f *lifeFile) bool {
	return f.length > 0 && !f.damaged && !isDiscImage(f) && h.sees(a, f) && !f.postLost && h.mustPlay(f)
}

func (f *lifeFile) hasOwnSound() bool { return f.isFilm() || f.work == 0 }

func chooseTracks(h *household, a *adult) bool {
	f, ok := h.pickFile(func(f *lifeFile) bool { return h.hasTracks(a, f) })
	if !ok {
		return false
	}
	chosen := lifeTracks{file: f, owner: f.user, audio: h.random.IntN(2), delay: h.step + 1, step: h.step}
	h.say(a, "chooses the sound %d and a delay of %d s in %v", chosen.audio, chosen.delay, f)
	h.call(a.token, "PATCH", f.path()+"/tracks", map[string]any{"audio": chosen.audio, "delay": map[string]int{"subtitle": 0, "seconds": chosen.delay}}, nil)
	if !f.hasOwnSound() {
		chosen.audio = -1
	}
	h.tracks[lifePlaceKey{a.person, f.item}] = chosen
	return true
}

// noTracksAreLost: each version has the chosen sound, and exactly those of the same cut have the delay.
func noTracksAreLost(h *household) {
	for _, a := range h.adults {
		for _, f := range where(h.files, func(f *lifeFile) bool {
			return h.tracks[lifePlaceKey{a.person, f.item}].file != nil && h.hasTracks(a, f)
		}) {
			var got struct {
				Audio      int `json:"chosen_audio"`
				Remembered []string
				Delays     []struct{ Seconds int }
			}
			h.call(a.token, "GET", fmt.Sprint(f.path(), "/playback-plan?can=mkv,vp9,opus,tracks"), nil, &got)
			want := h.tracks[lifePlaceKey{a.person, f.item}]
			hasSound := want.audio < 0 || !f.hasOwnSound() || (got.Audio == want.audio && slices.Contains(got.Remembered, "audio"))
			if hasDelay := len(got.Delays) == 1 && got.Delays[0].Seconds == want.delay; !hasSound || hasDelay != (f.length == want.file.length) {
				h.t.Errorf("adult %d has %+v in %v, want %+v", a.person, got, f, want)
			}
		}
	}
}

// moveTracks is movePlaces for tracks. They follow their own file everywhere, and another version into a film of the same owner.
func (m *lifeModel) moveTracks(from, to string, only bool) {
	for person := range 2 {
		chosen, has := m.tracks[lifePlaceKey{person, from}]
		if !has || from == to {
			continue
		}
		follows := slices.ContainsFunc(m.liveFiles(), func(f *lifeFile) bool {
			return f.item == to && (f == chosen.file || (f.isFilm() && strings.HasSuffix(from, " 0 0") && f.user == chosen.owner))
		})
		if _, taken := m.tracks[lifePlaceKey{person, to}]; taken || !only || !follows {
			chosen = lifeTracks{}
		}
		chosen.step, chosen.carried = m.step, true
		m.tracks[lifePlaceKey{person, from}], m.tracks[lifePlaceKey{person, to}] = lifeTracks{}, chosen
	}
}

func (m *lifeModel) doubtTracks(which func(lifeTracks) bool) {
	for key, chosen := range m.tracks {
		if which(chosen) {
			m.tracks[key] = lifeTracks{}
		}
	}
}

// wantTracks ends a chain, which would show nothing if the model had lost sight of the choice.
func wantTracks(h *household, a *adult) bool {
	if !slices.ContainsFunc(h.files, func(f *lifeFile) bool {
		return h.hasTracks(a, f) && h.tracks[lifePlaceKey{a.person, f.item}].file != nil
	}) {
		h.t.Errorf("the model knows of no chosen tracks: %+v", h.tracks)
	}
	return true
}

// replaceFocused adds a better version of the file in focus, deletes that file, and moves the focus to the new one.
func replaceFocused(h *household, a *adult) bool {
	o := a.originals[slices.IndexFunc(a.originals, func(o *original) bool { return o.file == h.focus })]
	h.focus = h.addVersion(a, o, 1)
	return true
}

func renameToFilm(h *household, a *adult) bool {
	const name = "Harbourzx (1952).mkv"
	h.say(a, "renames %v to %q", h.focus, name)
	h.focus.given = append(slices.Clip(h.focus.given), name)
	return h.try(a, "PATCH", h.focus.path(), map[string]any{"file_name": name})
}
