package sandbox

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"

	"github.com/landlock-lsm/go-landlock/landlock"
	ll "github.com/landlock-lsm/go-landlock/landlock/syscall"

	"github.com/teleplay/teleplay/internal/media/sandbox/reexec"
)

// self is the running program, also after an upgrade has replaced its file.
const self = "/proc/self/exe"

// devices are patterns for the harmless devices, and for those of VAAPI, QSV, NVENC and V4L2.
const devices = `/dev/null /dev/zero /dev/random /dev/urandom /dev/dri /dev/kfd /dev/nvidia* /dev/dxg /dev/video* /dev/media* /dev/dma_heap`

// Check returns why this machine cannot confine a program, or nil.
func Check() error {
	if _, err := ll.LandlockGetABIVersion(); err != nil {
		return fmt.Errorf("the kernel has no Landlock, or a filter refuses its calls (%w)", err)
	}
	_, err := os.Stat(self)
	return err
}

// Start does what cmd.Start does, but confines the process. It starts the running program again, which confines itself and then
// becomes cmd's program. A confined thread of the node could start that too, but the program could then read the thread's memory.
func (p Policy) Start(cmd *exec.Cmd) error {
	// The library's own calls confine all threads, and need packages that are initialised late: see package reexec.
	fd, _, err := landlock.V10.BestEffort().NewRulesetFD(p.rules()...)
	if err != nil || fd < 0 {
		return errors.Join(errors.New("the kernel has not accepted the rules for Landlock"), err)
	}
	ruleset := os.NewFile(uintptr(fd), "ruleset")
	defer ruleset.Close()
	report, childReport, err := os.Pipe()
	if err != nil {
		return err
	}
	defer report.Close()
	program := cmd.Path
	cmd.Path, cmd.Args, cmd.ExtraFiles = self, append([]string{reexec.Name, program}, cmd.Args[1:]...), []*os.File{ruleset, childReport}
	err = cmd.Start()
	childReport.Close()
	if err != nil {
		return err
	}
	if failure, _ := io.ReadAll(report); len(failure) > 0 { // the pipe ends when the program starts, or cmd's context kills the child
		cmd.Wait()
		return fmt.Errorf("%s: %s", program, failure)
	}
	return nil
}

func (p Policy) rules() []landlock.Rule {
	rules := []landlock.Rule{landlock.PathAccess(ll.AccessFSReadDir, "/dev")} // V4L2 looks for its devices
	add := func(paths []string, ofFile, ofDirectory landlock.AccessFSSet) {
		for _, path := range paths {
			if info, err := os.Stat(path); err == nil && info.IsDir() {
				rules = append(rules, landlock.PathAccess(ofFile|ofDirectory, path).IgnoreIfMissing())
			} else if err == nil {
				rules = append(rules, landlock.PathAccess(ofFile, path).IgnoreIfMissing())
			}
		}
	}
	const write = ll.AccessFSReadFile | ll.AccessFSWriteFile | ll.AccessFSTruncate
	add(p.readable(), ll.AccessFSReadFile|ll.AccessFSExecute, ll.AccessFSReadDir)
	add(glob(devices), write|ll.AccessFSIoctlDev, ll.AccessFSReadDir)
	if glob("/dev/nvidiactl /dev/dxg") != nil { // CUDA names its threads through /proc, and shares memory through files
		add([]string{"/proc"}, write, 0)
		add(without(resolve("/dev/shm"), p.Private), write, ll.AccessFSMakeReg|ll.AccessFSRemoveFile)
	}
	if p.Port != 0 {
		rules = append(rules, landlock.ConnectTCP(uint16(p.Port)))
	}
	return rules
}
