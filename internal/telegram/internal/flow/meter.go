package flow

import (
	"io"
	"sync"
	"time"
)

// Meter counts the bytes of large frames as the lanes read them. A response can take seconds, so its end alone says too
// little about the line. The zero value is ready.
type Meter struct {
	mu        sync.Mutex
	delivered int64
	lastAt    time.Time
}

// Delivered returns how many bytes have arrived on all lanes, and when the last ones did.
func (m *Meter) Delivered() (int64, time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.delivered, m.lastAt
}

// Frame says how a frame has arrived.
type Frame struct {
	Size         int
	Began, Ended time.Time
	Previous     time.Time     // when the bytes before it arrived on its lane
	Silence      time.Duration // how long before Began nothing had arrived on any lane
	Beside       int           // bytes that have arrived on other lanes meanwhile
}

// LaneMeter is the part of a Meter for one lane. The Meter's lock guards it.
type LaneMeter struct {
	Line    *Meter
	partial int // bytes of the frame that is arriving
	lastAt  time.Time
	whole   Frame // the last frame, until Take returns it
}

// Read fills b with a frame whose length has just arrived.
func (l *LaneMeter) Read(r io.Reader, b []byte) (err error) {
	m, f := l.Line, Frame{Size: len(b), Began: time.Now()}
	m.mu.Lock()
	defer m.mu.Unlock()
	f.Previous, f.Silence = l.lastAt, f.Began.Sub(m.lastAt)
	before := m.delivered
	for l.partial < len(b) && err == nil {
		m.mu.Unlock()
		var n int
		n, err = r.Read(b[l.partial:])
		m.mu.Lock()
		if n > 0 {
			l.partial, l.lastAt = l.partial+n, time.Now()
			m.delivered, m.lastAt = m.delivered+int64(n), l.lastAt
		}
	}
	if l.partial == len(b) {
		f.Ended, f.Beside = l.lastAt, int(m.delivered-before)-f.Size
		l.whole, err = f, nil
	}
	l.partial = 0
	return err
}

// Arrived returns how many bytes of unfinished responses the lane has read, and when it last read any.
func (l *LaneMeter) Arrived() (int, time.Time) {
	l.Line.mu.Lock()
	defer l.Line.mu.Unlock()
	return l.partial + l.whole.Size, l.lastAt
}

// Take returns the frame of a response that has just been decoded. Its Size is 0 if the frame was too small to be
// counted, or has been taken for another response.
func (l *LaneMeter) Take() (f Frame) {
	l.Line.mu.Lock()
	defer l.Line.mu.Unlock()
	f, l.whole = l.whole, Frame{}
	return f
}
