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
	"catalog":       {"", "catalog/lease", "internal/athome", "internal/paths", "internal/details", "internal/lookup", "internal/playback", "internal/pieces", "internal/sources", "internal/works"},
	"catalog/lease": {},
	"ring":          {"", "atomicfile"},
	"telegram":      {"", "atomicfile", "internal/sealed", "telegram/ige"},
	"telegram/fake": {""},
	"telegram/ige":  {},
	"node":          {"", "cache", "cache/sum", "internal/seekable", "node/media"},
	"node/media":    {"", "internal/container", "internal/facts"},
	"node/peer":     {"", "cache/sum"},
	"thumbnail":     {""},
	"bot":           {"", "internal/access", "internal/athome", "internal/ingest", "internal/pieces"},
	"backup":        {"", "internal/ingest"},
	"node/api":      {"", "internal/access", "internal/apk", "internal/athome", "internal/convert", "internal/details", "internal/lookup", "internal/facts", "internal/hls", "internal/keep", "internal/library", "internal/limits", "internal/playback", "internal/readback", "internal/receiver", "internal/sources", "node", "node/media", "subtitle", "thumbnail", "internal/works"},
	"subtitle":      {"internal/charset"},
	"tags":          {"", "internal/charset", "internal/container", "internal/ingest", "internal/seekable", "thumbnail"},
	"upload":        {"", "internal/receiver"},
	"web":           {},
	"cmd/teleplay":  {"", "atomicfile", "backup", "bot", "cache", "catalog", "cmd/teleplay/envfile", "cmd/teleplay/setup", "freeport", "internal/config", "internal/ffmpeg", "internal/server", "internal/uploader", "node", "node/api", "ring", "telegram", "telegram/fake", "web"},
	"cmd/tpbench":   {"", "cache", "cache/rival", "node", "telegram", "telegram/fake"},

	"internal/access":      {"", "internal/limits", "internal/sealed"},
	"internal/apk":         {""},
	"internal/athome":      {""},
	"internal/charset":     {},
	"internal/dav":         {"", "internal/library", "internal/paths", "node/api"},
	"internal/paths":       {""},
	"internal/details":     {"", "internal/nfo", "internal/works", "thumbnail"},
	"internal/nfo":         {"", "internal/charset"},
	"internal/config":      {"", "atomicfile", "catalog", "cmd/teleplay/envfile", "internal/sealed", "ring", "telegram"},
	"internal/facts":       {"", "internal/container"},
	"internal/container":   {""},
	"internal/ffmpeg":      {""},
	"internal/convert":     {"", "internal/facts", "internal/ffmpeg", "internal/hls", "internal/keep", "internal/playback", "internal/seekable", "thumbnail"},
	"internal/embedded":    {"", "internal/container", "internal/facts", "internal/playback", "subtitle"},
	"internal/filetype":    {},
	"internal/fingerprint": {},
	"internal/hls":         {"internal/facts", "internal/ffmpeg", "internal/playback"},
	"internal/ingest":      {"", "internal/facts", "internal/playback", "internal/pieces", "internal/seekable", "node/media", "thumbnail"},
	"internal/inventory":   {"", "atomicfile", "cache"},
	"internal/jellyfin":    {"", "internal/access", "internal/details", "internal/facts", "internal/library", "internal/limits", "internal/playback", "internal/works", "node/api"},
	"internal/keep":        {"", "atomicfile", "cache", "internal/inventory"},
	"internal/library":     {"", "internal/access", "internal/paths", "internal/athome", "internal/embedded", "internal/facts", "internal/keep", "internal/limits", "internal/playback", "internal/readback", "internal/receiver", "internal/seekable", "internal/sources", "node/media", "subtitle", "internal/works"},
	"internal/limits":      {""},
	"internal/lookup":      {"", "internal/details", "internal/works", "thumbnail"},
	"internal/pieces":      {""},
	"internal/playback":    {"", "subtitle", "internal/facts"},
	"internal/postcheck":   {""},
	"internal/readback":    {"", "internal/seekable"},
	"internal/receiver":    {"", "internal/ingest", "thumbnail"},
	"internal/sealed":      {"atomicfile"},
	"internal/seekable":    {""},
	"internal/server":      {"", "backup", "bot", "cache", "catalog", "internal/apk", "internal/dav", "internal/athome", "internal/details", "internal/lookup", "internal/config", "internal/convert", "internal/ffmpeg", "internal/ingest", "internal/inventory", "internal/jellyfin", "internal/keep", "internal/postcheck", "internal/readback", "internal/receiver", "internal/seekable", "node", "node/api", "node/peer", "ring", "tags", "telegram", "web"},
	"internal/sleep":       {},
	"internal/sources":     {""},
	"internal/title":       {},
	"internal/works":       {"", "subtitle"},

	// The upload command needs nothing of a node, so that it compiles for Windows.
	"cmd/teleplay-upload":         {"internal/uploader"},
	"internal/uploader":           {"", "internal/uploader/client", "internal/uploader/originals", "internal/uploader/progress", "internal/uploader/transfer"},
	"internal/uploader/client":    {"atomicfile"},
	"internal/uploader/originals": {"internal/charset"},
	"internal/uploader/progress":  {""},
	"internal/uploader/transfer":  {"", "internal/uploader/client", "internal/uploader/originals"},

	"cmd/teleplay/envfile": {},
	"cmd/teleplay/setup":   {""},

	// The following packages are only for tests.
	"internal/rules":     {},
	"internal/clips":     {"internal/needs"},
	"internal/clips/pgs": {},
	"internal/needs":     {"privilege"},
	"internal/runtests":  {"internal/needs"},
	"internal/wait":      {},
	"privilege":          {},
	"deploy":             {},
	"catalog/pgtest":     {"internal/needs"},
	"catalog/sqlitetest": {"catalog"},
	"ring/ringtest":      {},
	"node/nodetest":      {},

	"internal/lookup/lookuptest": {},
}

// Each package may also import these small packages, which import no other package of this module.
var importableByAll = []string{"internal/filetype", "internal/fingerprint", "internal/sleep", "internal/title"}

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
	"github.com/vbauerster":             {"internal/uploader/progress"},
	"github.com/gofrs/flock":            {"internal/uploader/client"},
	// Only internal/server uses Prometheus: the other packages count events in their own Stats types.
	"github.com/prometheus":         {"internal/server"},
	"github.com/getkin/kin-openapi": {},
}

func TestPackagesImportOnlyAllowedPackages(t *testing.T) {
	for _, s := range sourceFiles(t) {
		allowed, ok := allowedImports[s.pkg]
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
			if ours && !slices.Contains(allowed, pkg) && !slices.Contains(importableByAll, pkg) {
				t.Errorf("%s imports %s, which allowedImports in architecture_test.go forbids, because each package must be readable and testable alone: declare an interface in the package that imports, and connect both packages in cmd", s.name, i)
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
				if (i == dep || strings.HasPrefix(i, dep+"/")) && !slices.Contains(users, s.pkg) {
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
		if !s.test || s.pkg == "telegram" || s.pkg == "telegram/fake" || slices.Contains(allowedImports[s.pkg], "telegram") || strings.HasPrefix(s.pkg, "cmd/") {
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
