// Package privilege skips tests that need a right which the current user does not have, for example
// the right to mount a file system. TelePlay's own tests use it through internal/testkit/needs.
package privilege

import (
	"os"
)

// test has the methods of *testing.T that Missing uses. With this interface, package privilege does
// not import package testing, which only test files may import.
type test interface {
	Helper()
	Name() string
	Fatalf(format string, args ...any)
	Skipf(format string, args ...any)
}

// Missing skips a test because the current user lacks the right that need describes. If the
// environment variable CI is "true", Missing lets the test fail instead. If the environment
// variable TELEPLAY_SKIPPED has the path of a file, Missing adds the test's name and the text of
// need to this file. "make test-all" sets this variable and prints the file at the end.
func Missing(t test, need string) {
	t.Helper()
	if os.Getenv("CI") == "true" {
		t.Fatalf("in CI no test may be skipped, so give the user of CI the right that this test lacks: %s", need)
	}
	if name := os.Getenv("TELEPLAY_SKIPPED"); name != "" {
		f, err := os.OpenFile(name, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
		if err != nil {
			t.Fatalf("%v", err)
		}
		defer f.Close()
		if _, err := f.WriteString(t.Name() + " (" + need + ")\n"); err != nil {
			t.Fatalf("%v", err)
		}
	}
	t.Skipf("%s", need)
}
