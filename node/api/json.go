package api

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/library"
)

// converter makes the JSON objects that depend on the node's settings.
type converter struct {
	access  *access.Checker
	channel int64 // Options.Channel
	now     func() time.Time
}

// libraryConverter makes the JSON objects of files, folders and series for one response.
type libraryConverter struct {
	converter
	badges athome.Badges
}

// forViewer returns the converter for the response to a viewer who is logged in. After a change of
// the library, call it again.
func (c converter) forViewer(ctx context.Context, q *request) libraryConverter {
	return libraryConverter{c, q.leader.parts.Keeper.Badges(ctx, q.person())}
}

// The types in this file are JSON objects that openapi.json describes. Every field is always
// present, except for ids in a list of files, can_separate, picture_url and the work of a folder: some apps of an older TelePlay fail if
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
	return userJSON{u.ID, u.TelegramID, nullIfEmpty(u.Username), nullIfEmpty(u.FirstName), nullIfEmpty(u.LastName),
		timestamp(u.Created), timestamp(u.LastActive), c.access.IsAdmin(u)}
}

type tokensJSON struct {
	AccessToken  string `json:"access_token"`
	RefreshToken string `json:"refresh_token"`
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
	UpdatedAt string `json:"updated_at"`
}

// newProgressJSON returns how far a user has watched a file, for a response. If the user has not begun
// the file, the duration is 0 and not null, because old apps read it as a number.
func newProgressJSON(p teleplay.Progress) progressJSON {
	out := progressJSON{p.ID, p.User, p.File, int(p.Position), wholeSeconds(p.Duration), p.Completed, timestamp(p.Updated)}
	if p.ID == 0 {
		out.Duration = new(int)
	}
	return out
}

type fileJSON struct {
	ID                int32         `json:"id"`
	UserID            int32         `json:"user_id"`
	FolderID          *int32        `json:"folder_id"`
	FileID            string        `json:"file_id"`
	FileUniqueID      string        `json:"file_unique_id"`
	FileName          string        `json:"file_name"`
	FileSize          int64         `json:"file_size"`
	MIMEType          *string       `json:"mime_type"`
	FileType          string        `json:"file_type"`
	Duration          *float64      `json:"duration"`
	Width             *int          `json:"width"`
	Height            *int          `json:"height"`
	CreatedAt         string        `json:"created_at"`
	UpdatedAt         string        `json:"updated_at"`
	ThumbnailURL      *string       `json:"thumbnail_url"`
	StreamURL         string        `json:"stream_url"`
	DownloadURL       string        `json:"download_url"`
	PublicHash        *string       `json:"public_hash"`
	PublicStreamURL   *string       `json:"public_stream_url"`
	LastPos           *int          `json:"last_pos"`
	ChannelMessageID  int           `json:"channel_message_id"` // always 0: the real ID of the storage message would show how many files other users have uploaded
	ThumbnailFileID   *string       `json:"thumbnail_file_id"`
	Progress          *int          `json:"progress"`
	ProgressUpdatedAt *string       `json:"progress_updated"`
	Completed         bool          `json:"completed"`
	StartAt           int           `json:"start_at"`
	Title             *string       `json:"title"`
	Series            *string       `json:"series"`
	Season            *int          `json:"season"`
	Episode           *int          `json:"episode"`
	Year              *int          `json:"year"`
	Label             string        `json:"label"`
	ETag              string        `json:"etag"`        // ETag of the file's content, as in the response with its bytes
	Placeholder       *string       `json:"placeholder"` // data URL of a tiny preview picture that apps show until the thumbnail has loaded
	Favorite          bool          `json:"favorite"`
	Missing           bool          `json:"missing"` // true = the file's post is gone or has another file
	CanSeparate       bool          `json:"can_separate,omitempty"`
	TrashedAt         *string       `json:"trashed_at"`
	TakenAt           *string       `json:"taken_at"`
	Song              *songJSON     `json:"song"`
	Media             *mediaJSON    `json:"media"`
	Work              *fileWorkJSON `json:"work"`
	PictureURL        *string       `json:"picture_url,omitempty"`
	AtHome            bool          `json:"at_home"`
	Kept              bool          `json:"kept"`
}

type mediaJSON struct {
	Resolution string   `json:"resolution"`
	HDR        bool     `json:"hdr"`
	Channels   int      `json:"channels"`
	Languages  []string `json:"languages"`
}

func (c libraryConverter) fileJSON(f teleplay.File) fileJSON {
	id := strconv.Itoa(int(f.ID))
	out := fileJSON{
		ID: f.ID, UserID: f.User, FolderID: nullIfZero(f.Folder),
		FileID: "file-" + id, FileUniqueID: "unique-" + id,
		FileName: f.Name, FileSize: f.Size, MIMEType: nullIfEmpty(library.ShownType(f)), FileType: string(f.Kind),
		Width: nullIfZero(f.Width), Height: nullIfZero(f.Height), CreatedAt: timestamp(f.Created), UpdatedAt: timestamp(f.Updated),
		StreamURL: "/api/stream/" + id, DownloadURL: "/api/download/" + id,
		ETag: etag(c.channel, f, ""), Favorite: f.Favorite, CanSeparate: f.Joined && f.Deleted.IsZero(), Missing: !f.Missing.IsZero(), Song: newSongJSON(f.Tags),
		Work: newFileWorkJSON(f.Work), AtHome: c.badges.AtHome(f), Kept: c.badges.KeepsFile(f),
	}
	if f.Work != nil {
		out.PictureURL = workPicturePath(f.Work.ID, "file"+id, f.Work.Still)
	}
	if !f.Taken.IsZero() {
		out.TakenAt = new(timestamp(f.Taken))
	}
	if d := f.Duration; d > 0 && !math.IsInf(d, 0) {
		out.Duration = &d
	}
	if f.ThumbETag != "" {
		out.ThumbnailURL = nullIfEmpty("/api/thumbnail/" + id)
	}
	if f.Placeholder != nil {
		out.Placeholder = nullIfEmpty("data:image/jpeg;base64," + base64.StdEncoding.EncodeToString(f.Placeholder))
	}
	if f.Kind == teleplay.Video {
		t := f.Title()
		out.Title, out.Series, out.Season, out.Episode, out.Year = nullIfEmpty(t.Title), nullIfEmpty(t.Series), nullIfZero(t.Season), nullIfZero(t.Episode), nullIfZero(t.Year)
		out.Label = t.Label() // f.Label would read the name a second time
		if s := f.Summary; s.Resolution != "" {
			out.Media = &mediaJSON{s.Resolution, s.HDR, s.Channels, strings.Fields(s.Languages)}
		}
	}
	if out.Label == "" || teleplay.IsSplitFile(f.Name) {
		out.Label = f.Label()
	}
	if p := f.Progress; p != nil {
		pos, at := int(p.Position), timestamp(p.Updated)
		out.StartAt = int(p.Start)
		out.LastPos, out.Progress, out.ProgressUpdatedAt, out.Completed = &pos, &pos, &at, p.Completed
	}
	if l := f.Link; l != nil && c.now().Before(l.Expires) {
		if token := c.access.Keys().LinkToken(*l); token != "" {
			out.PublicHash, out.PublicStreamURL = &token, nullIfEmpty("/api/stream/s/"+token)
		}
	}
	if !f.Deleted.IsZero() {
		out.TrashedAt = nullIfEmpty(timestamp(f.Deleted))
	}
	return out
}

func (c libraryConverter) filesJSON(files []teleplay.File) []fileJSON {
	return listJSON(files, c.fileJSON)
}

type fileListJSON struct {
	Files      []fileJSON `json:"files"`
	Total      int        `json:"total"`
	Page       int        `json:"page"`
	PerPage    int        `json:"per_page"`
	NextCursor *string    `json:"next_cursor"`
	IDs        *[]int32   `json:"ids,omitempty"`
}

type folderJSON struct {
	ID           int32           `json:"id"`
	UserID       int32           `json:"user_id"`
	Name         string          `json:"name"`
	ParentID     *int32          `json:"parent_id"`
	CreatedAt    string          `json:"created_at"`
	UpdatedAt    string          `json:"updated_at"`
	FileCount    int             `json:"file_count"`
	TotalCount   int             `json:"total_count"`
	PreviewFiles []fileJSON      `json:"preview_files"`
	Access       teleplay.Access `json:"access"`
	OwnerName    *string         `json:"owner_name"`
	Shared       bool            `json:"shared"`
	Kept         bool            `json:"kept"`
	Work         *workJSON       `json:"work,omitempty"`
}

func (c libraryConverter) folderJSON(f teleplay.Folder) folderJSON {
	return folderJSON{f.ID, f.User, f.Name, nullIfZero(f.Parent), timestamp(f.Created), timestamp(f.Updated), f.Files, f.Total, c.filesJSON(f.Preview),
		f.Access, nullIfEmpty(f.OwnerName), f.Shared, c.badges.KeepsFolder(f.ID), nil}
}

func (c libraryConverter) foldersJSON(folders []teleplay.Folder) []folderJSON {
	return listJSON(folders, c.folderJSON)
}

type folderTreeJSON struct {
	folderJSON
	Children []folderTreeJSON `json:"children"`
}

// folderViewJSON is the response for a folder with its contents. The data of the folder itself is
// in it twice, at the top and in the field folder, because each app reads only one of these places.
type folderViewJSON struct {
	folderJSON
	Folder     folderJSON   `json:"folder"`
	Subfolders []folderJSON `json:"subfolders"`
	Files      []fileJSON   `json:"files"`
	ParentPath []folderJSON `json:"parent_path"`
	NextCursor *string      `json:"next_cursor"`
}

// timestamp returns a time in the format of the API: RFC 3339 in UTC with milliseconds. The zero
// time becomes the beginning of 1970.
func timestamp(t time.Time) string {
	if t.IsZero() {
		t = time.Unix(0, 0)
	}
	return t.UTC().Format("2006-01-02T15:04:05.000Z")
}

// nullIfEmpty returns nil if s is empty, so that the JSON value becomes null. Otherwise it returns
// a pointer to s.
func nullIfEmpty(s string) *string {
	if s == "" {
		return nil
	}
	return &s
}

// nullIfZero returns nil if n is 0, so that the JSON value becomes null. Otherwise it returns a
// pointer to n.
func nullIfZero[N int | int32](n N) *N {
	if n == 0 {
		return nil
	}
	return &n
}

// wholeSeconds returns a duration without the fraction of a second, or nil if the duration is
// unknown or shorter than one second.
func wholeSeconds(seconds float64) *int {
	if !(seconds > 0) {
		return nil
	}
	return nullIfZero(int(seconds))
}

// listJSON converts each item of a list. The result is never nil, so the JSON value is never null.
func listJSON[T, J any](items []T, convert func(T) J) []J {
	out := make([]J, len(items))
	for i, item := range items {
		out[i] = convert(item)
	}
	return out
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
