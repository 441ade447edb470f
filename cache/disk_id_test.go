package cache_test

import (
	"testing"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestTheIDStaysWithTheDirectory(t *testing.T) {
	idOf := func(dir string) string {
		d := openDisk(t, cache.DiskOptions{Dir: dir, Size: 64 * mib})
		check.OK(t, d.Close())
		return d.ID()
	}
	dir := t.TempDir()
	first := idOf(dir)
	check.Equal(t, []bool{first == "", idOf(dir) == first, idOf(t.TempDir()) == first}, []bool{false, true, false})
}
