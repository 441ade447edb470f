package wire

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"

	"github.com/gotd/td/mtproxy"
	"github.com/gotd/td/mtproxy/obfuscator"
	"github.com/gotd/td/proto/codec"
	"github.com/gotd/td/tg"
	"github.com/gotd/td/transport"
)

// Handshake begins MTProto on a TCP connection to an address. The connection is obfuscated like those of Telegram's
// apps, because some internet providers block connections that they recognize as MTProto. An
// address with a secret belongs to an MTProxy, or to a server that requires this secret.
//
// Received frames use memory from pool. If Handshake fails, it closes conn.
func Handshake(
	ctx context.Context, conn net.Conn, address tg.DCOption, random io.Reader, pool *FramePool, large *LargeFrames,
) (_ transport.Conn, err error) {
	defer func() {
		if err != nil {
			_ = conn.Close()
		}
	}()
	deadline, _ := ctx.Deadline()
	if err := conn.SetDeadline(deadline); err != nil { // this deadline is only for the handshake; Send and Recv replace it
		return nil, err
	}
	packets := &packetConn{Conn: conn, unsent: bufio.NewWriter(conn), opening: true}
	frames := frameCodec{TaggedCodec: codec.Intermediate{}, frames: pool, large: large, flush: packets.unsent.Flush}
	obfuscate, secret := obfuscator.Obfuscated2, mtproxy.Secret{}
	if len(address.Secret) > 0 {
		if secret, err = mtproxy.ParseSecret(address.Secret); err != nil {
			return nil, errors.New("the address has an invalid secret") // this text replaces the error of ParseSecret, which can contain the secret
		}
		frames.TaggedCodec, frames.padded = codec.PaddedIntermediate{}, true // some MTProxies accept no other transport
		if secret.Type == mtproxy.TLS {
			obfuscate = imitateTLS
		}
	}
	dc := address.ID
	if address.MediaOnly {
		dc = -dc // a negative number tells an MTProxy to use a server address that is only for transferring files
	}
	obfuscated := obfuscate(random, packets)
	if err := obfuscated.Handshake(frames.ObfuscatedTag(), dc, secret); err != nil {
		return nil, fmt.Errorf("begin an obfuscated connection: %w", err)
	}
	packets.opening = false
	return transport.NewProtocol(func() transport.Codec { return codec.NoHeader{Codec: frames} }).Handshake(obfuscated)
}

// maxTLSRecord is how many bytes TDLib puts into one TLS record for an MTProxy.
const maxTLSRecord = 2878

// tlsRecords splits writes, because gotd makes one TLS record of each write, and cuts its length to 16 bits.
type tlsRecords struct{ obfuscator.Obfuscator }

func imitateTLS(random io.Reader, conn net.Conn) *obfuscator.Conn {
	c := obfuscator.FakeTLS(random, conn)
	c.Obfuscator = tlsRecords{c.Obfuscator}
	return c
}

func (r tlsRecords) Write(b []byte) (written int, err error) {
	for record := range slices.Chunk(b, maxTLSRecord) {
		n, err := r.Obfuscator.Write(record)
		written += n
		if err != nil {
			return written, err
		}
	}
	return written, nil
}

// packetConn collects what gotd writes in small pieces, and sends it together, as Telegram's apps do.
// An internet provider could recognize a connection by smaller packets.
type packetConn struct {
	net.Conn
	unsent  *bufio.Writer
	opening bool // whether the handshake of the obfuscation is still running
}

func (c *packetConn) Write(b []byte) (int, error) { return c.unsent.Write(b) }

// During the handshake, Read first sends what was written, because the server responds only to what
// it has received.
func (c *packetConn) Read(b []byte) (int, error) {
	if c.opening {
		if err := c.unsent.Flush(); err != nil {
			return 0, err
		}
	}
	return c.Conn.Read(b)
}
