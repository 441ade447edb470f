package ffmpeg

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"time"
)

// maxWait is the longest time that one Read waits for output. A flood wait of Telegram is usually shorter.
const maxWait = 3 * time.Minute

// maxMemory limits the writable memory of a process, except on macOS. A limit of the address space would break the drivers of graphics cards.
const maxMemory = 4 << 30

// ErrNoOutput means that a Read has waited for 3 minutes.
var ErrNoOutput = errors.New("ffmpeg has written nothing for too long")

// driverVariables are the only environment variables that a process inherits. Libraries and drivers need them.
var driverVariables = []string{
	"LD_LIBRARY_PATH", "DYLD_LIBRARY_PATH", "LIBVA_DRIVER_NAME", "LIBVA_DRIVERS_PATH", "CUDA_VISIBLE_DEVICES",
	"SYSTEMROOT", "USERPROFILE", // Windows takes the latter for temporary files
}

// Process is a running ffmpeg, ffprobe or vips. The process pauses while nobody reads its output.
type Process struct {
	pid     int
	stdout  *os.File
	maxWait time.Duration
	kill    context.CancelCauseFunc // the first cause is the error of the process
	ended   chan struct{}           // closed when the process, its readers and its directory are gone
	err     error                   // set before ended is closed
	cpu     time.Duration           // set before ended is closed
}

// launch describes a process.
type launch struct {
	program    string
	args, env  []string
	in         *inputServer // may be nil
	stdin      io.Reader    // nil, or an *os.File
	parent     string       // of its working directory
	maxWait    time.Duration
	background bool // see Command
	confined   confinement
}

func (l launch) start(ctx context.Context) (*Process, error) {
	dir, remove := emptyDirectory(l.parent)
	stdout, childStdout, err := os.Pipe()
	if err != nil {
		remove()
		return nil, fmt.Errorf("start ffmpeg: %w", err)
	}
	defer childStdout.Close()
	ctx, kill := context.WithCancelCause(ctx)
	var stderr lastLines
	cmd := exec.CommandContext(ctx, l.program, l.args...)
	cmd.Dir, cmd.Env, cmd.Stdin, cmd.Stdout, cmd.Stderr = dir, append(environment(), l.env...), l.stdin, childStdout, watchedLines{&stderr, kill}
	cmd.WaitDelay = time.Minute // a child of a wrapper script may keep stderr open
	isolate(cmd)
	process := &Process{stdout: stdout, maxWait: l.maxWait, kill: kill, ended: make(chan struct{})}
	started := make(chan error)
	go func() {
		defer close(process.ended)
		defer remove()
		defer kill(nil)
		runtime.LockOSThread() // Linux kills the process when the thread that started it ends
		defer runtime.UnlockOSThread()
		if err := l.confined.start(cmd, l.in); err != nil {
			started <- err
			return
		}
		process.pid = cmd.Process.Pid
		limit(ctx, process.pid, l.background) // before ffmpeg gets a byte of the film, and while vips loads its libraries
		if runtime.GOOS != "windows" {        // there the process may not have entered it yet
			remove() // the process can now create no file there, and a killed node leaves nothing
		}
		started <- nil
		process.err = wait(ctx, cmd, l.in, kill, &stderr)
		if state := cmd.ProcessState; state != nil {
			process.cpu = state.UserTime() + state.SystemTime()
		}
	}()
	if err := <-started; err != nil {
		process.Close()
		return nil, fmt.Errorf("start ffmpeg: %w", err)
	}
	return process, nil
}

// wait serves the input until the process has ended, and returns why it has failed.
func wait(ctx context.Context, cmd *exec.Cmd, in *inputServer, kill func(error), stderr *lastLines) error {
	if in != nil {
		serving, stop := context.WithCancel(context.Background())
		served := make(chan struct{})
		go func() {
			defer close(served)
			in.serve(serving, kill)
		}()
		defer func() { stop(); <-served }()
	}
	err := cmd.Wait()
	switch {
	case cmd.ProcessState != nil && cmd.ProcessState.Success():
		return nil
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case in == nil:
		return fmt.Errorf("%w: %s", err, stderr.text(""))
	}
	return failure(cmd.ProcessState, stderr.text(in.url(0)))
}

func environment() []string {
	env := []string{"MESA_SHADER_CACHE_DISABLE=true", "CUDA_CACHE_DISABLE=1"} // these drivers would write to the user's home
	for _, name := range driverVariables {
		if value, ok := os.LookupEnv(name); ok {
			env = append(env, name+"="+value)
		}
	}
	return env
}

// emptyDirectory returns a working directory for a process. If the disk is full or read-only, it returns the root directory.
func emptyDirectory(parent string) (dir string, remove func()) {
	dir, err := os.MkdirTemp(parent, "teleplay-ffmpeg-")
	if err != nil {
		return string(os.PathSeparator), func() {}
	}
	return dir, func() { os.Remove(dir) }
}

// PID returns the id of the process.
func (p *Process) PID() int { return p.pid }

// Read reads the standard output. After its last byte, Read returns io.EOF if the process has succeeded. Otherwise it returns
// the unchanged error of the input, ErrReadLimit, ErrNoOutput, the cause of the end of the context, or an error with the last
// lines of stderr, which wraps ErrDamaged if the film is at fault.
func (p *Process) Read(b []byte) (int, error) {
	timer := time.AfterFunc(p.maxWait, func() { p.kill(ErrNoOutput) })
	defer timer.Stop()
	n, err := p.stdout.Read(b)
	if err == io.EOF {
		<-p.ended
		if p.err != nil {
			err = p.err
		}
	}
	return n, err
}

// Close kills the process, and returns when it has ended and all readers of its input are closed. It may be called more than
// once, and while a Read waits.
func (p *Process) Close() error {
	p.kill(os.ErrClosed)
	<-p.ended
	p.stdout.Close()
	return nil
}
