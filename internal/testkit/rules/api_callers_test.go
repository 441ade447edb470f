package rules_test

import (
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// Each route has a screen in the web app, or its description in openapi.json says who calls it.
func TestEachRouteHasACaller(t *testing.T) {
	inRoot(t)
	read := func(path string) string {
		b, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		return string(b)
	}
	var app strings.Builder
	err := filepath.WalkDir("web/src", func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() && !strings.Contains(path, ".test.") && !strings.Contains(path, ".gen.") && !strings.Contains(path, "testing") {
			app.WriteString(read(path))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	var description struct {
		Paths map[string]map[string]json.RawMessage
	}
	if err := json.Unmarshal([]byte(read("node/api/openapi.json")), &description); err != nil || len(description.Paths) == 0 {
		t.Fatalf("the description of the API has no routes: %v", err)
	}
	namesCaller := func(operation json.RawMessage) bool { return strings.Contains(string(operation), "Called by ") }
	for path, methods := range description.Paths {
		delete(methods, "parameters")
		for method, operation := range methods {
			route := strings.ToUpper(method) + " " + path
			described := namesCaller(operation) || (method == "head" && namesCaller(methods["get"]))
			if !described && !strings.Contains(app.String(), "'"+route+"'") {
				t.Errorf(`the web app does not call %s: add "Called by ..." to its description in node/api/openapi.json`, route)
			}
		}
	}
}
