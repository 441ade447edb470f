package api

import (
	"bytes"
	"context"
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"errors"
	"html/template"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay"
)

//go:embed link_pages.html
var linkPagesHTML string

//go:embed link_pages.css
var linkPagesCSS string

// The web pages that a browser shows for a public link need no scripts, so that every television can show them.
var (
	linkPages = template.Must(template.New("").Funcs(template.FuncMap{
		"style": func() template.CSS { return template.CSS(linkPagesCSS) },
		"size":  teleplay.FormatSize,
	}).Parse(linkPagesHTML))
	linkStyleHash = sha256.Sum256([]byte(linkPagesCSS))
	linkPagesCSP  = "default-src 'none'; img-src 'self' data:; media-src 'self'; style-src 'sha256-" + base64.StdEncoding.EncodeToString(linkStyleHash[:]) +
		"'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'"
)

func acceptsHTML(q *request) bool {
	accept, _ := q.singleHeader("Accept")
	return strings.Contains(accept, "text/html")
}

// wantsPage reports whether a browser opens a public link as a page. Everybody else gets the bare file:
// players, whose libraries may also accept text/html, requests for a range or a download, and the URLs
// that are made for players.
func wantsPage(q *request) bool {
	accept, _ := q.singleHeader("Accept")
	return acceptsHTML(q) && strings.Contains(accept, "application/xhtml+xml") && !q.IsHead() && len(q.Request.Header.Peek("Range")) == 0 &&
		q.queryParam("download") == nil && q.UserValue("name") == nil && bytes.HasPrefix(q.Path(), []byte("/api/public/"))
}

func writeLinkPage(q *request, status int, name string, v any) error {
	var b bytes.Buffer
	if err := linkPages.ExecuteTemplate(&b, name, v); err != nil {
		return err
	}
	q.SetStatusCode(status)
	q.Response.Header.Set("Content-Security-Policy", linkPagesCSP)
	return writePage(q, b.Bytes(), "text/html; charset=utf-8", "no-store")
}

// linkPath returns the path of the public link in the request's URL.
func linkPath(q *request) string { return "/api/public/" + q.UserValue("token").(string) }

// passwordPage is the form for the password of a public link.
type passwordPage struct{ Action, Problem string }

// writeLinkError replaces the body of an error response by a page.
func writeLinkError(q *request, err error) {
	status := q.Response.StatusCode()
	switch _, detail, _ := describeError(err); {
	case errors.Is(err, errWrongPassword):
		_ = writeLinkPage(q, status, "password", passwordPage{linkPath(q) + "/unlock", "This password is wrong. Try again."})
	case status == 404:
		_ = writeLinkPage(q, status, "problem", "It has expired, or its owner has removed it. Ask for a new link.")
	default:
		_ = writeLinkPage(q, status, "problem", detail)
	}
}

// filePage is the page of a file behind a public link.
type filePage struct {
	teleplay.File
	URL, Poster string // paths without a query; Poster is "" if the file has no thumbnail
	Proof       string // shows that the password is known, for a television that gets the URL by AirPlay
	Subtitles   []subtitleJSON
	Expires     string
	Folder      string // path of the page of its folder; "" = the link is for this file
}

// serveLinkedFile sends a file behind a public link, or its page.
func (a *API) serveLinkedFile(ctx context.Context, q *request) error {
	if !wantsPage(q) {
		return a.streamFile(ctx, q)
	}
	f, err := a.linkedFile(ctx, q)
	if err != nil {
		return err
	}
	base, id := linkPath(q), strconv.Itoa(int(f.ID))
	page := filePage{File: f, URL: base + "/files/" + id, Expires: q.link.Expires.UTC().Format("2 January 2006, 15:04 UTC")}
	if f.ThumbETag != "" {
		page.Poster = base + "/thumbnail/" + id
	}
	if q.link.Password != "" {
		page.Proof = a.keys()[0].unlockToken(*q.link, a.unlockedUntil(q, *q.link))
	}
	if q.link.Folder != 0 {
		page.Folder = base + "?folder_id=" + strconv.Itoa(int(f.Folder))
	}
	if page.Subtitles, err = subtitlesOf(ctx, q, f, base); err != nil {
		return err
	}
	q.library.Prepare(f, 0)
	return writeLinkPage(q, 200, "file", page)
}

// serveLinkedThumbnail handles GET /api/public/{token}/thumbnail/{id}.
func (a *API) serveLinkedThumbnail(ctx context.Context, q *request) error {
	if _, err := a.linkedFile(ctx, q); err != nil {
		return err
	}
	return a.serveThumbnail(ctx, q)
}
