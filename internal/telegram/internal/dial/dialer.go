// Package dial opens connections to Telegram's data centres, directly or through a proxy. It chooses the address,
// limits how often connections are opened, and measures Telegram's time. It knows nothing about bots and their
// logins.
package dial

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/gotd/td/telegram/dcs"
	"github.com/gotd/td/tg"
	"github.com/gotd/td/transport"

	"github.com/teleplay/teleplay/internal/telegram/internal/wire"
)

// dialTimeout is the time limit for one attempt to connect to a data centre.
const dialTimeout = 10 * time.Second

const (
	connectTimeout      = 3 * time.Second
	firstConnectTimeout = time.Second // time limit for connecting to an address that has never failed, if the data centre has other addresses
)

// Options configure a Dialer. Only Proxy is optional.
type Options struct {
	Servers dcs.List // the addresses to use until Telegram has sent its own list
	Proxy   Proxy
	Dial    dialFunc         // opens the TCP connections to Telegram or to the proxy
	Now     func() time.Time // returns the local time
	Rand    io.Reader
	Frames  *wire.FramePool
	// DataCentre returns the state that all Dialers of this process share for a data centre.
	DataCentre func(dc int) *DataCentre
}

// Dialer opens connections to Telegram's data centres. Any goroutine may call its methods.
type Dialer struct {
	options Options
	dialTCP dialFunc // opens TCP connections, through the proxy if it is a SOCKS5 proxy

	mu        sync.Mutex
	addresses dcs.List
}

// New returns a Dialer. It opens no connection.
func New(o Options) (*Dialer, error) {
	dialTCP, err := o.Proxy.dialer(trackConns(o.Dial))
	if err != nil {
		return nil, err
	}
	return &Dialer{options: o, dialTCP: dialTCP, addresses: o.Servers}, nil
}

// Servers returns the known addresses of all data centres.
func (d *Dialer) Servers() dcs.List {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.addresses
}

// HasAddress reports whether a general address of a data centre is known.
func (d *Dialer) HasAddress(dc int) bool { return len(d.addressesOf(dc, false)) > 0 }

// LearnAddresses stores the addresses of all data centres, which Telegram sends in response to
// help.getConfig.
func (d *Dialer) LearnAddresses(config *tg.Config) {
	if len(config.DCOptions) == 0 {
		return
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.addresses.Options = config.DCOptions
}

// Dial opens a connection to a data centre. With preferMedia set it prefers addresses that are only for transferring files.
func (d *Dialer) Dial(ctx context.Context, dc int, preferMedia bool) (*Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, dialTimeout)
	defer cancel()
	ctx, opened := newDialCleanup(ctx)
	conn, err := d.dialAddress(ctx, dc, preferMedia)
	if err != nil {
		return nil, fmt.Errorf("connect to data centre %d: %w", dc, err)
	}
	if !opened.keepOpen() {
		_ = conn.Close()
		return nil, fmt.Errorf("connect to data centre %d: %w", dc, context.Cause(ctx))
	}
	return conn, nil
}

func (d *Dialer) dialAddress(ctx context.Context, dc int, preferMedia bool) (*Conn, error) {
	shared := d.options.DataCentre(dc)
	if media := d.addressesOf(dc, true); preferMedia && len(media) > 0 && shared.mayTryMedia(d.options.Now()) {
		conn, err := d.dialOne(ctx, shared, media)
		if err == nil || ctx.Err() != nil {
			return conn, err
		}
		shared.MediaFailed(d.options.Now())
		if !shared.WaitTurn(ctx) {
			return nil, context.Cause(ctx)
		}
	}
	return d.dialOne(ctx, shared, d.addressesOf(dc, false))
}

// addressesOf returns the addresses of a data centre: with media set those that are only for
// transferring files, otherwise the general ones. Telegram's list contains some addresses twice;
// the result does not. If an MTProxy is used, its address replaces those of all data centres.
func (d *Dialer) addressesOf(dc int, media bool) (list []tg.DCOption) {
	for _, o := range d.Servers().Options {
		if p := d.options.Proxy; p.secret != "" {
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
func (d *Dialer) dialOne(ctx context.Context, shared *DataCentre, list []tg.DCOption) (*Conn, error) {
	address, limit, ok := shared.choose(list)
	if !ok {
		return nil, errors.New("no address of this data centre can be used")
	}
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	large := new(wire.LargeFrames)
	raw, err := d.open(ctx, address, large)
	if err != nil {
		shared.addressFailed(address)
		return nil, err
	}
	if !shared.connected(address) {
		return nil, errors.Join(errors.New("new connection closed: other connections to this data centre use the other IP version (IPv4 or IPv6)"), raw.Close())
	}
	conn := &Conn{Conn: raw, MediaOnly: address.MediaOnly, Large: large, sending: make(chan struct{}, 1)}
	conn.onClose = sync.OnceFunc(func() { shared.disconnected(address, conn.received.Load() > 0) })
	return conn, nil
}

// open connects to the server at an address.
func (d *Dialer) open(ctx context.Context, address tg.DCOption, large *wire.LargeFrames) (transport.Conn, error) {
	conn, err := d.dialTCP(ctx, "tcp", hostPort(address))
	if err != nil {
		return nil, err
	}
	return wire.Handshake(ctx, conn, address, d.options.Rand, d.options.Frames, large)
}
