package simulated_test

import (
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
)

// An attached film gets its facts, and a song its tags, after the first request for its bytes. HEAD is no such request.
func TestAttachedFilesAreReadWhenPlayed(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		n := newSimulatedNode(t)
		token, _ := n.logIn(0)
		channel := n.info.Channels[0]
		n.wait(2 * time.Second)
		n.call(token, "POST", "/api/channels", map[string]any{"channel_id": channel.Peer}, nil)
		thumb, err := filepath.Abs(proctest.SampleDir + "/Films/Colony (2020)/fanart.jpg")
		n.must(err)
		for sample, fact := range map[string]string{
			"Films/Colony (2020)/Colony (2020).mp4":                         `"media":{`,
			"Music/The Oscillators/Small Steps (2024)/01 - Small Steps.mp3": "The Oscillators",
		} {
			path, err := filepath.Abs(proctest.SampleDir + "/" + sample)
			n.must(err)
			media := map[string]any{"kind": "document", "file_name": filepath.Base(path), "source": map[string]any{"path": path}}
			media["thumb"] = map[string]any{"path": thumb}
			n.control("POST", fmt.Sprintf("/channels/%d/messages", channel.ID), map[string]any{"items": []any{map[string]any{"media": media}}}, nil)
			n.wait(15 * time.Second)
			var page struct{ Files []struct{ ID int32 } }
			n.call(token, "GET", "/api/files?folder_id=0&recursive=1", nil, &page)
			id := page.Files[0].ID
			wantBriefThumbnail(n, token, id)
			for _, method := range []string{"HEAD", "GET"} {
				n.call(token, method, fmt.Sprint("/api/stream/", id), nil, nil)
				n.wait(10 * time.Second)
				if _, file := n.request(token, "GET", fmt.Sprint("/api/files/", id), nil); strings.Contains(string(file), fact) != (method == "GET") {
					t.Errorf("after %s, the file is %s; want %s in it only after GET", method, file, fact)
				}
			}
		}
	})
}

func wantBriefThumbnail(n *simulatedNode, token string, id int32) {
	req, err := http.NewRequestWithContext(n.t.Context(), "HEAD", fmt.Sprintf("http://%s/api/thumbnail/%d", simulatedAddress, id), nil)
	n.must(err)
	req.Header.Set("Authorization", "Bearer "+token)
	resp, err := n.transport.RoundTrip(req)
	n.must(err)
	defer resp.Body.Close()
	if got := resp.Header.Get("Cache-Control"); got != "private, max-age=60" {
		n.t.Errorf("the thumbnail has the status %d and Cache-Control %q, but its post can get another file", resp.StatusCode, got)
	}
}
