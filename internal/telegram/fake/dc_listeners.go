package fake

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"net/netip"
	"strconv"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/freeport"
)

// dataCentre has the listeners of one data centre (DC), and the DC's outage if a test has ordered
// one.
type dataCentre struct {
	gate gate // while this gate is shut, clients can connect to the data centre, but no bytes flow

	mu        sync.Mutex
	listeners []*dcListener
	timer     *time.Timer // opens the DC's closed ports at the end of an outage, and tries again after a failure
	ended     bool        // whether the server is stopping, so that this data centre never opens its ports again
}

// dcListener is one address at which a DC accepts connections. An outage that refuses connections
// closes the address's listener; after the outage a new listener replaces it.
type dcListener struct {
	dcEndpoint
	listenAddr  string // the address on which the DC listens; clients may be told another one
	listener    net.Listener
	newListener chan net.Listener
}

func newDCListener(a dcEndpoint, listener net.Listener) *dcListener {
	d := &dcListener{dcEndpoint: a, listenAddr: listener.Addr().String(), listener: listener, newListener: make(chan net.Listener, 1)}
	d.newListener <- listener
	return d
}

// end closes the DC's listeners when the server stops.
func (dc *dataCentre) end() {
	dc.mu.Lock()
	defer dc.mu.Unlock()
	dc.ended = true
	if dc.timer != nil {
		dc.timer.Stop()
		dc.timer = nil
	}
	for _, d := range dc.listeners {
		if d.listener != nil {
			_ = d.listener.Close()
		}
	}
}

// isCurrent reports whether the DC's address d still uses the given listener. It returns false if
// an outage has closed the listener.
func (dc *dataCentre) isCurrent(d *dcListener, listener net.Listener) bool {
	dc.mu.Lock()
	defer dc.mu.Unlock()
	return d.listener == listener
}

// acceptLoop accepts connections at one address of a DC until ctx ends, also after outages.
func (s *Server) acceptLoop(ctx context.Context, dc *dataCentre, d *dcListener) {
	for {
		select {
		case listener := <-d.newListener:
			s.accept(ctx, listener, dc, d)
		case <-ctx.Done():
			return
		}
	}
}

// defaultPort is the port in the address of the first DC if the server has no sockets
// (Options.Memory) and Options.Listen has port 0.
const defaultPort = 24430

// listen opens a listener for each DC, and then one for the media-only address of the last DC. With
// Options.RealisticAddresses it then does the same for IPv6. After an error no listener stays open.
func (o *Options) listen(ctx context.Context) (list []dcEndpoint, listeners []net.Listener, err error) {
	host, p, err := net.SplitHostPort(o.Listen)
	if err != nil {
		return nil, nil, fmt.Errorf("the address to listen on must have the form host:port, not %q: %w", o.Listen, err)
	}
	port, err := strconv.Atoi(p)
	if err != nil {
		return nil, nil, fmt.Errorf("the port of the address to listen on must be a number, but the address is %q", o.Listen)
	}
	n := len(o.DCs) + 1
	if port == 0 {
		if port, err = o.choosePorts(ctx, n); err != nil {
			return nil, nil, err
		}
	}
	advertise := cmp.Or(o.Advertise, host)
	defer func() {
		if err != nil {
			for _, l := range listeners {
				_ = l.Close()
			}
		}
	}()
	for i := range 2 * n {
		if i == n {
			if !o.RealisticAddresses {
				break
			}
			host, advertise = "::1", "::1"
		}
		a := dcEndpoint{DC: o.DCs[min(i%n, len(o.DCs)-1)], MediaOnly: i%n == len(o.DCs)}
		at := port
		if port != 0 {
			at += i % n
		}
		l, err := o.listenAt(ctx, net.JoinHostPort(host, strconv.Itoa(at)))
		if err != nil {
			return nil, listeners, fmt.Errorf("open the port of DC %d: %w", a.DC, err)
		}
		listeners = append(listeners, l)
		_, p, _ := net.SplitHostPort(l.Addr().String())
		a.Addr = net.JoinHostPort(advertise, p)
		list = append(list, a)
	}
	return list, listeners, nil
}

// choosePorts returns the first of count consecutive ports, which are reserved until ctx ends. So no other socket
// gets them while an outage has closed them. With more ports than freeport reserves it returns 0, and the system chooses them.
func (o *Options) choosePorts(ctx context.Context, count int) (int, error) {
	if o.Memory {
		return defaultPort, nil
	}
	if count > freeport.Count {
		return 0, nil
	}
	first, lock, err := freeport.Reserve()
	if err != nil {
		return 0, fmt.Errorf("choose the ports of the DCs: %w", err)
	}
	context.AfterFunc(ctx, func() { _ = lock.Close() })
	return first, nil
}

func (o *Options) listenAt(ctx context.Context, addr string) (net.Listener, error) {
	if o.Memory {
		at, err := netip.ParseAddrPort(addr)
		if err != nil {
			return nil, err
		}
		return newMemoryListener(at), nil
	}
	return (&net.ListenConfig{}).Listen(ctx, "tcp", addr)
}
