package main

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/internal/config"
)

// TestSplitFileIsJoined sends three pieces of odd sizes in the wrong order, with a backup and a kill between them. The
// joined file must have the right bytes, also after restore and after rebuild, and must give the pieces back.
func TestSplitFileIsJoined(t *testing.T) {
	t.Parallel()
	f := newBackupFixture(t, 1, "")
	sizes, content := []int64{1<<20 + 77, 1<<20 + 77, 5000}, [][]byte{nil, nil, nil}
	send := func(i int) string {
		content[i] = make([]byte, sizes[i])
		fillSynthetic(content[i], uint32(i+1), 0)
		id, err := f.people[0].sendFile(t.Context(), map[string]any{"media": map[string]any{
			"kind": "document", "file_name": fmt.Sprintf("Film.mkv.%03d", i+1), "source": map[string]any{"seed": i + 1, "size": sizes[i]}}})
		f.must(err)
		return id
	}
	wantBytes := func(id string, want []byte) {
		t.Helper()
		var got bytes.Buffer
		if status, _, err := f.get(id, "", &got); status != http.StatusOK || err != nil || !bytes.Equal(got.Bytes(), want) {
			t.Fatalf("file %s: status %d, error %v, %d bytes; want %d bytes with the sent content", id, status, err, got.Len(), len(want))
		}
	}
	wantJoined := func() (id string) {
		t.Helper()
		if got := f.rows(`SELECT file_name || ' ' || file_type FROM files`); !slices.Equal(got, []string{"Film.mkv video"}) {
			t.Fatalf("the library has %q, want one film", got)
		}
		id = f.rows(`SELECT id FROM files`)[0]
		wantBytes(id, slices.Concat(content...))
		return id
	}

	logIn := func() { f.must(f.people[0].login(t.Context())); f.token = f.people[0].token }
	restore := func() { f.node.kill(); f.restoreOnNewMachine(); f.serve(); logIn() }

	logIn()
	var old struct{ Ticket string }
	last := send(2)
	f.call(f.people[0], "POST", "/api/files/"+last+"/ticket", map[string]any{}, &old)
	f.backUp()
	send(0)
	f.node.kill()
	f.serve()
	send(1)
	wantJoined()
	resp, err := http.Get(f.url + "/api/stream/" + last + "?ticket=" + old.Ticket)
	f.must(err)
	defer resp.Body.Close()
	if got, _ := io.ReadAll(resp.Body); resp.StatusCode == http.StatusOK && !bytes.Equal(got, content[2]) {
		t.Error("the ticket of a piece gives other bytes after the join")
	}

	restore() // the backup has one piece
	wantJoined()
	f.backUp()
	restore() // the backup has the joined file
	var pieces struct{ Files []struct{ ID int32 } }
	f.call(f.people[0], "POST", "/api/files/"+wantJoined()+"/separate", nil, &pieces)
	for i, want := range content {
		wantBytes(fmt.Sprint(pieces.Files[i].ID), want)
	}

	f.node.kill()
	for _, end := range []string{"", "-wal", "-shm"} {
		os.Remove(filepath.Join(f.data, config.DefaultDatabase+end))
	}
	f.run(0, "", "rebuild")
	f.serve()
	logIn()
	wantJoined()
}
