// These tests start real processes.
// They are about several nodes: joining, leading, failing, keeping files at home, and attached channels.
package cluster_test

import (
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
)

func TestMain(m *testing.M) { proctest.Main(m) }
