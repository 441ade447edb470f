package fake

import (
	"fmt"
)

// filter selects connections, sessions, auth keys or RPC calls for a request of the control API.
// Only those match that have the values of all fields that are set. Without any field, all match.
type filter struct {
	Account    *int64  `json:"account,omitempty"`
	DC         *int    `json:"dc,omitempty"`
	Key        *string `json:"auth_key_id,omitempty"`
	Session    *string `json:"session_id,omitempty"`
	Connection *int64  `json:"connection,omitempty"`
}

// hexID returns the id of an auth key or session as 16 hex digits.
func hexID(id int64) string { return fmt.Sprintf("%016x", uint64(id)) }

// matches reports whether a field of a filter is not set or has the value v.
func matches[T comparable](want *T, v T) bool { return want == nil || *want == v }

// matchesKey reports whether the filter matches an auth key. It ignores the fields session
// and connection, which a key does not have.
func (f filter) matchesKey(k *authKey) bool {
	return matches(f.Account, k.account()) && matches(f.DC, k.dc) && matches(f.Key, hexID(k.key.IntID()))
}

// needsSession reports whether the filter has a field that only a session on an open connection can
// match: session or connection.
func (f filter) needsSession() bool { return f.Session != nil || f.Connection != nil }

func (f filter) matchesSession(s *mtprotoSession, c *conn) bool {
	return f.matchesKey(s.key) && matches(f.Session, hexID(s.id)) && matches(f.Connection, c.id)
}

// matchesUnused reports whether the filter matches a connection even if the connection has no
// session yet. That is impossible if the filter names an account, an auth key or a session.
func (f filter) matchesUnused(c *conn) bool {
	return f.Account == nil && f.Key == nil && f.Session == nil && matches(f.DC, c.dc) && matches(f.Connection, c.id)
}

// matchingConns returns the open connections that match the filter.
func (s *Server) matchingConns(f filter) map[*conn]bool {
	matched := map[*conn]bool{}
	for _, e := range s.sessionLog.opened() {
		if f.matchesSession(e.session, e.conn) && !e.conn.isClosed() {
			matched[e.conn] = true
		}
	}
	for _, c := range s.openConns() {
		if f.matchesUnused(c) {
			matched[c] = true
		}
	}
	return matched
}

// matchingKeys returns the auth keys that match the filter. If the filter names a session or
// connection, these are the keys with a matching session on an open connection.
func (s *Server) matchingKeys(f filter) map[*authKey]bool {
	matched := map[*authKey]bool{}
	if f.needsSession() {
		for _, e := range s.sessionLog.opened() {
			if f.matchesSession(e.session, e.conn) {
				matched[e.session.key] = true
			}
		}
		return matched
	}
	for _, k := range s.keyring.all() {
		if f.matchesKey(k) {
			matched[k] = true
		}
	}
	return matched
}

// matchesCall reports whether the filter matches an RPC call. account is the bot for which the call
// counts; for a login that is the bot of the token.
func (f filter) matchesCall(k *call, account int64) bool {
	c := k.conn
	isOnConnection := matches(f.DC, c.dc) && matches(f.Connection, c.id)
	return matches(f.Account, account) && isOnConnection &&
		(f.Key == nil || *f.Key == hexID(k.key.key.IntID())) && (f.Session == nil || *f.Session == hexID(k.session))
}
