package keeps

import (
	"maps"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/internal/workstore"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// keptVersions says which files a keep with Target.OneVersion does without. Each list has ids in ascending order.
type keptVersions struct {
	hasChoice    bool // the film or an episode has several versions
	leftOut      []int32
	replacements []int32 // chosen versions for which an earlier one still waits
	unrecorded   []int32 // the files for which the column left_out says the opposite
	awaited      []int32 // only for a list, and for the parts of a file; see awaitedFor
}

func has(ascending []int32, id int32) bool {
	_, found := slices.BinarySearch(ascending, id)
	return found
}

// chooseVersions leaves out each version that Play would not start, unless a site has it and still lacks the chosen one.
// The gate protects a last copy that is left out.
func (k *activeKeep) chooseVersions(t *store.Tx, v *store.View) (c keptVersions, err error) {
	chosenFor, err := k.otherVersions(t, v)
	if err != nil {
		return c, err
	}
	recorded, err := store.List(t, store.ScanID, `SELECT file_id FROM keep_episodes WHERE keep_id = $1 AND left_out ORDER BY file_id`, k.ID)
	if err != nil {
		return c, err
	}
	others := slices.Sorted(maps.Keys(chosenFor))
	files, err := readVersions(t, chosenFor)
	arrived := store.Union(k.unrecorded)
	for _, id := range others {
		if wasKept := !has(recorded, id) && !has(arrived, id); k.awaits(t.DB.Disks, files[id], files[chosenFor[id]], wasKept) {
			c.replacements = append(c.replacements, chosenFor[id])
		} else {
			c.leftOut = append(c.leftOut, id)
		}
	}
	c.hasChoice, c.replacements = len(others) > 0, store.Union(c.replacements)
	c.unrecorded = slices.DeleteFunc(store.Union(recorded, c.leftOut), func(id int32) bool { return has(recorded, id) == has(c.leftOut, id) })
	return c, err
}

// otherVersions returns for each of the keep's files that Play would not start the file that it starts instead.
func (k *activeKeep) otherVersions(t *store.Tx, v *store.View) (map[int32]int32, error) {
	if k.Kind == athome.File {
		return k.otherVersionsOfFilm(t, v)
	}
	chosenFor, covered := map[int32]int32{}, store.Union(k.ids, k.versions.leftOut)
	v, err := k.watcherView(t, v)
	if err != nil {
		return nil, err
	}
	for _, part := range append([]seriesPart{{work: k.work}}, k.parts...) {
		episodes, err := workstore.Episodes(t, v, part.work)
		if err != nil {
			return nil, err
		}
		for _, e := range episodes {
			for _, f := range e.Versions {
				hasMoreEpisodes := f.LastEpisode > max(e.Chosen.Episode, e.Chosen.LastEpisode)
				if f.ID != e.Chosen.ID && !hasMoreEpisodes && has(covered, f.ID) && has(covered, e.Chosen.ID) {
					chosenFor[f.ID] = e.Chosen.ID
				}
			}
		}
	}
	return chosenFor, nil
}

// watcherView returns the view whose Play chooses the versions. v is that of the keep's person.
func (k *activeKeep) watcherView(t *store.Tx, v *store.View) (*store.View, error) {
	if k.Target.Watcher == 0 {
		return v, nil
	}
	own, err := t.View(k.Target.Watcher)
	if err != nil || own.Child != nil { // the profile has become a child's, and may not see the target
		return v, err
	}
	return own, nil
}

// awaits reports whether one of the keep's sites has the old version but not all of the chosen one. If the keep has had the old
// version so far, a node that has not answered yet counts as having it.
// A file whose length is unread may be a clip, so it replaces no film yet.
func (k *activeKeep) awaits(disks whereabouts.Home, old, chosen teleplay.File, wasKept bool) bool {
	mayBeClip := chosen.Duration == 0 && (old.Duration > 0 || chosen.Address.Attached) // playing an attached file reads its length
	for site, c := range disks.CopiesBySite(old) {
		isThere := c == whereabouts.Kept || (wasKept && c != whereabouts.Incomplete)
		if isThere && k.Target.IsFor(site) && (mayBeClip || disks.CopiesBySite(chosen)[site] != whereabouts.Kept) {
			return true
		}
	}
	return false
}

// awaitedFor returns the other versions of some chosen files that are at home, until the chosen ones are there too.
func (k *activeKeep) awaitedFor(t *store.Tx, v *store.View, ids []int32) (awaited []int32, err error) {
	d, chosenFor := t.DB.Dialect, map[int32]int32{}
	chosen := store.Union(ids)
	others, err := store.List(t, func(s store.Scanner) (other int32, err error) {
		var id int32
		err = s.Scan(&id, &other)
		chosenFor[other] = id
		return other, err
	}, `WITH v AS MATERIALIZED (SELECT id, work_id, work_order, role, part FROM files WHERE `+d.InList("id", "$1")+`)
		SELECT v.id, o.id FROM v CROSS JOIN files o`+d.IndexedBy("files_work")+`WHERE `+store.IsOtherVersion, sqldb.JSONList(chosen...))
	if len(others) == 0 {
		return nil, err
	}
	files, err := readVersions(t, chosenFor)
	return slices.DeleteFunc(store.Union(others), func(id int32) bool {
		return has(chosen, id) || !v.Sees(files[id]) || !k.awaits(t.DB.Disks, files[id], files[chosenFor[id]], false)
	}), err
}

// readVersions reads the files on both sides of the map.
func readVersions(t *store.Tx, chosenFor map[int32]int32) (map[int32]teleplay.File, error) {
	files, ids := map[int32]teleplay.File{}, store.Union(slices.Collect(maps.Keys(chosenFor)), slices.Collect(maps.Values(chosenFor)))
	return files, t.EachBareFile("f.id", ids, func(f store.BareFile) { files[f.ID] = f.File })
}

// withReplacementsLast orders files so that a replacement cannot push a kept episode over the limit.
func (c keptVersions) withReplacementsLast(files []store.BareFile) []store.BareFile {
	var last []store.BareFile
	first := files[:0]
	for _, f := range files {
		if has(c.replacements, f.ID) {
			last = append(last, f)
		} else {
			first = append(first, f)
		}
	}
	return append(first, last...)
}

func (k *activeKeep) recordVersions(t *store.Tx) error {
	if len(k.versions.unrecorded) == 0 {
		return nil
	}
	in := t.DB.Dialect.InList
	_, err := t.Exec(`UPDATE keep_episodes SET left_out = (`+in("file_id", "$3")+`) WHERE keep_id = $1 AND `+in("file_id", "$2"),
		k.ID, sqldb.JSONList(k.versions.unrecorded...), sqldb.JSONList(k.versions.leftOut...))
	return err
}

// dropOutdatedChoices ends the cached keeps that would have other versions now. The cache does not follow what people play,
// nor what arrives on the disks.
func (k Keeps) dropOutdatedChoices(t *store.Tx) error {
	keeps, err := everybodysKeeps(t)
	for _, keep := range keeps {
		if len(keep.versions.awaited) > 0 {
			k.dropCached(keep.User.ID)
		}
		if !keep.versions.hasChoice {
			continue
		}
		v, err := t.View(keep.User.ID)
		if err != nil {
			return err
		}
		now, err := keep.chooseVersions(t, v)
		if err != nil {
			return err
		}
		if !slices.Equal(now.leftOut, keep.versions.leftOut) || !slices.Equal(now.replacements, keep.versions.replacements) {
			k.dropCached(keep.User.ID)
		}
		t.ResetTimeout()
	}
	return err
}
