package cluster

import (
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestWrongLibraryNamesTheSettingToChange(t *testing.T) {
	c := openAlone(t)
	c.library.open(&config.Settings{Channel: -1001})
	c.library.noteLeader(-1002)
	if problem := c.library.problem(); !strings.Contains(problem, "TELEGRAM_STORAGE_CHANNEL_ID=-1002") {
		t.Errorf("got the problem %q", problem)
	}
	check.Equal(t, c.gate.IsExcluded(), true)
	c.library.noteLeader(-1001)
	check.Equal(t, []any{c.library.problem(), c.gate.IsExcluded()}, []any{"", false})
}
