package apps_test

import (
	"bytes"
	"context"
	"io/fs"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// checkLeaving adds a joined, an attached and a missing file to a library that equals tree. Then it runs the commands
// of "Leave Telegram" in the manual, and compares their copy with the tree.
func checkLeaving(f *proctest.Fixture, tree, password string) {
	t, want := f.T, readTree(f, tree)
	for i, name := range []string{"Long.mkv.001", "Long.mkv.002"} {
		piece := make([]byte, 1<<20>>i+77)
		proctest.FillSynthetic(piece, uint32(21+i), 0)
		media := map[string]any{"kind": "document", "file_name": name, "source": map[string]any{"seed": 21 + i, "size": len(piece)}}
		if _, err := f.SendFile(t.Context(), map[string]any{"media": media}); err != nil {
			t.Fatal(err)
		}
		want["Long.mkv"] = append(want["Long.mkv"], piece...)
	}
	gone := f.StoreFilm(23)
	f.Call("PATCH", "/api/files/"+gone.ID, map[string]any{"file_name": "A gone film.mkv"}, nil)
	f.AsChannelOwner(http.MethodDelete, gone.Post, nil)
	attached := proctest.NewScannedChannel(f, "Cinema").AttachFilm(24)
	addNamedFolder(f, "Empty", 0)
	want["Empty"], want["Cinema"], want["Cinema/Film.mkv"] = nil, nil, proctest.EpisodeBytes(24)

	dir := runLeavingRecipe(f, password)
	got := readTree(f, filepath.Join(dir, "DIRECTORY"))
	for path, content := range want {
		if copied, ok := got[path]; !ok || !bytes.Equal(copied, content) {
			t.Errorf("the copy of %q is missing or differs", path)
		}
		delete(got, path)
	}
	for path := range got {
		t.Errorf("the copy also has %q", path)
	}
	if log, _ := os.ReadFile(filepath.Join(dir, "not-copied.txt")); !bytes.Contains(log, []byte("A gone film.mkv: Failed to copy")) {
		t.Errorf("the log does not name the missing file:\n%s", log)
	}
	resp, _ := f.GetWith(f.URL+f.TicketPath(attached.ID), "Range", "bytes=0-0")
	posted, _ := http.ParseTime(resp.Header.Get("Last-Modified"))
	if info, err := os.Stat(filepath.Join(dir, "DIRECTORY/Cinema/Film.mkv")); err == nil && !info.ModTime().Equal(posted) {
		t.Errorf("the copy has the date %v, want that of its post, %v", info.ModTime(), posted)
	}
}

// runLeavingRecipe returns the directory in which the commands have run. The last one must report a failed file.
func runLeavingRecipe(f *proctest.Fixture, password string) (dir string) {
	section := proctest.FindAll(f.T, `(?s)# Leave Telegram\n(.*?)(?:\n#|$)`, proctest.ReadRepoFile(f.T, "docs/MOVING.md"), 1)[0]
	script := proctest.FindAll(f.T, `((?:\n {4}rclone .*)+)`, section, 1)[0]
	ctx, cancel := context.WithTimeout(f.T.Context(), wait.Limit)
	defer cancel()
	cmd := exec.CommandContext(ctx, "bash", "-ec", strings.NewReplacer("ADDRESS", f.URL, "PASSWORD", password).Replace(script))
	cmd.Dir, cmd.WaitDelay = f.T.TempDir(), wait.Limit
	cmd.Env = append(os.Environ(), "RCLONE_CONFIG="+filepath.Join(cmd.Dir, "rclone.conf"))
	if output, err := cmd.CombinedOutput(); cmd.ProcessState.ExitCode() <= 0 {
		f.T.Errorf("the recipe ended with the error %v, want an exit code for the missing file:\n%s", err, output)
	}
	return cmd.Dir
}

// readTree returns the contents below a directory by their paths. Those of directories are nil.
func readTree(f *proctest.Fixture, dir string) map[string][]byte {
	tree, root := map[string][]byte{}, os.DirFS(dir)
	err := fs.WalkDir(root, ".", func(path string, entry fs.DirEntry, err error) error {
		if tree[path] = nil; err == nil && !entry.IsDir() {
			tree[path], err = fs.ReadFile(root, path)
		}
		return err
	})
	if err != nil {
		f.T.Fatal(err)
	}
	return tree
}
