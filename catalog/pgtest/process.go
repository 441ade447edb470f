package pgtest

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/user"
	"strconv"
	"syscall"
)

// process is a shell script that runs PostgreSQL or PgBouncer for a test. The script stops the
// server and ends when its standard input closes, which also happens if the test process is killed.
type process struct {
	cmd    *exec.Cmd
	stdin  io.WriteCloser
	stdout *bufio.Reader
}

// startProcess starts a shell script that runs PostgreSQL or PgBouncer in dir. If the tests run as
// root, the script runs as the user postgres, who then owns dir, because both programs refuse to
// run as root.
func startProcess(dir, script string, args ...string) (*process, error) {
	p := &process{cmd: exec.Command("/bin/sh", append([]string{"-c", script, "sh"}, args...)...)}
	// With a process group of its own, the server does not get Ctrl-C from the terminal; the script stops the
	// server when the tests end.
	p.cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if os.Geteuid() == 0 {
		u, err := user.Lookup("postgres")
		if err != nil {
			return nil, fmt.Errorf("PostgreSQL cannot run as root, and there is no user postgres: %w", err)
		}
		uid, _ := strconv.Atoi(u.Uid)
		gid, _ := strconv.Atoi(u.Gid)
		p.cmd.SysProcAttr.Credential = &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}
		if err := os.Chown(dir, uid, gid); err != nil {
			return nil, err
		}
	}
	stdout, err := p.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	p.stdout = bufio.NewReader(stdout)
	if p.stdin, err = p.cmd.StdinPipe(); err != nil {
		return nil, err
	}
	return p, p.cmd.Start()
}

// waitFor reads the next line that the script prints, and fails if the line is not word.
func (p *process) waitFor(word string) error {
	line, _ := p.stdout.ReadString('\n')
	if line == word+"\n" {
		return nil
	}
	rest, _ := io.ReadAll(p.stdout)
	return fmt.Errorf("the script that runs the test server did not print %q, but: %s%s(the script ended with: %v)", word, line, rest, p.cmd.Wait())
}

// Close stops the server that the script runs, and deletes the server's files.
func (p *process) Close() error {
	p.stdin.Close()
	return p.cmd.Wait()
}
