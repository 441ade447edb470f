package fake

import (
	"math"
	"mime"
	"net/http"
	"strings"
	"time"
)

// documentRoutes adds the control API calls that upload blobs and read documents. Tests can compare
// downloaded files with the bytes that GET /documents/{id}/bytes returns.
func (s *Server) documentRoutes(mux *http.ServeMux) {
	mux.HandleFunc("PUT /v1/blobs/{name}", func(w http.ResponseWriter, r *http.Request) {
		made, err := s.world.putBlob(r.PathValue("name"), r.Body) // PUT /blobs accepts bodies of any size
		if err != nil {
			s.sendError(w, r, err)
			return
		}
		writeJSON(w, http.StatusCreated, made)
	})
	mux.Handle("GET /v1/documents/{document}", s.ok(withID("document", func(_ *http.Request, id int64) (any, error) {
		return s.world.documentByID(id)
	})))
	mux.Handle("POST /v1/uploads/expire", s.ok(s.world.expirePart))
	mux.HandleFunc("GET /v1/documents/{document}/bytes", s.documentBytes)
}

func (s *Server) documentBytes(w http.ResponseWriter, r *http.Request) {
	id, err := pathID(r, "document")
	if err != nil {
		s.sendError(w, r, err)
		return
	}
	q := parseQuery(r)
	offset, length := q.number("offset", 0, 0, math.MaxInt64), q.number("length", -1, 0, math.MaxInt64)
	if err := q.check(); err != nil {
		s.sendError(w, r, err)
		return
	}
	doc, err := s.world.documentByID(id)
	if err != nil {
		s.sendError(w, r, err)
		return
	}
	b, _, err := s.world.documentBytes(id, offset, length)
	if err != nil {
		s.sendError(w, r, err)
		return
	}
	h := w.Header()
	h.Set("Content-Type", safeContentType(doc.MIME))
	h.Set("Cache-Control", "no-store")
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Content-Security-Policy", "sandbox") // the file may be a web page, whose scripts must not be able to use the control API
	http.ServeContent(w, r, "", time.Time{}, b) // http.ServeContent supports Range requests, which players need to seek
}

// safeContentType returns the MIME type that the sender of a file has given, if it is safe to show
// such a file in a browser. For all other types it returns application/octet-stream, because such a
// file may contain a script.
func safeContentType(sent string) string {
	t, _, err := mime.ParseMediaType(sent)
	shown := strings.HasPrefix(t, "video/") || strings.HasPrefix(t, "audio/") ||
		t == "image/jpeg" || t == "image/png" || t == "image/gif" || t == "image/webp"
	if err != nil || !shown {
		return "application/octet-stream"
	}
	return t
}
