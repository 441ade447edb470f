package pgtest

import (
	"fmt"
	"os"
	"path/filepath"
)

// poolerScript starts PgBouncer in the directory $1. When the script's standard input ends, it
// stops PgBouncer and deletes the directory. It waits for a line in the log, because the
// socket exists a moment before it accepts connections.
const poolerScript = `
cd "$1" || exit
PATH=$PATH:/usr/sbin
pgbouncer pgbouncer.ini >log 2>&1 &
until grep -qs 'process up' log; do
	kill -0 $! || { cat log; exit 1; }
	sleep 0.05
done
echo ready
cat
kill -KILL $!
wait $!
rm -rf "$1"`

// Pooler is a running PgBouncer, which is a connection pooler for PostgreSQL.
type Pooler struct {
	dir string
	*process
}

// StartPooler starts a PgBouncer that forwards connections to the PostgreSQL server, and returns
// when PgBouncer accepts connections. The parameter settings has further lines for the section
// [pgbouncer] of PgBouncer's configuration.
func (s *Server) StartPooler(settings string) (*Pooler, error) {
	dir, err := os.MkdirTemp("", "pgtest")
	if err != nil {
		return nil, err
	}
	config := fmt.Sprintf(`[databases]
* = host=%s user=postgres
[pgbouncer]
unix_socket_dir = %s
listen_port = 5432
auth_type = any
%s
`, s.dir, dir, settings)
	if err := os.WriteFile(filepath.Join(dir, "pgbouncer.ini"), []byte(config), 0o644); err != nil {
		return nil, err
	}
	p, err := startProcess(dir, poolerScript, dir)
	if err != nil {
		return nil, err
	}
	return &Pooler{dir, p}, p.waitFor("ready")
}

// URL returns the URL of a database on the PostgreSQL server, through PgBouncer.
func (p *Pooler) URL(database string) string { return socketURL(p.dir, database) }
