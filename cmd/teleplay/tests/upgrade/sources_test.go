package upgrade_test

import (
	"encoding/base64"
	"fmt"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
)

// testUploadAfterAnUpgrade stores files with the released program, as its web app did and through the bot.
// The first run of teleplay upload over the same files must send nothing.
func testUploadAfterAnUpgrade(t *testing.T, old release) {
	f, dir := newReleasedFixture(t, old), t.TempDir()
	write := func(name, content string) {
		name = filepath.Join(dir, name)
		for _, err := range []error{
			os.MkdirAll(filepath.Dir(name), 0o700), os.WriteFile(name, []byte(content), 0o600), os.Chtimes(name, time.Time{}, time.Unix(1e9, 0)),
		} {
			if err != nil {
				t.Fatal(err)
			}
		}
	}
	send := func(status int, method, path, body string, header map[string]string) string {
		req, _ := http.NewRequestWithContext(t.Context(), method, f.URL+path, strings.NewReader(body))
		req.Header.Set("Authorization", "Bearer "+f.Token)
		for name, value := range header {
			req.Header.Set(name, value)
		}
		res, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		if res.Body.Close(); res.StatusCode != status {
			t.Fatalf("%s %s: %s", method, path, res.Status)
		}
		return res.Header.Get("Location")
	}
	folders := map[string]int32{".": 0}
	for _, name := range []string{"Papers", "Papers/Caf\u00e9"} {
		var folder struct{ ID int32 }
		if err := f.API(t.Context(), "POST", "/api/folders",
			map[string]any{"name": path.Base(name), "parent_id": folders[path.Dir(name)]}, &folder); err != nil {
			t.Fatal(err)
		}
		folders[name] = folder.ID
	}
	onDisk := map[string]string{ // by the path that the browser gave
		"Papers/a.txt": "Papers/a.txt", "Papers/A.txt": "Papers/A.txt", "Papers/ two  words.txt ": "Papers/ two  words.txt ",
		"Papers/Caf\u00e9/Men\u00fc.txt": "Papers/cafe\u0301/Menu\u0308.txt",
	}
	encode := func(v any) string { return base64.StdEncoding.EncodeToString(fmt.Append(nil, v)) }
	for name, local := range onDisk {
		write(local, name)
		upload := send(201, "POST", "/api/uploads", "", map[string]string{
			"Upload-Length": strconv.Itoa(len(name)),
			"Upload-Metadata": fmt.Sprintf("filename %s,folder_id %s,fingerprint %s",
				encode(path.Base(name)), encode(folders[path.Dir(name)]), encode(1700000000000)),
		})
		send(204, "PATCH", upload, name, map[string]string{"Upload-Offset": "0", "Content-Type": "application/offset+octet-stream"})
	}
	f.SendSynthetic(7, 10, 0)
	write("7.bin", "0123456789")
	f.Node.Stop()
	f.Before = ":"
	f.Start()

	uploaded := func() int {
		var stats struct {
			Totals struct {
				Bytes int `json:"bytes_uploaded"`
			}
		}
		f.Telegram.GetJSON(t, "/stats", &stats)
		return stats.Totals.Bytes
	}
	run := func(wantFiles int) {
		t.Helper()
		p := proctest.StartProcess(t, []string{"XDG_CONFIG_HOME=" + t.TempDir(), "TELEPLAY_TOKEN=" + f.Token},
			"upload", filepath.Join(dir, "Papers"), filepath.Join(dir, "7.bin"), "--server", f.URL)
		if status := p.WaitExit(); status != 0 {
			t.Fatalf("the command ended with status %d\n%s", status, p.Log())
		}
		var library, trash struct{ Total int }
		for path, list := range map[string]any{"/api/files?recursive=1&folder_id=0": &library, "/api/trash": &trash} {
			if err := f.API(t.Context(), "GET", path, nil, list); err != nil {
				t.Fatal(err)
			}
		}
		if library.Total != wantFiles || trash.Total != 0 {
			t.Errorf("the library has %d files and the trash %d, want %d and none", library.Total, trash.Total, wantFiles)
		}
	}
	before := uploaded()
	if run(len(onDisk) + 1); before == 0 || uploaded() != before {
		t.Errorf("Telegram had got %d bytes before the run, and %d after it", before, uploaded())
	}
	write("Papers/new.txt", "new")
	run(len(onDisk) + 2)
}
