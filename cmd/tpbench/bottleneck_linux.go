package main

import (
	"fmt"
	"os"
	"os/exec"
	"strconv"

	"golang.org/x/sys/unix"
)

// openDevice creates the bottleneck's TUN device with its addresses and routes. Call it only in a new network namespace.
func (b *bottleneck) openDevice() (*os.File, error) {
	request, err := unix.NewIfreq(fmt.Sprint("line", b.number))
	if err != nil {
		return nil, err
	}
	request.SetUint16(unix.IFF_TUN | unix.IFF_NO_PI)
	fd, err := unix.Open("/dev/net/tun", unix.O_RDWR|unix.O_NONBLOCK|unix.O_CLOEXEC, 0)
	if err != nil {
		return nil, fmt.Errorf("open /dev/net/tun: %w", err)
	}
	if err := unix.IoctlIfreq(fd, unix.TUNSETIFF, request); err != nil {
		unix.Close(fd)
		return nil, fmt.Errorf("create a TUN device: %w", err)
	}
	tun := os.NewFile(uintptr(fd), "tun")
	// The device's own queue is so long that only the bottleneck drops packets.
	const script = `set -e; PATH=$PATH:/usr/sbin:/sbin
		ip link set lo up; ip link set line$0 addrgenmode none || true; ip link set line$0 txqueuelen 10000 up
		ip address add 10.$0.0.1 dev line$0; ip route add 10.$0.1.2 dev line$0 src 10.$0.0.1 congctl lock cubic
		ip address add 10.$0.1.1 dev line$0; ip route add 10.$0.0.2 dev line$0 src 10.$0.1.1 congctl lock cubic`
	if out, err := exec.Command("sh", "-c", script, strconv.Itoa(b.number)).CombinedOutput(); err != nil {
		tun.Close()
		return nil, fmt.Errorf("route through a TUN device with the program ip: %w: %s", err, out)
	}
	return tun, nil
}
