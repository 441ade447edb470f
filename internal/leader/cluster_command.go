package leader

import (
	"errors"
	"net/http"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// MachinesPath is the path prefix of the metrics port for requests of the command teleplay cluster.
const MachinesPath = "/machines/"

// Invited is the response to the command teleplay cluster invite.
type Invited struct {
	machines.Invitation
	Question string // if not empty, no invitation was made, and the operator must confirm this first
}

func answerMachinesCall(r *http.Request, s *machines.Service) (any, error) {
	ctx, query := r.Context(), r.URL.Query()
	switch r.Method + " " + strings.TrimPrefix(r.URL.Path, MachinesPath) {
	case "GET overview":
		return s.Overview(ctx, 0)
	case "POST invite":
		made, err := s.Invite(ctx, machines.Wish{Site: query.Get("site"), Address: query.Get("address"), ChangeAddresses: query.Has("yes")})
		if e, ok := errors.AsType[*teleplay.Error](err); ok && e.Code == "addresses_change" {
			return Invited{Question: e.Detail}, nil
		}
		return Invited{Invitation: made}, err
	case "POST withdraw":
		id, _ := strconv.ParseInt(query.Get("id"), 10, 32) // invalid input gives 0, which matches no invitation
		return nil, s.Withdraw(ctx, int32(id))
	}
	return nil, errUnknownCommand
}
