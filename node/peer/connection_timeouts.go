package peer

import (
	"net"
	"sync"
	"time"
)

const (
	// A new connection to another node must be open within urgentDialTimeout if a player waits for
	// a chunk or needs it next and could also get it elsewhere, and otherwise within dialTimeout.
	// The TLS handshake has a time limit of the same length.
	urgentDialTimeout, dialTimeout = 250 * time.Millisecond, time.Second
	// farDialTimeout replaces both for a node at another site. A full home uplink delays each packet by up to seconds.
	farDialTimeout = 5 * time.Second
	// During a response with chunks, another node must send something at least every frameTimeout:
	// a node that has no data to send sends heartbeats. Each write to another node
	// must also end within frameTimeout.
	frameTimeout = 5 * time.Second
	// callTimeout is how long another node may send no byte of its response to a call. Such a
	// response has no heartbeats. callTimeout also limits how long a node works on a call.
	callTimeout = 30 * time.Second
	// forwardTimeout is the same for a forwarded client request. It is longer than the leader may hold one for Telegram.
	forwardTimeout = 45 * time.Second
	// streamTimeout replaces frameTimeout and forwardTimeout for a request with a streamed body, because the other
	// node takes an upload only as fast as Telegram does.
	streamTimeout = 10 * time.Minute
)

// requestTimeout limits each request for chunks between nodes. The chunks may wait minutes for their turn on a slow line,
// and the other node reports a download that fails. The header Tp-Deadline can set a shorter limit.
const requestTimeout = 10 * time.Minute

// deadlineConn is a connection between two nodes that sets a new deadline for each write, and
// also for each read if readTimeout is set.
// It wraps the TCP connection and not the TLS connection, so that each TLS record has its own
// deadline. A slow node then has enough time to receive a large response.
type deadlineConn struct {
	net.Conn
	readTimeout time.Duration // time limit for each Read; 0 = the caller of Read sets the deadlines
	slowWrites  bool          // true = each Write has streamTimeout
	onClose     func()        // called when the connection is closed; may be nil
	once        sync.Once
	err         error
}

// NetConn returns the TCP connection, so that a handler can find out whether the other node has
// closed it.
func (c *deadlineConn) NetConn() net.Conn { return c.Conn }

func (c *deadlineConn) Read(p []byte) (int, error) {
	if c.readTimeout > 0 {
		if err := c.SetReadDeadline(time.Now().Add(c.readTimeout)); err != nil {
			return 0, err
		}
	}
	return c.Conn.Read(p)
}

// Write is called for each TLS record of at most 16 KiB, so each record gets a new deadline.
func (c *deadlineConn) Write(p []byte) (int, error) {
	timeout := frameTimeout
	if c.slowWrites {
		timeout = streamTimeout
	}
	if err := c.SetWriteDeadline(time.Now().Add(timeout)); err != nil {
		return 0, err
	}
	return c.Conn.Write(p)
}

func (c *deadlineConn) Close() error {
	c.once.Do(func() {
		c.err = c.Conn.Close()
		if c.onClose != nil {
			c.onClose()
		}
	})
	return c.err
}
