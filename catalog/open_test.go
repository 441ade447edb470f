package catalog_test

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
)

// wantRefusal checks that Open refuses a database with an error of one line that contains the texts
// name and why. The error of Check must also contain why, unless the database is only in use.
func wantRefusal(t *testing.T, url, name, why string) {
	t.Helper()
	db, err := catalog.Open(t.Context(), catalog.Options{URL: url})
	if err == nil {
		db.Close()
		t.Fatalf("Open succeeded, want an error with %q", why)
	}
	if s := err.Error(); !strings.Contains(s, name) || !strings.Contains(s, why) || strings.Contains(s, "\n") {
		t.Fatalf("Open failed with %q, want a single line with %s and %q", s, name, why)
	}
	if _, err := catalog.Check(t.Context(), url); !strings.Contains(why, "in use") && (err == nil || !strings.Contains(err.Error(), why)) {
		t.Fatalf("Check returned error %v, want one with %q", err, why)
	}
}

// testSecondOpener checks that a database that is already open cannot be opened a second time until
// it is closed.
func testSecondOpener(t *testing.T, tc *testCatalog) {
	wantRefusal(t, tc.url, tc.name, "in use by another teleplay process")
	tc.file(t, tc.a, "x", 0)
	ok(t, tc.Close())
	tc.open(t)
}

func testNewerSchema(t *testing.T, tc *testCatalog) {
	ok(t, tc.Close())
	execute(t, tc.openRaw(t), `INSERT INTO goose_db_version (version_id, is_applied) VALUES (99, true)`)
	steps := must(filepath.Glob("internal/migrations/*.sql"))(t)
	newest := must(strconv.Atoi(filepath.Base(steps[len(steps)-1])[:5]))(t)
	wantRefusal(t, tc.url, tc.name, fmt.Sprintf("a newer teleplay wrote it (schema 99, this one knows %d)", newest))
}

// testKilled checks that all files that a process reported as saved exist after kill -9, and that
// no file is saved only in part.
func testKilled(t *testing.T, tc *testCatalog) {
	ok(t, tc.Close())
	self, err := os.Executable()
	ok(t, err)
	said := 0
	for round := range 5 {
		child := exec.Command(self, "-test.run=^TestChildSavesFiles$")
		child.Env = append(os.Environ(), "CATALOG_FILES_URL="+tc.url)
		out, err := child.StdoutPipe()
		ok(t, err)
		ok(t, child.Start())
		lines := bufio.NewScanner(out)
		for range 10 + 7*round {
			if !lines.Scan() {
				t.Fatal("the child process ended early")
			}
			if _, err := fmt.Sscanf(lines.Text(), "saved %d", &said); err != nil {
				t.Fatalf("the child process printed the wrong line %q: %v", lines.Text(), err)
			}
		}
		ok(t, child.Process.Kill())
		for lines.Scan() {
			fmt.Sscanf(lines.Text(), "saved %d", &said)
		}
		child.Wait()
		tc.expireLease(t)

		db := must(catalog.Open(t.Context(), catalog.Options{URL: tc.url}))(t)
		u := must(db.UserByTelegram(t.Context(), 1))(t)
		files := must(db.Files(t.Context(), u.ID, teleplay.FileQuery{IDsOnly: true}))(t).Total
		mark, _, err := db.Mark(t.Context())
		ok(t, err)
		owed := must(db.UnsentReplies(t.Context(), 10_000))(t)
		rev := must(db.Rev(t.Context(), u.ID))(t)
		ok(t, db.Close())
		if files < said || mark.PTS != files || len(owed) != files || int(rev) != files {
			t.Fatalf("round %d: the killed process reported %d saved files, but the catalog has %d files, %d replies, event number %d and position %d in Telegram's updates", round, said, files, len(owed), rev, mark.PTS)
		}
	}
}

// startChild starts a process that opens a catalog and saves files until it is killed.
func startChild(t *testing.T, url string) *exec.Cmd {
	t.Helper()
	self, err := os.Executable()
	ok(t, err)
	child := exec.Command(self, "-test.run=^TestChildSavesFiles$")
	child.Env = append(os.Environ(), "CATALOG_FILES_URL="+url)
	ok(t, child.Start())
	return child
}

// TestChildSavesFiles saves files in a process of its own, which other tests start and kill.
func TestChildSavesFiles(t *testing.T) {
	url := os.Getenv("CATALOG_FILES_URL")
	if url == "" {
		return // this is no test, but a child process of other tests
	}
	ctx := context.Background()
	db := must(catalog.Open(ctx, catalog.Options{URL: url}))(t)
	u := must(db.SaveUser(ctx, teleplay.Person{ID: 1}))(t)
	m, _, err := db.Mark(ctx)
	ok(t, err)
	for n := m.PTS + 1; n < 10_000; n++ {
		must(db.AddFile(ctx, teleplay.Upload{
			File: teleplay.File{User: u.ID, Message: int32(n), Name: "x", Kind: teleplay.Video, Date: time.Unix(int64(n), 0)},
			Chat: 1, Source: int32(n), Mark: teleplay.Mark{PTS: n},
		}))(t)
		fmt.Println("saved", n)
	}
}
