package sources

import (
	"cmp"
	"slices"

	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// Relation says why a file of the library may be the one that a client has.
type Relation int

const (
	// SameSource is a file that the user has sent from this source.
	SameSource Relation = iota
	// SimilarSource is a file whose source differs only in the case of folder names, or in the encoding of
	// accents. The client may have both files, or only spell the path in another way.
	SimilarSource
	// SameName is a file that has this folder and name in the library.
	SameName
	// SimilarName is a file in this folder whose name differs only in case.
	SimilarName
	// Moved is a file that the user has sent from the source in File.MovedFrom, or from this source when that led to another folder.
	Moved
)

// Candidate is a file that is or was in the library.
type Candidate struct {
	Relation    Relation
	File        int32 // 0 = it was deleted for good
	Folder      int32 // the folder in which its source or its name was found
	Size        int64
	Fingerprint string // "" = unknown
	Visible     bool   // the user sees it outside the trash
	Replaced    bool   // the user has replaced it by a later version
	HasSource   bool   // the user has sent it from some source
	FromOther   bool   // another user has sent it from a source
	OfOther     bool   // it belongs to another user
	Missing     bool   // one of its posts is gone
	Kept        bool   // somebody keeps it at home; set only if it is Missing and has no hash
	Reread      bool   // its hash was read from Telegram, and the record's original has not been compared with that
	Sorted      bool   // its name or its folder is no longer the one that its source gives it
	Role        teleplay.Role
	Length      float64              // in seconds; 0 = unknown
	IDs         teleplay.ProviderIDs // as in File
	Contested   Doubt                // why a later version has not replaced it
	// SentByOther says that the record's login has only found the file, and the one that has sent it is still in use.
	SentByOther bool
	Undecided   Doubt // why it has not replaced its earlier version, which is still in the library

	// Source and Sent are those of the record by which it was found. Original has the record's values too, and
	// the hash of the file.
	Source string
	Sent   bool // false = the file was in the library before this record
	teleplay.Original
}

// Query is a file of a client with its candidates, the newest file first.
type Query struct {
	File
	Candidates []Candidate
	NoTrash    bool // true = the library deletes files at once
}

// Decision is the state of a file, and the candidate that has led to it. A candidate that is Missing also makes the
// state Present.
type Decision struct {
	State State
	Candidate
	Doubt     Doubt // for a file that is Replaceable
	NeedsHash bool  // as in Result
}

// Replaceable reports whether the client's file may replace the candidate, if there is no Doubt or a person says so. What
// another person has sent from a source is not an earlier version, but another file with the same name.
func (d Decision) Replaceable() bool { return d.State == Changed && !d.FromOther && !d.OfOther }

// Found reports whether the client's file certainly is the candidate.
func (d Decision) Found() bool { return (d.State == Present || d.State == Deleted) && !d.NeedsHash }

// LetsOriginalGo reports whether the library has the file as the user's own, and nothing is left to decide about it.
// Sidecars and artwork stay on the client: programs write them again, and they show that a folder was renamed.
func (d Decision) LetsOriginalGo() bool {
	_, name := cutName(d.Source)
	kind, _ := teleplay.KindByName(name)
	isSidecar := IsSidecar(name) || d.Role == teleplay.RoleArtwork || (kind == teleplay.Image && works.IsSurelyArtwork(name, teleplay.RoleOther))
	isOwn := d.State == Present && d.Relation == SameSource && !d.OfOther && !d.Missing
	waits := func(doubt Doubt) bool { return doubt != "" && !doubt.MeansOtherFile() }
	return isOwn && !isSidecar && !waits(d.Undecided) && !waits(d.Contested)
}

// Result returns what the client may know of the decision.
func (d Decision) Result() Result {
	r := Result{State: d.State, Moved: d.Relation == Moved, NeedsHash: d.NeedsHash}
	switch {
	case d.State == Changed:
		r.File, r.Doubt, r.Stays = d.File, d.Doubt, !d.Replaceable() || d.Doubt != ""
	case d.State == Present && d.Missing:
		r.State, r.Missing = New, true
	case d.State == Present:
		r.File, r.HasHash = d.File, d.Hash != ""
	case d.State == Deleted:
		r.HasHash = d.Hash != ""
	}
	if d.State == Present && !d.OfOther && !d.Undecided.MeansOtherFile() {
		r.Doubt = d.Undecided
	}
	return r
}

// rules are tried in this order. A file is Changed only if its path is spelled exactly as before. Otherwise
// two files with similar paths would replace each other.
var rules = []rule{
	{Present, SameSource, false}, {Present, SameName, false}, {Present, SimilarSource, false}, {Present, SimilarName, false},
	{Present, SameSource, true}, {Present, SameName, true}, {Present, SimilarSource, true}, {Present, SimilarName, true},
	{Present, Moved, true},
	{Deleted, SameSource, true}, {Deleted, Moved, true}, {Changed, SameSource, true},
	{Deleted, SimilarSource, true}, {Deleted, SameName, true}, {Deleted, SimilarName, true},
	{Changed, SameName, true},
}

type rule struct {
	state       State
	relation    Relation
	alsoMissing bool
}

// fits reports whether a candidate can give a file the state of the rule.
func (r rule) fits(f File, c Candidate) bool {
	if c.Relation != r.relation || (c.Missing && !r.alsoMissing) {
		return false
	}
	same := f.MayEqual(c) && !f.endangers(c)
	switch r.state {
	case Present:
		return same && c.Visible
	case Deleted:
		return same && !c.Visible && !c.Replaced // a client may return to an earlier version
	default:
		return !same && c.Visible && (c.Relation == SameSource || !c.HasSource)
	}
}

// MayEqual reports whether all that is known about the contents of both is equal.
func (f File) MayEqual(c Candidate) bool {
	agree := func(a, b string) bool { return a == b || a == "" || b == "" }
	return f.Size == c.Size && agree(f.Fingerprint, c.Fingerprint) && agree(f.Hash, c.Hash)
}

// endangers reports whether the file could take the place of a missing one with a worse content. Only a hash rules that out.
func (f File) endangers(c Candidate) bool {
	return c.Missing && c.Hash == "" && (c.Kept || f.looksBlank())
}

// Match returns a decision for each query. A file of the library stands for only one source among the
// queries, unless it is recorded for several.
func Match(queries []Query) []Decision {
	decisions, candidates := make([]Decision, len(queries)), make([][]Candidate, len(queries))
	for i, q := range queries {
		decisions[i].State, candidates[i] = New, q.ownFirst()
	}
	takenBy := map[int32]string{}
	for _, rule := range rules {
		for i, q := range queries {
			for _, c := range candidates[i] {
				if decisions[i].State != New || !rule.fits(q.File, c) {
					continue
				}
				if source, taken := takenBy[c.File]; !taken || source == q.Source || c.Relation == SameSource || c.File == 0 {
					decisions[i], takenBy[c.File] = q.decision(rule.state, c), q.Source
				}
			}
		}
	}
	return decisions
}

// ownFirst returns the candidates, those from the file's login first. So each of two machines replaces its own file.
func (q Query) ownFirst() []Candidate {
	return slices.SortedStableFunc(slices.Values(q.Candidates), func(a, b Candidate) int {
		return cmp.Or(
			slicesx.TrueFirst(a.Login == q.Login, b.Login == q.Login),
			slicesx.TrueFirst(q.hasDateOf(a), q.hasDateOf(b)),
			slicesx.TrueFirst(a.Path == q.Path, b.Path == q.Path),
		)
	})
}

func (q Query) decision(state State, c Candidate) Decision {
	d := Decision{State: state, Candidate: c}
	if d.Replaceable() {
		d.Doubt = q.DoubtAbout(c)
	}
	d.NeedsHash = state != Changed && c.Hash != "" && q.Hash == "" && q.Modified != 0 && !q.isCertainly(c)
	return d
}

// isCertainly reports whether the file needs no hash to count as equal to a candidate. Two versions in the library
// can have the same fingerprint and date.
func (q Query) isCertainly(c Candidate) bool {
	ambiguous := slices.ContainsFunc(q.Candidates, func(other Candidate) bool {
		return other.Visible && other.Hash != c.Hash && other.Relation == SameSource && q.hasDateOf(other) && q.MayEqual(other)
	})
	unchanged := c.Relation == SameSource && q.hasDateOf(c) && !ambiguous
	return !c.Reread && (unchanged || (fingerprint.CoversAll(q.Size) && q.Fingerprint != "" && c.Fingerprint != ""))
}
