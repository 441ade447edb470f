package sources

import (
	"math"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// Doubt is a reason why a file may be no better version of the one in the library; "" = there is none. Both then
// stay, unless a person asks to replace the old one. The catalog stores these texts, and the API sends them.
//
// A doubtful file is not refused: it may be the only copy of another file, and holes show only when all its bytes have
// arrived.
type Doubt string

// With these doubts, the file counts as another one, and nothing is left to decide.
const (
	OtherPath     Doubt = "other_path"     // the old file did not come from this absolute path
	Sorted        Doubt = "sorted"         // a person has renamed or moved the old file
	Unidentified  Doubt = "unidentified"   // its name does not say what it shows, as that of a photo, a home video or a document
	OtherLength   Doubt = "other_length"   // the lengths of the two videos are not close
	UnknownLength Doubt = "unknown_length" // one of these lengths is unknown
)

// With these, something may be wrong, so a person must decide.
const (
	Zeros      Doubt = "zeros"       // more than half of the file is holes
	Smaller    Doubt = "smaller"     // it has less than half of the old size
	SameDate   Doubt = "same_date"   // it has changed or shrunk, but its date is the same
	OtherLogin Doubt = "other_login" // the old file came from another login, so two machines may use the same name
	LastCopy   Doubt = "last_copy"   // the old file's post is gone, so a node may have its last copy
	NoTrash    Doubt = "no_trash"    // the old file would be deleted for good
)

// MeansOtherFile reports whether the doubt is one with which nothing is left to decide.
func (d Doubt) MeansOtherFile() bool {
	return d == OtherPath || d == Sorted || d == Unidentified || d == OtherLength || d == UnknownLength
}

// IsNoTrash reports whether a trash that keeps files for this time counts as none.
func IsNoTrash(life time.Duration) bool { return life < time.Second }

// DoubtAbout returns the gravest reason why the file should not replace a candidate. It is the only rule for that.
// Lengths count only when the file is Received.
func (q Query) DoubtAbout(c Candidate) Doubt {
	lengthsCount := q.Received && q.IsVideo()
	lengthsAreKnown := q.Length > 0 && c.Length > 0
	switch {
	case q.looksBlank():
		return Zeros
	case !c.HasSource || (c.Path != "" && c.Path != q.Path):
		return OtherPath
	case q.Size <= c.Size && q.hasDateOf(c):
		return SameDate
	case c.Sorted:
		return Sorted
	case !c.isIdentified():
		return Unidentified
	case lengthsCount && lengthsAreKnown && !areClose(q.Length, c.Length):
		return OtherLength
	case 2*q.Size < c.Size:
		return Smaller
	case c.Missing:
		return LastCopy
	case q.IsOtherLogin(c) || c.SentByOther:
		return OtherLogin
	case lengthsCount && !lengthsAreKnown:
		return UnknownLength
	case q.NoTrash:
		return NoTrash
	}
	return ""
}

// isIdentified reports whether the name of a candidate says what it is, so that a later file with this name is the same thing.
func (c Candidate) isIdentified() bool {
	folders, name := cutName(c.Source)
	switch kind, _ := teleplay.KindByName(name); kind {
	case teleplay.Video:
		return c.Role != teleplay.RoleClip && works.IdentifiesVideo(folders, name)
	case teleplay.Image:
		return works.IsSurelyArtwork(name, c.Role)
	}
	return describesWork(name)
}

// areClose reports whether two lengths in seconds may be those of one cut. Releases differ by their logos and credits, and
// Telegram rounds to seconds.
func areClose(a, b float64) bool { return math.Abs(a-b) <= max(0.02*min(a, b), 0.5) }

// IsVideo reports whether the name of the file is that of a video.
func (f File) IsVideo() bool {
	kind, _ := teleplay.KindByName(f.Source)
	return kind == teleplay.Video
}

// IsOtherLogin reports whether the candidate came from another login than the file. An unknown login is the same one.
func (f File) IsOtherLogin(c Candidate) bool {
	return f.Login != 0 && c.Login != 0 && f.Login != c.Login
}

func (f File) looksBlank() bool { return f.MostlyZeros || f.Fingerprint == fingerprint.OfZeros(f.Size) }

func (f File) hasDateOf(c Candidate) bool { return f.Modified != 0 && f.Modified == c.Modified }

func cutName(source string) (folders []string, name string) {
	names := strings.Split(source, "/")
	return names[:len(names)-1], names[len(names)-1]
}
