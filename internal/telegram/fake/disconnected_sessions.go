package fake

import (
	"slices"
	"sync"
)

// disconnectedBytes limits the total size of the responses that the server stores for sessions
// without a connection, for all auth keys together. Without this limit, clients that open a new
// session for each connection would fill the memory, because the server remembers their old
// sessions. The sessions that were disconnected last keep their responses.
const disconnectedBytes = 32 << 20

// disconnectedSessions is the list of the sessions that have no connection now and for which the
// server stores responses. The session that was disconnected last, or got a new response last, is
// at its end.
type disconnectedSessions struct {
	mu   sync.Mutex
	list []*mtprotoSession
}

// add adds a session that has lost its connection, or that has a new response and no connection. If
// the stored responses of all listed sessions are larger than disconnectedBytes, the sessions that
// were disconnected first lose theirs. The caller must not hold a session's mu.
func (g *disconnectedSessions) add(s *mtprotoSession) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.list = slices.DeleteFunc(g.list, func(o *mtprotoSession) bool { return o == s || o.bytesWithoutConn() == 0 })
	g.list = append(g.list, s)
	left := disconnectedBytes
	for _, s := range slices.Backward(g.list) {
		if left -= s.bytesWithoutConn(); left < 0 {
			s.releaseWithoutConn()
		}
	}
}

// bytesWithoutConn returns how many bytes the session adds to the total that disconnectedBytes
// limits: the size of its stored responses, or 0 if it has a connection.
func (s *mtprotoSession) bytesWithoutConn() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.conn != nil {
		return 0
	}
	return s.unackedBytes
}

// releaseWithoutConn deletes the session's stored responses if the session has no connection.
func (s *mtprotoSession) releaseWithoutConn() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.conn == nil {
		s.releaseAll()
	}
}

// releaseAll deletes the responses that the session has stored to send them again. The caller must
// hold s.mu.
func (s *mtprotoSession) releaseAll() {
	for _, q := range s.unacked {
		s.discardResponse(q)
	}
	s.unacked = nil
}
