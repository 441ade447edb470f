package rules_test

import (
	"os/exec"
	"path"
	"slices"
	"strings"
	"testing"
)

const module = "github.com/teleplay/teleplay"

// allowedImports lists, for each package of this module, the packages of this module that its code
// may import. Test files may import more. Each package must have a row here. "" is the root package.
var allowedImports = map[string][]string{
	"":              {},
	"atomicfile":    {},
	"freeport":      {},
	"cache":         {"", "cache/sum"},
	"cache/sum":     {""},
	"cache/rival":   {"", "cache"},
	"catalog":       {"", "internal/keep/whereabouts", "internal/texts/languages", "internal/works/items", "internal/works/title", "internal/ingest/photodate", "internal/move/repost", "internal/move", "internal/attach", "catalog/lease", "internal/keep/athome", "internal/apps/paths", "internal/works/details", "internal/works/lookup", "internal/media/playback", "internal/ingest/pieces", "internal/ingest/sources", "internal/works", "internal/media/skips", "internal/media/seekable", "internal/works/lists", "internal/works/m3u"},
	"catalog/lease": {},
	"ring":          {"", "atomicfile"},
	"telegram":      {"", "internal/move/repost", "internal/attach", "atomicfile", "internal/config/sealed", "telegram/ige"},
	"telegram/fake": {""},
	"telegram/ige":  {},
	"node":          {"", "internal/attach", "cache", "cache/sum", "internal/media/seekable", "node/media", "internal/media/length"},
	"node/media":    {"", "internal/media/container", "internal/media/facts", "internal/media/length"},
	"node/peer":     {"", "cache/sum"},
	"thumbnail":     {""},
	"bot":           {"", "internal/works/lists", "internal/texts/languages", "internal/attach", "internal/access", "internal/keep/athome", "internal/ingest", "internal/ingest/pieces", "internal/ingest/words", "internal/server/botparts", "internal/works", "internal/works/details"},
	"backup":        {"", "internal/ingest", "internal/move/homecopy"},
	"node/api":      {"", "internal/keep/whereabouts", "internal/texts/languages", "internal/move", "internal/attach", "internal/access", "internal/apps/apk", "internal/keep/athome", "internal/media/convert", "internal/works/details", "internal/works/lookup", "internal/media/facts", "internal/media/hls", "internal/keep", "internal/library", "internal/access/limits", "internal/media/playback", "internal/ingest/readback", "internal/ingest/receiver", "internal/ingest/sources", "node", "node/media", "subtitle", "thumbnail", "internal/works", "internal/server/apiparts", "internal/media/skips", "internal/works/lists"},
	"subtitle":      {"internal/media/charset"},
	"tags":          {"", "internal/ingest/photodate", "internal/media/charset", "internal/media/container", "internal/ingest", "internal/media/seekable", "thumbnail"},
	"upload":        {"", "internal/ingest/receiver"},
	"web":           {},
	"cmd/teleplay":  {"", "internal/move/refusal", "internal/move", "internal/attach", "internal/attach/follow", "atomicfile", "backup", "bot", "cache", "catalog", "internal/config/envfile", "cmd/teleplay/setup", "freeport", "internal/config", "internal/media/ffmpeg", "internal/server", "internal/uploader", "node", "node/api", "ring", "telegram", "telegram/fake", "web", "internal/move/homecopy"},
	"cmd/tpbench":   {"", "cache", "cache/rival", "internal/testkit/cgroup", "node", "telegram", "telegram/fake"},

	"internal/access":             {"", "internal/access/limits", "internal/config/sealed"},
	"internal/attach":             {""},
	"internal/attach/follow":      {"", "internal/attach", "internal/ingest"},
	"internal/apps/apk":           {""},
	"internal/keep/athome":        {"", "internal/keep/whereabouts", "internal/move"},
	"internal/keep/whereabouts":   {"", "internal/attach"},
	"internal/media/ass":          {},
	"internal/media/charset":      {},
	"internal/apps/dav":           {"", "internal/library", "internal/apps/paths", "node/api"},
	"internal/apps/paths":         {""},
	"internal/works/details":      {"", "internal/works/nfo", "internal/works", "thumbnail"},
	"internal/works/nfo":          {"", "internal/works", "internal/media/charset"},
	"internal/config":             {"", "atomicfile", "catalog", "internal/config/envfile", "internal/config/sealed", "ring", "telegram"},
	"internal/media/facts":        {"", "internal/media/container"},
	"internal/media/chapters":     {"internal/media/charset", "internal/media/container", "internal/media/facts"},
	"internal/media/container":    {""},
	"internal/media/ffmpeg":       {""},
	"internal/media/vobsub":       {"internal/media/charset"},
	"internal/media/rawsound":     {"internal/media/container"},
	"internal/media/convert":      {"", "internal/media/vobsub", "internal/media/facts", "internal/media/ffmpeg", "internal/media/hls", "internal/keep", "internal/media/playback", "internal/media/seekable", "thumbnail", "internal/media/skips"},
	"internal/media/embedded":     {"", "internal/media/ass", "internal/media/charset", "internal/media/container", "internal/media/facts", "internal/media/playback", "subtitle"},
	"internal/media/skips":        {"", "internal/media/facts", "internal/media/playback"},
	"internal/media/skips/finder": {"", "internal/keep/inventory", "internal/media/facts", "internal/media/seekable", "internal/media/skips"},
	"internal/media/filetype":     {},
	"internal/ingest/fingerprint": {},
	"internal/media/headstart":    {"", "internal/media/facts", "node/media"},
	"internal/media/length":       {"", "internal/media/container", "internal/media/facts"},
	"internal/media/hls":          {"", "internal/media/rawsound", "internal/media/container", "internal/media/facts", "internal/media/ffmpeg", "internal/media/playback"},
	"internal/ingest":             {"", "internal/media/chapters", "internal/ingest/photodate", "internal/ingest/reading", "internal/ingest/words", "internal/media/facts", "internal/media/playback", "internal/ingest/pieces", "internal/media/seekable", "node/media", "thumbnail", "internal/media/length", "internal/media/container"},
	"internal/keep/inventory":     {"", "internal/keep/whereabouts", "atomicfile", "cache"},
	"internal/apps/jellyfin":      {"", "internal/apps/jellyfin/device", "internal/media/hls", "internal/works/items", "internal/access", "internal/works/details", "internal/media/facts", "internal/library", "internal/media/playback", "internal/works", "node/api", "internal/media/skips", "internal/works/lists"},
	"internal/keep":               {"", "internal/attach", "atomicfile", "cache", "internal/keep/inventory"},
	"internal/library":            {"", "internal/keep/whereabouts", "internal/texts/languages", "internal/media/length", "internal/works/items", "internal/media/chapters", "internal/media/vobsub", "internal/move", "internal/attach", "internal/access", "internal/apps/paths", "internal/keep/athome", "internal/media/ass", "internal/media/charset", "internal/media/embedded", "internal/media/facts", "internal/keep", "internal/access/limits", "internal/media/playback", "internal/ingest/readback", "internal/ingest/receiver", "internal/media/seekable", "internal/ingest/sources", "node/media", "subtitle", "internal/works", "internal/media/skips", "internal/works/lists", "internal/works/m3u"},
	"internal/access/limits":      {""},
	"internal/works/lookup":       {"", "internal/works/details", "internal/works", "thumbnail"},
	"internal/ingest/reading":     {"", "internal/ingest/words", "subtitle"},
	"internal/ingest/words":       {""},
	"internal/ingest/photodate":   {"internal/media/charset"},
	"internal/ingest/pieces":      {""},
	"internal/media/playback":     {"", "subtitle", "internal/media/facts"},
	"internal/ingest/postcheck":   {"", "internal/attach"},
	"internal/ingest/readback":    {"", "internal/media/seekable"},
	"internal/ingest/receiver":    {"", "internal/ingest", "thumbnail"},
	"internal/move/refusal":       {"atomicfile", "internal/attach"},
	"internal/move/mover":         {"", "internal/attach", "internal/ingest", "internal/move", "internal/move/repost"},
	"internal/move/repost":        {"", "internal/keep/whereabouts"},
	"internal/move":               {},
	"internal/config/sealed":      {"atomicfile"},
	"internal/media/seekable":     {""},
	"internal/server":             {"", "internal/ingest/sources", "internal/keep/whereabouts", "internal/media/headstart", "internal/move/refusal", "internal/move/mover", "internal/move/repost", "internal/move", "internal/attach", "internal/attach/follow", "backup", "bot", "cache", "catalog", "internal/apps/apk", "internal/apps/dav", "internal/keep/athome", "internal/works/details", "internal/works/lookup", "internal/config", "internal/media/convert", "internal/media/ffmpeg", "internal/ingest", "internal/keep/inventory", "internal/apps/jellyfin", "internal/keep", "internal/ingest/postcheck", "internal/ingest/readback", "internal/ingest/receiver", "internal/media/seekable", "node", "node/api", "node/peer", "ring", "tags", "telegram", "web", "internal/library", "internal/server/apiparts", "internal/server/botparts", "internal/move/homecopy", "internal/media/skips/finder"},
	"internal/server/apiparts":    {"", "internal/move", "internal/access", "internal/keep/athome", "internal/library", "internal/works/lookup"},
	"internal/server/botparts":    {"", "internal/move", "internal/attach", "internal/ingest/pieces", "internal/keep/athome", "internal/works"},
	"internal/posts":              {},
	"internal/move/homecopy":      {"", "atomicfile"},
	"internal/sleep":              {},
	"internal/ingest/sources":     {""},
	"internal/works/items":        {"", "internal/works", "internal/works/title"},
	"internal/works/lists":        {"", "internal/works"},
	"internal/works/m3u":          {"internal/media/charset"},
	"internal/works/title":        {},
	"internal/works":              {"", "subtitle"},

	"internal/apps/jellyfin/device": {"", "internal/media/facts", "internal/media/hls", "internal/media/playback"},

	"internal/texts":           {},
	"internal/texts/wording":   {""},
	"internal/texts/po":        {},
	"internal/texts/languages": {"internal/texts/po"},
	"internal/texts/extract":   {"internal/texts/po"},
	"internal/texts/maketexts": {"internal/texts/po", "internal/texts/extract"},
	"internal/texts/textstest": {"internal/texts/po", "internal/texts/languages"},

	// The upload command needs nothing of a node, so that it compiles for Windows.
	"cmd/teleplay-upload":         {"internal/uploader"},
	"internal/uploader":           {"", "internal/uploader/client", "internal/uploader/originals", "internal/uploader/console", "internal/uploader/transfer"},
	"internal/uploader/client":    {"atomicfile"},
	"internal/uploader/originals": {"internal/media/charset"},
	"internal/uploader/console":   {""},
	"internal/uploader/transfer":  {"", "internal/uploader/client", "internal/uploader/originals"},

	"internal/config/envfile": {},
	"cmd/teleplay/envfile":    {"internal/config/envfile"},
	"cmd/teleplay/setup":      {""},

	// The following packages are only for tests.
	"internal/testkit/rules":     {},
	"internal/testkit/clips":     {"internal/testkit/needs"},
	"internal/testkit/clips/pgs": {},
	"internal/testkit/episodes":  {"internal/testkit/clips", "internal/testkit/needs"},
	"internal/testkit/needs":     {"privilege"},
	"internal/testkit/runtests":  {"internal/testkit/needs"},
	"internal/testkit/wait":      {},
	"internal/testkit/cgroup":    {},
	"privilege":                  {},
	"deploy":                     {},
	"catalog/pgtest":             {"internal/testkit/needs"},
	"catalog/sqlitetest":         {"catalog"},
	"ring/ringtest":              {},
	"node/nodetest":              {},

	"internal/works/lookup/lookuptest": {},
}

// Each package may also import these small packages, which import at most the root and each other.
var importableByAll = []string{"internal/media/filetype", "internal/ingest/fingerprint", "internal/posts", "internal/sleep", "internal/texts", "internal/texts/wording", "internal/works/title"}

// For each large dependency, dependencyUsers lists the packages of this module that may import it.
// The list does not apply to test files.
var dependencyUsers = map[string][]string{
	// The benchmarks in cmd/tpbench compare downloads by TelePlay with downloads by gotd's own client.
	"github.com/gotd/td":                {"telegram", "telegram/fake", "cmd/tpbench"},
	"filippo.io/age":                    {"backup"},
	"github.com/klauspost/compress":     {"backup"},
	"github.com/dgraph-io":              {"cache"},
	"github.com/bits-and-blooms/bitset": {"catalog", "internal/keep"},
	"github.com/cespare/xxhash":         {"cache", "cache/sum", "ring"},
	"github.com/hashicorp":              {"ring", "ring/ringtest"},
	"github.com/buraksezer":             {"ring"},
	"modernc.org/sqlite":                {"catalog"},
	"github.com/jackc/pgx":              {"catalog"},
	"github.com/pressly/goose":          {"catalog"},
	"database/sql":                      {"catalog"},
	"github.com/valyala/fasthttp":       {"node/api", "node/peer"},
	"github.com/fasthttp":               {"node/api"},
	"github.com/golang-jwt/jwt":         {"internal/access"},
	"golang.org/x/crypto":               {"internal/access"},
	"github.com/bep/imagemeta":          {"tags"},
	"golang.org/x/image":                {"thumbnail"},
	"github.com/caarlos0/env":           {"internal/config"},
	"github.com/alecthomas/kong":        {"cmd/teleplay", "cmd/teleplay-upload", "cmd/tpbench", "internal/uploader"},
	"github.com/vbauerster":             {"internal/uploader/console"},
	"github.com/gofrs/flock":            {"internal/uploader/client"},
	// Only internal/server uses Prometheus: the other packages count events in their own Stats types.
	"github.com/prometheus":         {"internal/server"},
	"github.com/getkin/kin-openapi": {},
}

// owner returns the package whose rules apply to pkg. The parts of a package, in its own folder internal/, share its
// rules, and may import each other.
func owner(pkg string) string {
	pkg, _, _ = strings.Cut(pkg, "/internal/")
	return pkg
}

func TestPackagesImportOnlyAllowedPackages(t *testing.T) {
	for _, s := range sourceFiles(t) {
		allowed, ok := allowedImports[owner(s.pkg)]
		if !ok {
			t.Errorf("%s: package %q is not in allowedImports: add a row in architecture_test.go and describe the package in docs/ARCHITECTURE.md", s.name, s.pkg)
			continue
		}
		if s.test {
			continue
		}
		for _, i := range s.imports() {
			pkg, ours := strings.CutPrefix(i, module)
			pkg = strings.TrimPrefix(pkg, "/")
			if ours && owner(pkg) != owner(s.pkg) && !slices.Contains(allowed, pkg) && !slices.Contains(importableByAll, pkg) {
				t.Errorf("%s imports %s, which allowedImports in architecture_test.go forbids, because each package must be readable and testable alone: declare an interface in the package that imports, and connect both packages in cmd", s.name, i)
			}
			if s.pkg == "internal/texts" && strings.HasPrefix(i, "golang.org/x/text/") {
				continue // the standard library has no rules for plurals and numbers
			}
			if (s.pkg == "" || slices.Contains(importableByAll, s.pkg)) && !ours && strings.Contains(i, ".") {
				t.Errorf("%s imports %s: a package that all others use must not depend on other modules", s.name, i)
			}
		}
	}
}

func TestLargeDependenciesStayInTheirPackages(t *testing.T) {
	for _, s := range sourceFiles(t) {
		if s.test {
			continue
		}
		for _, i := range s.imports() {
			for dep, users := range dependencyUsers {
				if (i == dep || strings.HasPrefix(i, dep+"/")) && !slices.Contains(users, owner(s.pkg)) {
					t.Errorf("%s imports %s: only test files and the packages %v may import it, so that it can be replaced in one place", s.name, i, users)
				}
			}
		}
	}
}

// TestOnlyTelegramTestsImportTelegram checks that test files import a telegram package or gotd only where
// the code needs them too, because gotd's package tg takes minutes to compile.
func TestOnlyTelegramTestsImportTelegram(t *testing.T) {
	for _, s := range sourceFiles(t) {
		if !s.test || owner(s.pkg) == "telegram" || s.pkg == "telegram/fake" || slices.Contains(allowedImports[s.pkg], "telegram") || strings.HasPrefix(s.pkg, "cmd/") {
			continue
		}
		for _, i := range s.imports() {
			if strings.HasPrefix(i, module+"/telegram") || strings.HasPrefix(i, "github.com/gotd/td") {
				t.Errorf("test file %s imports %s: use an in-memory source instead, because gotd takes minutes to compile", s.name, i)
			}
		}
	}
}

// TestBinaryDoesNotLinkTesting checks that the teleplay program contains neither package testing
// nor net/http/httptest.
func TestBinaryDoesNotLinkTesting(t *testing.T) {
	inRoot(t)
	out, err := exec.Command("go", "list", "-deps", "./cmd/teleplay").Output()
	if err != nil {
		t.Fatal(err)
	}
	deps := strings.Fields(string(out))
	if len(deps) < 100 {
		t.Fatalf("go list printed only %d packages, want at least 100", len(deps))
	}
	for _, d := range deps {
		if d == "testing" || strings.HasPrefix(d, "net/http/httptest") {
			t.Errorf("the teleplay program depends on %s, which is only for tests", d)
		}
	}
}

// TestRulesDoNotDependOnHTTP checks that every protocol can use the rules about who may list and open what.
func TestRulesDoNotDependOnHTTP(t *testing.T) {
	imports := map[string][]string{}
	for _, s := range sourceFiles(t) {
		if pkg := path.Join(module, s.pkg); !s.test {
			imports[pkg] = append(imports[pkg], s.imports()...)
		}
	}
	seen := map[string]bool{}
	var visit func(pkg, way string)
	visit = func(pkg, way string) {
		if seen[pkg] {
			return
		}
		seen[pkg] = true
		if strings.HasPrefix(pkg, "net/http") || strings.Contains(pkg, "fasthttp") || pkg == module+"/node/api" {
			t.Errorf("%s: the rules must not depend on HTTP: let the handler read the request and write the answer", way)
			return
		}
		for _, i := range imports[pkg] {
			visit(i, way+" imports "+strings.TrimPrefix(i, module+"/"))
		}
	}
	for _, pkg := range []string{"internal/access", "internal/library"} {
		if len(imports[module+"/"+pkg]) == 0 {
			t.Errorf("package %s was not found: this test no longer checks it", pkg)
		}
		visit(module+"/"+pkg, pkg)
	}
}

// TestNoNewTopFolders checks that new packages go where other programs cannot import them, because an
// importable name must be kept for ever. Folders without Go files are not checked.
func TestNoNewTopFolders(t *testing.T) {
	top := strings.Fields("atomicfile backup bot cache catalog cmd deploy freeport internal node privilege ring subtitle tags telegram thumbnail upload web")
	inRoot := 0
	for _, s := range sourceFiles(t) {
		if folder, _, _ := strings.Cut(s.pkg, "/"); folder == "" {
			inRoot++
		} else if !slices.Contains(top, folder) {
			t.Errorf("%s is in a new top folder: put the package under internal/", s.name)
		}
	}
	if inRoot > 16 {
		t.Errorf("the root has %d Go files, want at most 16: add to the file about that subject, or to a package under internal/", inRoot)
	}
}
