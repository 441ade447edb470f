package rules_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestPathsInDocsExist checks that the paths in backquotes exist, in the docs that describe the code.
func TestPathsInDocsExist(t *testing.T) {
	inRoot(t)
	for _, doc := range []string{"docs/ARCHITECTURE.md", "docs/REQUESTS.md", "docs/TESTING.md", "CONTRIBUTING.md"} {
		b, err := os.ReadFile(doc)
		if err != nil {
			t.Fatal(err)
		}
		found := 0
		for i, word := range strings.Split(string(b), "`") {
			if i%2 == 0 || strings.ContainsAny(word, " *\n") ||
				(!strings.Contains(word, "/") && !strings.HasSuffix(word, ".go")) || strings.HasPrefix(word, "/") {
				continue
			}
			found++
			if _, err := os.Stat(word); err != nil {
				t.Errorf("%s mentions %s, which does not exist: correct the path", doc, word)
			}
		}
		if found < 10 {
			t.Errorf("found only %d paths in %s, want at least 10: this test no longer finds all paths", found, doc)
		}
	}
}

// TestLinksInDocsExist checks that each relative link and picture in a Markdown file leads to a file, and to a heading there.
func TestLinksInDocsExist(t *testing.T) {
	inRoot(t)
	links := regexp.MustCompile(`(?:\]\(|<img src=")([^)"\s]+)`)
	found := 0
	for _, page := range projectFiles(t, `\.md$`) {
		for _, m := range links.FindAllStringSubmatch(readText(t, page), -1) {
			if strings.Contains(m[1], "://") {
				continue
			}
			found++
			file, anchor, _ := strings.Cut(m[1], "#")
			if file == "" {
				file = filepath.Base(page)
			}
			checkLink(t, page, filepath.Join(filepath.Dir(page), file), anchor)
		}
	}
	if found < 50 {
		t.Errorf("found only %d links, want at least 50: this test no longer finds all links", found)
	}
}

// TestPagesInSourcesExist checks the pages of the manual that messages, comments and scripts name.
func TestPagesInSourcesExist(t *testing.T) {
	inRoot(t)
	const sources = `(\.(go|tsx?|mjs|kt|py|sh|sql|html|xml|json|ya?ml|md|conf|env|example|service)|(Make|Docker|Caddy)file)$`
	pages := regexp.MustCompile(`(docs/[A-Z_]+\.md)(?:#([\w-]+))?`)
	found := 0
	for _, file := range projectFiles(t, sources) {
		for _, m := range pages.FindAllStringSubmatch(readText(t, file), -1) {
			found++
			checkLink(t, file, m[1], m[2])
		}
	}
	if found < 25 {
		t.Errorf("found only %d names of pages, want at least 25: this test no longer finds all of them", found)
	}
}

// checkLink checks that the target exists, and has a heading with this anchor unless that is "".
func checkLink(t *testing.T, from, target, anchor string) {
	t.Helper()
	if _, err := os.Stat(target); err != nil {
		t.Errorf("%s names %s, which does not exist: correct the path", from, target)
	} else if anchor != "" && !slices.Contains(headingAnchors(readText(t, target)), anchor) {
		t.Errorf("%s names %s#%s, but there is no such heading", from, target, anchor)
	}
}

// headingAnchors returns the anchors that GitHub gives to the headings of a page.
func headingAnchors(page string) (anchors []string) {
	punctuation := regexp.MustCompile(`[^\pL\pN _-]`)
	for _, m := range regexp.MustCompile(`(?m)^#+ (.*)`).FindAllStringSubmatch(page, -1) {
		words := punctuation.ReplaceAllString(strings.ToLower(m[1]), "")
		anchors = append(anchors, strings.ReplaceAll(words, " ", "-"))
	}
	return anchors
}

// projectFiles returns the files whose names match the pattern, except those that tools and nodes have written.
func projectFiles(t *testing.T, pattern string) (files []string) {
	t.Helper()
	wanted := regexp.MustCompile(pattern)
	foreign := []string{".git", ".venv", "bin", "data", "dist", "node_modules", "playwright-report", "target", "test-results"}
	err := filepath.WalkDir(".", func(path string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && slices.Contains(foreign, entry.Name()):
			return fs.SkipDir
		case entry.Type().IsRegular() && wanted.MatchString(entry.Name()):
			files = append(files, path)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

func readText(t *testing.T, file string) string {
	t.Helper()
	b, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// TestPagesAreShort keeps each page of the manual short enough to be read. It counts words as wc -w does.
func TestPagesAreShort(t *testing.T) {
	inRoot(t)
	const maxWords = 2_500
	for _, page := range projectFiles(t, `\.md$`) {
		if strings.HasSuffix(page, "/README.md") {
			continue // a reference beside its code
		}
		if words := len(strings.Fields(readText(t, page))); words > maxWords {
			t.Errorf("%s has %d words, want at most %d: remove a topic, or give it a page of its own", page, words, maxWords)
		}
	}
}
