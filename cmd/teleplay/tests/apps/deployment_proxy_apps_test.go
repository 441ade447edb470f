package apps_test

import (
	"bufio"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// The end of each proxy checks its log.
func TestProxiesLogNoLinksAndTickets(t *testing.T) {
	t.Parallel()
	for _, c := range ourProxies() {
		t.Run(c.name, func(t *testing.T) {
			b := newProxyClient(t, c.start(t, fmt.Sprintf("http://127.0.0.1:%d", freeport.For(t))))
			for _, path := range []string{"/api/public/", "/api/stream/7?ticket=", "/api/uploads/7?token=", "/jellyfin/Items?api_key="} {
				b.text(b.send("GET", path+urlSecret, "", 502, "Referer", "http://"+publicHost+"/api/public/"+urlSecret,
					"X-Emby-Token", urlSecret, "X-Emby-Authorization", urlSecret))
			}
		})
	}
}

func TestProxiesTellAppsThatTheNodeIsAway(t *testing.T) {
	t.Parallel()
	for _, c := range ourProxies() {
		t.Run(c.name, func(t *testing.T) {
			b := newProxyClient(t, c.start(t, fmt.Sprintf("http://127.0.0.1:%d", freeport.For(t))))
			for _, path := range strings.Fields(
				"/stremio/" + urlSecret + "/manifest.json " +
					"/app /APP /dav /dav/ /DAV/Films/a%20b.mkv /dav/index.html /jellyfin /jellyfin/ /Jellyfin/System/Info/Public /jellyfin/socket?api_key=a") {
				for _, method := range []string{"GET", "HEAD", "PROPFIND", "OPTIONS", "POST"} {
					if body := b.text(b.send(method, path, "", 502)); strings.Contains(body, "<script") {
						t.Errorf("%s %s got the web app's page", method, path)
					}
				}
			}
		})
	}
}

func TestProxiesPassWebDAVPathsUnchanged(t *testing.T) {
	t.Parallel()
	for _, c := range ourProxies() {
		t.Run(c.name, func(t *testing.T) {
			echo := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				body, _ := io.ReadAll(r.Body)
				fmt.Fprintln(w, r.Method, r.RequestURI, r.Header.Get("Depth"), string(body))
			}))
			defer echo.Close()
			b := newProxyClient(t, c.start(t, echo.URL))
			for _, path := range []string{"/dav", "/dav/a%2Fb/%2541%20%2B+%3B;%3F%23%C3%A9e%CC%81%5C/", "/dav//a/../b"} {
				if got := b.text(b.send("PROPFIND", path, "<a/>", 200, "Depth", "1")); got != fmt.Sprintln("PROPFIND", path, 1, "<a/>") {
					t.Errorf("the request for %s arrived as %s", path, got)
				}
			}
		})
	}
}

// In the long variant, the socket is idle for longer than the minute that nginx allows by default.
func TestProxiesPassWebSockets(t *testing.T) {
	t.Parallel()
	for _, c := range ourProxies() {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			echo := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if !strings.EqualFold(r.Header.Get("Connection"), "upgrade") ||
					r.Header.Get("Upgrade") != "websocket" || r.Header.Get("X-Forwarded-For") != clientAddress {
					http.Error(w, fmt.Sprint(r.Header), 400)
				} else if conn, _, err := http.NewResponseController(w).Hijack(); err == nil {
					defer conn.Close()
					fmt.Fprint(conn, "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n")
					_, _ = io.Copy(conn, conn)
				}
			}))
			defer echo.Close()
			b := newProxyClient(t, c.start(t, echo.URL))
			b.client.Timeout = 0 // with a timeout, the body cannot be written to
			socket := b.send("GET", "/jellyfin/socket", "", 101, "Connection", "keep-alive, Upgrade", "Upgrade", "websocket").Body.(io.ReadWriteCloser)
			defer socket.Close()
			if needs.LongVariant() {
				<-time.After(65 * time.Second)
			}
			defer time.AfterFunc(wait.Limit, func() { _ = socket.Close() }).Stop()
			fmt.Fprintln(socket, "KeepAlive")
			if got, err := bufio.NewReader(socket).ReadString('\n'); got != "KeepAlive\n" {
				t.Errorf("the answer is %q, %v", got, err)
			}
		})
	}
}
