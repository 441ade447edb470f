package upgrade_test

import (
	"go/types"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/packages"
	"golang.org/x/tools/go/types/typeutil"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

const modulePath = "github.com/teleplay/teleplay"

// addedNames has the public names that the newest release lacks, each with its reason. The entry of a type covers its
// fields and methods. A public name must stay for good, so first try to put it into an internal package.
var addedNames = map[string]string{
	"node/peer.Options.Library":            "the key of a chunk does not name its library",
	"node/api.Peers.CheckLibrary":          "a node of another library than its leader serves no client",
	"ring.Ring.SetWrongLibrary":            "such a node must own no extents",
	"ring.Member.WrongLibrary":             "the other nodes give it no work",
	"node/peer.Options.Guests":             "an invited machine has no trusted key yet",
	"node/peer.Options.IsFar":              "a connection over a full uplink needs seconds",
	"node/api.Peers.SiteOf":                "nodes in two houses can have the same URL",
	"teleplay.Owed.NewEpisodes":            "an announcement waits in the bot's outbox",
	"teleplay.FileQuery.HideLoosePictures": "Photos leaves out the adverts of a film channel",
	"teleplay.ScopeStremio":                "the scopes are listed in one place",
	"node/api.ByKey":                       "Stremio has its app password in the URL",
	"node/api.Problem":                     "the page, the commands and the bot share one list of problems",
	"node/api.Status.Problems":             "that list",
	"node/api.Options.Problems":            "the server makes that list",
	"node/api.NodeStatus.Drained":          "a node that was shut down is no news",
	"ring.Ring.KnowsFromZero":              "a player may change to any node during a film",
	"ring.Member.Drained":                  "gossip says so",
	"node.Reader.TakeSupply":               "only a reader knows what a stalled film waits for",
	"node/api.Options.HTTPS":               "the API serves a second port, and pages with HTTPS need the names of the other nodes",
	"node/api.Options.Tracker":             "the streams tell who plays",
	"telegram.Options.Trace":               "a report lists the calls to Telegram",
	"telegram.Pool.CheckLiveFor":           "the live check also writes to a chat",
	"node/api.Options.Report":              "the server makes the report",
	"cmd/teleplay/setup.Page.Facts":        "the set-up has a report too",
	"cmd/teleplay/setup.Page.Trace":        "that report has the calls of the set-up",
	"telegram/fake.ReadLimit":              "Telegram limits the reading of posts",
	"telegram/fake.Limits.Read":            "that limit is a setting",
}

// TestExportedAPIStillCompiles checks that programs which import packages of a release also compile with this version,
// and that no public name is added by accident.
func TestExportedAPIStillCompiles(t *testing.T) {
	needs.Processes(t)
	t.Parallel()
	current, newest := importablePackages(t, proctest.Root), importablePackages(t, fourthRelease.source(t))
	for _, released := range []*apidiff.Module{importablePackages(t, secondRelease.source(t)), newest} {
		for _, change := range apidiff.ModuleChanges(released, current).Changes {
			if !change.Compatible && !isOnlyMoved(change.Message) {
				t.Errorf("%s: keep the released name as a forwarder, and put new methods into a new interface", change.Message)
			}
		}
	}

	before, now := publicNames(newest), publicNames(current)
	for _, name := range slices.Sorted(maps.Keys(now)) {
		owner := name[:strings.LastIndex(name, ".")]
		if !before[name] && addedNames[name] == "" && addedNames[owner] == "" {
			t.Errorf("%s is a new public name: move it into an internal package, or give its reason in addedNames", name)
		}
	}
	for name := range addedNames {
		if before[name] || !now[name] {
			t.Errorf("%s is no new public name: remove it from addedNames", name)
		}
	}
}

var (
	changedType     = regexp.MustCompile(`: changed from (.+) to (.+)$`)
	internalFolders = regexp.MustCompile(regexp.QuoteMeta(modulePath) + `/internal/(\w+/)*`)
)

// isOnlyMoved reports whether apidiff's message is only about internal packages that have moved to other folders.
// No outside program can name their paths.
func isOnlyMoved(message string) bool {
	m := changedType.FindStringSubmatch(message)
	return m != nil && m[1] != m[2] &&
		internalFolders.ReplaceAllString(m[1], "internal/") == internalFolders.ReplaceAllString(m[2], "internal/")
}

func TestOnlyMovesOfInternalPackagesAreExcused(t *testing.T) {
	for change, want := range map[string]bool{
		"changed from func(@/internal/facts.Film) to func(@/internal/media/facts.Film)":      true,
		"changed from func(@/internal/facts.Film) to func(@/internal/media/facts.Film, int)": false,
		"changed from @/internal/facts.Film to @/internal/media/facts.Track":                 false,
		"changed from @/cache.Options to @/internal/cache.Options":                           false,
		"changed from Options to Options":                                                    false,
		"removed":                                                                            false,
	} {
		if got := isOnlyMoved("./node.Name: " + strings.ReplaceAll(change, "@", modulePath)); got != want {
			t.Errorf("%s: excused = %v, want %v", change, got, want)
		}
	}
}

// publicNames returns the exported names of a module, with the fields and methods of its types, such as "node/api.Leader.Checks".
func publicNames(m *apidiff.Module) map[string]bool {
	names := map[string]bool{}
	for _, p := range m.Packages {
		folder := strings.TrimPrefix(p.Path(), modulePath+"/")
		if folder == modulePath {
			folder = p.Name()
		}
		for _, name := range p.Scope().Names() {
			object := p.Scope().Lookup(name)
			if !object.Exported() {
				continue
			}
			names[folder+"."+name] = true
			if _, isType := object.(*types.TypeName); !isType {
				continue
			}
			for _, member := range membersOf(object.Type()) {
				if member.Exported() {
					names[folder+"."+name+"."+member.Name()] = true
				}
			}
		}
	}
	return names
}

// membersOf returns the methods and fields of a type, also those of the types that it embeds.
func membersOf(t types.Type) (members []types.Object) {
	if pointer, ok := t.(*types.Pointer); ok {
		t = pointer.Elem()
	}
	for _, method := range typeutil.IntuitiveMethodSet(t, nil) {
		members = append(members, method.Obj())
	}
	if s, ok := t.Underlying().(*types.Struct); ok {
		for field := range s.Fields() {
			members = append(members, field)
			if field.Embedded() {
				members = append(members, membersOf(field.Type())...)
			}
		}
	}
	return members
}

// importablePackages returns the types of the module in a directory, without programs and internal packages.
func importablePackages(t *testing.T, dir string) *apidiff.Module {
	t.Helper()
	m := &apidiff.Module{Path: modulePath}
	all, err := packages.Load(&packages.Config{Context: t.Context(), Dir: dir, Mode: packages.NeedName}, "./...")
	var paths []string
	for _, p := range all {
		if p.Name != "main" && !strings.Contains(p.PkgPath+"/", "/internal/") {
			paths = append(paths, p.PkgPath)
		}
	}
	if err == nil {
		all, err = packages.Load(&packages.Config{Context: t.Context(), Dir: dir, Mode: packages.NeedName | packages.NeedTypes}, paths...)
	}
	if err != nil || packages.PrintErrors(all) > 0 || len(all) < 25 {
		t.Fatalf("%s has %d importable packages, want at least 25 without errors: %v", dir, len(all), err)
	}
	for _, p := range all {
		m.Packages = append(m.Packages, p.Types)
	}
	return m
}
