package fake

import (
	"context"
	"encoding/binary"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/crypto"
	"github.com/gotd/td/mt"
	"github.com/gotd/td/proto"
)

const (
	// keptQueries is how many finished queries (RPC calls) a session remembers.
	keptQueries = 2048
	// A session stores responses until the client acknowledges them, at most keptBytes in total and
	// at most keptResponses. If there are more, it deletes the oldest ones. A client that has lost
	// such a response must repeat the query with a new msg_id.
	keptBytes     = 4 << 20
	keptResponses = 512
	// connSessions is how many sessions one connection may carry. If a client begins another one,
	// the server closes the connection.
	connSessions = 1000
)

var errSessions = errors.New("the client uses too many sessions on one connection")

// mtprotoSession is an MTProto session. The client chooses its id. It belongs to one auth key and can move
// from one connection to another.
type mtprotoSession struct {
	id      int64
	key     *authKey
	server  *Server
	updates atomic.Bool // whether the server pushes updates to this session
	main    atomic.Bool // whether the session has made a call that only a main session makes

	sendMu sync.Mutex // held from making a msg_id until its message is queued, so that msg_ids arrive in order; lock it before mu

	mu             sync.Mutex
	conn           *conn // the connection on which the client's last message in this session came; nil = disconnected
	disconnectedAt time.Time
	greeted        bool // whether the server has sent new_session_created for this session
	contentCount   int32
	history        history
	queries        map[int64]*rpc // the running and the latest finished queries (RPC calls), by their msg_ids
	finished       []*rpc
	unacked        []*rpc // queries whose responses the client has not acknowledged, so the server may have to send them again
	unackedBytes   int

	sentSmall, sentLarge int           // how many messages of each size were sent
	lastContent          serverMessage // for the setting repeat_messages
}

// receive processes one decrypted message of the client. received is its encrypted length in bytes.
// The auth key remembers a new session only after the session's first message has passed the checks
// of msg_id, salt and container. After an error the connection must be closed.
func (s *mtprotoSession) receive(ctx context.Context, c *conn, received int, m *crypto.EncryptedMessageData) error {
	now := s.server.opt.Now()
	outer := mtprotoMessage{m.MessageID, m.SeqNo, m.Data()}
	if code := checkMsgIDTime(outer.id, now); code != 0 && !s.hasReceived(outer.id) {
		s.reject(c, outer, code)
		return nil
	}
	if !s.key.goodSalt(m.Salt, now) {
		s.notify(c, &mt.BadServerSalt{BadMsgID: m.MessageID, BadMsgSeqno: int(m.SeqNo), ErrorCode: badSalt, NewServerSalt: s.key.salt(now)})
		return nil
	}
	list, ok := unpack(outer)
	if !ok {
		s.reject(c, outer, badBody)
		return nil
	}
	s = s.key.adopt(s, now)
	if err := s.attach(c, received, list); err != nil {
		return err
	}
	if outer.isContainer() && !s.accept(c, outer, proto.MessageContainerTypeID, now) {
		return nil
	}
	for _, m := range list {
		c.waitForCapacity()
		s.processMessage(ctx, c, m, now)
	}
	return nil
}

// processMessage unpacks one message if it is compressed, and handles it if the protocol allows it.
func (s *mtprotoSession) processMessage(ctx context.Context, c *conn, m mtprotoMessage, now time.Time) {
	var err error
	if m.body, err = unzip(m.body); err != nil || m.isContainer() { // a message container must not be compressed
		s.reject(c, m, badBody)
		return
	}
	if s.accept(c, m, binary.LittleEndian.Uint32(m.body), now) {
		s.handle(ctx, c, m)
	}
}

// accept reports whether a message is valid and new, and remembers it if so. For an invalid message
// or a repeated container, the client gets an error. Any other repeated message is not processed
// again. The client gets an acknowledgment for it if its seqno is odd, but not another response:
// attach has already sent the responses again that may be lost.
func (s *mtprotoSession) accept(c *conn, m mtprotoMessage, kind uint32, now time.Time) bool {
	s.mu.Lock()
	known := s.received(m.id)
	code := 0
	if !known {
		if code = checkMsgIDTime(m.id, now); code == 0 {
			code = parity(kind, m.seq)
		}
		if code == 0 {
			code = s.history.add(m.id, m.seq)
		}
	}
	s.mu.Unlock()
	switch {
	case known && kind == proto.MessageContainerTypeID:
		s.reject(c, m, badRepeated)
	case known && m.seq&1 != 0:
		c.sessions[s].copies.Add(1)
		s.notify(c, ack(m.id))
	case code != 0:
		s.reject(c, m, code)
	}
	return !known && code == 0
}

// received reports whether the session has already received a message with this msg_id. The caller
// must hold s.mu.
func (s *mtprotoSession) received(id int64) bool { return s.history.knows(id) || s.queries[id] != nil }

func (s *mtprotoSession) hasReceived(id int64) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.received(id)
}

// reject tells the client by a bad_msg_notification that the server does not accept a message. code
// says why.
func (s *mtprotoSession) reject(c *conn, m mtprotoMessage, code int) {
	s.notify(c, &mt.BadMsgNotification{BadMsgID: m.id, BadMsgSeqno: int(m.seq), ErrorCode: code})
}

// attach makes c the session's connection. A new session gets new_session_created. If the session
// has changed its connection, the client gets the unacknowledged responses again that were sent on
// closed connections or not sent at all.
func (s *mtprotoSession) attach(c *conn, received int, list []mtprotoMessage) error {
	e := c.sessions[s]
	if e == nil {
		if len(c.sessions) >= connSessions {
			return errSessions
		}
		e = s.server.sessionLog.open(s, c, s.server.clock.trueTime())
		c.sessions[s] = e
	}
	e.received.Add(int64(received))

	s.mu.Lock()
	moved := s.conn != c
	s.conn = c
	greet := !s.greeted
	s.greeted = true
	var again []*rpc
	if moved {
		for _, q := range s.unacked {
			if q.plain != nil && q.conn != c && (q.conn == nil || q.conn.isClosed()) {
				q.conn = c
				again = append(again, q)
			}
		}
	}
	s.mu.Unlock()

	if greet {
		first := list[0].id
		for _, m := range list {
			first = min(first, m.id)
		}
		s.sendContent(c, proto.MessageFromServer, &mt.NewSessionCreated{FirstMsgID: first, UniqueID: s.id ^ s.server.startTime,
			ServerSalt: s.key.salt(s.server.opt.Now())})
	}
	for _, q := range again {
		s.resend(c, q)
	}
	return nil
}

func (s *mtprotoSession) detach(c *conn) {
	s.mu.Lock()
	mine := s.conn == c
	if mine {
		s.conn, s.disconnectedAt = nil, s.server.opt.Now()
	}
	s.mu.Unlock()
	if mine {
		s.server.disconnected.add(s)
	}
}

// nextHead returns the head of the next message that the server sends in the session, with a new
// msg_id and seqno. The caller must hold s.mu.
func (s *mtprotoSession) nextHead(t proto.MessageType, content bool) messageHead {
	e := messageHead{session: s.id, msgID: s.server.clock.newMsgID(t), seqNo: s.contentCount * 2}
	if content {
		e.seqNo++
		s.contentCount++
	}
	return e
}

// notify sends a message that the client need not acknowledge.
func (s *mtprotoSession) notify(c *conn, m bin.Encoder) {
	s.encodeAndSend(c, proto.MessageServerResponse, false, m)
}

// sendContent sends a message that the client must acknowledge. The message is not stored, so it is
// never sent again.
func (s *mtprotoSession) sendContent(c *conn, t proto.MessageType, m bin.Encoder) {
	s.encodeAndSend(c, t, true, m)
}

func (s *mtprotoSession) encodeAndSend(c *conn, t proto.MessageType, content bool, m bin.Encoder) {
	b := bin.Buffer{Buf: make([]byte, plainHead, 512)}
	if err := b.Encode(m); err != nil {
		s.server.log.Error("encoding a message for a client failed", "err", err)
		return
	}
	s.sendMu.Lock()
	defer s.sendMu.Unlock()
	s.mu.Lock()
	e := s.nextHead(t, content)
	s.mu.Unlock()
	s.sendEncrypted(c, e, b.Buf, responseOptions{})
}

// sendEncrypted encrypts one message of the session and queues it on the connection. The caller must hold s.sendMu.
func (s *mtprotoSession) sendEncrypted(c *conn, e messageHead, plain []byte, how responseOptions) {
	m := s.pack(serverMessage{e, plain})
	m.head.salt = s.key.salt(s.server.opt.Now())
	f, err := s.server.frames.encrypt(s.server.opt.Rand, &s.key.key, m.head, m.plain)
	if err != nil {
		s.server.log.Error("encrypting a message for a client failed", "err", err)
		return
	}
	f.readyAt, f.closeBy, f.entry = how.ready, how.closeBy, s.server.sessionLog.entry(s, c)
	c.send(f)
}
