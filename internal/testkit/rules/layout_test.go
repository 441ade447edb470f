package rules_test

import (
	"os"
	"path"
	"slices"
	"strings"
	"testing"
)

const (
	maxPackageLines = 11_000 // without tests
	maxSubjects     = 16     // entries of internal/
	maxCatalogFiles = 15     // without tests
)

// The fake Telegram is the one exception, because all its methods work on one simulated world.
func TestPackagesAreSmall(t *testing.T) {
	lines := map[string]int{}
	for _, s := range sourceFiles(t) {
		if !s.test {
			lines[s.pkg] += strings.Count(s.text, "\n")
		}
	}
	for pkg, n := range lines {
		if n > maxPackageLines && pkg != "telegram/fake" {
			t.Errorf("%s has %d lines, want at most %d: move a part that stands alone into an internal package", pkg, n, maxPackageLines)
		}
	}
}

func TestInternalIsOrderedBySubject(t *testing.T) {
	files := sourceFiles(t)
	subjects, err := os.ReadDir("internal")
	if err != nil {
		t.Fatal(err)
	}
	if len(subjects) > maxSubjects {
		t.Errorf("internal/ has %d entries, want at most %d: put the package below its subject", len(subjects), maxSubjects)
	}
	for _, subject := range subjects {
		folder := path.Join("internal", subject.Name())
		hasComment := slices.ContainsFunc(files, func(s sourceFile) bool { return s.pkg == folder && !s.test && s.file.Doc != nil })
		if _, err := os.Stat(path.Join(folder, "README.md")); err != nil && !hasComment {
			t.Errorf("%s needs a package comment or a README.md that says what is in it", folder)
		}
	}
}

func TestCatalogKeepsItsCodeInParts(t *testing.T) {
	n := 0
	for _, s := range sourceFiles(t) {
		if s.pkg == "catalog" && !s.test {
			n++
		}
	}
	if n > maxCatalogFiles {
		t.Errorf("catalog/ has %d source files, want at most %d: put the code into catalog/internal", n, maxCatalogFiles)
	}
}
