// Package envfile reads settings as people and their editors save them: the lines of a file .env,
// and the value of a single setting.
//
// It serves other programs, and only forwards to internal/config/envfile, which TelePlay itself uses.
package envfile

import "github.com/teleplay/teleplay/internal/config/envfile"

// Problem is a line that Parse cannot read.
type Problem struct {
	Line int    // number of the line; the first one is 1
	Name string // name of the setting that the line probably sets; "" = unknown
	Text string // what is wrong and what to do; it continues a sentence that begins with the line
	// InValue is true if the line has the form NAME=value, and only the value cannot be read.
	InValue bool
}

// Parse reads the lines of a file .env in a form like that of Docker Compose. $NAME and ${NAME} stand
// only for the value of another line, preferably the nearest one above. If there is no such value, the
// text stays as it is, because it probably belongs to a password such as pa$Word. Parse also accepts
// comments that begin with a semicolon, and hyphens instead of underscores in names. If it cannot read
// a line, it reads the others.
func Parse(text string) (map[string]string, []Problem) {
	vars, found := envfile.Parse(text)
	var problems []Problem
	for _, p := range found {
		problems = append(problems, Problem(p))
	}
	return vars, problems
}

// Text returns the text in a file that any editor has saved, as UTF-8, with "\n" at the end of each
// line and without invisible characters. Bytes that are neither UTF-8 nor UTF-16 stay as they are.
// The text of an error continues a sentence that begins with the name of the file.
func Text(b []byte) (string, error) { return envfile.Text(b) }

// Value returns the value of a setting without the quotation marks, blanks, line ends and invisible
// characters around it. The list "1","2" becomes 1,2.
func Value(text string) string { return envfile.Value(text) }
