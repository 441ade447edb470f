package fake

import (
	"io"
	"math/rand/v2"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// maxUpstream is how many bytes of one connection may be on their simulated way to the server. If
// there are more, the server stops reading from the socket. At an RTT of 100 ms this slows down
// only clients that send more than 80 MB/s.
const maxUpstream = 4 << 20

// upstream reads the bytes that a client sends, and delays them as the connection's simulated
// network says. Until the network has a delay for the first time, upstream reads directly from the
// socket. Only one goroutine may call Read.
type upstream struct {
	c      *conn
	raw    io.Reader
	opened time.Time
	last   time.Time // when the latest bytes arrive at the server after their delay
	rand   *rand.Rand
	uplink sendSchedule
	// delayed is true once the simulated network delays bytes. From then on, fetch reads the socket
	// in its own goroutine until the connection ends.
	delayed bool

	mu            sync.Mutex
	inFlight      []arrival
	inFlightBytes int
	news          chan struct{}
	room          chan struct{}
}

// arrival is data from the client, or the error with which reading the socket ended. Read may
// return it from the time at on.
type arrival struct {
	b   []byte
	err error
	at  time.Time
}

func newUpstream(c *conn, raw io.Reader) *upstream {
	return &upstream{
		c: c, raw: raw, opened: time.Now(), rand: c.newRand(0),
		news: make(chan struct{}, 1), room: make(chan struct{}, 1),
	}
}

func (u *upstream) Read(b []byte) (int, error) {
	if !u.delayed {
		if !u.delays() {
			n, err := u.raw.Read(b)
			if !u.c.waitWhileStalled() {
				return 0, net.ErrClosed
			}
			if !u.delays() {
				return n, err
			}
			u.send(b[:n], err) // the control API has set a network delay while Read waited for the socket, so these bytes are delayed, too
		}
		u.delayed = true
		u.c.server.wg.Go(u.fetch)
	}
	n, err := u.readArrived(b)
	if !u.c.waitWhileStalled() { // bytes that were on their way when the connection was stalled arrive after the stall
		return 0, net.ErrClosed
	}
	return n, err
}

// delays reports whether the simulated network delays the bytes of the connection.
func (u *upstream) delays() bool {
	s := u.c.shape()
	return s.RTT != 0 || s.Jitter != 0 || s.Uplink != 0
}

// send puts bytes that were read from the socket on their simulated way to the server. They start
// one RTT after the connection was opened at the earliest, because the simulated TCP handshake
// takes that long. On a limited uplink, send returns when all bytes are in its queue.
func (u *upstream) send(b []byte, err error) {
	s := u.c.shape()
	at := teleplay.Later(time.Now(), u.opened.Add(s.RTT))
	line := Shape{RTT: s.RTT, SlowStart: s.SlowStart, Rate: s.Uplink, AccountRate: s.Uplink}
	for s.Uplink != 0 && len(b) > 0 {
		next := u.uplink.next(line, at)
		queued := next
		if next.Equal(u.uplink.lastSent) { // other bytes must not reserve the uplink early, because it would be idle until then
			queued = next.Add(-s.queue(s.ForeignUp))
		}
		if !u.waitUntil(queued) {
			return
		}
		u.c.server.network.uplink.addForeign(time.Now(), s.ForeignUp)
		var n int
		n, at = u.uplink.reserve(line, len(b), next, time.Now(), &u.c.server.network.uplink)
		u.deliver(s, b[:n], nil, at)
		b = b[n:]
	}
	if len(b) > 0 || err != nil {
		u.deliver(s, b, err, at)
	}
}

// waitUntil returns false if the connection is closed before the time t.
func (u *upstream) waitUntil(t time.Time) bool {
	if d := time.Until(t); d > 0 {
		timer := time.NewTimer(d)
		defer timer.Stop()
		select {
		case <-timer.C:
		case <-u.c.done:
			return false
		}
	}
	return true
}

// deliver lets bytes that leave the client at the time at arrive after the network's delay.
func (u *upstream) deliver(s Shape, b []byte, err error, at time.Time) {
	at = at.Add(s.RTT/2 + jitter(u.rand, s.Jitter))
	at = teleplay.Later(at, u.last)
	u.last = at
	u.mu.Lock()
	u.inFlight = append(u.inFlight, arrival{slices.Clone(b), err, at})
	u.inFlightBytes += len(b)
	u.mu.Unlock()
	sleep.Wake(u.news)
}

// fetch reads what the client sends from the socket, until reading fails or the connection is
// closed.
func (u *upstream) fetch() {
	b := make([]byte, 64<<10)
	for {
		u.mu.Lock()
		full := u.inFlightBytes > maxUpstream
		u.mu.Unlock()
		if full {
			select {
			case <-u.room:
				continue
			case <-u.c.done:
				return
			}
		}
		n, err := u.raw.Read(b)
		if !u.c.waitWhileStalled() {
			return
		}
		u.send(b[:n], err)
		if err != nil {
			return
		}
	}
}

// readArrived waits until bytes from the client have passed the simulated network, and copies them
// to b.
func (u *upstream) readArrived(b []byte) (int, error) {
	for {
		u.mu.Lock()
		var wait <-chan time.Time
		if len(u.inFlight) > 0 {
			first := &u.inFlight[0]
			d := time.Until(first.at)
			if d <= 0 {
				n := copy(b, first.b)
				first.b = first.b[n:]
				u.inFlightBytes -= n
				var err error
				if len(first.b) == 0 {
					err = first.err
					u.inFlight[0] = arrival{}
					u.inFlight = u.inFlight[1:]
				}
				u.mu.Unlock()
				sleep.Wake(u.room)
				if n > 0 || err != nil {
					return n, err
				}
				continue
			}
			wait = time.After(d)
		}
		u.mu.Unlock()
		select {
		case <-wait:
		case <-u.news:
		case <-u.c.done:
			return 0, net.ErrClosed
		}
	}
}

// jitter returns a random duration of at least 0 and less than most, or 0 if most is 0.
func jitter(random *rand.Rand, most time.Duration) time.Duration {
	if most <= 0 {
		return 0
	}
	return time.Duration(random.Int64N(int64(most)))
}
