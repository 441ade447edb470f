package rules_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
)

// A ban forbids packages to depend on others, directly or not. Each field but the last is a list for the function matches.
// The imports of the packages in behind do not count for others.
type ban struct{ from, except, to, behind, reason string }

var bans = []ban{
	{
		from: "internal/teleplay internal/posts internal/sleep internal/recent internal/texts internal/texts/wording " +
			"internal/works/title internal/media/filetype internal/ingest/fingerprint",
		to:     "github.com/... modernc.org/... net/http/... database/sql/...",
		reason: "nearly all packages import these, so they must stay small",
	},
	{
		from:   "internal/access/... internal/library/...",
		to:     "net/http/... github.com/valyala/fasthttp/... github.com/fasthttp/...",
		behind: "catalog",
		reason: "each protocol uses the same rules of access: let the handler read the request and write the answer",
	},
	{
		from:   "...",
		except: "internal/telegram/... " + wiring,
		to:     gotd,
		reason: "gotd takes minutes to compile: declare an interface, and let the server connect it",
	},
	{
		from:   "...",
		except: "catalog/... " + catalogUsers + " " + wiring,
		to:     "catalog/...",
		behind: catalogUsers,
		reason: "a protocol asks package library, which applies the viewer's rights, and a background job declares an interface for what it stores",
	},
	{
		from:   "...",
		except: "node/api/... internal/apps/... " + wiring,
		to:     "node/api/... bot internal/apps/jellyfin/... internal/apps/dav/... internal/apps/stremio/...",
		reason: "a protocol only translates: move what others need from it into a package of its subject",
	},
	{
		from:   "node node/peer internal/media/filmindex cache/... ring/... internal/telegram/...",
		to:     "internal/library/... internal/access/...",
		reason: "each node reads chunks without the leader: put what it needs into the ticket",
	},
	{
		from:   "internal/telegram/fake/...",
		to:     "internal/telegram internal/telegram/ige internal/telegram/internal/...",
		reason: "the fake cannot find a fault of the client if it has the same code",
	},
	{
		from:   "...",
		except: "cmd/... internal/server",
		to:     "internal/server",
		reason: "the server connects all other parts: move what is needed from it into the package of its subject",
	},
	{
		from:   "internal/uploader/...",
		to:     "node/... cache/... ring/... catalog/... internal/telegram/...",
		reason: "the upload command runs on other machines: it reaches the library only through the HTTP API",
	},
}

const (
	// wiring has the packages that connect the others.
	wiring = "cmd/... internal/server internal/leader internal/health internal/settings internal/cluster internal/config"
	// catalogUsers use the catalog without an interface. node/api only passes it on.
	catalogUsers = "internal/access internal/library bot node/api"
	gotd         = "github.com/gotd/td/..."
)

// matches reports whether a package is in a list with spaces. As for the go command, "a/..." is a and all below it.
func matches(list, pkg string) bool {
	return slices.ContainsFunc(strings.Fields(list), func(pattern string) bool {
		folder, below := strings.CutSuffix(pattern, "...")
		return pattern == pkg || (below && strings.HasPrefix(pkg+"/", folder))
	})
}

// importGraph has the imports of each package of this module, without those of its tests. Our packages are named by their folders.
type importGraph map[string][]string

func folderOf(imported string) string {
	return strings.TrimPrefix(imported, module+"/")
}

func readImports(t *testing.T) importGraph {
	g := importGraph{}
	for _, s := range sourceFiles(t) {
		for _, i := range s.imports() {
			if pkg := folderOf(s.pkg); !s.test && !slices.Contains(g[pkg], folderOf(i)) {
				g[pkg] = append(g[pkg], folderOf(i))
			}
		}
	}
	return g
}

// chain returns the shortest chain of imports from pkg to a package in the list, or "". It does not look behind the packages in behind.
func (g importGraph) chain(pkg, list, behind string) string {
	chains := map[string]string{pkg: pkg}
	for queue := []string{pkg}; len(queue) > 0; queue = queue[1:] {
		for _, next := range g[queue[0]] {
			if chains[next] != "" {
				continue
			}
			chains[next] = chains[queue[0]] + " imports " + next
			if matches(list, next) {
				return chains[next]
			}
			if !matches(behind, next) {
				queue = append(queue, next)
			}
		}
	}
	return ""
}

func (g importGraph) violations(b ban) (chains []string) {
	for pkg := range g {
		if !matches(b.from, pkg) || matches(b.except, pkg) || isFixture(pkg) {
			continue
		}
		if chain := g.chain(pkg, b.to, b.behind); chain != "" {
			chains = append(chains, chain)
		}
	}
	return chains
}

func TestNoBannedImports(t *testing.T) {
	g := readImports(t)
	packages := slices.Collect(maps.Keys(g))
	for _, b := range bans {
		for _, chain := range g.violations(b) {
			t.Errorf("%s, but %s", chain, b.reason)
		}
		for pattern := range strings.FieldsSeq(b.from + " " + b.except + " " + b.behind) {
			if !slices.ContainsFunc(packages, func(pkg string) bool { return matches(pattern, pkg) }) {
				t.Errorf("a ban names %s, which does not exist: correct the name", pattern)
			}
		}
	}
}

func TestBannedImportsAreFound(t *testing.T) {
	g := importGraph{"a/b": {"c"}, "c": {"d/e"}, "a/allowed": {"d"}, "a/atest": {"d"}, "a": {"de"}, "ab": {"d"}, "a/f": {"g"}, "g": {"d"}}
	got := fmt.Sprint(g.violations(ban{from: "a/...", except: "a/allowed", to: "d/...", behind: "g"}))
	if want := "[a/b imports c imports d/e]"; got != want {
		t.Errorf("found %s, want %s", got, want)
	}
}

// A test program with gotd takes seconds to link.
func TestOnlyTelegramTestsImportTelegram(t *testing.T) {
	g := readImports(t)
	for _, s := range sourceFiles(t) {
		if !s.test || matches("internal/telegram/... "+wiring, s.pkg) || isFixture(s.pkg) {
			continue
		}
		for _, i := range s.imports() {
			g[s.name] = append(g[s.name], folderOf(i))
		}
		if chain := g.chain(s.name, gotd, ""); chain != "" {
			t.Errorf("%s, which is slow to compile and link: use an in-memory source instead", chain)
		}
	}
}
