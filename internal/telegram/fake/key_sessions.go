package fake

import (
	"maps"
	"slices"
	"time"

	"github.com/gotd/td/proto"
)

const (
	// sessionLife is how long an auth key remembers a session after the session's connection has
	// ended. The server may remove the session later than that if the key has few sessions, and
	// earlier if more than idleSessions sessions of the key have no connection.
	sessionLife = time.Hour
	// idleSessions is how many sessions without a connection an auth key keeps at most when it
	// removes old ones: those that disconnected last.
	idleSessions = 1000
	// minSweep is how many sessions an auth key must have at least before the server removes old
	// ones. The same number applies to the stored msg_ids of removed sessions.
	minSweep = 64
)

// session returns the auth key's session with the given id, or a new session. The key remembers a
// new session only after a call of adopt, so a rejected message leaves nothing behind.
func (k *authKey) session(id int64, server *Server) *mtprotoSession {
	k.mu.Lock()
	defer k.mu.Unlock()
	if s := k.sessions[id]; s != nil {
		return s
	}
	return &mtprotoSession{id: id, key: k, server: server, disconnectedAt: server.opt.Now(), queries: map[int64]*rpc{}}
}

// adopt makes the auth key remember a new session and returns it. If another connection has added a
// session with the same id meanwhile, adopt returns that session.
func (k *authKey) adopt(s *mtprotoSession, now time.Time) *mtprotoSession {
	k.mu.Lock()
	defer k.mu.Unlock()
	if known := k.sessions[s.id]; known != nil {
		return known
	}
	k.removeOldSessions(now)
	if last, ok := k.lastMsgIDs[s.id]; ok {
		s.mu.Lock()
		s.history.forgottenUpTo = max(s.history.forgottenUpTo, last)
		s.mu.Unlock()
		delete(k.lastMsgIDs, s.id)
	}
	k.sessions[s.id] = s
	return s
}

// forget removes the auth key's session with the given id. It returns false if there is none.
func (k *authKey) forget(id int64, now time.Time) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	s, ok := k.sessions[id]
	if ok {
		k.removeSession(s, now)
	}
	return ok
}

// forgetSessions removes the sessions on open connections that match the filter, as real servers
// sometimes lose sessions, and returns their number. The connections stay open. The client's next
// message begins a new session: the client gets new_session_created, but not the updates that it
// has missed.
func (s *Server) forgetSessions(f filter) int {
	n := 0
	for _, e := range s.sessionLog.opened() {
		if f.matchesSession(e.session, e.conn) && e.session.key.forget(e.session.id, s.opt.Now()) {
			n++
		}
	}
	return n
}

// removeSession removes a session of the auth key. It keeps the session's highest msg_id for at
// least as long as the server would accept this msg_id. So no message can run again in a new
// session with the same id. The caller must hold k.mu.
func (k *authKey) removeSession(s *mtprotoSession, now time.Time) {
	delete(k.sessions, s.id)
	s.mu.Lock()
	last := s.history.last()
	s.releaseAll()
	s.mu.Unlock()
	if len(k.lastMsgIDs) >= k.lastMsgIDsLimit {
		maps.DeleteFunc(k.lastMsgIDs, func(_, last int64) bool { return now.Sub(proto.MessageID(last).Time()) > messageLife })
		k.lastMsgIDsLimit = max(minSweep, 2*len(k.lastMsgIDs))
	}
	if k.lastMsgIDs == nil {
		k.lastMsgIDs = map[int64]int64{}
	}
	k.lastMsgIDs[s.id] = last
}

// removeOldSessions removes the auth key's sessions that have had no connection for longer than
// sessionLife, and all but the latest idleSessions without a connection. It does so only when the
// number of sessions has doubled, which keeps the cost per new session constant. The caller must
// hold k.mu.
func (k *authKey) removeOldSessions(now time.Time) {
	if len(k.sessions) < max(minSweep, k.nextCleanup) {
		return
	}
	type idle struct {
		s    *mtprotoSession
		left time.Time
	}
	var list []idle
	for _, s := range k.sessions {
		s.mu.Lock()
		if s.conn == nil {
			list = append(list, idle{s, s.disconnectedAt})
		}
		s.mu.Unlock()
	}
	slices.SortFunc(list, func(a, b idle) int { return b.left.Compare(a.left) })
	for i, e := range list {
		if i >= idleSessions || now.Sub(e.left) > sessionLife {
			k.removeSession(e.s, now)
		}
	}
	k.nextCleanup = 2 * len(k.sessions)
}
