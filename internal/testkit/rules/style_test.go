package rules_test

import (
	"go/ast"
	"go/token"
	"strings"
	"testing"
)

func TestEachPackageHasOneComment(t *testing.T) {
	doc := map[string]int{}
	for _, s := range sourceFiles(t) {
		if s.test {
			continue
		}
		if _, ok := doc[s.pkg]; !ok {
			doc[s.pkg] = 0
		}
		if s.file.Doc != nil {
			doc[s.pkg]++
		}
	}
	for pkg, n := range doc {
		if n != 1 {
			t.Errorf("package %q has %d package comments, want 1 that says what the package is for", pkg, n)
		}
	}
}

// TestFilesAreShort checks that each file has at most 400 lines. Generated files may be longer, and
// so may a file whose first comment contains the word "lines", to say why the file is long.
func TestFilesAreShort(t *testing.T) {
	for _, s := range sourceFiles(t) {
		lines := s.fset.File(s.file.Pos()).LineCount()
		if lines <= 400 || ast.IsGenerated(s.file) {
			continue
		}
		if len(s.file.Comments) == 0 || !strings.Contains(strings.ToLower(s.file.Comments[0].Text()), "lines") {
			t.Errorf("%s has %d lines, want at most 400: split the file by topic", s.name, lines)
		}
	}
}

func TestNoInitFunctionsNorDirectOutput(t *testing.T) {
	for _, s := range sourceFiles(t) {
		if s.test {
			continue
		}
		cmd := strings.HasPrefix(s.pkg, "cmd/") || s.file.Name.Name == "main"
		for _, i := range s.imports() {
			if i == "log" && !cmd {
				t.Errorf("%s imports log: accept a *slog.Logger as an option instead", s.name)
			}
			if i == "testing" && !isFixture(s.pkg) {
				t.Errorf("%s imports testing: only tests and their fixtures may import it, so that the program does not contain package testing", s.name)
			}
		}
		for _, d := range s.file.Decls {
			if f, ok := d.(*ast.FuncDecl); ok && f.Recv == nil && f.Name.Name == "init" {
				t.Errorf("%s: Go runs an init function without any call in the code: move its code to New or Open", s.position(f))
			}
		}
		if cmd || isFixture(s.pkg) { // a fixture may hold a TestMain, or move the clock of package synctest
			continue
		}
		ast.Inspect(s.file, func(n ast.Node) bool {
			sel, ok := n.(*ast.SelectorExpr)
			if !ok {
				return true
			}
			x, ok := sel.X.(*ast.Ident)
			if !ok || x.Obj != nil {
				return true
			}
			switch name := x.Name + "." + sel.Sel.Name; name {
			case "fmt.Print", "fmt.Printf", "fmt.Println", "os.Exit":
				t.Errorf("%s: only a command may call %s: return an error or log instead", s.position(sel), name)
			case "time.Sleep":
				t.Errorf("%s: time.Sleep cannot be cancelled: wait for a timer and a context instead", s.position(sel))
			}
			return true
		})
	}
}

// TestPackageVariablesNeverChange checks that each package variable, unless it is an embedded file,
// has a value in its declaration, and that no code in the same file assigns another value to it.
func TestPackageVariablesNeverChange(t *testing.T) {
	for _, s := range sourceFiles(t) {
		if s.test {
			continue
		}
		for _, d := range s.file.Decls {
			g, ok := d.(*ast.GenDecl)
			if !ok || g.Tok != token.VAR {
				continue
			}
			for _, spec := range g.Specs {
				v := spec.(*ast.ValueSpec)
				if len(v.Values) == 0 && strings.Contains(g.Doc.Text()+directives(g.Doc), "go:embed") {
					continue
				}
				if len(v.Values) == 0 {
					t.Errorf("%s: package variable %s has no initial value, so some code must change it: make it a field", s.position(v), v.Names[0].Name)
				}
			}
		}
		ast.Inspect(s.file, func(n ast.Node) bool {
			a, ok := n.(*ast.AssignStmt)
			if !ok || a.Tok == token.DEFINE {
				return true
			}
			for _, l := range a.Lhs {
				if id, ok := l.(*ast.Ident); ok && isPackageVariable(s.file, id) {
					t.Errorf("%s: package variable %s is changed here: make it a field", s.position(a), id.Name)
				}
			}
			return true
		})
	}
}

func directives(c *ast.CommentGroup) (text string) {
	if c != nil {
		for _, l := range c.List {
			text += l.Text
		}
	}
	return text
}

func isPackageVariable(f *ast.File, id *ast.Ident) bool {
	return id.Obj != nil && id.Obj.Kind == ast.Var && f.Scope.Lookup(id.Name) == id.Obj
}
