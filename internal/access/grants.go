package access

import (
	"context"
	"crypto/sha256"

	"github.com/teleplay/teleplay/internal/recent"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// grantLife is how long a follower uses a grant, which is a ticket from the leader, before it asks the leader again.
	grantLife = answerLife
	maxGrants = 4096
)

// Grant is the leader's permission for a follower to send a file to a client.
type Grant struct {
	Ticket  string
	LinkUse string // "" = no public link
	// These are properties of the response to the client.
	Download, CrossOrigin bool

	content ticket
}

func (g Grant) use() use { return g.content.use(linkUse(g.LinkUse)) }

// MayBeOutdated reports whether the grant is for an attached file, whose bytes the channel's owner can replace at any time.
func (g Grant) MayBeOutdated() bool { return g.content.Posts[0].Address.Attached }

// Grants makes grants on the leader, and stores those that a follower has recently got.
type Grants struct {
	checker   *Checker
	byRequest recent.Map[RequestHash, Grant]
}

// RequestHash is a hash of everything in a client's request that the leader's decision depends on.
type RequestHash [sha256.Size]byte

// New returns a grant for a file that a viewer may open. keyID names the keys for the ticket: the follower
// may know only the previous keys, because it learns of a new JWT_SECRET later than the leader. For an
// unknown ID the current keys are used, so that the follower can tell its client that the secrets differ.
func (g *Grants) New(v Viewer, f teleplay.File, keyID string) (Grant, error) {
	t := g.checker.newTicket(v, f, g.checker.o.Now().Add(2*grantLife))
	if v.Link != nil {
		t.Link = v.Link.ID
	}
	g.checker.answers.need(v.use(f), g.checker.o.Now())
	keys := g.checker.Keys()
	k, known := keys.byID(keyID)
	if !known {
		k = keys[0]
	}
	sealed, err := k.sealTicket(t)
	return Grant{Ticket: sealed, LinkUse: string(v.useOf(f))}, err
}

// Find returns the grant for a request, or false if the leader must be asked.
func (g *Grants) Find(request RequestHash) (Grant, bool) {
	found, ok := g.byRequest.Lookup(request)
	if !ok {
		return found, false
	}
	a, _ := g.checker.answers.need(found.use(), g.checker.o.Now())
	return found, a.end == ""
}

// Forget removes the grant for a request that the leader has refused.
func (g *Grants) Forget(request RequestHash) { g.byRequest.Delete(request) }

// Add opens a grant from the leader, and stores it.
func (g *Grants) Add(ctx context.Context, request RequestHash, grant Grant) (Grant, error) {
	c, ok := g.checker, false
	if grant.content, ok = c.Keys().openTicket(grant.Ticket); !ok {
		return grant, errUnreadableGrant
	}
	if !c.isOwn(grant.content) {
		return grant, ErrNoLeader
	}
	g.byRequest.PutFor(request, grant, grantLife)
	now := c.o.Now()
	c.answers.store(grant.use(), answer{asked: now}, now)
	c.answers.need(grant.use(), now)
	// The leader accepts the user, so an administrator may have allowed the user a moment ago.
	if c.hasLostAccess(teleplay.User{TelegramID: grant.content.TelegramID}) {
		c.refreshForRequest(ctx)
	}
	return grant, nil
}

// Viewer returns the viewer of a grant from Find or Add.
func (g *Grants) Viewer(grant Grant) (Viewer, error) {
	t := grant.content
	if g.checker.ended.has(t.TokenID) {
		return Viewer{}, ErrSessionEnded
	}
	v := t.viewer()
	if t.Link != 0 {
		v.Link, v.grantedUse = &teleplay.Link{ID: t.Link, User: t.User, File: t.File}, linkUse(grant.LinkUse)
		v.Link.WithLocation = v.grantedUse.withLocation()
	}
	return v, nil
}
