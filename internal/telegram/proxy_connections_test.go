package telegram_test

import (
	"bytes"
	"context"
	"encoding/hex"
	"fmt"
	"log/slog"
	"net"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

const proxySecret = "00112233445566778899aabbccddeeff"

// withEachProxy runs a test with each kind of proxy in front of a fake Telegram with two bots. mediaDC
// is a data centre with an address that is only for transferring files.
func withEachProxy(t *testing.T, test func(t *testing.T, w *testTelegram, address, link string, mediaDC int)) {
	const website = "films.example"
	key, err := hex.DecodeString(proxySecret)
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct{ website, login, link string }{
		"MTProxy":                   {"", "", "tg://proxy?server=%s&port=%s&secret=" + proxySecret},
		"MTProxy with padding":      {"", "", "tg://proxy?server=%s&port=%s&secret=dd" + proxySecret},
		"MTProxy that imitates TLS": {website, "", "tg://proxy?server=%s&port=%s&secret=ee" + proxySecret + hex.EncodeToString([]byte(website))},
		"SOCKS5":                    {"", "", "socks5://%s:%s"},
		"SOCKS5 with a password":    {"", "me:" + proxySecret, "tg://socks?server=%s&port=%s&user=me&pass=" + proxySecret},
	} {
		t.Run(name, func(t *testing.T) {
			w := newTestTelegram(t, fake.Options{Bots: 2})
			var info struct {
				DCs []struct {
					ID    int
					Addr  string
					Media bool `json:"media_only"`
				}
			}
			w.control("GET", "/info", nil, &info)
			servers, mediaDC := map[int]string{}, 0
			for _, d := range info.DCs {
				if d.Media {
					mediaDC, d.ID = d.ID, -d.ID
				}
				servers[d.ID] = d.Addr
			}
			open := socks5(c.login)
			if strings.HasPrefix(name, "MTProxy") {
				open = mtproxy(key, c.website, servers)
			}
			address := startProxy(t, open)
			host, port, _ := net.SplitHostPort(address)
			test(t, w, address, fmt.Sprintf(c.link, host, port), mediaDC)
		})
	}
}

// TestAllConnectionsUseProxy: the main bot, the pool, Check and Skew connect only to the proxy. The
// log does not contain the secret or password of the proxy. With a wrong secret or password, Skew
// fails.
func TestAllConnectionsUseProxy(t *testing.T) {
	withEachProxy(t, func(t *testing.T, w *testTelegram, address, link string, mediaDC int) {
		var err error
		media := syntheticFile(1, mib)
		media["dc"] = mediaDC
		var log logLines
		var others atomic.Int32
		o := w.options(w.keys(2))
		o.Log = slog.New(slog.NewTextHandler(&log, &slog.HandlerOptions{Level: slog.LevelDebug}))
		o.Dial = func(ctx context.Context, network, to string) (net.Conn, error) {
			if to != address {
				others.Add(1)
			}
			return new(net.Dialer).DialContext(ctx, network, to)
		}
		if o.Proxy, err = telegram.ParseProxy(link); err != nil {
			t.Fatal(err)
		}
		if _, err := telegram.Skew(t.Context(), o); err != nil {
			t.Errorf("Skew failed through the proxy: %v", err)
		}
		if c := telegram.Check(t.Context(), o, w.info.Bots[0].Token, true); c.Problem != "" {
			t.Errorf("the check of the main bot through the proxy returned %+v, want no problem", c)
		}
		b := telegram.NewMainBot(o, w.info.Bots[0].Token, fixedState{})
		runInBackground(t, "main bot", b.Run)
		p := telegram.NewPool(o, w.tokens(0, 2))
		runInBackground(t, "pool", p.Run)
		if err := readChunk(p, w.storeFiles(media)[0], 0, mib); err != nil {
			t.Error(err)
		}
		wait.Until(t, "the main bot to connect", func() bool { return b.Check(t.Context()).Problem == "" })
		if n := others.Load(); n > 0 {
			t.Errorf("%d connections did not use the proxy", n)
		}

		if strings.Contains(link, proxySecret) {
			if o.Proxy, err = telegram.ParseProxy(strings.Replace(link, proxySecret, "f"+proxySecret[1:], 1)); err != nil {
				t.Fatal(err)
			}
			if _, err := telegram.Skew(t.Context(), o); err == nil || strings.Contains(err.Error(), proxySecret[1:]) {
				t.Errorf("with a wrong secret of the proxy, Skew returned error %v, want one that does not contain the secret", err)
			}
		}
		if log.count(proxySecret[1:]) > 0 {
			t.Error("the log contains the secret or password of the proxy, want neither")
		}
	})
}

// TestLargestPartPassesEachProxy uploads a part of 512 KiB, and downloads it again.
func TestLargestPartPassesEachProxy(t *testing.T) {
	withEachProxy(t, func(t *testing.T, w *testTelegram, _, link string, _ int) {
		var err error
		o := w.options(w.keys(2))
		if o.Proxy, err = telegram.ParseProxy(link); err != nil {
			t.Fatal(err)
		}
		b := telegram.NewMainBot(o, w.info.Bots[0].Token, fixedState{})
		runInBackground(t, "main bot", b.Run)
		part := syntheticBytes(1, 0, teleplay.UploadPartSize)
		u := teleplay.ResumableUpload{Name: "part.bin", Size: teleplay.UploadPartSize, Random: 1}
		if err := b.SaveParts(t.Context(), u, part); err != nil {
			t.Fatal(err)
		}
		if u.Document, err = b.JoinParts(t.Context(), u); err != nil {
			t.Fatal(err)
		}
		stored, err := b.PostDocument(t.Context(), u)
		if err != nil {
			t.Fatal(err)
		}
		p := telegram.NewPool(o, w.tokens(1, 2))
		runInBackground(t, "pool", p.Run)
		if got, err := fetch(t.Context(), p, teleplay.ChunkID{Message: stored.Message}, u.Size, 0); err != nil || !bytes.Equal(got, part) {
			t.Errorf("the download returned other bytes than were uploaded, and error %v", err)
		}
	})
}
