package telegram_test

import (
	"context"
	"net"
	"testing"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
)

// firstWriteConn is a connection that reports the length of its first write.
type firstWriteConn struct {
	net.Conn
	report func(int)
}

func (c *firstWriteConn) Write(b []byte) (int, error) {
	if c.report != nil {
		c.report(len(b))
		c.report = nil
	}
	return c.Conn.Write(b)
}

// TestConnectionsAreObfuscated: each connection is obfuscated, and its first packet has the header of
// the obfuscation together with the first message, as in Telegram's apps.
func TestConnectionsAreObfuscated(t *testing.T) {
	w := newTestTelegram(t, fake.Options{Bots: 2})
	o := w.options(w.keys(2))
	o.Dial = func(ctx context.Context, network, address string) (net.Conn, error) {
		c, err := w.server.Dial(ctx, network, address)
		return &firstWriteConn{c, func(n int) {
			if n <= 64 {
				t.Errorf("the first packet has %d bytes, want more than the 64 of the obfuscation's header", n)
			}
		}}, err
	}
	p := telegram.NewPool(o, w.tokens(0, 2))
	runInBackground(t, "pool", p.Run)
	if err := readChunk(p, w.storeFiles(syntheticFile(1, mib))[0], 0, mib); err != nil {
		t.Fatal(err)
	}
	var log struct{ Sessions []struct{ Obfuscated bool } }
	w.control("GET", "/sessions", nil, &log)
	if len(log.Sessions) == 0 {
		t.Error("the fake Telegram lists no session, want those of the pool")
	}
	for _, s := range log.Sessions {
		if !s.Obfuscated {
			t.Error("the pool opened a connection without obfuscation, want all connections obfuscated")
		}
	}
}
