package fake

import (
	"context"
	"crypto/aes"
	"encoding/binary"
	"io"
	"testing"

	"github.com/gotd/ige"
	"github.com/gotd/td/bin"
	"github.com/gotd/td/crypto"
	"github.com/gotd/td/mt"
	"github.com/gotd/td/proto"
	gotdcodec "github.com/gotd/td/proto/codec"
	"github.com/gotd/td/tg"
	"github.com/gotd/td/transport"
)

// sendPadded sends a message with pad bytes of padding. It encrypts the message itself, because
// gotd's cipher adds only valid padding.
func (c *client) sendPadded(m bin.Encoder, pad int) {
	c.t.Helper()
	body := encoded(m)
	b := bin.Buffer{}
	b.PutLong(c.salt)
	b.PutLong(c.session)
	b.PutLong(c.id())
	b.PutInt32(c.next(true))
	b.PutInt(len(body))
	b.Put(body)
	b.Put(make([]byte, pad))
	msgKey := crypto.MessageKey(c.key.Value, b.Buf, crypto.Client)
	key, iv := crypto.Keys(c.key.Value, msgKey, crypto.Client)
	block, err := aes.NewCipher(key[:])
	if err != nil {
		c.t.Fatal(err)
	}
	out := bin.Buffer{}
	out.Put(c.key.ID[:])
	out.Put(msgKey[:])
	sealed := make([]byte, len(b.Buf))
	ige.EncryptBlocks(block, iv[:], sealed, b.Buf)
	out.Put(sealed)
	if err := c.c.Send(context.Background(), &out); err != nil {
		c.t.Fatal(err)
	}
}

func TestPadding(t *testing.T) {
	w := startServer(t, Options{}, minimalMethods())
	ping := &mt.PingRequest{PingID: 1} // header and ping have 44 bytes, so with 4 bytes of padding they fill whole AES blocks
	for pad, good := range map[int]bool{4: false, 20: true, 1012: true, 1028: false} {
		c := w.client(0)
		c.sendPadded(ping, pad)
		if good {
			c.expect(&mt.NewSessionCreated{})
			c.expect(&mt.Pong{})
		} else if _, _, err := c.recv(); protocolCode(err) != 404 {
			t.Errorf("a message with %d bytes of padding got %v, want the transport error −404", pad, err)
		}
	}
}

// surplus is a client's codec that adds 12 bytes behind the payload of each frame.
type surplus struct{ gotdcodec.Intermediate }

func (surplus) Write(w io.Writer, b *bin.Buffer) error {
	out := binary.LittleEndian.AppendUint32(nil, uint32(len(b.Buf)+12))
	out = append(out, b.Buf...)
	_, err := w.Write(append(out, "twelve bytes"...))
	return err
}

// TestFrameTooLong: the server refuses frames with bytes behind the payload. Only the padded
// intermediate transport may have such bytes, at most 15.
func TestFrameTooLong(t *testing.T) {
	w := startServer(t, Options{}, minimalMethods())
	c := w.client(0)
	c.c = w.framed(2, surplus{})
	c.send(layered(tg.Layer, nearest))
	if _, _, err := c.recv(); protocolCode(err) != 404 {
		t.Errorf("an encrypted message with 12 bytes behind it got %v, want the transport error −404", err)
	}
	conn := w.framed(2, surplus{})
	var b bin.Buffer
	_ = b.Encode(proto.UnencryptedMessage{MessageID: 1, MessageData: encoded(reqPQ(bin.Int128{}))})
	if err := conn.Send(t.Context(), &b); err != nil {
		t.Fatal(err)
	}
	if err := conn.Recv(t.Context(), &b); err == nil {
		t.Error("the server responded to an unencrypted message with 12 bytes behind it, want no response")
	}

	// Even with the padded intermediate transport, the server refuses 30 bytes behind the payload.
	conn = w.framed(2, twicePadded{})
	c = w.client(0)
	c.c = conn
	c.send(layered(tg.Layer, nearest))
	if _, _, err := c.recv(); protocolCode(err) != 404 {
		t.Errorf("a message with 30 bytes behind it got %v, want the transport error −404", err)
	}
}

type twicePadded struct{ gotdcodec.PaddedIntermediate }

func (twicePadded) Write(w io.Writer, b *bin.Buffer) error {
	out := bin.Buffer{Buf: append([]byte{}, b.Buf...)}
	out.Put(make([]byte, 15))
	return overPadded{}.Write(w, &out)
}

var _ transport.Codec = twicePadded{}
