package doctor

import (
	"testing"

	"github.com/teleplay/teleplay/internal/server"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/node/api"
)

func TestAStallIsOnlyAWarning(t *testing.T) {
	var found []Finding
	d := doctor{report: func(f Finding) { found = append(found, f) }}
	d.reportProblem(api.Problem{Kind: server.AlarmStalls, Text: "The cause."})
	check.Equal(t, found, []Finding{{"node", StateWarning, "The cause.", ""}})
}
