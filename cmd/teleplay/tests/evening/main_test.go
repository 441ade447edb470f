// This test starts real processes. It uses three nodes for 45 minutes, so it is a part of "make soak" by itself.
package evening_test

import (
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
)

func TestMain(m *testing.M) { proctest.Main(m) }
