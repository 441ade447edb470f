package api

import (
	"context"
	"fmt"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// progressRoutes read and save how far the user has watched a file.
type progressRoutes struct{}

// maxPosition is the largest playback position and film length, in seconds, that a player may
// report. The API responds with whole seconds, and old apps read them as 32-bit integers.
const maxPosition = 1e9

// getProgress handles GET /api/files/{id}/progress: it returns how far the user has watched a file.
func (progressRoutes) getProgress(ctx context.Context, q *request, id int32) error {
	p, err := q.view().Progress(ctx, id)
	return q.respond(200, newProgressJSON(p), err)
}

// progressBody is what a player reports about how far a user has watched a file. The API saves the
// report even if the client has disconnected: when a user leaves the player of the old TV app, the
// player cancels its request.
type progressBody struct {
	File      *int32   `json:"file_id"`
	Position  *float64 `json:"position"`
	Duration  *float64 `json:"duration"`
	Completed *bool    `json:"completed"`
	KeepAlive bool     `json:"keepalive"`   // true = the report only says that the player is still open
	At        *string  `json:"at"`          // when the player was at this position, in the format of RFC 3339; nil = now
	Synced    bool     `json:"server_time"` // true = At is by the node's clock
	Viewer    *string  `json:"viewer"`      // who has watched: "7" is a person, and "7/12" one of their profiles; nil = the login's viewer
	Other     bool     `json:"other_version"`
}

// saveProgress handles PUT and POST /api/files/{id}/progress: it saves how far the user has watched
// a file.
func (rt progressRoutes) saveProgress(ctx context.Context, q *request, id int32) error {
	var in progressBody
	if err := q.readBody(&in); err != nil {
		return err
	}
	return rt.storeProgress(ctx, q, id, in)
}

// saveTVProgress handles POST /api/tv/progress: it does what saveProgress does, but reads the
// file's ID from the request body.
func (rt progressRoutes) saveTVProgress(ctx context.Context, q *request) error {
	var in progressBody
	if err := q.readBody(&in); err != nil {
		return err
	}
	if in.File == nil || *in.File <= 0 {
		return invalidField("file_id", "a file ID must be an integer from 1 to 2147483647")
	}
	return rt.storeProgress(ctx, q, *in.File, in)
}

func (progressRoutes) storeProgress(ctx context.Context, q *request, id int32, in progressBody) error {
	if in.Position == nil {
		return invalidField("position", "the playback position is required")
	}
	viewer := fmt.Sprint(q.viewer.User.ID)
	if q.viewer.Profile != 0 {
		viewer += fmt.Sprint("/", q.viewer.Profile)
	}
	if in.Viewer != nil && *in.Viewer != viewer { // another tab of the browser has switched the profile
		return teleplay.ErrDenied
	}
	u := teleplay.ProgressUpdate{Position: max(0, *in.Position), Completed: in.Completed, Synced: in.Synced, OtherVersion: in.Other}
	if in.Duration != nil {
		u.Duration = max(0, *in.Duration)
	}
	if u.Position > maxPosition || u.Duration > maxPosition {
		return invalidField("position", "the position and the duration must be at most 1000000000 seconds")
	}
	if in.At != nil {
		at, err := time.Parse(time.RFC3339, *in.At)
		if err != nil {
			return invalidField("at", "the time of a playback position must have the format of RFC 3339")
		}
		u.At = at
	}
	report := q.editor().SaveProgress
	if in.KeepAlive {
		report = q.editor().KeepAlive
	}
	p, err := report(ctx, q.site(), id, u)
	return q.respond(200, newProgressJSON(p), err)
}

// deleteProgress handles DELETE /api/files/{id}/progress: it makes all versions of a file unwatched.
func (progressRoutes) deleteProgress(ctx context.Context, q *request, id int32) error {
	return q.respondEmpty(q.editor().ForgetProgress(ctx, id))
}

// dismiss handles POST /api/files/{id}/dismiss: it removes a work from Continue watching and Next up.
func (progressRoutes) dismiss(ctx context.Context, q *request, id int32) error {
	return q.respondEmpty(q.editor().Dismiss(ctx, id))
}
