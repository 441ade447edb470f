package fake

import (
	"cmp"
	"crypto/rand"
	"io"
	"log/slog"
	"sync"
	"time"
)

// Options configure the fake Telegram server. With the zero value it has two DCs, four bots and one
// user, keeps everything in memory and uses the default ports.
type Options struct {
	// Listen is host:port of the first DC (default 127.0.0.1:24430). The n-th DC has port + n − 1,
	// and the media_only address has the port after the last DC. Port 0 chooses a free port for
	// each address.
	Listen string
	// Control is host:port of the control API (default 127.0.0.1:24429). Port 0 chooses a free
	// port.
	Control string
	// Advertise is the host of the DCs' addresses that help.getConfig returns to clients; "" = the
	// host of Listen.
	Advertise string
	// RealisticAddresses makes the server more like the real Telegram. help.getConfig lists each
	// main address twice, and each DC has an IPv6 address too. If a key is in use from two IP
	// addresses at once, it ends with AUTH_KEY_DUPLICATED; connections to media_only addresses do
	// not count.
	RealisticAddresses bool
	// Memory makes a server without sockets: clients connect by Server.Dial, and the control API is
	// Server.Handler. Listen then only names the DCs' addresses (port 0 = the default ports), and
	// no control port is opened. To use the server in a testing/synctest bubble, call New inside
	// the bubble and leave Now nil.
	Memory bool
	// Data is the directory that keeps the auth keys and the world (bots, users, messages, files)
	// over a restart; "" = they are only in memory.
	Data string
	// Seed determines the server's RSA key, the bots' tokens and the ids of files; 0 = 1.
	Seed uint64
	// DCs are the ids of the data centres. Bots belong to the first one unless they are created
	// with another DC. nil = 2, 4.
	DCs []int
	// Bots and Users are how many bots and users there are at the start if there is no stored
	// data; 0 = 4 bots, 1 user.
	Bots, Users int
	// Network is the simulated network of all connections until the control API changes it.
	Network Shape
	// Limits are the limits for calls and connections at the start.
	Limits Limits
	// ReferenceTTL is the lifetime of file references at the start. 0 = 1h, or the lifetime
	// that the data directory has stored.
	ReferenceTTL time.Duration
	Log          *slog.Logger     // the log of the server; nil = the server logs nothing
	Now          func() time.Time // function from which the server gets the current time; nil = time.Now
	Rand         io.Reader        // source of nonces, keys and padding, read by one goroutine at a time; nil = crypto/rand
}

func (o Options) withDefaults() Options {
	o.Listen = cmp.Or(o.Listen, "127.0.0.1:24430")
	o.Control = cmp.Or(o.Control, "127.0.0.1:24429")
	o.Seed = cmp.Or(o.Seed, defaultSeed)
	o.Bots = cmp.Or(o.Bots, 4)
	o.Users = cmp.Or(o.Users, 1)
	o.Limits = o.Limits.withDefaults()
	if len(o.DCs) == 0 {
		o.DCs = []int{2, 4}
	}
	o.Log = cmp.Or(o.Log, slog.New(slog.DiscardHandler))
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.Rand == nil {
		o.Rand = rand.Reader
	} else {
		o.Rand = &lockedReader{r: o.Rand}
	}
	return o
}

// lockedReader makes an io.Reader safe for concurrent use.
type lockedReader struct {
	mu sync.Mutex
	r  io.Reader
}

func (l *lockedReader) Read(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.r.Read(p)
}
