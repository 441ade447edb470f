package api_test

import (
	"bufio"
	"cmp"
	"encoding/json"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// casesPerRun is the approximate number of test cases in one run of schemathesis.
const casesPerRun = 3000

// The program schemathesis generates valid and invalid requests from openapi.json. No response may
// have status 500, take longer than 20 s or differ from openapi.json. Each operation must also
// return each of its success statuses in at least one run. TELEPLAY_CASES is the minimum number of test
// cases. TELEPLAY_SEED repeats a failed run.
func TestSchemathesis(t *testing.T) {
	needs.NoRaceDetector(t)
	needs.Program(t, "Python")
	cases, _ := strconv.Atoi(os.Getenv("TELEPLAY_CASES"))
	cases = cmp.Or(cases, casesPerRun)
	seed, _ := strconv.Atoi(os.Getenv("TELEPLAY_SEED"))
	seen := map[string]bool{}
	seed = max(1, seed)
	for spareRuns := 2; cases > 0 || (spareRuns > 0 && len(unseenSuccesses(t, seen)) > 0); seed++ {
		if cases <= 0 { // some successes need several generated values to fit at once
			spareRuns--
		}
		t.Run(fmt.Sprintf("TELEPLAY_SEED=%d", seed), func(t *testing.T) {
			n := runSchemathesis(t, seed, seen)
			if n < casesPerRun/2 {
				t.Fatalf("schemathesis ran only %d test cases, want at least half of casesPerRun", n)
			}
			t.Logf("schemathesis ran %d test cases", n)
			cases -= n
		})
		if t.Failed() {
			return
		}
	}
	for _, success := range unseenSuccesses(t, seen) {
		t.Errorf("%s, add the values that it needs to newHints", success)
	}
}

func unseenSuccesses(t *testing.T, seen map[string]bool) (unseen []string) {
	doc, err := apitest.OpenAPISpec()
	check.OK(t, err)
	for path, item := range doc.Paths.Map() {
		for method, op := range item.Operations() {
			for status := range op.Responses.Map() {
				if strings.HasPrefix(status, "2") && !seen[op.OperationID+" "+status] && !slices.Contains(skippedPaths, path) {
					unseen = append(unseen, fmt.Sprintf("%s %s never returned status %s", method, path, status))
				}
			}
		}
	}
	return unseen
}

// skippedPaths are the paths that schemathesis does not test: an event stream has no end, and the
// other path could end the login session that the test itself uses.
var skippedPaths = []string{"/api/events", "/api/admin/users/{id}/logout"}

// schemathesisConf is the configuration of schemathesis. Operations that end or change login sessions use
// sessions of their own.
const schemathesisConf = `
seed = %d
generation = { database = "none", max-examples = 13 }
request-timeout = 20
continue-on-failure = true
headers = { Authorization = "Bearer %s" }

[phases]
examples.enabled = false
stateful.enabled = false

[checks]
enabled = false
not_a_server_error.enabled = true
status_code_conformance.enabled = true
content_type_conformance.enabled = true
response_headers_conformance.enabled = true
response_schema_conformance.enabled = true

[[operations]]
include-path = "/api/auth/logout"
headers = { Authorization = "Bearer %s" }

[[operations]]
include-path = "/api/auth/logout-all"
headers = { Authorization = "Bearer %s" }

[[operations]]
include-path = "/api/auth/profile"
headers = { Authorization = "Bearer %s" }

[[operations]]
include-path = "/api/auth/pass"
headers = { Origin = "%s", Cookie = "tpr=%s" }

[[operations]]
include-path = ["%s"]
enabled = false
`

// schemathesisHooks lets schemathesis send the bodies of uploads. It also makes Python collect garbage less often, which is faster.
const schemathesisHooks = `
import gc, schemathesis
schemathesis.serializer.alias('application/offset+octet-stream', 'application/octet-stream')
gc.set_threshold(200_000, 50, 50)
`

// runSchemathesis runs schemathesis once and returns the number of test cases.
func runSchemathesis(t *testing.T, seed int, seen map[string]bool) (cases int) {
	srv := newTestServer(t, func(o *apitest.Options) {
		o.Limits.Off, o.AdminUsers, o.BotToken = true, []int64{700000001}, []byte(botToken)
	})
	eve, err := srv.DB.SaveUser(t.Context(), teleplay.Person{ID: 700000003, FirstName: "Eve"})
	check.OK(t, err)
	finn, err := srv.DB.SaveUser(t.Context(), teleplay.Person{ID: 700000004, FirstName: "Finn"})
	check.OK(t, err)
	dir := t.TempDir()
	write := func(name string, b []byte) { check.OK(t, os.WriteFile(filepath.Join(dir, name), b, 0o600)) }
	write("schemathesis.toml",
		fmt.Appendf(nil, schemathesisConf, seed, srv.Login(srv.Ada).AccessToken, srv.Login(srv.Bob).AccessToken, srv.Login(eve).AccessToken,
			srv.Login(finn).AccessToken, "http://"+srv.Addr, srv.Login(srv.Ada).RefreshToken, strings.Join(skippedPaths, `", "`)))
	write("hooks.py", []byte(schemathesisHooks))
	write("openapi.json", specWithHints(srv))

	tool, err := filepath.Abs("../../.venv/schemathesis/bin/schemathesis")
	check.OK(t, err)
	c := exec.CommandContext(t.Context(), tool, "run", "openapi.json", "--url",
		"http://"+srv.Addr, "--no-color", "--report", "ndjson", "--report-ndjson-path", "said")
	c.Dir, c.Env = dir, append(os.Environ(), "SCHEMATHESIS_HOOKS=hooks.py")
	out, err := c.CombinedOutput()
	if err != nil {
		t.Errorf("%v (\"make deps\" installs it):\n%s", err, out)
	}
	return readReport(t, filepath.Join(dir, "said"), seen)
}

// readReport returns the number of test cases in a report of schemathesis. It adds each operation with
// each status that it has returned to seen.
func readReport(t *testing.T, report string, seen map[string]bool) (cases int) {
	f, err := os.Open(report)
	check.OK(t, err)
	defer f.Close()
	doc, err := apitest.OpenAPISpec()
	check.OK(t, err)
	lines := bufio.NewScanner(f)
	lines.Buffer(nil, 256<<20)
	for lines.Scan() {
		var e struct {
			ScenarioFinished struct {
				Recorder struct {
					Interactions map[string]struct {
						Request  struct{ Method, URI string }
						Response struct {
							Status int `json:"status_code"`
						}
					}
				}
			}
		}
		check.OK(t, json.Unmarshal(lines.Bytes(), &e))
		for _, i := range e.ScenarioFinished.Recorder.Interactions {
			cases++
			u, err := url.Parse(i.Request.URI)
			if err != nil {
				continue // some generated requests have an invalid URL on purpose
			}
			if op := apitest.FindOperation(doc, i.Request.Method, u.Path); op != nil {
				seen[op.OperationID+" "+strconv.Itoa(i.Response.Status)] = true
			}
		}
	}
	check.OK(t, lines.Err())
	return cases
}
