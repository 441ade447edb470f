package api

import (
	"context"
	"crypto/sha256"

	"github.com/teleplay/teleplay/internal/access"
)

const (
	// headerGrant is the header with which a follower asks the leader for a ticket for a file: the request contains
	// the ID of the keys that must encrypt the ticket, and the response contains the ticket.
	headerGrant = "Tp-Grant"
	// headerDownload is the header that the leader adds to a response with a ticket if the client wants to save the
	// file instead of playing it.
	headerDownload = "Tp-Save"
	// headerLinkUse is the header that the leader adds to a response with a ticket if the client uses a public link.
	headerLinkUse = "Tp-Link"
)

// askForGrant forwards a request for a file to the leader. If the grant's Ticket is "", q has the leader's response.
func (a *API) askForGrant(ctx context.Context, q *request) (access.Grant, error) {
	q.Request.Header.Set(headerGrant, a.access.Keys().ID())
	defer q.Request.Header.Del(headerGrant)
	err := a.forwardToLeader(ctx, q)
	return readGrant(q), err
}

// writeGrant responds to a follower that has forwarded a request for a file. It sends a ticket
// instead of the bytes, so that the follower sends the file itself.
func writeGrant(q *request, g access.Grant, download bool) {
	q.Response.Header.Set(headerGrant, g.Ticket)
	if g.LinkUse != "" {
		q.Response.Header.Set(headerLinkUse, g.LinkUse)
	}
	if download {
		q.Response.Header.Set(headerDownload, "1")
	}
	q.SetStatusCode(204)
}

// readGrant returns the grant in the leader's response. Its Ticket is "" if there is none.
func readGrant(q *request) access.Grant {
	get := func(name string) string { return string(q.Response.Header.Peek(name)) }
	return access.Grant{
		Ticket:      get(headerGrant),
		LinkUse:     get(headerLinkUse),
		Download:    get(headerDownload) != "",
		CrossOrigin: get("Cross-Origin-Resource-Policy") == "cross-origin",
	}
}

// credentialHash returns a hash of the URL, the login, the address and the body of a request.
func (q *request) credentialHash() access.RequestHash {
	h := sha256.New()
	parts := [][]byte{
		q.RequestURI(),
		q.Request.Header.Peek("Authorization"),
		q.Request.Header.Peek("Cookie"),
		[]byte(appToken(q)),
		[]byte(q.address),
		q.PostBody(),
	}
	for _, part := range parts {
		h.Write(part)
		h.Write([]byte{0})
	}
	return access.RequestHash(h.Sum(nil))
}
