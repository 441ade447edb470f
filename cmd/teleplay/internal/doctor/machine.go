package doctor

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/service"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/systemd"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/config/system"
	"github.com/teleplay/teleplay/internal/health"
	"github.com/teleplay/teleplay/internal/server"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// This file has the checks of teleplay doctor for the data directory, the disk cache, the clock,
// the ports and the node that runs on this machine.

// teleplay doctor warns if the disk of the data directory has fewer free bytes than minFreeSpace.
// The disk cache also leaves this much free.
const minFreeSpace = 1 << 30

// checkSandbox reports the paths that this command can use, but the package's service cannot. It returns true if there are none.
func (d *doctor) checkSandbox() bool {
	blocked, risky := systemd.CheckUnit(&d.settings)
	for _, p := range risky {
		d.warn("data", p.Problem(), p.Cure())
	}
	for _, p := range blocked {
		d.fault("data", p.Problem(), p.Cure())
	}
	if len(blocked) > 0 {
		d.unchecked("data", "everything else: the other checks need these paths", "")
	}
	return len(blocked) == 0
}

// checkServiceRights names the paths that this command uses as an administrator, but the service of Windows with its own account.
func (d *doctor) checkServiceRights() {
	for _, p := range d.service.Outside(d.settings.Paths()) {
		d.unchecked("data", "whether the account of the service may use "+p.String(), "if the service fails to, run: "+service.GrantCommand(p))
	}
}

// checkDataDir checks the data directory and locks it until unlock is called. If another process
// uses the directory, checkDataDir asks that process for its status instead, because it probably is
// a running node.
func (d *doctor) checkDataDir(ctx context.Context) (unlock func()) {
	dir := string(d.settings.DataDir)
	unlock, err := config.LockDataDir(dir)
	switch {
	case errors.As(err, new(config.DirInUseError)):
		d.dirInUse = true
		d.askNode(ctx)
		return func() {}
	case err != nil:
		d.faultOf("data", err, "")
		return func() {}
	}
	if w := config.DataDirWarning(dir); w != "" {
		d.warn("data", w, "if that is a problem, set DATA_DIR to a directory that belongs to this user")
	}
	switch free, err := cache.FreeSpace(dir); {
	case err != nil:
		d.fault("data", withoutPrefix(err), "")
	case free < minFreeSpace:
		d.warn("data",
			fmt.Sprintf("the disk of DATA_DIR has only %s left", teleplay.FormatSize(free)),
			"delete other files: the database grows with the library")
	default:
		d.ok("data", fmt.Sprintf("the data directory is writable and has %s of free space", teleplay.FormatSize(free)))
	}
	return unlock
}

// teleplay doctor reports a fault if the clock of this machine differs from Telegram's by more than
// maxSkew.
const maxSkew = 30 * time.Second

// reportWrongClock reports a wrong clock. skew is how far the clock is behind Telegram's.
func (d *doctor) reportWrongClock(skew time.Duration) {
	direction := "fast"
	if skew > 0 {
		direction = "slow"
	}
	d.fault("clock",
		fmt.Sprintf("the clock of this machine is %v %s, compared with Telegram's clock",
			skew.Abs().Round(time.Second), direction),
		"synchronize the clock with the network: "+system.ClockCommand)
}

// checkDiskCache checks that a node can open the disk cache in CACHE_DISK_DIR. It does nothing if
// this setting is empty, or if the disk cache is turned off.
func (d *doctor) checkDiskCache() {
	if _, _, on := d.settings.DiskCache(); d.settings.DiskDir == "" || !on {
		return
	}
	if err := server.CheckDiskCache(&d.settings, d.dirInUse, d.log); err != nil {
		d.fault("data", withoutPrefix(err), "")
		return
	}
	d.ok("data", "the disk cache in CACHE_DISK_DIR is writable")
}

// checkPorts checks that the ports of SERVER_PORT and PRIVATE_BIND are free. If a node is running,
// checkPorts instead checks that this node listens on the SERVER_PORT that the settings now have.
func (d *doctor) checkPorts() {
	if d.node != nil {
		_, want, _ := net.SplitHostPort(d.settings.Address())
		if _, has, _ := net.SplitHostPort(d.node.Address); has != want {
			d.warn("ports",
				"the running node listens on port "+has+", but the settings say port "+want,
				"restart the node, so that it reads the new settings")
			return
		}
		d.ok("ports", "the node listens on port "+want)
	}
	if d.dirInUse {
		return
	}
	for _, p := range []struct{ name, addr string }{{"SERVER_PORT", d.settings.Address()}, {"PRIVATE_BIND", string(d.settings.MetricsBind)}} {
		if err := config.CheckFree(p.addr); err != nil {
			d.fault("ports", p.name+": "+withoutPrefix(err), "")
			continue
		}
		d.ok("ports", "the port of "+p.addr+" is free")
	}
}

// askNode asks the running node that uses the data directory for its status, and reports the node's
// problems.
func (d *doctor) askNode(ctx context.Context) {
	s := d.nodeStatus(ctx)
	if s == nil {
		d.unchecked("node",
			"a process uses the directory DATA_DIR, but no node with that directory responds at the address in PRIVATE_BIND",
			"stop that process and run doctor again, or set PRIVATE_BIND to an address with a free port and restart the node")
		return
	}
	d.node = s
	for _, p := range s.Problems {
		d.reportProblem(p)
	}
	d.ok("node", fmt.Sprintf("the node has been running since %s, version %s", s.Started.Local().Format(time.DateTime), s.Version))
}

// nodeStatus returns nil unless a node with the same data directory responds.
func (d *doctor) nodeStatus(ctx context.Context) *health.Status {
	var s health.Status
	if err := httpcall.JSON(ctx, http.MethodGet, d.metricsURL("/status"), "", nil, &s); err != nil || s.DataDir != config.RealPath(d.settings.DataDir) {
		return nil
	}
	return &s
}

func (d *doctor) metricsURL(path string) string {
	return "http://" + string(d.settings.MetricsBind) + path
}
