package works_test

import (
	"runtime"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/works"
)

// allocatedBytes stands for the work of a call, because a test cannot rely on the time that it takes.
func allocatedBytes(call func()) uint64 {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	call()
	runtime.ReadMemStats(&after)
	return after.TotalAlloc - before.TotalAlloc
}

func TestVersionsOfOneFilmCostLinearWork(t *testing.T) {
	needs.NoRaceDetector(t)
	few, many := filesOfOneTitle(versionForms, 200), filesOfOneTitle(versionForms, 800)
	a, b := allocatedBytes(func() { works.Group(few) }), allocatedBytes(func() { works.Group(many) })
	if b > 5*a {
		t.Errorf("four times the files need %d bytes instead of %d", b, a)
	}
}

func TestUnitOfPlainFolderIsFoundQuickly(t *testing.T) {
	needs.NoRaceDetector(t)
	path := []string{"Films", "The Last Lighthouse (2019)"}
	if n := testing.AllocsPerRun(100, func() { works.UnitDepth(path) }); n > 10 {
		t.Errorf("got %v allocations, want at most 10", n)
	}
}
