package peer

import (
	"math"
	"testing"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func TestIDsInHeadersAllocateNothing(t *testing.T) {
	needs.NoRaceDetector(t)
	var req fasthttp.Request
	allocs := testing.AllocsPerRun(100, func() {
		setID(&req, headerDocument, math.MinInt64)
		if parseID(&req, headerDocument) != math.MinInt64 || parseID(&req, headerLibrary) != 0 {
			t.Fatal("an id has changed")
		}
	})
	if allocs != 0 {
		t.Errorf("%v allocations, want none", allocs)
	}
}
