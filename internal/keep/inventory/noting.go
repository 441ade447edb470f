package inventory

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/posts"
)

// Silence never ends a note. Its chunks end only with one of these:
//
//   - a report from the same cache;
//   - a report of its node that the operator has turned the cache off;
//   - the removal of its machine;
//   - for a cache that another has replaced: a report that its house keeps these chunks again.

// lossShown is how long Losses names a cache at least, so that people hear of it even if all is fetched again at once.
const lossShown = time.Hour

// report is a node with its kept chunks. It is up to date only if the node is present.
type report struct {
	Node
	kept map[posts.Key]Post
}

// UpdateNotes compares the notes with what the nodes have reported, and calls store if they must change. Only one goroutine may call it.
func (x *Index) UpdateNotes(store func(before, after []Note) error) error {
	before := x.Notes()
	after := x.nextNotes(x.reports())
	changed := !slices.EqualFunc(before, after, Note.equal)
	if changed {
		if err := store(before, after); err != nil {
			return err
		}
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	x.notes, x.doubted = after, false
	if changed {
		x.changed.send()
		maps.DeleteFunc(x.released, func(key posts.Key, _ bool) bool {
			return !slices.ContainsFunc(after, func(n Note) bool { return n.Kept[key] != nil })
		})
	}
	return nil
}

// DoubtNotes is for a catalog that may be outdated. From the next UpdateNotes on, each node must report again, as after a restore.
// Only the goroutine of UpdateNotes may call it.
func (x *Index) DoubtNotes() {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.doubted = true
}

// reports returns the reports and the notes of the machines that are not removed.
func (x *Index) reports() (list []report, notes []Note) {
	x.mu.Lock()
	for _, n := range x.nodes {
		if n.keptPosts == nil {
			n.keptPosts = map[posts.Key]Post{}
			for _, b := range n.chunks.kept() {
				maps.Copy(n.keptPosts, b)
			}
		}
		isHalfRead := n.Pending && n.Cache != ""
		if n.HasInventory && !isHalfRead && !x.removed[n.ID] {
			list = append(list, report{n.Node, n.keptPosts})
		}
	}
	for _, id := range formerIDs(list, x.notes) { // nextNotes then gives its note to the new id
		list = slices.DeleteFunc(list, func(r report) bool { return r.ID == id })
		x.nodes, x.unsaved = slices.DeleteFunc(x.nodes, func(n *node) bool { return n.ID == id && !n.running }), true
	}
	notes = slices.DeleteFunc(slices.Clone(x.notes), func(n Note) bool { return x.removed[n.ID] })
	for i, n := range notes {
		notes[i].Reported = n.Reported && !(x.doubted && IsNodeID(n.ID))
	}
	x.mu.Unlock()
	for i := range list {
		list[i].Draining = false
		if list[i].ID == x.Self() && x.o.Disk != nil {
			list[i].Cache = x.o.Disk.ID()
		}
	}
	return list, notes
}

// formerIDs returns the absent nodes whose machines have returned with a new key. A copied directory has the same cache id,
// so the new node must have all that the absent one keeps.
func formerIDs(reports []report, notes []Note) (ids []string) {
	for _, r := range reports {
		if !r.Present || r.Cache == "" || slices.ContainsFunc(notes, func(n Note) bool { return n.ID == r.ID }) {
			continue
		}
		for _, old := range reports {
			if !old.Present && old.Cache == r.Cache && (Note{Kept: r.kept}).with(old.kept).equal(Note{Kept: r.kept}) {
				ids = append(ids, old.ID)
			}
		}
	}
	return ids
}

func (x *Index) nextNotes(reports []report, rest []Note) (notes []Note) {
	isKnown := func(id string) bool { return slices.ContainsFunc(reports, func(r report) bool { return r.ID == id }) }
	take := func(match func(Note) bool) (n Note, found bool) {
		i := slices.IndexFunc(rest, match)
		if i >= 0 {
			n, rest = rest[i], slices.Concat(rest[:i], rest[i+1:])
		}
		return n, i >= 0
	}
	for _, r := range reports {
		old, found := take(func(n Note) bool { return n.ID == r.ID && (n.Cache == r.Cache || !r.Present) })
		switch {
		case found && !r.Present && old.Cache == r.Cache:
			notes = append(notes, old.with(r.kept))
			continue
		case found && !r.Present:
			notes = append(notes, old)
			continue
		case !found && r.Present && r.Cache == "": // turning the cache off has deleted its chunks
			take(func(n Note) bool { return n.ID == r.ID && (n.ID != "" || n.Reported) })
		case !found && r.Present: // the disk is mounted again, or its node has a new id
			old, _ = take(func(n Note) bool { return n.Cache == r.Cache && !isKnown(n.ID) })
			old.lostAt = time.Time{}
		}
		if old.Reported && x.hasLost(old, r) {
			old.lostAt = time.Now()
		}
		notes = append(notes, Note{r.Member, r.Cache, true, r.kept, old.lostAt})
	}
	for _, n := range rest {
		if n, stays := unanswered(n, isKnown(n.ID) || n.ID == "", reports); stays {
			notes = append(notes, n)
		}
	}
	return slices.SortedFunc(slices.Values(notes), func(a, b Note) int { return cmp.Compare(a.ID, b.ID) })
}

// unanswered returns what stays of a note for which there is no report. replaced says that another cache has its place now.
func unanswered(n Note, replaced bool, reports []report) (_ Note, stays bool) {
	if replaced {
		n = n.setAside()
	}
	if IsNodeID(n.ID) {
		return n, true
	}
	if n.is(unknownHouse) {
		return n, !slices.ContainsFunc(reports, func(r report) bool { return r.Site == n.Site })
	}
	left := map[posts.Key]Post{}
	for key, p := range n.Kept {
		var again Post
		for _, r := range reports {
			if r.Present && r.Site == n.Site {
				again = again.or(r.kept[key])
			}
		}
		if len(p.without(again)) > 0 {
			left[key] = p
		}
	}
	n.Kept = left
	if replaced && n.is(replacedDisk) && len(left) > 0 {
		n.lostAt = time.Now()
	}
	return n, len(left) > 0 || (!n.Reported && n.Cache != "") || n.hasJustLost()
}

// ExpectRelease tells the index that kept chunks of these posts may vanish.
func (x *Index) ExpectRelease(keys []posts.Key) {
	x.mu.Lock()
	defer x.mu.Unlock()
	for _, key := range keys {
		x.released[key] = true
	}
}

// hasLost reports whether noted chunks have vanished from their cache without a release.
func (x *Index) hasLost(old Note, r report) bool {
	x.mu.RLock()
	defer x.mu.RUnlock()
	n := x.find(r.ID)
	for key, p := range old.Kept {
		if n != nil && !x.released[key] && !bytes.Equal(p, r.kept[key]) && len(p.without(n.chunks.post(key))) > 0 {
			return true
		}
	}
	return false
}

func (n Note) hasJustLost() bool { return time.Since(n.lostAt) < lossShown }

// Losses returns the names of the caches that have lost kept files. Others have replaced the missing ones.
func (x *Index) Losses() (missing, damaged []string) {
	for _, n := range x.Notes() {
		if n.is(replacedDisk) && (len(n.Kept) > 0 || n.hasJustLost()) {
			missing = append(missing, n.Name)
		} else if n.hasJustLost() {
			damaged = append(damaged, n.Name)
		}
	}
	return missing, damaged
}
