package main

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/freeport"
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
	f := newFixtureUnder(t, ":", []string{
		"UPLOAD_SEGMENT_SIZE=2MiB", "AUTH_USERS=777000001", "CLUSTER_SECRET=" + testClusterSecret, "CLUSTER_BIND=" + seed, "CLUSTER_ADVERTISE=127.0.0.1",
	}, "--bots=2")
	follower := f.joinWithSecret(":", seed)
	data, _ := io.ReadAll(&syntheticReader{seed: 1, end: 5<<20 + 77})
	file := filepath.Join(t.TempDir(), "film.bin")
	if err := os.WriteFile(file, data, 0o600); err != nil {
		t.Fatal(err)
	}
	js, python := []string{"node", "-e", tusJS}, []string{"../.venv/tuspy/bin/python", "-c", tusPython}
	upload := func(t *testing.T, program []string, url, options string) {
		t.Helper()
		ctx, cancel := context.WithTimeout(t.Context(), wait.Limit)
		defer cancel()
		cmd := exec.CommandContext(ctx, program[0], append(program[1:3:3], url+"/api/uploads", publicHost, f.token, file, options)...)
		var stderr bytes.Buffer
		cmd.Dir, cmd.Stderr, cmd.Env = "../../web", &stderr, append(os.Environ(), "no_proxy=*")
		out, err := cmd.Output()
		if err != nil {
			t.Fatalf("%s: %v (\"make deps web\" installs the clients)\n%s", program[0], err, &stderr)
		}
		var state struct {
			File int `json:"file_id"`
		}
		if err := f.api(t.Context(), "GET", "/api/uploads/"+path.Base(strings.TrimSpace(string(out))), nil, &state); err != nil {
			t.Fatal(err)
		}
		if _, got := sendWithToken(t, f.token, "GET", fmt.Sprint(f.url, "/api/download/", state.File), nil); !bytes.Equal(got, data) {
			t.Errorf("%s has uploaded other bytes: %d of %d", program[0], len(got), len(data))
		}
	}
	urls := map[string]string{"directly": f.url, "through a follower": follower}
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
		if err := f.tg.control.do(t.Context(), "POST", "/faults", fault, nil); err != nil {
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

// sendWithToken sends a request, and returns the response with its body. A node that does not respond gives status 0.
func sendWithToken(t *testing.T, token, method, url string, body []byte, header ...string) (*http.Response, []byte) {
	req, _ := http.NewRequestWithContext(t.Context(), method, url, bytes.NewReader(body))
	req.Header.Set("Authorization", "Bearer "+token)
	for pair := range slices.Chunk(header, 2) {
		req.Header.Set(pair[0], pair[1])
	}
	req.Close = true
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		return &http.Response{}, nil
	}
	defer res.Body.Close()
	body, _ = io.ReadAll(res.Body)
	return res, body
}

// uploadInMiB uploads a file through a node in pieces of 1 MiB, which nodes of all versions take. It sends each
// piece twice, so that the node must also pass on a refusal.
func (f *fixture) uploadInMiB(url string) {
	f.t.Helper()
	const size = 2<<20 + 77
	res, _ := sendWithToken(f.t, f.token, "POST", url+"/api/uploads", nil, "Upload-Length", strconv.Itoa(size), "Upload-Metadata", "filename YS5iaW4=")
	if res.StatusCode != 201 {
		f.t.Fatalf("beginning an upload at %s gives status %d", url, res.StatusCode)
	}
	for offset := 0; offset < size; offset += 1 << 20 {
		for _, want := range []int{204, 409} {
			got, body := sendWithToken(f.t, f.token, "PATCH", url+res.Header.Get("Location"), make([]byte, min(1<<20, size-offset)),
				"Upload-Offset", strconv.Itoa(offset), "Content-Type", "application/offset+octet-stream")
			if got.StatusCode != want {
				f.t.Fatalf("the piece at %d gives status %d at %s, want %d: %s", offset, got.StatusCode, url, want, body)
			}
		}
	}
}
