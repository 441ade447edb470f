package ring

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// resolveTimeout limits how long a round of join attempts waits for DNS.
const resolveTimeout = 2 * time.Second

var (
	errUnresolved = errors.New("the host name cannot be resolved")
)

// parseSeeds checks the addresses of the seeds and adds the default port where one has none.
func parseSeeds(list []string) (seeds []string, err error) {
	for _, s := range list {
		s = strings.TrimSpace(s)
		host, port, err := net.SplitHostPort(s)
		if err != nil {
			host, port = strings.Trim(s, "[]"), strconv.Itoa(DefaultPort)
		}
		if n, err := strconv.ParseUint(port, 10, 16); err != nil || n == 0 || host == "" || strings.ContainsAny(host, " /@") {
			return nil, teleplay.Fail(teleplay.ErrInvalid, "cluster_seeds",
				"CLUSTER_SEEDS contains "+strconv.Quote(s)+
					", which is not an address: write host:port and separate addresses by commas")
		}
		seeds = append(seeds, net.JoinHostPort(host, port))
	}
	return seeds, nil
}

// resolveSeeds returns the current addresses of the seeds. It waits for DNS, at most for
// resolveTimeout.
func (b *addressBook) resolveSeeds(ctx context.Context) (found []netip.AddrPort) {
	ctx, cancel := context.WithTimeout(ctx, resolveTimeout)
	defer cancel()
	var wg sync.WaitGroup
	for _, seed := range b.seeds {
		if at, err := netip.ParseAddrPort(seed); err == nil {
			b.noteSeed(seed, at)
			found = append(found, at)
			continue
		}
		wg.Go(func() {
			host, port, _ := net.SplitHostPort(seed)
			n, _ := strconv.ParseUint(port, 10, 16)
			var at []netip.AddrPort
			list, _ := net.DefaultResolver.LookupNetIP(ctx, "ip", host)
			for _, a := range list {
				at = append(at, netip.AddrPortFrom(a.Unmap(), uint16(n)))
			}
			b.noteSeed(seed, at...)
			b.mu.Lock()
			defer b.mu.Unlock()
			found = append(found, at...)
		})
	}
	wg.Wait()
	return found
}

// noteSeed records the addresses of a seed, or that the host name of the seed cannot be resolved.
func (b *addressBook) noteSeed(seed string, at ...netip.AddrPort) {
	b.mu.Lock()
	defer b.mu.Unlock()
	now := time.Now()
	if len(at) == 0 {
		if b.unresolved[seed].IsZero() {
			b.unresolved[seed] = now
			b.log.Warn("host name of a seed cannot be resolved, retrying", "seed", seed, "err", errUnresolved)
		}
		return
	}
	delete(b.unresolved, seed)
	for _, a := range at {
		b.entry(a).givenAt = now
	}
}
