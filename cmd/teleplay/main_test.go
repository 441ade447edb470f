package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// asProgram is the name of an environment variable that makes the test binary run as teleplay. So
// tests can start and kill teleplay as a real process, without building the program.
const asProgram = "TELEPLAY_TEST_AS_PROGRAM"

func TestMain(m *testing.M) {
	if os.Getenv(asProgram) != "" {
		main()
		return
	}
	if os.Getenv(inNamespace) != "" {
		go endWithParent()
	}
	os.Setenv(asProgram, "1")
	// fasthttp's first response starts a goroutine that never ends, so it must not be written on a simulated clock.
	_, _ = new(fasthttp.Response).WriteTo(io.Discard)
	os.Exit(m.Run())
}

// process is a running teleplay process.
type process struct {
	t      *testing.T
	cmd    *exec.Cmd
	lines  chan []byte // lines that the process has printed to stdout
	ended  chan struct{}
	stdin  io.Closer
	mu     sync.Mutex
	stderr bytes.Buffer
}

func startProcess(t *testing.T, env []string, args ...string) *process {
	t.Helper()
	return startProcessUnder(t, ":", env, args...)
}

// startProcessUnder starts a shell that first runs the commands in before and then becomes
// teleplay.
func startProcessUnder(t *testing.T, before string, env []string, args ...string) *process {
	t.Helper()
	if t.Name() != journeyName {
		needs.Processes(t)
	}
	shell := append([]string{"-c", before + `; exec "$0" "$@"`, os.Args[0]}, args...)
	p := &process{t: t, cmd: exec.Command("/bin/sh", shell...), lines: make(chan []byte, 64), ended: make(chan struct{})}
	p.cmd.Env = slices.Concat(cleanEnv(), []string{"FFMPEG_PATH=off"}, env) // a node with ffmpeg first tries its encoder for seconds
	p.cmd.Dir = t.TempDir()
	p.cmd.Stderr = writerFunc(func(b []byte) (int, error) {
		p.mu.Lock()
		defer p.mu.Unlock()
		return p.stderr.Write(b)
	})
	stdout, err := p.cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if p.stdin, err = p.cmd.StdinPipe(); err != nil {
		t.Fatal(err)
	}
	if err := p.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	go func() {
		s := bufio.NewScanner(stdout)
		for s.Scan() {
			p.lines <- append([]byte(nil), s.Bytes()...)
		}
		p.cmd.Wait()
		close(p.ended)
	}()
	t.Cleanup(func() {
		p.cmd.Process.Kill()
		<-p.ended
		if t.Failed() {
			t.Logf("log of %s:\n%s", strings.Join(args, " "), p.log())
		}
	})
	return p
}

type writerFunc func([]byte) (int, error)

func (f writerFunc) Write(b []byte) (int, error) { return f(b) }

func (p *process) log() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.stderr.String()
}

// cleanEnv returns the environment variables of this process, without settings such as
// TELEGRAM_BOT_TOKEN.
func cleanEnv() []string {
	env, _ := withoutNodeSettings(os.Environ())
	return env
}

// readLine waits for the next line that the process prints to stdout, and decodes the line as JSON.
func (p *process) readLine(out any) {
	p.t.Helper()
	select {
	case b := <-p.lines:
		if err := json.Unmarshal(b, out); err != nil {
			p.t.Fatalf("the process printed %q, which is not the expected JSON: %v", b, err)
		}
	case <-p.ended:
		p.t.Fatalf("the process ended before it printed the expected line: %v\n%s", p.cmd.ProcessState, p.log())
	case <-time.After(wait.Limit):
		p.t.Fatalf("the process printed nothing\n%s", p.log())
	}
}

// waitExit waits until the process ends and returns its exit code.
func (p *process) waitExit() int {
	p.t.Helper()
	select {
	case <-p.ended:
	case <-time.After(wait.Limit):
		p.t.Fatalf("the process does not end\n%s", p.log())
	}
	return p.cmd.ProcessState.ExitCode()
}

func (p *process) hasEnded() bool {
	select {
	case <-p.ended:
		return true
	default:
		return false
	}
}

func (p *process) kill() {
	p.cmd.Process.Kill()
	<-p.ended
}

// telegramProcess is a fake Telegram in its own process.
type telegramProcess struct {
	*process
	fakeReady
	control controlAPI
}

func startTelegram(t *testing.T, args ...string) *telegramProcess {
	t.Helper()
	key := filepath.Join(t.TempDir(), "telegram.pem")
	p := startProcess(t, nil, append([]string{"fake-telegram", "--json", "--listen=127.0.0.1:0", "--control=127.0.0.1:0", "--public-key-out=" + key}, args...)...)
	f := &telegramProcess{process: p}
	p.readLine(&f.fakeReady)
	f.control = controlAPI{f.ControlURL}
	return f
}

// nodeSettings returns the environment variables for a node that uses this fake Telegram.
func (f *telegramProcess) nodeSettings(dir string, port int) []string {
	var helpers []string
	for _, b := range f.Bots[1:] {
		helpers = append(helpers, b.Token)
	}
	return []string{
		fmt.Sprintf("TELEGRAM_API_ID=%d", f.APIID), "TELEGRAM_API_HASH=" + f.APIHash,
		fmt.Sprintf("TELEGRAM_STORAGE_CHANNEL_ID=%d", f.ChannelID),
		"TELEGRAM_BOT_TOKEN=" + f.Bots[0].Token, "TELEGRAM_HELPER_BOT_TOKENS=" + strings.Join(helpers, ","),
		"TELEGRAM_DC_ADDR=" + f.DCAddrs[0], "TELEGRAM_PUBLIC_KEY_FILE=" + f.PublicKeyFile,
		"JWT_SECRET=0123456789abcdef0123456789abcdef", "FFMPEG_PATH=off", "DATA_DIR=" + dir,
		"SERVER_HOST=127.0.0.1", fmt.Sprintf("SERVER_PORT=%d", port), fmt.Sprintf("WEB_BASE_URL=http://127.0.0.1:%d", port),
		"CACHE_MEMORY=64MiB", "CACHE_DISK_SIZE=0", "PRIVATE_BIND=127.0.0.1:0",
	}
}

func (f *telegramProcess) getJSON(t *testing.T, path string, out any) {
	t.Helper()
	if err := f.control.do(t.Context(), http.MethodGet, path, nil, out); err != nil {
		t.Fatal(err)
	}
}

// countCalls returns the number of successful calls of a method by the main bot.
func (f *telegramProcess) countCalls(t *testing.T, method string) int {
	t.Helper()
	var stats struct {
		Accounts map[int64]struct{ Methods map[string]struct{ OK int } }
	}
	f.getJSON(t, "/stats", &stats)
	return stats.Accounts[f.Bots[0].ID].Methods[method].OK
}

func waitNode(t *testing.T, p *process, port int) {
	t.Helper()
	waitServing(t, p, fmt.Sprintf("http://127.0.0.1:%d", port))
}

func waitServing(t *testing.T, p *process, url string) {
	t.Helper()
	wait.Until(t, "the node is ready", func() bool {
		if p.hasEnded() {
			t.Fatalf("the process ended before the node was ready: %v\n%s", p.cmd.ProcessState, p.log())
		}
		return callJSON(t.Context(), http.MethodGet, url+"/ready", "", nil, nil) == nil
	})
}

// runCommand runs a command line of teleplay inside the test process.
func runCommand(t *testing.T, env []string, args ...string) (status int, stdout, stderr string) {
	t.Helper()
	ctx, stop := signal.NotifyContext(t.Context(), syscall.SIGUSR2)
	defer stop()
	ctx, cancel := context.WithTimeout(ctx, wait.Limit)
	defer cancel()
	var out, errs bytes.Buffer
	p := program{args, env, strings.NewReader(""), &out, &errs}
	t.Chdir(t.TempDir())
	status = p.run(ctx)
	return status, out.String(), errs.String()
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
