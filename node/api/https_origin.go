package api

import (
	"context"
	"slices"
	"strings"
)

type httpsOriginJSON struct {
	Origin *string `json:"origin"`
}

// getHTTPSOrigin handles GET /api/https. It prefers the node that was asked, because the client reaches that one.
func (o *origins) getHTTPSOrigin(_ context.Context, q *request) error {
	nodes := o.servingNodes(q)
	all := slices.Concat(nodes[:1], []string{o.shared().WebBase}, nodes[1:])
	if i := slices.IndexFunc(all, func(url string) bool { return strings.HasPrefix(url, "https:") }); i >= 0 {
		return q.respond(200, httpsOriginJSON{new(BrowserOrigin(all[i]))}, nil)
	}
	return q.respond(200, httpsOriginJSON{}, nil)
}
