package api

import (
	"cmp"
	"context"
	"net/netip"

	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/slicesx"
)

// machineRoutes invite and remove machines.
type machineRoutes struct{}

type machinesJSON struct {
	Machines    []machines.Machine `json:"machines"`
	Invitations []invitationJSON   `json:"invitations"`
	Removal     *machines.Removal  `json:"removal,omitempty"`
	Alone       bool               `json:"alone"`
	Address     netip.Addr         `json:"address"`
	HasVPN      bool               `json:"has_vpn"`
	InContainer bool               `json:"in_container"`
	Ports       []string           `json:"ports"`
}

type invitationJSON struct {
	ID      int32  `json:"id"`
	Site    string `json:"site"`
	Expires Time   `json:"expires_at"`
	Line    string `json:"line,omitempty"`
}

func newInvitationJSON(i machines.Invitation) invitationJSON {
	return invitationJSON{i.ID, i.Site, Time{i.Expires}, i.Line}
}

// withMachines returns a handler that calls h for administrators.
func withMachines(h func(context.Context, *request, *machines.Service) error) handler {
	return func(ctx context.Context, q *request) error {
		s, err := q.library().Machines(q.viewer)
		if err != nil {
			return err
		}
		return h(ctx, q, s)
	}
}

// listMachines handles GET /api/admin/machines.
func (machineRoutes) listMachines(ctx context.Context, q *request, s *machines.Service) error {
	o, err := s.Overview(ctx, q.viewer.User.ID)
	invitations := slicesx.Map(o.Invitations, newInvitationJSON)
	return q.respond(200, machinesJSON{o.Machines, invitations, o.Removal, o.Alone, o.Address, o.HasVPN, o.InContainer, o.Ports}, err)
}

// invite handles POST /api/admin/invitations.
func (machineRoutes) invite(ctx context.Context, q *request, s *machines.Service) error {
	var in struct {
		Site            string `json:"site"`
		Address         string `json:"address"`
		ChangeAddresses bool   `json:"change_addresses"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	in.Site = cmp.Or(in.Site, q.site())
	made, err := s.Invite(ctx, machines.Wish(in))
	return q.respond(201, newInvitationJSON(made), err)
}

// withdraw handles DELETE /api/admin/invitations/{id}.
func (machineRoutes) withdraw(ctx context.Context, q *request, s *machines.Service) error {
	id, err := q.pathID()
	if err != nil {
		return err
	}
	return q.respondEmpty(s.Withdraw(ctx, id))
}

// remove handles POST /api/admin/nodes/{node}/remove.
func (machineRoutes) remove(_ context.Context, q *request, s *machines.Service) error {
	var in machines.Consent
	if err := q.readBody(&in); err != nil {
		return err
	}
	if in.MayLose < 0 {
		return invalidField("may_lose", "may_lose must be a number of files")
	}
	return q.respond(202, struct{}{}, s.Remove(q.viewer.User.ID, q.UserValue("node").(string), in))
}
