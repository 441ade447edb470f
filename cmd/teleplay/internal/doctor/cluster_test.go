package doctor

import (
	"testing"

	"github.com/teleplay/teleplay/internal/health"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/node/api"
)

func TestAStallIsOnlyAWarning(t *testing.T) {
	var found []Finding
	d := doctor{report: func(f Finding) { found = append(found, f) }}
	d.reportProblem(api.Problem{Kind: health.AlarmStalls, Text: "The cause."})
	check.Equal(t, found, []Finding{{"node", StateWarning, "The cause.", ""}})
}
