package apps_test

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/media/sandbox"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// A script in ffmpeg's place tries to open files of the test's own node, whose data lies beside it. It reports them as its version.
func TestFFmpegCannotReadTheNode(t *testing.T) {
	t.Parallel()
	if err := sandbox.Check(); err != nil {
		t.Skip(err)
	}
	f := proctest.NewFixture(t)
	f.Node.Stop()
	dir := filepath.Dir(f.Data)
	script := `#!/bin/sh
for file in ` + filepath.Join(f.Data, config.DefaultDatabase) + ` /proc/$PPID/cwd/.env /proc/$PPID/environ /proc/$PPID/mem $0; do
	(: <$file) 2>/dev/null && opened=$opened+${file##*/}
done
echo "ffmpeg version opened$opened"`
	for _, name := range []string{"ffmpeg", "ffprobe"} {
		check.OK(t, os.WriteFile(filepath.Join(dir, name), []byte(script), 0o700))
	}
	f.Before = "touch .env"
	f.Start("FFMPEG_PATH=" + dir)
	version := regexp.MustCompile(`opened\+[\w.+]*`)
	wait.Until(t, "the node has tried ffmpeg", func() bool { return version.MatchString(f.Node.Log()) })
	check.Equal(t, version.FindString(f.Node.Log()), "opened+ffmpeg")
}
