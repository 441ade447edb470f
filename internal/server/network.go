package server

import (
	"context"
	"net"

	"github.com/teleplay/teleplay/ring"
)

// Network lets a node use a simulated network. Each function that is nil stands for the real one.
type Network struct {
	Listen  func(address string) (net.Listener, error)                  // for clients and other nodes
	Dial    func(ctx context.Context, address string) (net.Conn, error) // to another node
	NewRing func(ring.Options) (*ring.Ring, error)
}

// listen opens a port in the simulated network, or else with the function system.
func (n Network) listen(address string, system func(string) (net.Listener, error)) (net.Listener, error) {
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
