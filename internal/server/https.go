package server

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"maps"
	"net"
	"net/netip"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/cluster/certificates"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/ring"
)

// A node with automatic HTTPS tells the others its origin, so that a page with HTTPS can play from each such node. NODE_URL and
// gossip keep the plain address, which works without the internet.

// originInterval is the longest pause between two such calls. A node forgets an origin after originLife without one.
const originInterval, originLife = 15 * time.Second, time.Minute

// automaticHTTPS implements apiparts.HTTPS.
type automaticHTTPS struct {
	cluster *cluster
	own     *certificates.Service // nil = this node has no HTTPS_NAME

	mu     sync.Mutex
	others map[string]toldOrigin // by the id of the node
}

type toldOrigin struct {
	origin string
	at     time.Time
}

// HomeAddress returns the address to which HTTPS_NAME must point. It is invalid if the machine has none in a home network.
func HomeAddress(s *config.Settings) netip.Addr {
	if set := netip.Addr(s.HTTPSAddress); set.IsValid() {
		return set
	}
	if host, err := netip.ParseAddr(string(s.Host)); err == nil && !host.IsUnspecified() {
		return host
	}
	if own, ok := ring.OwnAddress(); ok {
		return own
	}
	return netip.Addr{}
}

func duckDNS(s *config.Settings) certificates.DuckDNS {
	d := certificates.DuckDNS{Name: string(s.HTTPSName), Token: s.DuckToken.Reveal(), URL: string(s.DuckURL), Wait: certificates.RecordWait}
	if s.DuckURL.IsLocal() { // a stand-in has no other servers to tell
		d.Wait = 0
	}
	return d
}

func (h *automaticHTTPS) open(c *cluster, s config.Settings, network Network) {
	h.cluster, h.others = c, map[string]toldOrigin{}
	if s.HTTPSName == "" {
		return
	}
	h.own = certificates.New(certificates.Options{
		DuckDNS: duckDNS(&s), Origin: s.HTTPSOrigin(), Address: func() netip.Addr { return HomeAddress(&s) },
		Dir: filepath.Join(string(s.DataDir), config.CertificatesDir), Authority: string(s.ACMEURL), Log: c.log,
		OpenPort: func() (net.Listener, error) {
			ln, err := network.listen(s.HTTPSBind(), config.Listen)
			if err != nil {
				return nil, fmt.Errorf("HTTPS_PORT cannot be opened: %w", err)
			}
			return ln, nil
		},
	})
}

// run keeps the certificate valid, and tells the other nodes the origin, until ctx ends.
func (h *automaticHTTPS) run(ctx context.Context) {
	if h.own == nil {
		return
	}
	var tasks sync.WaitGroup
	if h.cluster.ring != nil {
		tasks.Go(func() { h.announce(ctx) })
	}
	h.own.Run(ctx)
	tasks.Wait()
}

func (h *automaticHTTPS) announce(ctx context.Context) {
	var last toldOrigin
	for ctx.Err() == nil {
		changed := h.cluster.ring.Changed()
		if origin := h.Origin(); origin != last.origin || origin != "" && time.Since(last.at) >= originInterval {
			last = toldOrigin{origin, time.Now()}
			h.tellOthers(ctx, origin)
		}
		select {
		case <-changed:
			last.at = time.Time{}
		case <-time.After(time.Second):
		case <-ctx.Done():
		}
	}
}

func (h *automaticHTTPS) tellOthers(ctx context.Context, origin string) {
	ctx, cancel := context.WithTimeout(ctx, settingsTimeout)
	defer cancel()
	var calls sync.WaitGroup
	for _, m := range h.cluster.members("", "")[1:] {
		if m.State != ring.Gone {
			calls.Go(func() { _ = h.cluster.call(ctx, string(m.ID), "https", origin, nil) }) // the next round repeats it
		}
	}
	calls.Wait()
}

// handleOrigin notes the origin of another node. It goes into headers, so its form is checked.
func (h *automaticHTTPS) handleOrigin(_ context.Context, from [32]byte, body []byte) ([]byte, error) {
	var origin string
	err := json.Unmarshal(body, &origin)
	if origin != "" && (!strings.HasPrefix(origin, "https://") || strings.Trim(origin, "abcdefghijklmnopqrstuvwxyz0123456789-.:/") != "") || err != nil {
		return nil, refuse("The body must be an origin with HTTPS.")
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.others[string(ring.Fingerprint(from).ID())] = toldOrigin{origin, time.Now()}
	return nil, nil
}

func (h *automaticHTTPS) Listen(ctx context.Context) (net.Listener, *tls.Config) {
	if h.own == nil {
		return nil, nil
	}
	return h.own.Listen(ctx)
}

func (h *automaticHTTPS) Origin() string {
	if h.own == nil {
		return ""
	}
	return h.own.Origin()
}

func (h *automaticHTTPS) problem() string {
	if h.own == nil {
		return ""
	}
	return h.own.Problem()
}

// byNode returns the origins that are in use, by the id of the node.
func (h *automaticHTTPS) byNode() map[string]string {
	origins := map[string]string{}
	if own := h.Origin(); own != "" {
		origins[h.cluster.self] = own
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	for id, told := range h.others {
		if told.origin != "" && time.Since(told.at) < originLife {
			origins[id] = told.origin
		}
	}
	return origins
}

func (h *automaticHTTPS) Origins() []string { return slices.Sorted(maps.Values(h.byNode())) }

func (h *automaticHTTPS) OriginOf(site, url string) string {
	origins := h.byNode()
	if len(origins) == 0 {
		return ""
	}
	for _, m := range h.cluster.members("", url) {
		if m.Site == site && clientURL(m) == url {
			return origins[string(m.ID)]
		}
	}
	return ""
}
