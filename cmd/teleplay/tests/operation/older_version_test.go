package operation_test

import (
	"database/sql"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestOlderProgramRefusesNewerLibrary opens a library that a newer version has written. The program
// must end with an error that says so, and leave the library as it is.
func TestOlderProgramRefusesNewerLibrary(t *testing.T) {
	file := filepath.Join(t.TempDir(), "teleplay.db")
	db, err := catalog.Open(t.Context(), catalog.Options{URL: "sqlite:///" + file})
	if err != nil {
		t.Fatal(err)
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	raw, err := sql.Open("sqlite", file)
	if err != nil {
		t.Fatal(err)
	}
	defer raw.Close()
	if _, err := raw.Exec(`INSERT INTO goose_db_version (version_id, is_applied) VALUES (99, true)`); err != nil {
		t.Fatal(err)
	}
	// The bots connect before the node opens the library.
	tg := check.Must(fake.New(fake.Options{Listen: "127.0.0.1:0", Control: "127.0.0.1:0"}))(t)
	defer cli.Background(t.Context(), tg.Run)()
	wait.For(t, "the fake Telegram", tg.Ready())
	key := filepath.Join(t.TempDir(), "telegram.pem")
	check.OK(t, os.WriteFile(key, tg.PublicKeyPEM(), 0o600))

	env := validSettings()
	env["TELEGRAM_DC_ADDR"], env["TELEGRAM_PUBLIC_KEY_FILE"], env["PRIVATE_BIND"], env["FFMPEG_PATH"] = "2="+tg.Addr(2), key, "127.0.0.1:0", "off"
	env["DATABASE_URL"], env["DATA_DIR"], env["SERVER_HOST"], env["SERVER_PORT"] = "sqlite:///"+file, t.TempDir(), "127.0.0.1", fmt.Sprint(freeport.For(t))
	status, _, log := proctest.RunCommand(t, envList(env), "serve")
	lines := strings.Split(strings.TrimSpace(log), "\n")
	last := lines[len(lines)-1]
	if status != 1 || !strings.Contains(last, file) || !strings.Contains(last, "a newer teleplay wrote it") || !strings.Contains(last, "start that version") {
		t.Errorf("the older program must end with exit code 1 and say why, but has the exit code %d and the log %s", status, log)
	}
	var version int
	if err := raw.QueryRow(`SELECT max(version_id) FROM goose_db_version`).Scan(&version); err != nil || version != 99 {
		t.Errorf("the older program changed the schema version of the library to %d, error %v", version, err)
	}
}
