package telegram

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"sync"

	"github.com/gotd/td/exchange"
	"github.com/gotd/td/telegram/dcs"
	"github.com/gotd/td/tg"
	"github.com/gotd/td/transport"

	"github.com/teleplay/teleplay/telegram/internal/wire"
)

// connector opens the connections of a MainBot or a Pool to Telegram. It holds what these
// connections share: the options, the servers' addresses and public keys, and the clock.
type connector struct {
	Options
	clock      *serverClock
	serverKeys []exchange.PublicKey // public keys of Telegram's servers; nil = those in gotd
	dialTCP    dialFunc             // opens TCP connections, through the proxy if it is a SOCKS5 proxy
	firstDC    int                  // data centre for a bot whose home data centre is not known yet
	frames     wire.FramePool
	accepted   acceptedDocuments

	mu        sync.Mutex
	addresses dcs.List
}

func newConnector(o Options) (*connector, error) {
	o = o.withDefaults()
	list, first, err := o.initialServers()
	if err != nil {
		return nil, err
	}
	c := &connector{Options: o, clock: newServerClock(o.Now), firstDC: first, addresses: list}
	for _, k := range o.PublicKeys {
		c.serverKeys = append(c.serverKeys, exchange.PublicKey{RSA: k})
	}
	c.dialTCP, err = o.Proxy.dialer(trackConns(o.Dial))
	return c, err
}

func (c *connector) servers() dcs.List {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.addresses
}

// learnAddresses stores the addresses of all data centres, which Telegram sends in response to
// help.getConfig.
func (c *connector) learnAddresses(config *tg.Config) {
	if len(config.DCOptions) == 0 {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.addresses.Options = config.DCOptions
}

// dial opens a connection to a data centre. If necessary, it also measures Telegram's time. With
// preferMedia set it prefers addresses that are only for transferring files.
func (c *connector) dial(ctx context.Context, dc int, preferMedia bool) (*watchedConn, error) {
	ctx, cancel := context.WithTimeout(ctx, dialTimeout)
	defer cancel()
	ctx, opened := newDialCleanup(ctx)
	conn, err := c.dialAddress(ctx, dc, preferMedia)
	if err != nil {
		return nil, fmt.Errorf("connect to data centre %d: %w", dc, err)
	}
	if c.clock.needsMeasure() {
		if err := c.clock.measure(ctx, conn, c.Options); err != nil {
			return nil, errors.Join(err, conn.Close())
		}
	}
	if !opened.keepOpen() {
		_ = conn.Close()
		return nil, fmt.Errorf("connect to data centre %d: %w", dc, context.Cause(ctx))
	}
	return conn, nil
}

// dialAny is like dial, for callers that do not try again themselves: it tries until a connection
// works, up to twice for each address of the data centre.
func (c *connector) dialAny(ctx context.Context, dc int) (conn *watchedConn, err error) {
	for range max(1, 2*len(c.addressesOf(dc, false))) {
		if conn, err = c.dial(ctx, dc, false); err == nil || ctx.Err() != nil {
			break
		}
		c.Keys.dataCentre(dc).connectFailed()
	}
	return conn, err
}

func (c *connector) dialAddress(ctx context.Context, dc int, preferMedia bool) (*watchedConn, error) {
	shared := c.Keys.dataCentre(dc)
	if media := c.addressesOf(dc, true); preferMedia && len(media) > 0 && shared.mayTryMedia(c.Now()) {
		conn, err := c.dialOne(ctx, shared, media)
		if err == nil || ctx.Err() != nil {
			return conn, err
		}
		shared.mediaFailed(c.Now())
		if !shared.waitTurn(ctx) {
			return nil, context.Cause(ctx)
		}
	}
	return c.dialOne(ctx, shared, c.addressesOf(dc, false))
}

// addressesOf returns the addresses of a data centre: with media set those that are only for
// transferring files, otherwise the general ones. Telegram's list contains some addresses twice;
// the result does not. If an MTProxy is used, its address replaces those of all data centres.
func (c *connector) addressesOf(dc int, media bool) (list []tg.DCOption) {
	for _, o := range c.servers().Options {
		if p := c.Proxy; p.secret != "" {
			o.IPAddress, o.Port, o.Secret = p.host, p.port, []byte(p.secret)
		}
		same := func(other tg.DCOption) bool { return other.IPAddress == o.IPAddress && other.Port == o.Port }
		if o.ID == dc && !o.CDN && o.MediaOnly == media && !slices.ContainsFunc(list, same) {
			list = append(list, o)
		}
	}
	return list
}

// dialOne connects to only one address in list, because Telegram limits new connections. gotd would
// connect to all of them at once.
func (c *connector) dialOne(ctx context.Context, shared *dataCentre, list []tg.DCOption) (*watchedConn, error) {
	address, limit, ok := shared.choose(list)
	if !ok {
		return nil, errors.New("no address of this data centre can be used")
	}
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	raw, err := c.open(ctx, address)
	if err != nil {
		shared.addressFailed(address)
		return nil, err
	}
	if !shared.connected(address) {
		return nil, errors.Join(errors.New("new connection closed: other connections to this data centre use the other IP version (IPv4 or IPv6)"), raw.Close())
	}
	conn := &watchedConn{Conn: raw, mediaOnly: address.MediaOnly, sending: make(chan struct{}, 1)}
	conn.onClose = sync.OnceFunc(func() { shared.disconnected(address, conn.received.Load() > 0) })
	return conn, nil
}

// open connects to the server at an address.
func (c *connector) open(ctx context.Context, address tg.DCOption) (transport.Conn, error) {
	conn, err := c.dialTCP(ctx, "tcp", hostPort(address))
	if err != nil {
		return nil, err
	}
	return wire.Handshake(ctx, conn, address, c.Rand, &c.frames)
}

// dialCleanup closes the TCP connections of an attempt to connect when the context of the attempt
// ends. It is needed because some steps of the attempt do not stop with the context.
type dialCleanup struct {
	mu    sync.Mutex
	conns []net.Conn
	ended bool
	stop  func() bool
}

type dialCleanupKey struct{}

// newDialCleanup returns a context for an attempt to connect, and the cleanup for it. When ctx
// ends, the cleanup closes the TCP connections that functions from trackConns have opened with the
// returned context.
func newDialCleanup(ctx context.Context) (context.Context, *dialCleanup) {
	d := &dialCleanup{}
	d.stop = context.AfterFunc(ctx, func() {
		d.mu.Lock()
		defer d.mu.Unlock()
		d.ended = true
		for _, c := range d.conns {
			_ = c.Close()
		}
	})
	return context.WithValue(ctx, dialCleanupKey{}, d), d
}

// keepOpen is called when an attempt to connect has succeeded. It stops the dialCleanup from
// closing the TCP connections of the attempt, and returns false if they are being closed already.
func (d *dialCleanup) keepOpen() bool { return d.stop() }

type dialFunc = func(ctx context.Context, network, address string) (net.Conn, error)

// trackConns returns a function that does the same as dial, and also adds each new TCP connection
// to the dialCleanup in its context.
func trackConns(dial dialFunc) dialFunc {
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		c, err := dial(ctx, network, address)
		d, ok := ctx.Value(dialCleanupKey{}).(*dialCleanup)
		if err != nil || !ok {
			return c, err
		}
		d.mu.Lock()
		defer d.mu.Unlock()
		if d.ended {
			_ = c.Close()
			return nil, context.Cause(ctx)
		}
		d.conns = append(d.conns, c)
		return c, nil
	}
}
