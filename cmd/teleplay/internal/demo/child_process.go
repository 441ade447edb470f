package demo

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"sync"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/internal/config/system"
)

// The last keptLines lines that a child process has printed to stderr are kept. If the child
// process ends unexpectedly, the error message shows these lines.
const keptLines = 8

// childProcess is another process of this program that this process has started. Its standard input
// is a pipe from this process. With the flag --until-eof, the child process ends when this pipe is
// closed, so it also ends when this process is killed.
type childProcess struct {
	name  string
	cmd   *exec.Cmd
	stdin io.Closer
	ended chan struct{}

	mu        sync.Mutex
	lastLines []string
}

// startChild starts another process of this program, with the command line args and in the
// directory dir. It copies the stderr of that process to log, and calls line for each line of its
// stdout.
func startChild(name string, log io.Writer, env []string, dir string, line func([]byte), args ...string) (*childProcess, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	c := &childProcess{name: name, cmd: exec.Command(self, args...), ended: make(chan struct{})}
	c.cmd.Env, c.cmd.Dir = env, dir
	// With a process group of its own, the child process does not get ctrl-c from the terminal: the parent stops its
	// child processes in the right order.
	c.cmd.SysProcAttr = system.OwnGroup()
	stdout, err := c.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	stderr, err := c.cmd.StderrPipe()
	if err != nil {
		return nil, err
	}
	if c.stdin, err = c.cmd.StdinPipe(); err != nil {
		return nil, err
	}
	if err := c.cmd.Start(); err != nil {
		return nil, fmt.Errorf("cannot start the process %s: %w", name, err)
	}
	var pipes sync.WaitGroup
	pipes.Go(func() { c.readLines(stdout, line) })
	pipes.Go(func() { c.readLines(stderr, func(b []byte) { c.remember(string(b)); fmt.Fprintf(log, "%s\n", b) }) })
	go func() {
		pipes.Wait()
		c.cmd.Wait()
		close(c.ended)
	}()
	return c, nil
}

func (c *childProcess) readLines(r io.Reader, each func([]byte)) {
	s := bufio.NewScanner(r)
	s.Buffer(nil, 1<<20)
	for s.Scan() {
		if each != nil {
			each(append([]byte(nil), s.Bytes()...))
		}
	}
	io.Copy(io.Discard, r) // the Scanner stops at a line that is too long: discard the rest of the output, so that the child process does not block
}

func (c *childProcess) remember(line string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.lastLines = append(c.lastLines, line)
	if len(c.lastLines) > keptLines {
		c.lastLines = c.lastLines[1:]
	}
}

func (c *childProcess) hasEnded() bool {
	select {
	case <-c.ended:
		return true
	default:
		return false
	}
}

// failure returns the error that a child process has ended unexpectedly, with its exit state and
// its last lines on stderr.
func (c *childProcess) failure() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	text := fmt.Sprintf("teleplay: the process %s has ended (%v).", c.name, c.cmd.ProcessState)
	if len(c.lastLines) > 0 {
		text += " Its last messages:\n  " + strings.Join(c.lastLines, "\n  ")
	}
	return cli.Exit(1, text)
}

// stop closes the input of the child process, and kills it if it has not ended after the time wait.
// stop returns when the child process has ended.
func (c *childProcess) stop(wait time.Duration) {
	c.stdin.Close()
	select {
	case <-c.ended:
	case <-time.After(wait):
		c.cmd.Process.Kill()
		<-c.ended
	}
}
