package proctest

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/check"
)

// FindAll returns the first group of each match of the pattern. It fails if there are fewer than atLeast.
func FindAll(t *testing.T, pattern, text string, atLeast int) (found []string) {
	t.Helper()
	for _, m := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		found = append(found, m[1])
	}
	if len(found) < atLeast {
		t.Fatalf("%s matches only %d times, want at least %d: this test no longer finds everything", pattern, len(found), atLeast)
	}
	slices.Sort(found)
	return slices.Compact(found)
}

// ReadRepoFile returns a file of the repository. The path begins at the repository's root.
func ReadRepoFile(t *testing.T, path string) string {
	t.Helper()
	b, err := os.ReadFile(filepath.Join(Root, path))
	check.OK(t, err)
	return string(b)
}

func WantText(t *testing.T, got string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(got, part) {
			t.Errorf("the output lacks %q:\n%s", part, got)
		}
	}
}
