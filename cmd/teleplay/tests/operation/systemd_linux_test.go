package operation_test

import (
	"crypto/rand"
	"fmt"
	"net"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// listenAsSystemd returns a socket of the test, and the variable that names it.
func listenAsSystemd(t *testing.T) (net.PacketConn, string) {
	name := "@" + rand.Text()
	conn := check.Must(net.ListenPacket("unixgram", name))(t)
	t.Cleanup(func() { conn.Close() })
	check.OK(t, conn.SetDeadline(time.Now().Add(wait.Limit)))
	return conn, "NOTIFY_SOCKET=" + name
}

func nextMessage(t *testing.T, conn net.PacketConn) string {
	t.Helper()
	b := make([]byte, 100)
	n, _, err := conn.ReadFrom(b)
	check.OK(t, err)
	return string(b[:n])
}

func TestNodeTellsSystemdThatItHasStarted(t *testing.T) {
	fix := newDoctorFixture(t)
	fresh := func(more ...string) []string {
		return append(more, "TELEGRAM_DC_ADDR="+fix.DCAddrs[0], "TELEGRAM_PUBLIC_KEY_FILE="+fix.PublicKeyFile,
			"SERVER_HOST=127.0.0.1", fmt.Sprint("SERVER_PORT=", freeport.For(t)))
	}
	for name, env := range map[string][]string{
		"a leader":        fix.NodeSettings(fix.dir, fix.port),
		"the set-up page": fresh(),
		"a follower whose leader is off": fresh("CLUSTER_SECRET="+config.NewSecret(),
			fmt.Sprint("CLUSTER_BIND=127.0.0.1:", freeport.For(t)), fmt.Sprint("CLUSTER_SEEDS=127.0.0.1:", freeport.For(t))),
	} {
		t.Run(name, func(t *testing.T) {
			conn, variable := listenAsSystemd(t)
			proctest.StartProcess(t, append(env, variable), "serve")
			check.Equal(t, nextMessage(t, conn), "READY=1")
		})
	}
}

func TestServiceAndDoctorNameTheDropIn(t *testing.T) {
	fix, disk := newDoctorFixture(t), proctest.MountSmallDisk(t, "1m")
	check.OK(t, syscall.Mount("", disk, "", syscall.MS_REMOUNT|syscall.MS_RDONLY, ""))
	conn, variable := listenAsSystemd(t)
	cache := filepath.Join(disk, "cache")
	env := append(fix.NodeSettings(fix.dir, fix.port), "CACHE_DISK_SIZE=1GiB", "CACHE_DISK_DIR="+cache, variable)

	node := proctest.StartProcess(t, append(env, "TELEPLAY_IN_SANDBOX=1"), "serve")
	if status := node.WaitExit(); status != 1 || !strings.Contains(node.Log(), "BindPaths="+cache+"\n") {
		t.Errorf("the service ended with exit code %d, want 1 and the drop-in in its log", status)
	}
	check.Must(conn.WriteTo([]byte("nothing before"), conn.LocalAddr()))(t)
	check.Equal(t, nextMessage(t, conn), "nothing before")

	// The operator asks doctor before the restart, so the former node still runs.
	defer check.Must(config.LockDataDir(fix.dir))(t)()
	_, findings := runDoctor(t, env)
	checkOneFault(t, findings, "read-only file system", "CACHE_DISK_DIR")
	_, findings = runDoctor(t, append(env, "CACHE_DISK_DIR=/disk", "TELEPLAY_UNIT=LoadState=loaded\nProtectSystem=strict\nReadWritePaths="+fix.dir))
	checkOneFault(t, findings, "does not let the service write to /disk (CACHE_DISK_DIR)", "BindPaths=/disk")
}
