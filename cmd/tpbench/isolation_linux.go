package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"syscall"

	"golang.org/x/sys/unix"
)

// runIsolated runs the command line of this process again, on one CPU and in new namespaces. The new process gets the number
// of another CPU in the flag with the given name.
func runIsolated(ctx context.Context, flag string) error {
	var allowed unix.CPUSet
	if err := unix.SchedGetaffinity(0, &allowed); err != nil {
		return err
	}
	var cpus []string
	for i := 0; len(cpus) < allowed.Count(); i++ {
		if allowed.IsSet(i) {
			cpus = append(cpus, strconv.Itoa(i))
		}
	}
	if len(cpus) < 2 {
		return errors.New("this benchmark needs two CPUs")
	}
	return runInNamespaces(ctx, []string{"taskset", "--cpu-list", cpus[0]}, flag+"="+cpus[len(cpus)-1])
}

// runInNamespaces runs the command line of this process again, with one more flag, in new namespaces: for the network, so that
// it can change routes, and for process IDs, so that no child outlives it. launcher is a command that runs it; nil = none.
func runInNamespaces(ctx context.Context, launcher []string, flag string) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	unshare := []string{"unshare", "--map-root-user", "--net", "--pid", "--mount-proc", "--fork", "--kill-child", self}
	args := slices.Concat(launcher, unshare, os.Args[1:], []string{flag})
	cmd := exec.CommandContext(ctx, args[0], args[1:]...)
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	cmd.Cancel, cmd.WaitDelay = func() error { return nil }, waitTimeout // the new process gets Ctrl-C too, and first deletes its files
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := cmd.Run(); err != nil {
		return fmt.Errorf("the benchmark has failed; if unshare was refused above, run it as root: %w", err)
	}
	return nil
}

// setRoutes sets the congestion control towards cubicSource and renoSource, in the new network namespace of this process.
// With BBR, which is the default of some systems, nginx would need several times the CPU time.
func setRoutes() error {
	return errors.Join(setRoute(cubicSource, "cubic"), setRoute(renoSource, "reno"))
}

func setRoute(viewer, control string) error {
	const script = `PATH=$PATH:/usr/sbin:/sbin; ip link set lo up && ip route replace table local local $0 dev lo src 127.0.0.1 congctl lock $1`
	if out, err := exec.Command("sh", "-c", script, viewer, control).CombinedOutput(); err != nil {
		return fmt.Errorf("choose the congestion control with the program ip: %w: %s", err, out)
	}
	ln, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		return err
	}
	defer ln.Close()
	dialer := net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(viewer)}}
	client, err := dialer.Dial("tcp", ln.Addr().String())
	if err != nil {
		return err
	}
	defer client.Close()
	server, err := ln.AcceptTCP()
	if err != nil {
		return err
	}
	defer server.Close()
	raw, err := server.SyscallConn()
	if err != nil {
		return err
	}
	var name string
	err = raw.Control(func(fd uintptr) { name, _ = unix.GetsockoptString(int(fd), unix.IPPROTO_TCP, unix.TCP_CONGESTION) })
	if err == nil && name != control {
		err = fmt.Errorf("connections use the congestion control %q instead of %s", name, control)
	}
	return err
}

// pin lets all threads of the process run only on one CPU.
func (p *process) pin(cpu int) error {
	if out, err := exec.Command("taskset", "--all-tasks", "--pid", "--cpu-list", strconv.Itoa(cpu), strconv.Itoa(p.pid())).CombinedOutput(); err != nil {
		return fmt.Errorf("move a server to its CPU: %w: %s", err, out)
	}
	return nil
}
