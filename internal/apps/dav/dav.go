// Package dav shows the library to other programs by read-only WebDAV (RFC 4918, class 1). It only translates:
// package paths gives the names, package library decides what a viewer sees, and package api checks the login and
// sends the bytes.
package dav

import (
	"context"
	"html"
	"net/url"
	"strings"
	"unicode/utf8"

	"github.com/teleplay/teleplay/internal/apps/paths"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/api"
)

const (
	prefix  = "/dav"
	methods = "OPTIONS, PROPFIND, GET, HEAD"
)

var (
	errReadOnly = teleplay.Fail(teleplay.ErrInvalid, "method_not_allowed",
		"WebDAV can only read the library. Use the web app or the command \"teleplay upload\" to change it.")
	errBadPath = teleplay.Fail(teleplay.ErrInvalid, "bad_request",
		"The path is not valid. It must be UTF-8 with percent-encoding, and must not have \".\" or \"..\" as a name.")
)

// Protocol returns the routes below /dav.
func Protocol() api.Protocol {
	const anyPath = "/{path:*}"
	return api.Protocol{Prefix: prefix, WriteError: writeError, Mounts: []api.Mount{
		{Method: "OPTIONS", Path: anyPath, Effect: api.Reads, Login: api.AnyNode, Handle: options},
		{Method: "PROPFIND", Path: anyPath, Effect: api.Reads, Handle: propfind},
		{Method: "GET", Path: anyPath, Effect: api.Streams, Handle: get},
		{Method: "HEAD", Path: anyPath, Effect: api.Streams, Handle: get},
		{Method: "*", Path: anyPath, Effect: api.Reads, Login: api.AnyNode, Handle: refuse},
	}}
}

func options(_ context.Context, c api.Call) error {
	c.Response.Header.Set("DAV", "1")
	c.Response.Header.Set("Allow", methods)
	return nil
}

func refuse(_ context.Context, c api.Call) error {
	c.Response.Header.Set("Allow", methods)
	return errReadOnly
}

func writeError(c api.Call, detail string) {
	if detail == finiteDepth {
		c.SetContentType(xmlType)
		c.SetBodyString(xmlHeader + `<D:error xmlns:D="DAV:"><D:propfind-finite-depth/></D:error>` + "\n")
		return
	}
	if c.Response.StatusCode() == 401 {
		detail += " Use any user name and an app password. The web app creates one in Settings, Connect a device."
	}
	c.SetContentType("text/plain; charset=utf-8")
	c.SetBodyString(detail + "\n")
}

// get sends a file, or a page with the entries of a folder. The page has no date, because Kodi would skip a
// folder with an unchanged date when it looks for new films.
func get(ctx context.Context, c api.Call) error {
	path, err := pathOf(c)
	if err != nil {
		return err
	}
	entries, err := c.View.Path(ctx, path, false)
	if err != nil {
		return err
	}
	if f := entries[0].File; f != nil {
		return c.ServeFile(ctx, f.ID, false)
	}
	if entries, err = c.View.Path(ctx, path, true); err != nil {
		return err
	}
	title, folder := html.EscapeString("/"+strings.Join(path, "/")), href(path)
	start := "<!doctype html>\n<meta charset=\"utf-8\">\n<title>" + title + "</title>\n<h1>" + title + "</h1>\n<ul>\n"
	return sendList(c, "text/html; charset=utf-8", start, "</ul>\n", len(entries)-1, func(b []byte, i int) []byte {
		e := entries[i+1]
		return appendAll(b, `<li><a href="`, folder, "/", escape(e.Name), slash(e), `">`, html.EscapeString(e.Name), slash(e), "</a></li>\n")
	})
}

// pathOf returns the names in the path of a request. It does not use the path that fasthttp has decoded, in which
// "%2F" has become a separator.
func pathOf(c api.Call) ([]string, error) { return parsePath(c.Param("path")) }

func parsePath(escaped string) ([]string, error) {
	names := make([]string, 0, 8)
	for escapedName := range strings.SplitSeq(escaped, "/") {
		name, err := url.PathUnescape(escapedName)
		if err != nil || name == "." || name == ".." || !utf8.ValidString(name) || strings.Contains(name, "\x00") {
			return nil, errBadPath
		}
		if name != "" {
			names = append(names, name)
		}
	}
	return names, nil
}

// href returns the URL of a path, without a slash at its end.
func href(path []string) string {
	s := prefix
	for _, name := range path {
		s += "/" + escape(name)
	}
	return s
}

// escape encodes all bytes but letters, digits and "-._~". Kodi takes a plain "+" for a space, and ";" for the start
// of options. The result needs no escaping in XML or HTML.
func escape(name string) string { return strings.ReplaceAll(url.QueryEscape(name), "+", "%20") }

func slash(e paths.Entry) string {
	if e.Folder != nil {
		return "/"
	}
	return ""
}
