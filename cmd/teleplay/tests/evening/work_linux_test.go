package evening_test

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// Each of these methods starts some work, and returns a function that waits for its end and checks the result.

func (e *evening) startUpload(number int) (finish func()) {
	name := fmt.Sprintf("holiday-%d.bin", number)
	path, seed, content := filepath.Join(e.T.TempDir(), name), uint32(1000+number), make([]byte, 30<<20)
	proctest.FillSynthetic(content, seed, 0)
	check.OK(e.T, os.WriteFile(path, content, 0o600))
	check.OK(e.T, os.Chtimes(path, time.Time{}, time.Now().Add(-time.Hour))) // the command waits for a file that may still be written
	var key struct{ Password string }
	e.Call(http.MethodPost, "/api/auth/app-passwords", map[string]any{"name": name, "scope": "upload"}, &key)
	run := &proctest.UploadRun{Process: proctest.StartProcess(e.T, []string{"XDG_CONFIG_HOME=" + e.T.TempDir(), "TELEPLAY_TOKEN=" + key.Password},
		"upload", path, "--server", e.nodes[number%len(e.nodes)].url, "--limit", "2MB/s")}
	wait.Until(e.T, "the upload has begun", func() bool {
		var list struct{ Uploads []struct{} }
		e.Call(http.MethodGet, "/api/uploads", nil, &list)
		return len(list.Uploads) > 0 || run.HasEnded()
	})
	return func() {
		run.WantEnd(0)
		library := demo.Client{Node: e.URL, Token: e.Token, Files: map[string]string{}}
		check.OK(e.T, library.ReadFolder(e.T.Context(), 0, ""))
		e.PlayAt(e.URL, proctest.SyntheticFilm{ID: library.Files[name], Seed: seed, Size: int64(len(content))})
	}
}

func (e *evening) startScan(number int) (finish func()) {
	channel, posts := proctest.NewScannedChannel(e.Fixture, fmt.Sprint("Series ", number)), make([]any, 100)
	for i := range posts {
		posts[i] = channel.Film(500*number + 1 + i)
	}
	channel.Post(true, posts...)
	channel.Attach()
	return func() { channel.WaitFor("ready", len(posts)) }
}

// startBackup also makes a second backup, because the first one may end with the leader.
func (e *evening) startBackup() (finish func()) {
	e.Call(http.MethodPost, proctest.BackupPath, nil, nil)
	return func() {
		backups := proctest.BackupFixture{Fixture: e.Fixture, People: []*demo.Client{&e.Client}, Key: e.RecoveryKey()}
		backups.BackUp()
	}
}
