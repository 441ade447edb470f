// Package jellyfin serves the part of Jellyfin's API that its apps use. It only translates: package access says
// who sends a request, package library what this viewer sees, and package api sends the bytes of files.
//
// A film, an episode or a song is the item of its first file, and its other versions are further media sources.
// A list selects and sorts entries (entries.go, query.go), and then describes those on its page (describe.go).
// Apps refuse a whole response if one required field is missing or null, so such fields have no omitempty.
package jellyfin

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"

	"github.com/teleplay/teleplay/internal/recent"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/api"
)

const (
	prefix     = "/jellyfin"
	serverName = "TelePlay"
	// version is the version of Jellyfin that the server reports. Apps refuse a server that is older than their
	// SDK, so it must follow the SDKs about once a year.
	version = "12.3.0"
)

// server has what all requests share.
type server struct {
	id    string
	saved recent.Map[int32, position] // the position that was saved last for each login session
}

// Protocol returns the routes for the library in this storage channel.
func Protocol(channel int64) api.Protocol {
	s := &server{id: serverID(channel)}
	return api.Protocol{Prefix: prefix, Mounts: s.routes(), IgnoresCase: true, AnyOrigin: true, Token: tokenOf}
}

// Off returns a protocol that answers each request with the setting that turns it on.
func Off() api.Protocol {
	return api.Protocol{Prefix: prefix, AnyOrigin: true, Unknown: errOff}
}

var errOff = teleplay.Fail(teleplay.ErrNotFound, "not_found",
	"Jellyfin's apps are turned off. An administrator can turn them on in the web app under Settings, Server, or with JELLYFIN_APPS=on.")

// serverID is the same on all nodes, and stays when secrets or bots change.
func serverID(channel int64) string { return publicID("server", channel) }

// publicID returns an id that opens nothing, and depends only on its parts.
func publicID(parts ...any) string {
	sum := sha256.Sum256(fmt.Appendln([]byte("teleplay "), parts...))
	return hex.EncodeToString(sum[:16])
}
