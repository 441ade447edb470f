package proctest

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// maxUnreadLines is more than a long upload prints. A process must be able to end although its test reads no line.
const maxUnreadLines = 1 << 15

// Process is a running teleplay process.
type Process struct {
	T      *testing.T
	Cmd    *exec.Cmd
	Lines  chan []byte // lines that the process has printed to stdout
	Ended  chan struct{}
	Stdin  io.Closer
	mu     sync.Mutex
	stderr bytes.Buffer
}

func StartProcess(t *testing.T, env []string, args ...string) *Process {
	t.Helper()
	return StartProcessUnder(t, ":", env, args...)
}

// StartProcessUnder starts a shell that first runs the commands in before and then becomes
// teleplay.
func StartProcessUnder(t *testing.T, before string, env []string, args ...string) *Process {
	t.Helper()
	if t.Name() != journeyName {
		needs.Processes(t)
	}
	command := append([]string{cmp.Or(os.Getenv(BuiltProgram), os.Args[0])}, args...)
	if before != ":" { // Windows has no such shell
		command = append([]string{"/bin/sh", "-c", before + `; exec "$0" "$@"`}, command...)
	}
	p := &Process{T: t, Cmd: exec.Command(command[0], command[1:]...), Lines: make(chan []byte, maxUnreadLines), Ended: make(chan struct{})}
	p.Cmd.Env = slices.Concat(cleanEnv(), []string{"FFMPEG_PATH=off"}, env) // a node with ffmpeg first tries its encoder for seconds
	p.Cmd.Dir = t.TempDir()
	p.Cmd.Stderr = writerFunc(func(b []byte) (int, error) {
		p.mu.Lock()
		defer p.mu.Unlock()
		return p.stderr.Write(b)
	})
	stdout, err := p.Cmd.StdoutPipe()
	check.OK(t, err)
	if p.Stdin, err = p.Cmd.StdinPipe(); err != nil {
		t.Fatal(err)
	}
	check.OK(t, p.Cmd.Start())
	go func() {
		s := bufio.NewScanner(stdout)
		for s.Scan() {
			select {
			case p.Lines <- bytes.Clone(s.Bytes()):
			default:
				t.Errorf("%s has printed more than %d lines that the test has not read", args, maxUnreadLines)
				p.Cmd.Process.Kill()
			}
		}
		p.Cmd.Wait()
		close(p.Ended)
	}()
	t.Cleanup(func() {
		p.Cmd.Process.Kill()
		<-p.Ended
		if t.Failed() {
			t.Logf("log of %s:\n%s", strings.Join(args, " "), p.Log())
		}
	})
	return p
}

type writerFunc func([]byte) (int, error)

func (f writerFunc) Write(b []byte) (int, error) { return f(b) }

func (p *Process) Log() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.stderr.String()
}

// cleanEnv returns the environment variables of this process, without settings such as
// TELEGRAM_BOT_TOKEN.
func cleanEnv() []string {
	env, _ := demo.WithoutNodeSettings(os.Environ())
	return env
}

// ReadLine waits for the next line that the process prints to stdout, and decodes the line as JSON.
func (p *Process) ReadLine(out any) {
	p.T.Helper()
	select {
	case b := <-p.Lines:
		if err := json.Unmarshal(b, out); err != nil {
			p.T.Fatalf("the process printed %q, which is not the expected JSON: %v", b, err)
		}
	case <-p.Ended:
		p.T.Fatalf("the process ended before it printed the expected line: %v\n%s", p.Cmd.ProcessState, p.Log())
	case <-time.After(wait.Limit):
		p.T.Fatalf("the process printed nothing\n%s", p.Log())
	}
}

// WaitExit waits until the process ends and returns its exit code.
func (p *Process) WaitExit() int {
	p.T.Helper()
	select {
	case <-p.Ended:
	case <-time.After(wait.Limit):
		p.T.Fatalf("the process does not end\n%s", p.Log())
	}
	return p.Cmd.ProcessState.ExitCode()
}

func (p *Process) HasEnded() bool {
	select {
	case <-p.Ended:
		return true
	default:
		return false
	}
}

func (p *Process) Kill() {
	p.Cmd.Process.Kill()
	<-p.Ended
}

func WaitNode(t *testing.T, p *Process, port int) {
	t.Helper()
	WaitServing(t, p, fmt.Sprintf("http://127.0.0.1:%d", port))
}

// WaitServing waits until the node says twice that it is ready. A release that begins to lead during a request does not check its bot.
func WaitServing(t *testing.T, p *Process, url string) {
	t.Helper()
	for range 2 {
		wait.Until(t, "the node is ready", func() bool {
			if p.HasEnded() {
				t.Fatalf("the process ended before the node was ready: %v\n%s", p.Cmd.ProcessState, p.Log())
			}
			return httpcall.JSON(t.Context(), http.MethodGet, url+"/ready", "", nil, nil) == nil
		})
	}
}

// MemoryBytes returns a value from the file /proc/PID/status of the process, such as VmRSS, in
// bytes.
func (p *Process) MemoryBytes(t *testing.T, name string) int64 {
	t.Helper()
	b, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", p.Cmd.Process.Pid))
	check.OK(t, err)
	_, rest, _ := strings.Cut(string(b), "\n"+name+":")
	n, err := strconv.ParseInt(strings.Fields(rest)[0], 10, 64)
	check.OK(t, err)
	return n << 10
}

// Shell runs a shell script. The test fails if the script fails.
func Shell(t *testing.T, script string) {
	t.Helper()
	if out, err := exec.Command("/bin/sh", "-c", script).CombinedOutput(); err != nil {
		t.Fatalf("the shell script failed: %s: %v: %s", script, err, out)
	}
}

// Stop sends SIGTERM to the process and waits until it ends.
func (p *Process) Stop() {
	p.T.Helper()
	check.OK(p.T, p.Cmd.Process.Signal(syscall.SIGTERM))
	if status := p.WaitExit(); status != 0 {
		p.T.Errorf("after SIGTERM the process ended with exit code %d\n%s", status, p.Log())
	}
}

// Finish types the input, waits for the exit code status, and returns what the process has printed: its results if it should
// succeed, and otherwise its errors.
func (p *Process) Finish(status int, input string) string {
	p.T.Helper()
	fmt.Fprint(p.Stdin.(io.Writer), input)
	p.Stdin.Close()
	var out strings.Builder
	timeout := time.After(wait.Limit)
	for ended := false; !ended || len(p.Lines) > 0; {
		select {
		case line := <-p.Lines:
			fmt.Fprintf(&out, "%s\n", line)
		case <-p.Ended:
			ended = true
		case <-timeout:
			p.T.Fatalf("%v does not end\n%s", p.Cmd.Args[1:], p.Log())
		}
	}
	if got := p.WaitExit(); got != status {
		p.T.Fatalf("%v ended with exit code %d, want %d\n%s%s", p.Cmd.Args[1:], got, status, &out, p.Log())
	}
	if status != 0 {
		return p.Log()
	}
	return out.String()
}
