package fake

import (
	"encoding/binary"
	"fmt"

	"github.com/gotd/td/tgerr"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func refuse(code int, text string) error { return tgerr.New(code, text) }

func notFound(what string) error {
	return teleplay.Fail(teleplay.ErrNotFound, "not_found", "no such "+what)
}

func invalid(format string, a ...any) error {
	return teleplay.Fail(teleplay.ErrInvalid, "bad_request", fmt.Sprintf(format, a...))
}

// transportError is an error code that a client gets instead of an MTProto message
// (core.telegram.org/mtproto/mtproto-transports#transport-errors).
type transportError int32

const (
	errKeyNotFound transportError = -404
	errWrongDC     transportError = -444
)

// errTooManyConns is the transport error −429. A client gets it if its account has too many open
// connections, or if too many new connections were made to one address of a DC. The server then
// closes the client's connection.
const errTooManyConns transportError = -429

func (e transportError) Error() string {
	if e == errWrongDC {
		return "the key exchange is for another DC"
	}
	return "the server refuses the client's auth key, key exchange or connection"
}

// sendTransportError sends the client a transport error: a frame that contains only the error code.
func (c *conn) sendTransportError(e transportError) {
	f := c.server.frames.get(4)
	binary.LittleEndian.PutUint32(f.buf[headRoom:], uint32(e))
	if e == errTooManyConns {
		f.closeBy = "server"
	}
	c.send(f)
}
