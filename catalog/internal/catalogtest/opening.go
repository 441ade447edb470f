package catalogtest

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// ExpireLease makes the leader's lease expire at once, so that a test that has killed the leader
// need not wait.
func (tc *Catalog) ExpireLease(t *testing.T) {
	t.Helper()
	Exec(t, tc.OpenRaw(t), `UPDATE lease SET expires_at = `+tc.SQLTime("0"))
}

// WantRefusal checks that Open refuses a database with an error of one line that contains the texts
// name and why. The error of Check must also contain why, unless the database is only in use.
func WantRefusal(t *testing.T, url, name, why string) {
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

// StartChild starts a process that opens a catalog and saves files until it is killed.
func StartChild(t *testing.T, url string) *exec.Cmd {
	t.Helper()
	self, err := os.Executable()
	check.OK(t, err)
	child := exec.Command(self, "-test.run=^TestChildSavesFiles$")
	child.Env = append(os.Environ(), "CATALOG_FILES_URL="+url)
	check.OK(t, child.Start())
	return child
}

// SaveFilesUntilKilled is the body of TestChildSavesFiles, which each package that calls StartChild must have.
func SaveFilesUntilKilled(t *testing.T) {
	url := os.Getenv("CATALOG_FILES_URL")
	if url == "" {
		return // this is no test, but a child process of other tests
	}
	ctx := context.Background()
	db := check.Must(catalog.Open(ctx, catalog.Options{URL: url}))(t)
	u := check.Must(db.SaveUser(ctx, teleplay.Person{ID: 1}))(t)
	m, _, err := db.Mark(ctx)
	check.OK(t, err)
	for n := m.PTS + 1; n < 10_000; n++ {
		check.Must(db.AddFile(ctx, teleplay.Upload{
			File: teleplay.File{User: u.ID, Message: int32(n), Name: "x", Kind: teleplay.Video, Date: time.Unix(int64(n), 0)},
			Chat: 1, Source: int32(n), Mark: teleplay.Mark{PTS: n},
		}))(t)
		fmt.Println("saved", n)
	}
}
