package simulated_test

import (
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/backup"
)

// People post films in the storage channel and in another one, before and after a backup. The restored library has each
// once, reads none unasked, and deletes no post when all are purged. Their message ids are also those of stored files.
func TestPurgingAttachedFilesLeavesAllPosts(t *testing.T) {
	for name, attachStorage := range map[string]bool{"storage channel attached": true, "only restored": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) { testPurgingAttachedFiles(t, attachStorage) })
		})
	}
}

func testPurgingAttachedFiles(t *testing.T, attachStorage bool) {
	const storage, other = 1700000001, 1700000002
	n := newSimulatedNode(t)
	token, _ := n.logIn(0)
	n.control("POST", "/channels", map[string]any{"title": "Films", "owner": n.info.Users[0].ID}, nil)
	n.control("PUT", fmt.Sprintf("/channels/%d/members/%d", other, n.info.Bots[0].ID), map[string]any{"role": "admin"}, nil)
	post := func(channel, size int) {
		media := map[string]any{"kind": "document", "file_name": fmt.Sprint(size, ".mkv"), "source": map[string]any{"seed": size, "size": size}}
		n.control("POST", fmt.Sprintf("/channels/%d/messages", channel), map[string]any{"items": []any{map[string]any{"media": media}}}, nil)
	}
	stored := n.send(0, 1, 0)
	n.wait(2 * time.Second)
	post(storage, 2)
	post(other, 3)
	n.call(token, "POST", "/api/channels", map[string]any{"channel_id": -1e12 - other}, nil)
	recovered := `"Recovered": 2`
	if attachStorage {
		n.call(token, "POST", "/api/channels", map[string]any{"channel_id": -1e12 - storage}, nil)
		recovered = `"Recovered": 0`
	}
	n.wait(15 * time.Second)
	n.call(token, "POST", "/api/admin/backup", nil, nil)
	n.wait(15 * time.Second)
	var state struct {
		Key string `json:"recovery_key"`
	}
	n.call(token, "GET", "/api/admin/backup", nil, &state)
	key, err := backup.ParseKey(state.Key)
	n.must(err)
	n.stop()
	post(storage, 4)
	post(other, 5)

	proctest.WantText(t, n.restore(key), recovered)
	n.start()
	n.wait(3 * time.Minute) // now the leader deletes posts
	token, _ = n.logIn(0)
	type file struct {
		ID       int32
		Size     int64 `json:"file_size"`
		Attached bool
	}
	files := func() []file {
		var page struct{ Files []file }
		n.call(token, "GET", "/api/files?folder_id=0&recursive=1", nil, &page)
		return slices.SortedFunc(slices.Values(page.Files), func(a, b file) int { return int(a.Size - b.Size) })
	}
	type message struct {
		ID    int32
		Text  string
		Media struct {
			Document int64 `json:"document_id,string"`
			Size     int64
		}
	}
	films := func() (all []message) {
		for _, channel := range []int{storage, other} {
			var page struct{ Messages []message }
			n.control("GET", fmt.Sprintf("/channels/%d/messages", channel), nil, &page)
			all = append(all, slices.DeleteFunc(page.Messages, func(m message) bool { return m.Media.Size < 1 || m.Media.Size > 5 })...)
		}
		return all
	}
	all, before := files(), films()
	if len(all) != 5 || len(before) != 5 {
		t.Fatalf("the library has %+v for the posts %+v, want five of each", all, before)
	}
	for i, f := range all {
		if f.Size != int64(i+1) || f.Attached != (i > 0) {
			t.Fatalf("the library has %+v, want each size once, and all but the first attached", all)
		}
		n.call(token, "POST", "/api/stream/prefetch", map[string]any{"file_ids": []int32{f.ID}}, nil)
	}
	n.wait(5 * time.Second)
	read := func() (sizes []int64) {
		for _, m := range before {
			var log struct{ Calls []any }
			n.control("GET", fmt.Sprint("/calls?method=upload.getFile&document_id=", m.Media.Document), nil, &log)
			if len(log.Calls) > 0 && m.Media.Document != stored.Media.Document {
				sizes = append(sizes, m.Media.Size)
			}
		}
		return sizes
	}
	n.call(token, "POST", fmt.Sprintf("/api/files/%d/ticket", all[3].ID), map[string]any{}, nil)
	if n.wait(5 * time.Second); !slices.Equal(read(), []int64{4}) {
		t.Errorf("the node has read the attached files with the sizes %v, want only the opened one with the size 4", read())
	}

	for _, f := range all[1:] {
		n.call(token, "DELETE", fmt.Sprint("/api/files/", f.ID), nil, nil)
	}
	n.call(token, "DELETE", "/api/trash", nil, nil)
	if n.wait(90 * time.Second); !slices.Equal(films(), before) || len(files()) != 1 {
		t.Errorf("the channels have %+v, want %+v; the library has %+v, want only the stored file", films(), before, files())
	}
	n.call(token, "DELETE", fmt.Sprint("/api/files/", all[0].ID), nil, nil)
	n.call(token, "DELETE", "/api/trash", nil, nil)
	if n.wait(5 * time.Second); !slices.Equal(films(), before[1:]) {
		t.Errorf("after the stored file was purged too, the channels have %+v, want %+v", films(), before[1:])
	}
}
