package machines

import (
	"context"
	"net/netip"
	"slices"
)

// AddressChange is a node that restarts with another address.
type AddressChange struct {
	Node, Name string // Node is "" for a leader that was alone
	From, To   netip.Addr
}

// Readdressing is what an invitation has changed. It is undone if the invitation ends unused, because the address may be mistyped.
type Readdressing struct {
	Changes []AddressChange // the leader last
	Known   []string        // the ids of the machines at that time
}

// Withdraw ends an open invitation. The nodes restart with their earlier addresses, unless a later invitation needs the present ones.
func (s *Service) Withdraw(ctx context.Context, id int32) error {
	if err := s.o.Catalog.Withdraw(ctx, id); err != nil {
		return err
	}
	s.restoreAddresses(ctx)
	return nil
}

// restoreAddresses undoes the changes of the invitations that were withdrawn or have expired. After an error, Run tries again.
func (s *Service) restoreAddresses(ctx context.Context) {
	_ = s.o.Catalog.UndoReaddressings(ctx, func(ended []Readdressing) error {
		all := s.o.Cluster.Machines()
		if slices.ContainsFunc(all[1:], func(m Machine) bool { return m.Running && !slices.Contains(ended[0].Known, m.ID) }) {
			return nil // it has come by its settings, so the addresses work
		}
		for _, m := range slices.Backward(all) {
			var changes []AddressChange
			for _, r := range ended {
				isOther := func(c AddressChange) bool { return c.Node != m.ID && (c.Node != "" || m.ID != all[0].ID) }
				changes = append(changes, slices.DeleteFunc(slices.Clone(r.Changes), isOther)...)
			}
			if len(changes) == 0 {
				continue
			}
			from, to := changes[0].From, changes[len(changes)-1].To
			if now, err := s.o.Cluster.Addresses(ctx, m.ID); err != nil || now.Fixed || now.Used != to || from == to || !from.IsValid() {
				continue
			}
			if err := s.o.Cluster.UseAddress(ctx, m.ID, from); err != nil && m.ID == all[0].ID {
				return err // a follower that fails stays in the VPN, where the others reach it too
			}
		}
		return nil
	})
}
