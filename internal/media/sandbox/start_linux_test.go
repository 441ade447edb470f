package sandbox_test

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/sandbox"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestStartReportsAMissingProgram(t *testing.T) {
	if err := sandbox.Check(); err != nil {
		t.Skip(err)
	}
	if err := (sandbox.Policy{}).Start(exec.Command(t.TempDir() + "/missing")); err == nil || !strings.Contains(err.Error(), "missing: no such file") {
		t.Errorf("got %v, want the reason", err)
	}
}

func BenchmarkStart(b *testing.B) {
	confined := sandbox.Policy{Programs: []string{"/bin/true"}, Private: []string{b.TempDir()}}.Start
	for name, start := range map[string]func(*exec.Cmd) error{"plain": (*exec.Cmd).Start, "confined": confined} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				cmd := exec.Command("/bin/true")
				check.OK(b, start(cmd))
				check.OK(b, cmd.Wait())
			}
		})
	}
}
