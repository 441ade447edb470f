package fake

import (
	"context"
	"net"
	"time"
)

// This file has the functions that close or stall connections. A stalled connection stays open, but
// no bytes flow.

// close ends the connection. Frames that are still queued are not sent. by says who has ended the
// connection, as GET /sessions shows it: client, server, fault or duplicate.
func (c *conn) close(by string) {
	c.finish(by, func(raw net.Conn) {
		if c.stalled() {
			_ = raw.SetDeadline(time.Unix(1, 0)) // a deadline in the past ends the waiting reads and writes; the socket itself is closed after the stall
			return
		}
		_ = raw.Close()
	})
}

// reset ends the connection by a reset, which the client notices at once, even if the connection is
// stalled. by says who has ended the connection, as GET /sessions shows it.
func (c *conn) reset(by string) { c.finish(by, abort) }

// stall blocks the connection for the duration d: no bytes flow, and neither side notices if the
// other one closes the connection. The client can still read what its socket has received before.
func (c *conn) stall(d time.Duration) { c.gates[0].shut(d) }

// finish marks the connection as closed and passes its socket to the given function. If the
// connection is closed already, finish does nothing.
func (c *conn) finish(by string, closeSocket func(raw net.Conn)) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return
	}
	c.closed, c.closedBy = true, by
	if c.disconnectTimer != nil {
		c.disconnectTimer.Stop()
	}
	close(c.done)
	c.capacityChanged.Broadcast()
	closeSocket(c.raw)
}

// stalled reports whether the connection or its whole DC is stalled, so that no bytes flow.
func (c *conn) stalled() bool {
	for _, g := range c.gates {
		if d, _ := g.remaining(); d > 0 {
			return true
		}
	}
	return false
}

// closeSocket closes the socket of a connection that has ended. If the connection is stalled,
// closeSocket first waits until the stall is over or ctx ends, because the client must not notice
// the end of the connection during the stall.
func (c *conn) closeSocket(ctx context.Context) {
	waitForGates(ctx.Done(), c.gates[:]...)
	_ = c.raw.Close()
}

// waitWhileStalled waits while the connection is stalled. It returns false if the connection is
// closed during this time.
func (c *conn) waitWhileStalled() bool { return waitForGates(c.done, c.gates[:]...) }

// resetConnections resets the connections that match the filter and returns their number. It waits
// until the statistics no longer count them as open.
func (s *Server) resetConnections(f filter) int {
	matched := s.matchingConns(f)
	for c := range matched {
		c.reset("fault")
	}
	for c := range matched {
		<-c.uncounted
	}
	return len(matched)
}

// stallConnections stalls the connections that match the filter for the duration d, so that no
// bytes flow, and returns their number.
func (s *Server) stallConnections(f filter, d time.Duration) int {
	matched := s.matchingConns(f)
	for c := range matched {
		c.stall(d)
	}
	return len(matched)
}

func (c *conn) isClosed() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.closed
}

// disconnectAfter closes the connection after the duration d, unless disconnectAfter is called
// again before that time. Clients ask for this with ping_delay_disconnect.
func (c *conn) disconnectAfter(d time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return
	}
	if c.disconnectTimer == nil {
		c.disconnectTimer = time.AfterFunc(d, func() { c.close("server") })
		return
	}
	c.disconnectTimer.Reset(d)
}

// cleanUp closes the connection, detaches its sessions, and no longer counts it as open in the
// statistics. The goroutine that reads from the connection calls cleanUp at its end.
func (c *conn) cleanUp() {
	c.close("client")
	for s, e := range c.sessions {
		s.detach(c)
		c.server.sessionLog.closed(e, c.server.clock.trueTime(), c.closedBy)
	}
	c.server.stats.connClosed(c)
	close(c.uncounted)
}
