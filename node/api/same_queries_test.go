package api_test

import (
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/catalog/pgtest"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// A request for another user's object causes the same database queries as a request for a missing
// object. So the response time does not reveal whether the object exists.
func TestForeignObjectsNeedSameQueries(t *testing.T) {
	needs.Program(t, "PostgreSQL")
	server, err := pgtest.Start()
	check.OK(t, err)
	t.Cleanup(func() { _ = server.Close() })
	srv := newTestServerWithDB(t, server.URL("postgres")+"&log_statement=all", func(o *apitest.Options) { o.Limits.Off = true })
	log, err := os.Open(filepath.Join(filepath.Dir(server.Socket()), "log"))
	check.OK(t, err)
	defer log.Close()
	doc, err := apitest.OpenAPISpec()
	check.OK(t, err)
	token, compared := srv.Login(srv.Bob).AccessToken, 0
	for path, item := range doc.Paths.Map() {
		for method, op := range item.Operations() {
			for _, p := range idSlots(srv, srv.Bob, method, path, op) {
				if p.kind == "" {
					continue
				}
				id := srv.NewObject(srv.Ada, p.kind)
				queries := func(id int32) []string {
					_, err := io.ReadAll(log)
					check.OK(t, err)
					responseText(srv, p, id, token)
					b, err := io.ReadAll(log)
					check.OK(t, err)
					return parseQueries(string(b))
				}
				queries(unknownID) // this request fills the catalog's cache, so that the cache causes no difference between the next requests
				diff := "none yet"
				for try := 0; try < 3 && diff != ""; try++ { // try again, because the database's log may also contain background queries of the API
					existing := queries(id)
					diff = cmp.Diff(existing, queries(unknownID))
					compared += len(existing)
				}
				if diff != "" {
					t.Errorf("%s %s, %s: the queries for another user's object (-) and for a missing one (+) differ:\n%s", method, path, p.name, diff)
				}
			}
		}
	}
	if compared == 0 {
		t.Error("the test found no queries in the log of the database, want the queries of its requests")
	}
}

var logStatement = regexp.MustCompile(`(?m)^\S+ \S+ \S+ \[\d+\] LOG:  (?:execute [^:]*|statement): (.*(?:\n\t.*)*)`)

// parseQueries returns the queries in a log of PostgreSQL. It leaves out queries for the user, the
// login session and the allowed people, whose results are cached for a while, and statements for
// transactions and connections.
func parseQueries(log string) (list []string) {
	for _, m := range logStatement.FindAllStringSubmatch(log, -1) {
		if q := m[1]; strings.Contains(q, " ") && q != "-- ping" && !strings.Contains(q, "FROM sessions") && !strings.Contains(q,
			"revoked_at >=") && !strings.Contains(q, "FROM users") && !strings.Contains(q, "FROM join_requests") {
			list = append(list, q)
		}
	}
	return list
}
