package fake

import (
	"context"
	"errors"
	"fmt"
	"io"
	"runtime/debug"
	"strings"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/mt"
	"github.com/gotd/td/tg"
	"github.com/gotd/td/tgerr"
	"github.com/teleplay/teleplay/internal/sleep"
)

// unwrapCall removes the wrappers of an RPC call, like invokeWithLayer, and stores for the auth key
// what they say about the client. It must run in the order in which the calls arrive. Then a client
// may send further calls right after the one with initConnection, without waiting for its response.
func (s *Server) unwrapCall(k *authKey, body []byte) wrappedQuery {
	var w wrappedQuery
	if err := catchPanic(func() (err error) {
		w, err = unwrap(body)
		return err
	}); err != nil {
		id, _ := (&bin.Buffer{Buf: body}).PeekID()
		return wrappedQuery{method: id, invalid: errUnreadable} // the call cannot be decoded; only the id at its start is known
	}
	if layer, _ := k.updateInit(0, false); w.layerMissing && layer == 0 && w.invalid == nil {
		w.invalid = errLayer
	}
	if w.invalid != nil {
		return w // an invalid call does not change what the server knows about the client
	}
	if w.layer != 0 && w.layer != tg.Layer && olderIDs[w.layer] == nil {
		s.reportLayer(k, w.layer)
	}
	w.layer, w.inited = k.updateInit(w.layer, w.inited)
	w.body = fromLayer(w.layer, w.method, w.body)
	return w
}

// dispatch runs one RPC call, logs it and counts it in the statistics. It returns the response,
// which may be an rpc_error, and how to send it.
func (s *Server) dispatch(ctx context.Context, ss *mtprotoSession, c *conn, msgID int64, q wrappedQuery) (response bin.Encoder, how responseOptions) {
	start := time.Now() // measure with the true time, because a test can change the clock that clients see
	name, args := s.methodName(q.method), parseCallArgs(q.method, q.body)
	running := s.stats.begin(ss.key.account(), name)
	s.sessionLog.called(ss, c)
	if think := c.shape().Think; think > 0 {
		sleep.For(ctx, think)
	}
	callErr := q.invalid
	if callErr == nil {
		callErr = ss.waitFor(ctx, msgID, q.after)
	}
	k := &call{
		ctx: ctx, server: s, conn: c, session: ss.id, key: ss.key, dc: c.dc, layer: q.layer,
		noUpdates: q.noUpdates, msgID: msgID, account: ss.key.account(), forgetQuery: func() { ss.forgetQuery(msgID) },
	}
	// An earlier call for which this call has waited may have logged in a bot. This call then
	// counts for that bot.
	running.charge(k.account)
	subscribes := callErr == nil && q.inited && !q.noUpdates && !neverSubscribes(name) && !s.awayFromHome(k)
	if subscribes && k.account != 0 {
		// Subscribe the session to updates before the handler runs. Otherwise a client that calls
		// updates.getState could miss an update that comes right after the returned state.
		ss.updates.Store(true)
	}
	if callErr == nil && s.exceedsMainSessions(ss, k, name) {
		s.endDuplicatedKey(ss.key)
	}
	var err error
	switch refusal := ss.key.revokedWith(); {
	case refusal == errDuplicated:
		err, how.closeBy = tgerr.New(406, refusal), "duplicate"
	case callErr != nil:
		err = callErr
	case !q.inited:
		err = tgerr.New(400, "CONNECTION_NOT_INITED")
	case refusal != "" && !strings.HasPrefix(name, "auth.") && name != "help.getConfig":
		err = tgerr.New(401, refusal)
	default:
		response, how, err = s.runWithFaults(k, q, name, args)
	}
	if account := ss.key.account(); account != k.account {
		// The auth key now belongs to another account, usually because this call was a login or
		// logout. A login stays valid even if it gives the bot too many connections. The server
		// then closes this connection, and the client gets the response on the next allowed one.
		if !c.joinAccount(ss.key) {
			c.sendTransportError(errTooManyConns)
		}
		if subscribes && account != 0 {
			ss.updates.Store(true)
		}
	}
	var rpcErr *tgerr.Error
	if err != nil {
		if rpcErr = toRPCError(err); rpcErr == nil {
			s.log.Error("RPC call failed with an internal error", "method", name, "account", k.account, "err", err)
			rpcErr = errInternal
		}
		response = rpcError(rpcErr)
	}
	took := time.Since(start)
	n, result := fileSize(response), "ok"
	switch {
	case how.lost:
		n, result, rpcErr = 0, "lost", nil
	case rpcErr != nil:
		result = rpcErr.Message
	}
	running.end(rpcErr, !how.lost, n)
	s.calls.add(callEntry{
		Date: jsonTime{s.clock.trueTime()}, Method: name, Account: k.account, DC: c.dc, Connection: c.id,
		Args: args.forLog(), Result: result, Took: jsonDuration(took.Round(time.Microsecond)), Bytes: n, Fault: how.fault,
	})
	return response, how
}

// runHandler calls the handler of an RPC method. Clients may send an InputPeer where the schema
// wants an InputChannel or InputUser. Decoding the request then fails with an unexpected
// constructor. runHandler replaces this constructor by the matching one and tries again.
func (s *Server) runHandler(k *call, id uint32, body []byte) (bin.Encoder, error) {
	h := s.methods[id]
	if h == nil {
		return nil, tgerr.New(400, fmt.Sprintf("NOT_IMPLEMENTED_%x", id))
	}
	var (
		response   bin.Encoder
		err        error
		unexpected *bin.UnexpectedIDErr
	)
	for retry := true; retry; {
		b := &bin.Buffer{Buf: body}
		response, err = callHandler(h, k, b)
		if retry = errors.As(err, &unexpected); retry {
			body, retry = replaceInputPeer(body, len(body)-b.Len())
		}
	}
	if err == nil && response == nil {
		err = errors.New("the method's handler returned no response")
	}
	return response, err
}

// callHandler calls the handler of an RPC method and turns a panic into an error.
func callHandler(h handler, k *call, b *bin.Buffer) (response bin.Encoder, err error) {
	err = catchPanic(func() (err error) {
		response, err = h(k, b)
		return err
	})
	if err != nil {
		return nil, err
	}
	return response, nil
}

// neverSubscribes reports whether calls of an RPC method do not subscribe their session to updates.
// These are file transfers, help.getConfig, and the calls that copy a login to another DC ("enabled
// by default for file queries", core.telegram.org/method/invokeWithoutUpdates).
func neverSubscribes(method string) bool {
	return strings.HasPrefix(method, "upload.") || method == "help.getConfig" ||
		method == "auth.importAuthorization" || method == "auth.exportAuthorization"
}

var (
	errUnreadable = tgerr.New(400, "INPUT_CONSTRUCTOR_INVALID")
	errInternal   = tgerr.New(500, "INTERNAL")
)

// toRPCError returns the error that a client gets for the error err of an RPC call, or nil if err
// is an internal error of the server.
func toRPCError(err error) *tgerr.Error {
	var (
		e          *tgerr.Error
		unexpected *bin.UnexpectedIDErr
		length     *bin.InvalidLengthError
	)
	switch {
	case errors.As(err, &e):
		return e
	case errors.As(err, &unexpected), errors.As(err, &length), errors.Is(err, io.ErrUnexpectedEOF):
		return errUnreadable
	}
	return nil
}

func rpcError(e *tgerr.Error) bin.Encoder {
	return &mt.RPCError{ErrorCode: e.Code, ErrorMessage: e.Message}
}

func fileSize(response bin.Encoder) int64 {
	n, _ := fileBytes(response)
	return int64(n)
}

// panicError is the error into which catchPanic turns a panic. It has the panic's value and stack.
type panicError struct {
	value any
	stack []byte
}

func (p *panicError) Error() string { return fmt.Sprintf("panic: %v\n%s", p.value, p.stack) }

// catchPanic calls f and turns a panic of f into an error, because no input from a client may end
// the server.
func catchPanic(f func() error) (err error) {
	defer func() {
		if r := recover(); r != nil {
			err = &panicError{r, debug.Stack()}
		}
	}()
	return f()
}
