package fake

import (
	"context"

	"github.com/gotd/td/bin"
)

// call is one RPC call of a client, as its handler gets it.
type call struct {
	ctx         context.Context
	server      *Server
	conn        *conn
	session     int64
	forgetQuery func()   // marks the RPC call as never received, so that the client can send it again with the same msg_id
	key         *authKey // the client's auth key; key.account() is 0 if no bot is logged in with it
	dc          int
	layer       int
	noUpdates   bool
	msgID       int64
	account     int64 // id of the bot that was logged in just before the server ran the RPC call; 0 = none
}

// handler answers the calls of one RPC method. b starts with the id of the method. The client gets
// a *tgerr.Error as rpc_error, a decoding error from gotd as 400 INPUT_CONSTRUCTOR_INVALID, and any
// other error as 500 INTERNAL, which is also logged. Several handlers can run at once for one
// connection.
type handler func(c *call, b *bin.Buffer) (bin.Encoder, error)
