package workstore

import (
	"cmp"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/progress"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// clipRank is added to the Where of a clip. It puts the clip behind each version, also behind one that cannot play.
const clipRank = -100

func isClip(f store.Playable) bool { return f.Where <= clipRank }

func measureOf(f store.Playable) progress.Measure {
	return progress.Measure{Name: f.Name, Length: f.Duration, Size: f.Size, Episodes: f.LastEpisode - f.Episode + 1}
}

// rankClips finds the clips of the largest, the heaviest and the longest version. At least one version is none.
func (s step) rankClips() {
	largest := measureOf(slices.MaxFunc(s, func(a, b store.Playable) int { return cmp.Compare(a.Size, b.Size) }))
	heaviest := measureOf(slices.MaxFunc(s, func(a, b store.Playable) int { return cmp.Compare(measureOf(a).Weight(), measureOf(b).Weight()) }))
	longest := largest
	for _, f := range s {
		if m := measureOf(f); m.Length > longest.Length && !m.IsClipOf(largest) && !m.IsClipOf(heaviest) {
			longest = m
		}
	}
	for i, f := range s {
		if m := measureOf(f); m != longest && (m.IsClipOf(largest) || m.IsClipOf(heaviest) || m.IsClipOf(longest)) {
			s[i].Where += clipRank
		}
	}
}

// longestTrailer is the length in seconds from which a version is taken for the film while another one's length is unknown.
const longestTrailer = 300

// markPossibleClips is for versions that cannot be compared yet, because only some lengths are known. Nothing reads an
// unopened file before it is played or kept, so such a file passes if it is larger than the film.
func (s step) markPossibleClips() {
	isUnread := func(f store.Playable) bool { return f.Duration == 0 && !isClip(f) }
	if !slices.ContainsFunc(s, isUnread) {
		return
	}
	film := s.withLowest(func(f store.Playable) int { return -f.Where })
	film = slices.DeleteFunc(film, func(f store.Playable) bool { return f.Duration < longestTrailer })
	for i, f := range s {
		if len(film) == 0 {
			s[i].MayBeClip = f.Duration > 0 && f.Duration < longestTrailer
		} else if isUnread(f) {
			s[i].MayBeClip = !f.Unopened || slices.ContainsFunc(film, func(known store.Playable) bool { return f.Size < known.Size })
		}
	}
}

// rankClipsOfOtherForm compares the whole film with all its parts. The versions of each step must be sorted.
func rankClipsOfOtherForm(files []store.Playable) {
	parts := stepsOf(teleplay.RolePart, files)
	whole, sum := measureOf(files[0]), progress.Measure{Name: parts[0][0].Name}
	for i := range max(len(parts), 2) { // a single part has lost the other one
		f := parts[i%len(parts)][0]
		sum.Length, sum.Size = sum.Length+f.Duration, sum.Size+f.Size
	}
	if slices.ContainsFunc(parts, func(s step) bool { return s[0].Duration == 0 }) {
		sum.Length = 0
	}
	isShort := map[teleplay.Role]bool{teleplay.RoleVersion: whole.IsClipOf(sum), teleplay.RolePart: sum.IsClipOf(whole)}
	for i, f := range files {
		if isShort[f.Role] {
			files[i].Where += clipRank
		}
	}
}

// withoutClips returns the versions whose marks count for the step.
func (s step) withoutClips() step {
	for len(s) > 0 && isClip(s[len(s)-1]) {
		s = s[:len(s)-1]
	}
	return s
}
