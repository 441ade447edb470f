package admin

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
)

// TestImportSource checks all ways to pass the URL of the old database to teleplay import. An
// argument is not safe for a URL with a password, because all users of the machine can see it.
func TestImportSource(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("old.url", []byte("postgres://file\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		arg, env, typed, want string
	}{
		{"old.db", "OLD_DATABASE_URL=postgres://env", "", "old.db"},
		{"", "OLD_DATABASE_URL=postgres://env", "", "postgres://env"},
		{"", "OLD_DATABASE_URL_FILE=old.url", "", "postgres://file"},
		{"", "", "postgres://typed\n", "postgres://typed"},
		{"", "", "", ""},
		{"", "OLD_DATABASE_URL_FILE=gone", "postgres://typed\n", ""},
	} {
		p := cli.Program{Env: []string{c.env}, Stdin: strings.NewReader(c.typed), Stderr: io.Discard}
		got, err := (&ImportCommand{URL: c.arg}).oldURL(t.Context(), &p)
		if got != c.want || (err == nil) != (c.want != "") {
			t.Errorf("%+v: oldURL returned %q and the error %v", c, got, err)
		}
	}
	path := filepath.Join(t.TempDir(), "Anna's old films.db")
	for _, address := range []string{
		path, path + " ", "'" + strings.ReplaceAll(path, "'", `'\''`) + "' ", `"` + path + `"`,
		strings.NewReplacer(" ", `\ `, "'", `\'`).Replace(path), "file://" + strings.ReplaceAll(path, " ", "%20"),
	} {
		if got := cli.PastedPath(address); got != path {
			t.Errorf("a terminal pasted the path %s as %s, but the import uses %s", path, address, got)
		}
	}
	odd := "'odd' "
	if err := os.WriteFile(odd, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, address := range []string{odd, `postgres://me:a\b@db/films`} {
		if got := cli.PastedPath(address); got != address {
			t.Errorf("the import uses %s instead of %s", got, address)
		}
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	silent, w := io.Pipe()
	defer w.Close()
	if _, err := new(ImportCommand).oldURL(ctx, &cli.Program{Stdin: silent, Stderr: io.Discard}); !errors.Is(err, context.Canceled) {
		t.Errorf("an import that was cancelled while it waited for input returned the error %v", err)
	}
}
