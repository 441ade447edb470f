package demo

import (
	"os/exec"
	"testing"
)

func TestFailureOfAChildProcess(t *testing.T) {
	cmd := exec.Command("sh", "-c", "exit 3")
	if err := cmd.Run(); cmd.ProcessState == nil {
		t.Fatal(err)
	}
	for want, lines := range map[string][]string{
		"teleplay: the process node has ended (exit status 3).":                              nil,
		"teleplay: the process node has ended (exit status 3). Its last messages:\n  a\n  b": {"a", "b"},
	} {
		c := &childProcess{name: "node", cmd: cmd, lastLines: lines}
		if got := c.failure().Error(); got != want {
			t.Errorf("the error is %q, want %q", got, want)
		}
	}
}
