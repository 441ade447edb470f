package rules_test

import (
	"encoding/json"
	"os"
	"regexp"
	"strings"
	"testing"
)

// TestLockFileHasNoRegistryAddress checks that no lock file has the address of an npm
// registry, so that npm can install the packages from any registry.
func TestLockFileHasNoRegistryAddress(t *testing.T) {
	inRoot(t)
	checkLockFile(t, "web/package-lock.json", 10)
	checkLockFile(t, "cmd/teleplay/tests/apps/testdata/jellyfin/package-lock.json", 10)
	checkLockFile(t, "cmd/teleplay/tests/apps/testdata/stremio/package-lock.json", 6)
}

func checkLockFile(t *testing.T, file string, atLeast int) {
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
	if len(lock.Packages) < atLeast {
		t.Fatalf("%s has only %d packages, want at least %d", file, len(lock.Packages), atLeast)
	}
	for name, p := range lock.Packages {
		if strings.Contains(p.Resolved, "://") {
			t.Errorf("%s: the entry %s contains the registry address %s: set omit-lockfile-registry-resolved in the .npmrc beside it and run npm install",
				file, name, p.Resolved)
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
