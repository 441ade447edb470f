package upgrade_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestUploadsWithTheReleaseWithoutHashes mixes the command and the node of the last release that stored no hashes with today's.
func TestUploadsWithTheReleaseWithoutHashes(t *testing.T) {
	needs.Soak(t)
	old := thirdRelease
	old.build(t)
	f, dir, date := newReleasedFixture(t, old), filepath.Join(t.TempDir(), "Films"), time.Unix(1e9, 0)
	write := func(name, content string) {
		name, date = filepath.Join(dir, name), date.Add(time.Hour)
		for _, err := range []error{os.MkdirAll(dir, 0o700), os.WriteFile(name, []byte(content), 0o600), os.Chtimes(name, time.Time{}, date)} {
			if err != nil {
				t.Fatal(err)
			}
		}
	}
	const today = ":"
	upload := func(program string, flags ...string) *proctest.UploadRun {
		env := []string{"XDG_CONFIG_HOME=" + t.TempDir(), "TELEPLAY_TOKEN=" + f.Token}
		return &proctest.UploadRun{Process: proctest.StartProcessUnder(t, program, env, append([]string{"upload", dir, "--server", f.URL}, flags...)...)}
	}
	film := strings.Repeat("film", 200_000)
	write("a.zip", film+"a")
	write("b.zip", film+"bb")
	upload(old.instead(t)).WantEnd(0, "Sent: 2 files")
	write("b.zip", film+"bbb")
	write("c.zip", film+"cccc")
	upload(today).WantEnd(0, "Sent: 2 files", "Replaced Films/b.zip")

	f.Node.Stop()
	f.Before = today
	f.Start()
	var trash struct{ Items []struct{ Replaced bool } }
	if err := f.API(t.Context(), "GET", "/api/trash", nil, &trash); err != nil || fmt.Sprint(trash.Items) != "[{true}]" {
		t.Errorf("the trash says %v about what was replaced (%v)", trash.Items, err)
	}
	write("a.zip", film+"a")
	if err := os.Rename(filepath.Join(dir, "c.zip"), filepath.Join(dir, "d.zip")); err != nil {
		t.Fatal(err)
	}
	upload(today, "--verify").WantEnd(0, "Sent: 0 files", "Moved Films/d.zip", "the library has no hash: 3 files")
	upload(today, "--verify=telegram").WantEnd(0, "Sent: 0 files", "compared in full and equal: 3 files")

	// The released command still replaces, but the node keeps the good copy of a damaged file.
	write("a.zip", film[:4096])
	write("b.zip", film+"bbbbb")
	upload(old.instead(t)).WantEnd(0, "Replaced Films/b.zip", "stays")
	var library struct{ Total int }
	if err := f.API(t.Context(), "GET", "/api/files?recursive=1&folder_id=0", nil, &library); err != nil || library.Total != 4 {
		t.Errorf("the library has %d files (%v), want 4", library.Total, err)
	}
	upload(today).WantEnd(1, "Sent: 0 files", "a.zip: the new file is much smaller")
}
