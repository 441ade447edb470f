package apps_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// Both programs get the URL, the Host header, the token, the file, and further options as JSON. They print the URL
// of the upload.
const (
	tusJS = `
const [endpoint, Host, token, file, options] = process.argv.slice(1)
const upload = new (require('tus-js-client').Upload)(require('fs').createReadStream(file), {
  endpoint, headers: { Host, Authorization: 'Bearer ' + token }, ...JSON.parse(options),
  onSuccess: () => console.log(upload.url), onError: (error) => { throw error },
})
upload.start()`
	tusPython = `
import json, sys, tusclient.client
url, host, token, file, options = sys.argv[1:]
upload = tusclient.client.TusClient(url, {'Host': host, 'Authorization': 'Bearer ' + token}).uploader(file, **json.loads(options))
upload.upload()
print(upload.url)`
)

// TestTusClients uploads a file of three segments with other people's clients.
func TestTusClients(t *testing.T) {
	t.Parallel()
	seed := fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	f := proctest.NewFixtureUnder(t, ":", []string{
		"UPLOAD_SEGMENT_SIZE=2MiB", "AUTH_USERS=777000001", "CLUSTER_SECRET=" + proctest.ClusterSecret, "CLUSTER_BIND=" + seed, "CLUSTER_ADVERTISE=127.0.0.1",
	}, "--bots=2")
	follower := f.JoinWithSecret(":", seed)
	data, _ := io.ReadAll(&proctest.SyntheticReader{Seed: 1, End: 5<<20 + 77})
	file := filepath.Join(t.TempDir(), "film.bin")
	if err := os.WriteFile(file, data, 0o600); err != nil {
		t.Fatal(err)
	}
	js, python := []string{"node", "-e", tusJS}, []string{"../.venv/tuspy/bin/python", "-c", tusPython}
	upload := func(t *testing.T, program []string, url, options string) {
		t.Helper()
		ctx, cancel := context.WithTimeout(t.Context(), wait.Limit)
		defer cancel()
		cmd := exec.CommandContext(ctx, program[0], append(program[1:3:3], url+"/api/uploads", publicHost, f.Token, file, options)...)
		var stderr bytes.Buffer
		cmd.Dir, cmd.Stderr, cmd.Env = proctest.Root+"/web", &stderr, append(os.Environ(), "no_proxy=*")
		out, err := cmd.Output()
		if err != nil {
			t.Fatalf("%s: %v (\"make deps web\" installs the clients)\n%s", program[0], err, &stderr)
		}
		var state struct {
			File int `json:"file_id"`
		}
		if err := f.API(t.Context(), "GET", "/api/uploads/"+path.Base(strings.TrimSpace(string(out))), nil, &state); err != nil {
			t.Fatal(err)
		}
		if _, got := proctest.SendWithToken(t, f.Token, "GET", fmt.Sprint(f.URL, "/api/download/", state.File), nil); !bytes.Equal(got, data) {
			t.Errorf("%s has uploaded other bytes: %d of %d", program[0], len(got), len(data))
		}
	}
	urls := map[string]string{"directly": f.URL, "through a follower": follower}
	for _, proxy := range ourProxies() {
		urls["behind "+proxy.name] = "http://" + proxy.start(t, follower)
	}
	for name, url := range urls {
		t.Run(name, func(t *testing.T) {
			upload(t, js, url, `{}`)
			upload(t, python, url, `{}`)
		})
	}
	t.Run("small pieces by POST", func(t *testing.T) {
		upload(t, js, follower, `{"chunkSize": 262144, "overridePatchMethod": true, "metadata": {"name": "film.bin"}}`)
	})
	failOnce := func(method string, code int, message string) {
		fault := map[string]any{"method": method, "do": map[string]any{"error": map[string]any{"code": code, "message": message}}}
		if err := f.Telegram.Control.Do(t.Context(), "POST", "/faults", fault, nil); err != nil {
			t.Error(err)
		}
	}
	t.Run("a flood wait", func(t *testing.T) {
		failOnce("messages.sendMedia", 420, "FLOOD_WAIT_1")
		upload(t, python, follower, `{}`)
	})
	t.Run("an expired part", func(t *testing.T) {
		failOnce("messages.uploadMedia", 400, "FILE_PART_1_MISSING")
		upload(t, js, follower, `{}`)
		failOnce("messages.uploadMedia", 400, "FILE_PART_1_MISSING")
		upload(t, python, follower, `{"retries": 1, "retry_delay": 0}`) // tuspy repeats nothing by default
	})
}
