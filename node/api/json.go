package api

import (
	"context"
	"encoding/json"
	"time"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/api/internal/shapes"
)

// converter makes the JSON objects that depend on the node's settings.
type converter struct {
	access  *access.Checker
	channel int64 // Options.Channel
	now     func() time.Time
}

// forViewer returns the maker of objects for the response to a viewer who is logged in. After a change of
// the library, call it again.
func (c converter) forViewer(ctx context.Context, q *request) shapes.Maker {
	m := c.withoutBadges()
	m.Badges = q.leader.parts.Keeper.Badges(ctx, q.person())
	return m
}

func (c converter) withoutBadges() shapes.Maker {
	return shapes.Maker{Access: c.access, Channel: c.channel, Now: c.now}
}

// The types in this file are JSON objects that openapi.json describes. Every field is always
// present, except for ids in a list of files: some apps of an older TelePlay fail if
// a field that they know is missing.

type messageJSON struct {
	Message string `json:"message"`
}

type userJSON struct {
	ID         int32   `json:"id"`
	TelegramID int64   `json:"telegram_id"`
	Username   *string `json:"username"`
	FirstName  *string `json:"first_name"`
	LastName   *string `json:"last_name"`
	CreatedAt  string  `json:"created_at"`
	LastActive string  `json:"last_active"`
	Admin      bool    `json:"admin"`
}

func (c converter) userJSON(u teleplay.User) userJSON {
	return userJSON{u.ID, u.TelegramID, shapes.NullIfEmpty(u.Username), shapes.NullIfEmpty(u.FirstName), shapes.NullIfEmpty(u.LastName),
		shapes.Timestamp(u.Created), shapes.Timestamp(u.LastActive), c.access.IsAdmin(u)}
}

type tokensJSON struct {
	AccessToken  string `json:"access_token"`
	RefreshToken string `json:"refresh_token,omitempty"` // "" only after a switch of the profile
	TokenType    string `json:"token_type"`
	ExpiresIn    int    `json:"expires_in"`

	User ownUserJSON `json:"user"`
}

type loginJSON struct {
	tokensJSON
	SessionID int32          `json:"session_id"`
	Scope     teleplay.Scope `json:"scope"`
}

type linkUserJSON struct {
	User userJSON `json:"user"`
}

type botJSON struct {
	Username      string  `json:"username"`
	Name          *string `json:"name"`
	ServerVersion string  `json:"server_version"`
	Telegram      bool    `json:"telegram"`
}

type codeJSON struct {
	Code        string  `json:"code"`
	ExpiresAt   string  `json:"expires_at"`
	DeviceCode  *string `json:"device_code"`
	ExpiresIn   int     `json:"expires_in"`
	Interval    int     `json:"interval"`
	Match       *string `json:"match"`
	BotUsername *string `json:"bot_username"`
	BotName     *string `json:"bot_name"`
	Link        *string `json:"link"`

	Scope teleplay.Scope `json:"scope"`
}

type pendingJSON struct {
	Status   string `json:"status"`
	Interval int    `json:"interval"`
}

type progressJSON struct {
	ID        int32  `json:"id"`
	UserID    int32  `json:"user_id"`
	FileID    int32  `json:"file_id"`
	Position  int    `json:"position"`
	Duration  *int   `json:"duration"`
	Completed bool   `json:"completed"`
	StartAt   int    `json:"start_at"`
	UpdatedAt string `json:"updated_at"`
}

// newProgressJSON returns how far a user has watched a file, for a response. If the user has not begun
// the file, the duration is 0 and not null, because old apps read it as a number.
func newProgressJSON(p teleplay.Progress) progressJSON {
	out := progressJSON{p.ID, p.User, p.File, int(p.Position), wholeSeconds(p.Duration), p.Completed, int(p.Start), shapes.Timestamp(p.Updated)}
	if p.ID == 0 {
		out.Duration = new(int)
	}
	return out
}

type fileListJSON struct {
	Files      []shapes.File `json:"files"`
	Total      int           `json:"total"`
	Page       int           `json:"page"`
	PerPage    int           `json:"per_page"`
	NextCursor *string       `json:"next_cursor"`
	IDs        *[]int32      `json:"ids,omitempty"`
}

type folderTreeJSON struct {
	shapes.Folder
	Children []folderTreeJSON `json:"children"`
}

// folderViewJSON is the response for a folder with its contents. The data of the folder itself is
// in it twice, at the top and in the field folder, because each app reads only one of these places.
type folderViewJSON struct {
	shapes.Folder
	Self       shapes.Folder   `json:"folder"`
	Subfolders []shapes.Folder `json:"subfolders"`
	Files      []shapes.File   `json:"files"`
	ParentPath []shapes.Folder `json:"parent_path"`
	NextCursor *string         `json:"next_cursor"`
	Folders    int             `json:"folder_count"`
}

// wholeSeconds returns a duration without the fraction of a second, or nil if the duration is
// unknown or shorter than one second.
func wholeSeconds(seconds float64) *int {
	if !(seconds > 0) {
		return nil
	}
	return shapes.NullIfZero(int(seconds))
}

// respond ends a handler: it returns err or, if that is nil, responds with v as JSON.
func (q *request) respond(status int, v any, err error) error {
	if err == nil {
		q.writeJSON(status, v)
	}
	return err
}

// respondEmpty does what respond does, with status 204.
func (q *request) respondEmpty(err error) error {
	if err == nil {
		q.SetStatusCode(204)
	}
	return err
}

// writeJSON responds with v as JSON. For an app of an older TelePlay, it changes file names that
// Android or Windows does not accept.
func (q *request) writeJSON(status int, v any) {
	body, err := json.Marshal(v)
	if err != nil {
		status, body = 500, []byte(`{"detail":"An internal error has occurred.","code":"internal","request_id":"`+q.id+`"}`)
	}
	if q.viewer.OldApp {
		body = withNamesForDisk(body)
	}
	q.writeJSONBytes(status, body)
}

func (q *request) writeJSONBytes(status int, body []byte) {
	q.SetStatusCode(status)
	q.Response.Header.SetContentType("application/json")
	q.Response.Header.Set("Cache-Control", "no-store")
	q.Response.SetBodyRaw(body)
}
