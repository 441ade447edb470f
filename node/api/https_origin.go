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
	all, nodes := []string{o.clientOrigin(q), o.automatic.Origin(), o.shared().WebBase}, o.members()
	for _, m := range nodes {
		if m.Site == nodes[0].Site && m.State != "gone" {
			all = append(all, m.URL, o.automatic.OriginOf(m.Site, m.URL))
		}
	}
	if i := slices.IndexFunc(all, func(url string) bool { return strings.HasPrefix(url, "https:") }); i >= 0 {
		return q.respond(200, httpsOriginJSON{new(BrowserOrigin(all[i]))}, nil)
	}
	return q.respond(200, httpsOriginJSON{}, nil)
}
