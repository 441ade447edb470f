package cluster

import (
	"context"
	"crypto/tls"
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
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/ring"
)

// originCall tells another node the HTTPS origin of this node. A web page that was loaded by HTTPS needs that origin to stream from this node.
// A separate call is needed because NODE_URL and gossip have only the plain HTTP address, which also works without the internet.
const originCall Call[string, None] = "https"

// originTimeout is the timeout of an originCall.
const originTimeout = 5 * time.Second

// A node repeats its originCall every originInterval. The receiver forgets an origin that was not refreshed for originLife.
const originInterval, originLife = 15 * time.Second, time.Minute

// HTTPS runs this node's automatic HTTPS, and tracks the HTTPS origins of the other nodes. It implements api.HTTPS.
type HTTPS struct {
	cluster *Cluster
	Own     *certificates.Service // nil = this node has no HTTPS_NAME

	mu     sync.Mutex
	others map[string]toldOrigin // the other nodes' origins, by node id
}

type toldOrigin struct {
	origin string
	at     time.Time
}

// HomeAddress returns the IP address to which the DNS name HTTPS_NAME must point: HTTPS_ADDRESS if set, else the specific IP address on which the node
// listens, else this machine's address in its home network. It returns the zero value if there is none of these.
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

// DuckDNS returns the DuckDNS client that updates the DNS records of HTTPS_NAME.
func DuckDNS(s *config.Settings) certificates.DuckDNS {
	d := certificates.DuckDNS{Name: string(s.HTTPSName), Token: s.DuckToken.Reveal(), URL: string(s.DuckURL), Wait: certificates.RecordWait}
	if s.DuckURL.IsLocal() { // a local test server needs no time for DNS propagation
		d.Wait = 0
	}
	return d
}

func newHTTPS(c *Cluster) *HTTPS {
	h, s := &HTTPS{cluster: c, others: map[string]toldOrigin{}}, c.Settings
	originCall.Handle(c, h.noteOrigin)
	if s.HTTPSName == "" {
		return h
	}
	h.Own = certificates.New(certificates.Options{
		DuckDNS: DuckDNS(&s), Origin: s.HTTPSOrigin(), Address: func() netip.Addr { return HomeAddress(&s) },
		Dir: filepath.Join(string(s.DataDir), config.CertificatesDir), Authority: string(s.ACMEURL), Log: c.Log,
		OpenPort: func() (net.Listener, error) {
			ln, err := c.Network.Open(s.HTTPSBind(), config.Listen)
			if err != nil {
				return nil, fmt.Errorf("HTTPS_PORT cannot be opened: %w", err)
			}
			return ln, nil
		},
	})
	return h
}

// Run renews the certificate and announces this node's HTTPS origin to the other nodes, until ctx ends.
func (h *HTTPS) Run(ctx context.Context) {
	if h.Own == nil {
		return
	}
	var tasks sync.WaitGroup
	if h.cluster.Ring != nil {
		tasks.Go(func() { h.announce(ctx) })
	}
	h.Own.Run(ctx)
	tasks.Wait()
}

func (h *HTTPS) announce(ctx context.Context) {
	var last toldOrigin
	for ctx.Err() == nil {
		changed := h.cluster.Ring.Changed()
		if origin := h.Origin(); origin != last.origin || (origin != "" && time.Since(last.at) >= originInterval) {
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

func (h *HTTPS) tellOthers(ctx context.Context, origin string) {
	callEach(ctx, h.cluster.runningOthers(), originTimeout, func(ctx context.Context, node string) {
		_, _ = originCall.Send(ctx, h.cluster, node, origin) // a failed call is repeated after originInterval
	})
}

// noteOrigin stores the HTTPS origin of another node, or "" if that node has none. The origin is later sent in HTTP headers, so unsafe characters are rejected.
func (h *HTTPS) noteOrigin(_ context.Context, from, origin string) (None, error) {
	hasOnlySafeCharacters := strings.Trim(origin, "abcdefghijklmnopqrstuvwxyz0123456789-.:/") == ""
	if isValid := strings.HasPrefix(origin, "https://") && hasOnlySafeCharacters; origin != "" && !isValid {
		return None{}, teleplay.Fail(teleplay.ErrInvalid, "", "The body must be an origin with HTTPS.")
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.others[from] = toldOrigin{origin, time.Now()}
	return None{}, nil
}

func (h *HTTPS) Listen(ctx context.Context) (net.Listener, *tls.Config) {
	if h.Own == nil {
		return nil, nil
	}
	return h.Own.Listen(ctx)
}

func (h *HTTPS) Origin() string {
	if h.Own == nil {
		return ""
	}
	return h.Own.Origin()
}

func (h *HTTPS) problem() string {
	if h.Own == nil {
		return ""
	}
	return h.Own.Problem()
}

// byNode returns the current HTTPS origins of all nodes, including this one, by node id.
func (h *HTTPS) byNode() map[string]string {
	origins := map[string]string{}
	if own := h.Origin(); own != "" {
		origins[h.cluster.Self] = own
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

func (h *HTTPS) Origins() []string { return slices.Sorted(maps.Values(h.byNode())) }

func (h *HTTPS) OriginOf(site, url string) string {
	origins := h.byNode()
	if len(origins) == 0 {
		return ""
	}
	for _, m := range h.cluster.Members() {
		if m.Site == site && ClientURL(m) == url {
			return origins[string(m.ID)]
		}
	}
	return ""
}
