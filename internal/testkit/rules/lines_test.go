package rules_test

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"
)

const (
	maxColumns = 160
	tabColumns = 4
)

func TestLinesAreNotCramped(t *testing.T) {
	for _, s := range sourceFiles(t) {
		for _, line := range longLines(s) {
			t.Errorf("%s:%d has more than %d columns: name a part of it, or continue on the next line", s.name, line, maxColumns)
		}
		if s.test {
			continue
		}
		for _, line := range hiddenStatements(s) {
			t.Errorf("%s:%d: the condition does not use all that stands before it: give that a line of its own", s.name, line)
		}
	}
}

func TestCrampedLinesAreFound(t *testing.T) {
	for code, cramped := range map[string]bool{
		"f(LONG)":                          true,
		"f() // LONG":                      true,
		`f("LONG")`:                        true,
		"f(\n`LONG`)":                      true,
		"f(\n\"LONG\", x)":                 true,
		"f(\n\"LONG\")":                    false,
		"type T struct{ A int `LONG` }":    false,
		"type T struct{ LONG int `a` }":    true,
		"if x = nil; err != nil {}":        true,
		"if x := f(); ok {}":               true,
		"if x, y = 1, 2; y > 0 {}":         true,
		"if x = 1; s.x > 0 {}":             true,
		"if f(); ok {}":                    true,
		"if a {} else if n++; ok {}":       true,
		"switch x = 1; { case ok: }":       true,
		"if x, err = f(); err != nil {}":   false,
		"if s.n--; s.n == 0 {}":            false,
		"switch x := f(); { case x > 0: }": false,
	} {
		s, err := parseSource("a.go", "package a\nfunc _() {\n"+strings.ReplaceAll(code, "LONG", strings.Repeat("x", maxColumns))+"\n}")
		if err != nil {
			t.Fatal(err)
		}
		if got := len(longLines(s))+len(hiddenStatements(s)) > 0; got != cramped {
			t.Errorf("%q: cramped = %v, want %v", code, got, cramped)
		}
	}
}

func columns(text string) int {
	return utf8.RuneCountInString(text) + (tabColumns-1)*strings.Count(text, "\t")
}

// longLines returns the numbers of the lines that are too long. A struct tag does not count, and a line may be longer if it holds only
// one string in quotes, so that a search finds the whole message. SQL in backquotes can continue on the next line, but a test's samples cannot.
func longLines(s sourceFile) (numbers []int) {
	lines := strings.Split(s.text, "\n")
	ast.Inspect(s.file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.Field:
			if n.Tag != nil {
				line := &lines[s.line(n.Tag)-1]
				*line = strings.Replace(*line, n.Tag.Value, "", 1)
			}
		case *ast.BasicLit:
			for i, part := range strings.Split(n.Value, "\n") {
				line := &lines[s.line(n)-1+i]
				if (s.test || strings.HasPrefix(n.Value, `"`)) && strings.Trim(strings.Replace(*line, part, "", 1), "\t ,+)}") == "" {
					*line = ""
				}
			}
		}
		return true
	})
	for i, line := range lines {
		if columns(line) > maxColumns {
			numbers = append(numbers, i+1)
		}
	}
	return numbers
}

// hiddenStatements returns the lines in which an if or a switch begins with a statement that its conditions do not use.
func hiddenStatements(s sourceFile) (numbers []int) {
	ast.Inspect(s.file, func(n ast.Node) bool {
		var first ast.Stmt
		var conditions []ast.Expr
		switch n := n.(type) {
		case *ast.IfStmt:
			first, conditions = n.Init, []ast.Expr{n.Cond}
		case *ast.SwitchStmt:
			first = n.Init
			if n.Tag != nil {
				conditions = append(conditions, n.Tag)
			}
			for _, clause := range n.Body.List {
				conditions = append(conditions, clause.(*ast.CaseClause).List...)
			}
		}
		if first != nil && !usesResults(conditions, first) {
			numbers = append(numbers, s.line(first))
		}
		return true
	})
	return numbers
}

// usesResults reports whether the conditions use all that a statement assigns. Of the results of one call, one is enough.
func usesResults(conditions []ast.Expr, statement ast.Stmt) bool {
	mentioned := map[string]bool{}
	for _, condition := range conditions {
		fields := map[ast.Node]bool{} // the x in s.x is not the variable x
		for n := range ast.Preorder(condition) {
			if selector, ok := n.(*ast.SelectorExpr); ok {
				fields[selector.Sel] = true
			}
			if e, ok := n.(ast.Expr); ok && !fields[n] {
				mentioned[types.ExprString(e)] = true
			}
		}
	}
	used := func(e ast.Expr) bool { return mentioned[types.ExprString(e)] }
	switch s := statement.(type) {
	case *ast.IncDecStmt:
		return used(s.X)
	case *ast.AssignStmt:
		if len(s.Rhs) == 1 {
			return slices.ContainsFunc(s.Lhs, used)
		}
		return !slices.ContainsFunc(s.Lhs, func(e ast.Expr) bool { return !used(e) })
	}
	return false
}
