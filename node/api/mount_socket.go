package api

import (
	"context"
	"sync"
	"time"

	"github.com/fasthttp/websocket"
	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/api/internal/clientconn"
)

const (
	// socketPing is how often the node sends a ping on a WebSocket, so that proxies keep it open. A socket is closed
	// when nothing has arrived for socketSilence.
	socketPing, socketSilence = 30 * time.Second, 100 * time.Second
	maxSocketMessage          = 4096 // in bytes
)

var errNoUpgrade = teleplay.Fail(teleplay.ErrInvalid, "bad_request", "This route needs a WebSocket. A proxy must pass on the headers Upgrade and Connection.")

// ServeSocket opens a WebSocket, for a Mount with OnFollowers. The node sends greeting, and then what answer
// returns for each message, unless that is nil. The socket is closed when the login ends or the node shuts down.
func (c Call) ServeSocket(greeting []byte, answer func(message []byte) []byte) error {
	a, viewer, disconnect := c.api, c.Viewer, c.q.disconnector()
	upgrader := websocket.FastHTTPUpgrader{
		ReadBufferSize: 512, WriteBufferSize: 512,
		CheckOrigin: func(*fasthttp.RequestCtx) bool { return c.q.route.protocol.AnyOrigin },
		Error:       func(*fasthttp.RequestCtx, int, error) {},
	}
	if upgrader.Upgrade(c.RequestCtx, func(socket *websocket.Conn) {
		a.openSockets.RLock()
		defer a.openSockets.RUnlock()
		release, err := a.limits.Sockets.Take(viewer.User.ID) // it is taken only here, because fasthttp does not call this function if the client has gone
		if err != nil {
			return
		}
		defer release()
		stopWatching, err := a.access.Watch(viewer, disconnect)
		if err != nil {
			return
		}
		defer stopWatching()
		defer context.AfterFunc(a.whileServing, disconnect)()
		answerMessages(socket, greeting, answer)
	}) != nil {
		return errNoUpgrade
	}
	return nil
}

// answerMessages returns when the socket fails.
func answerMessages(socket *websocket.Conn, greeting []byte, answer func([]byte) []byte) {
	done := make(chan struct{})
	var pings sync.WaitGroup
	defer pings.Wait()
	defer close(done)
	pings.Go(func() {
		for tick := time.Tick(socketPing); ; {
			select {
			case <-tick:
				_ = socket.WriteControl(websocket.PingMessage, nil, time.Now().Add(clientconn.ResponseStall)) // after an error, reading fails too
			case <-done:
				return
			}
		}
	})
	extend := func(string) error { return socket.SetReadDeadline(time.Now().Add(socketSilence)) }
	socket.SetPongHandler(extend)
	socket.SetReadLimit(maxSocketMessage)
	for out := greeting; (out == nil || socket.WriteMessage(websocket.TextMessage, out) == nil) && extend("") == nil; {
		_, message, err := socket.ReadMessage()
		if err != nil {
			return
		}
		out = answer(message)
	}
}
