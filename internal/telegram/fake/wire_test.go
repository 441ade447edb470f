package fake

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"io"
	"net"
	"sync"
	"testing"
	"time"

	"github.com/gotd/log"
	"github.com/gotd/td/bin"
	"github.com/gotd/td/crypto"
	gotdexchange "github.com/gotd/td/exchange"
	"github.com/gotd/td/mt"
	"github.com/gotd/td/proto"
	gotdcodec "github.com/gotd/td/proto/codec"
	"github.com/gotd/td/tg"
	"github.com/gotd/td/transport"

	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// testServer is a running fake Telegram together with its test.
type testServer struct {
	*Server
	t testing.TB
}

// startServer starts a server without users, bots and channel, and without the port of the control
// API. It has only the given RPC methods.
func startServer(t testing.TB, o Options, methods map[uint32]handler) *testServer {
	t.Helper()
	o.Listen = "127.0.0.1:0"
	s := newWithoutWorld(o.withDefaults())
	s.methods = methods
	s.ackAfter = func() time.Duration { return 50 * time.Millisecond }
	return openPorts(t, s)
}

// openPorts opens the ports of s for MTProto clients, and closes them when the test ends.
func openPorts(t testing.TB, s *Server) *testServer {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	list, listeners, err := s.opt.listen(ctx)
	if err != nil {
		t.Fatal(err)
	}
	s.begin(ctx, list, listeners, "")
	t.Cleanup(func() {
		cancel()
		s.end()
		s.wg.Wait()
	})
	return &testServer{s, t}
}

// dial opens a connection to the DC, over TCP or in memory, depending on the server's options.
func (w *testServer) dial(dc int) net.Conn {
	w.t.Helper()
	c, err := w.Dial(context.Background(), "tcp", w.Addr(dc))
	if err != nil {
		w.t.Fatal(err)
	}
	_ = c.SetDeadline(time.Now().Add(wait.Limit))
	w.t.Cleanup(func() { c.Close() })
	return c
}

// testTransport is an MTProto transport of a client. It sends and receives messages over the stream
// rw.
type testTransport struct {
	rw    io.ReadWriteCloser
	codec transport.Codec
	mu    sync.Mutex
}

func (f *testTransport) Send(_ context.Context, b *bin.Buffer) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.codec.Write(f.rw, b)
}
func (f *testTransport) Recv(_ context.Context, b *bin.Buffer) error { return f.codec.Read(f.rw, b) }
func (f *testTransport) Close() error                                { return f.rw.Close() }

// framed returns a transport with the codec c over a new connection to the DC.
func (w *testServer) framed(dc int, c transport.Codec) *testTransport {
	w.t.Helper()
	raw := w.dial(dc)
	if err := c.WriteHeader(raw); err != nil {
		w.t.Fatal(err)
	}
	return &testTransport{rw: raw, codec: c}
}

// exchange does the key exchange of gotd's client. It returns the new auth key, which is not
// logged in, and the first salt.
func (w *testServer) exchange(c transport.Conn, dc int) (crypto.AuthKey, int64) {
	w.t.Helper()
	r, err := gotdexchange.NewExchanger(c, dc).WithLogger(log.Nop).Client([]gotdexchange.PublicKey{{RSA: w.PublicKey()}}).Run(context.Background())
	if err != nil {
		w.t.Fatalf("the key exchange returned error %v", err)
	}
	return r.AuthKey, r.ServerSalt
}

// client is an MTProto client with which a test can choose every msg_id and seqno.
type client struct {
	t       testing.TB
	c       transport.Conn
	key     crypto.AuthKey
	salt    int64
	session int64
	seq     int32 // twice the number of content-related messages (those that need an acknowledgment) sent so far
	ids     *proto.MessageIDGen
	cipher  crypto.Cipher
	unread  []proto.Message // the rest of the last container
}

func newClient(t testing.TB, c transport.Conn, key crypto.AuthKey, salt int64) *client {
	var id [8]byte
	_, _ = rand.Read(id[:])
	return &client{t: t, c: c, key: key, salt: salt, session: int64(binary.LittleEndian.Uint64(id[:])),
		ids: proto.NewMessageIDGen(time.Now), cipher: crypto.NewClientCipher(rand.Reader)}
}

// client returns a client with a new session and a new auth key of DC 2, which the server creates
// without a key exchange. The client is logged in as account; 0 = not logged in.
func (w *testServer) client(account int64) *client {
	w.t.Helper()
	k, err := w.keyring.newLoggedIn(2, account)
	if err != nil {
		w.t.Fatal(err)
	}
	return newClient(w.t, w.framed(2, gotdcodec.Intermediate{}), k.key, k.salt(time.Now()))
}

func (c *client) id() int64 { return c.ids.New(proto.MessageFromClient) }

// send sends a message and returns its msg_id.
func (c *client) send(m bin.Encoder) int64 {
	id := c.id()
	c.sendAs(id, m)
	return id
}

// sendAs sends a message with the given msg_id and the next seqno.
func (c *client) sendAs(id int64, m bin.Encoder) {
	c.t.Helper()
	kind, _ := (&bin.Buffer{Buf: encoded(m)}).PeekID()
	c.sendWith(id, c.next(parity(kind, 0) != 0), m)
}

// next returns the seqno of the next message. content says whether the message is content-related.
func (c *client) next(content bool) int32 {
	seq := c.seq
	if content {
		c.seq += 2
		seq++
	}
	return seq
}

// container puts queries into a message container, which can be sent with the method send.
func (c *client) container(queries ...bin.Encoder) (m *proto.MessageContainer) {
	m = &proto.MessageContainer{}
	for _, q := range queries {
		body := encoded(q)
		m.Messages = append(m.Messages, proto.Message{ID: c.id(), SeqNo: int(c.next(true)), Bytes: len(body), Body: body})
	}
	return m
}

// sendWith sends a message with the given msg_id and seqno.
func (c *client) sendWith(id int64, seq int32, m bin.Encoder) {
	c.t.Helper()
	var b bin.Buffer
	if err := c.cipher.Encrypt(c.key, crypto.EncryptedMessageData{Salt: c.salt, SessionID: c.session, MessageID: id, SeqNo: seq, Message: m}, &b); err != nil {
		c.t.Fatal(err)
	}
	if err := c.c.Send(context.Background(), &b); err != nil {
		c.t.Fatal(err)
	}
}

// recv waits for the next message from the server, and returns its msg_id and its decrypted body. It opens containers,
// and leaves out the acknowledgement that comes with a response.
func (c *client) recv() (id int64, body *bin.Buffer, err error) {
	c.t.Helper()
	if len(c.unread) == 0 {
		var container proto.MessageContainer
		if id, body, err = c.recvFrame(); err != nil || container.Decode(&bin.Buffer{Buf: body.Buf}) != nil {
			return id, body, err
		}
		if c.unread = container.Messages; len(c.unread) > 1 && binary.LittleEndian.Uint32(c.unread[0].Body) == mt.MsgsAckTypeID {
			c.unread = c.unread[1:]
		}
	}
	m := c.unread[0]
	c.unread = c.unread[1:]
	return m.ID, &bin.Buffer{Buf: m.Body}, nil
}

// recvFrame is like recv, but returns a container as it is.
func (c *client) recvFrame() (id int64, body *bin.Buffer, err error) {
	c.t.Helper()
	var b bin.Buffer
	if err := c.c.Recv(context.Background(), &b); err != nil {
		return 0, nil, err
	}
	m, err := c.cipher.DecryptFromBuffer(c.key, &b)
	if err != nil {
		c.t.Fatal(err)
	}
	if m.SessionID != c.session {
		c.t.Fatalf("the client got a message for session %x, want %x", m.SessionID, c.session)
	}
	return m.MessageID, &bin.Buffer{Buf: m.Data()}, nil
}

// expect reads the next message, which must have the type of m.
func (c *client) expect(m interface {
	bin.Decoder
	TypeID() uint32
}) (id int64) {
	c.t.Helper()
	id, b, err := c.recv()
	if err != nil {
		c.t.Fatal(err)
	}
	if err := m.Decode(b); err != nil {
		c.t.Fatalf("the next message from the server is not %T: %v", m, err)
	}
	return id
}

// response reads messages until the response to the query. It returns the response's msg_id and the
// result.
func (c *client) response(query int64) (int64, *bin.Buffer) {
	c.t.Helper()
	for {
		id, b, err := c.recv()
		if err != nil {
			c.t.Fatal(err)
		}
		if t, _ := b.PeekID(); t != proto.ResultTypeID {
			continue
		}
		var r proto.Result
		if err := r.Decode(b); err != nil {
			c.t.Fatal(err)
		}
		if r.RequestMessageID == query {
			return id, &bin.Buffer{Buf: r.Result}
		}
	}
}

// failure returns the text of the error in the response to a query. It fails the test if the query
// succeeded.
func (c *client) failure(query int64) string {
	c.t.Helper()
	_, b := c.response(query)
	var e mt.RPCError
	if err := e.Decode(b); err != nil {
		c.t.Fatal(err)
	}
	return e.ErrorMessage
}

// encodedQuery contains the bytes of an encoded query, which Encode copies.
type encodedQuery []byte

func (r encodedQuery) Encode(b *bin.Buffer) error { b.Put(r); return nil }

// encoded returns the bytes of the objects in list, one after another.
func encoded(list ...bin.Encoder) encodedQuery {
	var b bin.Buffer
	for _, e := range list {
		if err := e.Encode(&b); err != nil {
			panic(err)
		}
	}
	return b.Buf
}

// layered wraps a query in invokeWithLayer and initConnection, as clients do with their first
// query.
func layered(layer int, query bin.Encoder) encodedQuery {
	var b bin.Buffer
	b.PutID(tg.InvokeWithLayerRequestTypeID)
	b.PutInt(layer)
	b.PutID(tg.InitConnectionRequestTypeID)
	b.PutInt(0)
	b.PutInt(1)
	for range 6 {
		b.PutString("x")
	}
	return append(encodedQuery(b.Buf), encoded(query)...)
}

var nearest = &tg.HelpGetNearestDCRequest{}

// minimalMethods returns a method table with only help.getNearestDc.
func minimalMethods() map[uint32]handler {
	return map[uint32]handler{
		tg.HelpGetNearestDCRequestTypeID: withoutLogin(func(c *call, _ *tg.HelpGetNearestDCRequest) (bin.Encoder, error) {
			return &tg.NearestDC{Country: "NL", ThisDC: c.dc, NearestDC: 2}, nil
		}),
	}
}

// nearestDC waits for the response to a query, and fails the test if it is not a nearestDc.
func (c *client) nearestDC(query int64) {
	c.t.Helper()
	_, b := c.response(query)
	var n tg.NearestDC
	if err := n.Decode(b); err != nil {
		c.t.Fatal(err)
	}
}

// protocolCode returns the transport error in err without its minus sign, or 0 if err is another
// error.
func protocolCode(err error) int32 {
	var p *gotdcodec.ProtocolErr
	if errors.As(err, &p) {
		return p.Code
	}
	return 0
}
