package teleplay

import (
	"cmp"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/posts"
)

// FileKind says whether apps show a file as a video, as audio, as a document or as an image.
type FileKind string

const (
	Video    FileKind = "video"
	Audio    FileKind = "audio"
	Document FileKind = "document"
	Image    FileKind = "image"
)

// File describes a file in a user's library. The file's bytes are in the storage channel; Message,
// Size and Segments are enough to read them.
type File struct {
	ID      int32
	User    int32         // id of the owner
	Folder  int32         // id of the folder that contains the file; 0 = the root folder
	Message int32         // number of the file's post: without an Address, the id of its message in the storage channel
	Address posts.Address `json:",omitzero"`
	Size    int64
	Date    time.Time // when the file's message was sent to the storage channel
	// Document is Telegram's id of the file's content; 0 = unknown. If the message has another document,
	// somebody has replaced its file.
	Document int64
	// Segments lists all posts of a file that has several, in order; nil = the file has one post. Message, Address and Document
	// are then those of the first segment, and Size is the sum.
	Segments []Segment
	Joined   bool // true = the file was joined from pieces, and the user owns it and can separate it

	Name     string
	MIME     string // media type of the file, such as video/mp4; "" = unknown
	Kind     FileKind
	Duration float64 // length of the video or audio in seconds; 0 = unknown
	Width    int     // width of the video or image in pixels; 0 = unknown
	Height   int
	Summary  FilmSummary

	Created time.Time
	Updated time.Time
	Deleted time.Time // when the file was moved to the trash; zero = the file is not in the trash
	Missing time.Time // when TelePlay found that the file's message was deleted or has another file; zero = the file is not missing

	Tags Tags // tags of a song; zero = it has none, or they have not been read yet
	// Taken is the time that the camera showed when a photo was taken, as if it were UTC; zero = unknown.
	Taken time.Time
	// Modified is the date that the file had on the computer from which it came; zero = unknown.
	Modified time.Time

	Work *FileWork // nil = the file belongs to no film, series or album

	Placeholder []byte    // tiny JPEG that apps show while the file's thumbnail loads; nil = none
	ThumbETag   string    // ETag of the file's thumbnail; "" = the catalog has no thumbnail, perhaps because the leader has not downloaded it yet
	Progress    *Progress // how far the user has watched the file; nil = the user has not begun it
	Favorite    bool      // true = the file is one of the user's favourites
	// Link is the public link that apps show with this file, even if the link has expired; nil =
	// none, or the user is not the owner. Its field Created is not set.
	Link *Link
	// Share is the id of the share through which the user sees the file; 0 = the user is the owner.
	// It is set only for single files and in playlists, from which tickets are made.
	Share int32
}

// FileWork says to which film, series or album a file belongs, and what its place is there.
type FileWork struct {
	ID    int32
	Kind  WorkKind
	Title string
	Year  int // 0 = unknown

	Role            Role
	Season, Episode int    // 0 = the file has none
	LastEpisode     int    // of a file with several episodes; 0 = it has at most one
	Part            int    // the part of a film, or the disc of a song; 0 = none
	Label           string // the name of a version or an extra, or the title of an episode
	Book            bool   // true = the file is a song of an album that is an audiobook

	Cover    string // ETag of the cover of a song's album; "" = it has none
	Backdrop string // ETag of the work's backdrop; "" = it has none
	Still    string // ETag of the work's picture of this episode; "" = it has none
}

// IsEpisode reports whether the file is an episode or a special of a series.
func (w FileWork) IsEpisode() bool { return w.Role == RoleEpisode || w.Role == RoleSpecial }

// FileIDs returns the ids of some files.
func FileIDs(files []File) (ids []int32) {
	for _, f := range files {
		ids = append(ids, f.ID)
	}
	return ids
}

// IsStarted reports whether a file belongs in the list of started files: it lasts at least 5
// minutes, the user has watched at least 5 % of it but not to the end, and apps do not start it from
// the beginning again, as they do with songs. A watched file belongs there during a second viewing.
func (f File) IsStarted() bool {
	p := f.Progress
	if p == nil || p.Completed {
		return p != nil && p.Start > 0
	}
	length := cmp.Or(p.Duration, f.Duration)
	return length >= 300 && p.Start >= 0.05*length
}

// Detected is what the bytes of a file say about it.
type Detected struct {
	MIME     string  // media type, such as video/mp4; "" = unknown
	Duration float64 // length of the video or audio in seconds; 0 = unknown
	Summary  FilmSummary
}

// FilmSummary describes the tracks of a film for lists; zero = unknown. The catalog stores it as JSON.
type FilmSummary struct {
	Resolution string `json:"r"` // 4K, 1080p, 720p or SD
	HDR        bool   `json:"h,omitempty"`
	Channels   int    `json:"c,omitempty"` // of the sound track that has most
	Languages  string `json:"l,omitempty"` // of the sound tracks: BCP 47 codes with spaces between them
}

// Folder is a folder in a user's library.
type Folder struct {
	ID      int32
	User    int32 // id of the owner
	Parent  int32 // id of the parent folder; 0 = the root folder, where a member also finds the top folder of a share
	Name    string
	Created time.Time
	Updated time.Time

	Files   int    // number of files in the folder, without those in its subfolders
	Total   int    // number of files in the folder and all its subfolders
	Size    int64  // bytes of these files; only a page of subfolders has it
	Preview []File // the newest files in the folder and its subfolders, newest first, at most 4

	Access    Access // what the user may do in the folder
	OwnerName string // "" = the user is the owner
	Shared    bool   // for the owner: this very folder has shares; for a member: this is the top folder of a share
}

// User is a person with a Telegram account who uses TelePlay.
type User struct {
	ID         int32
	TelegramID int64
	Username   string
	FirstName  string
	LastName   string
	Version    int // number that is also in the user's access tokens; when it becomes higher, all earlier access tokens are invalid
	Created    time.Time
	LastActive time.Time
	HasPIN     bool // true = leaving a child's profile needs a PIN
}

// Name returns what other people of the library call the user.
func (u User) Name() string {
	return cmp.Or(strings.TrimSpace(u.FirstName+" "+u.LastName), u.Username, "A person without a name")
}

// Event tells a user's apps that a file, a folder, a playback position or a login session of the
// user has changed. It does not contain the new values: an app that shows the object must read it
// again.
type Event struct {
	Rev    int64 // number of the event; the events of each user are counted from 1
	User   int32
	Kind   string // kind of the changed object: file, folder, progress or session
	Action string // what happened to the object: added, changed, removed or ended
	ID     int32  // id of the changed file, folder or session; for a progress, the id of its file
}

// Revision shows whether a user's library has changed: two equal Revisions mean that it has not.
// Its times ignore files and folders in the trash. A time is zero if there is no file or folder.
type Revision struct {
	Rev            int64     // number of the user's newest Event
	FilesCreated   time.Time // when the newest of the user's files was added
	FilesUpdated   time.Time // when one of the user's files was last changed
	FoldersUpdated time.Time // when one of the user's folders was last changed
}

// Thumb is the thumbnail of a file: a JPEG that is at most 640 px wide and high and at most 64 KiB
// large.
type Thumb struct {
	ETag  string
	Bytes []byte
	// Placeholder is stored with a new thumbnail as File.Placeholder; nil = the file keeps its own.
	Placeholder []byte
}

// FrameETagPrefix begins the ETag of each thumbnail that was made from a picture which an app has sent.
const FrameETagPrefix = "frame-"

// AcceptsFrameFrom reports whether a picture from this user may become the thumbnail of the file. That is
// so if the file has no thumbnail. The owner may also replace a picture that an app has sent.
func (f File) AcceptsFrameFrom(user int32) bool {
	return f.ThumbETag == "" || (f.User == user && strings.HasPrefix(f.ThumbETag, FrameETagPrefix))
}

// FileChange has what a user may change about a file. A nil field leaves the value unchanged.
type FileChange struct {
	Name     *string
	Folder   *int32 // id of the folder to move the file to; 0 = the root folder
	Favorite *bool
	// WithSubtitles says that the subtitle files of a video are renamed and moved with it.
	WithSubtitles bool
	// RefuseTaken makes the change fail if another file of the folder has the name. Otherwise the files of a folder may have equal names.
	RefuseTaken bool
}

// Marks has what each person notes about a file for themselves. A nil field leaves the mark
// unchanged.
type Marks struct {
	Favorite *bool
	Watched  *bool     // true = watched to the end; false = never begun
	At       time.Time // only for setting Watched: when the person has watched; zero = now
}

// BatchResult says what a change of many files has done.
type BatchResult struct {
	Changed []int32 // ids of the files that were changed, with their subtitles
	Missing []int32 // those of the requested ids for which the user has no file outside the trash
	Renamed []File  // the earlier Name and Folder of each companion that a move has renamed, or taken from another folder than its video's
}

// FolderChange has what a user may change about a folder. A nil field leaves the value unchanged.
type FolderChange struct {
	Name   *string
	Parent *int32 // id of the folder to move this folder to; 0 = the root folder
}

// Usage says how many files of one kind a user has and how large they are. Files in the trash have
// a Usage of their own.
type Usage struct {
	Kind    FileKind
	Trashed bool  // true = only files in the trash are counted, false = only files outside the trash
	Files   int   // number of files that this Usage counts
	Size    int64 // total size in bytes of the files that this Usage counts
}

// Progress says how far a user has watched a file.
type Progress struct {
	ID        int32
	User      int32
	File      int32
	Position  float64 // the user's playback position in the file, in seconds
	Start     float64 // the position at which apps start the file next; 0 for songs, short clips and files that were watched to the end
	Duration  float64 // length of the film or song in seconds; 0 = unknown
	Completed bool    // true if the film or episode was once watched to its end; in a second viewing, Start is above 0
	Updated   time.Time
}

// ProgressUpdate is a player's report of its playback position in a file.
type ProgressUpdate struct {
	Position  float64   // playback position in seconds
	Duration  float64   // length of the video or audio in seconds; 0 = the player did not report it
	Completed *bool     // whether the file was watched to its end; nil = the player did not report it
	At        time.Time // when the player was at the reported position in the file; zero = now
	Synced    bool      // At is by the node's clock. Otherwise an old time may only come from a slow clock.

	OtherVersion bool // a smaller version plays in the file's place
}

// IsLate reports whether the report is known to have waited, for example for the end of an outage.
func (u ProgressUpdate) IsLate(now time.Time) bool {
	return u.Synced && !u.At.IsZero() && now.Sub(u.At) > time.Minute
}

// Series describes a work that is a series. Several files of one episode, for example in two qualities,
// count as one episode.
type Series struct {
	Key      string // identifies the series; safe in the path of a URL
	Work     int32  // id of the work
	Name     string
	Episodes int
	Seasons  int
	Watched  int     // number of episodes that the user has watched to the end
	Cover    File    // the first episode that has a thumbnail, or else the first episode
	Next     *File   // the episode to continue or start with; nil = the user has watched all
	Files    []int32 // ids of all files, in the order of their episodes
}

// Tags has the title, artist and album of a song. The catalog stores it as JSON.
type Tags struct {
	Title       string `json:"title,omitempty"`
	Artist      string `json:"artist,omitempty"`
	Album       string `json:"album,omitempty"`
	AlbumArtist string `json:"album_artist,omitempty"`
	Compilation bool   `json:"compilation,omitempty"` // true = the album has songs of many artists
	Year        int    `json:"year,omitempty"`
	Disc        int    `json:"disc,omitempty"`
	Track       int    `json:"track,omitempty"`
	Genre       string `json:"genre,omitempty"`
}

// FileTags has the tags and the cover of a song, or the time at which a photo was taken.
type FileTags struct {
	Song  Tags
	Taken time.Time // see File.Taken
	Cover Thumb     // thumbnail of the picture in a song; without bytes = none
	// ReplacesThumb says that Cover also replaces a stored thumbnail, which an earlier release may have made from
	// an earlier picture in the song, such as the back cover.
	ReplacesThumb bool
	Duration      float64 // of a song, in seconds; 0 = the stored one stays
}

// Album describes a work that is an album.
type Album struct {
	Key      string // identifies the album; safe in the path of a URL
	Work     int32  // id of the work
	Name     string // "" = these songs name no album
	Artist   string // "" = unknown
	Year     int
	Songs    int
	Duration float64 // in seconds
	Cover    int32   // id of one of its songs that has a thumbnail; 0 = none has
	Poster   string  // ETag of the cover that was made from a picture beside its songs; "" = there is none
}

// VariousArtists is the Artist of an Album with songs of several artists.
const VariousArtists = "Various artists"

// FileQuery selects one page of the files that a user may see, without those in the trash. The zero
// value selects the 20 files that were added last, newest first.
type FileQuery struct {
	Folder *int32   // select only files directly in the folder with this id; 0 = the root folder, nil = files in all folders
	Kind   FileKind // select only files of this kind, for example Video; "" = all kinds
	Search string   // select only files for which each of these words is in the name of the file or of a folder above it; "" = all files
	Sort   string   // order of the files: created_at (the default), name, title (without cursors), size, duration, watched_at or taken_at
	Asc    bool     // true = the files with the lowest value or the oldest time come first
	// Page is the number of the page, counted from 1. PerPage is the number of files on a page, at
	// most 100; 0 = 20.
	Page, PerPage int
	// Cursor is the FileList.NextCursor of the previous page; "" = Page selects the page. With a
	// Cursor, Page, Sort and Asc are ignored, and no file is repeated or left out when other files
	// are added or removed between two pages.
	Cursor       string
	IDsOnly      bool // true = the FileList contains only the ids of the selected files, at most 10,000, instead of one page of Files
	WithoutTotal bool // true = the caller ignores FileList.Total, so the files need not be counted

	Recursive     bool   // true = also select the files in all folders below Folder
	Marks                // select only files with these marks of the user; nil = with and without the mark
	Begun         bool   // true = select only the 200 files that the user has played last and not finished, without songs
	MinSize       int64  // in bytes
	MaxSize       *int64 // in bytes; nil = any size
	HideSubtitles bool   // true = leave out subtitle files that belong to a video in their folder
	// HideCompanions leaves out the subtitles, artwork and NFO files that belong to a video or a work.
	HideCompanions bool
	Photos         bool // true = select only photos, and videos that belong to no work
	HideEpisodes   bool // true = leave out the series that the files directly in Folder form, or all files if Folder is nil
	// HideLoosePictures leaves out the pictures that are no photos and belong to no work, such as the adverts of a film channel.
	HideLoosePictures bool
	HideWorks         map[int32]bool // a search leaves out the files of these works

	Posts *PostFilter // nil = files with any posts
}

// PostFilter selects files by their posts in the storage channel.
type PostFilter struct {
	Posts []int32 // the first post of each file that matches, and perhaps other posts
	// Matches decides about each of these files. It gets a file without thumbnail, tags, link and marks.
	Matches func(File) bool
}

// FileList is the page of files that a FileQuery selects.
type FileList struct {
	Files         []File
	IDs           []int32
	Total         int // number of selected files on all pages together
	Page, PerPage int
	NextCursor    string // cursor of the next page of files; "" = this is the last page
}

// FolderQuery selects one page of a folder's contents. The subfolders come first, then the files.
type FolderQuery struct {
	PerPage int    // maximum number of folders and files together on a page, from 1 to 5,000; 0 = 5,000
	Cursor  string // FolderView.NextCursor of the previous page; "" = the first page
	// OnlyFolders selects the first PerPage subfolders, and no files or further pages. The root folder also has
	// the first PerPage folders that others share.
	OnlyFolders bool
}

// FolderView is one page of a folder's contents, with the folder's path.
type FolderView struct {
	Folder     Folder   // the folder whose contents are shown; its ID is 0 if it is the root folder
	Folders    int      // number of the folder's direct subfolders on all pages together
	Subfolders []Folder // the direct subfolders that are on this page, sorted by name
	Files      []File   // the folder's direct files that are on this page, sorted by name
	Path       []Folder // the folders that contain the shown folder, from the top level down to its parent, without the root folder
	NextCursor string   // cursor of the folder's next page; "" = this is the last page
}
