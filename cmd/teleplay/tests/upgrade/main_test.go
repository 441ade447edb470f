// These tests start real processes.
// They are about upgrades: the releases are built from the git history, and this version opens what they have stored.
package upgrade_test

import (
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
)

func TestMain(m *testing.M) { proctest.Main(m) }
