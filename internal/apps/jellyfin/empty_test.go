package jellyfin_test

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/apps/jellyfin"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/node/api"
)

// documentedEmptyRoutes returns the paths in the manual's table, in lower case.
func documentedEmptyRoutes(t *testing.T) map[string]bool {
	page, err := os.ReadFile(apitest.InRepository("docs/JELLYFIN.md"))
	check.OK(t, err)
	_, table, _ := strings.Cut(string(page), "| always empty | reason |\n|---|---|\n")
	table, _, _ = strings.Cut(table, "\n\n")
	all := map[string]bool{}
	for row := range strings.Lines(table) {
		paths, reason, _ := strings.Cut(strings.Trim(row, "| \n"), "|")
		if reason == "" {
			t.Errorf("this row has no reason: %s", row)
		}
		for path := range strings.SplitSeq(paths, ",") {
			all[strings.ToLower(strings.Trim(path, "` "))] = true
		}
	}
	return all
}

// hasContent reports whether a JSON value has more than empty lists, zeros and the frame of a page.
func hasContent(value any) bool {
	switch value := value.(type) {
	case []any:
		return len(value) > 0
	case map[string]any:
		if list, isPage := value["Items"]; isPage {
			return hasContent(list)
		}
		return slices.ContainsFunc(slices.Collect(maps.Values(value)), hasContent)
	}
	return !slices.Contains([]any{nil, false, "", 0.0}, value)
}

// newFullLibrary returns a library with something for each route that can have a result.
func newFullLibrary(t *testing.T) ratedLibrary {
	l := newRatedLibrary(t, func(o *apitest.Options) {
		o.Limits.Off = true
		o.StoredFacts = func(context.Context, int32, teleplay.File) (facts.Facts, error) {
			return facts.Facts{Container: "mkv", Duration: 6000, Chapters: []facts.Chapter{{Title: "Intro"}, {Title: "Story", Start: 60}}}, nil
		}
	})
	for _, path := range []string{"/UserPlayedItems/{Ash}", "/UserPlayedItems/{Wind}", "/UserItems/{Birch}/UserData?PlaybackPositionTicks=7e9"} {
		l.WantRaw(200, l.request("POST", fillIDs(path, l.id), nil))
	}
	l.id["Evening"] = decodeRaw[jellyfinItem](l.Server, l.request("POST", "/Playlists?Name=Evening&Ids="+l.id["Dawn"], nil)).ID
	return l
}

var pathParameter = regexp.MustCompile(`{\w+}`)

// tryRoute asks a route for one item after the other, until it gets a result.
func (l ratedLibrary) tryRoute(m api.Mount) (answers, hasResult bool) {
	for _, query := range []string{"", "?SearchTerm=ash&Id=" + l.id["Folk"]} {
		for _, name := range []string{"Ash", "Birch", "Cedar", "Kite", "Wind", "Dawn", "Evening", "Folk", "Lead"} {
			path := pathParameter.ReplaceAllString(strings.ReplaceAll(m.Path, "{name}", name), cmp.Or(l.id[name], name))
			status, body, _ := strings.Cut(answerTo(l.Server, l.request(m.Method, path+query, nil)), " ")
			if status[0] != '2' {
				continue
			}
			var value any
			if body != "" && (json.Unmarshal([]byte(body), &value) != nil || hasContent(value)) {
				return true, true
			}
			answers = true
		}
	}
	return answers, false
}

// The test judges routes by their responses, so it does not matter how a handler makes an empty result.
func TestManualListsEachEmptyRouteOfJellyfin(t *testing.T) {
	l, documented, empty := newFullLibrary(t), documentedEmptyRoutes(t), map[string]bool{}
	for _, m := range jellyfin.Protocol(apitest.Channel).Mounts {
		isForPlayers := m.Path == "/videos/activeencodings" || strings.HasSuffix(m.Path, ".m3u8")
		if m.Effect != api.Reads || (m.Login != api.ByAppToken && m.Login != api.AnyNode) || m.Method == "HEAD" || isForPlayers {
			continue // it changes something, sends a file, or belongs to a login
		}
		switch answers, hasResult := l.tryRoute(m); {
		case !answers:
			t.Errorf("%s %s refuses each request. Let tryRoute send what it needs.", m.Method, m.Path)
		case !hasResult && !documented[m.Path]:
			t.Errorf("%s %s is always empty. Give the reason in docs/JELLYFIN.md, or add what it lists to newFullLibrary.", m.Method, m.Path)
		case !hasResult:
			empty[m.Path] = true
		}
	}
	for path := range documented {
		if !empty[path] {
			t.Errorf("docs/JELLYFIN.md says that %s is always empty, but it has results or does not exist", path)
		}
	}
}
