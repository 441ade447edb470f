package telegram

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/rsa"
	"fmt"
	"io"
	"log/slog"
	"net"
	"strconv"
	"strings"
	"time"

	"github.com/gotd/td/telegram/dcs"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/health/calltrace"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Options configure a MainBot or a Pool. Both may use the same Options.
type Options struct {
	// APIID and APIHash identify the application to Telegram. They come from my.telegram.org.
	APIID   int
	APIHash string
	// Channel is the id of the storage channel as the Bot API writes it, beginning with −100. It
	// is 0 while the operator has not chosen a channel; a MainBot can then only receive updates.
	Channel int64
	// DC is the number and the address of one Telegram data centre, as "2=host:port". This data
	// centre then sends the addresses of all others. An empty DC means Telegram's own servers.
	DC string
	// PublicKeys are the RSA keys of Telegram's servers. A bot makes an auth key only with a server
	// that proves to have one of them. nil means the keys of Telegram's own servers.
	PublicKeys []*rsa.PublicKey
	// Keys stores the auth keys of the bots. All Options in a process must contain the same
	// KeyStore.
	Keys *KeyStore
	// Log receives the log lines of this package. nil turns them off.
	Log *slog.Logger

	// Trace records each call and each connection. It may be nil.
	Trace *calltrace.Trace
	// Proxy is the proxy for all connections to Telegram. The zero value means none.
	Proxy Proxy
	// Dial opens the TCP connections to Telegram or to the proxy. nil means a net.Dialer with a
	// timeout of 10 s.
	Dial func(ctx context.Context, network, address string) (net.Conn, error)
	// Now returns the local time. nil means time.Now. The time of Telegram's servers is measured
	// separately.
	Now func() time.Time
	// LoginBackoff is how long a bot that has lost its login waits before it logs in again.
	// Telegram limits logins, so this wait doubles each time, up to an hour. It begins again with
	// LoginBackoff after a login that lasted more than an hour. 0 means 30 s.
	LoginBackoff time.Duration
	// Lanes is how many connections each helper bot keeps open to each data centre that it uses.
	// While players wait, or connections are slower than the line, the bot opens up to MaxLanes. 0 means 2 for Lanes
	// and 8 for MaxLanes. If MaxLanes is less than Lanes, the value of Lanes is used for both.
	Lanes, MaxLanes int
	// MaxReferenceAge is the age from which on a file reference is renewed when it is used, because
	// Telegram accepts it only for a limited time. 0 means an hour. If Telegram refuses a younger
	// reference as expired, references are renewed earlier for some time.
	MaxReferenceAge time.Duration
	// Rand is the source of randomness for connections to Telegram, for example for auth keys. nil
	// means crypto/rand.
	Rand io.Reader
	// IsOriginal reports whether the document with this id is the file that the library has stored in
	// a storage message. It is called only for messages that were edited, because an administrator of
	// the channel may have replaced their file. Such a file counts as missing. It is not called for a
	// document that was accepted before, nor if Locate has named the document. nil accepts each file.
	IsOriginal func(ctx context.Context, message int32, document int64) (bool, error)
	// Locate returns the Address of a post, and the Document that it must have; without an address, 0 = unknown. A Pool calls it for
	// each chunk, so it should answer from memory. A negative number with the tag 0 means the post that has this number now.
	// ErrNotFound makes the file missing; other errors are temporary. nil = only positive numbers exist, without addresses.
	Locate func(context.Context, posts.Key) (teleplay.Segment, error)
	// Relocate is like Locate, but must ask the library. A Pool calls it when a post is missing or its channel refuses
	// the bots, and tries again if the post has another address by now. It may be nil.
	Relocate func(context.Context, posts.Key) (teleplay.Segment, error)
	// OnMissing gets the number of a post when a Pool finds that the post has lost its file. It must
	// neither block nor call the Pool, and may be nil.
	OnMissing func(message int32)
	// UploadLimit returns how many bytes a second a MainBot may upload; 0 = no limit. It must not block, and may be nil.
	UploadLimit func() int64
	// Library is the id of the library, which a MainBot writes into the posts of people's files. It never takes
	// the post of another library for its own, unless the post is older than Restored. "" = it takes each post.
	Library  string
	Restored time.Time // when the library was last restored or rebuilt from the posts; zero = never
}

// LogValue returns the options for a log line, with *** in place of the API hash.
func (o Options) LogValue() slog.Value {
	return slog.GroupValue(slog.Int("api_id", o.APIID), slog.String("api_hash", hidden),
		slog.Int64("channel", o.Channel), slog.String("dc", o.DC))
}

func (o Options) String() string { return o.LogValue().String() }

func (o Options) withDefaults() Options {
	o.Log = cmp.Or(o.Log, slog.New(slog.DiscardHandler))
	if o.Dial == nil {
		o.Dial = (&net.Dialer{Timeout: 10 * time.Second}).DialContext
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	o.LoginBackoff = cmp.Or(o.LoginBackoff, minLoginBackoff)
	if o.Rand == nil {
		o.Rand = rand.Reader
	}
	o.Lanes = cmp.Or(o.Lanes, 2)
	o.MaxLanes = cmp.Or(o.MaxLanes, 8)
	o.MaxLanes = max(o.MaxLanes, o.Lanes)
	o.MaxReferenceAge = cmp.Or(o.MaxReferenceAge, time.Hour)
	return o
}

// initialServers returns the addresses of Telegram's own servers or the address in Options.DC, and
// the number of the data centre to connect to first.
func (o Options) initialServers() (dcs.List, int, error) {
	if o.DC == "" {
		return dcs.Prod(), 2, nil
	}
	id, address, ok := strings.Cut(o.DC, "=")
	if !ok {
		return dcs.List{}, 0, fmt.Errorf("invalid data centre %q: it must look like 2=host:port", o.DC)
	}
	dc, err := strconv.Atoi(id)
	if err != nil || dc <= 0 {
		return dcs.List{}, 0, fmt.Errorf("invalid data centre %q: the part before = must be a number above 0", o.DC)
	}
	host, p, err := net.SplitHostPort(address)
	if err != nil {
		return dcs.List{}, 0, fmt.Errorf("invalid address of data centre %q: %w", o.DC, err)
	}
	port, err := strconv.Atoi(p)
	if err != nil || port <= 0 || port > 65535 {
		return dcs.List{}, 0, fmt.Errorf("invalid data centre %q: the port must be a number from 1 to 65535", o.DC)
	}
	return dcs.List{Options: []tg.DCOption{{ID: dc, IPAddress: host, Port: port}}}, dc, nil
}
