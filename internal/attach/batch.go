package attach

import (
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/works"
)

// Followed is a channel with all that is needed to continue reading it. Its Files are not counted.
type Followed struct {
	Channel
	Person     int64  // the Telegram id of User
	Allowed    bool   // true = the person may still use the library, and add to the channel's folder
	Abandoned  bool   // true = the person may no longer use the library, so another one can attach the channel
	FolderName string // when the newest scan was asked for
	Detached   bool   // true = its files must be removed
	Refusal    State  // NoAccess, Protected or ""
	LossTold   bool   // true = the person has got the alarm about NoAccess
	PTS        int32  // the library has the changes up to this one; 0 = the newest scan has not stored it yet
	Outdated   int32  // the stored posts up to this id were read with older rules

	// Scans have numbers. Scan is the newest that was asked for, CheckedScan the newest before which Refusal was
	// determined, and EndedScan the newest that has ended, at the time ScannedAt.
	Scan, CheckedScan, EndedScan int32
	ScannedAt                    time.Time
}

// IsScanning reports whether a scan has been asked for and has not ended.
func (f Followed) IsScanning() bool { return f.EndedScan < f.Scan }

// IsScanOld reports whether the last scan ended at least a week ago.
func (f Followed) IsScanOld() bool {
	return f.EndedScan > 0 && time.Since(f.ScannedAt).Abs() >= 7*24*time.Hour
}

// IsCrawling reports whether the weekly scan runs, for which nobody waits. Asking for another scan ends that.
func (f Followed) IsCrawling() bool { return f.IsScanOld() && f.Scan == f.EndedScan+1 }

// Span is the message ids from First to Last.
type Span struct{ First, Last int32 }

// Post is a post together with what it means.
type Post struct {
	teleplay.Update
	File    *teleplay.Upload // it has no owner, folder or key yet; nil = the post has no file for the library
	Details works.PostDetails
}

// Batch is what one answer of Telegram changes in the library. The catalog stores it in one transaction.
type Batch struct {
	Posts      []Post  // in the order of their ids
	Neighbours []Post  // unchanged posts whose files may read differently now
	Deleted    []int32 // ids that have no post
	PTS        int32   // the new Followed.PTS
	Rescan     bool
	// Reread has the ids of the Neighbours if they are Followed.Outdated. Their files keep their names.
	Reread Span

	// A batch of a scan has the scan's number and its new position. They are ignored if another scan has been asked for.
	Scan, Scanned, ScanEnd int32
	Summary                func(*texts.Language, Channel) teleplay.Outgoing // writes the message that follows the first scan; nil = none
}
