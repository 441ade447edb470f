package dial

import (
	"context"
	"testing"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/proto/codec"
	"github.com/gotd/td/transport"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
)

// refusingConn is a connection whose server responds to every message with the transport error
// −404.
type refusingConn struct{ transport.Conn }

func (refusingConn) Send(context.Context, *bin.Buffer) error { return nil }

func (refusingConn) Recv(context.Context, *bin.Buffer) error {
	return &codec.ProtocolErr{Code: codec.CodeAuthKeyNotFound}
}

// TestErrorWithoutKey: the transport error −404 means that the server does not know the auth key,
// but only on a connection over which an encrypted message was sent.
func TestErrorWithoutKey(t *testing.T) {
	c := &Conn{Conn: refusingConn{}, sending: make(chan struct{}, 1)}
	for _, step := range []struct {
		keyID byte
		want  errpolicy.Kind
	}{{0, errpolicy.KindConnection}, {1, errpolicy.KindKeyUnknown}, {0, errpolicy.KindKeyUnknown}} {
		if err := c.Send(t.Context(), &bin.Buffer{Buf: append([]byte{step.keyID}, make([]byte, 39)...)}); err != nil {
			t.Fatal(err)
		}
		if got := errpolicy.KindOf(c.Recv(t.Context(), &bin.Buffer{})); got != step.want {
			t.Errorf("after a message whose auth key id begins with the byte %d, error −404 has the kind %s, want %s", step.keyID, got, step.want)
		}
	}
}
