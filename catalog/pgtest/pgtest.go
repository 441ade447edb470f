// Package pgtest starts a real PostgreSQL server for tests. It uses a PostgreSQL version that is
// installed on this machine. The server stores its files in a temporary directory and accepts
// connections through a socket there. The server ends with the process that started it, even if
// that process is killed.
package pgtest

import (
	"errors"
	"io"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// serverScript runs a PostgreSQL server for tests in the directory $2. $1 is the directory of
// PostgreSQL's programs. The script runs as the user of the server, and reads the commands "crash"
// and "begin" from its standard input. When the input ends, which also happens if the test process
// is killed, the script stops the server and deletes the directory.
//
// The setting fsync is off: if only the PostgreSQL server crashes, no data is lost, because the
// operating system still has the data. If the PostgreSQL server supports ICU, it sorts names as a
// dictionary does, unlike SQLite. So the tests show whether the catalog depends on the sort order
// of the database.
const serverScript = `
cd "$2" || exit
begin() {
	"$1/postgres" -D data >>log 2>&1 &
	until "$1/pg_isready" -q -h "$2"; do
		kill -0 $! || { tail -n 5 log; exit 1; }
		sleep 0.05
	done
	echo ready
}
crash() { kill -QUIT $!; wait $!; }
trap 'rm -rf "$2"' EXIT
icu=
case $("$1/initdb" --help) in *--icu-locale*) icu="--locale-provider=icu --icu-locale=en" ;; esac
options="-U postgres -A trust -E UTF8 --locale=C $icu --wal-segsize=1 --no-sync"
# A copy of an earlier result of initdb is several times faster than initdb.
saved=${TMPDIR:-/tmp}/pgtest-initdb-$({ id -u; "$1/initdb" --version; echo "$options"; } | cksum | tr -dc 0-9)
if ! { [ -O "$saved" ] && [ -e "$saved/complete" ] && cp -a "$saved" data; }; then
	rm -rf data
	"$1/initdb" -D data $options >log 2>&1 || { tail -n 5 log; exit 1; }
	mkdir "$saved" 2>/dev/null && cp -a data/. "$saved" && touch "$saved/complete"
fi
cat >>data/postgresql.conf <<END
listen_addresses = ''
unix_socket_directories = '$2'
max_connections = 300
min_wal_size = 2MB
fsync = off
full_page_writes = off
END
begin "$1" "$2"
while read order; do
	case $order in
	crash) crash; echo gone ;;
	begin) begin "$1" "$2" ;;
	esac
done
crash`

type Server struct {
	dir string
	*process
}

// Start starts a PostgreSQL server for tests, and returns when the server accepts connections.
func Start() (*Server, error) { return StartIn("") }

// StartIn does what Start does, but the PostgreSQL server stores its files in a new directory below
// dir. "" = the default directory for temporary files.
func StartIn(dir string) (*Server, error) {
	if os.Getenv(needs.OnlyGo) != "" {
		return nil, errors.New(`"make test" runs without PostgreSQL: mark this test with needs.Program`)
	}
	bin, err := findPrograms()
	if err != nil {
		return nil, err
	}
	if dir, err = os.MkdirTemp(dir, "pgtest"); err != nil {
		return nil, err
	}
	p, err := startProcess(dir, serverScript, bin, dir)
	if err != nil {
		return nil, err
	}
	return &Server{dir, p}, p.waitFor("ready")
}

// findPrograms returns the directory with PostgreSQL's programs. It takes the newest version in
// Debian's directories, or the one in the PATH if Debian's directories have none.
func findPrograms() (string, error) {
	found, _ := filepath.Glob("/usr/lib/postgresql/*/bin/initdb")
	version := func(p string) int { n, _ := strconv.Atoi(strings.Split(p, "/")[4]); return n }
	slices.SortFunc(found, func(a, b string) int { return version(b) - version(a) })
	if p, err := exec.LookPath("initdb"); err == nil {
		found = append(found, p)
	}
	if len(found) == 0 {
		return "", errors.New("PostgreSQL is not installed: run make deps")
	}
	return filepath.Dir(found[0]), nil
}

// URL returns the URL of a database on the PostgreSQL server. The database "postgres" always
// exists.
func (s *Server) URL(database string) string { return socketURL(s.dir, database) }

// socketURL returns the URL of a PostgreSQL database whose server has its socket in the directory
// dir.
func socketURL(dir, database string) string {
	return "postgres://postgres@/" + database + "?host=" + url.QueryEscape(dir)
}

// Socket returns the path of the socket on which the PostgreSQL server accepts connections.
func (s *Server) Socket() string { return filepath.Join(s.dir, ".s.PGSQL.5432") }

// Crash ends the PostgreSQL server like "pg_ctl stop -m immediate", without a clean shutdown, and
// returns when the server has ended. It also works if the server has already ended.
func (s *Server) Crash() error { return s.command("crash", "gone") }

func (s *Server) StartAgain() error { return s.command("begin", "ready") }

// Restart crashes the PostgreSQL server and starts it again.
func (s *Server) Restart() error { return errors.Join(s.Crash(), s.StartAgain()) }

func (s *Server) command(word, then string) error {
	if _, err := io.WriteString(s.stdin, word+"\n"); err != nil {
		return err
	}
	return s.waitFor(then)
}
