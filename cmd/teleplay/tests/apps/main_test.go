// These tests start real processes.
// They are about what other programs get from a node: players, downloaders, proxies, Jellyfin's apps and WebDAV.
package apps_test

import (
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
)

func TestMain(m *testing.M) { proctest.Main(m) }
