package finder

import (
	"context"
	"maps"
	"slices"

	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/media/skips"
)

// compareChanged compares the files whose sound or neighbours have changed, as many as one reading can change. It reports
// whether more are left.
func (e episodes) compareChanged(ctx context.Context) (more bool, err error) {
	done := 0
	for at := range e.nearest(e.playing) {
		if !hasSound(e.files[at]) {
			continue
		}
		group, known := append(e.neighbours(at, maxNeighbours, hasSound), at), map[int32]int{}
		for _, i := range group {
			known[e.files[i].ID] = e.files[i].Known
		}
		if maps.Equal(known, e.files[at].Compared) {
			continue
		}
		if done++; done > maxNeighbours+1 {
			return true, nil
		}
		found, err := e.compare(ctx, at, group)
		if err == nil {
			err = e.o.Catalog.SetResult(ctx, e.files[at].File, e.updated(e.files[at].Result, found, known))
		}
		if err != nil {
			return false, err
		}
	}
	return false, nil
}

// compare returns the skips of one of a group of files.
func (e episodes) compare(ctx context.Context, at int, group []int) ([]skips.Skip, error) {
	var list []skips.Episode
	var own int
	for _, i := range slices.Sorted(slices.Values(group)) {
		sound, err := e.sound(ctx, e.files[i])
		if err != nil || (sound == nil && i == at) {
			return nil, err
		}
		if i == at {
			own = len(list)
		}
		if sound != nil {
			list = append(list, skips.Episode{Name: seekable.KeyOf(e.files[i].File).String(), Sound: sound})
		}
	}
	return e.comparer.Find(list, own), nil
}

// updated returns a result after a comparison. If sound that has given the earlier skips is gone, they stay unless the
// comparison has found their kind. People delete watched episodes, and the intro of the last one is still right.
func (e episodes) updated(old skips.Result, found []skips.Skip, compared map[int32]int) skips.Result {
	r := skips.Result{Skips: found, Home: old.Home, Compared: compared, Basis: compared}
	lost := false
	for id, known := range old.Basis {
		lost = lost || !slices.ContainsFunc(e.files, func(f skips.File) bool { return f.ID == id && f.Known >= known })
	}
	for _, s := range old.Skips {
		if lost && !slices.ContainsFunc(found, func(f skips.Skip) bool { return f.Kind == s.Kind }) {
			r.Skips, r.Basis = append(r.Skips, s), old.Basis
		}
	}
	return r
}
