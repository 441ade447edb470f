package main

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/freeport"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// oldFileSizes has the size of each file in the old library, in bytes. The key is the id of the
// file's message.
var oldFileSizes = map[int32]int64{
	101: 7460616, 102: 4897742, 103: 644046, 104: 2448917, 105: 2460498, 106: 51, 107: 481115, 108: 104057, 109: 44923, 112: 191148, 901: 191121,
}

// TestImport imports the library of an old TelePlay. The storage channel has the files of this
// library. An imported film must play.
func TestImport(t *testing.T) {
	t.Parallel()
	old, err := filepath.Abs("../../catalog/testdata/old.db")
	if err != nil {
		t.Fatal(err)
	}
	tg := startTelegram(t)
	f := &fixture{t: t, tg: tg, data: t.TempDir(), port: freeport.For(t), before: ":"}
	if err := storeAuthKeys(t.Context(), tg.control, tg.fakeReady, f.data, testSecret); err != nil {
		t.Fatal(err)
	}
	runImport := func(status int, wants ...string) {
		t.Helper()
		p := startProcess(t, append(tg.nodeSettings(f.data, f.port), "OLD_DATABASE_URL="+old), "import")
		var out strings.Builder
		for open := true; open; {
			select {
			case line := <-p.lines:
				out.Write(append(line, '\n'))
			case <-p.ended:
				open = len(p.lines) > 0
			case <-time.After(wait.Limit):
				t.Fatal("teleplay import does not end")
			}
		}
		if got := p.waitExit(); got != status {
			t.Errorf("teleplay import ended with exit code %d, want %d", got, status)
		}
		for _, want := range wants {
			if output := out.String() + p.log(); !strings.Contains(output, want) {
				t.Errorf("%q is missing in the output of teleplay import:\n%s", want, output)
			}
		}
	}
	f.fillChannel(t, 100)
	runImport(1, "does not have the files of this library") // the storage channel does not have the messages with the old library's files yet
	if _, err := os.Stat(filepath.Join(f.data, "teleplay.db")); err == nil {
		t.Error("teleplay import created a library although the storage channel does not have the files of the old library, want that it creates none")
	}
	sent := f.fillChannel(t, 901)
	runImport(0, "users     2 added", "folders   4 added", "files     11 added", "progress  2 added", "3 public links stay valid for 30 days")
	runImport(0, "files     0 added, 11 already there, 0 skipped")

	f.start()
	runImport(1, "another process uses the data directory")
	if err := tg.control.do(t.Context(), http.MethodPost, "/users", map[string]any{"id": 700000001, "first_name": "Ada"}, nil); err != nil {
		t.Fatal(err)
	}
	f.url = fmt.Sprintf("http://127.0.0.1:%d", f.port)
	f.demoClient = demoClient{control: tg.control, node: f.url, user: 700000001, bot: tg.Bots[0].ID}
	if err := f.login(t.Context()); err != nil {
		t.Fatal(err)
	}
	var list struct {
		Files []struct {
			ID       int32
			Name     string `json:"file_name"`
			Position *int   `json:"last_pos"`
		}
	}
	if err := f.api(t.Context(), http.MethodGet, "/api/files?search=harbour", nil, &list); err != nil {
		t.Fatal(err)
	}
	if len(list.Files) != 1 || list.Files[0].Name != "Harbour Lights.mp4" || list.Files[0].Position == nil || *list.Files[0].Position != 160 {
		t.Fatalf("the imported film must be in the library with its name and position, but the search returned %+v", list)
	}
	id := fmt.Sprint(list.Files[0].ID)
	for range 2 { // when the film is played first, the node loads details of the file from Telegram and stores them; the second time it uses the stored details
		var got bytes.Buffer
		status, header, err := f.get(id, "", &got)
		if err != nil || status != http.StatusOK || !bytes.Equal(sha256Of(&got).Sum(nil), sha256Of(&syntheticReader{seed: 101, end: oldFileSizes[101]}).Sum(nil)) {
			t.Errorf("the imported film has the HTTP status %d and the error %v, or wrong bytes", status, err)
		}
		tag := sha256.Sum256(fmt.Appendf(nil, "%d/101/%d", tg.ChannelID, oldFileSizes[101]))
		if got, want := header.Get("ETag"), `"`+base64.RawURLEncoding.EncodeToString(tag[:15])+`"`; got != want {
			t.Errorf("the imported film has the ETag %s, want %s", got, want)
		}
		if got, want := header.Get("Last-Modified"), sent[101].UTC().Format(http.TimeFormat); got != want {
			t.Errorf("the imported film has the Last-Modified %q, want %q", got, want)
		}
	}
	resp, err := http.Get(f.url + "/api/stream/s/07fa0331df4d1da838cf2af0ca4661e2") // a public link from the old TelePlay
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	if got := sha256Of(resp.Body).Sum(nil); resp.StatusCode != http.StatusOK || !bytes.Equal(got, sha256Of(&syntheticReader{seed: 101, end: oldFileSizes[101]}).Sum(nil)) {
		t.Errorf("the old library's public link returned HTTP status %d, or wrong bytes", resp.StatusCode)
	}
	wait.Until(t, "the node returns the thumbnail of the imported film", func() bool {
		req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, f.url+"/api/thumbnail/"+id, nil)
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Authorization", "Bearer "+f.token)
		resp, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		_ = resp.Body.Close()
		return resp.StatusCode == http.StatusOK
	})
}

// fillChannel adds messages with files to the storage channel until it has the message id last. The
// content of each file is computed from its message id. The result has, for each message id, the
// time at which the message was sent.
func (f *fixture) fillChannel(t *testing.T, last int32) map[int32]time.Time {
	t.Helper()
	messages := fmt.Sprintf("/channels/%d/messages", -1_000_000_000_000-f.tg.ChannelID)
	var channel struct {
		Last int32 `json:"last_id"`
	}
	if err := f.tg.control.do(t.Context(), http.MethodGet, messages, nil, &channel); err != nil {
		t.Fatal(err)
	}
	var items []any
	for m := channel.Last + 1; m <= last; m++ {
		media := map[string]any{"kind": "video", "source": map[string]any{"seed": m, "size": max(1, oldFileSizes[m])}, "thumb": map[string]any{"seed": 1}}
		items = append(items, map[string]any{"media": media})
	}
	var response struct {
		Messages []struct {
			ID   int32
			Date time.Time
		}
	}
	if err := f.tg.control.do(t.Context(), http.MethodPost, messages, map[string]any{"items": items}, &response); err != nil {
		t.Fatal(err)
	}
	sent := map[int32]time.Time{}
	for _, m := range response.Messages {
		sent[m.ID] = m.Date
	}
	if sent[last].IsZero() {
		t.Fatalf("the storage channel has no message %d", last)
	}
	return sent
}

// TestImportSource checks all ways to pass the URL of the old database to teleplay import. An
// argument is not safe for a URL with a password, because all users of the machine can see it.
func TestImportSource(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("old.url", []byte("postgres://file\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		arg, env, typed, want string
	}{
		{"old.db", "OLD_DATABASE_URL=postgres://env", "", "old.db"},
		{"", "OLD_DATABASE_URL=postgres://env", "", "postgres://env"},
		{"", "OLD_DATABASE_URL_FILE=old.url", "", "postgres://file"},
		{"", "", "postgres://typed\n", "postgres://typed"},
		{"", "", "", ""},
		{"", "OLD_DATABASE_URL_FILE=gone", "postgres://typed\n", ""},
	} {
		p := program{env: []string{c.env}, stdin: strings.NewReader(c.typed), stderr: io.Discard}
		got, err := (&importCommand{URL: c.arg}).oldURL(t.Context(), &p)
		if got != c.want || (err == nil) != (c.want != "") {
			t.Errorf("%+v: oldURL returned %q and the error %v", c, got, err)
		}
	}
	path := filepath.Join(t.TempDir(), "Anna's old films.db")
	for _, address := range []string{
		path, path + " ", "'" + strings.ReplaceAll(path, "'", `'\''`) + "' ", `"` + path + `"`, strings.NewReplacer(" ", `\ `, "'", `\'`).Replace(path), "file://" + strings.ReplaceAll(path, " ", "%20"),
	} {
		if got := pastedPath(address); got != path {
			t.Errorf("a terminal pasted the path %s as %s, but the import uses %s", path, address, got)
		}
	}
	odd := "'odd' "
	if err := os.WriteFile(odd, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, address := range []string{odd, `postgres://me:a\b@db/films`} {
		if got := pastedPath(address); got != address {
			t.Errorf("the import uses %s instead of %s", got, address)
		}
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	silent, w := io.Pipe()
	defer w.Close()
	if _, err := new(importCommand).oldURL(ctx, &program{stdin: silent, stderr: io.Discard}); !errors.Is(err, context.Canceled) {
		t.Errorf("an import that was cancelled while it waited for input returned the error %v", err)
	}
}
