package fake

import (
	"bufio"
	"context"
	"crypto/cipher"
	"encoding/binary"
	"errors"
	"io"
	"math/rand/v2"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/crypto"
	"github.com/gotd/td/proto"
	"github.com/teleplay/teleplay/internal/sleep"
)

// conn is one connection of a client, by TCP or in memory. One goroutine reads and decrypts
// messages and starts RPC calls; another one writes the queued frames. Each RPC call has its own
// goroutine, which adds the response to the queue.
type conn struct {
	id        int64
	server    *Server
	raw       net.Conn
	dc        int
	mediaOnly bool
	remote    string
	refused   bool // whether the client only gets the transport error −429, because the DC's address had too many new connections

	gates     [2]*gate // the gates of this connection and of its DC; no bytes flow over the connection while one of them is shut
	in        *bufio.Reader
	codec     codec
	outCipher cipher.Stream // encrypts the frames that the server sends; nil = the connection is not obfuscated
	exchange  exchange
	account   atomic.Pointer[accountStats] // statistics of the account that has used the connection last; nil = no account has used it

	mu              sync.Mutex
	queue           []*frame
	pendingBytes    int // bytes of the frames that were not written to the socket yet, plus the file bytes that running RPC calls have asked for
	runningCalls    int // number of running RPC calls of the connection, without those that a fault delays
	closed          bool
	closedBy        string // who or what closed the connection, as GET /sessions shows it: client, server, fault, or duplicate for AUTH_KEY_DUPLICATED
	wake            chan struct{}
	capacityChanged sync.Cond // wakes goroutines when pendingBytes or runningCalls has decreased, or when the connection was closed
	done            chan struct{}
	uncounted       chan struct{} // channel that is closed when the statistics and the session log no longer count the connection as open
	leftStats       bool          // whether the statistics no longer count the connection as open; guarded by stats.mu
	disconnectTimer *time.Timer

	// sessions has the log entry of each session that has used the connection; only the goroutine that reads
	// from the connection may use this map.
	sessions map[*mtprotoSession]*sessionEntry
}

func (s *Server) newConn(raw net.Conn, a dcEndpoint) *conn {
	c := &conn{
		id: s.connections.Add(1), server: s, raw: raw, dc: a.DC, mediaOnly: a.MediaOnly, remote: raw.RemoteAddr().String(),
		wake: make(chan struct{}, 1), // a value in this channel wakes the goroutine that sends queued frames
		done: make(chan struct{}), uncounted: make(chan struct{}), sessions: map[*mtprotoSession]*sessionEntry{},
		gates: [2]*gate{{}, &s.dcs[a.DC].gate}, refused: !s.limits.admitConnection(a.Addr),
	}
	c.capacityChanged.L = &c.mu
	c.in = bufio.NewReader(newUpstream(c, countingReader{raw, c}))
	c.exchange = exchange{rsaKey: s.rsa, dc: a.DC, mediaOnly: a.MediaOnly, rand: s.opt.Rand, now: s.opt.Now, done: func(value crypto.Key, salt int64) {
		s.keyring.add(a.DC, value, salt)
		s.stats.exchanges.Add(1)
	}}
	return c
}

// countingReader counts the bytes that a client sends, for the statistics.
type countingReader struct {
	r io.Reader
	c *conn
}

func (r countingReader) Read(p []byte) (int, error) {
	n, err := r.r.Read(p)
	r.c.server.stats.received(r.c.account.Load(), n)
	return n, err
}

// serve reads and handles a client's messages until the connection ends.
func (c *conn) serve(ctx context.Context) {
	defer c.cleanUp()
	codec, o, err := detectTransport(c.in)
	if err != nil {
		c.close("client")
		return
	}
	c.codec = codec
	if o != nil {
		c.in, c.outCipher = bufio.NewReader(decryptingReader{c.in, o.in}), o.out
	}
	c.server.wg.Go(c.write)
	for {
		c.waitForCapacity()
		payload, err := c.codec.read(c.in)
		if err == nil {
			err = catchPanic(func() error { return c.receive(ctx, payload) })
		}
		var (
			te transportError
			p  *panicError
		)
		switch {
		case errors.As(err, &p):
			c.server.log.Error("handling a client's message failed, connection closed", "err", err)
			c.close("server")
			return
		case err == nil:
		case errors.As(err, &te):
			// After a transport error the connection stays open, because the client may create a
			// new auth key over it. But after errTooManyConns the server closes the connection as
			// soon as it has sent the error.
			c.sendTransportError(te)
			if te == errTooManyConns {
				_, _ = io.Copy(io.Discard, c.in)
			}
		default:
			c.close("client")
			return
		}
	}
}

// receive handles the content of one frame from the client: an unencrypted message of the key
// exchange, or an encrypted message of a session.
func (c *conn) receive(ctx context.Context, payload []byte) error {
	if c.refused {
		return errTooManyConns
	}
	if len(payload) < 8 {
		return errFrame
	}
	if binary.LittleEndian.Uint64(payload) == 0 {
		return c.unencrypted(payload)
	}
	if len(payload) < 24+plainHead {
		return errFrame
	}
	key := c.server.keyring.find(c.dc, [8]byte(payload))
	if key == nil {
		key = c.endedKey([8]byte(payload))
	}
	if key == nil {
		return errKeyNotFound
	}
	m, err := c.server.cipher.DecryptFromBuffer(key.key, &bin.Buffer{Buf: payload})
	if err != nil {
		return errKeyNotFound
	}
	if len(m.MessageDataWithPadding)-int(m.MessageDataLen) < minPadding {
		return errKeyNotFound // gotd's DecryptFromBuffer refuses messages with too much padding, but not those with too little
	}
	if !c.joinAccount(key) {
		return errTooManyConns
	}
	if c.server.opt.RealisticAddresses && !c.mediaOnly && key.usedFromAnotherIP(c.remote) {
		c.server.endDuplicatedKey(key)
	}
	return key.session(m.SessionID, c.server).receive(ctx, c, len(payload), m)
}

// unencrypted handles an unencrypted message, which belongs to the key exchange. It accepts any
// msg_id, because TDLib starts with msg_id 1.
func (c *conn) unencrypted(payload []byte) error {
	if len(payload) < 20 {
		return errFrame
	}
	n := binary.LittleEndian.Uint32(payload[16:])
	if int64(n) != int64(len(payload)-20) {
		return errFrame
	}
	response, err := c.exchange.respond(payload[20 : 20+n])
	if err != nil || response == nil {
		return err
	}
	f := c.server.frames.get(0)
	b := bin.Buffer{Buf: f.buf}
	b.PutLong(0)
	b.PutLong(c.server.clock.newMsgID(proto.MessageServerResponse))
	b.PutInt(0)
	body := len(b.Buf)
	if err := b.Encode(response); err != nil {
		return err
	}
	binary.LittleEndian.PutUint32(b.Buf[body-4:], uint32(len(b.Buf)-body))
	f.buf = b.Buf
	c.send(f)
	return nil
}

// send queues a frame to be sent to the client. If the connection is closed, it does nothing. The
// caller must not use the frame afterwards.
func (c *conn) send(f *frame) {
	c.mu.Lock()
	if c.closed {
		c.mu.Unlock()
		return
	}
	if f.readyAt.IsZero() {
		f.readyAt = time.Now()
	}
	c.queue = append(c.queue, f)
	c.pendingBytes += len(f.buf)
	c.mu.Unlock()
	sleep.Wake(c.wake)
}

func (c *conn) queuedFrames() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.queue)
}

// takeQueue appends the connection's queued frames to list and empties the queue.
func (c *conn) takeQueue(list []*frame) []*frame {
	c.mu.Lock()
	defer c.mu.Unlock()
	queue := c.queue
	c.queue = nil
	if list == nil {
		return queue
	}
	return append(list, queue...)
}

// shape returns the simulated network of the connection as it is set now.
func (c *conn) shape() Shape { return c.server.network.shape() }

// accountID returns the id of the account that has used the connection last, or 0.
func (c *conn) accountID() int64 {
	if a := c.account.Load(); a != nil {
		return a.id
	}
	return 0
}

// newRand returns a source of random numbers for the simulated network of the connection. stream is
// 0 for the bytes from the client and 1 for the bytes to the client. The numbers depend only on the
// server's seed, the connection's number and stream.
func (c *conn) newRand(stream uint64) *rand.Rand {
	return rand.New(rand.NewPCG(c.server.opt.Seed, uint64(c.id)<<1|stream))
}
