package ffmpeg_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/teleplay/teleplay/internal/media/ffmpeg"
)

func TestProcessHasNoSecretsAndIsLimited(t *testing.T) {
	t.Setenv("JWT_SECRET", "the secret")
	t.Setenv("http_proxy", "the proxy")
	t.Setenv("LIBVA_DRIVER_NAME", "iHD")
	in, opened, _ := waitingInput()
	process := start(t, programs(t), listPackets(in))
	<-opened
	dir := fmt.Sprintf("/proc/%d/", process.PID())
	read := func(path string) string {
		b, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		return string(b)
	}
	if env := read(dir + "environ"); strings.Contains(env, "the ") || strings.Contains(env, "HOME") || !strings.Contains(env, "LIBVA_DRIVER_NAME=iHD") {
		t.Errorf("the environment is %q, want only what drivers need", env)
	}
	if program, _ := os.Readlink(dir + "exe"); filepath.Base(program) != "ffmpeg" {
		t.Errorf("the process is %s, want ffmpeg itself", program)
	}
	if err := os.WriteFile(dir+"cwd/file", nil, 0o600); err == nil {
		t.Error("the working directory takes a file")
	}
	if files, _ := os.ReadDir(dir + "cwd"); len(files) > 0 {
		t.Errorf("the working directory has %v", files)
	}
	for _, limit := range []string{`data size +\d+ +\d+`, `file size +\d+ +\d+`, `core file size +0 +0`} {
		if limits := read(dir + "limits"); !regexp.MustCompile("Max " + limit).MatchString(limits) {
			t.Errorf("no limit %q in\n%s", limit, limits)
		}
	}
	nice := func(dir string) int {
		_, stat, _ := strings.Cut(read(dir+"stat"), ") ")
		n, _ := strconv.Atoi(strings.Fields(stat)[16])
		return n
	}
	if got, want := nice(dir), min(nice("/proc/self/")+5, 19); got != want {
		t.Errorf("the nice value is %d, want %d", got, want)
	}
	if score := read(dir + "oom_score_adj"); score != "1000\n" {
		t.Errorf("oom_score_adj is %q, want 1000", score)
	}
}

// The script uses neither its input nor its output after its first line, so only Linux can end it.
func TestProcessEndsWithAKilledNode(t *testing.T) {
	node := exec.Command(os.Args[0])
	node.Env = append(os.Environ(), "FFMPEG_TEST_NODE="+standIn(t, "7.1", "", "echo; exec sleep 3600"))
	stdin, _ := node.StdinPipe()
	defer stdin.Close()
	stdout, _ := node.StdoutPipe()
	if err := node.Start(); err != nil {
		t.Fatal(err)
	}
	defer node.Wait()
	defer node.Process.Kill()
	var pid int
	if _, err := fmt.Fscan(stdout, &pid); err != nil {
		t.Fatal(err)
	}
	process, err := unix.PidfdOpen(pid, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer unix.Close(process)
	node.Process.Kill()
	ended, err := 0, error(unix.EINTR)
	for err == unix.EINTR {
		ended, err = unix.Poll([]unix.PollFd{{Fd: int32(process), Events: unix.POLLIN}}, 120_000)
	}
	if ended != 1 {
		unix.PidfdSendSignal(process, unix.SIGKILL, nil, 0)
		t.Errorf("the process has outlived its node (%v)", err)
	}
}

func TestProcessNeedsNoTemporaryDirectory(t *testing.T) {
	path := standIn(t, "7.1", "", "pwd")
	t.Setenv("TMPDIR", filepath.Join(filepath.Dir(path), "missing"))
	if out, err := run(t, find(t, ffmpeg.Options{Path: path}), listPackets(inputOf(nil))); out != "/\n" || err != nil {
		t.Errorf("got %q, %v", out, err)
	}
}
