package jellyfin

import (
	"bytes"
	"cmp"
	"net/url"
	"strings"

	"github.com/teleplay/teleplay/node/api"
)

// authorization has the token and the names that an app sends in a header.
type authorization struct{ token, client, version, device, deviceID string }

// parseAuthorization reads a header such as `MediaBrowser Client="TV", Token=abc`. The fields may be in any order,
// and their values may be percent-encoded. It ignores what it cannot read.
func parseAuthorization(header string) (a authorization) {
	scheme, rest, _ := strings.Cut(strings.TrimSpace(header), " ")
	if !strings.EqualFold(scheme, "MediaBrowser") && !strings.EqualFold(scheme, "Emby") {
		return a
	}
	for rest != "" {
		var name, value string
		name, rest, _ = strings.Cut(rest, "=")
		if quoted, ok := strings.CutPrefix(strings.TrimSpace(rest), `"`); ok {
			value, rest, _ = strings.Cut(quoted, `"`)
		} else {
			value, rest, _ = strings.Cut(rest, ",")
		}
		if decoded, err := url.QueryUnescape(value); err == nil {
			value = decoded
		}
		value = strings.TrimSpace(value)
		switch strings.ToLower(strings.TrimSpace(name[strings.LastIndexByte(name, ',')+1:])) {
		case "token":
			a.token = value
		case "client":
			a.client = value
		case "version":
			a.version = value
		case "device":
			a.device = value
		case "deviceid":
			a.deviceID = value
		}
	}
	return a
}

func authorizationOf(c api.Call) authorization {
	a, older := parseAuthorization(header(c, "Authorization")), parseAuthorization(header(c, "X-Emby-Authorization"))
	return authorization{
		token:    cmp.Or(a.token, older.token),
		client:   cmp.Or(a.client, older.client),
		version:  cmp.Or(a.version, older.version),
		device:   cmp.Or(a.device, older.device),
		deviceID: cmp.Or(a.deviceID, older.deviceID),
	}
}

// tokenOf returns the token of a request, or "".
func tokenOf(c api.Call) string {
	return cmp.Or(authorizationOf(c).token, header(c, "X-Emby-Token"), header(c, "X-MediaBrowser-Token"), queryValue(c, "ApiKey"), queryValue(c, "api_key"))
}

func header(c api.Call, name string) string { return string(c.Request.Header.Peek(name)) }

// queryValue is for the requests of players, which are too many to read all their parameters.
func queryValue(c api.Call, name string) string {
	for key, value := range c.QueryArgs().All() {
		if bytes.EqualFold(key, []byte(name)) && string(value) != "null" {
			return string(value)
		}
	}
	return ""
}

// itemIDs returns the id of the file or the picture that a request is for, and then the id in its path. They differ
// for a further version of a film.
func itemIDs(c api.Call) []string {
	id := c.Param("id")
	if c.Param("type") != "" {
		return []string{id}
	}
	return []string{cmp.Or(c.Param("source"), queryValue(c, "MediaSourceId"), id), id}
}
