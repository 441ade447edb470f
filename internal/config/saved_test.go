package config

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestWhenTheSetupOpens(t *testing.T) {
	for _, c := range []struct {
		env  string
		file string // a file that exists, in the working directory
		want bool
	}{
		{"", "", true},
		{"TELEGRAM_BOT_TOKEN= JWT_SECRET= PORT=9000 AUTH_USERS=1", "", true},
		{"DATABASE_URL=postgres://db/films", "", true},
		{"", "data/lock", true},
		{"TELEGRAM_API_ID=1", "", false},
		{"JWT_SECRET_FILE=/missing", "", false},
		{"AUTH_USERS=me", "", false},
		{"CLUSTER_SECRET=" + testClusterSecret, "", false},
		{"", "data/teleplay.db", false},
		{"", "data/lease", false},
		{"DATABASE_URL=sqlite:///films.db", "films.db", false},
	} {
		t.Chdir(t.TempDir())
		if c.file != "" {
			writeTestFile(t, c.file, "")
		}
		if s, _, problems := Read(strings.Fields(c.env), "."); s.NeedsSetup(problems) != c.want {
			t.Errorf("with %+v the set-up opens: %v; problems %q", c, !c.want, problems)
		}
	}
}

func TestSavedSettings(t *testing.T) {
	t.Chdir(t.TempDir())
	const path, proxy = "films/settings.env", `socks5://me:pa$SITE%5C@proxy.test:1080`
	writeTestFile(t, path, "\ufeff# my note\r\nSITE=saved\r\nNODE_NAME=saved\r\nexport TRASH_DAYS=1\r\nLINK_DAYS=1\r\nJWT_SECRET=short")
	if err := Save(path, map[string]string{"TRASH_DAYS": "2", "LINK_DAYS": "", "TELEGRAM_PROXY": proxy, "LOG_LEVEL": "warn"}); err != nil {
		t.Fatal(err)
	}
	writeTestFile(t, ".env", "DATA_DIR=films\nSITE=file\nLOG_LEVEL=\nJWT_SECRET_FILE=secret")
	writeTestFile(t, "secret", testSecret)
	s, _, problems := Read([]string{"NODE_NAME=environment"}, ".")
	for name, want := range map[string]string{"NODE_NAME": "environment", "SITE": "file", "JWT_SECRET": testSecret,
		"TRASH_DAYS": "2", "LINK_DAYS": "", "TELEGRAM_PROXY": proxy, "LOG_LEVEL": "warn"} {
		if s.Vars[name] != want {
			t.Errorf("%s is %q, want %q; problems %q", name, s.Vars[name], want, problems)
		}
	}
	if b, _ := os.ReadFile(path); !strings.HasPrefix(string(b), "# my note\n") {
		t.Errorf("the operator's comment is gone:\n%s", b)
	}
}

func writeTestFile(t *testing.T, path, text string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}
