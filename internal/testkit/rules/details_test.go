package rules_test

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/internal/texts/extract"
)

// detailArguments has the functions that take the detail of an error as a string, each with the index of that argument.
var detailArguments = map[string]int{"Fail": 2, "teleplay.Fail": 2, "MapNoRows": 1, "sqldb.MapNoRows": 1}

// These functions only pass on a detail that is checked where it is written.
var passDetailsOn = []string{
	"internal/teleplay/errors.go Fail", "catalog/internal/sqldb/errors.go MapNoRows",
	"internal/texts/wording/errors.go Reword", "internal/media/convert/remote.go err",
}

func TestDetailsForViewersCanBeTranslated(t *testing.T) {
	files := sourceFiles(t)
	constants := constantNames(files...)
	for _, s := range files {
		if s.test || !extract.HasViewerErrors(s.name) {
			continue
		}
		for _, line := range builtDetails(s, constants) {
			t.Errorf("%s:%d: this detail cannot be translated: give teleplay.Fail a constant, or use wording.Fail; "+
				"if no viewer gets it, use wording.Untranslated", s.name, line)
		}
	}
}

func TestBuiltDetailsAreFound(t *testing.T) {
	for code, built := range map[string]bool{
		`teleplay.Fail(k, "", "A. " + fixed)`:                 false,
		`teleplay.Fail(k, "", p.fixed)`:                       false,
		`teleplay.Fail(k, "", wording.Untranslated("%d", n))`: false,
		`teleplay.Fail(k, "", fmt.Sprintf("%d", n))`:          true,
		`teleplay.Fail(k, "", "No " + kind)`:                  true,
		`sqldb.MapNoRows(err, text)`:                          true,
		`_ = &teleplay.Error{Detail: "A."}`:                   true,
		`e.Detail += "A."`:                                    true,
	} {
		s, err := parseSource("p/p.go", "package p\nconst fixed = `B.`\nfunc f() { "+code+" }")
		if err != nil {
			t.Fatal(err)
		}
		if got := len(builtDetails(s, constantNames(s))) > 0; got != built {
			t.Errorf("%s: found is %v, want %v", code, got, built)
		}
	}
}

// constantNames returns the constants of these files, each as package.name.
func constantNames(files ...sourceFile) map[string]bool {
	names := map[string]bool{}
	for _, s := range files {
		for _, decl := range s.file.Decls {
			if d, ok := decl.(*ast.GenDecl); ok && d.Tok == token.CONST {
				for _, spec := range d.Specs {
					for _, name := range spec.(*ast.ValueSpec).Names {
						names[s.file.Name.Name+"."+name.Name] = true
					}
				}
			}
		}
	}
	return names
}

// builtDetails returns the lines in which an error gets a detail that the template of the translations cannot have.
func builtDetails(s sourceFile, constants map[string]bool) (lines []int) {
	var allowed func(e ast.Expr) bool
	allowed = func(e ast.Expr) bool {
		switch e := e.(type) {
		case *ast.BasicLit:
			return true
		case *ast.BinaryExpr:
			return allowed(e.X) && allowed(e.Y)
		case *ast.CallExpr:
			return types.ExprString(e.Fun) == "wording.Untranslated"
		}
		return constants[types.ExprString(e)] || constants[s.file.Name.Name+"."+types.ExprString(e)]
	}
	isDetail := func(e ast.Expr) bool {
		if field, ok := e.(*ast.KeyValueExpr); ok {
			return types.ExprString(field.Key) == "Detail"
		}
		field, ok := e.(*ast.SelectorExpr)
		return ok && field.Sel.Name == "Detail"
	}
	ast.Inspect(s.file, func(n ast.Node) bool {
		var built bool
		switch n := n.(type) {
		case *ast.FuncDecl:
			return !slices.Contains(passDetailsOn, s.name+" "+n.Name.Name)
		case *ast.CallExpr:
			i, ok := detailArguments[types.ExprString(n.Fun)]
			built = ok && i < len(n.Args) && !allowed(n.Args[i])
		case *ast.CompositeLit:
			built = n.Type != nil && types.ExprString(n.Type) == "teleplay.Error" && slices.ContainsFunc(n.Elts, isDetail)
		case *ast.AssignStmt:
			built = slices.ContainsFunc(n.Lhs, isDetail)
		}
		if built {
			lines = append(lines, s.fset.Position(n.Pos()).Line)
		}
		return true
	})
	return lines
}
