package workstore

import (
	"cmp"
	"slices"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/works/title"
)

func areVersions(a, b store.Playable) bool {
	return a.Role == b.Role && a.Role != teleplay.RoleSong && a.Order == b.Order && a.Part == b.Part
}

// sortVersions puts the best version of each step first. It sets Where of the files that have other versions.
func (r workReader) sortVersions(byWork map[int32][]store.Playable) error {
	var choices [][]store.Playable
	var ids []int32
	for _, files := range byWork {
		inBothForms := isWholeAndInParts(files)
		for len(files) > 0 {
			n := 1
			for n < len(files) && areVersions(files[0], files[n]) {
				n++
			}
			if n > 1 || inBothForms {
				choices, ids = append(choices, files[:n]), append(ids, store.PlayableIDs(files[:n])...)
			}
			files = files[n:]
		}
	}
	if len(choices) == 0 {
		return nil
	}
	readMap := r.t.Whereabouts
	if r.forKeeping {
		readMap = r.t.LastingWhereabouts
	}
	m, err := readMap()
	if err != nil {
		return err
	}
	answers, err := r.t.WhereAre(m, ids)
	for _, versions := range choices {
		for i, f := range versions {
			versions[i].Where = answers[f.ID].Rank()
		}
		slices.SortStableFunc(versions, func(a, b store.Playable) int { return slices.Compare(quality(b), quality(a)) })
	}
	return err
}

func isWholeAndInParts(files []store.Playable) bool {
	return len(files) > 1 && files[0].Role == teleplay.RoleVersion &&
		slices.ContainsFunc(files, func(f store.Playable) bool { return f.Role == teleplay.RolePart })
}

// inFormThatPlays leaves out the whole versions of a film if only its parts can play, and the other way round.
func inFormThatPlays(files []store.Playable) []store.Playable {
	if !isWholeAndInParts(files) {
		return files
	}
	whole, worstPart := files[0], slices.MinFunc(stepsOf(teleplay.RolePart, files), func(a, b step) int { return a[0].Where - b[0].Where })[0]
	worse := teleplay.RolePart
	switch {
	case whole.Where == worstPart.Where:
		return files
	case whole.Where < worstPart.Where:
		worse = teleplay.RoleVersion
	}
	return slices.DeleteFunc(slices.Clone(files), func(f store.Playable) bool { return f.Role == worse })
}

var summaryLines = map[string]int{"4K": 2160, "1080p": 1080, "720p": 720, "SD": 480}

// quality returns what makes a version better than another, the most important first.
func quality(f store.Playable) []int64 {
	lines := cmp.Or(title.Read(title.WithoutExtension(f.Name)).Resolution, summaryLines[f.Summary().Resolution], f.Height)
	return []int64{int64(f.Where), -f.Rank, int64(lines), f.Size}
}
