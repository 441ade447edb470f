package proctest

import (
	"bytes"
	"io"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// inNamespace is the name of an environment variable. It is set in a test process that runs in its
// own namespaces.
const inNamespace = "TELEPLAY_TEST_IN_NAMESPACE"

// Isolated runs the test again in a new process, which has its own namespaces for networks and
// processes. In this second run isolated returns true, and in the first run false. When the second
// run ends, its network devices and processes disappear, even after a crash.
func Isolated(t *testing.T) bool {
	t.Helper()
	needs.Processes(t)
	if os.Getenv(inNamespace) != "" {
		return true
	}
	if os.Geteuid() != 0 {
		needs.MissingRight(t, "making network namespaces needs root")
	}
	needs.NoRaceDetector(t) // it makes the nodes too slow
	t.Parallel()
	c := exec.CommandContext(t.Context(), "unshare", "--net", "--pid", "--fork", "--kill-child", "--mount-proc",
		"/bin/sh", "-c", `PATH=$PATH:/usr/sbin && mount -t tmpfs tmpfs /run && ip link set lo up && exec "$0" "$@"`,
		os.Args[0], "-test.run=^"+t.Name()+"$", "-test.v", "-test.timeout=0")
	for _, v := range os.Environ() {
		if !strings.HasPrefix(v, asProgram+"=") {
			c.Env = append(c.Env, v)
		}
	}
	c.Env = append(c.Env, inNamespace+"=here")
	// The second process ends when this pipe is closed. So it also ends when this process ends.
	alive, err := c.StdinPipe()
	check.OK(t, err)
	defer alive.Close()
	output, err := c.CombinedOutput()
	t.Logf("%s", output)
	if err != nil && !bytes.Contains(output, []byte("=== RUN")) {
		t.Fatalf("%v. This test needs root, the right to create namespaces, and the packages that make deps installs.", err)
	}
	if err != nil {
		t.Fail()
	}
	return false
}

// endWithParent ends this process when the test process that started it has ended.
func endWithParent() {
	_, _ = io.Copy(io.Discard, os.Stdin)
	os.Exit(1)
}
