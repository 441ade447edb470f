package dial

import (
	"context"
	"encoding/binary"
	"errors"
	"sync/atomic"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/proto/codec"
	"github.com/gotd/td/transport"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/wire"
)

// Conn is a connection to Telegram that returns transport error −404 as errpolicy.ErrKeyUnknown, and
// that can notice when nothing arrives any more.
type Conn struct {
	transport.Conn
	MediaOnly bool              // whether the connection leads to an address that is only for transferring files
	Large     *wire.LargeFrames // may be changed while the connection is neither read nor written
	onClose   func()
	sending   chan struct{} // has a value while a frame is written
	received  atomic.Int64  // number of frames received on this connection
	keyUsed   atomic.Bool   // whether an encrypted message was sent on this connection
}

// Send sends one frame. Frames wait for their turn on a channel: they keep their order, and a test's simulated clock
// advances meanwhile. The mutex in gotd does neither.
func (c *Conn) Send(ctx context.Context, b *bin.Buffer) error {
	// A frame begins with the 8 bytes of the auth key's id; 0 = the message in it is not encrypted.
	if len(b.Buf) >= 8 && binary.LittleEndian.Uint64(b.Buf) != 0 {
		c.keyUsed.Store(true)
	}
	c.sending <- struct{}{}
	defer func() { <-c.sending }()
	return c.Conn.Send(ctx, b)
}

// Recv receives one frame. It returns transport error −404 as errpolicy.ErrKeyUnknown: the server does not
// know the auth key. Before the first encrypted message it returns error −404 unchanged, because
// the server has then only refused to tell its time or to make a new key.
func (c *Conn) Recv(ctx context.Context, b *bin.Buffer) error {
	err := c.Conn.Recv(ctx, b)
	var p *codec.ProtocolErr
	if errors.As(err, &p) && p.Code == codec.CodeAuthKeyNotFound && c.keyUsed.Load() {
		return errpolicy.ErrKeyUnknown
	}
	if err == nil {
		c.received.Add(1)
	}
	return err
}

// Close closes the connection, and tells its DataCentre.
func (c *Conn) Close() error {
	err := c.Conn.Close()
	c.onClose()
	return err
}

const (
	// A connection on which nothing arrives for silenceTimeout counts as dead, because a ping is
	// sent every PingInterval, and Telegram would have responded to it. gotd also closes a
	// connection if a ping gets no response within PingTimeout. PingTimeout is longer than
	// silenceTimeout, because the response to a ping may wait behind other responses.
	PingInterval = 10 * time.Second
	PingTimeout  = 30 * time.Second
	// The server closes a connection on which it has received no ping for this time, because gotd asks for that.
	disconnectDelay      = PingInterval + PingTimeout
	silenceTimeout       = 15 * time.Second
	silenceCheckInterval = 5 * time.Second
)

// EndWhenSilent closes the connection by calling end when nothing has arrived on it for
// silenceTimeout. The time in which inFrame returns true does not count, because parts have their own time limits.
func (c *Conn) EndWhenSilent(ctx context.Context, end context.CancelCauseFunc, inFrame func() bool) {
	tick := time.NewTicker(silenceCheckInterval)
	defer tick.Stop()
	for last, silent := int64(0), time.Duration(0); silent < silenceTimeout; {
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
		silent += silenceCheckInterval
		if now := c.received.Load(); now != last || inFrame() {
			last, silent = now, 0
		}
	}
	end(errpolicy.ErrTimeout)
}
