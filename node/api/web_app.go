package api

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	_ "embed"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/filetype"
	"github.com/teleplay/teleplay/node/api/internal/headers"
)

// webApp serves the files of the web app.
type webApp struct {
	files        fs.FS
	styleHashes  []string
	members      func() []Member
	automatic    HTTPS
	checkServing func() error // see Peers.CheckServing
	compressed   sync.Map     // for the name of an asset, a func() []byte that compresses it once
}

// serveWebApp handles requests for paths that belong to no route of the API. For a path below /api
// it responds with status 404. For any other path it sends the file of the web app with that name
// or, if there is none, index.html. It reads only files from Options.Web.
func (w *webApp) serveWebApp(_ context.Context, q *request) error {
	if p := string(q.URI().PathOriginal()); p == "/api" || strings.HasPrefix(p, "/api/") {
		return errNotFound
	}
	if p := string(q.Path()); p == "/api" || strings.HasPrefix(p, "/api/") {
		return errNotFound
	}
	if !q.IsGet() && !q.IsHead() {
		q.Response.Header.Set("Allow", "GET, HEAD")
		return errMethodNotAllowed
	}
	if strings.EqualFold(strings.TrimRight(string(q.Path()), "/"), "/app") { // people type this address with a remote control
		q.Response.Header.Set("Location", "/app")
		q.SetStatusCode(302)
		return nil
	}
	if w.files == nil {
		return errNotFound
	}
	name := strings.TrimPrefix(string(q.Path()), "/")
	if name != "" && name != "index.html" && fs.ValidPath(name) {
		if b, err := fs.ReadFile(w.files, name); err == nil {
			cache := "no-cache"
			if strings.HasPrefix(name, "assets/") { // the names of the files in assets/ contain a hash of their content, so browsers may keep these files
				cache = "public, max-age=31536000, immutable"
				b = w.encodeAsset(q, name, b)
			}
			return writePage(q, b, cmp.Or(filetype.OfWebApp(name), library.OctetStream), cache)
		}
	}
	if strings.HasPrefix(name, "assets/") {
		return errNotFound // an open page of an older web app may request a file that no longer exists
	}
	if !strings.Contains(name, "/") && path.Ext(name) != ".html" && filetype.OfWebApp(name) != "" {
		return errNotFound // browsers guess names such as favicon.ico, and would take the page for that file
	}
	if err := w.checkServing(); err != nil { // the app could not even log in
		q.Response.Header.Set("Retry-After", "10")
		return writeLinkPage(q, 503, "excluded", detailText(err))
	}
	b, err := fs.ReadFile(w.files, "index.html")
	if err != nil {
		return errNotFound
	}
	var others []string
	for _, m := range w.members()[1:] {
		others = append(others, m.URL)
	}
	others = append(others, w.automatic.Origins()...)
	frames := "'none'"
	if name == "auth" { // Telegram's website shows a Mini App in a frame, where nobody can log in; the page at /auth then only offers to open a new tab
		frames = "https://web.telegram.org"
	}
	q.Response.Header.Set("Content-Security-Policy", headers.AppCSP(w.styleHashes, others, frames))
	return writePage(q, b, "text/html; charset=utf-8", "no-cache")
}

// encodeAsset returns the body for an asset. It compresses scripts, styles and translations for a
// client that accepts gzip, and sets the headers for that.
func (w *webApp) encodeAsset(q *request, name string, content []byte) []byte {
	if !slices.Contains([]string{".js", ".css", ".json"}, path.Ext(name)) || !q.Request.Header.HasAcceptEncoding("gzip") {
		return content
	}
	compress, _ := w.compressed.LoadOrStore(name, sync.OnceValue(func() []byte {
		var b bytes.Buffer
		z := gzip.NewWriter(&b)
		_, _ = z.Write(content) // writing to memory does not fail
		_ = z.Close()
		return b.Bytes()
	}))
	q.Response.Header.Set("Content-Encoding", "gzip")
	q.Response.Header.Add("Vary", "Accept-Encoding")
	return compress.(func() []byte)()
}

func writePage(q *request, b []byte, mime, cache string) error {
	q.Response.Header.SetContentType(mime)
	q.Response.Header.Set("Cache-Control", cache)
	q.Response.SetBodyRaw(b)
	return nil
}

//go:embed openapi.json
var openAPI []byte

// serveOpenAPI handles GET /openapi.json: it sends the description of the API.
func serveOpenAPI(_ context.Context, q *request) error {
	q.Response.Header.SetContentType("application/json")
	q.Response.Header.Set("Cache-Control", "no-cache")
	q.Response.SetBodyRaw(openAPI)
	return nil
}
