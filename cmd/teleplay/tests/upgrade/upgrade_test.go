package upgrade_test

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// release is a released version of the program. Its users upgrade to the current version.
type release struct {
	commit string
	schema int // the program cannot open a library with a later schema
}

var (
	firstRelease  = release{commit: "22dfa0131f3aad054ca8fa716e5b6f318b5952ea", schema: 9}
	secondRelease = release{commit: "a36416a53332c65d7c46035c3bae849899ddcdb8", schema: 14}
	thirdRelease  = release{commit: "19e464d5bc0225090c792d6ba95cea2b671e744d", schema: 36}
	fourthRelease = release{commit: "60cee5311878a4b6675fa1f45baef2d792e7ea33", schema: 61}
	fifthRelease  = release{commit: "115b31b78ba1972daea3446bbf63620f4e8ed4f4", schema: 72}
)

// TestUpgrade builds the releases, and upgrades their nodes to the current version. Only "make soak" builds the first one.
func TestUpgrade(t *testing.T) {
	needs.Processes(t)
	t.Parallel()
	releases := []release{fifthRelease, fourthRelease, thirdRelease, secondRelease}
	if needs.LongVariant() {
		releases = append(releases, firstRelease)
	}
	for _, old := range releases {
		tests := map[string]func(*testing.T, release){"SQLite": testUpgradeOfData, "PostgreSQL": testUpgradeOfDataInPostgreSQL}
		if old == fifthRelease || old == secondRelease || needs.LongVariant() { // it is the slowest test
			tests["cluster"] = testUpgradeOfACluster
		}
		if old.schema >= secondRelease.schema {
			tests["backup"] = testRestoreOfAReleasedBackup
		}
		if old.schema >= fourthRelease.schema {
			tests["attached files"] = testUpgradeWithAttachedFiles
			tests["moved files"] = testUpgradeWithMovedFiles
			tests["two houses"] = testUpgradeOfTwoHouses
		}
		switch old {
		case fifthRelease:
			tests["hashes"] = testUpgradeOfHashes
			tests["open library"] = testUpgradeOfAnOpenLibrary
			tests["machines"] = testUpgradeOfMachines
			tests["certificate"] = testUpgradeOfACertificate
		case fourthRelease:
			tests["regrouping"] = testUpgradeRegroups
		case thirdRelease:
			tests["progress"] = testUpgradeOfProgress
			tests["without hashes"] = testUpgradeWithoutHashes
		case secondRelease:
			tests["first upload"] = testUploadAfterAnUpgrade
		}
		old.build(t)
		for name, test := range tests {
			t.Run(old.commit[:7]+" "+name, func(t *testing.T) {
				t.Parallel()
				test(t, old)
			})
		}
	}
}

// build builds the release's program. That stays beside the source, so Go links it again only for another compiler or other flags.
func (r release) build(t *testing.T) {
	t.Helper()
	// Only the release's own packages need compiling, which is faster without optimisation.
	const flags = `-buildvcs=false -gcflags='./...=-N -l -dwarf=false' -ldflags='-s -w'`
	proctest.Shell(t, fmt.Sprintf(`cd '%s' && GOGC=250 flock . go build %s -o '%s' ./cmd/teleplay`, r.source(t), flags, r.program(t)))
}

func (r release) program(t *testing.T) string { return filepath.Join(r.source(t), "bin", "teleplay") }

// source returns a directory with the source of the release, from the git history of this repository. It is always the
// same directory in the user's cache, because Go would compile everything again in another one.
func (r release) source(t *testing.T) string {
	t.Helper()
	if out, err := exec.Command("git", "cat-file", "-e", r.commit+"^{commit}").CombinedOutput(); err != nil {
		t.Fatalf("The released program cannot be built: its commit %s is not in this repository. Fetch the whole history: git fetch --unshallow (%v: %s)",
			r.commit[:7], err, bytes.TrimSpace(out))
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		t.Fatal(err)
	}
	source := filepath.Join(cache, "teleplay-tests", r.commit)
	proctest.Shell(t,
		fmt.Sprintf(`mkdir -p '%[2]s' && exec 9<'%[2]s' && flock 9 && { [ -e '%[2]s/.complete' ] || { git -C `+
			proctest.Root+` archive %[1]s | tar -x -C '%[2]s' && touch '%[2]s/.complete'; }; }`, r.commit, source))
	return source
}

// instead returns the shell commands that make StartProcessUnder start the release instead of the current version.
func (r release) instead(t *testing.T) string { return "exec '" + r.program(t) + `' "$@"` }

// newReleasedFixture starts a fake Telegram and a node of the released program.
func newReleasedFixture(t *testing.T, old release, settings ...string) *proctest.Fixture {
	t.Helper()
	return proctest.NewFixtureUnder(t, old.instead(t), settings, "--bots=2")
}

// newReleasedFixtureWithLogins lets the release log its bots in and store their keys itself, which takes seconds.
func newReleasedFixtureWithLogins(t *testing.T, old release, settings ...string) *proctest.Fixture {
	t.Helper()
	f := &proctest.Fixture{T: t, Telegram: proctest.StartTelegram(t, "--bots=2"), Data: t.TempDir(), Port: freeport.For(t), Before: old.instead(t)}
	f.StartAndLogIn(settings...)
	return f
}
