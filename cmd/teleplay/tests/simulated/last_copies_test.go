package simulated_test

import (
	"bytes"
	"fmt"
	"io/fs"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
)

// TestDeletedPostsAreFoundAndKeptFilesStay: nobody plays the files whose posts are gone.
func TestDeletedPostsAreFoundAndKeptFilesStay(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const keptSize = 2<<20 + 1
		n := newSimulatedNode(t)
		token, _ := n.logIn(0)
		for _, size := range []int64{keptSize, 2, 3} {
			n.send(0, size, 0)
		}
		n.wait(5 * time.Second)
		var kept struct{ Files []struct{ ID int32 } }
		n.call(token, "GET", "/api/files?min_size=100", nil, &kept)
		var keep struct{ ID int32 }
		n.call(token, "POST", "/api/keeps", map[string]any{"file_id": kept.Files[0].ID}, &keep)
		wantChunks := func(after time.Duration, want int) {
			t.Helper()
			n.wait(after)
			var files []string
			n.must(filepath.WalkDir(n.data, func(name string, _ fs.DirEntry, err error) error {
				if strings.HasPrefix(filepath.Ext(name), ".kept") {
					files = append(files, name)
				}
				return err
			}))
			if len(files) != want {
				t.Fatalf("the node keeps the chunks %q, want %d", files, want)
			}
		}
		wantChunks(10*time.Second, 3)

		n.control("DELETE", proctest.ChannelPosts+"/1", nil, nil)
		n.control("PATCH", proctest.ChannelPosts+"/2",
			map[string]any{"media": map[string]any{"kind": "document", "source": map[string]any{"seed": 9, "size": 2}}}, nil)
		n.call(token, "PUT", "/api/keeps/limit", map[string]any{"bytes": 1}, nil)
		n.stop()
		n.start("KEEP_SIZE=0")
		wantChunks(37*time.Minute, 3)
		if chat := n.botTexts(0); strings.Count(chat, "no longer has") != 1 ||
			!strings.Contains(chat, "2 of your files") || !strings.Contains(chat, "• 2097153.zip\n• 2.zip\n") {
			t.Errorf("the bot has written %q, want one notice about two files", chat)
		}
		if status, body := n.request(token, "GET", fmt.Sprint("/api/stream/", kept.Files[0].ID), nil); !bytes.Equal(body, contentOfSize(keptSize)) {
			t.Errorf("the last copy plays with the status %d and %d bytes", status, len(body))
		}
		_, list := n.request(token, "GET", "/api/keeps", nil)
		proctest.WantText(t, string(list), `"stored":2097153`, "have their last copy at home: 1.")
		_, list = n.request(token, "GET", "/api/files?min_size=100", nil)
		proctest.WantText(t, string(list), `"at_home":true`, `"missing":true`)

		n.call(token, "DELETE", fmt.Sprint("/api/keeps/", keep.ID), nil, nil)
		n.stop()
		n.start("KEEP_WAIT=1m")
		wantChunks(70*time.Second, 0)
	})
}
