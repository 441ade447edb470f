package operation_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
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
	old, err := filepath.Abs(proctest.Root + "/catalog/internal/oldimport/testdata/old.db")
	if err != nil {
		t.Fatal(err)
	}
	tg := proctest.StartTelegram(t)
	f := &proctest.Fixture{T: t, Telegram: tg, Data: t.TempDir(), Port: freeport.For(t), Before: ":"}
	tg.StoreKeys(t, f.Data)
	runImport := func(status int, wants ...string) {
		t.Helper()
		p := proctest.StartProcess(t, append(tg.NodeSettings(f.Data, f.Port), "OLD_DATABASE_URL="+old), "import")
		var out strings.Builder
		for open := true; open; {
			select {
			case line := <-p.Lines:
				out.Write(append(line, '\n'))
			case <-p.Ended:
				open = len(p.Lines) > 0
			case <-time.After(wait.Limit):
				t.Fatal("teleplay import does not end")
			}
		}
		if got := p.WaitExit(); got != status {
			t.Errorf("teleplay import ended with exit code %d, want %d", got, status)
		}
		for _, want := range wants {
			if output := out.String() + p.Log(); !strings.Contains(output, want) {
				t.Errorf("%q is missing in the output of teleplay import:\n%s", want, output)
			}
		}
	}
	fillChannel(t, f, 100)
	runImport(1, "does not have the files of this library") // the storage channel does not have the messages with the old library's files yet
	if _, err := os.Stat(filepath.Join(f.Data, "teleplay.db")); err == nil {
		t.Error("teleplay import created a library although the storage channel does not have the files of the old library, want that it creates none")
	}
	sent := fillChannel(t, f, 901)
	runImport(0, "users     2 added", "folders   4 added", "files     11 added", "progress  2 added", "3 public links stay valid for 30 days")
	runImport(0, "files     0 added, 11 already there, 0 skipped")

	f.Start()
	runImport(1, "another process uses the data directory")
	if err := tg.Control.Do(t.Context(), http.MethodPost, "/users", map[string]any{"id": 700000001, "first_name": "Ada"}, nil); err != nil {
		t.Fatal(err)
	}
	f.URL = fmt.Sprintf("http://127.0.0.1:%d", f.Port)
	f.Client = demo.Client{Control: tg.Control, Node: f.URL, User: 700000001, Bot: tg.Bots[0].ID}
	if err := f.Login(t.Context()); err != nil {
		t.Fatal(err)
	}
	var list struct {
		Files []struct {
			ID       int32
			Name     string `json:"file_name"`
			Position *int   `json:"last_pos"`
		}
	}
	if err := f.API(t.Context(), http.MethodGet, "/api/files?search=harbour", nil, &list); err != nil {
		t.Fatal(err)
	}
	if len(list.Files) != 1 || list.Files[0].Name != "Harbour Lights.mp4" || list.Files[0].Position == nil || *list.Files[0].Position != 160 {
		t.Fatalf("the imported film must be in the library with its name and position, but the search returned %+v", list)
	}
	id := fmt.Sprint(list.Files[0].ID)
	for range 2 { // when the film is played first, the node loads details of the file from Telegram and stores them; the second time it uses the stored details
		var got bytes.Buffer
		status, header, err := f.Get(id, "", &got)
		if err != nil || status != http.StatusOK ||
			!bytes.Equal(proctest.SHA256Of(&got).Sum(nil), proctest.SHA256Of(&proctest.SyntheticReader{Seed: 101, End: oldFileSizes[101]}).Sum(nil)) {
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
	resp, err := http.Get(f.URL + "/api/stream/s/07fa0331df4d1da838cf2af0ca4661e2") // a public link from the old TelePlay
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	if got := proctest.SHA256Of(resp.Body).Sum(nil); resp.StatusCode != http.StatusOK ||
		!bytes.Equal(got, proctest.SHA256Of(&proctest.SyntheticReader{Seed: 101, End: oldFileSizes[101]}).Sum(nil)) {
		t.Errorf("the old library's public link returned HTTP status %d, or wrong bytes", resp.StatusCode)
	}
	wait.Until(t, "the node returns the thumbnail of the imported film", func() bool {
		req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, f.URL+"/api/thumbnail/"+id, nil)
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Authorization", "Bearer "+f.Token)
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
func fillChannel(t *testing.T, f *proctest.Fixture, last int32) map[int32]time.Time {
	t.Helper()
	messages := fmt.Sprintf("/channels/%d/messages", -1_000_000_000_000-f.Telegram.ChannelID)
	var channel struct {
		Last int32 `json:"last_id"`
	}
	if err := f.Telegram.Control.Do(t.Context(), http.MethodGet, messages, nil, &channel); err != nil {
		t.Fatal(err)
	}
	var items []any
	for m := channel.Last + 1; m <= last; m++ {
		media := map[string]any{"kind": "video", "source": map[string]any{"seed": m, "size": max(1, oldFileSizes[m])}}
		if oldFileSizes[m] > 0 { // on a busy machine, drawing hundreds of them takes longer than one call may
			media["thumb"] = map[string]any{"seed": 1}
		}
		items = append(items, map[string]any{"media": media})
	}
	var response struct {
		Messages []struct {
			ID   int32
			Date time.Time
		}
	}
	if err := f.Telegram.Control.Do(t.Context(), http.MethodPost, messages, map[string]any{"items": items}, &response); err != nil {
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
