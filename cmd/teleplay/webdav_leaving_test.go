package main

import (
	"bytes"
	"context"
	"io/fs"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// checkLeaving adds a joined, an attached and a missing file to a library that equals tree. Then it runs the commands
// of "Leave Telegram" in the manual, and compares their copy with the tree.
func (f *fixture) checkLeaving(tree, password string) {
	t, want := f.t, f.readTree(tree)
	for i, name := range []string{"Long.mkv.001", "Long.mkv.002"} {
		piece := make([]byte, 1<<20>>i+77)
		fillSynthetic(piece, uint32(21+i), 0)
		media := map[string]any{"kind": "document", "file_name": name, "source": map[string]any{"seed": 21 + i, "size": len(piece)}}
		if _, err := f.sendFile(t.Context(), map[string]any{"media": media}); err != nil {
			t.Fatal(err)
		}
		want["Long.mkv"] = append(want["Long.mkv"], piece...)
	}
	gone := f.storeFilm(23)
	f.call("PATCH", "/api/files/"+gone.id, map[string]any{"file_name": "A gone film.mkv"}, nil)
	f.asChannelOwner(http.MethodDelete, gone.post, nil)
	attached := newScannedChannel(f, "Cinema").attachFilm(24)
	f.addNamedFolder("Empty", 0)
	want["Empty"], want["Cinema"], want["Cinema/Film.mkv"] = nil, nil, episodeBytes(24)

	dir := f.runLeavingRecipe(password)
	got := f.readTree(filepath.Join(dir, "DIRECTORY"))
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
	resp, _ := f.getWith(f.url+f.ticketPath(attached.id), "Range", "bytes=0-0")
	posted, _ := http.ParseTime(resp.Header.Get("Last-Modified"))
	if info, err := os.Stat(filepath.Join(dir, "DIRECTORY/Cinema/Film.mkv")); err == nil && !info.ModTime().Equal(posted) {
		t.Errorf("the copy has the date %v, want that of its post, %v", info.ModTime(), posted)
	}
}

// runLeavingRecipe returns the directory in which the commands have run. The last one must report a failed file.
func (f *fixture) runLeavingRecipe(password string) (dir string) {
	section := findAll(f.t, `(?s)# Leave Telegram\n(.*?)(?:\n#|$)`, readRepoFile(f.t, "docs/OPERATE.md"), 1)[0]
	script := findAll(f.t, `((?:\n {4}rclone .*)+)`, section, 1)[0]
	ctx, cancel := context.WithTimeout(f.t.Context(), wait.Limit)
	defer cancel()
	cmd := exec.CommandContext(ctx, "bash", "-ec", strings.NewReplacer("ADDRESS", f.url, "PASSWORD", password).Replace(script))
	cmd.Dir, cmd.WaitDelay = f.t.TempDir(), wait.Limit
	cmd.Env = append(os.Environ(), "RCLONE_CONFIG="+filepath.Join(cmd.Dir, "rclone.conf"))
	if output, err := cmd.CombinedOutput(); cmd.ProcessState.ExitCode() <= 0 {
		f.t.Errorf("the recipe ended with the error %v, want an exit code for the missing file:\n%s", err, output)
	}
	return cmd.Dir
}

// readTree returns the contents below a directory by their paths. Those of directories are nil.
func (f *fixture) readTree(dir string) map[string][]byte {
	tree, root := map[string][]byte{}, os.DirFS(dir)
	err := fs.WalkDir(root, ".", func(path string, entry fs.DirEntry, err error) error {
		if tree[path] = nil; err == nil && !entry.IsDir() {
			tree[path], err = fs.ReadFile(root, path)
		}
		return err
	})
	if err != nil {
		f.t.Fatal(err)
	}
	return tree
}
