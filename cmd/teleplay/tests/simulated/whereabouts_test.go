package simulated_test

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
)

// TestLastCopiesOfADeletedChannelBecomeStoredFiles has one kept file, one that is only cached, and one that is not at home.
func TestLastCopiesOfADeletedChannelBecomeStoredFiles(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const kept, cached, nowhere, other = 1<<20 + 1, 1<<20 + 2, 3, 70 << 20
		n := newRepostingNode(t)
		var channel struct {
			ID   int64
			Peer int64 `json:"peer_id"`
		}
		n.control("POST", "/channels", map[string]any{"title": "Papers", "owner": n.info.Users[0].ID}, &channel)
		inFake := fmt.Sprint("/channels/", channel.ID)
		n.control("PUT", fmt.Sprint(inFake, "/members/", n.info.Bots[0].ID, "?silent=true"), map[string]any{"role": "admin"}, nil)
		for _, size := range []int64{kept, cached, nowhere} {
			media := map[string]any{"kind": "document", "file_name": fmt.Sprint(size, ".zip"), "source": map[string]any{"seed": size, "size": size}}
			n.control("POST", inFake+"/messages", map[string]any{"items": []any{map[string]any{"media": media}}}, nil)
		}
		var attached struct{ ID int32 }
		n.call(n.token, "POST", "/api/channels", map[string]any{"channel_id": channel.Peer}, &attached)
		n.send(0, other, 0)
		n.wait(10 * time.Second)
		files := n.bySize(n.token)
		wantAnswer := func(path string, parts ...string) {
			t.Helper()
			_, body := n.request(n.token, "GET", path, nil)
			proctest.WantText(t, string(body), parts...)
		}
		wantPlays := func(sizes ...int64) {
			t.Helper()
			for _, size := range sizes {
				if status, body := n.request(n.token, "GET", fmt.Sprint("/api/stream/", files[size].ID), nil); !bytes.Equal(body, contentOfSize(size)) {
					t.Fatalf("%s plays with the status %d and %d bytes", files[size].Name, status, len(body))
				}
			}
		}
		n.call(n.token, "POST", "/api/keeps", map[string]any{"file_id": files[kept].ID}, nil)
		wantPlays(cached)
		n.wait(10 * time.Second)

		n.control("DELETE", inFake, nil, nil)
		n.wait(2 * time.Minute)
		wantAnswer(fmt.Sprint("/api/files/", files[nowhere].ID), `"where":"gone","unplayable":true`)
		wantAnswer(fmt.Sprint("/api/files/", files[cached].ID), `"where":"gone","last_copy":true`)
		wantAnswer("/api/keeps", `"last_copies":1`)
		wantPlays(other) // it is larger than the cache
		n.call(n.token, "DELETE", fmt.Sprint("/api/channels/", attached.ID), nil, nil)
		n.wait(time.Minute)
		n.stop()
		n.start()
		n.wait(10 * time.Second)
		wantPlays(kept, cached)
		proctest.WantText(t, n.botTexts(0), "keeps their last copies at home for you")
		wantAnswer("/api/last-copies", fmt.Sprint(`"files":2,"bytes":`, kept+cached))

		n.call(n.token, "POST", "/api/last-copies/send", nil, nil)
		n.wait(time.Minute)
		wantAnswer("/api/last-copies", `"files":0`)
		wantAnswer(fmt.Sprint("/api/files/", files[kept].ID), `"attached":false`, `"missing":false`)
		n.stop()
		n.start("CACHE_DISK_SIZE=0")
		wantPlays(kept, cached)
	})
}

func TestUploadCallsNoFileOfADeletedChannelSafe(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		n := newRepostingNode(t)
		dir := n.originals(1000)
		n.uploadFolder(n.token, dir)
		n.control("DELETE", strings.TrimSuffix(proctest.ChannelPosts, "/messages"), nil, nil)
		n.request(n.token, "GET", fmt.Sprint("/api/stream/", n.bySize(n.token)[1000].ID), nil)
		if status, output := n.tryUpload(n.uploadLogin(n.token), "--verify", dir); status != 1 || !strings.Contains(output, "Keep your originals") {
			t.Errorf("teleplay upload ends with %d: %s", status, output)
		}
	})
}

func TestPlayTakesADoubtfulVersionLast(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const good, zeros = 600_000, 700_000 // the larger version is usually the better one
		n, dir := newRepostingNode(t), t.TempDir()
		for i, content := range [][]byte{contentOfSize(good), make([]byte, zeros)} {
			name, date := filepath.Join(dir, "Tide (2001).mkv"), time.Now().Add(time.Duration(i-2)*time.Hour)
			n.must(os.WriteFile(name, content, 0o600))
			n.must(os.Chtimes(name, date, date))
			n.tryUpload(n.uploadLogin(n.token), dir)
		}
		var out struct{ Works []struct{ Play repostedFile } }
		n.call(n.token, "GET", "/api/works?kind=film", nil, &out)
		if files := n.bySize(n.token); len(files) != 2 || len(out.Works) != 1 || out.Works[0].Play.Size != good {
			t.Errorf("the files %v form the works %v, want one that plays the good version", files, out.Works)
		}
	})
}

func TestUploadReplacesNoUnnoticedLastCopy(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		n := newRepostingNode(t)
		dir, login := n.originals(1000), n.uploadLogin(n.token)
		n.must(os.Rename(filepath.Join(dir, "1000.zip"), filepath.Join(dir, "1000.srt")))
		n.tryUpload(login, dir)
		n.call(n.token, "POST", "/api/keeps", map[string]any{"file_id": n.bySize(n.token)[1000].ID}, nil)
		n.wait(10 * time.Second)
		n.control("DELETE", proctest.ChannelPosts+"/1?silent=true", nil, nil)
		name, date := filepath.Join(dir, "1000.srt"), time.Now().Add(-30*time.Minute)
		n.must(os.WriteFile(name, contentOfSize(1001), 0o600))
		n.must(os.Chtimes(name, date, date))
		if status, output := n.tryUpload(login, dir); status != 1 || !strings.Contains(output, "last copy") || len(n.bySize(n.token)) != 2 {
			t.Errorf("teleplay upload ends with %d: %s", status, output)
		}
	})
}
