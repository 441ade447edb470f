package backups_test

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/config"
)

// TestSplitFileIsJoined sends three pieces of odd sizes in the wrong order, with a backup and a kill between them. The
// joined file must have the right bytes, also after restore and after rebuild, and must give the pieces back.
func TestSplitFileIsJoined(t *testing.T) {
	t.Parallel()
	f := proctest.NewBackupFixture(t, 1, "")
	sizes, content := []int64{1<<20 + 77, 1<<20 + 77, 5000}, [][]byte{nil, nil, nil}
	send := func(i int) string {
		content[i] = make([]byte, sizes[i])
		proctest.FillSynthetic(content[i], uint32(i+1), 0)
		id, err := f.People[0].SendFile(t.Context(), map[string]any{"media": map[string]any{
			"kind": "document", "file_name": fmt.Sprintf("Film.mkv.%03d", i+1), "source": map[string]any{"seed": i + 1, "size": sizes[i]}}})
		f.Must(err)
		return id
	}
	wantBytes := func(id string, want []byte) {
		t.Helper()
		var got bytes.Buffer
		if status, _, err := f.Get(id, "", &got); status != http.StatusOK || err != nil || !bytes.Equal(got.Bytes(), want) {
			t.Fatalf("file %s: status %d, error %v, %d bytes; want %d bytes with the sent content", id, status, err, got.Len(), len(want))
		}
	}
	wantJoined := func() (id string) {
		t.Helper()
		if got := f.Rows(`SELECT file_name || ' ' || file_type FROM files`); !slices.Equal(got, []string{"Film.mkv video"}) {
			t.Fatalf("the library has %q, want one film", got)
		}
		id = f.Rows(`SELECT id FROM files`)[0]
		wantBytes(id, slices.Concat(content...))
		return id
	}

	logIn := func() { f.Must(f.People[0].Login(t.Context())); f.Token = f.People[0].Token }
	restore := func() { f.Node.Kill(); f.RestoreOnNewMachine(); f.Serve(); logIn() }

	logIn()
	var old struct{ Ticket string }
	last := send(2)
	f.Call(f.People[0], "POST", "/api/files/"+last+"/ticket", map[string]any{}, &old)
	f.BackUp()
	send(0)
	f.Node.Kill()
	f.Serve()
	send(1)
	wantJoined()
	resp, err := http.Get(f.URL + "/api/stream/" + last + "?ticket=" + old.Ticket)
	f.Must(err)
	defer resp.Body.Close()
	if got, _ := io.ReadAll(resp.Body); resp.StatusCode == http.StatusOK && !bytes.Equal(got, content[2]) {
		t.Error("the ticket of a piece gives other bytes after the join")
	}

	restore() // the backup has one piece
	wantJoined()
	f.BackUp()
	restore() // the backup has the joined file
	var pieces struct{ Files []struct{ ID int32 } }
	f.Call(f.People[0], "POST", "/api/files/"+wantJoined()+"/separate", nil, &pieces)
	for i, want := range content {
		wantBytes(fmt.Sprint(pieces.Files[i].ID), want)
	}

	f.Node.Kill()
	for _, end := range []string{"", "-wal", "-shm"} {
		os.Remove(filepath.Join(f.Data, config.DefaultDatabase+end))
	}
	f.Run(0, "", "rebuild")
	f.Serve()
	logIn()
	wantJoined()
}
