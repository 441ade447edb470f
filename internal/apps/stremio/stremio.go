// Package stremio shows the films and series of a library to Stremio, as an add-on. It only translates: package library
// decides what a viewer sees, and package api checks the key and sends the bytes.
//
// The key is an app password with the scope stremio, and the first element of each path. Stremio stores the addresses of
// films and pictures for a long time, so they contain the key instead of a ticket.
package stremio

import (
	"cmp"
	"context"
	"encoding/json"
	"net/url"
	"strings"

	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/languages"
	"github.com/teleplay/teleplay/node/api"
)

const prefix = "/stremio"

// Without an error of its own, the path of an unknown route would be logged.
var errUnknownPath = teleplay.Fail(teleplay.ErrNotFound, "",
	"The add-on has no such path. The web app shows its address in Settings, Connect a device.")

// Protocol returns the routes below /stremio.
func Protocol() api.Protocol {
	p := api.Protocol{Prefix: prefix, AnyOrigin: true, Unknown: errUnknownPath, Token: func(c api.Call) string { return c.Param("key") }}
	for _, route := range []struct {
		path   string
		effect api.Effect
		handle func(context.Context, request) error
	}{
		{"/manifest.json", api.Reads, sendManifest},
		{"/catalog/{type}/{id}", api.Reads, sendCatalog},
		{"/catalog/{type}/{id}/{extra}", api.Reads, sendCatalog},
		{"/meta/{type}/{id}", api.Reads, sendMeta},
		{"/stream/{type}/{id}", api.Reads, sendStreams},
		{"/video/{id}/{name}", api.Streams, sendVideo},
		{"/subtitle/{id}/{name}", api.Reads, sendSubtitle},
		{"/subtitle/{id}/for/{film}/{name}", api.Reads, sendSubtitle},
		{"/picture/{id}/{name}", api.Reads, sendPicture},
		{"/thumbnail/{id}", api.Reads, sendThumbnail},
	} {
		for _, method := range []string{"GET", "HEAD"} {
			p.Mounts = append(p.Mounts, api.Mount{
				Method: method, Path: "/{key}" + route.path, Effect: route.effect, Login: api.ByKey,
				Handle: func(ctx context.Context, c api.Call) error { return route.handle(ctx, newRequest(c)) },
			})
		}
	}
	return p
}

// request is a request whose key was accepted.
type request struct {
	api.Call
	films library.Films
	base  string // the URL of the add-on, without "/manifest.json"
}

func newRequest(c api.Call) request {
	return request{c, c.Library().Films(c.Viewer), c.Origin() + prefix + "/" + c.Param("key")}
}

// language returns the language that the key's profile has chosen, or else that of the device.
func (q request) language(ctx context.Context) (*texts.Language, error) {
	chosen, err := q.films.TextLanguage(ctx)
	return languages.Accepted(cmp.Or(chosen, string(q.Request.Header.Peek("Accept-Language")))), err
}

func (q request) respond(body any) error {
	q.SetContentType("application/json; charset=utf-8")
	q.Response.Header.Set("Cache-Control", "no-store")
	return json.NewEncoder(q).Encode(body)
}

// escape encodes a text as one element of a path, or as a value in a query.
func escape(text string) string { return strings.ReplaceAll(url.QueryEscape(text), "+", "%20") }
