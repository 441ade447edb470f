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

// rankClips finds the clips of the largest and of the longest version. At least one version is none.
func (s step) rankClips() {
	largest := measureOf(slices.MaxFunc(s, func(a, b store.Playable) int { return cmp.Compare(a.Size, b.Size) }))
	longest := largest
	for _, f := range s {
		if m := measureOf(f); m.Length > longest.Length && !m.IsClipOf(largest) {
			longest = m
		}
	}
	for i, f := range s {
		if m := measureOf(f); m != longest && (m.IsClipOf(largest) || m.IsClipOf(longest)) {
			s[i].Where += clipRank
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
