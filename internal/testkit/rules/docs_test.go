package rules_test

import (
	"os"
	"strings"
	"testing"
)

// TestPathsInDocsExist checks that the paths in backquotes exist, in the docs that describe the code.
func TestPathsInDocsExist(t *testing.T) {
	inRoot(t)
	for _, doc := range []string{"docs/ARCHITECTURE.md", "CONTRIBUTING.md"} {
		b, err := os.ReadFile(doc)
		if err != nil {
			t.Fatal(err)
		}
		found := 0
		for i, word := range strings.Split(string(b), "`") {
			if i%2 == 0 || strings.ContainsAny(word, " *\n") || !strings.Contains(word, "/") && !strings.HasSuffix(word, ".go") || strings.HasPrefix(word, "/") {
				continue
			}
			found++
			if _, err := os.Stat(word); err != nil {
				t.Errorf("%s mentions %s, which does not exist: correct the path", doc, word)
			}
		}
		if found < 25 {
			t.Errorf("found only %d paths in %s, want at least 25: this test no longer finds all paths", found, doc)
		}
	}
}
