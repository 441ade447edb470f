package fake

import (
	"net"
)

const errDuplicated = "AUTH_KEY_DUPLICATED"

// duplicateKeys ends the auth keys that match the filter, as Telegram does when a key is used from
// two IP addresses. It returns how many keys it has ended.
func (s *Server) duplicateKeys(f filter) int {
	n := 0
	for k := range s.matchingKeys(f) {
		if s.endDuplicatedKey(k) {
			n++
		}
	}
	return n
}

// endDuplicatedKey ends an auth key for good. Open connections that have used the key get
// AUTH_KEY_DUPLICATED at their next RPC call and are closed. Other connections with the key get the
// transport error −404. The result is false if the key had ended before.
func (s *Server) endDuplicatedKey(k *authKey) bool {
	account := k.account()
	k.revokeLogin(errDuplicated)
	if !s.keyring.drop(k) {
		return false
	}
	s.stats.add(account, func(c *counter) { c.keysDuplicated.Add(1) })
	return true
}

// endedKey returns the auth key with this id if the connection has used it and it has ended with
// AUTH_KEY_DUPLICATED. Otherwise it returns nil.
func (c *conn) endedKey(id [8]byte) *authKey {
	for s := range c.sessions {
		if s.key.key.ID == id && s.key.revokedWith() == errDuplicated {
			return s.key
		}
	}
	return nil
}

// usedFromAnotherIP reports whether the auth key has a session on an open connection that comes
// from another IP address than remote, the host:port of a client. Connections to media_only
// addresses do not count.
func (k *authKey) usedFromAnotherIP(remote string) bool {
	ip, _, _ := net.SplitHostPort(remote)
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, s := range k.sessions {
		s.mu.Lock()
		c := s.conn
		s.mu.Unlock()
		if c == nil || c.mediaOnly || c.isClosed() {
			continue
		}
		if other, _, _ := net.SplitHostPort(c.remote); other != ip {
			return true
		}
	}
	return false
}
