package telegram_test

import (
	"context"
	"log/slog"
	"net"
	"path/filepath"
	"slices"
	"sync"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/mt"
	"github.com/gotd/td/proto"
	"github.com/gotd/td/telegram/dcs"
	"github.com/gotd/td/transport"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// productionKey is the fingerprint of the public key that my.telegram.org shows for Telegram's
// servers: d09d1d85de64fd85 as an unsigned hexadecimal number.
const productionKey = -0x2f62e27a219b027b

// TestProductionServers: without Options.DC and Options.PublicKeys the client uses the addresses
// and the public key of Telegram's own servers. The test redirects all connections of the client to
// a local server.
func TestProductionServers(t *testing.T) {
	needs.RaceDetector(t)
	for name, c := range map[string]struct {
		fingerprint int64
		trusted     bool // whether the client must accept the server's key
	}{
		"its own key":    {productionKey, true},
		"a new auth key": {42, false},
	} {
		t.Run(name, func(t *testing.T) {
			raw, err := net.Listen("tcp", "127.0.0.1:0")
			if err != nil {
				t.Fatal(err)
			}
			listener := transport.Listen(transport.ObfuscatedListener(raw))
			chosen := make(chan int64, 16)
			runInBackground(t, "server", func(ctx context.Context) error {
				context.AfterFunc(ctx, func() { listener.Close() })
				var clients sync.WaitGroup
				defer clients.Wait()
				for ctx.Err() == nil {
					if conn, err := listener.Accept(); err == nil { // Accept fails if the client has already closed the connection
						clients.Go(func() { serveKeyExchange(ctx, conn, c.fingerprint, chosen) })
					}
				}
				return nil
			})
			dialed := make(chan string, 64)
			out := make(firstLine, 1) // receives the client's first log line, which says that the client does not accept the server's key
			o := telegram.Options{
				APIID: 1, APIHash: "hash", Channel: -1001700000001,
				Keys: openKeys(t, filepath.Join(t.TempDir(), "telegram.keys")),
				Log:  slog.New(slog.NewTextHandler(out, nil)),
				Dial: func(ctx context.Context, network, address string) (net.Conn, error) {
					select {
					case dialed <- address:
					default:
					}
					return (&net.Dialer{}).DialContext(ctx, network, raw.Addr().String())
				},
			}
			if !c.trusted {
				runInBackground(t, "main bot", telegram.NewMainBot(o, "7:token", fixedState{}).Run)
			} else {
				runInBackground(t, "pool", telegram.NewPool(o, []string{"7:token"}).Run)
			}

			var own []string
			for _, o := range dcs.Prod().Options {
				if o.ID == 2 && !o.MediaOnly && !o.CDN {
					own = append(own, net.JoinHostPort(o.IPAddress, "443"))
				}
			}
			select {
			case address := <-dialed:
				dialed <- address
			case <-time.After(wait.Limit):
				t.Fatal("the client did not try to connect to any address")
			}
			defer func() {
				for len(dialed) > 0 {
					if address := <-dialed; !slices.Contains(own, address) {
						t.Errorf("the client tried to connect to %s, want one of Telegram's own addresses %v", address, own)
					}
				}
			}()
			if !c.trusted {
				select {
				case <-out:
				case <-time.After(wait.Limit):
					t.Fatal("the client logged nothing about the server's wrong key")
				}
				if len(chosen) != 0 {
					t.Error("the client accepted a server key that is not Telegram's, want that it refuses the key")
				}
				return
			}
			select {
			case got := <-chosen:
				if got != productionKey {
					t.Errorf("the client chose the server key %x instead of Telegram's own", uint64(got))
				}
			case <-time.After(wait.Limit):
				t.Fatal("the client did not continue the key exchange with Telegram's own key")
			}
		})
	}
}

// TestOneAddressAtATime: while Telegram's servers do not accept connections, the client tries their
// addresses in turn and never two at once.
func TestOneAddressAtATime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var d dialLog
		o := telegram.Options{
			APIID: 1, APIHash: "hash", Channel: -1001700000001,
			Keys: openKeys(t, filepath.Join(t.TempDir(), "telegram.keys")),
			Dial: func(context.Context, string, string) (net.Conn, error) { return nil, syscall.ECONNREFUSED },
		}
		d.record(&o)
		start := time.Now()
		if _, err := telegram.Skew(t.Context(), o); err == nil || len(d.byAddress(start, time.Now().Add(1))) != 2 {
			t.Errorf("Skew returned error %v, want an error after it has tried both addresses of the data centre", err)
		}
		time.Sleep(time.Minute)
		runInBackground(t, "main bot", telegram.NewMainBot(o, "7:token", fixedState{}).Run)
		start = time.Now()
		time.Sleep(time.Minute)
		attempts := d.between(start, time.Now())
		for i, at := range attempts[1:] {
			if gap := at.Sub(attempts[i]); gap < time.Second {
				t.Errorf("the client tried to connect %v after its previous attempt, want at least 1 s", gap)
			}
		}
		if n := len(d.byAddress(start, time.Now())); n != 2 { // the data centre has one IPv4 and one IPv6 address
			t.Errorf("the client tried %d addresses of the data centre, want 2", n)
		}
	})
}

// TestFirstAddressBlocked: one bot is started in a MainBot and in a Pool, and no server responds.
// Within 3 s, both together try each of the data centre's two addresses twice.
func TestFirstAddressBlocked(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var d dialLog
		o := telegram.Options{
			APIID: 1, APIHash: "hash", Channel: -1001700000001,
			Keys: openKeys(t, filepath.Join(t.TempDir(), "telegram.keys")),
			Dial: func(ctx context.Context, _, address string) (net.Conn, error) { <-ctx.Done(); return nil, ctx.Err() },
		}
		d.record(&o)
		start := time.Now()
		runInBackground(t, "main bot", telegram.NewMainBot(o, "7:token", fixedState{}).Run)
		runInBackground(t, "pool", telegram.NewPool(o, []string{"7:token"}).Run)
		time.Sleep(2900 * time.Millisecond)
		if n := d.byAddress(start, time.Now()); len(n) != 2 || len(d.between(start, time.Now())) != 4 {
			t.Errorf("the bots tried to connect at these times to these addresses: %v; want two attempts for each of two addresses", n)
		}
	})
}

// firstLine is the output of a logger. It keeps only the first line.
type firstLine chan string

func (c firstLine) Write(b []byte) (int, error) {
	select {
	case c <- string(b):
	default:
	}
	return len(b), nil
}

// serveKeyExchange serves the first steps of a key exchange. It responds to req_pq_multi with the
// fingerprint of a server key, and sends the fingerprint that the client then chooses to the
// channel chosen.
func serveKeyExchange(ctx context.Context, conn transport.Conn, fingerprint int64, chosen chan<- int64) {
	defer conn.Close()
	ctx, cancel := context.WithTimeout(ctx, wait.Limit)
	defer cancel()
	for {
		var b bin.Buffer
		var m proto.UnencryptedMessage
		if conn.Recv(ctx, &b) != nil || m.Decode(&b) != nil {
			return
		}
		in := &bin.Buffer{Buf: m.MessageData}
		var next mt.ReqDHParamsRequest
		if id, err := in.PeekID(); err == nil && id == next.TypeID() {
			if next.Decode(in) == nil {
				chosen <- next.PublicKeyFingerprint
			}
			return
		}
		var q mt.ReqPqMultiRequest
		if q.Decode(in) != nil {
			return
		}
		answer := mt.ResPQ{Nonce: q.Nonce, Pq: []byte{0x17, 0xED, 0x48, 0x94, 0x1A, 0x08, 0xF9, 0x81}, ServerPublicKeyFingerprints: []int64{fingerprint}}
		b.Reset()
		if answer.Encode(&b) != nil {
			return
		}
		m = proto.UnencryptedMessage{MessageID: int64(proto.NewMessageID(time.Now(), proto.MessageServerResponse)), MessageData: b.Copy()}
		b.Reset()
		if m.Encode(&b) != nil || conn.Send(ctx, &b) != nil {
			return
		}
	}
}
