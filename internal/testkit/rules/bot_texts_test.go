package rules_test

import (
	"go/ast"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

var (
	// Only administrators read the texts in these files.
	englishBotFiles = []string{"bot/people.go", "bot/folder_offer.go", "bot/library_move.go", "bot/problems.go"}
	// storedBotWords look like texts, but are stored keys, or mark English replies.
	storedBotWords = []string{"file name", "folder name", "new folder", "reply ", "Saving your files", "Not saved yet", "Saved\n"}

	// translatingCalls says how many of the first arguments a function translates.
	translatingCalls = map[string]int{"T": 1, "New": 1, "TIn": 2, "NewIn": 2, "Plural": 3, "Fail": 3}
	// People read no argument of these functions.
	unreadCalls = []string{"Debug", "Info", "Warn", "Error", "Errorf", "MustCompile", "randomID", "processOutbox"}

	printVerb     = regexp.MustCompile(`%\d*[a-z%]`)
	anyLetter     = regexp.MustCompile(`\pL`)
	looksLikeText = regexp.MustCompile(`\p{Lu}|\pL[.!]$|(?s:\pL.*\s|\s.*\pL)`)
)

// untranslatedLiterals returns the literals that people would read in English. A single word in lower case counts only
// where it directly becomes a text or one of its values, because the data of buttons has such words, too.
func untranslatedLiterals(s sourceFile) (found []*ast.BasicLit) {
	translated, shown := map[ast.Node]bool{}, map[ast.Node]bool{}
	ast.Inspect(s.file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.BinaryExpr:
			for _, side := range []ast.Expr{n.X, n.Y} {
				translated[side], shown[side] = translated[n], shown[n]
			}
		case *ast.CompositeLit:
			for _, element := range n.Elts {
				if pair, ok := element.(*ast.KeyValueExpr); ok {
					shown[pair.Value] = lastNameOf(n.Type) == "Values" || lastNameOf(pair.Key) == "Text"
				}
			}
		case *ast.AssignStmt:
			shown[n.Rhs[0]] = strings.EqualFold(lastNameOf(n.Lhs[0]), "text")
		case *ast.CallExpr:
			name := lastNameOf(n.Fun)
			for i, argument := range n.Args {
				translated[argument] = i < translatingCalls[name]
				shown[argument] = name == "say" || name == "formatted" || name == "withHeading"
			}
			return !slices.Contains(unreadCalls, name)
		case *ast.BasicLit:
			text, _ := strconv.Unquote(n.Value)
			words := printVerb.ReplaceAllString(text, "")
			isText := looksLikeText.MatchString(words) && !slices.Contains(storedBotWords, text)
			if !translated[n] && ((shown[n] && anyLetter.MatchString(words)) || isText) {
				found = append(found, n)
			}
		}
		return true
	})
	return found
}

// lastNameOf returns "b" for the expressions b and a.b.
func lastNameOf(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return e.Sel.Name
	}
	return ""
}

func TestBotTextsAreTranslated(t *testing.T) {
	for _, s := range sourceFiles(t) {
		if s.pkg != "bot" || s.test || slices.Contains(englishBotFiles, s.name) {
			continue
		}
		for _, literal := range untranslatedLiterals(s) {
			t.Errorf("%s: people would read %s in English: pass the whole sentence to T or Plural", s.position(literal), literal.Value)
		}
	}
}

func TestUntranslatedBotTextsAreFound(t *testing.T) {
	for code, want := range map[string]int{
		`say("Hello!")`:                                    1,
		`m.Text += "\n" + "done"`:                          1,
		`_ = Button{Text: "undo", Data: "undo:" + id}`:     1,
		`return fmt.Sprintf("%d files", n)`:                1,
		`label := "Cancel"`:                                1,
		`l.T("Keep {name}", texts.Values{"name": "this"})`: 1,
		`say(l.T("Saved.") + " Send more.")`:               1,
		`say(l.T("One. " + "Two.") + "\n")`:                0,
		`l.Plural(n, "{count} file", "{count} files")`:     0,
		`log.Warn("a task failed", "err", err)`:            0,
	} {
		s, err := parseSource("bot/a.go", "package bot\nfunc f() {"+code+"}")
		if err != nil {
			t.Fatal(err)
		}
		if got := len(untranslatedLiterals(s)); got != want {
			t.Errorf("the rule finds %d texts in %s, want %d", got, code, want)
		}
	}
}
