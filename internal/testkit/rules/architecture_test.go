package rules_test

import (
	"os/exec"
	"slices"
	"strings"
	"testing"
)

const module = "github.com/teleplay/teleplay"

// For each large dependency, dependencyUsers lists the packages of this module that may import it.
// The list does not apply to tests and their fixtures.
var dependencyUsers = map[string][]string{
	// The benchmarks in cmd/tpbench compare downloads by TelePlay with downloads by gotd's own client.
	"github.com/gotd/td":                {"internal/telegram", "internal/telegram/fake", "cmd/tpbench"},
	"filippo.io/age":                    {"internal/backup"},
	"github.com/klauspost/compress":     {"internal/backup"},
	"github.com/dgraph-io":              {"cache"},
	"github.com/bits-and-blooms/bitset": {"catalog", "internal/keep"},
	"github.com/cespare/xxhash":         {"cache", "cache/sum", "ring"},
	"github.com/hashicorp/memberlist":   {"ring"},
	"github.com/buraksezer":             {"ring"},
	"modernc.org/sqlite":                {"catalog"},
	"github.com/jackc/pgx":              {"catalog"},
	"github.com/pressly/goose":          {"catalog"},
	"database/sql":                      {"catalog"},
	"github.com/valyala/fasthttp":       {"node/api", "node/peer"},
	"github.com/fasthttp":               {"node/api"},
	"github.com/golang-jwt/jwt":         {"internal/access"},
	"golang.org/x/crypto":               {"internal/access"},
	"github.com/bep/imagemeta":          {"internal/media/tags"},
	"golang.org/x/image":                {"internal/media/thumbnail"},
	"github.com/landlock-lsm":           {"internal/media/sandbox"},
	"github.com/caarlos0/env":           {"internal/config"},
	"github.com/alecthomas/kong":        {"cmd/teleplay", "cmd/tpbench", "internal/uploader"},
	"github.com/vbauerster":             {"internal/uploader/console"},
	"github.com/gofrs/flock":            {"internal/config/system", "internal/uploader/client"},
	"github.com/caddyserver/certmagic":  {"internal/cluster/certificates"},
	"github.com/mholt/acmez":            {"internal/cluster/certificates"},
	"go.uber.org/zap":                   {"internal/cluster/certificates"},
	// Only internal/health uses Prometheus: the other packages count events in their own Stats types.
	"github.com/prometheus":         {"internal/health"},
	"github.com/getkin/kin-openapi": {},
}

// owner returns the package whose rules apply to pkg. The parts of a package, in its own folder internal/, share its rules.
func owner(pkg string) string {
	pkg, _, _ = strings.Cut(pkg, "/internal/")
	return pkg
}

func TestLargeDependenciesStayInTheirPackages(t *testing.T) {
	for _, s := range sourceFiles(t) {
		if s.test || isFixture(s.pkg) {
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

// TestNoNewTopFolders keeps the top of the repository short enough to read. Folders without Go files are not checked.
func TestNoNewTopFolders(t *testing.T) {
	top := strings.Fields("bot cache catalog cmd deploy internal node ring web")
	for _, s := range sourceFiles(t) {
		if folder, _, _ := strings.Cut(s.pkg, "/"); !slices.Contains(top, folder) {
			t.Errorf("%s is at the top, or in a new folder there: put the package under internal/", s.name)
		}
	}
}
