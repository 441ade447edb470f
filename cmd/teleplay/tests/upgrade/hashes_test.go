package upgrade_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// uploadFolder is a folder that teleplay upload sends to a node.
type uploadFolder struct {
	*proctest.Fixture
	dir  string
	date time.Time // of the last file that was written
}

func newUploadFolder(t *testing.T, old release) *uploadFolder {
	return &uploadFolder{newReleasedFixture(t, old), filepath.Join(t.TempDir(), "Films"), time.Unix(1e9, 0)}
}

// write writes a file of 800 kB with this end.
func (u *uploadFolder) write(name, end string) {
	name, u.date = filepath.Join(u.dir, name), u.date.Add(time.Hour)
	check.OK(u.T, os.MkdirAll(u.dir, 0o700))
	check.OK(u.T, os.WriteFile(name, []byte(strings.Repeat("film", 200_000)+end), 0o600))
	check.OK(u.T, os.Chtimes(name, time.Time{}, u.date))
}

// upload runs the command after the shell commands in before.
func (u *uploadFolder) upload(before string, flags ...string) *proctest.UploadRun {
	env := []string{"XDG_CONFIG_HOME=" + u.T.TempDir(), "TELEPLAY_TOKEN=" + u.Token}
	return &proctest.UploadRun{Process: proctest.StartProcessUnder(u.T, before, env, append([]string{"upload", u.dir, "--server", u.URL}, flags...)...)}
}

func (u *uploadFolder) upgradeNode() {
	u.Node.Stop()
	u.Before = ":"
	u.Start()
}

// testUpgradeOfHashes also checks that the current command works with the release, and the released one with the current node.
func testUpgradeOfHashes(t *testing.T, old release) {
	u := newUploadFolder(t, old)
	u.write("a.zip", "a")
	u.upload(":").WantEnd(0, "Sent: 1 file")
	u.upgradeNode()
	u.write("a.zip", "a")
	u.upload(":", "--verify").WantEnd(0, "Sent: 0 files", "compared in full and equal: 1 file")
	u.write("b.zip", "bb")
	u.upload(old.instead(t)).WantEnd(0, "Sent: 1 file")
}

// testUpgradeWithoutHashes has the last release that stored the sources of files, but no hashes.
func testUpgradeWithoutHashes(t *testing.T, old release) {
	u := newUploadFolder(t, old)
	u.write("a.zip", "a")
	u.write("b.zip", "bb")
	u.upload(old.instead(t)).WantEnd(0, "Sent: 2 files")
	u.write("b.zip", "bbb")
	u.write("c.zip", "cccc")
	proctest.WantText(t, u.upload(":").Finish(1, ""), "too old for this command: upgrade TelePlay there")
	u.upload(old.instead(t)).WantEnd(0, "Sent: 2 files", "Replaced Films/b.zip")

	u.upgradeNode()
	var trash struct{ Items []struct{ Replaced bool } }
	if err := u.API(t.Context(), "GET", "/api/trash", nil, &trash); err != nil || fmt.Sprint(trash.Items) != "[{true}]" {
		t.Errorf("the trash says %v about what was replaced (%v)", trash.Items, err)
	}
	u.write("a.zip", "a")
	check.OK(t, os.Rename(filepath.Join(u.dir, "c.zip"), filepath.Join(u.dir, "d.zip")))
	u.upload(":", "--verify").WantEnd(0, "Sent: 0 files", "Moved Films/d.zip", "the library has no hash: 3 files")
	u.upload(":", "--verify=telegram").WantEnd(0, "Sent: 0 files", "compared in full and equal: 3 files")
}
