package transfer

import (
	"errors"
	"net/http"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/uploader/client"
)

const (
	part = teleplay.UploadPartSize
	// safePiece is the size of the first pieces, and passes each node and proxy. piecesAtOnce of them are more than a
	// line of 200 Mbit/s carries in 200 ms, and need 100 s at 0.5 Mbit/s.
	safePiece    = 1 << 20
	largestPiece = 8 << 20
	// pieceTime is how long a piece should take.
	pieceTime = 4 * time.Second
)

// line measures the speed of the way to Telegram, and chooses the size of the next piece.
type line struct {
	mu       sync.Mutex
	size     int64 // of the next piece
	ceiling  int64 // for size
	accepted int64 // size of the largest piece that has arrived
	total    int64 // bytes that have arrived

	// The speed is bytes / seconds. Both are sums over the recent pieces.
	bytes, seconds float64
	exact          bool      // true = the sums have no piece that may have waited for a post
	progressed     time.Time // when the last piece has arrived
}

func newLine() *line { return &line{size: safePiece, ceiling: largestPiece} }

// flight is a piece on its way.
type flight struct {
	size  int64
	last  bool // true = it ends its file
	began time.Time
	total int64 // of the line when it began
}

// next returns the next piece of a range in a file with this size.
func (l *line) next(r client.Range, fileSize int64) flight {
	l.mu.Lock()
	defer l.mu.Unlock()
	size := min(l.size, r.End-r.Start)
	return flight{size, r.Start+size == fileSize, time.Now(), l.total}
}

// arrived counts a piece that Telegram has. Sizes at most double, so that the pieces end at different times
// and the line is never empty.
func (l *line) arrived(f flight) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.progressed = time.Now()
	l.total, l.accepted = l.total+f.size, max(l.accepted, f.size)
	took := max(time.Since(f.began), time.Millisecond).Seconds()
	if f.last && l.exact {
		return
	} else if !f.last && !l.exact {
		l.bytes, l.seconds, l.exact = 0, 0, true
	}
	const keep = 0.9
	l.bytes, l.seconds = keep*l.bytes+float64(l.total-f.total), keep*l.seconds+took
	if !f.last {
		fitting := int64(float64(f.size) * pieceTime.Seconds() / took)
		l.size = max(part, min(fitting, 2*l.size, l.ceiling)/part*part)
	}
}

// failed makes the pieces smaller after an error, and reports whether a smaller piece can be sent at once.
func (l *line) failed(f flight, err error) (again bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	_, broken := errors.AsType[*client.NetworkError](err)
	switch {
	case client.HasStatus(err, http.StatusRequestEntityTooLarge) && f.size > part:
		l.ceiling, again = min(l.ceiling, safePiece), true
		if f.size <= safePiece {
			l.ceiling = part
		}
	case broken && f.size > max(l.accepted, safePiece):
		// A server that refuses a piece for its size may close the connection before the client reads the answer.
		l.ceiling = min(l.ceiling, max(l.accepted, safePiece))
	case client.IsOutage(err):
		l.size = max(part, l.size/2/part*part)
	}
	l.size = min(l.size, l.ceiling)
	return again
}

// speed returns the bytes per second, or 0 if no piece has arrived yet.
func (l *line) speed() float64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.seconds == 0 {
		return 0
	}
	return l.bytes / l.seconds
}

// worksSince reports whether a piece has arrived after t.
func (l *line) worksSince(t time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.progressed.After(t)
}
