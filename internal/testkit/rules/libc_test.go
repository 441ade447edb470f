package rules_test

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/check"
)

// SQLite's code is generated for exactly one version of libc, as its documentation says. Another module can raise that version unnoticed.
func TestLibcHasTheVersionThatSQLiteNames(t *testing.T) {
	inRoot(t)
	describe := func(module, format string) string {
		return strings.TrimSpace(string(check.Must(exec.Command("go", "list", "-m", "-f", format, module).Output())(t)))
	}
	used := describe("modernc.org/libc", "{{.Path}} {{.Version}}")
	if named := check.Must(os.ReadFile(describe("modernc.org/sqlite", "{{.GoMod}}")))(t); !strings.Contains(string(named), used+"\n") {
		t.Errorf("modernc.org/sqlite does not name %s: hold back the module that needs it, which \"go mod graph\" shows", used)
	}
}
