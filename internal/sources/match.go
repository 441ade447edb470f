package sources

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
}

// Query is a file of a client with its candidates, the newest file first.
type Query struct {
	File
	Candidates []Candidate
}

// Decision is the state of a file, and the candidate that has led to it.
type Decision struct {
	State State
	Candidate
}

// Replaceable reports whether the client's file may replace the candidate. What another person has sent from a
// source is not an earlier version, but another file with the same name.
func (d Decision) Replaceable() bool { return d.State == Changed && !d.FromOther && !d.OfOther }

// Result returns what the client may know of the decision.
func (d Decision) Result() Result {
	if !d.Visible {
		return Result{State: d.State}
	}
	return Result{d.State, d.File, d.State == Changed && !d.Replaceable()}
}

// rules are tried in this order. A file is Changed only if its path is spelled exactly as before. Otherwise
// two files with similar paths would replace each other.
var rules = []struct {
	state    State
	relation Relation
}{
	{Present, SameSource}, {Present, SameName}, {Present, SimilarSource}, {Present, SimilarName},
	{Deleted, SameSource}, {Changed, SameSource},
	{Deleted, SimilarSource}, {Deleted, SameName}, {Deleted, SimilarName},
	{Changed, SameName},
}

// fits reports whether a candidate can give a file this state.
func fits(state State, f File, c Candidate) bool {
	same := f.Size == c.Size && (f.Fingerprint == c.Fingerprint || f.Fingerprint == "" || c.Fingerprint == "")
	switch state {
	case Present:
		return same && c.Visible
	case Deleted:
		return same && !c.Visible && !c.Replaced // a client may return to an earlier version
	}
	return !same && c.Visible && (c.Relation == SameSource || !c.HasSource)
}

// Match returns a decision for each query. A file of the library stands for only one source among the
// queries, unless it is recorded for several.
func Match(queries []Query) []Decision {
	decisions := make([]Decision, len(queries))
	for i := range decisions {
		decisions[i].State = New
	}
	takenBy := map[int32]string{}
	for _, rule := range rules {
		for i, q := range queries {
			for _, c := range q.Candidates {
				if decisions[i].State != New || c.Relation != rule.relation || !fits(rule.state, q.File, c) {
					continue
				}
				if source, taken := takenBy[c.File]; !taken || source == q.Source || c.Relation == SameSource || c.File == 0 {
					decisions[i], takenBy[c.File] = Decision{rule.state, c}, q.Source
				}
			}
		}
	}
	return decisions
}
