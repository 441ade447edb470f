package extract

import (
	"path"
	"regexp"
	"strconv"
	"strings"
)

// TypeScript and Kotlin are not parsed. The scanner finds the name of a function, and reads only its arguments.

var (
	appFunctions = map[string]signature{"t": plainText, "tIn": textInContext, "plural": pluralText}
	appCall      = regexp.MustCompile(`[\w$\\'’]+\(`)
	// noCall matches the line before a name in a comment or in a declaration.
	noCall = regexp.MustCompile(`^\s*\*\s|(^|\s)//|(^|[\s{])/\*+[^*]*$|\b(fun|function) [\w.]*$`)
	// definition marks the file of the translating functions, which pass their texts on.
	definition = regexp.MustCompile(`fun(ction)? (\w+\.)?tIn[(<]`)

	property       = regexp.MustCompile(`^(\w+)\s*(:|$)`)
	kotlinPair     = regexp.MustCompile(`^"(\w+)"\s+to\s`)
	kotlinTemplate = regexp.MustCompile(`^\$[\pL_{]`)
)

func (c *collector) readAppFile(s source) {
	syntax := syntax{kotlin: path.Ext(s.path) == ".kt"}
	defines := definition.MatchString(s.content)
	for _, found := range appCall.FindAllStringIndex(s.content, -1) {
		before, bracket := s.content[:found[0]], found[1]-1
		signature, ok := appFunctions[s.content[found[0]:bracket]]
		if !ok || noCall.MatchString(before[strings.LastIndexByte(before, '\n')+1:]) {
			continue
		}
		call := call{source: s, signature: signature, offset: bracket}
		items, length := syntax.list(s.content[bracket:])
		for _, item := range items {
			call.arguments = append(call.arguments, syntax.argument(item))
		}
		if length == 0 { // for example, because of an apostrophe in markup
			call.arguments = append(call.arguments, argument{})
		}
		if !defines || call.literal(signature.text) != "" {
			c.add(call)
		}
	}
}

type syntax struct{ kotlin bool }

const quotes = "'\"`"

// list splits code that begins with a bracket at its commas, and drops comments. It returns the length up to the closing
// bracket. If it finds none, it returns 0 and the complete items.
func (s syntax) list(code string) (items []string, length int) {
	var item strings.Builder
	for i := 1; i < len(code); {
		n := 1
		switch rest := code[i:]; {
		case strings.HasPrefix(rest, "//"):
			_, rest, _ = strings.Cut(rest, "\n")
			i = len(code) - len(rest)
			continue
		case strings.HasPrefix(rest, "/*"):
			_, rest, _ = strings.Cut(rest, "*/")
			i = len(code) - len(rest)
			continue
		case strings.Contains(",)]}", rest[:1]):
			if text := strings.TrimSpace(item.String()); text != "" {
				items = append(items, text)
			}
			item.Reset()
			i++
			if rest[0] != ',' {
				return items, i
			}
			continue
		case strings.Contains("([{", rest[:1]):
			_, n = s.list(rest)
		case strings.Contains(quotes, rest[:1]):
			_, n = s.quoted(rest)
		}
		if n == 0 {
			break
		}
		item.WriteString(code[i : i+n])
		i += n
	}
	return items, 0
}

// quoted reads the string at the beginning of code. Its text is "" if it is not constant, and its length 0 if it has no end.
func (s syntax) quoted(code string) (text string, length int) {
	quote, rest, constant := code[0], code[1:], true
	for rest != "" && (rest[0] != '\n' || quote == '`') {
		n := 1
		switch {
		case rest[0] == quote:
			if !constant {
				text = ""
			}
			return text, len(code) - len(rest) + 1
		case strings.HasPrefix(rest, "${") && (s.kotlin || quote == '`'):
			if _, n = s.list(rest[1:]); n == 0 {
				return "", 0
			}
			n, constant = n+1, false
		case s.kotlin && kotlinTemplate.MatchString(rest):
			constant = false
		case rest[0] != '\\':
			text += rest[:1]
		case len(rest) > 1 && strings.Contains(quotes+"$", rest[1:2]):
			text, n = text+rest[1:2], 2
		default:
			r, _, tail, err := strconv.UnquoteChar(rest, 0)
			if err != nil {
				return "", 0
			}
			text, n = text+string(r), len(rest)-len(tail)
		}
		rest = rest[n:]
	}
	return "", 0
}

// literal returns the text of strings that are joined by +, or "" for any other code.
func (s syntax) literal(code string) (text string) {
	for more := true; more; {
		if code = strings.TrimSpace(code); code == "" || !strings.Contains(quotes, code[:1]) {
			return ""
		}
		part, n := s.quoted(code)
		code, more = strings.CutPrefix(strings.TrimSpace(code[n:]), "+")
		if part == "" || (!more && code != "") {
			return ""
		}
		text += part
	}
	return text
}

func (s syntax) argument(code string) argument {
	if pair := kotlinPair.FindStringSubmatch(code); pair != nil {
		return argument{names: pair[1:], hasNames: true}
	}
	if code[0] != '{' {
		return argument{literal: s.literal(code)}
	}
	items, length := s.list(code)
	a := argument{hasNames: length == len(code)}
	for _, item := range items {
		name := property.FindStringSubmatch(item)
		if name == nil {
			return argument{}
		}
		a.names = append(a.names, name[1])
	}
	return a
}
