package works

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
		for len(files) > 0 {
			n := 1
			for n < len(files) && areVersions(files[0], files[n]) {
				n++
			}
			if n > 1 {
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

var summaryLines = map[string]int{"4K": 2160, "1080p": 1080, "720p": 720, "SD": 480}

// quality returns what makes a version better than another, the most important first.
func quality(f store.Playable) []int64 {
	lines := cmp.Or(title.Read(title.WithoutExtension(f.Name)).Resolution, summaryLines[f.Summary().Resolution], f.Height)
	return []int64{int64(f.Where), -f.Rank, int64(lines), f.Size}
}
