package api

import (
	"context"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/access/visitor"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// loginNetwork says from where a client wants to log in. Only the node that the client has connected to can tell.
type loginNetwork struct {
	network     teleplay.Network
	unencrypted bool // see visitor.Request.IsUnencrypted
}

// String returns the value of headerNetwork.
func (n loginNetwork) String() string {
	return strconv.FormatBool(n.unencrypted) + "," + string(n.network)
}

func parseLoginNetwork(header string) loginNetwork {
	unencrypted, network, _ := strings.Cut(header, ",")
	return loginNetwork{teleplay.Network(network), unencrypted == "true"}
}

// loginNetwork may ask the system for its addresses, so only the routes for logins call it.
func (o *origins) loginNetwork(q *request) loginNetwork {
	if c, ok := q.forwardedClient(); ok {
		return c.login
	}
	r := o.proxies.Visitor(q.RequestCtx)
	return loginNetwork{r.Network(), r.IsUnencrypted()}
}

// checkNewLogin fails if others on the internet could read a new login. Existing logins are never checked, so that nobody is logged out.
func (o *origins) checkNewLogin(q *request) error {
	if !o.publicHTTPLogins && o.loginNetwork(q).unencrypted {
		return visitor.ErrUnencrypted
	}
	return nil
}

// newLogin returns a handler that calls h only if checkNewLogin agrees. So a refused request uses up no code and no link.
func (o *origins) newLogin(h handler) handler {
	return func(ctx context.Context, q *request) error {
		if err := o.checkNewLogin(q); err != nil {
			return err
		}
		return h(ctx, q)
	}
}
