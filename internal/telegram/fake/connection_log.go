package fake

import (
	"cmp"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/slicesx"
)

// sessionsKept is how many entries of closed connections the log of GET /sessions keeps at least.
const sessionsKept = 10_000

// sessionEntry counts the calls and the bytes of one session on one open connection.
type sessionEntry struct {
	session        *mtprotoSession
	conn           *conn
	opened         time.Time
	calls, copies  atomic.Int64
	sent, received atomic.Int64
}

// sessionView is one entry in the response to GET /sessions.
type sessionView struct {
	Session       string    `json:"session_id"`
	Key           string    `json:"auth_key_id"`
	Account       int64     `json:"account"`
	DC            int       `json:"dc"`
	Remote        string    `json:"remote"`
	Connection    int64     `json:"connection"`
	Obfuscated    bool      `json:"obfuscated"`
	Updates       bool      `json:"updates"`
	Opened        jsonTime  `json:"opened"`
	Closed        *jsonTime `json:"closed,omitempty"`
	ClosedBy      string    `json:"closed_by,omitempty"`
	Calls         int64     `json:"calls"`
	Copies        int64     `json:"copies,omitempty"` // messages that came again with the same msg_id
	BytesSent     int64     `json:"bytes_sent"`
	BytesReceived int64     `json:"bytes_received"`
}

// sessionLog is the log that GET /sessions shows. It has one entry for each pair of a session and a
// connection that the session has used. The oldest entries of closed connections are deleted.
type sessionLog struct {
	mu      sync.Mutex
	current map[sessionAt]*sessionEntry
	past    []sessionView
}

type sessionAt struct {
	session *mtprotoSession
	conn    *conn
}

func newSessionLog() *sessionLog { return &sessionLog{current: map[sessionAt]*sessionEntry{}} }

func (l *sessionLog) open(s *mtprotoSession, c *conn, now time.Time) *sessionEntry {
	l.mu.Lock()
	defer l.mu.Unlock()
	e := &sessionEntry{session: s, conn: c, opened: now}
	l.current[sessionAt{s, c}] = e
	return e
}

// entry returns the log entry of a session on a connection, or nil if the connection has ended.
func (l *sessionLog) entry(s *mtprotoSession, c *conn) *sessionEntry {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.current[sessionAt{s, c}]
}

func (l *sessionLog) opened() []*sessionEntry {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Collect(maps.Values(l.current))
}

func (l *sessionLog) called(s *mtprotoSession, c *conn) {
	if e := l.entry(s, c); e != nil {
		e.calls.Add(1)
	}
}

func (l *sessionLog) closed(e *sessionEntry, now time.Time, by string) {
	v := e.view()
	v.Closed, v.ClosedBy = &jsonTime{now}, by
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.current, sessionAt{e.session, e.conn})
	l.past = append(l.past, v)
	if len(l.past) >= 2*sessionsKept {
		l.past = slices.Clone(l.past[len(l.past)-sessionsKept:])
	}
}

func (e *sessionEntry) view() sessionView {
	s, c := e.session, e.conn
	return sessionView{
		Session: hexID(s.id), Key: hexID(s.key.key.IntID()), Account: s.key.lastAccount(), DC: c.dc,
		Remote: c.remote, Connection: c.id, Obfuscated: c.outCipher != nil, Updates: s.updates.Load(), Opened: jsonTime{e.opened},
		Calls: e.calls.Load(), Copies: e.copies.Load(), BytesSent: e.sent.Load(), BytesReceived: e.received.Load(),
	}
}

// list returns the log entries for GET /sessions, sorted by the time when the session was opened on
// the connection. account selects the entries of one account; 0 = all. open selects entries of open
// or of closed connections; nil = both.
func (l *sessionLog) list(account int64, open *bool) []sessionView {
	l.mu.Lock()
	list := append([]sessionView{}, l.past...)
	l.mu.Unlock()
	list = append(list, slicesx.Map(l.opened(), (*sessionEntry).view)...)
	list = slices.DeleteFunc(list, func(v sessionView) bool {
		return (account != 0 && v.Account != account) || (open != nil && *open != (v.Closed == nil))
	})
	slices.SortStableFunc(list, func(a, b sessionView) int {
		return cmp.Or(a.Opened.Compare(b.Opened.Time), cmp.Compare(a.Connection, b.Connection))
	})
	return list
}
