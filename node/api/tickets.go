package api

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/api/internal/headers"
	"github.com/teleplay/teleplay/node/api/internal/shapes"
)

// ticketRoutes give tickets to players that cannot log in, alone or in playlists.
type ticketRoutes struct {
	*origins
	access *access.Checker
}

type ticketJSON struct {
	Ticket    string   `json:"ticket"`
	ExpiresAt string   `json:"expires_at"`
	URLs      []string `json:"urls"`
}

// createTicket handles POST /api/files/{id}/ticket: it creates a ticket for a file.
func (rt ticketRoutes) createTicket(ctx context.Context, q *request, id int32) error {
	var in struct {
		Purpose string `json:"purpose"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	if !slices.Contains([]string{"", "play", "download", "cast"}, in.Purpose) {
		return invalidField("purpose", "the purpose of a ticket must be play, download or cast")
	}
	// The ticket must contain the date of the file, otherwise each request with the ticket would ask Telegram for
	// the date.
	f, err := q.library().FileToSend(ctx, q.viewer, id)
	if err != nil {
		return err
	}
	until := access.PlayingTime(f)
	if in.Purpose == "download" {
		until = access.MaxTicketLife.Seconds()
	}
	sealed, expires, err := rt.access.NewTicket(q.viewer, f, until)
	if err != nil {
		return err
	}
	path := "/api/stream/" + strconv.Itoa(int(id))
	switch in.Purpose {
	case "download":
		path = "/api/download/" + strconv.Itoa(int(id))
	case "cast": // players show the last part of a URL as the title, so the URL ends with the name of the file
		path += "/" + url.PathEscape(library.SafeFileName(library.DownloadName(f)))
	}
	urls := rt.servingNodes(q)
	for i := range urls {
		urls[i] += path + "?ticket=" + sealed
	}
	return q.respond(200, ticketJSON{sealed, shapes.Timestamp(expires), urls}, nil)
}

// maxPlaylist is the maximum number of files in a playlist; its name says if further files are left out. Each file
// needs a URL of up to 2 KB.
const maxPlaylist = 2000

// filePlaylist handles GET /api/files/{id}/playlist.m3u8 and playlist.m3u: it returns a playlist
// with one file. Kodi needs the path that ends with .m3u, because it treats each URL that ends with
// .m3u8 as an HLS stream.
func (rt ticketRoutes) filePlaylist(ctx context.Context, q *request, id int32) error {
	f, err := q.view().File(ctx, id)
	start, track := q.queryInt("start", int(library.ResumePosition(f)), 0, 1<<31-1), q.queryInt("subtitle", -1, 0, maxTrack)
	if err = cmp.Or(q.invalid, err); err != nil {
		return err
	}
	// Subtitle files cannot be named: VLC ignores input-slave in a playlist, and takes sub-file for a local path.
	options := ""
	if start > 0 {
		options += fmt.Sprintf("#EXTVLCOPT:start-time=%d\n", start)
	}
	if track >= 0 {
		options += fmt.Sprintf("#EXTVLCOPT:sub-track=%d\n", track)
	}
	return rt.writePlaylist(q, f.Name, options, f)
}

// folderPlaylist handles GET /api/folders/{id}/playlist.m3u8 and playlist.m3u: it returns a
// playlist with the videos and music in a folder. The ID 0 is the root folder.
func (rt ticketRoutes) folderPlaylist(ctx context.Context, q *request) error {
	id, recursive := q.pathFolder(), q.queryFlag("recursive")
	if q.invalid != nil {
		return q.invalid
	}
	name, files, err := q.view().Playlist(ctx, id, recursive, maxPlaylist+1)
	if err != nil {
		return err
	}
	name = cmp.Or(name, "TelePlay")
	if len(files) > maxPlaylist {
		name, files = fmt.Sprintf("%s (1-%d)", name, maxPlaylist), files[:maxPlaylist]
	}
	return rt.writePlaylist(q, name, "", files...)
}

// writePlaylist responds with a playlist for a player that cannot log in. Each URL contains a
// ticket for its file. The ticket is valid for twice the time that it takes to play the list up to
// the end of that file, but for at least 4 and at most 24 hours. The first files of unknown length are
// prepared: then the next playlist has their length. options has the lines that stand before each URL.
func (rt ticketRoutes) writePlaylist(q *request, name, options string, files ...teleplay.File) error {
	var b strings.Builder
	b.WriteString("#EXTM3U\n")
	until, prepared, origin := 0.0, 0, rt.clientOrigin(q)
	for _, f := range files {
		until += access.PlayingTime(f)
		sealed, _, err := rt.access.NewTicket(q.viewer, f, until)
		if err != nil {
			return err
		}
		if f.Duration == 0 && prepared < library.MaxPrepared {
			q.library().Prepare(f, new(0.0))
			prepared++
		}
		seconds := -1 // in a playlist, −1 means that the length of the film or song is unknown
		if s := wholeSeconds(f.Duration); s != nil {
			seconds = *s
		}
		name := library.SafeFileName(f.Name)
		fmt.Fprintf(&b, "#EXTINF:%d,%s\n%s%s/api/stream/%d/%s?ticket=%s\n", seconds, name, options, origin, f.ID, url.PathEscape(name), sealed)
	}
	h := &q.Response.Header
	h.SetContentType("audio/x-mpegurl")
	h.Set("Content-Disposition", headers.ContentDisposition(name+".m3u8", false))
	h.Set("Cache-Control", "no-store")
	q.SetStatusCode(200)
	q.Response.SetBodyString(b.String())
	return nil
}
