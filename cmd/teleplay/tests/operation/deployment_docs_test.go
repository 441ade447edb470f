package operation_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/alecthomas/kong"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/admin"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/commands"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/recovery"
	"github.com/teleplay/teleplay/internal/config"
)

// The tests in this file check that the pages for operators name only things that exist.

var operatorPages = []string{
	"docs/INSTALL.md", "docs/HTTPS.md", "docs/UPGRADE.md", "docs/OPERATE.md", "docs/BACKUPS.md", "docs/MOVING.md", "docs/HOUSES.md",
	"docs/TROUBLESHOOTING.md", "docs/SECURITY.md",
}

// operatorCode returns the code of the pages for operators, one command or name in each line.
func operatorCode(t *testing.T) string {
	var code []string
	for _, page := range operatorPages {
		text := proctest.ReadRepoFile(t, page)
		code = slices.Concat(code, proctest.FindAll(t, "`([^`]+)`", text, 10), proctest.FindAll(t, `(?m)^ {4,}([^#\s][^#\n]*)`, text, 0))
	}
	return strings.Join(code, "\n")
}

func TestCommandsInOperatorPagesExist(t *testing.T) {
	code := operatorCode(t)
	parser, err := kong.New(new(commands.Grammar))
	if err != nil {
		t.Fatal(err)
	}
	for _, command := range proctest.FindAll(t, `(?m)(?:^(?:bin/|sudo )?teleplay|exec backend teleplay|run --rm backend) ([a-z][\w =./~-]*)`, code, 8) {
		if _, err := parser.Parse(admin.ProtectChannelID(strings.Fields(command))); err != nil {
			t.Errorf("the docs have the command teleplay %s: %v", command, err)
		}
	}
	for _, target := range proctest.FindAll(t, `(?m)^make ([a-z-]+)`, code, 4) {
		if !strings.Contains(proctest.ReadRepoFile(t, "Makefile"), "\n"+target+":") {
			t.Errorf("the docs have the command make %s, but the Makefile has no such target", target)
		}
	}
}

func TestPathsAndSettingsInOperatorPagesExist(t *testing.T) {
	code := operatorCode(t)
	for _, file := range proctest.FindAll(t, `\b((?:deploy|node)/[\w./-]*)`, code, 10) {
		if !exists(filepath.Join(proctest.Root, file)) {
			t.Errorf("the docs name %s, which does not exist", file)
		}
	}
	compose := proctest.ReadRepoFile(t, "docker-compose.yml") + proctest.ReadRepoFile(t, "deploy/compose.three-nodes.yml")
	dockerfile := proctest.ReadRepoFile(t, "Dockerfile")
	for _, name := range proctest.FindAll(t, `\b([A-Z]+(?:_[A-Z]+)+)\b`, code, 30) {
		isVariable := strings.Contains(compose, "${"+name) || strings.Contains(dockerfile, "ARG "+name+"=")
		isKey := strings.TrimSuffix(name, "_FILE") == recovery.KeySetting
		isOfAnotherProgram := name == "COMPOSE_FILE" || name == "ON_ERROR_STOP" || strings.HasPrefix(name, "RAILWAY_")
		if !config.IsSetting(name) && !isVariable && !isKey && !isOfAnotherProgram {
			t.Errorf("the docs name %s, which is neither a setting nor a variable of the compose files or the Dockerfile", name)
		}
	}
}

// TestSymptomsAreRealMessages checks that the code has each text that TROUBLESHOOTING.md quotes.
func TestSymptomsAreRealMessages(t *testing.T) {
	var code strings.Builder
	for _, name := range []string{"common", "player", "stats"} {
		code.WriteString(proctest.ReadRepoFile(t, "web/src/lib/texts/"+name+".ts"))
	}
	for _, dir := range []string{"bot", "catalog", "cmd/teleplay", "internal", "node/api", "ring"} {
		err := filepath.WalkDir(filepath.Join(proctest.Root, dir), func(file string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(file, ".go") || strings.HasSuffix(file, "_test.go") || strings.HasSuffix(filepath.Dir(file), "test") {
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
	for _, message := range proctest.FindAll(t, `"([^"]+)"`, proctest.ReadRepoFile(t, "docs/TROUBLESHOOTING.md"), 20) {
		if !strings.Contains(code.String(), message) {
			t.Errorf("docs/TROUBLESHOOTING.md quotes %q, but the code has no such message", message)
		}
	}
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
