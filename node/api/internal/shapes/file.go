package shapes

import (
	"encoding/base64"
	"math"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/api/internal/headers"
)

// File is a file as a viewer sees it.
type File struct {
	ID                int32     `json:"id"`
	UserID            int32     `json:"user_id"`
	FolderID          *int32    `json:"folder_id"`
	FileID            string    `json:"file_id"`
	FileUniqueID      string    `json:"file_unique_id"`
	FileName          string    `json:"file_name"`
	FileSize          int64     `json:"file_size"`
	MIMEType          *string   `json:"mime_type"`
	FileType          string    `json:"file_type"`
	Duration          *float64  `json:"duration"`
	Width             *int      `json:"width"`
	Height            *int      `json:"height"`
	CreatedAt         string    `json:"created_at"`
	UpdatedAt         string    `json:"updated_at"`
	ThumbnailURL      *string   `json:"thumbnail_url"`
	StreamURL         string    `json:"stream_url"`
	DownloadURL       string    `json:"download_url"`
	PublicHash        *string   `json:"public_hash"`
	PublicStreamURL   *string   `json:"public_stream_url"`
	LastPos           *int      `json:"last_pos"`
	ChannelMessageID  int32     `json:"channel_message_id"` // 0 unless Attached: the ID of a storage message would show how many files other users have uploaded
	ThumbnailFileID   *string   `json:"thumbnail_file_id"`
	Progress          *int      `json:"progress"`
	ProgressUpdatedAt *string   `json:"progress_updated"`
	Completed         bool      `json:"completed"`
	StartAt           int       `json:"start_at"`
	Title             *string   `json:"title"`
	Series            *string   `json:"series"`
	Season            *int      `json:"season"`
	Episode           *int      `json:"episode"`
	Year              *int      `json:"year"`
	Label             string    `json:"label"`
	ETag              string    `json:"etag"`        // ETag of the file's content, as in the response with its bytes
	Placeholder       *string   `json:"placeholder"` // data URL of a tiny preview picture that apps show until the thumbnail has loaded
	Favorite          bool      `json:"favorite"`
	Missing           bool      `json:"missing"` // true = the file's post is gone or has another file
	CanSeparate       bool      `json:"can_separate,omitempty"`
	TrashedAt         *string   `json:"trashed_at"`
	TakenAt           *string   `json:"taken_at"`
	ModifiedAt        string    `json:"modified_at,omitempty"`
	Song              *song     `json:"song"`
	Media             *media    `json:"media"`
	Work              *fileWork `json:"work"`
	PictureURL        *string   `json:"picture_url,omitempty"`
	AtHome            bool      `json:"at_home"`
	Where             string    `json:"where,omitempty"`
	Unplayable        bool      `json:"unplayable,omitempty"`
	LastCopy          bool      `json:"last_copy,omitempty"`
	Kept              bool      `json:"kept"`
	Attached          bool      `json:"attached"`
	Encrypted         bool      `json:"encrypted"` // always false: TelePlay encrypts no files
}

type media struct {
	Resolution string   `json:"resolution"`
	HDR        bool     `json:"hdr"`
	Channels   int      `json:"channels"`
	Languages  []string `json:"languages"`
}

var reachNames = [...]string{whereabouts.OutOfReach: "out_of_reach", whereabouts.Gone: "gone"}

// File returns the object for a file.
func (m Maker) File(f teleplay.File) File {
	id, where := strconv.Itoa(int(f.ID)), m.Badges.Where(f)
	out := File{
		ID:           f.ID,
		UserID:       f.User,
		FolderID:     NullIfZero(f.Folder),
		FileID:       "file-" + id,
		FileUniqueID: "unique-" + id,
		FileName:     f.Name,
		FileSize:     f.Size,
		MIMEType:     NullIfEmpty(library.ShownType(f)),
		FileType:     string(f.Kind),
		Width:        NullIfZero(f.Width),
		Height:       NullIfZero(f.Height),
		CreatedAt:    Timestamp(f.Created),
		UpdatedAt:    Timestamp(f.Updated),
		StreamURL:    "/api/stream/" + id,
		DownloadURL:  "/api/download/" + id,
		ETag:         headers.FileETag(m.Channel, f, ""),
		Favorite:     f.Favorite,
		CanSeparate:  f.Joined && f.Deleted.IsZero(),
		Missing:      !f.Missing.IsZero(),
		Song:         newSong(f.Tags),
		Work:         newFileWork(f.Work),
		AtHome:       m.Badges.AtHome(f),
		Where:        reachNames[where.Reach],
		Unplayable:   !where.Plays(),
		LastCopy:     where.Reach == whereabouts.Gone && m.Badges.IsLastCopy(f),
		Kept:         m.Badges.KeepsFile(f),
	}
	if f.Address.Attached {
		out.Attached, out.ChannelMessageID = true, f.Address.Message
	}
	if f.Work != nil {
		out.PictureURL = WorkPicturePath(f.Work.ID, "file"+id, f.Work.Still)
	}
	if !f.Taken.IsZero() {
		out.TakenAt = new(Timestamp(f.Taken))
	}
	if !f.Modified.IsZero() {
		out.ModifiedAt = Timestamp(f.Modified)
	}
	if d := f.Duration; d > 0 && !math.IsInf(d, 0) {
		out.Duration = &d
	}
	if f.ThumbETag != "" {
		out.ThumbnailURL = NullIfEmpty("/api/thumbnail/" + id)
	}
	if f.Placeholder != nil {
		out.Placeholder = NullIfEmpty("data:image/jpeg;base64," + base64.StdEncoding.EncodeToString(f.Placeholder))
	}
	if f.Kind == teleplay.Video {
		t := f.Title()
		if w := f.Work; t.Between && w != nil && w.IsEpisode() && w.Part == 0 {
			out.Work.Half = true
		}
		out.Title, out.Series = NullIfEmpty(t.Title), NullIfEmpty(t.Series)
		out.Season, out.Episode, out.Year = NullIfZero(t.Season), NullIfZero(t.Episode), NullIfZero(t.Year)
		out.Label = f.LabelOf(t) // f.Label would read the name a second time
		if s := f.Summary; s.Resolution != "" {
			out.Media = &media{s.Resolution, s.HDR, s.Channels, strings.Fields(s.Languages)}
		}
	} else {
		out.Label = f.Label()
	}
	if p := f.Progress; p != nil {
		pos, at := int(p.Position), Timestamp(p.Updated)
		out.StartAt = int(p.Start)
		out.LastPos, out.Progress, out.ProgressUpdatedAt, out.Completed = &pos, &pos, &at, p.Completed
	}
	if l := f.Link; l != nil && m.Now().Before(l.Expires) {
		if token := m.Access.Keys().LinkToken(*l); token != "" {
			out.PublicHash, out.PublicStreamURL = &token, NullIfEmpty("/api/stream/s/"+token)
		}
	}
	if !f.Deleted.IsZero() {
		out.TrashedAt = NullIfEmpty(Timestamp(f.Deleted))
	}
	return out
}

// Files never returns nil.
func (m Maker) Files(files []teleplay.File) []File {
	return slicesx.Map(files, m.File)
}

type song struct {
	Title  *string `json:"title"`
	Artist *string `json:"artist"`
	Album  *string `json:"album"`
	Disc   *int    `json:"disc"`
	Track  *int    `json:"track"`
}

// newSong returns nil for a file without tags.
func newSong(t teleplay.Tags) *song {
	if t == (teleplay.Tags{Genre: t.Genre}) {
		return nil
	}
	return &song{NullIfEmpty(t.Title), NullIfEmpty(t.Artist), NullIfEmpty(t.Album), NullIfZero(t.Disc), NullIfZero(t.Track)}
}
