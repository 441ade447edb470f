package inventory

import (
	"bytes"
	"crypto/rand"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Note is what the catalog remembers of a machine. It counts like an absent node, for any time, and also for a leader that
// has never met the machine. Nobody may change Kept.
type Note struct {
	Member
	Cache    string // see Node.Cache
	Reported bool   // false after a restore: the machine may keep more than Kept
	Kept     map[posts.Key]Post

	lostAt time.Time // when this leader found that kept chunks were missing
}

// The id of a note that stands for no node begins with one of these. An administrator can remove it like a node.
const (
	replacedDisk  = "disk-"    // its node has reported another cache
	formerMachine = "machine-" // it had no cluster, and its library was restored elsewhere
	unknownHouse  = "house-"   // only keeps say that it exists; the site "" stands for any
)

// IsNodeID reports whether the id of a Note is that of a node.
func IsNodeID(id string) bool {
	return !slices.ContainsFunc([]string{replacedDisk, formerMachine, unknownHouse}, func(prefix string) bool { return strings.HasPrefix(id, prefix) })
}

func (n Note) is(prefix string) bool { return strings.HasPrefix(n.ID, prefix) }

// setAside returns the note for a cache whose id of a node another cache has now.
func (n Note) setAside() Note {
	if n.ID == "" && !n.Reported {
		n.Member = Member{ID: formerMachine + rand.Text(), Name: n.Name + " (before the restore)", Site: n.Site}
	} else {
		n.Member = Member{ID: replacedDisk + rand.Text(), Name: n.Name + " (earlier disk)", Site: n.Site}
	}
	return n
}

func (n Note) keeps(id teleplay.ChunkID) bool {
	_, kept := n.Kept[id.Key()].Class(id.Index)
	return kept
}

// KeepsPartOf reports whether the machine has a kept chunk of a file.
func (n Note) KeepsPartOf(f teleplay.File) bool {
	return slices.ContainsFunc(f.Posts(), func(s teleplay.Segment) bool { return len(n.Kept[s.Key()]) > 0 })
}

func (n Note) equal(other Note) bool {
	return n.Member == other.Member && n.Cache == other.Cache && n.Reported == other.Reported && maps.EqualFunc(n.Kept, other.Kept, slices.Equal)
}

// with returns the note with further kept chunks.
func (n Note) with(more map[posts.Key]Post) Note {
	all := make(map[posts.Key]Post, len(n.Kept))
	maps.Copy(all, n.Kept)
	for key, p := range more {
		all[key] = all[key].or(p)
	}
	n.Kept = all
	return n
}

// or returns the chunks of two posts that have only kept ones.
func (p Post) or(other Post) Post {
	all := append(slices.Clone(p), make(Post, max(len(other)-len(p), 0))...)
	for i, b := range other {
		all[i] |= b
	}
	return all
}

// without returns the chunks of p that other has in no class.
func (p Post) without(other Post) Post {
	p = slices.Clone(p)
	for i, b := range other[:min(len(p), len(other))] {
		p[i] &^= (b | b>>1) & 0b01010101 * 3
	}
	return bytes.TrimRight(p, "\x00")
}

// Unite returns the notes of a restored library with those of another catalog. Either may be the newer one.
func Unite(own, other []Note) []Note {
	own = slices.Clone(own)
	for _, n := range other {
		if n.is(unknownHouse) {
			continue
		}
		if len(n.Kept) > 0 { // otherwise the other catalog may be a new one, which knows no more
			own = slices.DeleteFunc(own, func(o Note) bool { return o.is(unknownHouse) && (o.Site == "" || o.Site == n.Site) })
		}
		if i := slices.IndexFunc(own, func(o Note) bool { return o.Cache == n.Cache && (o.Cache != "" || o.ID == n.ID) }); i >= 0 {
			own[i] = own[i].with(n.Kept)
		} else if slices.ContainsFunc(own, func(o Note) bool { return o.ID == n.ID }) {
			own = append(own, n.setAside())
		} else {
			own = append(own, n)
		}
	}
	return own
}

// SetNotes gives the index the notes in the catalog. A leader calls it before it asks for any file.
func (x *Index) SetNotes(notes []Note) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.notes = notes
	x.changed.send()
}

// Notes returns the notes of all machines. Nobody may change the list.
func (x *Index) Notes() []Note {
	x.mu.RLock()
	defer x.mu.RUnlock()
	return x.notes
}

// notedOf returns the noted chunks of a node, unless it is present. The caller holds the lock.
func (x *Index) notedOf(id string) map[posts.Key]Post {
	i := slices.IndexFunc(x.notes, func(n Note) bool { return n.ID == id })
	if n := x.find(id); i < 0 || (n != nil && n.Present) {
		return nil
	}
	return x.notes[i].Kept
}
