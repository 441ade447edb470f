package rules_test

import (
	"go/ast"
	"go/types"
	"slices"
	"testing"
)

// These structs have too many fields for a list of arguments, so the compiler cannot find a forgotten one. It would fail
// only at the first request that needs it.
func TestLeaderGetsAllParts(t *testing.T) {
	optional := []string{"Now", "Rand"}
	for _, c := range []struct{ pkg, name, literal string }{
		{"internal/library", "Services", "library.Services"}, {"node/api", "Leader", "api.Leader"}, {"bot", "Options", "bot.Options"},
	} {
		fields, found := fieldsOf(t, c.pkg, c.name), false
		for _, s := range sourceFiles(t) {
			if s.test {
				continue
			}
			for n := range ast.Preorder(s.file) {
				l, ok := n.(*ast.CompositeLit)
				if !ok || l.Type == nil || len(l.Elts) == 0 || types.ExprString(l.Type) != c.literal {
					continue
				}
				found = found || !isFixture(s.pkg)
				for _, field := range fields {
					if !slices.Contains(optional, field) && !hasKey(l, field) {
						t.Errorf("%s: %s lacks %s", s.fset.Position(l.Pos()), c.literal, field)
					}
				}
			}
		}
		if !found || len(fields) == 0 {
			t.Errorf("the program has no literal of %s: correct the name", c.literal)
		}
	}
}

func fieldsOf(t *testing.T, pkg, name string) (fields []string) {
	for _, s := range sourceFiles(t) {
		if s.pkg != pkg || s.test {
			continue
		}
		for n := range ast.Preorder(s.file) {
			spec, ok := n.(*ast.TypeSpec)
			if !ok || spec.Name.Name != name {
				continue
			}
			for _, f := range spec.Type.(*ast.StructType).Fields.List {
				if embedded, ok := f.Type.(*ast.SelectorExpr); ok && f.Names == nil {
					fields = append(fields, embedded.Sel.Name)
				}
				for _, name := range f.Names {
					fields = append(fields, name.Name)
				}
			}
		}
	}
	return fields
}

func hasKey(l *ast.CompositeLit, key string) bool {
	return slices.ContainsFunc(l.Elts, func(e ast.Expr) bool {
		pair, ok := e.(*ast.KeyValueExpr)
		return ok && types.ExprString(pair.Key) == key
	})
}
