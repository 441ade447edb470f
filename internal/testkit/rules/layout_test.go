package rules_test

import (
	"os"
	"path"
	"slices"
	"strings"
	"testing"
)

const (
	maxCatalogFiles = 15    // without tests
	maxMainLines    = 1_500 // of cmd/teleplay itself, without tests
)

func TestMainPackageIsSmall(t *testing.T) {
	lines := 0
	for _, s := range sourceFiles(t) {
		if s.pkg == "cmd/teleplay" && !s.test {
			lines += strings.Count(s.text, "\n")
		}
	}
	if lines > maxMainLines {
		t.Errorf("cmd/teleplay has %d lines, want at most %d: it only parses and calls, so move the work into its folder internal", lines, maxMainLines)
	}
}

func TestEachSubjectSaysWhatIsInIt(t *testing.T) {
	files := sourceFiles(t)
	subjects, err := os.ReadDir("internal")
	if err != nil {
		t.Fatal(err)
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

func TestInternalPackagesHaveDifferentNames(t *testing.T) {
	folders := map[string]string{}
	for _, s := range sourceFiles(t) {
		name := s.file.Name.Name
		if s.test || name == "main" || !strings.Contains("/"+s.pkg, "/internal/") {
			continue
		}
		if other := folders[name]; other != "" && other != s.pkg {
			t.Errorf("%s and %s are both named %s, so a reader cannot tell which one a call means: rename one", other, s.pkg, name)
		}
		folders[name] = s.pkg
	}
}

func TestCatalogPartsAndProtocolsHaveTheirOwnTests(t *testing.T) {
	tested := map[string]bool{}
	for _, s := range sourceFiles(t) {
		if matches("catalog/internal/... internal/apps/... node/api node/peer bot", s.pkg) && !isFixture(s.pkg) {
			tests := strings.Count(s.text, "\nfunc Test") - strings.Count(s.text, "\nfunc TestMain(")
			tested[s.pkg] = tested[s.pkg] || (s.test && tests > 0)
		}
	}
	for pkg, ok := range tested {
		if !ok {
			t.Errorf("%s has no test in its folder: put its tests beside its code, where a reader looks for them", pkg)
		}
	}
}
