package doctor

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/cluster"
	"github.com/teleplay/teleplay/internal/config"
)

const lookUpTimeout = 10 * time.Second

// lookUp is net.Resolver.LookupNetIP.
type lookUp func(ctx context.Context, network, host string) ([]netip.Addr, error)

// checkHTTPS checks the name and the port of automatic HTTPS. A running node reports its certificate and its port among its problems.
func (d *doctor) checkHTTPS(ctx context.Context, resolve lookUp) {
	if d.settings.HTTPSName == "" {
		return
	}
	if !d.dirInUse {
		if err := config.CheckFree(d.settings.HTTPSBind()); err != nil {
			d.fault("https", "HTTPS_PORT: "+withoutPrefix(err), "")
		}
	}
	d.report(nameFinding(ctx, resolve, string(d.settings.HTTPSName), cluster.HomeAddress(&d.settings), d.node != nil))
}

// nameFinding asks this machine's DNS server, which is usually the router, for the name. A router that blocks the name
// answers as if it did not exist, with an error, or with 0.0.0.0. It still answers for DuckDNS's own name.
func nameFinding(ctx context.Context, resolve lookUp, name string, home netip.Addr, running bool) Finding {
	if !home.IsValid() {
		return Finding{"https", StateFault, "this machine's address in the home network is unknown, so " + name + " cannot point to it", "set HTTPS_ADDRESS"}
	}
	found, err := addressesOf(ctx, resolve, name)
	switch {
	case slices.Contains(found, home):
		return Finding{"https", StateOK, fmt.Sprintf("%s points to this machine, %v", name, home), ""}
	case !running:
		return Finding{"https", StateUnchecked, "the name " + name + ": only a running node points it to this machine", "start the node and run doctor again"}
	case len(found) > 0:
		return Finding{"https", StateFault, fmt.Sprintf("%s points to %v, but this machine has %v", name, found[0], home),
			"wait a minute after a change; make sure that no other machine or program updates this name, and that the router does not replace its address"}
	}
	failed, _ := errors.AsType[*net.DNSError](err)
	if public, _ := addressesOf(ctx, resolve, "www.duckdns.org"); len(public) == 0 || (failed != nil && failed.IsTimeout) {
		return Finding{"https", StateWarning, "names at DuckDNS cannot be looked up now, so only plain HTTP works", "check the connection to the internet"}
	}
	return Finding{"https", StateFault, "this network gives no address for " + name + ": the router probably blocks names with private addresses",
		"in the settings of the router or DNS filter, add " + name + " as an exception to the DNS rebind protection"}
}

func addressesOf(ctx context.Context, resolve lookUp, name string) ([]netip.Addr, error) {
	ctx, cancel := context.WithTimeout(ctx, lookUpTimeout)
	defer cancel()
	found, err := resolve(ctx, "ip4", name+".") // the dot keeps the network's own domain from being added
	for i := range found {
		found[i] = found[i].Unmap()
	}
	return slices.DeleteFunc(found, netip.Addr.IsUnspecified), err
}
