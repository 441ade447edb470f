package simulated_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
)

// attachFilms attaches the channel with so many films of three chunks, and returns their ids.
func (c *followedChannel) attachFilms(n int) (ids []int32) {
	var items []any
	for i := range n {
		source := map[string]any{"seed": i + 1, "size": 3 << 20}
		items = append(items, map[string]any{"media": map[string]any{"kind": "document", "file_name": fmt.Sprint("Film ", i, ".mkv"), "source": source}})
	}
	c.control("POST", c.path+"/messages", map[string]any{"items": items}, nil)
	c.attach()
	c.wantAfter(time.Minute, followedStatus{State: "ready", Files: n})
	var page struct{ Files []struct{ ID int32 } }
	c.call(c.token, "GET", "/api/files?folder_id=0&recursive=1&per_page=100", nil, &page)
	for _, f := range page.Files {
		ids = append(ids, f.ID)
	}
	return ids
}

// restOn asks to prepare one film after the other. It returns how many films have been read from Telegram so far.
func (c *followedChannel) restOn(each time.Duration, onPage bool, ids ...int32) int {
	for _, id := range ids {
		c.call(c.token, "POST", fmt.Sprintf("/api/files/%d/prepare", id), map[string]any{"on_page": onPage}, nil)
		c.wait(each)
	}
	c.wait(5 * time.Second)
	var log struct {
		Calls []struct {
			Args struct {
				Document string `json:"document_id"`
			}
		}
	}
	c.control("GET", "/calls?method=upload.getFile", nil, &log)
	var read []string
	for _, call := range log.Calls {
		read = append(read, call.Args.Document)
	}
	slices.Sort(read)
	return len(slices.Compact(read))
}

func TestWalkingOverAttachedFilmsReadsFew(t *testing.T) {
	withChannel(t, func(c *followedChannel) {
		ids := c.attachFilms(30)
		want := func(what string, got, want int) {
			if got != want {
				c.t.Errorf("after %s, %d films have been read, want %d", what, got, want)
			}
		}
		want("attaching", c.restOn(0, false), 0)
		want("a quick walk", c.restOn(500*time.Millisecond, false, ids[:10]...), 1)
		want("a slow walk", c.restOn(2*time.Second, false, ids[10:25]...), 5)
		want("two pages", c.restOn(2*time.Second, true, ids[25:27]...), 7)
		c.stop()
		c.start("FILL=off")
		want("a card with FILL=off", c.restOn(0, false, ids[27]), 7)
		want("a page with FILL=off", c.restOn(0, true, ids[28]), 7)
		c.stop()
		c.start()
		c.control("PATCH", c.path, map[string]any{"protected": true}, nil)
		c.postFiles(1, false)
		c.wantAfter(followTime, followedStatus{State: "protected", Files: 30})
		want("a page of a protected channel", c.restOn(0, true, ids[29]), 7)
	})
}

func TestALikelyFilmIsReadyAndStaysUnopened(t *testing.T) {
	withChannel(t, func(c *followedChannel) {
		path, err := filepath.Abs(proctest.SampleDir + "/Films/Colony (2020)/Colony (2020).mp4")
		c.must(err)
		media := map[string]any{"kind": "document", "file_name": filepath.Base(path), "source": map[string]any{"path": path}}
		c.control("POST", c.path+"/messages", map[string]any{"items": []any{map[string]any{"media": media}}}, nil)
		c.attach()
		c.wait(time.Minute)
		var page struct{ Files []struct{ ID int32 } }
		c.call(c.token, "GET", "/api/files?folder_id=0&recursive=1", nil, &page)
		id := page.Files[0].ID
		read := c.restOn(time.Minute, true, id)
		if _, file := c.request(c.token, "GET", fmt.Sprint("/api/files/", id), nil); read != 1 || strings.Contains(string(file), `"media":{`) {
			c.t.Errorf("%d films were read, want one, which has no facts yet: %s", read, file)
		}
	})
}
