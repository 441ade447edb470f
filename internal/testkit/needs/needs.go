// Package needs lets a test say what it needs besides Go. That decides which command runs it.
//
// A test, a subtest or a fixture calls a function of this package before it does any work. "make test" skips
// what needs more than Go and notes it, and "make test-all" runs exactly those tests. A plain "go test" runs both kinds.
package needs

import (
	"os"

	"github.com/teleplay/teleplay/internal/testkit/privilege"
)

// T is the part of testing.TB that this package uses.
type T interface {
	Helper()
	Name() string
	Attr(key, value string)
	Fatalf(format string, args ...any)
	Skipf(format string, args ...any)
}

// These attributes in the output of "go test" tell internal/testkit/runtests which command runs a test.
// The value names the need, such as "ffmpeg".
const (
	AttrRest  = "rest"  // "make test" has left the test to "make test-all"
	AttrRace  = "race"  // "make test-all" repeats it with the race detector
	AttrIdle  = "idle"  // "make bench" repeats it, and checks its times
	AttrSoak  = "soak"  // only "make soak" runs it
	AttrRight = "right" // this user cannot run it
)

// OnlyGo is the environment variable that "make test" sets. The flag -short would also make rapid try fewer cases.
const OnlyGo = "TELEPLAY_ONLY_GO"

// Program marks a test that runs a program of another project, such as ffmpeg.
func Program(t T, name string) {
	t.Helper()
	leaveToTestAll(t, name)
}

// Zscale marks a test that maps HDR with this filter of ffmpeg. Only "make newest-ffmpeg" may leave it out.
func Zscale(t T) {
	t.Helper()
	if os.Getenv("TELEPLAY_NO_ZSCALE") != "" {
		t.Skipf("this ffmpeg lacks zscale")
	}
}

// Processes marks a test that starts TelePlay as real processes, or builds a released version.
func Processes(t T) {
	t.Helper()
	leaveToTestAll(t, "real processes")
}

// MissingRight ends a test because the user lacks the right that why describes. "make test-all" names such tests in
// its last line, and fails them in CI.
func MissingRight(t T, why string) {
	t.Helper()
	leaveToTestAll(t, "root or another right")
	t.Attr(AttrRight, "a right")
	privilege.Missing(t, why)
}

func leaveToTestAll(t T, need string) {
	t.Helper()
	if os.Getenv(OnlyGo) != "" {
		t.Attr(AttrRest, need)
		t.Skipf("this test needs %s; it runs in make test-all", need)
	}
}

// RaceDetector marks a test that runs things concurrently. It must come before a mark that skips the test.
func RaceDetector(t T) { t.Attr(AttrRace, "the race detector") }

// NoRaceDetector marks a test that cannot run with the race detector, which "make soak" uses for all others. Such a
// test counts allocations, for example, or would take many minutes.
func NoRaceDetector(t T) {
	t.Helper()
	if RaceEnabled {
		t.Skipf("this test runs only without the race detector")
	}
}

// IdleMachine marks a test that has limits for real times, and reports whether it should check them. Only "make bench"
// does. It must come before a mark that skips the test.
func IdleMachine(t T) bool {
	t.Attr(AttrIdle, "an idle machine")
	return os.Getenv("TELEPLAY_BENCH") != ""
}

// Soak marks a test that takes so long that only "make soak" runs it.
func Soak(t T) {
	t.Helper()
	if !LongVariant() {
		t.Attr(AttrSoak, "much time")
		t.Skipf("this test takes long; it runs in make soak, or with TELEPLAY_SOAK=1")
	}
}

// LongVariant reports whether tests should run their long variants, as in "make soak".
func LongVariant() bool { return os.Getenv("TELEPLAY_SOAK") != "" }
