package library

import (
	"math"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/recent"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// looks counts for how long each login has played a watched file. The catalog knows only positions, so it would take a look
// that begins with a seek for a second viewing. The zero value is ready.
type looks struct {
	mu      sync.Mutex
	byLogin recent.Map[lookKey, look]
}

type lookKey struct{ session, watcher int32 }

type look struct {
	file             int32
	position, played float64 // in seconds
	at               time.Time
}

// lookMargin is how many seconds count as the beginning and as the very end of a file.
const lookMargin = 5

// open notes that a player is open at a position of a file with the progress p.
func (l *looks) open(key lookKey, p teleplay.Progress, position float64, now time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	k, atStart := l.byLogin.Get(key), position < lookMargin
	continues := k.file == p.File && k.played < works.ShortLook
	switch {
	case continues && position == k.position: // the player pauses
		k.at = now
		l.byLogin.Put(key, k)
	case !p.Completed || p.Start > 0:
	case !atStart && continues && now.Sub(k.at).Seconds() < works.ShortLook: // the next report counts what was played
	case !atStart && math.Abs(position-p.Position) < lookMargin: // the viewing that set the mark pauses in the credits
	default:
		l.byLogin.Put(key, look{file: p.File, position: position, at: now})
	}
}

// isShort adds a report to the login's look, and reports whether that has lasted less than works.ShortLook.
func (l *looks) isShort(key lookKey, file int32, u teleplay.ProgressUpdate, now time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	k := l.byLogin.Get(key)
	if k.file != file {
		return false
	}
	k.played += max(0, min(u.Position-k.position, now.Sub(k.at).Seconds()))
	k.position, k.at = u.Position, now
	l.byLogin.Put(key, k)
	return k.played < works.ShortLook
}

// reachesEnd reports whether a player has played to the very end of a file with the progress p.
func reachesEnd(u teleplay.ProgressUpdate, p teleplay.Progress) bool {
	return (u.Completed != nil && *u.Completed) || (p.Duration > 0 && u.Position > p.Duration-lookMargin)
}
