package peer

import (
	"crypto/tls"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/internal/cluster/invitation"
)

// A guest is a machine that wants to join, and so has no trusted key yet. It says so in the TLS handshake. Its connection
// has no key at all, carries one small request, and reaches only Options.Guests.

// serverTLS returns the TLS settings for the connections of other nodes and of guests.
func (w *Wire) serverTLS() *tls.Config {
	nodes, guests := w.tlsConfig(w.o.Trusted), w.tlsConfig(nil)
	guests.ClientAuth, guests.VerifyConnection = tls.NoClientCert, nil
	nodes.GetConfigForClient = func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		if w.isGuest(hello.ServerName) {
			return guests, nil
		}
		return nil, nil
	}
	return nodes
}

func (w *Wire) isGuest(serverName string) bool {
	return w.o.Guests != nil && serverName == invitation.ServerName
}

func (w *Wire) serveGuest(rc *fasthttp.RequestCtx) {
	rc.SetConnectionClose()
	if size := rc.Request.Header.ContentLength(); size <= 0 || size > invitation.MaxRequest {
		rc.SetStatusCode(fasthttp.StatusBadRequest)
		return
	}
	w.answerCall(rc, [32]byte{}, "join", w.o.Guests)
}
