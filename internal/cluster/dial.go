package cluster

import (
	"context"
	"errors"
	"maps"
	"net"
	"net/http"
	"time"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/ring"
)

// Network lets tests replace the network with a simulated one. Where a function is nil, the real network is used.
type Network struct {
	Listen  func(address string) (net.Listener, error)                  // opens the ports for clients and for other nodes
	Dial    func(ctx context.Context, address string) (net.Conn, error) // connects to another node
	NewRing func(ring.Options) (*ring.Ring, error)
}

// Open returns a listener for address. It calls n.Listen if that is set, and otherwise system().
func (n Network) Open(address string, system func(string) (net.Listener, error)) (net.Listener, error) {
	if n.Listen != nil {
		return n.Listen(address)
	}
	return system(address)
}

func (n Network) newRing(o ring.Options) (*ring.Ring, error) {
	if n.NewRing != nil {
		return n.NewRing(o)
	}
	return ring.New(o)
}

func listenTCP(address string) (net.Listener, error) { return net.Listen("tcp", address) }

// reachTimeout is how long Reach waits for a response.
const reachTimeout = 5 * time.Second

// Reach checks that TelePlay answers at an address. It requests /health, and fails unless isOurs() accepts the headers of the response.
func (n Network) Reach(ctx context.Context, address config.Origin, header http.Header, isOurs func(http.Header) bool) error {
	ctx, cancel := context.WithTimeoutCause(ctx, reachTimeout, errors.New("no answer came in time"))
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, string(address)+"/health", nil)
	if err != nil {
		return err
	}
	maps.Copy(req.Header, header)
	transport := &http.Transport{Proxy: http.ProxyFromEnvironment, DisableKeepAlives: true}
	defer transport.CloseIdleConnections()
	if n.Dial != nil {
		transport.Proxy = nil
		transport.DialContext = func(_ context.Context, _, address string) (net.Conn, error) { return n.Dial(ctx, address) }
	}
	resp, err := transport.RoundTrip(req)
	if err != nil {
		return err
	}
	resp.Body.Close()
	if !isOurs(resp.Header) {
		return errors.New("another server responds there")
	}
	return nil
}
