// These tests start real processes.
// They are about what keeps files from being lost: uploads, backups, restores and rebuilds.
package backups_test

import (
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
)

func TestMain(m *testing.M) { proctest.Main(m) }
