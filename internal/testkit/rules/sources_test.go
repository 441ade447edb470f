// These tests are the rules of the code base. They run in the root of the repository.
package rules_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
)

// inRoot moves a test to the root of the repository. If TestMain did that, Go's test cache would not know, and would
// not notice changes of the files that the tests read.
func inRoot(t *testing.T) {
	t.Helper()
	if _, err := os.Stat("go.mod"); err != nil {
		t.Chdir("../../..")
	}
}

// sourceFile is a parsed Go file of the module. pkg is its directory, "" for the root directory.
type sourceFile struct {
	pkg, name string
	test      bool
	text      string
	file      *ast.File
	fset      *token.FileSet
}

func sourceFiles(t *testing.T) []sourceFile {
	t.Helper()
	inRoot(t)
	list, err := parseModule()
	if err != nil {
		t.Fatal(err)
	}
	if len(list) < 50 {
		t.Fatalf("found only %d Go files, want at least 50: this test no longer finds all packages", len(list))
	}
	return list
}

var parseModule = sync.OnceValues(func() ([]sourceFile, error) {
	var list []sourceFile
	err := filepath.WalkDir(".", func(p string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() {
			hasNoSources := strings.HasPrefix(d.Name(), ".") || slices.Contains([]string{"node_modules", "testdata", "dist", "bin", "target", "data"}, d.Name())
			if p != "." && hasNoSources {
				return filepath.SkipDir
			}
			return nil
		}
		if !strings.HasSuffix(p, ".go") {
			return nil
		}
		text, err := os.ReadFile(p)
		if err != nil {
			return err
		}
		s, err := parseSource(p, string(text))
		list = append(list, s)
		return err
	})
	return list, err
})

func parseSource(name, text string) (s sourceFile, err error) {
	s = sourceFile{name: name, test: strings.HasSuffix(name, "_test.go"), text: text, fset: token.NewFileSet()}
	if folder := path.Dir(filepath.ToSlash(name)); folder != "." {
		s.pkg = folder
	}
	s.file, err = parser.ParseFile(s.fset, name, text, parser.ParseComments)
	return s, err
}

// isFixture reports whether a package is only for tests.
func isFixture(pkg string) bool {
	return strings.HasPrefix(pkg, "internal/testkit/") || strings.Contains(pkg+"/", "test/")
}

func (s sourceFile) imports() []string {
	var list []string
	for _, i := range s.file.Imports {
		list = append(list, strings.Trim(i.Path.Value, `"`))
	}
	return list
}

func (s sourceFile) position(n ast.Node) string { return s.fset.Position(n.Pos()).String() }

func (s sourceFile) line(n ast.Node) int { return s.fset.Position(n.Pos()).Line }
