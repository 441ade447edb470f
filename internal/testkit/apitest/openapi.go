package apitest

import (
	"encoding/json"
	"mime"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/teleplay/teleplay/internal/testkit/check"
)

// OpenAPISpec is openapi.json, but no object may have additional fields. Clients must accept
// unknown fields; in these tests an undocumented field is an error.
var OpenAPISpec = sync.OnceValues(func() (*openapi3.T, error) {
	doc, err := openapi3.NewLoader().LoadFromFile(InRepository("node/api/openapi.json"))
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

// checkOpenAPI checks a response against openapi.json. For an undocumented path or method it
// checks only the form of a JSON error.
func checkOpenAPI(t *testing.T, method string, a Response) {
	t.Helper()
	doc, err := OpenAPISpec()
	check.OK(t, err)
	path := a.Request.URL.Path
	kind, _, _ := mime.ParseMediaType(a.Header.Get("Content-Type"))
	op := FindOperation(doc, method, path)
	if op == nil {
		if kind == "application/json" && len(a.Bytes) > 0 && a.StatusCode >= 400 {
			checkSchema(t, doc.Components.Schemas["Error"].Value, a)
		}
		return
	}
	res := op.Responses.Value(strconv.Itoa(a.StatusCode))
	if res == nil {
		t.Fatalf("%s %s: status %d is not in openapi.json: %s", method, path, a.StatusCode, a.Bytes)
	}
	for name, h := range res.Value.Headers {
		if h.Value.Required && a.Header.Get(name) == "" {
			t.Errorf("%s %s, status %d: header %s is missing", method, path, a.StatusCode, name)
		}
	}
	if len(a.Bytes) == 0 {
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

func checkSchema(t *testing.T, s *openapi3.Schema, a Response) {
	t.Helper()
	var v any
	if err := json.Unmarshal(a.Bytes, &v); err != nil {
		t.Fatalf("the response to %s is not JSON: %s", a.Request.URL.Path, a.Bytes)
	}
	if err := s.VisitJSON(v, openapi3.MultiErrors()); err != nil {
		t.Errorf("%s %s, status %d: the response does not match openapi.json: %v", a.Request.Method, a.Request.URL.Path, a.StatusCode, err)
	}
}

// FindOperation returns the operation of openapi.json for a request's method and path, or nil. If
// several paths match, it chooses the one with the fewest parameters: /api/files/recent, not
// /api/files/{id}.
func FindOperation(doc *openapi3.T, method, path string) *openapi3.Operation {
	var best *openapi3.Operation
	literal := -1
	for template, item := range doc.Paths.Map() {
		if n := matchPath(template, path); n > literal && item.GetOperation(method) != nil {
			best, literal = item.GetOperation(method), n
		}
	}
	return best
}

// matchPath returns how many parts of a path equal those of a template such as /api/files/{id},
// where {id} matches any part. It returns -1 if the path does not match the template.
func matchPath(template, path string) int {
	n := 0
	for {
		want, restOfTemplate, wantMore := strings.Cut(template, "/")
		got, restOfPath, gotMore := strings.Cut(path, "/")
		if wantMore != gotMore || (want != got && !strings.HasPrefix(want, "{")) {
			return -1
		}
		if want == got {
			n++
		}
		if !wantMore {
			return n
		}
		template, path = restOfTemplate, restOfPath
	}
}
