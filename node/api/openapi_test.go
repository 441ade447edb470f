package api_test

import (
	"encoding/json"
	"mime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/google/go-cmp/cmp"
	"github.com/teleplay/teleplay/node/api"
)

// openAPISpec is openapi.json, but no object may have additional fields. Clients must accept
// unknown fields; in these tests an undocumented field is an error.
var openAPISpec = sync.OnceValues(func() (*openapi3.T, error) {
	doc, err := openapi3.NewLoader().LoadFromFile(inRepository("node/api/openapi.json"))
	if err != nil {
		return nil, err
	}
	no := false
	for _, s := range doc.Components.Schemas {
		if len(s.Value.Properties) > 0 {
			s.Value.AdditionalProperties = openapi3.AdditionalProperties{Has: &no}
		}
	}
	return doc, nil
})

// eventSchemas maps the names of server-sent events to the names of their schemas in openapi.json.
var eventSchemas = map[string]string{"file": "FileEvent", "folder": "FolderEvent", "progress": "Progress", "session": "SessionEvent", "list": "ListEvent"}

// checkEvent checks the data of a server-sent event against openapi.json.
func checkEvent(t *testing.T, e event) {
	t.Helper()
	doc, err := openAPISpec()
	must(t, err)
	var v any
	switch name, known := eventSchemas[e.name], e.name != ""; {
	case !known: // an event without a name has only an ID and no data
	case e.name == "resync", e.name == "beat":
		if e.data != "{}" {
			t.Errorf("event %s has the data %s, want {}", e.name, e.data)
		}
	case name == "":
		t.Errorf("event %q is not in openapi.json", e.name)
	case json.Unmarshal([]byte(e.data), &v) != nil:
		t.Errorf("the data of event %s is not JSON: %s", e.name, e.data)
	default:
		if err := doc.Components.Schemas[name].Value.VisitJSON(v, openapi3.MultiErrors()); err != nil {
			t.Errorf("event %s does not match its schema: %v", e.name, err)
		}
	}
}

func TestOpenAPIListsAllRoutes(t *testing.T) {
	doc, err := openAPISpec()
	must(t, err)
	must(t, doc.Validate(t.Context()))
	var listed, ids []string
	for path, item := range doc.Paths.Map() {
		for method, op := range item.Operations() {
			listed = append(listed, method+" "+path)
			ids = append(ids, op.OperationID)
		}
	}
	served := api.Routes()
	slices.Sort(listed)
	slices.Sort(served)
	if diff := cmp.Diff(served, listed); diff != "" {
		t.Errorf("the routes of the server (-) and of openapi.json (+) differ, change openapi.json:\n%s", diff)
	}
	slices.Sort(ids)
	if n := len(slices.Compact(ids)); n != len(listed) {
		t.Errorf("openapi.json has only %d different operation IDs for %d operations", n, len(listed))
	}
}

func TestOpenAPIIsServed(t *testing.T) {
	srv := newTestServer(t)
	a := srv.wantStatus(200, call{method: "GET", path: "/openapi.json"})
	if v := decode[map[string]any](t, a)["openapi"]; v != "3.1.0" {
		t.Errorf("openapi.json has version %v, want 3.1.0", v)
	}
}

// checkOpenAPI checks a response against openapi.json. For an undocumented path or method it
// checks only the form of a JSON error.
func checkOpenAPI(t *testing.T, method string, a response) {
	t.Helper()
	doc, err := openAPISpec()
	must(t, err)
	path := a.Request.URL.Path
	kind, _, _ := mime.ParseMediaType(a.Header.Get("Content-Type"))
	op := findOperation(doc, method, path)
	if op == nil {
		if kind == "application/json" && len(a.body) > 0 && a.StatusCode >= 400 {
			checkSchema(t, doc.Components.Schemas["Error"].Value, a)
		}
		return
	}
	res := op.Responses.Value(strconv.Itoa(a.StatusCode))
	if res == nil {
		t.Fatalf("%s %s: status %d is not in openapi.json: %s", method, path, a.StatusCode, a.body)
	}
	for name, h := range res.Value.Headers {
		if h.Value.Required && a.Header.Get(name) == "" {
			t.Errorf("%s %s, status %d: header %s is missing", method, path, a.StatusCode, name)
		}
	}
	if len(a.body) == 0 {
		return
	}
	content := res.Value.Content.Get(kind)
	if content == nil {
		t.Fatalf("%s %s, status %d: Content-Type %q is not in openapi.json", method, path, a.StatusCode, kind)
	}
	if kind == "application/json" && content.Schema != nil {
		checkSchema(t, content.Schema.Value, a)
	}
}

func checkSchema(t *testing.T, s *openapi3.Schema, a response) {
	t.Helper()
	var v any
	if err := json.Unmarshal(a.body, &v); err != nil {
		t.Fatalf("the response to %s is not JSON: %s", a.Request.URL.Path, a.body)
	}
	if err := s.VisitJSON(v, openapi3.MultiErrors()); err != nil {
		t.Errorf("%s %s, status %d: the response does not match openapi.json: %v", a.Request.Method, a.Request.URL.Path, a.StatusCode, err)
	}
}

// findOperation returns the operation of openapi.json for a request's method and path, or nil. If
// several paths match, it chooses the one with the fewest parameters: /api/files/recent, not
// /api/files/{id}.
func findOperation(doc *openapi3.T, method, path string) *openapi3.Operation {
	var best *openapi3.Operation
	literal := -1
	for template, item := range doc.Paths.Map() {
		op := item.GetOperation(method)
		if n := matchPath(template, path); op != nil && n > literal {
			best, literal = op, n
		}
	}
	return best
}

// matchPath returns how many parts of a path equal those of a template such as /api/files/{id},
// where {id} matches any part. It returns -1 if the path does not match the template.
func matchPath(template, path string) int {
	want, got := strings.Split(template, "/"), strings.Split(path, "/")
	if len(want) != len(got) {
		return -1
	}
	n := 0
	for i := range want {
		switch {
		case want[i] == got[i]:
			n++
		case !strings.HasPrefix(want[i], "{"):
			return -1
		}
	}
	return n
}
