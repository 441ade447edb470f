package main

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/po"
)

// pluralRules has the numbers from 0 to 199 that take each form of a language, according to CLDR.
type pluralRules map[int][]int

func rulesOf(name string) pluralRules {
	l, rules := texts.NewLanguage(texts.Options{Tag: tagOf(name)}), pluralRules{}
	for n := range 200 {
		form := l.PluralForm(int64(n))
		rules[form] = append(rules[form], n)
	}
	return rules
}

func (r pluralRules) formsOf(e po.Entry) int {
	if e.Plural == "" {
		return 1
	}
	return len(r)
}

var (
	pluralHeader = regexp.MustCompile(`^nplurals=(\d+);plural=([^;]+);?$`)
	formulaToken = regexp.MustCompile(`\d+|[=!<>]=|&&|\|\||.`)
)

// checkHeader compares the field Plural-Forms with the rules. Translators' tools follow the field, but the programs follow CLDR.
func (r pluralRules) checkHeader(field string) error {
	found := pluralHeader.FindStringSubmatch(strings.Join(strings.Fields(field), ""))
	if found == nil || found[1] != strconv.Itoa(len(r)) {
		return fmt.Errorf(`the header needs "Plural-Forms: nplurals=%d; plural=…;" with the language's formula`, len(r))
	}
	tokens := formulaToken.FindAllString(found[2], -1)
	for want := range len(r) {
		for _, n := range r[want] {
			f := formula{tokens: tokens, n: n}
			got := f.choice()
			if f.broken || len(f.tokens) > 0 {
				return fmt.Errorf("the formula in Plural-Forms is not valid: %s", found[2])
			}
			if got != want {
				return fmt.Errorf("the formula in Plural-Forms gives form %d for the number %d, but CLDR gives form %d", got, n, want)
			}
		}
	}
	return nil
}

// formula computes an expression of C for one value of n.
type formula struct {
	tokens []string // those that are not read yet
	n      int
	broken bool
}

// operators are in the order of their precedence, the lowest first.
var operators = [][]string{{"||"}, {"&&"}, {"==", "!="}, {"<", "<=", ">", ">="}, {"%"}}

func (f *formula) next() (token string) {
	if len(f.tokens) > 0 {
		token, f.tokens = f.tokens[0], f.tokens[1:]
	}
	return token
}

func (f *formula) isAt(tokens ...string) bool {
	return len(f.tokens) > 0 && slices.Contains(tokens, f.tokens[0])
}

func (f *formula) require(ok bool) { f.broken = f.broken || !ok }

func (f *formula) choice() int {
	condition := f.operation(0)
	if !f.isAt("?") {
		return condition
	}
	f.next()
	yes := f.choice()
	f.require(f.next() == ":")
	no := f.choice()
	if condition != 0 {
		return yes
	}
	return no
}

func (f *formula) operation(level int) int {
	if level == len(operators) {
		return f.operand()
	}
	a := f.operation(level + 1)
	for f.isAt(operators[level]...) {
		operator, b := f.next(), f.operation(level+1)
		if operator == "%" {
			f.require(b > 0)
			a %= max(b, 1)
			continue
		}
		results := map[string]bool{
			"||": a != 0 || b != 0, "&&": a != 0 && b != 0,
			"==": a == b, "!=": a != b, "<": a < b, "<=": a <= b, ">": a > b, ">=": a >= b,
		}
		a = oneIf(results[operator])
	}
	return a
}

func (f *formula) operand() int {
	switch token := f.next(); token {
	case "n":
		return f.n
	case "!":
		return oneIf(f.operand() == 0)
	case "(":
		value := f.choice()
		f.require(f.next() == ")")
		return value
	default:
		value, err := strconv.Atoi(token)
		f.require(err == nil)
		return value
	}
}

func oneIf(condition bool) int {
	if condition {
		return 1
	}
	return 0
}
