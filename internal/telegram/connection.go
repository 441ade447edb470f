package telegram

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/mtproto"
	"github.com/gotd/td/telegram"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram/internal/dial"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/flow"
	"github.com/teleplay/teleplay/internal/telegram/internal/wire"
)

// lane keeps one MTProto connection of one bot to one data centre open. When the connection breaks,
// the lane usually opens a new one. Any number of requests may be in flight on it.
//
// gotd's own connection pool is not used for downloads. It allows only one request at a time on
// each connection, may let a caller wait while later ones are served, and loses a connection when a
// request is cancelled while that connection is being opened.
//
// The lane sends requests with a context that has no deadline and is never cancelled. After a
// cancellation gotd would still wait for a response from Telegram, and a deadline could interrupt a
// write on the shared connection. Callers that want to wait only for a limited time use timers.
type lane struct {
	connector   *connector
	bot         int64
	dc          int
	forUploads  bool // whether the lane carries only parts of uploads, which may need minutes
	preferMedia bool // whether the lane prefers the data centre's addresses that are only for transferring files

	// onUpdates receives updates, which Telegram sends without a request. It is called from many
	// goroutines and must not block. If it is nil, the lane asks Telegram not to send updates.
	onUpdates func(*bin.Buffer) error
	// onConnected is called when the lane has a new connection or a new MTProto session. onRefused
	// is called when Telegram has closed the connection because the bot has too many connections.
	// Both functions may be nil. mayReconnect reports whether the lane should open a new connection
	// after the loss of one; nil means always.
	onConnected, onRefused func()
	mayReconnect           func() bool

	// prepare is called on each new connection before the lane uses it. made says whether the auth
	// key is new. If prepare returns an error, the lane closes the connection.
	prepare func(ctx context.Context, call tg.Invoker, made bool) error

	// pace returns when bytes of a large frame may be written, and how many of the n that remain. It may be nil.
	pace func(n int) int

	responses atomic.Int64 // number of responses so far, including late ones and errors
	firstRTT  atomic.Int64 // how long a call took at the start of the latest connection in ns, which measures the round trip time

	mu      sync.Mutex
	key     [256]byte // auth key of the latest connection; zero = there was no connection yet
	conn    *mtproto.Conn
	endConn context.CancelCauseFunc
	up      chan struct{} // this channel is closed while the lane is connected
	pending int
	retired bool // whether the lane closes as soon as no request waits for a response any more

	closed context.Context // this context ends when the lane is closed and will never connect again
	close  func()
	calls  sync.WaitGroup // counts the running requests, so that run can wait for them; call Add only while mu is held and conn is not nil

	bypass wire.Bypass
	meter  flow.LaneMeter
	laneTraffic
}

func newLane(c *connector, bot int64, dc int) *lane {
	l := &lane{connector: c, bot: bot, dc: dc, up: make(chan struct{}), meter: flow.LaneMeter{Line: &c.meter}}
	l.closed, l.close = context.WithCancel(context.Background())
	return l
}

const (
	// The wait before a lost connection is opened again grows from minReconnectBackoff to
	// maxReconnectBackoff. Both times are short, because a bot should be connected again at most 5
	// s after an outage of Telegram has ended. For the same reason, an attempt to connect that
	// hangs ends after the connectTimeout of package dial.
	minReconnectBackoff = 200 * time.Millisecond
	maxReconnectBackoff = 3 * time.Second
)

// run keeps the lane connected. It returns nil when ctx ends, the lane is closed, or mayReconnect
// returns false. It returns an error if a new connection cannot help. The caller must then handle
// the error and close the lane.
func (l *lane) run(ctx context.Context) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	defer context.AfterFunc(l.closed, stop)()
	defer l.calls.Wait()
	shared := l.connector.Keys.dataCentre(l.dc)
	backoff := minReconnectBackoff
	keyErrors := 0
	for {
		if !shared.WaitTurn(ctx) {
			return nil
		}
		began := time.Now()
		up, err := l.connect(ctx)
		if ctx.Err() != nil {
			return nil
		}
		if !up {
			shared.ConnectFailed()
		}
		do := errpolicy.Decide(err)
		if up {
			keyErrors = 0
		}
		if errors.Is(err, errpolicy.ErrKeyUnknown) {
			if keyErrors++; l.keyMayWork(keyErrors) {
				do = errpolicy.Decide(errpolicy.ErrClosed) // reconnect with the same auth key, as after a lost connection
			}
		}
		switch do.Action {
		case errpolicy.ActionOtherHelper, errpolicy.ActionRetryLater, errpolicy.ActionFewerLanes, errpolicy.ActionPauseMethod:
		default:
			return err
		}
		took := time.Since(began)
		l.connector.clock.Doubt() // a wrong time may be why the connection was lost
		refused := do.Action == errpolicy.ActionFewerLanes
		if refused {
			shared.ConnectRefused()
		}
		if up && took > maxReconnectBackoff {
			backoff = minReconnectBackoff
		}
		l.connector.Log.Debug("connection to Telegram lost or not opened", "bot", l.bot, "dc", l.dc, "err", err.Error())
		if refused && l.onRefused != nil {
			l.onRefused()
		} else if !refused && l.mayReconnect != nil && !l.mayReconnect() {
			return nil
		}
		wait := jitter(max(backoff, do.Wait))
		if do.Action == errpolicy.ActionOtherHelper && !up { // the failed attempt to connect took time too, so wait less
			wait -= took
		}
		if sleep.For(ctx, max(wait, 0)) != nil || (!refused && l.mayReconnect != nil && !l.mayReconnect()) { // the first lane may be lost by now
			return nil
		}
		backoff = sleep.NextBackoff(backoff, minReconnectBackoff, maxReconnectBackoff)
	}
}

// keyMayWork reports whether the lane should connect again with its auth key, although the server
// has said that it does not know the key. keyErrors is how many times in a row that has happened.
// The first time may be a mistake of the server, and some servers may not know a new key yet.
func (l *lane) keyMayWork(keyErrors int) bool {
	keys := l.connector.Keys
	if k, ok := keys.Key(l.bot, l.dc); !ok || k.Value != l.lastKey() {
		return false // another lane of the bot has found that the auth key is dead, and has deleted it
	}
	return keyErrors == 1 || keys.newKeyWait(l.bot, l.dc) > 0
}

// connect opens one connection and returns when that connection has ended. up reports whether the
// connection worked, so that the lane used it.
func (l *lane) connect(ctx context.Context) (up bool, err error) {
	var watching sync.WaitGroup
	defer watching.Wait()
	lifetime := ctx
	ctx, end := context.WithCancelCause(ctx)
	defer end(nil)
	connector := l.connector
	if l.onUpdates != nil {
		connector.Keys.sessions.takeOver(l)
	}
	key, known := connector.Keys.Key(l.bot, l.dc)
	if !known && l.prepare == nil && (l.forUploads || l.lastKey() != [256]byte{}) {
		// The auth key was deleted by another botClient of the same bot, and the bot's login has ended with the key.
		return false, errpolicy.ErrKeyUnknown
	}
	if !known { // another connection of this bot may have deleted a dead auth key, so wait until a new one may be made
		if sleep.For(ctx, connector.Keys.newKeyWait(l.bot, l.dc)) != nil {
			return false, ctx.Err()
		}
		key, known = connector.Keys.Key(l.bot, l.dc)
	}
	traced := connector.traceConnection(l.bot, l.dc)
	defer func() { traced.ended(lifetime, err) }()
	conn, err := connector.dialer.Dial(ctx, l.dc, l.preferMedia && known)
	if err != nil {
		return false, err
	}
	*conn.Large = wire.LargeFrames{Read: l.meter.Read, Pace: l.pace}
	// After the end of ctx, gotd closes the connection only when all calls have returned. A call
	// whose write hangs never returns, so the connection is closed here.
	closed := make(chan struct{})
	context.AfterFunc(ctx, func() { defer close(closed); _ = conn.Close() })
	defer func() { end(nil); <-closed }()
	defer func() {
		// An address that is only for transferring files did not work, but the other addresses may.
		if conn.MediaOnly && lifetime.Err() == nil && (!up || errors.Is(err, errpolicy.ErrKeyUnknown)) {
			connector.Keys.dataCentre(l.dc).MediaFailed(connector.Now())
		}
	}()
	release := func() {}
	if !known {
		if release, err = connector.Keys.acquireExchange(ctx); err != nil {
			return false, err
		}
		defer release()
		if key, known = connector.Keys.Key(l.bot, l.dc); known { // another lane of this bot has made the auth key in the meantime
			release()
		}
	}
	// Begin to check for silence only now, because nothing was sent on the connection while the lane waited for
	// permission to make an auth key.
	watching.Go(func() { conn.EndWhenSilent(ctx, end, l.isInFrame) })
	cipher := l.bypass.Cipher(wire.Cipher{Rand: connector.Rand})
	capture := &keyCapture{Cipher: cipher, store: func(k Key) error {
		defer release()
		l.setKey(k)
		return connector.Keys.putNew(l.bot, l.dc, k)
	}}
	if !known {
		cipher = capture
	}
	options := mtproto.Options{
		DC: l.dc, PublicKeys: connector.serverKeys, Random: connector.Rand, Clock: connector.clock, Cipher: cipher,
		Handler: mtprotoHandler{l}, PingInterval: dial.PingInterval, PingTimeout: dial.PingTimeout,
		ExchangeTimeout: exchangeTimeout, ServerTime: connector.clock.ServerTime(), RetryInterval: noResend, SaltFetchInterval: saltInterval,
		CompressThreshold: -1, // the wire.Bypass needs this
	}
	if l.forUploads {
		options.PingTimeout, options.RequestTimeout = uploadPingTimeout, uploadServiceTimeout
		defer connector.Keys.dataCentre(l.dc).MayStayOpen(dial.PingInterval + uploadPingTimeout)
	}
	if known {
		l.setKey(key)
		options.Key, options.Salt = key.auth(), key.Salt
	}
	mtprotoConn := wire.NewConn(conn, options)
	err = mtprotoConn.Run(ctx, func(ctx context.Context) error {
		if err := l.initConnection(ctx, end, mtprotoConn, !known); err != nil {
			return err
		}
		up = true
		traced.up()
		l.mu.Lock()
		l.conn, l.endConn = mtprotoConn, end
		close(l.up)
		l.mu.Unlock()
		if l.onConnected != nil {
			l.onConnected()
		}
		began := time.Now()
		if mtprotoConn.Ping(ctx) == nil { // the first call often takes one more round trip, for a proxy or a salt
			first, ping := l.firstRTT.Load(), int64(time.Since(began))
			l.firstRTT.Store(min(first, max(ping, first-ping)))
		}
		<-ctx.Done()
		return ctx.Err()
	})
	l.mu.Lock()
	if l.conn == mtprotoConn {
		l.conn, l.up = nil, make(chan struct{})
	}
	l.mu.Unlock()
	if failed := capture.storeError(); failed != nil {
		return up, failed
	}
	if cause := context.Cause(ctx); cause != nil && ctx.Err() != nil && cause != ctx.Err() {
		return up, cause
	}
	if err == nil {
		err = errpolicy.ErrClosed
	}
	return up, err
}

// initConnection makes the first calls on a new connection. made says whether the auth key is new.
// On a timeout it closes the connection by calling end. A deadline in ctx would take longer,
// because gotd would then also wait for Telegram to confirm the cancellation.
func (l *lane) initConnection(ctx context.Context, end context.CancelCauseFunc, c *mtproto.Conn, made bool) error {
	timeOut := func() { end(fmt.Errorf("open a connection to data centre %d: %w", l.dc, context.DeadlineExceeded)) }
	firstCall := time.AfterFunc(firstCallTimeout, timeOut)
	defer firstCall.Stop()
	d := device()
	var config tg.Config
	began := time.Now()
	err := c.Invoke(ctx, &tg.InvokeWithoutUpdatesRequest{Query: &tg.InvokeWithLayerRequest{
		Layer: tg.Layer,
		Query: &tg.InitConnectionRequest{
			APIID: l.connector.APIID, DeviceModel: d.DeviceModel, SystemVersion: d.SystemVersion,
			AppVersion: d.AppVersion, SystemLangCode: d.SystemLangCode, LangCode: d.LangCode,
			Query: &tg.HelpGetConfigRequest{},
		},
	}}, &config)
	if err != nil {
		return fmt.Errorf("open a connection to data centre %d: %w", l.dc, err)
	}
	firstCall.Stop()
	l.firstRTT.Store(int64(time.Since(began)))
	l.responses.Add(1) // so requests of the previous connection that time out later do not make this one seem dead
	l.connector.dialer.LearnAddresses(&config)
	if l.prepare == nil {
		return nil
	}
	defer time.AfterFunc(prepareTimeout, timeOut).Stop()
	return l.prepare(ctx, noUpdatesConn{l, c}, made)
}

// disconnect closes the lane's present connection with err as the reason. The method run then
// decides by err whether the lane connects again.
func (l *lane) disconnect(err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.conn != nil {
		l.endConn(err)
	}
}

func (l *lane) setKey(k Key) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.key = k.Value
}

func (l *lane) lastKey() [256]byte {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.key
}

func (l *lane) connected() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.conn != nil
}

// mtprotoHandler receives what gotd reports about a lane's connection: updates, and the salt of
// each new MTProto session.
type mtprotoHandler struct{ lane *lane }

func (h mtprotoHandler) OnMessage(b *bin.Buffer) error {
	if h.lane.onUpdates == nil {
		return nil
	}
	return h.lane.onUpdates(b)
}

func (h mtprotoHandler) OnSession(m mtproto.Session) error {
	if h.lane.connected() && h.lane.onConnected != nil {
		h.lane.onConnected() // Telegram has begun a new session, and updates may have been lost with the previous one
	}
	return h.lane.connector.Keys.Edit(h.lane.bot, h.lane.dc, m.Key.Value, func(k *Key) { k.Salt = m.Salt })
}

const (
	firstCallTimeout = 5 * time.Second  // time limit for the first call on a new connection
	prepareTimeout   = 15 * time.Second // time limit for copying the bot's login to another data centre (lane.prepare)
	exchangeTimeout  = 15 * time.Second // time limit for each message of the exchange that makes a new auth key
)

const (
	// noResend is how long gotd waits for an acknowledgement before it sends a request again. TCP loses nothing, so a copy would
	// only load a line that is slow already.
	noResend = 24 * time.Hour
	// saltInterval is how often gotd asks for the next salts. A salt lasts 30 more minutes at least; then Telegram refuses all requests with it.
	saltInterval = 20 * time.Minute
)

// callTimeout is the time limit for requests that download nothing, including the wait for a
// connection.
const callTimeout = 10 * time.Second

// device returns how this program describes itself to Telegram at the start of each connection.
func device() telegram.DeviceConfig {
	return telegram.DeviceConfig{DeviceModel: "TelePlay", SystemVersion: "Linux", AppVersion: "1",
		SystemLangCode: "en", LangCode: "en"}
}
