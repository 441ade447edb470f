package simulated_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/move/homecopy"
)

// moveAway moves the library to a new channel, and waits for the end.
func (c *collection) moveAway() proctest.CreatedChannel {
	c.t.Helper()
	next := proctest.MakeNextChannel(c.control, c.info.Bots[0].ID)
	c.call(c.token, "POST", movePath, map[string]any{"channel_id": next.Peer}, nil)
	var status struct{ State, Problem string }
	for began := time.Now(); status.State != "done"; c.call(c.token, "GET", movePath, nil, &status) {
		if c.wait(time.Second); time.Since(began) > 2*time.Minute {
			c.t.Fatalf("the move does not end: %+v", status)
		}
	}
	return next
}

// saveBackup makes a backup, and returns its key and a copy outside the data directory.
func (c *collection) saveBackup() (key backup.Key, file string) {
	var status proctest.BackupView
	for c.call(c.token, "POST", proctest.BackupPath, nil, &status); status.Busy; c.call(c.token, "GET", proctest.BackupPath, nil, &status) {
		c.wait(100 * time.Millisecond)
	}
	key, err := backup.ParseKey(status.Key)
	c.must(err)
	home, file := homecopy.In(c.data), filepath.Join(c.t.TempDir(), "saved.backup")
	c.must(os.Link(home.Path(home.All()[0].Name), file))
	return key, file
}

// disk gives access to the node's database.
func (c *collection) disk() *proctest.BackupFixture {
	return &proctest.BackupFixture{Fixture: &proctest.Fixture{T: c.t, Data: c.data}}
}

// startAfter starts the node after a command, logs in again, and returns the command's output.
func (c *collection) startAfter(output string, err error) string {
	c.t.Helper()
	c.must(err)
	c.start()
	c.token, _ = c.logIn(0)
	return output
}

func (l *simulatedTelegram) textsIn(channel int64) string {
	var page struct{ Messages []struct{ Text string } }
	l.control("GET", fmt.Sprintf("/channels/%d/messages", channel), nil, &page)
	return fmt.Sprint(page)
}

// postByHand lets the owner of a channel post a film, and returns the path of the post.
func (c *collection) postByHand(channel, size int64, caption string) string {
	var out struct{ Messages []sentMessage }
	path := fmt.Sprintf("/channels/%d/messages", channel)
	media := map[string]any{"kind": "document", "file_name": fmt.Sprint(size, ".mkv"), "source": map[string]any{"seed": size, "size": size}}
	c.control("POST", path, map[string]any{"items": []any{map[string]any{"media": media, "text": caption}}}, &out)
	return fmt.Sprint(path, "/", out.Messages[0].ID)
}

func TestRebuildFollowsMoves(t *testing.T) {
	for _, lost := range []string{"database", "machine", "database and first channel"} {
		t.Run(lost, func(t *testing.T) {
			withCollection(t, func(c *collection) {
				c.control("POST", proctest.ChannelPosts, map[string]any{"items": []any{map[string]any{"text": "shifts the ids"}}}, nil)
				c.send(1, 11, 0)
				c.send(0, 12, 0)
				film := c.write("Film.zip", 512<<10+9)
				c.upload("", 0)
				c.moveAway()
				c.send(0, 13, 0)
				c.wait(2 * time.Second)
				last := c.moveAway()
				c.send(0, 14, 0)
				c.wait(2 * time.Second)
				c.stop()
				c.disk().DeleteDatabase()
				if lost == "machine" {
					c.data = c.t.TempDir()
				} else if lost != "database" {
					c.control("DELETE", fmt.Sprint("/channels/", c.info.Channels[0].ID), nil, nil)
				}
				proctest.WantText(c.t, c.startAfter(c.rebuild()), fmt.Sprint("to the channel ", last.Peer), "their senders: 5\n", "no longer has: 0\n")
				c.wantContents(contentOfSize(12), contentOfSize(13), contentOfSize(14), film)
				if lost == "machine" { // the new key names the first channel, which has no list of it
					key, _ := c.saveBackup()
					c.stop()
					c.startAfter(c.tryRestore(key))
					c.wantStreamOf(contentOfSize(14))
				}
			})
		})
	}
}

func TestRebuildSkipsALostChannel(t *testing.T) {
	withCollection(t, func(c *collection) {
		c.send(0, 11, 0)
		c.wait(2 * time.Second)
		lost, last := c.moveAway(), c.moveAway()
		c.send(0, 12, 0)
		c.wait(2 * time.Second)
		c.stop()
		c.control("DELETE", fmt.Sprint("/channels/", lost.ID), nil, nil)
		c.data = c.t.TempDir()
		_, err := c.rebuild()
		proctest.WantText(c.t, fmt.Sprint(err), fmt.Sprint(lost.Peer), "set TELEGRAM_STORAGE_CHANNEL_ID")
		c.info.Channels[0].Peer = last.Peer
		c.startAfter(c.rebuild())
		c.wantContents(contentOfSize(11), contentOfSize(12))
	})
}

func TestEarlierDatabaseDoesNotUndoAMove(t *testing.T) {
	for _, mend := range []string{"restore", "rebuild"} {
		t.Run(mend, func(t *testing.T) {
			withCollection(t, func(c *collection) {
				c.send(0, 11, 0)
				c.wait(2 * time.Second)
				if mend == "restore" { // the other database is older than the first list
					c.saveBackup()
				}
				c.stop()
				earlier := c.t.TempDir()
				c.must(os.CopyFS(earlier, os.DirFS(c.data)))
				c.start()
				next := c.moveAway()
				key, _ := c.saveBackup()
				film := c.write("New.zip", 12)
				c.upload("", 0)
				c.stop()
				wantStop := func() {
					c.t.Helper()
					proctest.WantText(c.t, fmt.Sprint(c.tryStart(time.Minute)), fmt.Sprint("has moved to the storage channel ", next.Peer))
					proctest.WantText(c.t, c.textsIn(c.info.Channels[0].ID), fmt.Sprint("Moved to: ", next.Peer))
				}
				moves := filepath.Join(c.data, config.StorageFile)
				c.data = earlier
				wantStop()
				c.must(os.Rename(moves, filepath.Join(c.data, config.StorageFile)))
				wantStop()
				if s := c.settings(); s.Storage().Current() != next.Peer {
					c.t.Errorf("the data directory has the channels %+v", s.Storage())
				}
				if mend == "restore" {
					c.startAfter(c.restoreHere(key, ""))
				} else {
					c.startAfter(c.rebuild())
				}
				c.wantContents(contentOfSize(11), film)
			})
		})
	}
}

func TestMoveWaitsForTheScanAndCopiesCaptions(t *testing.T) {
	withCollection(t, func(c *collection) {
		old := c.info.Channels[0]
		c.postByHand(old.ID, 4471, "#Night_Ferry #2016")
		c.control("POST", proctest.ChannelSkip, map[string]any{"last_id": 4001}, nil)
		c.postByHand(old.ID, 12, "")
		c.call(c.token, "POST", "/api/channels", map[string]any{"channel_id": old.Peer}, nil)
		early := map[string]any{"channel_id": proctest.MakeNextChannel(c.control, c.info.Bots[0].ID).Peer}
		for _, path := range []string{movePath + "/preview", movePath} {
			if status, body := c.request(c.token, "POST", path, early); status != 409 || !strings.Contains(string(body), "channel_scanning") {
				c.t.Fatalf("during the scan, %s gave the status %d and %s", path, status, body)
			}
		}
		c.wait(30 * time.Second)
		c.postByHand(old.ID, 13, "")
		c.moveAway()
		next := c.moveAway()
		if texts := c.textsIn(next.ID); strings.Count(texts, "#Night_Ferry #2016") != 1 || strings.Count(texts, "Uploaded to TelePlay") != 3 {
			c.t.Errorf("the last channel has the captions %q", texts)
		}
		c.stop()
		const query = `SELECT concat_ws(' ', file_size, reads_as, was_attached) FROM files ORDER BY file_size`
		want := c.disk().Rows(query)
		c.data, c.info.Channels[0].Peer = c.t.TempDir(), next.Peer
		c.startAfter(c.rebuild())
		if got := c.disk().Rows(query); !slices.Equal(got, want) || !strings.Contains(fmt.Sprint(got), "Night Ferry") {
			c.t.Errorf("the rebuilt files are %q, want %q", got, want)
		}
		c.wantContents(contentOfSize(12), contentOfSize(13), contentOfSize(4471))
	})
}
