package admin

import (
	"fmt"
	"net"
	"net/netip"
	"strconv"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/ring"
)

type ClusterCommand struct {
	Invite   inviteCommand   `cmd:"" help:"Print an invitation for another machine. Run it on the leader, while the node runs."`
	Join     joinCommand     `cmd:"" help:"Join a library with an invitation, and save the settings, while no node runs."`
	Withdraw withdrawCommand `cmd:"" help:"Withdraw all open invitations. Run it on the leader, while the node runs."`
	Secret   secretCommand   `cmd:"" help:"Make a secret for a cluster, and print the two settings that another node needs."`
}

type secretCommand struct{}

// Run prints the settings CLUSTER_SECRET and CLUSTER_SEEDS to stdout, as lines for the file .env,
// and instructions to stderr.
func (secretCommand) Run(p *cli.Program) error {
	s, _, _ := config.Read(p.Env, ".") // the command "teleplay cluster secret" ignores problems in the settings
	fmt.Fprintf(p.Stdout, "CLUSTER_SECRET=%s\nCLUSTER_SEEDS=%s\n", config.NewSecret(), seedAddress(&s))
	fmt.Fprintln(p.Stderr,
		"Put these two lines into the file .env of the other machine. It needs no other settings.\nAdd the first line to the file .env of this machine, too, and restart its node.")
	if s.ClusterSecret != "" {
		fmt.Fprintln(p.Stderr, "This machine has a CLUSTER_SECRET already. Use that one on the other machine instead of the new one.")
	}
	return nil
}

// seedAddress returns the address at which other nodes reach this one, in the form that
// CLUSTER_SEEDS needs. If this machine has no such address, seedAddress returns a placeholder.
func seedAddress(s *config.Settings) string {
	at := s.Addresses().Used
	if !at.IsValid() {
		return "ADDRESS-OF-THIS-MACHINE"
	}
	if port := netip.AddrPort(s.ClusterBind).Port(); port != 0 && port != ring.DefaultPort {
		return net.JoinHostPort(at.String(), strconv.Itoa(int(port)))
	}
	return at.String()
}
