package sources

import (
	"time"

	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
)

// Doubt is a reason why a file may be no better version of the one in the library; "" = there is none. Both then
// stay until a person decides. The catalog stores these texts, and the API sends them.
//
// A doubtful file is not refused: it may be the only copy of another file, and holes show only when all its bytes have
// arrived.
type Doubt string

const (
	Zeros      Doubt = "zeros"       // more than half of the file is holes
	Smaller    Doubt = "smaller"     // it has less than half of the old size
	SameDate   Doubt = "same_date"   // it has changed or shrunk, but its date is the same
	OtherLogin Doubt = "other_login" // the old file came from another login, so two machines may use the same name
	LastCopy   Doubt = "last_copy"   // the old file's post is gone, so a node may have its last copy
	NoTrash    Doubt = "no_trash"    // the old file would be deleted for good
)

// IsNoTrash reports whether a trash that keeps files for this time counts as none.
func IsNoTrash(life time.Duration) bool { return life < time.Second }

// DoubtAbout returns the gravest reason why the file should not replace a candidate.
func (q Query) DoubtAbout(c Candidate) Doubt {
	switch {
	case q.looksBlank():
		return Zeros
	case 2*q.Size < c.Size:
		return Smaller
	case c.Missing:
		return LastCopy
	case q.Size <= c.Size && q.hasDateOf(c):
		return SameDate
	case q.IsOtherLogin(c) || c.SentByOther:
		return OtherLogin
	case q.NoTrash:
		return NoTrash
	}
	return ""
}

// IsOtherLogin reports whether the candidate came from another login than the file. An unknown login is the same one.
func (f File) IsOtherLogin(c Candidate) bool {
	return f.Login != 0 && c.Login != 0 && f.Login != c.Login
}

func (f File) looksBlank() bool { return f.MostlyZeros || f.Fingerprint == fingerprint.OfZeros(f.Size) }

func (f File) hasDateOf(c Candidate) bool { return f.Modified != 0 && f.Modified == c.Modified }
