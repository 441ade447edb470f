package operation_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	api "github.com/teleplay/teleplay/node/api"
)

// TestClientAddressOnPlatforms starts a node with the settings for a platform, and sends it the headers that
// users have seen there. The test stands for the platform's nearest proxy.
func TestClientAddressOnPlatforms(t *testing.T) {
	const client = "203.0.113.7"
	_, railway, _ := strings.Cut(proctest.ReadRepoFile(t, "docs/INSTALL.md"), "\n### Railway\n")
	railway, _, _ = strings.Cut(railway, "\n### ")
	render := proctest.FindAll(t, `key: TRUSTED_PROXIES\b.*\s+value: (?:>-\s+)?((?:[0-9a-f.:/]+,\s*)*[0-9a-f.:/]+)`,
		proctest.ReadRepoFile(t, "render.yaml"), 1)[0]
	fix := newDoctorFixture(t)
	for name, c := range map[string]struct {
		settings []string
		headers  []http.Header
	}{
		"Railway": {proctest.FindAll(t, `\b((?:TRUSTED_PROXIES|CLIENT_IP_HEADER)=[\w./-]+)`, railway, 1), []http.Header{
			{"X-Real-Ip": {client}},
			{"X-Real-Ip": {client}, "X-Forwarded-For": {client + ", 198.51.100.9"}}, // Railway's edge has public addresses
		}},
		"Render": {[]string{"TRUSTED_PROXIES=" + strings.Join(strings.Fields(render), " ")}, []http.Header{
			{"X-Forwarded-For": {client + ", 172.70.247.28, 10.19.6.53"}},
			{"X-Forwarded-For": {"192.0.2.1," + client + ", 162.158.1.1, 10.19.6.53"}}, // the client has invented the first address
		}},
	} {
		t.Run(name, func(t *testing.T) {
			i := slices.IndexFunc(c.settings, func(s string) bool { return strings.HasPrefix(s, "TRUSTED_PROXIES=") })
			c.settings[i] += ",127.0.0.1/32"
			node := proctest.StartProcess(t, append(fix.NodeSettings(fix.dir, fix.port), c.settings...), "serve")
			proctest.WaitNode(t, node, fix.port)
			for _, header := range c.headers {
				req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, fmt.Sprintf("http://127.0.0.1:%d/health", fix.port), nil)
				if err != nil {
					t.Fatal(err)
				}
				req.Header, req.Close = header, true
				req.Header.Set(api.ProxyCheckHeader, api.ProxyCheck([]byte(proctest.Secret), time.Now()))
				resp, err := http.DefaultClient.Do(req)
				if err != nil {
					t.Fatal(err)
				}
				resp.Body.Close()
				var seen api.ProxyReport
				if err := json.Unmarshal([]byte(resp.Header.Get(api.ProxyReportHeader)), &seen); err != nil || seen.Client != client || !seen.Forwarded {
					t.Errorf("with the headers %v, the node reports %+v (error %v), want the client %s", header, seen, err, client)
				}
			}
		})
	}
}

// TestProgramHasTimeZones: the container image has no files with time zones.
func TestProgramHasTimeZones(t *testing.T) {
	out, err := exec.Command("go", "list", "-f", "{{.Deps}}", proctest.Root+"/cmd/teleplay").Output()
	if err != nil || !strings.Contains(string(out), " time/tzdata") {
		t.Errorf("the program does not import time/tzdata (error %v)", err)
	}
}
