package extract

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"strconv"
	"strings"
)

var (
	goFunctions = map[string]signature{"texts.New": plainText, "texts.NewIn": textInContext, "texts.Plural": pluralText}
	goMethods   = map[string]signature{"T": plainText, "TIn": textInContext, "Plural": pluralText}
)

// constants has the expression of each constant of a package.
type constants map[string]ast.Expr

func (c *collector) readGoPackage(sources []source) error {
	known, files := constants{}, []*ast.File{}
	for _, s := range sources {
		file, err := parser.ParseFile(token.NewFileSet(), s.path, s.content, 0)
		if err != nil {
			return err
		}
		known.add(file)
		files = append(files, file)
	}
	for i, file := range files {
		ast.Inspect(file, func(node ast.Node) bool {
			switch node := node.(type) {
			case *ast.FuncDecl: // the translating functions themselves pass their texts on
				_, translates := goSignature(file.Name.Name + "." + node.Name.Name)
				return !translates
			case *ast.CallExpr:
				c.readGoCall(call{source: sources[i], offset: int(node.Lparen - file.FileStart)}, file.Name.Name, node, known)
			}
			return true
		})
	}
	return nil
}

func lastName(function string) string { return function[strings.LastIndex(function, ".")+1:] }

func goSignature(function string) (signature, bool) {
	s, ok := goFunctions[function]
	if !ok {
		s, ok = goMethods[lastName(function)]
	}
	return s, ok
}

func (c *collector) readGoCall(call call, pkg string, node *ast.CallExpr, known constants) {
	function := types.ExprString(node.Fun)
	if !strings.Contains(function, ".") {
		function = pkg + "." + function
	}
	textSignature, isText := goSignature(function)
	errorSignature, isError := errorFunctions[lastName(function)]
	if !isText && !isError {
		return
	}
	for _, e := range node.Args {
		call.arguments = append(call.arguments, known.argument(e))
	}
	switch {
	case isText:
		call.signature = textSignature
		c.add(call)
	case HasViewerErrors(call.path) && call.literal(errorSignature.text) != "":
		call.signature = errorSignature
		call.arguments = append(call.arguments, argument{}) // braces in a detail need no values
		c.add(call)
	}
}

func (known constants) add(file *ast.File) {
	for _, d := range file.Decls {
		if d, ok := d.(*ast.GenDecl); ok && d.Tok == token.CONST {
			for _, spec := range d.Specs {
				for _, name := range spec.(*ast.ValueSpec).Names {
					known[name.Name] = known.valueOf(name)
				}
			}
		}
	}
}

// valueOf returns the expression of a constant, or nil.
func (known constants) valueOf(name *ast.Ident) ast.Expr {
	if name.Obj == nil { // another file declares it
		return known[name.Name]
	}
	if spec, ok := name.Obj.Decl.(*ast.ValueSpec); ok && name.Obj.Kind == ast.Con {
		for i, declared := range spec.Names {
			if declared.Name == name.Name && i < len(spec.Values) {
				return spec.Values[i]
			}
		}
	}
	return nil
}

// text returns the value of a constant string, or "".
func (known constants) text(e ast.Expr) string {
	switch e := ast.Unparen(e).(type) {
	case *ast.BasicLit:
		text, _ := strconv.Unquote(e.Value)
		return text
	case *ast.Ident:
		return known.text(known.valueOf(e))
	case *ast.BinaryExpr:
		if x, y := known.text(e.X), known.text(e.Y); e.Op == token.ADD && x != "" && y != "" {
			return x + y
		}
	}
	return ""
}

func (known constants) argument(e ast.Expr) argument {
	values, ok := e.(*ast.CompositeLit)
	if !ok {
		return argument{literal: known.text(e)}
	}
	a := argument{hasNames: true}
	for _, element := range values.Elts {
		pair, ok := element.(*ast.KeyValueExpr)
		if !ok || known.text(pair.Key) == "" {
			return argument{}
		}
		a.names = append(a.names, known.text(pair.Key))
	}
	return a
}
