package node

import (
	"io"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// writeTime is how many seconds of playing time one Write to a slow client may contain, but always
	// at least minWrite bytes. So a player that takes bytes only as fast as it plays finishes a
	// Write within pauseTimeout and does not count as paused.
	writeTime = 5
	// minWrite is the smallest limit in bytes for one Write to a client, whatever the bitrate of
	// the file is; smaller Writes are inefficient.
	minWrite = 64 << 10
	// After a Write that took less than fastWrite, the next one may be writeGrowth times as large.
	// A larger step would trust the first Write, which only fills the system's buffers.
	fastWrite, writeGrowth = time.Second, 4
)

// bitrateWriteSize returns how many bytes of a file contain writeTime seconds of playing time, from
// minWrite to a whole chunk. It returns a whole chunk if the duration of the file is unknown.
func bitrateWriteSize(f teleplay.File) int {
	if !(f.Duration > 0) {
		return teleplay.ChunkSize
	}
	return int(max(minWrite, min(float64(f.Size)/f.Duration*writeTime, teleplay.ChunkSize)))
}

// writeLimit says how many bytes one Write may send to a client. It begins with bitrateWriteSize, and grows to a
// chunk while the client takes each Write at once. After one slow Write it stays small.
// It grows only for a Pauser: with another writer, only the time of a Write shows that the client has paused.
type writeLimit struct {
	size, least int
	mayGrow     bool
}

func newWriteLimit(f teleplay.File, w io.Writer) writeLimit {
	size := bitrateWriteSize(f)
	_, reportsPauses := w.(Pauser)
	return writeLimit{size: size, least: size, mayGrow: reportsPauses}
}

// timeout returns how long the next Write may take until the client counts as paused. A larger Write
// gets more time, because a player takes bytes only as fast as it plays when its buffer has become full.
func (l *writeLimit) timeout() time.Duration {
	return pauseTimeout * time.Duration(l.size) / time.Duration(l.least)
}

// update adapts the limit after a Write of n bytes.
func (l *writeLimit) update(n int, took time.Duration) {
	if took >= fastWrite {
		l.size, l.mayGrow = l.least, false
	} else if n == l.size && l.mayGrow {
		l.size = min(writeGrowth*l.size, teleplay.ChunkSize)
	}
}
