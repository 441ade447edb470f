package simulated_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/clips"
)

func TestSubtitlesFitTheirFilmInASecondHouse(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		n := newSimulatedNode(t)
		cabin := n.addFollower("SITE="+secondHouse, "NODE_URL=http://192.168.7.2:8000")
		token, _ := n.logIn(0)
		for name, content := range map[string][]byte{"Boat.mkv": clips.TimedFilm(12<<20, false), "Boat.de.srt": clips.TimedSubtitles(2500, false)} {
			path := filepath.Join(t.TempDir(), name)
			n.must(os.WriteFile(path, content, 0o600))
			n.control("POST", n.chat(0), map[string]any{"media": map[string]any{"kind": "document", "file_name": name, "source": map[string]any{"path": path}}},
				nil)
		}
		n.wait(joinTime)
		var all struct{ Files []struct{ ID int32 } }
		cabin.call(token, "GET", "/api/files?min_size=100000", nil, &all)
		var listed []struct{ URL string }
		cabin.call(token, "GET", fmt.Sprintf("/api/files/%d/subtitles", all.Files[0].ID), nil, &listed)
		_, text := cabin.request(token, "GET", listed[0].URL, nil)
		proctest.WantText(t, string(text), clips.TimedStart)

		n.wait(joinTime)
		var log struct{ Calls []struct{ Bytes int } }
		n.control("GET", "/calls?method=upload.getFile", nil, &log)
		downloaded := 0
		for _, c := range log.Calls {
			downloaded += c.Bytes
		}
		if downloaded > 3<<20 {
			t.Errorf("the nodes have downloaded %d bytes, want only the head, the index and the subtitles", downloaded)
		}
	})
}
