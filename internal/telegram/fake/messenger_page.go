package fake

import (
	"embed"
	"io/fs"
	"net/http"
	"time"
)

//go:embed page
var pageFiles embed.FS

// pagePolicy is the Content-Security-Policy of the chat page. The page may only use its own files,
// send requests to this port, and show pictures and films from this port or from its own memory.
const pagePolicy = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; " +
	"img-src 'self' blob:; media-src 'self' blob:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'"

// pageRoutes serves the chat page, a small messenger that uses the control API like any other
// client. It also serves thumbnails of files, which only this page uses.
func (s *Server) pageRoutes(mux *http.ServeMux) {
	mux.HandleFunc("GET /thumbs/{document}", func(w http.ResponseWriter, r *http.Request) {
		id, err := pathID(r, "document")
		if err != nil {
			s.sendError(w, r, err)
			return
		}
		picture, err := s.world.thumbnail(id)
		switch {
		case err != nil:
			s.sendError(w, r, err)
		case picture == nil:
			w.WriteHeader(http.StatusNoContent)
		default:
			w.Header().Set("Content-Type", "image/jpeg")
			w.Header().Set("Cache-Control", "no-store") // browsers must not keep thumbnails, because the next fake on this port uses the same ids
			http.ServeContent(w, r, "", time.Time{}, picture)
		}
	})
	files, err := fs.Sub(pageFiles, "page")
	if err != nil {
		panic(err) // fs.Sub cannot fail, because "page" is a valid path
	}
	serve := http.FileServerFS(files)
	mux.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		h := w.Header()
		h.Set("Content-Security-Policy", pagePolicy)
		h.Set("Referrer-Policy", "no-referrer")
		h.Set("X-Content-Type-Options", "nosniff")
		h.Set("Cache-Control", "no-cache") // browsers must ask for the page each time, so that a new build is visible at once
		serve.ServeHTTP(w, r)
	})
}
