package main

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/alecthomas/kong"

	"github.com/teleplay/teleplay/internal/config"
)

// The tests in this file check that the pages for operators name only things that exist.

var operatorPages = []string{"docs/INSTALL.md", "docs/OPERATE.md", "docs/TROUBLESHOOTING.md", "docs/SECURITY.md"}

// findAll returns the first group of each match of the pattern. It fails if there are fewer than atLeast.
func findAll(t *testing.T, pattern, text string, atLeast int) (found []string) {
	t.Helper()
	for _, m := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		found = append(found, m[1])
	}
	if len(found) < atLeast {
		t.Fatalf("%s matches only %d times, want at least %d: this test no longer finds everything", pattern, len(found), atLeast)
	}
	slices.Sort(found)
	return slices.Compact(found)
}

// operatorCode returns the code of the pages for operators, one command or name in each line.
func operatorCode(t *testing.T) string {
	var code []string
	for _, page := range operatorPages {
		text := readRepoFile(t, page)
		code = slices.Concat(code, findAll(t, "`([^`]+)`", text, 10), findAll(t, `(?m)^ {4,}([^#\s][^#\n]*)`, text, 0))
	}
	return strings.Join(code, "\n")
}

func TestCommandsInOperatorPagesExist(t *testing.T) {
	code := operatorCode(t)
	parser, err := kong.New(new(commands))
	if err != nil {
		t.Fatal(err)
	}
	for _, command := range findAll(t, `(?m)(?:^(?:bin/|sudo )?teleplay|exec backend teleplay|run --rm backend) ([a-z][\w =./~-]*)`, code, 8) {
		if _, err := parser.Parse(protectChannelID(strings.Fields(command))); err != nil {
			t.Errorf("the docs have the command teleplay %s: %v", command, err)
		}
	}
	for _, target := range findAll(t, `(?m)^make ([a-z-]+)`, code, 4) {
		if !strings.Contains(readRepoFile(t, "Makefile"), "\n"+target+":") {
			t.Errorf("the docs have the command make %s, but the Makefile has no such target", target)
		}
	}
}

func TestPathsAndSettingsInOperatorPagesExist(t *testing.T) {
	code := operatorCode(t)
	for _, file := range findAll(t, `\b((?:deploy|node)/[\w./-]*)`, code, 10) {
		if !exists(filepath.Join("../..", file)) {
			t.Errorf("the docs name %s, which does not exist", file)
		}
	}
	compose := readRepoFile(t, "docker-compose.yml") + readRepoFile(t, "deploy/compose.three-nodes.yml")
	dockerfile := readRepoFile(t, "Dockerfile")
	for _, name := range findAll(t, `\b([A-Z]+(?:_[A-Z]+)+)\b`, code, 30) {
		isVariable := strings.Contains(compose, "${"+name) || strings.Contains(dockerfile, "ARG "+name+"=")
		isKey := strings.TrimSuffix(name, "_FILE") == recoveryKeySetting
		if !config.IsSetting(name) && !isVariable && name != "COMPOSE_FILE" && !isKey && !strings.HasPrefix(name, "RAILWAY_") {
			t.Errorf("the docs name %s, which is neither a setting nor a variable of the compose files or the Dockerfile", name)
		}
	}
}

// TestSymptomsAreRealMessages checks that the code has each text that TROUBLESHOOTING.md quotes.
func TestSymptomsAreRealMessages(t *testing.T) {
	var code strings.Builder
	for _, name := range []string{"common", "player", "stats"} {
		code.WriteString(readRepoFile(t, "web/src/lib/texts/"+name+".ts"))
	}
	for _, dir := range []string{"backup", "catalog", "cmd/teleplay", "internal", "node/api", "ring", "telegram"} {
		err := filepath.WalkDir(filepath.Join("../..", dir), func(file string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(file, ".go") || strings.HasSuffix(file, "_test.go") {
				return err
			}
			b, err := os.ReadFile(file)
			for line := range strings.Lines(string(b)) {
				if _, text, ok := strings.Cut(line, `"`); ok { // only text after a quotation mark, so that comments do not count
					code.WriteString(text)
				}
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, message := range findAll(t, `"([^"]+)"`, readRepoFile(t, "docs/TROUBLESHOOTING.md"), 20) {
		if !strings.Contains(code.String(), message) {
			t.Errorf("docs/TROUBLESHOOTING.md quotes %q, but the code has no such message", message)
		}
	}
}
