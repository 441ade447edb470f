package machines

import (
	"context"
	"crypto/rand"
	"fmt"
	"net/netip"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/cluster/invitation"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const invitationLife = 24 * time.Hour

// Invitation is an invitation that still works.
type Invitation struct {
	ID      int32
	Site    string
	Expires time.Time
	Line    string // only Invite knows it
}

// Wish describes the machine to invite.
type Wish struct {
	Site    string // "" = the leader's
	Address string // at which the machine reaches the leader; "" = the leader chooses
	// ChangeAddresses allows nodes of an existing cluster to restart with other addresses.
	ChangeAddresses bool
}

// Invite makes an invitation. If addresses must change and the wish does not allow that, it fails with the code
// "addresses_change", and names them.
func (s *Service) Invite(ctx context.Context, w Wish) (Invitation, error) {
	c, all := s.o.Cluster, s.o.Cluster.Machines()
	site, err := siteNamed(w.Site, all)
	if err != nil {
		return Invitation{}, err
	}
	all = slices.DeleteFunc(all, func(m Machine) bool { return m.OnlyNoted }) // their addresses say nothing about those of today
	secondHouse := site != all[0].Site && len(Sites(all)) == 1
	at, changes, err := s.planAddresses(ctx, all, w.Address, secondHouse)
	if err != nil {
		return Invitation{}, err
	}
	for _, change := range changes {
		if _, err := c.SettingsFor(change.To); err != nil { // the leader would refuse that node afterwards
			return Invitation{}, err
		}
	}
	if len(changes) > 0 && !c.IsAlone() && !w.ChangeAddresses {
		return Invitation{}, askForChanges(changes)
	}
	line := invitation.Line{Leader: netip.AddrPortFrom(at, c.GossipPort())}
	if line.Key, err = c.Key(); err != nil {
		return Invitation{}, err
	}
	rand.Read(line.Token[:])
	made, err := s.o.Catalog.AddInvitation(ctx, line.Token.Hash(s.o.Secret), site, invitationLife)
	if err == nil && len(changes) > 0 {
		err = s.o.Catalog.NoteReaddressing(ctx, made.ID, Readdressing{changes, idsOf(all)})
	}
	if err != nil {
		return Invitation{}, err
	}
	for _, change := range changes {
		if err := c.UseAddress(ctx, change.Node, change.To); err != nil {
			_ = s.Withdraw(ctx, made.ID) // nobody has its line
			return Invitation{}, conflict("%s cannot save its settings: %v", change.Name, err)
		}
	}
	made.Line = line.String()
	s.o.Log.Info("a machine is invited", "site", site)
	return made, nil
}

// planAddresses returns the leader's address for an invitation, and the nodes that must restart, the leader last.
func (s *Service) planAddresses(ctx context.Context, all []Machine, given string, secondHouse bool) (at netip.Addr, changes []AddressChange, _ error) {
	own, err := s.o.Cluster.Addresses(ctx, all[0].ID)
	if err != nil {
		return at, nil, err
	}
	at = own.Used
	if given != "" {
		at, _ = netip.ParseAddr(strings.TrimSpace(given))
	} else if secondHouse {
		at = own.ForOtherHouses()
	}
	switch {
	case !at.IsValid(), at.IsUnspecified(), at.IsMulticast(), at.Zone() != "":
		return at, nil, teleplay.Fail(teleplay.ErrInvalid, "", fmt.Sprintf(
			"Name the IP address at which the new machine reaches %s, like 192.168.1.20. For another house, that is its address in the VPN.", all[0].Name))
	case at != own.Used && own.Fixed:
		return at, nil, conflict("CLUSTER_ADVERTISE or CLUSTER_BIND gives %s the address %v. Change it there, and restart that node.",
			all[0].Name, own.Used)
	}
	if secondHouse && (own.IsVPN(at) || at != own.Used) { // a container does not see the VPN
		if changes, err = s.movesIntoVPN(ctx, all[1:]); err != nil {
			return at, nil, err
		}
	}
	if at != own.Used || s.o.Cluster.IsAlone() {
		changes = append(changes, AddressChange{all[0].ID, all[0].Name, own.Used, at})
	}
	return at, changes, nil
}

// movesIntoVPN leaves out the nodes that only their operators can change. The test of the ports names them if they must.
func (s *Service) movesIntoVPN(ctx context.Context, followers []Machine) (changes []AddressChange, _ error) {
	for _, m := range followers {
		switch a, err := s.o.Cluster.Addresses(ctx, m.ID); {
		case a.Fixed:
		case err != nil:
			return nil, conflict("%s does not answer, or has another version, and may need another address for a second house. "+
				"Start it with the leader's version, or remove it.", m.Name)
		case len(a.VPN) == 0:
			return nil, conflict("With several houses every node runs the VPN, but %s has none. Start the VPN there.", m.Name)
		case a.ForOtherHouses() != a.Used:
			changes = append(changes, AddressChange{m.ID, m.Name, a.Used, a.ForOtherHouses()})
		}
	}
	return changes, nil
}

func askForChanges(changes []AddressChange) error {
	list := slicesx.Map(changes, func(c AddressChange) string { return fmt.Sprintf("%s (%v)", c.Name, c.To) })
	return teleplay.Fail(teleplay.ErrConflict, "addresses_change", fmt.Sprintf("These nodes must restart with new addresses for the other nodes: %s. "+
		"Browsers and televisions keep the addresses that they use.", strings.Join(list, ", ")))
}

// Sites returns the sites of some machines, sorted.
func Sites(all []Machine) (sites []string) {
	for _, m := range all {
		sites = append(sites, m.Site)
	}
	slices.Sort(sites)
	return slices.Compact(sites)
}

// siteName matches what a file of settings gives back unchanged.
var siteName = regexp.MustCompile(`^[\pL\pN](?:[\pL\pM\pN ._’-]{0,28}[\pL\pM\pN])?$`)

// siteNamed returns the site that a person means. Another spelling of a known one must not make a new house.
func siteNamed(name string, all []Machine) (string, error) {
	plain := func(name string) string {
		return strings.ReplaceAll(strings.Join(strings.Fields(name), " "), "'", "’")
	}
	name = plain(name)
	for _, m := range all {
		if name == "" || strings.EqualFold(name, plain(m.Site)) {
			return m.Site, nil
		}
	}
	if !siteName.MatchString(name) {
		return "", teleplay.Fail(teleplay.ErrInvalid, "", "The name of a house has at most 30 letters, digits, spaces and hyphens, like: Lake house")
	}
	return name, nil
}
