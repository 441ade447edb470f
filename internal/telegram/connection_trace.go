package telegram

import (
	"context"
	"errors"
	"net"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/mtproto"
	"github.com/gotd/td/rpc"

	"github.com/teleplay/teleplay/internal/health/calltrace"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/tgconv"
)

// In the trace, these stand in the place of a method.
const (
	traceConnect = "(connect)" // includes making an auth key, and initConnection
	traceLost    = "(connection lost)"
)

// invoke sends a request on a connection, and records it in the trace. Each request after initConnection goes through it.
func (l *lane) invoke(ctx context.Context, conn *mtproto.Conn, updates bool, request bin.Encoder, response bin.Decoder) error {
	r, sent := tgconv.TracedRequest(request), request
	r.Bot, r.DC, r.Storage = l.bot, l.dc, r.Channel != 0 && r.Channel == l.connector.storage().Current()
	if !updates {
		sent = withoutUpdates(request)
	}
	call, began := l.connector.Trace.Begin(r), time.Now()
	err := l.bypass.Invoke(ctx, conn, sent, response)
	if err != nil {
		l.connector.Trace.End(call, tracedCallError(err, time.Since(began)))
		return err
	}
	l.connector.Trace.End(call, tgconv.TracedResponse(request, response))
	return nil
}

// tracedCallError does not count a call as failed if its connection was closed before the response was due. If the
// connection has failed, tracedConnection records that.
func tracedCallError(err error, took time.Duration) calltrace.Result {
	if took < callTimeout && (errors.Is(err, context.Canceled) || errors.Is(err, rpc.ErrEngineClosed) || errors.Is(err, net.ErrClosed)) {
		return calltrace.Result{Kind: "ended with its connection"}
	}
	return tracedError(err)
}

func tracedError(err error) calltrace.Result {
	text, detail := errpolicy.PublicText(err)
	return calltrace.Result{Failed: true, Kind: text, Remark: detail}
}

// tracedConnection records how a connection begins and ends.
type tracedConnection struct {
	trace   *calltrace.Trace
	request calltrace.Request
	attempt calltrace.Started
	isUp    bool
}

func (c *connector) traceConnection(bot int64, dc int) *tracedConnection {
	r := calltrace.Request{Bot: bot, DC: dc, Method: traceConnect}
	return &tracedConnection{trace: c.Trace, request: r, attempt: c.Trace.Begin(r)}
}

func (c *tracedConnection) up() {
	c.isUp = true
	c.trace.End(c.attempt, calltrace.Result{Kind: "connected"})
}

// ended records why the connection has ended. After the end of ctx, that is no failure.
func (c *tracedConnection) ended(ctx context.Context, err error) {
	switch {
	case !c.isUp && ctx.Err() != nil:
		c.trace.End(c.attempt, calltrace.Result{Kind: "cancelled by TelePlay"})
	case !c.isUp:
		c.trace.End(c.attempt, tracedError(err))
	case ctx.Err() == nil && !errors.Is(err, errTakenOver):
		c.request.Method = traceLost
		c.trace.End(c.trace.Begin(c.request), tracedError(err))
	}
}
