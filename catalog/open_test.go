package catalog_test

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// TestSecondOpener checks that a database that is already open cannot be opened a second time until
// it is closed.
func TestSecondOpener(t *testing.T) { catalogtest.Run(t, testSecondOpener) }

func testSecondOpener(t *testing.T, tc *catalogtest.Catalog) {
	catalogtest.WantRefusal(t, tc.URL, tc.Label, "in use by another teleplay process")
	tc.NewFile(t, tc.A, "x", 0)
	check.OK(t, tc.Close())
	tc.Open(t)
}

func TestNewerSchema(t *testing.T) { catalogtest.Run(t, testNewerSchema) }

func testNewerSchema(t *testing.T, tc *catalogtest.Catalog) {
	check.OK(t, tc.Close())
	catalogtest.Exec(t, tc.OpenRaw(t), `INSERT INTO goose_db_version (version_id, is_applied) VALUES (99, true)`)
	steps := check.Must(filepath.Glob("internal/migrations/*.sql"))(t)
	newest := check.Must(strconv.Atoi(filepath.Base(steps[len(steps)-1])[:5]))(t)
	catalogtest.WantRefusal(t, tc.URL, tc.Label, fmt.Sprintf("a newer teleplay wrote it (schema 99, this one knows %d)", newest))
}

// TestKilled checks that all files that a process reported as saved exist after kill -9, and that
// no file is saved only in part.
func TestKilled(t *testing.T) { catalogtest.Run(t, testKilled) }

func testKilled(t *testing.T, tc *catalogtest.Catalog) {
	check.OK(t, tc.Close())
	self, err := os.Executable()
	check.OK(t, err)
	said := 0
	for round := range 5 {
		child := exec.Command(self, "-test.run=^TestChildSavesFiles$")
		child.Env = append(os.Environ(), "CATALOG_FILES_URL="+tc.URL)
		out, err := child.StdoutPipe()
		check.OK(t, err)
		check.OK(t, child.Start())
		lines := bufio.NewScanner(out)
		for range 10 + 7*round {
			if !lines.Scan() {
				t.Fatal("the child process ended early")
			}
			if _, err := fmt.Sscanf(lines.Text(), "saved %d", &said); err != nil {
				t.Fatalf("the child process printed the wrong line %q: %v", lines.Text(), err)
			}
		}
		check.OK(t, child.Process.Kill())
		for lines.Scan() {
			fmt.Sscanf(lines.Text(), "saved %d", &said)
		}
		child.Wait()
		tc.ExpireLease(t)

		db := check.Must(catalog.Open(t.Context(), catalog.Options{URL: tc.URL}))(t)
		u := check.Must(db.UserByTelegram(t.Context(), 1))(t)
		files := check.Must(db.Files(t.Context(), u.ID, teleplay.FileQuery{IDsOnly: true}))(t).Total
		mark, _, err := db.Mark(t.Context())
		check.OK(t, err)
		owed := check.Must(db.UnsentReplies(t.Context(), 10_000))(t)
		rev := check.Must(db.Rev(t.Context(), u.ID))(t)
		check.OK(t, db.Close())
		if files < said || mark.PTS != files || len(owed) != files || int(rev) != files {
			t.Fatalf(
				"round %d: the killed process reported %d saved files, but the catalog has %d files, %d replies, event number %d and position %d in Telegram's updates",
				round, said, files, len(owed), rev, mark.PTS)
		}
	}
}

func TestChildSavesFiles(t *testing.T) { catalogtest.SaveFilesUntilKilled(t) }
