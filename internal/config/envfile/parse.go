// Package envfile reads settings as people and their editors save them: the lines of a file .env,
// and the value of a single setting.
//
// It has its own parser, because libraries would change stored settings: godotenv and Compose's parser
// take the "$Word" in "pa$Word" for a variable, damage "D:\TelePlay\new", and refuse a byte order mark.
package envfile

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

// Problem is a line that Parse cannot read.
type Problem struct {
	Line int    // number of the line; the first one is 1
	Name string // name of the setting that the line probably sets; "" = unknown
	Text string // what is wrong and what to do; it continues a sentence that begins with the line
	// InValue is true if the line has the form NAME=value, and only the value cannot be read.
	InValue bool
}

// value is the text behind NAME=, without the quotation marks around it.
type value struct {
	text  string
	quote byte // the quotation mark that was around the text, 0 = none
	done  bool // whether the references and backslashes in the text are already replaced
}

var (
	// setting matches a line that sets something: NAME=value, NAME: value or export NAME=value.
	setting = regexp.MustCompile(`^\s*(?:export\s+)?([0-9]*[A-Za-z_][A-Za-z0-9_.-]*)\s*([=:])(.*)$`)
	// nextLine matches a comment or such a line behind the beginning of a value in quotation marks:
	// then the value has no closing mark. It does not match the last line of a secret in base64, such
	// as ABC=".
	nextLine = regexp.MustCompile(`^\s*(?:#|(?:export\s+)?[A-Z][A-Z0-9_]*\s*[=:]\s*(?:[^\s='"]|['"].))`)
	// anotherSetting matches the start of a second setting in a line, such as B= in A="1" B="2".
	anotherSetting = regexp.MustCompile(`^\s+(?:export\s+)?[A-Za-z_][A-Za-z0-9_]*=`)
	comment        = regexp.MustCompile(`\s#.*$`)
	longName       = regexp.MustCompile(`[A-Za-z]+[_-][A-Za-z_-]+`)
	notInName      = regexp.MustCompile(`[^A-Z0-9_]`)
	letterOrDigit  = regexp.MustCompile(`[\pL\pN]`)
	// windowsPath matches a setting with a path in quotation marks, as File Explorer copies it. Its backslashes are no escapes.
	windowsPath = regexp.MustCompile(`^\w+_(?:DIR|FILE|PATH|URL)=["']((?:sqlite:///)?(?:[A-Za-z]:|\\|\.\.?)\\(?:[^\\"=][^"=]*?)??)["'](?:\s*#.*)?$`)
	// reference matches a character behind a backslash, or a reference to another line: $NAME or
	// ${NAME}.
	reference = regexp.MustCompile(`\\(.)|\$([A-Z_][A-Z0-9_]*)|\$\{([A-Z_][A-Z0-9_]*)\}`)
)

// Parse reads the lines of a file .env in a form like that of Docker Compose. $NAME and ${NAME} stand
// only for the value of another line, preferably the nearest one above. If there is no such value, the
// text stays as it is, because it probably belongs to a password such as pa$Word. Parse also accepts
// comments that begin with a semicolon, and hyphens instead of underscores in names. If it cannot read
// a line, it reads the others.
func Parse(text string) (map[string]string, []Problem) {
	var problems []Problem
	values := file{}
	lines := strings.Split(text, "\n")
	for i := 0; i < len(lines); i++ {
		line, number := trim(lines[i]), i+1
		if line == "" || line[0] == '#' || line[0] == ';' {
			continue
		}
		m := setting.FindStringSubmatch(line)
		if m == nil || (m[2] == ":" && strings.HasPrefix(m[3], "//")) {
			problems = append(problems, Problem{
				Line: number,
				Name: settingName(longName.FindString(line)),
				Text: "is not NAME=value: correct it, or write # before it if it is a comment",
			})
			continue
		}
		name, v := strings.ReplaceAll(m[1], "-", "_"), value{text: trim(comment.ReplaceAllString(m[3], ""))}
		if path := windowsPath.FindStringSubmatch(name + "=" + trim(m[3])); path != nil {
			v = value{text: path[1]}
		} else if rest := trim(m[3]); rest != "" && (rest[0] == '"' || rest[0] == '\'') {
			text, behind, more, ok := quoted(rest, lines[i+1:])
			if !ok {
				problems = append(problems, Problem{
					Line:    number,
					Name:    name,
					Text:    "has a quotation mark before the value, but none at its end: add it there, or remove the first one",
					InValue: true,
				})
				continue
			}
			v = value{text: text, quote: rest[0]}
			i += more
			if behind != "" {
				lines[i] = behind
				i--
			}
		}
		if !utf8.ValidString(v.text) {
			problems = append(problems, Problem{number, name, "has characters that are not in UTF-8: save the file in UTF-8", true})
			continue
		}
		if values.knowsReferences(v) {
			v = value{text: values.replace(v), done: true}
		}
		values[name] = v
	}
	vars := map[string]string{}
	for _, name := range slices.Sorted(maps.Keys(values)) { // sorted, so that two lines which refer to each other always give the same result
		vars[name] = values.resolve(name)
	}
	return vars, problems
}

// settingName returns the name of a setting as TelePlay spells it: node-name means NODE_NAME.
func settingName(text string) string {
	return notInName.ReplaceAllString(strings.ToUpper(text), "_")
}

// quoted reads a value that begins with a quotation mark. It ends at the first such mark behind
// which the line has nothing, a comment or another setting. So 'Anna's Mac' has the value Anna's
// Mac. A value can continue in the following lines; more is the number of these lines that belong to
// it. behind is the text behind the value in its last line.
func quoted(text string, following []string) (value, behind string, more int, ok bool) {
	mark, line := text[0], text[1:]
	var parts []string
	for {
		for i := 0; i < len(line); i++ {
			switch line[i] {
			case '\\':
				i++ // the mark in \" belongs to the value
			case mark:
				if behind := trim(line[i+1:]); behind == "" || behind[0] == '#' || anotherSetting.MatchString(line[i+1:]) {
					return strings.Join(append(parts, line[:i]), "\n"), behind, more, true
				}
			}
		}
		if more == len(following) || nextLine.MatchString(following[more]) {
			return "", "", 0, false
		}
		parts = append(parts, line)
		line = following[more]
		more++
	}
}

// file has the values of a file .env by name.
type file map[string]value

// knowsReferences reports whether f has the final values of all lines that v refers to.
func (f file) knowsReferences(v value) bool {
	return !slices.ContainsFunc(reference.FindAllStringSubmatch(v.text, -1), func(m []string) bool { return m[1] == "" && !f[m[2]+m[3]].done })
}

// resolve returns the final value of a setting.
func (f file) resolve(name string) string {
	v, set := f[name]
	if !set || v.done {
		return v.text
	}
	delete(f, name) // a setting that refers to itself, as A=$A does, then keeps this text
	text := f.replace(v)
	f[name] = value{text: text, done: true}
	return text
}

// replace returns the text of a value in which the references and the characters behind a backslash
// are replaced. A reference to an empty value stays if it begins a longer value: with an empty
// line BASE, $BASE/films must not become /films.
func (f file) replace(v value) string {
	if v.quote == '\'' {
		return strings.ReplaceAll(v.text, `\'`, `'`)
	}
	return reference.ReplaceAllStringFunc(v.text, func(part string) string {
		m := reference.FindStringSubmatch(part)
		if m[1] != "" {
			return unescape(part, m[1], v.quote)
		}
		_, set := f[m[2]+m[3]]
		if other := f.resolve(m[2] + m[3]); other != "" || (set && (part == v.text || !strings.HasPrefix(v.text, part))) {
			return other
		}
		return part
	})
}

// unescape returns what part, a backslash with the character next, stands for. Outside quotation
// marks only \$ has a meaning. Before other letters and digits a backslash stays, as in "C:\Films".
func unescape(part, next string, quote byte) string {
	switch {
	case next == "$":
		return next
	case quote == 0:
		return part
	case next == "n":
		return "\n"
	case next == "r":
		return "\r"
	case next == "t":
		return "\t"
	case letterOrDigit.MatchString(next):
		return part
	}
	return next
}
