package simulated_test

import (
	"fmt"
	"net/url"
	"os"
	"slices"
	"testing"
	"time"
)

// writeVideo gives a file new bytes that state a length.
func (c *collection) writeVideo(name string, seconds float64) []byte {
	content := withLength(c.write(name, 600_000), seconds)
	c.put(name, content)
	return content
}

func (c *collection) fileNamed(name string) listedFile {
	c.t.Helper()
	files := c.list()
	i := slices.IndexFunc(files, func(f listedFile) bool { return f.Name == name })
	if i < 0 {
		c.t.Fatalf("the library has %v, but not %q", files, name)
	}
	return files[i]
}

// link makes a public link to a file, and returns a function that checks what it gives.
func (c *collection) link(name string) (wantContent func([]byte)) {
	var out struct{ URL string }
	c.call(c.token, "POST", "/api/links", map[string]any{"file_id": c.fileNamed(name).ID}, &out)
	address, err := url.Parse(out.URL)
	c.must(err)
	return func(want []byte) {
		c.t.Helper()
		if status, got := c.request("", "GET", address.RequestURI()+"?download=1", nil); !slices.Equal(got, want) {
			c.t.Errorf("the link to %s has the status %d, and other bytes", name, status)
		}
	}
}

func TestUploadKeepsFilesThatOnlyShareAName(t *testing.T) {
	withCollection(t, func(c *collection) {
		writeAll := func() (contents [][]byte) {
			for i := range 12 {
				contents = append(contents, c.write(fmt.Sprintf("Scan %d.pdf", i), 100))
			}
			return contents
		}
		first := writeAll()
		c.upload("", 0)
		wantLinked := c.link("Scan 0.pdf")
		second := writeAll()
		c.upload("--dry-run", 0, "Would send Films/Scan 0.pdf (100 bytes; the old file stays")
		c.upload("", 0, "Sent Films/Scan 0.pdf (100 bytes; the old file stays", "beside an older file with the same path: 12 files")
		c.upload("", 0, "Sent: 0 files")
		c.upload("--replace", 0, "Sent: 0 files")
		c.wantContents(slices.Concat(first, second)...)
		wantLinked(first[0])

		wantLinked, second[0] = c.link("Scan 0 (2).pdf"), c.write("Scan 0.pdf", 100)
		c.upload("--replace", 0, "Replaced Films/Scan 0.pdf")
		c.wantContents(slices.Concat(first, second)...)
		wantLinked(second[0])
	})
}

func TestUploadComparesTheLengthsOfFilms(t *testing.T) {
	for name, moves := range map[string]bool{"first channel": false, "after a move": true} {
		t.Run(name, func(t *testing.T) {
			withCollection(t, func(c *collection) {
				if moves {
					c.control("POST", "/channels", map[string]any{"title": "New"}, nil)
					c.setRights(nextChannel, c.info.Bots[0].ID, "admin", "post", "edit", "delete")
					c.call(c.token, "POST", "/api/admin/channel", map[string]any{"channel_id": nextChannelPeer}, nil)
					c.wait(10 * time.Second)
				}
				const film = "Blue Hour (1994).mkv"
				c.writeVideo(film, 6000)
				c.upload("", 0)
				wantLinked, better := c.link(film), c.writeVideo(film, 6030)
				c.upload("--dry-run", 0, "if their lengths are close")
				c.upload("", 0, "Replaced Films/"+film)
				longer := c.writeVideo(film, 7000)
				c.upload("", 0, "the old file stays, because its length differs")
				unknown := c.write(film, 600_000)
				c.upload("", 0, "the old file stays, because the lengths cannot be compared")
				c.upload("", 0, "Sent: 0 files")
				c.wantContents(better, longer, unknown)
				wantLinked(better)
			})
		})
	}
}

func TestNextDiscDoesNotReplaceASortedFilm(t *testing.T) {
	withCollection(t, func(c *collection) {
		first := c.writeVideo("Rips/title_t00.mkv", 600)
		c.upload("", 0)
		wantLinked := c.link("title_t00.mkv")
		c.call(c.token, "PATCH", fmt.Sprint("/api/files/", c.fileNamed("title_t00.mkv").ID), map[string]any{"file_name": "Blue Hour (1994).mkv"}, nil)
		c.must(os.Remove(c.path("Rips/title_t00.mkv")))
		next := c.writeVideo("Rips/title_t00.mkv", 600)
		c.upload("", 0, "because it was renamed or moved in the library")
		c.wantContents(first, next)
		c.fileNamed("title_t00.mkv")
		wantLinked(first)
	})
}

func TestUploadLeavesOutHiddenFiles(t *testing.T) {
	withCollection(t, func(c *collection) {
		c.write(".env", 10)
		c.write(".ssh/id_ed25519", 11)
		diary, plain := c.write(".private/diary.txt", 12), c.write("plain.txt", 13)
		c.write(".private/.key", 14)
		c.upload(c.path(".private"), 0, "Sent: 2 files", "Hidden files and folders left out: 3")

		// What was sent earlier stays as it is, also if a copy of it appears.
		c.put("copy.txt", diary)
		c.upload("", 0, "Sent: 1 file", "Hidden files and folders left out: 3")
		c.wantContents(diary, diary, plain)
		c.fileNamed("diary.txt")
	})
}
