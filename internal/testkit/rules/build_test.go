package rules_test

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"
)

// TestLockFileHasNoRegistryAddress checks that no lock file has the address of an npm
// registry, so that npm can install the packages from any registry.
func TestLockFileHasNoRegistryAddress(t *testing.T) {
	inRoot(t)
	checkLockFile(t, "web/package-lock.json")
	checkLockFile(t, "cmd/teleplay/tests/apps/testdata/jellyfin/package-lock.json")
}

func checkLockFile(t *testing.T, file string) {
	b, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	var lock struct {
		Packages map[string]struct{ Resolved string }
	}
	if err := json.Unmarshal(b, &lock); err != nil {
		t.Fatal(err)
	}
	if len(lock.Packages) < 10 {
		t.Fatalf("%s has only %d packages, want at least 10", file, len(lock.Packages))
	}
	for name, p := range lock.Packages {
		if strings.Contains(p.Resolved, "://") {
			t.Errorf("%s: the entry %s contains the registry address %s: set omit-lockfile-registry-resolved in the .npmrc beside it and run npm install", file, name, p.Resolved)
		}
	}
}

// TestMakefileNamesNoTest checks that the Makefile has no name of a test. A renamed test would run
// in the wrong part or not at all, and nobody would notice. A target that repeats some tests on demand, such as
// "make honesty", selects them by a word, and fails if none has run.
func TestMakefileNamesNoTest(t *testing.T) {
	inRoot(t)
	b, err := os.ReadFile("Makefile")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range regexp.MustCompile(`\b(Test|Fuzz)[A-Z]\w*`).FindAllString(string(b), -1) {
		t.Errorf("the Makefile names %s: let the test say with internal/testkit/needs what it needs", name)
	}
}

func TestPartsEndWithATable(t *testing.T) {
	inRoot(t)
	files := fstest.MapFS{"Makefile": {Data: []byte("first:\n\t@echo made first\ngoal-good: first\n\t@echo made good\nbad:\n\t@exit 3\nlast:\n\t@echo made last\n")}}
	for _, c := range []struct {
		stage, table string
		passes       bool
	}{
		{"2 goal-good", "first T goal-good T last T total T", true},
		{"1 bad goal-good", "first T bad T FAILED goal-good T last - not run total T failed: bad", false},
	} {
		out, err := runScript(t, files, "parts.sh", "goal", "make", "1 first", c.stage, "1 last")
		before, table, _ := strings.Cut(regexp.MustCompile(`\d+:\d\d`).ReplaceAllString(out, "T"), "min:s")
		if (err == nil) != c.passes || strings.Join(strings.Fields(table), " ") != c.table {
			t.Errorf("%s: error %v, want the table %q at the end of:\n%s", c.stage, err, c.table, out)
		}
		if strings.Count(before, "made first") != 1 || !strings.Contains(before, "== goal-good: started\nmade good\n== goal-good: done in T\n") {
			t.Errorf("%s: want each part announced and made once:\n%s", c.stage, out)
		}
	}
}

// runScript runs a script from .ci in a new directory with these files, and returns its output.
func runScript(t *testing.T, files fstest.MapFS, script string, args ...string) (string, error) {
	t.Helper()
	path, err := filepath.Abs(filepath.Join(".ci", script))
	if err != nil {
		t.Fatal(err)
	}
	c := exec.CommandContext(t.Context(), path, args...)
	c.Dir, c.Env = t.TempDir(), []string{"PATH=" + os.Getenv("PATH")}
	if err := os.CopyFS(c.Dir, files); err != nil {
		t.Fatal(err)
	}
	out, err := c.CombinedOutput()
	return string(out), err
}
