package fake

import (
	"context"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/mt"
)

// handle handles one message that is valid and new. It processes most service messages at once.
// rpc_drop_answer and all queries (RPC calls) run in their own goroutines.
func (s *mtprotoSession) handle(ctx context.Context, c *conn, m mtprotoMessage) {
	b := &bin.Buffer{Buf: m.body}
	id, _ := b.PeekID()
	switch id {
	case mt.MsgsAckTypeID:
		if r, ok := decodeService[mt.MsgsAck](s, c, m); ok {
			s.acked(r.MsgIDs[:min(len(r.MsgIDs), ackMax)])
		}
	case mt.PingRequestTypeID:
		if r, ok := decodeService[mt.PingRequest](s, c, m); ok {
			s.notify(c, &mt.Pong{MsgID: m.id, PingID: r.PingID})
		}
	case mt.PingDelayDisconnectRequestTypeID:
		if r, ok := decodeService[mt.PingDelayDisconnectRequest](s, c, m); ok {
			c.disconnectAfter(time.Duration(r.DisconnectDelay) * time.Second)
			s.notify(c, &mt.Pong{MsgID: m.id, PingID: r.PingID})
		}
	case mt.GetFutureSaltsRequestTypeID:
		if r, ok := decodeService[mt.GetFutureSaltsRequest](s, c, m); ok {
			s.notify(c, s.salts(m.id, r.Num))
		}
	case mt.DestroySessionRequestTypeID:
		if r, ok := decodeService[mt.DestroySessionRequest](s, c, m); ok {
			s.notify(c, s.destroy(r.SessionID))
		}
	case mt.HTTPWaitRequestTypeID, mt.MsgsStateInfoTypeID, mt.MsgsAllInfoTypeID:
		// The server need not respond to http_wait, msgs_state_info and msgs_all_info.
	case mt.RPCDropAnswerRequestTypeID:
		if r, ok := decodeService[mt.RPCDropAnswerRequest](s, c, m); ok {
			s.startQuery(c, m.id, 0, func() (bin.Encoder, responseOptions) { return s.dropAnswer(r.ReqMsgID), responseOptions{} })
		}
	default:
		q := s.server.unwrapCall(s.key, m.body)
		s.startQuery(c, m.id, q.requestedBytes(), func() (bin.Encoder, responseOptions) { return s.server.dispatch(ctx, s, c, m.id, q) })
	}
}

// ackMax is how many msg_ids of one msgs_ack the server reads. It ignores further ones.
const ackMax = 8192

// decodeService decodes a service message of the client. It rejects a message that has missing or
// surplus bytes.
func decodeService[T any, R tlRequest[T]](s *mtprotoSession, c *conn, m mtprotoMessage) (r T, ok bool) {
	b := &bin.Buffer{Buf: m.body}
	if err := R(&r).Decode(b); err != nil || b.Len() != 0 {
		s.reject(c, m, badBody)
		return r, false
	}
	return r, true
}

// acked deletes the stored responses that the client has acknowledged. ids are the msg_ids of these
// responses.
func (s *mtprotoSession) acked(ids []int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, id := range ids {
		for _, q := range s.unacked {
			if q.plain != nil && q.head.msgID == id {
				s.discardResponse(q)
				break
			}
		}
	}
	for len(s.unacked) > 0 && s.unacked[0].plain == nil {
		s.unacked = s.unacked[1:]
	}
}

// dropAnswer returns the response to rpc_drop_answer, by which a client says that it no longer
// needs the response to the query with the given msg_id. The query itself continues, and its
// effects stay.
func (s *mtprotoSession) dropAnswer(id int64) bin.Encoder {
	s.mu.Lock()
	defer s.mu.Unlock()
	q := s.queries[id]
	switch {
	case q == nil || (q.finished && q.plain == nil):
		return &mt.RPCAnswerUnknown{}
	case !q.finished:
		q.dropped = true
		return &mt.RPCAnswerDroppedRunning{}
	}
	a := &mt.RPCAnswerDropped{MsgID: q.head.msgID, SeqNo: int(q.head.seqNo), Bytes: len(q.plain) - plainHead}
	s.discardResponse(q)
	return a
}

func (s *mtprotoSession) destroy(id int64) bin.Encoder {
	if id != s.id && s.key.forget(id, s.server.opt.Now()) {
		return &mt.DestroySessionOk{SessionID: id}
	}
	return &mt.DestroySessionNone{SessionID: id}
}

// ack returns the message by which the server acknowledges messages of the client.
func ack(ids ...int64) bin.Encoder { return &mt.MsgsAck{MsgIDs: ids} }
