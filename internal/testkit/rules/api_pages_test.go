package rules_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// pageParameters has the routes whose answers grow with the library, each with the parameter that limits them; "" = it has none.
var pageParameters = map[string]string{
	"albums":         "",
	"folders":        "limit",
	"folders/tree":   "",
	"folders/{id}":   "per_page",
	"series":         "limit",
	"tv/browse":      "folder_limit",
	"tv/folder/{id}": "per_page",
}

// An app that reads a whole list works in each test, and becomes slow in a large library.
func TestAppsAskForPages(t *testing.T) {
	inRoot(t)
	// The groups are the route, and the text up to the next closing bracket.
	calls := map[string]*regexp.Regexp{
		"web/src":               regexp.MustCompile(`\(\s*'GET /api/([^']+)'([^)]*)`),
		"android/core/src/main": regexp.MustCompile(`(?:\bread(?:<[\w<>]+>)?\("|"GET", "/api/)([^"]+)"([^)]*)`),
	}
	variable := regexp.MustCompile(`\$(\{.*?\}|\w+)`)
	for dir, call := range calls {
		checked := 0
		err := filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() || strings.Contains(path, ".test.") || strings.Contains(path, "testing") {
				return err
			}
			text, err := os.ReadFile(path)
			for _, found := range call.FindAllStringSubmatch(string(text), -1) {
				route := variable.ReplaceAllString(found[1], "{id}")
				parameter, grows := pageParameters[route]
				if !grows {
					continue
				}
				checked++
				if parameter == "" {
					t.Errorf("%s calls /api/%s, which has no pages: use another route", path, route)
				} else if !strings.Contains(found[2], parameter) {
					t.Errorf("%s reads all of /api/%s: write the parameter %s into the call", path, route, parameter)
				}
			}
			return err
		})
		if err != nil || checked == 0 {
			t.Errorf("found %d calls of these routes in %s: %v", checked, dir, err)
		}
	}
}
