package backups_test

import (
	"os"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

func TestServeCatchesUpAndStartsAgain(t *testing.T) {
	t.Parallel()
	f := proctest.NewBackupFixture(t, 1, "")
	f.SendAndWait(1)
	f.BackUp()
	f.Node.Kill()
	copied := t.TempDir()
	f.Must(os.CopyFS(copied, os.DirFS(f.Data)))
	f.Serve()
	f.SendAndWait(1)
	f.BackUp()
	f.Node.Kill()

	f.Data = copied
	f.Node = proctest.StartProcess(t, f.Machine(), "serve")
	wait.Until(t, "the node runs again, and raises the alarm", func() bool {
		_, after, _ := strings.Cut(f.Node.Log(), "so this node catches up")
		return strings.Contains(after, "is from the other database")
	})
	check.Equal(t, f.Rows(`SELECT count(*) FROM files`), []string{"2"})
}
