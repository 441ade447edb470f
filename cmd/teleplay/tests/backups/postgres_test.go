package backups_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/catalog/pgtest"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// startPostgres returns a server, and the URL of a database that was created as docs/MOVING.md says.
func startPostgres(t *testing.T) (*pgtest.Server, string) {
	needs.Program(t, "PostgreSQL")
	t.Parallel()
	server := check.Must(pgtest.Start())(t)
	t.Cleanup(func() { server.Close() })
	manual := check.Must(os.ReadFile("../../../../docs/MOVING.md"))(t)
	statements := regexp.MustCompile(`(?m)^    CREATE .*$`).FindAllString(string(manual), -1)
	proctest.Shell(t, fmt.Sprintf("psql -v ON_ERROR_STOP=1 '%s' <<END\n%s\nEND", server.URL("postgres"), strings.Join(statements, "\n")))
	return server, strings.Replace(server.URL("teleplay"), "postgres@", "teleplay:secret@", 1)
}

func TestMovingToAnotherMachineWithPostgreSQL(t *testing.T) {
	_, database := startPostgres(t)
	f := proctest.NewBackupFixture(t, 1, "")
	f.SendAndWait(6)
	f.Organize(1)
	f.BackUp()
	saved, old := f.Contents(), append(f.Machine(), fmt.Sprint("CLUSTER_BIND=127.0.0.2:", freeport.For(t)))
	f.Node.Stop()

	oldPort := f.Port
	f.Database, f.Port = database, freeport.For(t)
	f.RestoreOnNewMachine()
	f.Must(config.Save(filepath.Join(f.Data, config.SavedFile), map[string]string{"CLUSTER_BIND": fmt.Sprint("127.0.0.1:", freeport.For(t))}))
	f.Serve()
	f.CheckHas(saved)
	line := strings.TrimSpace(f.Run(0, "", "cluster", "invite"))
	proctest.WantText(t, proctest.StartProcess(t, old, "cluster", "join", line).Finish(0, ""), "has joined")
	proctest.WaitNode(t, proctest.StartProcess(t, old, "serve"), oldPort)
	f.SendAndWait(1)
}

func TestACopyOfAPostgreSQLDatabaseCatchesUp(t *testing.T) {
	server, database := startPostgres(t)
	f := proctest.NewBackupFixture(t, 1, database)
	f.SendAndWait(6)
	f.Organize(1)
	f.BackUp()
	f.Node.Stop()
	copyTo := func(name string) string {
		data := t.TempDir()
		proctest.Shell(t, fmt.Sprintf(`tar -C '%s' --exclude=./converted -cf - . | tar -C '%s' -xf - && psql '%s' -c 'CREATE DATABASE %s' &&
			pg_dump '%s' | psql -v ON_ERROR_STOP=1 --single-transaction '%s'`,
			f.Data, data, server.URL("postgres"), name, server.URL("teleplay"), server.URL(name)))
		return data
	}
	moved, outdated, saved := copyTo("moved"), copyTo("outdated"), f.Contents()

	f.Data, f.Database = moved, server.URL("moved")
	f.Serve()
	f.CheckHas(saved)
	f.Call(f.People[0], "DELETE", "/api/links/"+f.Rows(`SELECT id FROM links`)[0], nil, nil) // with the login from before the move
	f.SendAndWait(1)
	f.Node.Stop()
	check.Equal(t, strings.Contains(f.Node.Log(), "another database"), false)

	f.Data, f.Database = outdated, server.URL("outdated")
	f.Node = proctest.StartProcess(t, f.Machine(), "serve")
	wait.Until(t, "the node runs again, and raises the alarm", func() bool {
		_, after, _ := strings.Cut(f.Node.Log(), "so this node catches up")
		return strings.Contains(after, "is from the other database")
	})
	check.Equal(t, f.Rows(`SELECT count(*) || ' files' FROM files UNION ALL SELECT count(*) || ' links' FROM links`), []string{"7 files", "0 links"})
}
