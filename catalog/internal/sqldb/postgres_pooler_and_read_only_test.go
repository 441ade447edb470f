package sqldb_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// ignoreParameters makes PgBouncer ignore the connection parameters that TelePlay sends, instead of
// refusing the connection.
const ignoreParameters = "\nignore_startup_parameters = jit,statement_timeout,idle_in_transaction_session_timeout,lock_timeout," +
	"default_transaction_isolation,default_transaction_read_only,tcp_keepalives_idle,tcp_keepalives_interval,tcp_keepalives_count,tcp_user_timeout"

// The catalog refuses a connection pooler that does not give each client its own connection, and
// says why. Lead returns this error at once, because waiting would not help.
func TestPostgresPooler(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name, settings string
		works          bool
	}{
		{"default settings", "", false},
		{"a connection for each transaction", "pool_mode = transaction" + ignoreParameters, false},
		{"connections in turn", "pool_mode = transaction\nserver_round_robin = 1\nmin_pool_size = 3" + ignoreParameters, false},
		{"a connection for each client", "pool_mode = session" + ignoreParameters, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			p := catalogtest.Postgres(t, false)
			pooler := check.Must(catalogtest.Server(t).StartPooler(c.settings))(t)
			t.Cleanup(func() { check.OK(t, pooler.Close()) })
			url := pooler.URL(p.Label)
			if strings.Contains(c.settings, "min_pool_size") {
				// the first client makes PgBouncer open its connections
				catalogtest.Exec(t, catalogtest.OpenSQL(t, "pgx", url+"&default_query_exec_mode=simple_protocol"), `SELECT 1`)
				wait.Until(t, "PgBouncer has several connections", func() bool {
					var n int
					check.OK(t, catalogtest.Server(t).Admin.QueryRow(`SELECT count(*) FROM pg_stat_activity WHERE datname = $1`, p.Label).Scan(&n))
					return n == 3
				})
			}
			if c.works {
				check.Must(catalog.Check(t.Context(), url))(t)
				tc := catalogtest.New(t, catalogtest.Database{URL: url})
				tc.NewFile(t, tc.A, "x", 0)
				check.OK(t, tc.Close())
				return
			}
			_, checkErr := catalog.Check(t.Context(), url)
			ctx, cancel := context.WithTimeout(t.Context(), wait.Limit)
			defer cancel()
			_, leadErr := catalog.Lead(ctx, catalog.Options{URL: url})
			_, importErr := catalog.OpenOldLibrary(t.Context(), url)
			// an import needs only one transaction, so it works through a pooler with these settings; here it fails only because
			// the database is not that of an old TelePlay
			if c.settings != "" {
				importErr = checkErr
			}
			for _, err := range []error{checkErr, leadErr, importErr} {
				var e *teleplay.Error
				if !errors.As(err, &e) || !strings.Contains(err.Error(), "PgBouncer") || !strings.Contains(e.Hint, "the database server itself") {
					t.Errorf("the address of a connection pooler got the error %v, want one that names the pooler", err)
				}
			}
			var tables int
			check.OK(t, p.OpenRaw(t).QueryRow(`SELECT count(*) FROM pg_tables WHERE schemaname = 'public'`).Scan(&tables))
			check.Equal(t, tables, 0)
		})
	}
}

// If a connection pooler has only one free connection, Check does not wait for minutes. It fails
// with a hint that names the pooler's setting.
func TestPoolerWithOneConnection(t *testing.T) {
	t.Parallel()
	p := catalogtest.Postgres(t, false)
	pooler := check.Must(catalogtest.Server(t).StartPooler("pool_mode = session\ndefault_pool_size = 1" + ignoreParameters))(t)
	t.Cleanup(func() { check.OK(t, pooler.Close()) })
	ctx, cancel := context.WithTimeout(t.Context(), wait.Limit)
	defer cancel()
	_, err := catalog.Check(ctx, pooler.URL(p.Label))
	var e *teleplay.Error
	if !errors.As(err, &e) || !strings.Contains(e.Hint, "default_pool_size") {
		t.Errorf("Check returned error %v, want one with a hint about default_pool_size", err)
	}
}
