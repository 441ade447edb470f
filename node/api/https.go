package api

import (
	"context"
	"crypto/tls"
	"net"
)

// HTTPS is the automatic HTTPS of a node, beside its plain port, and what it knows about that of the other nodes.
// Only Listen waits.
type HTTPS interface {
	// Listen waits until the port for HTTPS is open. It returns nil if this node has none, or if ctx ends first.
	Listen(ctx context.Context) (net.Listener, *tls.Config)
	// Origin returns "https://NAME:PORT" while this node serves a valid certificate there, and otherwise "". Port 443 is left out.
	Origin() string
	// OriginOf is Origin for the node with this site and URL in the list of members.
	OriginOf(site, url string) string
	// Origins returns each Origin that is not empty, of all nodes.
	Origins() []string
}

// NoHTTPS implements HTTPS for a cluster without it.
type NoHTTPS struct{}

func (NoHTTPS) Listen(context.Context) (net.Listener, *tls.Config) { return nil, nil }
func (NoHTTPS) Origin() string                                     { return "" }
func (NoHTTPS) OriginOf(_, _ string) string                        { return "" }
func (NoHTTPS) Origins() []string                                  { return nil }
