package simulated_test

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// deletePostsOfSize deletes the posts in the first storage channel whose files have one of these sizes.
func (c *collection) deletePostsOfSize(sizes ...int64) {
	var page struct{ Messages []proctest.ChannelPost }
	c.control("GET", proctest.ChannelPosts, nil, &page)
	for _, p := range page.Messages {
		if slices.Contains(sizes, int64(p.Media.Size)) {
			c.control("DELETE", fmt.Sprint(proctest.ChannelPosts, "/", p.ID), nil, nil)
		}
	}
}

func (c *collection) keepSizes(sizes ...int64) {
	for _, size := range sizes {
		c.call(c.token, "POST", "/api/keeps", map[string]any{"file_id": c.idsBySize()[size]}, nil)
	}
	c.wait(30 * time.Second)
}

func (c *collection) wantIDs(want map[int64]int32) {
	c.t.Helper()
	if got := c.idsBySize(); !maps.Equal(got, want) {
		c.t.Errorf("the files have the sizes and ids %v, want %v", got, want)
	}
}

func TestOlderBackupFindsRefilledFiles(t *testing.T) {
	withCollection(t, func(c *collection) {
		small, large := c.write("Small.zip", 11), c.write("Large.zip", 512<<10+9)
		c.upload("", 0)
		ids := c.idsBySize()
		key, file := c.saveBackup()
		c.stop()
		c.must(os.RemoveAll(filepath.Join(c.data, "cache")))
		c.control("DELETE", fmt.Sprint("/channels/", c.info.Channels[0].ID), nil, nil)
		c.start()
		c.moveAway()
		c.upload("", 0)
		c.stop()
		home := filepath.Join(c.data, "backups") // only these tell of the move
		c.data = c.t.TempDir()
		c.must(os.Rename(home, filepath.Join(c.data, "backups")))
		proctest.WantText(c.t, c.startAfter(c.restoreHere(key, file)), "same content: 2\n", "no longer has: 0\n")
		c.wantIDs(ids)
		c.wantContents(small, large)
	})
}

// The first channel still has the post that the backup knows.
func TestOlderBackupFindsAFileThatWasRefilledAfterAMove(t *testing.T) {
	withCollection(t, func(c *collection) {
		content := c.write("Small.zip", 11)
		c.upload("", 0)
		ids := c.idsBySize()
		key, file := c.saveBackup()
		lost := c.moveAway()
		c.stop()
		c.must(os.RemoveAll(filepath.Join(c.data, "cache")))
		c.control("DELETE", fmt.Sprint("/channels/", lost.ID), nil, nil)
		c.start()
		c.moveAway()
		c.upload("", 0)
		c.stop()
		c.startAfter(c.restoreHere(key, file))
		c.wantIDs(ids)
		c.wantContents(content)
	})
}

// One newer backup has the file in the lost channel, and the other has its new post.
func TestRestoreBringsARescuedFileBackOnce(t *testing.T) {
	withCollection(t, func(c *collection) {
		c.send(0, 11, 0)
		c.wait(2 * time.Second)
		key, file := c.saveBackup()
		c.send(0, 12, 0)
		c.wait(2 * time.Second)
		c.keepSizes(11, 12)
		c.saveBackup()
		c.control("DELETE", fmt.Sprint("/channels/", c.info.Channels[0].ID), nil, nil)
		c.moveAway()
		c.stop()
		c.disk().DeleteDatabase()
		c.startAfter(c.restoreHere(key, file))
		c.wantContents(contentOfSize(11), contentOfSize(12))
	})
}

func TestRestoreKeepsNewerLastCopies(t *testing.T) {
	for _, source := range []string{"database", "newer backup"} {
		t.Run(source, func(t *testing.T) {
			withCollection(t, func(c *collection) {
				const largeSize = 512<<10 + 9
				refilled := c.write("Refilled.zip", 10)
				c.send(0, 11, 0)
				c.upload("", 0)
				c.wait(2 * time.Second)
				key, file := c.saveBackup()

				c.deletePostsOfSize(10)
				c.execute(c.t.Context(), "--verify=telegram")
				large := c.write("New/Large.zip", largeSize)
				c.upload("", 0)
				for _, size := range []int64{12, 13, 14} {
					c.send(0, size, 0)
				}
				other := proctest.MakeNextChannel(c.control, c.info.Bots[0].ID)
				post := c.postByHand(other.ID, 15, "")
				c.call(c.token, "POST", "/api/channels", map[string]any{"channel_id": other.Peer}, nil)
				c.wait(10 * time.Second)
				c.keepSizes(10, 11, 12, 13, 15, largeSize)
				ids := c.idsBySize()
				c.call(c.token, "POST", "/api/keeps", map[string]any{"file_id": ids[12], "site": firstHouse}, nil)
				c.purgeSizes(14)
				delete(ids, 14)
				c.call(c.token, "DELETE", fmt.Sprint("/api/files/", ids[13]), nil, nil)
				c.deletePostsOfSize(9, 10, 11, 12, 13, 14)
				c.saveBackup()
				c.stop()
				c.control("DELETE", post, nil, nil)
				if source != "database" {
					c.disk().DeleteDatabase()
				}

				proctest.WantText(c.t, c.startAfter(c.restoreHere(key, file)), "last copies: 4\n", "no longer has: 4\n", `"11.zip" is kept at home`)
				c.wait(100 * time.Second)
				c.call(c.token, "POST", "/api/trash/restore", map[string]any{"file_ids": []int32{ids[13]}}, nil)
				c.wantIDs(ids)
				c.wantContents(refilled, contentOfSize(11), contentOfSize(12), contentOfSize(13), contentOfSize(15), large)
				_, keeps := c.request(c.token, "GET", "/api/keeps", nil)
				check.Equal(c.t, strings.Count(string(keeps), `"site":"default"`), 1)
				if kept, _ := c.chunkFiles(); len(kept) != 7 {
					c.t.Errorf("the node keeps the chunks %v, want 7", kept)
				}
			})
		})
	}
}
