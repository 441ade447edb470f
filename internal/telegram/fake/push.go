package fake

import (
	"github.com/gotd/td/bin"
	"github.com/gotd/td/proto"
	"github.com/gotd/td/tg"
)

// pushLimit is how many frames may be queued for a slow client. While there are more, the server
// pushes no updates to the client, which later notices the gap by the updates' pts.
const pushLimit = 1000

// push sends updates to all sessions of an account that have subscribed to updates. except is the
// id of a session that does not get them, because the response to its own call contains them. push
// does not wait for the clients. Updates arrive in the order of the calls to push.
func (s *Server) push(account, except int64, u tg.UpdatesClass) {
	for _, k := range s.keyring.ofAccount(account) {
		k.mu.Lock()
		layer := k.layer
		var open []*mtprotoSession
		for _, ss := range k.sessions {
			if ss.updates.Load() && ss.id != except {
				open = append(open, ss)
			}
		}
		k.mu.Unlock()
		for _, ss := range open {
			ss.pushUpdates(layer, u)
		}
	}
}

// pushUpdates sends updates to the session's client. It does nothing if the session has no
// connection, or if the connection uses a media-only address or is too slow.
func (s *mtprotoSession) pushUpdates(layer int, u tg.UpdatesClass) {
	s.mu.Lock()
	c := s.conn
	s.mu.Unlock()
	if c == nil || c.mediaOnly || c.queuedFrames() > pushLimit {
		return
	}
	s.sendContent(c, proto.MessageFromServer, layeredUpdates{layer, u})
}

// layeredUpdates encodes updates for the API layer of a client.
type layeredUpdates struct {
	layer int
	u     bin.Encoder
}

func (t layeredUpdates) Encode(b *bin.Buffer) error {
	n := len(b.Buf)
	if err := t.u.Encode(b); err != nil {
		return err
	}
	b.Buf = toLayer(t.layer, b.Buf, n)
	return nil
}
