package doctor

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
)

// typedInTerminal returns a terminal in which somebody has typed a text.
func typedInTerminal(t *testing.T, text string) *os.File {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	keyboard, err := os.OpenFile("/dev/ptmx", os.O_RDWR, 0)
	must(err)
	t.Cleanup(func() { keyboard.Close() })
	must(unix.IoctlSetPointerInt(int(keyboard.Fd()), unix.TIOCSPTLCK, 0))
	n, err := unix.IoctlGetInt(int(keyboard.Fd()), unix.TIOCGPTN)
	must(err)
	terminal, err := os.OpenFile(fmt.Sprint("/dev/pts/", n), os.O_RDWR|unix.O_NOCTTY, 0)
	must(err)
	t.Cleanup(func() { terminal.Close() })
	_, err = keyboard.WriteString(text)
	must(err)
	return terminal
}

func TestLiveCheckAsksInTerminal(t *testing.T) {
	const endOfInput = "\x04"
	for typed, agrees := range map[string]bool{"yes\n": true, " Y\n": true, "no\n": false, "\n": false, endOfInput: false} {
		var asked strings.Builder
		err := confirmLive(t.Context(), &cli.Program{Stdin: typedInTerminal(t, typed), Stderr: &asked})
		if (err == nil) != agrees || !strings.Contains(asked.String(), "posts a test file") {
			t.Errorf("after the question %q and the answer %q, the error is %v", &asked, typed, err)
		}
	}
}
