package apps_test

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
	"github.com/teleplay/teleplay/web"
)

// TestBehindProxies uses a node as a browser does, through nginx and Caddy with their files from
// deploy/. It also uses nginx with nothing but proxy_pass, as many people set it up.
func TestBehindProxies(t *testing.T) {
	t.Parallel()
	f := proctest.NewFixtureUnder(t, ":", []string{"TRUSTED_PROXIES=127.0.0.1/32", "WEB_BASE_URL=http://" + publicHost}, "--bots=1")
	for i, c := range append(ourProxies(), reverseProxy{"nginx with its defaults", nginxWithDefaults}) {
		t.Run(c.name, func(t *testing.T) {
			b := newProxyClient(t, c.start(t, f.URL))
			b.logIn(f)
			seed := uint32(i + 1)
			id := b.seeNewFile(f, seed)
			b.seek(id, seed)
			b.checkPages(f.URL)
		})
	}
}

// TestProxiesForwardHeaders checks that the proxies keep the Host header, which the guided set-up
// needs, and that a client cannot choose the host and the address that a node believes.
func TestProxiesForwardHeaders(t *testing.T) {
	t.Parallel()
	for _, c := range ourProxies() {
		t.Run(c.name, func(t *testing.T) {
			echo := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				hops := strings.Split(r.Header.Get("X-Forwarded-For"), ", ") // a node reads them from the right
				fmt.Fprintln(w, r.Host, r.Header.Get("X-Forwarded-Host"), r.Header.Get("X-Forwarded-Proto"), hops[len(hops)-1])
			}))
			defer echo.Close()
			b := newProxyClient(t, c.start(t, echo.URL))
			got := b.text(b.send("POST", "/api/setup/", "{}", 200, "X-Forwarded-Host",
				"other.example.org", "X-Forwarded-Proto", "https", "X-Forwarded-For", "192.0.2.1"))
			scheme := map[string]string{"nginx": "https", "Caddy": "http"}[c.name] // Caddy accepts HTTPS itself, but nginx may be behind a tunnel
			if want := fmt.Sprintln(publicHost, publicHost, scheme, clientAddress); got != want {
				t.Errorf("the proxy sent the Host and the forwarded host, protocol and address %q, want %q", got, want)
			}
			proctest.WantText(t, b.text(b.send("POST", "/api/setup/", "{}", 200)), " http ")
		})
	}
}

func TestNginxServesTheAppWithoutTheNode(t *testing.T) {
	t.Parallel()
	b := newProxyClient(t, ourProxies()[0].start(t, fmt.Sprintf("http://127.0.0.1:%d", freeport.For(t))))
	page := b.text(b.send("GET", "/folder/7", "", 200))
	if script := proctest.FindAll(t, `src="(/assets/[^"]+)"`, page, 1)[0]; b.text(b.send("GET", script, "", 200)) == page {
		t.Errorf("nginx sent index.html instead of %s", script)
	}
	for _, path := range []string{"/api/files", "/health", "/ready"} {
		b.send("GET", path, "", 502)
	}
	b.send("POST", "/api/auth/refresh", "{}", 502)
	b.send("GET", "/david", "", 200)
}

// reverseProxy is nginx or Caddy. Its command listens at address, asks the server at the address node, and
// writes only to dir.
type reverseProxy struct {
	name    string
	command func(t *testing.T, dir, address, node string) *exec.Cmd
}

func ourProxies() []reverseProxy {
	return []reverseProxy{{"nginx", nginxWithOurFile}, {"Caddy", caddyWithOurFile}}
}

// The client of a proxy asks for publicHost, and connects from clientAddress.
const publicHost, clientAddress = "films.example.org", "127.0.0.7"

// urlSecret stands for a key of Stremio, a public link or a ticket. It must be in the log of no proxy.
const urlSecret = "tpa1.secretofanaddress"

const proxiedFileSize = 3 << 20

func nginxWithOurFile(t *testing.T, dir, address, node string) *exec.Cmd {
	app := filepath.Join(dir, "app")
	if err := os.CopyFS(app, web.Files()); err != nil {
		t.Fatal(err)
	}
	server := strings.NewReplacer("listen 80;", "listen "+address+";", "listen [::]:80;", "", "127.0.0.1:8000", node,
		"root /usr/share/teleplay;", "root "+app+";").Replace(proctest.ReadRepoFile(t, "deploy/nginx.conf"))
	if strings.Count(server, "listen ") != 1 || !strings.Contains(server, address) || !strings.Contains(server, node) {
		t.Fatalf("this test cannot replace the addresses in nginx.conf:\n%s", server)
	}
	return nginxWithServer(t, dir, server)
}

func nginxWithDefaults(t *testing.T, dir, address, node string) *exec.Cmd {
	return nginxWithServer(t, dir, fmt.Sprintf("server { listen %s; location / { proxy_pass http://%s; } }", address, node))
}

func nginxWithServer(t *testing.T, dir, server string) *exec.Cmd {
	needs.Program(t, "nginx")
	conf := "daemon off; master_process off; pid " + dir + "/pid; events {}\nhttp {\naccess_log off;\n"
	for _, name := range []string{"client_body", "proxy", "fastcgi", "uwsgi", "scgi"} {
		conf += name + "_temp_path " + dir + ";\n"
	}
	path, err := exec.LookPath("nginx")
	if err != nil {
		path = "/usr/sbin/nginx" // /usr/sbin is not in every PATH
	}
	return exec.Command(path, "-e", "stderr", "-c", writeProxyFile(t, dir, conf+server+"\n}\n"))
}

// caddyWithOurFile runs Caddy only on the loopback address, without its admin port and without
// asking anybody for a certificate.
func caddyWithOurFile(t *testing.T, dir, address, node string) *exec.Cmd {
	needs.Program(t, "caddy")
	_, port, _ := net.SplitHostPort(address)
	options := "\n{\n\tadmin off\n\tauto_https off\n\tdefault_bind 127.0.0.1\n\thttp_port " + port + "\n"
	before, after, hasOptions := strings.Cut(proctest.ReadRepoFile(t, "deploy/Caddyfile"), "\n{\n")
	if !hasOptions {
		t.Fatal("this test cannot add its options to the Caddyfile")
	}
	cmd := exec.Command("caddy", "run", "--adapter", "caddyfile", "--config", writeProxyFile(t, dir, before+options+after))
	cmd.Env = []string{"HOME=" + dir, "DOMAIN=http://" + publicHost + ":" + port, "NODE_ADDRESS=" + node}
	return cmd
}

func writeProxyFile(t *testing.T, dir, text string) string {
	file := filepath.Join(dir, "conf")
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

// start runs the proxy in front of the server at url until the test ends. It returns the proxy's
// address when the proxy accepts connections.
func (p reverseProxy) start(t *testing.T, url string) (address string) {
	address = fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	cmd := p.command(t, t.TempDir(), address, strings.TrimPrefix(url, "http://"))
	var output bytes.Buffer
	cmd.Stdout, cmd.Stderr = &output, &output
	if err := cmd.Start(); err != nil {
		t.Fatalf("%v (\"make deps\" installs it)", err)
	}
	ended := make(chan struct{})
	go func() { _ = cmd.Wait(); close(ended) }()
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		<-ended
		if strings.Contains(output.String(), urlSecret) {
			t.Error("the proxy has logged the secret of a URL")
		}
		if t.Failed() {
			t.Logf("output of the proxy:\n%s", &output)
		}
	})
	wait.Until(t, "the proxy accepts connections", func() bool {
		select {
		case <-ended:
			t.Fatalf("the proxy has ended: %v", cmd.ProcessState)
		default:
		}
		c, err := net.Dial("tcp", address)
		return err == nil && c.Close() == nil
	})
	return address
}

// proxyClient sends requests as the web app does, with cookies and an Origin header. All its
// connections go to one proxy.
type proxyClient struct {
	t      *testing.T
	client *http.Client
}

func newProxyClient(t *testing.T, proxy string) proxyClient {
	dialer := net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(clientAddress)}}
	transport := &http.Transport{DialContext: func(ctx context.Context, network, _ string) (net.Conn, error) {
		return dialer.DialContext(ctx, network, proxy)
	}}
	t.Cleanup(transport.CloseIdleConnections)
	jar, _ := cookiejar.New(nil)
	return proxyClient{t, &http.Client{Transport: transport, Jar: jar, Timeout: wait.Limit}}
}

// send sends a request and checks the status of the response. headers has names and values in turn.
func (b proxyClient) send(method, path, body string, status int, headers ...string) *http.Response {
	b.t.Helper()
	req, err := http.NewRequestWithContext(b.t.Context(), method, "http://"+publicHost+path, strings.NewReader(body))
	if err != nil {
		b.t.Fatal(err)
	}
	headers = append(headers, "Origin", "http://"+publicHost, "Content-Type", "application/json")
	for i := 0; i < len(headers); i += 2 {
		req.Header.Set(headers[i], headers[i+1])
	}
	resp, err := b.client.Do(req)
	if err != nil {
		b.t.Fatal(err)
	}
	b.t.Cleanup(func() { resp.Body.Close() })
	if resp.StatusCode != status {
		b.t.Fatalf("%s %s returned %s, want status %d: %s", method, path, resp.Status, status, b.text(resp))
	}
	return resp
}

func (b proxyClient) text(resp *http.Response) string {
	b.t.Helper()
	body, err := io.ReadAll(resp.Body)
	if err != nil {
		b.t.Fatal(err)
	}
	return string(body)
}

// logIn logs in with a link from the bot.
func (b proxyClient) logIn(f *proctest.Fixture) {
	client := http.Client{Timeout: wait.Limit, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	resp, err := client.Get(strings.TrimSuffix(f.Telegram.ControlURL, "/v1") + "/login")
	if err != nil {
		b.t.Fatal(err)
	}
	resp.Body.Close()
	key, ok := strings.CutPrefix(resp.Header.Get("Location"), "http://"+publicHost+"/auth#k=")
	if !ok {
		b.t.Fatalf("the bot's link is %q, want one to WEB_BASE_URL", resp.Header.Get("Location"))
	}
	b.send("GET", "/api/auth/me", "", 401)
	b.send("POST", "/api/auth/web-link", fmt.Sprintf(`{"key":%q}`, key), 200)
	b.send("GET", "/api/auth/me", "", 200)
}

// seeNewFile sends a file to the bot, waits for the live update about it, and returns its id.
func (b proxyClient) seeNewFile(f *proctest.Fixture, seed uint32) (id string) {
	events := bufio.NewScanner(b.send("GET", "/api/events", "", 200).Body)
	id, err := f.SendFile(b.t.Context(), map[string]any{"media": map[string]any{
		"kind": "document", "file_name": fmt.Sprintf("%d.bin", seed), "source": map[string]any{"seed": seed, "size": proxiedFileSize},
	}})
	if err != nil {
		b.t.Fatal(err)
	}
	for events.Scan() {
		if strings.Contains(events.Text(), `"added","id":`+id) {
			return id
		}
	}
	b.t.Fatalf("no live update about the new file has arrived: %v", events.Err())
	return ""
}

// seek reads a range in the middle of a file: with the login, and through a public link.
func (b proxyClient) seek(id string, seed uint32) {
	var shared struct{ URL string }
	if err := json.NewDecoder(b.send("POST", "/api/links", `{"file_id":`+id+`}`, 201).Body).Decode(&shared); err != nil {
		b.t.Fatal(err)
	}
	const from, to = 2<<20 - 50_000, 2<<20 + 50_000
	want, _ := io.ReadAll(&proctest.SyntheticReader{Seed: seed, At: from, End: to})
	for _, path := range []string{"/api/stream/" + id, strings.TrimPrefix(shared.URL, "http://"+publicHost)} {
		resp := b.send("GET", path, "", 206, "Range", fmt.Sprintf("bytes=%d-%d", from, to-1))
		if got := resp.Header.Get("Content-Range"); got != fmt.Sprintf("bytes %d-%d/%d", from, to-1, proxiedFileSize) || b.text(resp) != string(want) {
			b.t.Errorf("%s returned the range %q, or wrong bytes", path, got)
		}
	}
}

// checkPages checks that paths outside the API arrive as the node sends them, with their security
// headers.
func (b proxyClient) checkPages(node string) {
	for _, path := range []string{"/", "/watch/1", "/auth", "/setup", "/assets/missing.js", "/health", "/ready", "/openapi.json"} {
		direct, err := http.Get(node + path)
		if err != nil {
			b.t.Fatal(err)
		}
		defer direct.Body.Close()
		resp := b.send("GET", path, "", direct.StatusCode)
		if direct.StatusCode == 200 && b.text(resp) != b.text(direct) {
			b.t.Errorf("%s has another body behind the proxy", path)
		}
		for _, name := range []string{"Content-Security-Policy", "X-Content-Type-Options", "Referrer-Policy", "Cross-Origin-Resource-Policy"} {
			if got, want := resp.Header.Get(name), direct.Header.Get(name); got != want || want == "" {
				b.t.Errorf("%s has the header %s: %q behind the proxy, and %q without it", path, name, got, want)
			}
		}
	}
}
