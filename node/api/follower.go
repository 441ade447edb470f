package api

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"sync"
	"time"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// One node of a cluster, the leader, has the library. The other nodes, the followers, handle the
// requests of clients like this:
//
//  1. A follower sends the bytes of files itself. A ticket contains everything that the follower
//     needs for this. If the client has a login or a public link instead of a ticket, the leader
//     checks the request and gives the follower a ticket, which the follower may use for a minute.
//  2. Every node itself handles requests for the web app, for its health, for the status of the
//     cluster and for the shutdown of a node.
//  3. A follower forwards all other requests to the leader and passes on the response.
//  4. While no node leads, requests that only read and the refresh of a login wait for some
//     seconds. Other requests get an error, so that no change is made twice.
//
// So a client needs the address of only one node, and can continue to use it when another node
// becomes the leader.

const (
	// leaderWait is how long a request that changes nothing waits for a leader. The refresh of a
	// login waits longer, for refreshWait: old apps log out at any response without a new token.
	leaderWait  = 3 * time.Second
	refreshWait = 20 * time.Second
	leaderPoll  = 100 * time.Millisecond // time between two attempts to forward a waiting request to a leader
)

var (
	errNoLeader = access.ErrNoLeader
	// errThisNodeLeads is only for use inside the API: clients never get it.
	errThisNodeLeads = teleplay.Fail(teleplay.ErrUnavailable, "no_leader", "This node has become the leader and handles the request itself.")
)

// Peers gives the API access to the other nodes of the cluster. All fields are required.
type Peers struct {
	// Leader returns the ID of the node that leads now; false = no node leads.
	Leader func() (string, bool)
	// Forward sends a client's request to the node with this ID and writes the response to resp.
	// client is the value of headerClient, which describes the client. peer.Wire implements
	// Forward.
	Forward func(ctx context.Context, node, client string, req *fasthttp.Request, resp *fasthttp.Response) error
	// Call calls the function with this name on another node and returns the response. peer.Wire
	// implements Call.
	Call func(ctx context.Context, node, name string, body []byte) ([]byte, error)
	// Others returns the IDs of the other running nodes.
	Others func() []string
	// CheckServing fails while the leader has another protocol or library than this node. Clients then get its error.
	CheckServing func() error
	// SiteOf returns the site of the node with this ID, or "".
	SiteOf func(node string) string
	// AbsentLeader is called when a request has reached no leader. It returns the name of the machine that has led last,
	// or "" if that is unknown, or if that machine runs without leading.
	AbsentLeader func() string
}

// nameAbsentLeader tells a viewer which machine to look at, instead of errNoLeader. It returns other errors unchanged.
// Outside the home, the viewer needs an access token. It may have expired, because only a leader renews it.
func (a *API) nameAbsentLeader(q *request, err error) error {
	if a.o.Peers == nil || !errors.Is(err, errNoLeader) {
		return err
	}
	name, token := a.o.Peers.AbsentLeader(), cmp.Or(bearerToken(q), string(q.Request.Header.Cookie(accessCookieName(q.https))))
	if name == "" || (!a.access.IsSameSession(token, token) && a.loginNetwork(q).network != teleplay.HomeNetwork) {
		return err
	}
	return wording.Reword(errNoLeader, texts.New(
		"The machine {machine} has the library, but is off or out of reach. Check that it is on and connected.", texts.Values{"machine": name}))
}

// siteOf calls SiteOf. p is nil on a node that runs alone.
func (p *Peers) siteOf(node string) string {
	if p == nil {
		return ""
	}
	return p.SiteOf(node)
}

// checkServing calls CheckServing. p may be nil.
func (p *Peers) checkServing() error {
	if p == nil {
		return nil
	}
	return p.CheckServing()
}

// callOthers sends all other nodes a call without a body, and waits until they have answered or ctx ends. It ignores
// errors, because each node also asks the leader regularly. p may be nil.
func (p *Peers) callOthers(ctx context.Context, name string) {
	if p == nil {
		return
	}
	var calls sync.WaitGroup
	for _, node := range p.Others() {
		calls.Go(func() { _, _ = p.Call(ctx, node, name, nil) })
	}
	calls.Wait()
}

// serveAsFollower handles a request on a node that does not lead: it sends the bytes of a file
// itself and forwards everything else to the leader. It returns errThisNodeLeads if this node has
// become the leader.
func (a *API) serveAsFollower(ctx context.Context, q *request) (err error) {
	if q.route.effect != Streams || (q.route.auth == authLink && wantsPage(q)) {
		err := a.forwardToLeader(ctx, q)
		if err != nil && q.route.auth == authRefresh && !errors.Is(err, errThisNodeLeads) {
			return errClientGone // old apps log out at any error response to a token refresh, so the API closes the connection without a response
		}
		return err
	}
	if err := a.o.Peers.checkServing(); err != nil {
		return err
	}
	if q.route.fileID != nil {
		switch q.viewer, err = a.authByTicket(ctx, q); {
		case err == nil:
			return q.route.handle(ctx, q)
		case (errors.Is(err, access.ErrSessionEnded) || errors.Is(err, access.ErrTokenExpired) || q.useEnded != nil) && !q.hasLogin():
			return err
		}
	}
	g, err := a.grantFor(ctx, q)
	if err != nil || g.Ticket == "" {
		return err // if the leader has sent no ticket, the client gets the leader's response, for example an error
	}
	if q.viewer, err = a.access.Grants.Viewer(g); err != nil {
		return err
	}
	if g.CrossOrigin {
		q.allowOtherOrigins()
	}
	if q.route.takesGrants {
		return q.route.handle(ctx, q)
	}
	return a.streams.sendFile(ctx, q, *q.viewer.Ticket, g.Download)
}

// grantFor returns the grant that this node has stored for a request, or else asks the leader. A grant that may be
// outdated is used again only while no leader can decide.
func (a *API) grantFor(ctx context.Context, q *request) (access.Grant, error) {
	stored, found := a.access.Grants.Find(q.credentialHash())
	if found && (!stored.MayBeOutdated() || a.checkLeader(ctx) != nil) {
		return stored, nil
	}
	q.granted = found
	g, err := a.askForGrant(ctx, q)
	switch {
	case found && (errors.Is(err, errNoLeader) || (err == nil && isCatalogDown(&q.Response))):
		a.resetResponse(q)
		return stored, nil
	case err != nil:
		return g, err
	case g.Ticket == "":
		a.access.Grants.Forget(q.credentialHash())
		return g, nil
	}
	a.resetResponse(q)
	return a.access.Grants.Add(ctx, q.credentialHash(), g)
}

// isCatalogDown reports whether the leader has answered that it cannot read the library now.
func isCatalogDown(r *fasthttp.Response) bool {
	return r.StatusCode() == fasthttp.StatusServiceUnavailable && bytes.Contains(r.Body(), []byte(`"catalog_down"`))
}

// hasLogin reports whether a request for a file contains an access token or an app password, alone or in
// addition to a ticket.
func (q *request) hasLogin() bool {
	token := q.queryParam("token")
	_, basic := basicPassword(q)
	return (basic && q.route.auth == authAppPassword) ||
		bearerToken(q) != "" ||
		len(q.Request.Header.Cookie(accessCookieName(q.https))) > 0 ||
		(token != nil && !access.IsTicket(*token))
}

// forwardToLeader sends a request to the leader, and waits for a leader if the request may wait. It
// returns errThisNodeLeads if this node has become the leader.
func (a *API) forwardToLeader(ctx context.Context, q *request) error {
	rule, writes := q.route.auth, q.route.effect == Writes
	scheme := "http"
	if q.https {
		scheme = "https"
	}
	client := scheme + " " + a.clientAddress(q).String() + " " + a.o.Members()[0].URL
	q.Request.Header.Set(headerOrigin, a.clientOrigin(q))
	if rule == authAnonymous {
		q.Request.Header.Set(headerNetwork, a.loginNetwork(q).String())
	}
	if writes {
		q.Request.Header.Set(headerWrites, "1")
	}
	wait := time.Duration(0)
	switch {
	case q.granted:
	case rule == authRefresh:
		wait = a.refreshWait
	case !writes, a.o.Peers == nil:
		// On a node that runs alone, a request that changes something may wait too: the library is not open, so
		// nothing can be done twice.
		wait = a.leaderWait
	}
	for deadline := time.Now().Add(wait); ; {
		err := a.tryForward(ctx, q, client)
		if errors.Is(err, errThisNodeLeads) {
			return err
		}
		// A token refresh without a response may be sent again: the leader then returns the same
		// new token.
		lost := rule == authRefresh && err != nil && !errors.Is(err, errClientGone)
		if errors.Is(err, errLeaderChanged) && (lost || !writes) {
			continue // send the request to the new leader; this happens at most once for each change of the leader
		}
		if !lost && !errors.Is(err, errNoLeader) {
			return err
		}
		if !time.Now().Before(deadline) || a.draining() {
			return err
		}
		if sleep.For(ctx, leaderPoll) != nil {
			return context.Cause(ctx)
		}
	}
}

func (a *API) tryForward(ctx context.Context, q *request, client string) error {
	if a.leader.Load() != nil {
		return errThisNodeLeads
	}
	if err := a.o.Peers.checkServing(); err != nil {
		return err
	}
	node, ok := a.currentLeader()
	if !ok {
		return errNoLeader
	}
	if err := a.forward(ctx, node, client, q); err != nil {
		code := teleplay.CodeOf(err)
		if code == "unreachable" || code == "refused" || code == "draining" {
			return errNoLeader // the leader has not received the request, or the request changes nothing, so this node may send it again
		}
		if (errors.Is(err, errLeaderSilent) || code == "unanswered") && q.route.effect != Writes {
			return errNoLeader
		}
		return err
	}
	switch q.Response.StatusCode() {
	case fasthttp.StatusMisdirectedRequest:
		a.resetResponse(q)
		return errNoLeader
	case statusClientGone:
		a.resetResponse(q)
		return errClientGone
	}
	return nil
}

// currentLeader returns the ID of the node that leads, as far as this node knows; false = no node
// leads.
func (a *API) currentLeader() (string, bool) {
	if a.o.Peers == nil {
		return "", false
	}
	return a.o.Peers.Leader()
}

// callLeader sends the leader a call, whose body may be nil, and decodes the JSON of its answer
// into response.
func (a *API) callLeader(ctx context.Context, name string, body []byte, response any) error {
	node, ok := a.currentLeader()
	if !ok {
		return errNoLeader
	}
	ctx, cancel := context.WithTimeout(ctx, leaderWait) // the wait for the leader must be short, because a starting node accepts no requests in the meantime
	defer cancel()
	b, err := a.o.Peers.Call(ctx, node, name, body)
	if err != nil {
		return err
	}
	return json.Unmarshal(b, response)
}

// checkLeader returns an error if no node of the cluster leads this node's library now.
func (a *API) checkLeader(context.Context) error {
	if _, ok := a.currentLeader(); ok || a.leader.Load() != nil {
		return a.o.Peers.checkServing()
	}
	return errNoLeader
}

// resetResponse discards a response that the client must not get, and sets the headers that every
// response has.
func (a *API) resetResponse(q *request) {
	_ = q.Response.CloseBodyStream()
	q.Response.Reset()
	a.setSecurityHeaders(q)
	a.handleCORS(q)
}
