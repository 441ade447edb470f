package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"sync"
	"syscall"
	"time"
)

// process is a child process of tpbench that ends when its standard input is closed. So the child
// also ends when tpbench is killed.
type process struct {
	cmd    *exec.Cmd
	stdin  io.Closer
	stdout io.Reader
	wait   func() // returns when the process has ended; may be called several times
}

// startProcess starts the program name in the directory dir, with the environment variables env. If
// env is nil, the program gets the environment variables of tpbench.
func startProcess(stderr io.Writer, dir string, env []string, name string, args ...string) (_ *process, err error) {
	p := &process{cmd: exec.Command(name, args...)}
	p.cmd.Stderr, p.cmd.Dir, p.cmd.Env = stderr, dir, env
	// With its own process group, the child does not get the signal of Ctrl-C. Only tpbench gets
	// it, and then stops its children in order.
	p.cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if p.stdin, err = p.cmd.StdinPipe(); err != nil {
		return nil, err
	}
	if p.stdout, err = p.cmd.StdoutPipe(); err != nil {
		return nil, err
	}
	if err := p.cmd.Start(); err != nil {
		return nil, fmt.Errorf("cannot start %s: %w", name, err)
	}
	p.wait = sync.OnceFunc(func() { p.cmd.Wait() })
	return p, nil
}

// startSelf starts another process of tpbench, with args as its command line.
func startSelf(stderr io.Writer, args ...string) (*process, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	return startProcess(stderr, "", nil, self, args...)
}

// untilEOF returns a context that ends when the standard input of this process is closed.
func untilEOF(ctx context.Context) context.Context {
	ctx, stop := context.WithCancel(ctx)
	go func() {
		defer stop()
		io.Copy(io.Discard, os.Stdin)
	}()
	return ctx
}

// stop closes the standard input of the process, which ends it, and waits for the end. After
// waitTimeout it kills the process.
func (p *process) stop() {
	p.stdin.Close()
	defer p.killAfterTimeout().Stop()
	p.wait()
}

// kill ends the process at once, as a crash would: the process cannot save anything.
func (p *process) kill() {
	p.cmd.Process.Kill()
	p.wait()
}

// killAfterTimeout kills the process after waitTimeout, unless the caller stops the returned timer
// before.
func (p *process) killAfterTimeout() *time.Timer {
	return time.AfterFunc(waitTimeout, func() { p.cmd.Process.Kill() })
}

func (p *process) pid() int { return p.cmd.Process.Pid }

// waitTimeout limits each wait for another process, for example for its start, its end, a login or
// the bot's reply to a message. After this time the benchmark fails, or kills a process that does
// not end.
const waitTimeout = 30 * time.Second
