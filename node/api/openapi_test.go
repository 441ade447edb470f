package api_test

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/node/api"
)

// eventSchemas maps the names of server-sent events to the names of their schemas in openapi.json.
var eventSchemas = map[string]string{"file": "FileEvent", "folder": "FolderEvent", "progress": "Progress", "session": "SessionEvent", "list": "ListEvent"}

// checkEvent checks the data of a server-sent event against openapi.json.
func checkEvent(t *testing.T, e event) {
	t.Helper()
	doc, err := apitest.OpenAPISpec()
	check.OK(t, err)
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
	doc, err := apitest.OpenAPISpec()
	check.OK(t, err)
	check.OK(t, doc.Validate(t.Context()))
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
	a := srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/openapi.json"})
	if v := apitest.Decode[map[string]any](t, a)["openapi"]; v != "3.1.0" {
		t.Errorf("openapi.json has version %v, want 3.1.0", v)
	}
}
