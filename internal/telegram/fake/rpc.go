package fake

import (
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/mt"
	"github.com/gotd/td/proto"
)

// rpc is one query (RPC call) that a client has sent in a session. The server runs it only once,
// even if a message with the same msg_id arrives again.
type rpc struct {
	msgID int64
	done  chan struct{}

	// The mutex of the session guards the following fields.
	finished bool
	// failed says whether the response was an error, or the query counts as never received; then later queries
	// that must wait for this one fail, too.
	failed      bool
	lost        bool        // whether a fault suppresses the response for good
	dropped     bool        // whether the client cancelled the response with rpc_drop_answer
	notReceived bool        // whether the query counts as never received, so that the client may send it again
	plain       []byte      // the encoded response to the query; nil = there is none yet, or the server no longer stores it
	head        messageHead // head of the message with the response; stays the same when the response is sent again
	conn        *conn       // the connection on which the response to the query was last sent
}

// startQuery runs a query (RPC call) in its own goroutine and sends the response. owes is how many
// file bytes the query asks for.
func (s *mtprotoSession) startQuery(c *conn, id int64, owes int, run func() (bin.Encoder, responseOptions)) {
	q := &rpc{msgID: id, done: make(chan struct{})}
	s.mu.Lock()
	s.queries[id] = q
	s.mu.Unlock()
	c.callStarted(owes)

	s.server.wg.Go(func() {
		defer c.callEnded(owes)
		late := time.AfterFunc(s.server.ackAfter(), func() { s.ackIfRunning(q) })
		var (
			plain  []byte
			failed bool
			how    responseOptions
		)
		if err := catchPanic(func() error {
			var answer bin.Encoder
			answer, how = run()
			how.ready = time.Now()
			_, failed = answer.(*mt.RPCError)
			if !how.lost {
				plain = s.encode(id, answer)
			}
			return nil
		}); err != nil {
			s.server.log.Error("handling an RPC call failed", "err", err)
			plain, failed, how = s.encode(id, rpcError(errInternal)), true, responseOptions{}
		}
		// If a fault has suppressed the response, do not stop the timer, because it still has to
		// acknowledge the query.
		if !how.lost {
			late.Stop()
		}
		s.finish(q, plain, failed, how)
	})
}

// ackIfRunning acknowledges a query that has no response yet, or whose response is suppressed by a
// fault.
func (s *mtprotoSession) ackIfRunning(q *rpc) {
	s.mu.Lock()
	c := s.conn
	silent := (q.finished && !q.lost) || q.dropped || q.notReceived || c == nil
	s.mu.Unlock()
	if !silent {
		s.notify(c, ack(q.msgID))
	}
}

// forgetQuery marks a query that was not run as never received. So the client can send it again
// with the same msg_id, as it does if a connection breaks before the response.
func (s *mtprotoSession) forgetQuery(id int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if q := s.queries[id]; q != nil {
		q.notReceived = true
		delete(s.queries, id)
		s.history.forget(id)
	}
}

// finish ends a query. It stores the response until the client acknowledges it, and sends it if the
// session has a connection. It does neither if a fault suppresses the response, if the client has
// cancelled it, or if the query counts as never received.
func (s *mtprotoSession) finish(q *rpc, plain []byte, failed bool, how responseOptions) {
	s.sendMu.Lock()
	defer s.sendMu.Unlock()
	s.mu.Lock()
	q.finished, q.failed, q.lost = true, failed || q.notReceived, how.lost
	close(q.done)
	if q.notReceived {
		s.mu.Unlock()
		return
	}
	s.finished = append(s.finished, q)
	if len(s.finished) > keptQueries {
		delete(s.queries, s.finished[0].msgID)
		s.finished[0] = nil
		s.finished = s.finished[1:]
	}
	if q.dropped || q.lost {
		s.mu.Unlock()
		return
	}
	c := s.conn
	q.plain, q.conn, q.head = plain, c, s.nextHead(proto.MessageServerResponse, true)
	s.unacked = append(s.unacked, q)
	s.unackedBytes += len(plain)
	for len(s.unacked) > 1 && (s.unacked[0].plain == nil || s.unackedBytes > keptBytes || len(s.unacked) > keptResponses) {
		s.discardResponse(s.unacked[0])
		s.unacked = s.unacked[1:]
	}
	var again messageHead
	if how.twice {
		again = s.nextHead(proto.MessageServerResponse, true)
	}
	s.mu.Unlock()
	if c == nil {
		s.server.disconnected.add(s)
		return
	}
	s.sendEncrypted(c, q.head, plain, how)
	if how.twice {
		s.sendEncrypted(c, again, plain, responseOptions{ready: how.ready})
	}
}

// resend sends the stored response of a query to the client again.
func (s *mtprotoSession) resend(c *conn, q *rpc) {
	s.sendMu.Lock()
	defer s.sendMu.Unlock()
	s.mu.Lock()
	plain := q.plain
	s.mu.Unlock()
	if plain != nil {
		s.sendEncrypted(c, q.head, plain, responseOptions{})
	}
}

// discardResponse deletes the stored response of a query. The caller must hold s.mu.
func (s *mtprotoSession) discardResponse(q *rpc) {
	s.unackedBytes -= len(q.plain)
	q.plain = nil
}

// encode encodes the response to the query with the given msg_id as rpc_result. The result begins
// with room for the message head.
func (s *mtprotoSession) encode(id int64, answer bin.Encoder) []byte {
	size := 512
	n, file := fileBytes(answer)
	if file {
		size = n + 128
	}
	b := bin.Buffer{Buf: make([]byte, plainHead, size)}
	b.PutID(proto.ResultTypeID)
	b.PutLong(id)
	n = len(b.Buf)
	if err := b.Encode(answer); err != nil {
		s.server.log.Error("encoding the response to an RPC call failed", "err", err)
		b.Buf = b.Buf[:n]
		_ = b.Encode(rpcError(errInternal))
	}
	if !file {
		layer, _ := s.key.updateInit(0, false)
		b.Buf = toLayer(layer, b.Buf, n)
	}
	return b.Buf
}
