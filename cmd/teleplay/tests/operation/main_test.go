// These tests start real processes.
// They are about running one node: the command line, set-up, doctor, demo, import, and the limits of a machine.
package operation_test

import (
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
)

func TestMain(m *testing.M) { proctest.Main(m) }
