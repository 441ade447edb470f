package api

import (
	"context"
	"time"

	"github.com/teleplay/teleplay"
)

// Library contains the methods of the catalog that the API uses. Most methods take the ID of the
// user who sent the request. They return the same error, teleplay.ErrNotFound, for an object that
// does not exist and for an object of another user that is not shared with this user. A change of a
// shared object fails with teleplay.ErrOwnerOnly.
type Library interface {
	Users
	Files
	Batches
	Series
	Albums
	Uploads
	Thumbs
	Folders
	FolderTrash
	Shares
	Trash
	ProgressStore
	Links
	PublicLinks
	Login
	OneTimeKeys
	Sessions
	AppPasswords
	Events
	AllUsers
	// Changed returns a channel that is closed at the next commit of the library. Call Changed
	// before a query, so that you miss no commit.
	Changed() <-chan struct{}
	// Once calls f and stores its result in the same transaction. If the user has already used the
	// idempotency key in the last 24 hours, Once does not call f but returns the stored result.
	// request identifies the HTTP request: using one key for two different requests is an error.
	Once(ctx context.Context, user int32, key string, request []byte, f func(context.Context) ([]byte, error)) (response []byte, err error)
}

// Users reads and saves users, and returns how much storage the files of a user need, and who has
// asked to become a user.
type Users interface {
	JoinRequests(ctx context.Context) ([]teleplay.JoinRequest, error)
	User(ctx context.Context, id int32) (teleplay.User, error)
	SaveUser(ctx context.Context, p teleplay.Person) (teleplay.User, error)
	// NeedsStart reports whether the person with this Telegram id has not yet written to the library's new bot.
	NeedsStart(ctx context.Context, person int64) (bool, error)
	Usage(ctx context.Context, user int32) ([]teleplay.Usage, error)
}

type AllUsers interface {
	Users(ctx context.Context, page, perPage int) (users []teleplay.User, total int, err error)
}

// Files reads, changes and deletes the files of one user. Of its methods, only PurgeFile also finds
// files in the trash.
type Files interface {
	Files(ctx context.Context, user int32, q teleplay.FileQuery) (teleplay.FileList, error)
	File(ctx context.Context, user, id int32) (teleplay.File, error)
	Subtitles(ctx context.Context, user, id int32) ([]teleplay.File, error)
	ChangeFile(ctx context.Context, user, id int32, c teleplay.FileChange) (teleplay.File, error)
	TrashFile(ctx context.Context, user, id int32) error
	PurgeFile(ctx context.Context, user, id int32) error
	// Duplicates returns groups of files: the files of one group are the same Telegram document.
	Duplicates(ctx context.Context, user int32, page, perPage int) ([][]teleplay.File, error)
}

// Batches changes many files or folders of a user at once. If one of the folders does not exist,
// MoveFolders moves none and returns an error, but TrashFolders ignores this.
type Batches interface {
	MoveFiles(ctx context.Context, user int32, ids []int32, folder int32, subtitles bool) (teleplay.BatchResult, error)
	TrashFiles(ctx context.Context, user int32, ids []int32, subtitles bool) (teleplay.BatchResult, error)
	MarkFiles(ctx context.Context, user int32, ids []int32, m teleplay.Marks) error
	MoveFolders(ctx context.Context, user int32, ids []int32, parent int32) error
	TrashFolders(ctx context.Context, user int32, ids []int32) error
}

type Thumbs interface {
	Thumb(ctx context.Context, user, file int32) (teleplay.Thumb, error)
	// AddThumb stores a thumbnail from an app unless the file has or will get a better one, and returns the file.
	AddThumb(ctx context.Context, user, file int32, t teleplay.Thumb) (teleplay.File, error)
}

// Shares reads and replaces the shares of a folder, for its owner.
type Shares interface {
	OtherUsers(ctx context.Context, user int32) ([]teleplay.User, error) // OtherUsers sorts them by name
	Shares(ctx context.Context, user, folder int32) ([]teleplay.Share, error)
	SetShares(ctx context.Context, user, folder int32, shares []teleplay.Share) error
}

// Folders reads and changes the folders of one user. The folder ID 0 is the root folder.
type Folders interface {
	Folders(ctx context.Context, user int32, parent *int32) ([]teleplay.Folder, error)
	Folder(ctx context.Context, user, id int32) (teleplay.Folder, error)
	FolderView(ctx context.Context, user, id int32, q teleplay.FolderQuery) (teleplay.FolderView, error)
	// Playlist returns the name of a folder, and at most limit videos and music tracks in it. If
	// recursive is true, they may also be in the folders below it.
	Playlist(ctx context.Context, user, folder int32, recursive bool, limit int) (name string, files []teleplay.File, err error)
	FindFolders(ctx context.Context, user int32, part string, limit int) ([]teleplay.Folder, error)
	AddFolder(ctx context.Context, user int32, name string, parent int32) (teleplay.Folder, error)
	ChangeFolder(ctx context.Context, user, id int32, c teleplay.FolderChange) (teleplay.Folder, error)
}

// FolderTrash moves a folder with everything in it to the trash, or deletes it permanently. If
// moveFilesTo is not nil, the folder's files are kept: they first move to the folder with that ID.
type FolderTrash interface {
	TrashFolder(ctx context.Context, user, id int32, moveFilesTo *int32) error
	PurgeFolder(ctx context.Context, user, id int32, moveFilesTo *int32) error
}

// Series lists series, and finds the episode or music track that comes after a file, and the next
// episodes of the series that a user watches.
type Series interface {
	Next(ctx context.Context, user, id int32) (*teleplay.File, error) // Next returns nil if no episode or music track comes after the file
	NextUp(ctx context.Context, user int32, limit int) ([]teleplay.File, error)
	// Series returns the series that the files directly in a folder form; nil = all files.
	Series(ctx context.Context, user int32, folder *int32) ([]teleplay.Series, error)
	SeriesFiles(ctx context.Context, user int32, key string) (teleplay.Series, []teleplay.File, error)
}

// Albums groups the songs that a user sees by their tags.
type Albums interface {
	Albums(ctx context.Context, user int32) ([]teleplay.Album, error)
	AlbumSongs(ctx context.Context, user int32, key string) (teleplay.Album, []teleplay.File, error)
}

// Uploads stores the state of the files that one user sends to the node.
type Uploads interface {
	AddUpload(ctx context.Context, u teleplay.ResumableUpload) (teleplay.ResumableUpload, error)
	Upload(ctx context.Context, user, id int32) (teleplay.ResumableUpload, error)
	UnfinishedUploads(ctx context.Context, user int32) ([]teleplay.ResumableUpload, error)
	DropUpload(ctx context.Context, user, id int32) error
}

// Trash lists and restores the deleted files and folders of one user, or deletes them permanently.
type Trash interface {
	Trash(ctx context.Context, user int32, page, perPage int) (items []teleplay.Trashed, total int, err error)
	// Restore takes files and folders out of the trash, and returns the IDs of those that it has
	// restored.
	Restore(ctx context.Context, user int32, files, folders []int32) (gotFiles, gotFolders []int32, err error)
	EmptyTrash(ctx context.Context, user int32) error
}

// ProgressStore stores how far each user has watched each file.
type ProgressStore interface {
	Progress(ctx context.Context, user, file int32) (teleplay.Progress, error)
	SaveProgress(ctx context.Context, user, file int32, p teleplay.ProgressUpdate) (teleplay.Progress, error)
	ForgetProgress(ctx context.Context, user, file int32) error
}

// Links stores the public links of one user to files and folders.
type Links interface {
	Links(ctx context.Context, user int32) ([]teleplay.Link, error)
	AddLink(ctx context.Context, l teleplay.Link) (teleplay.Link, error)
	ChangeLink(ctx context.Context, user, id int32, c teleplay.LinkChange) (teleplay.Link, error)
	DropLink(ctx context.Context, user, id int32) error
	// ShareFile returns a file with a public link. If the file already has such a link that has not
	// expired, and replace is false, ShareFile only extends that link until l.Expires. Otherwise
	// the file gets link l.
	ShareFile(ctx context.Context, l teleplay.Link, replace bool) (teleplay.File, error)
}

// PublicLinks finds a public link by the SHA-256 of its token, and a file in the link's folder or
// below it.
type PublicLinks interface {
	Link(ctx context.Context, hash []byte) (teleplay.Link, error)
	FileIn(ctx context.Context, user, folder, id int32) (teleplay.File, error)
}

// Login stores login codes. A user confirms a login code in the chat with the bot.
type Login interface {
	AddCode(ctx context.Context, c teleplay.LoginCode) (teleplay.LoginCode, error)
	Code(ctx context.Context, c teleplay.CodeClaim) (teleplay.LoginCode, error)
	// If the bot has created this login code, EnterCode assigns it to the first device that sends
	// it. EnterCode returns true only for this first request.
	EnterCode(ctx context.Context, c teleplay.CodeClaim, device string) (bool, error)
	SpendCode(ctx context.Context, id int32, s teleplay.Session) (teleplay.Session, error)
}

// AppPasswords stores the SHA-256 of app passwords. With an app password, a media player that
// supports only a user name and a password can read playlists.
type AppPasswords interface {
	AppPasswords(ctx context.Context, user int32) ([]teleplay.AppPassword, error)
	AddAppPassword(ctx context.Context, user int32, name string, hash []byte) (teleplay.AppPassword, error)
	DropAppPassword(ctx context.Context, user, id int32) error
	AppPassword(ctx context.Context, hash []byte) (teleplay.AppPassword, error)
}

// OneTimeKeys stores what can be used for only one login: the SHA-256 of the key in each login link from
// the bot, and the signatures of Mini App data.
type OneTimeKeys interface {
	KeyUser(ctx context.Context, hash []byte) (teleplay.User, error)
	SpendKey(ctx context.Context, hash []byte, s teleplay.Session) (teleplay.Session, error)
	// LoginWithTelegram creates a login session for the user of a Mini App. hash is the signature
	// of the Mini App's data and works only once. The library may forget the hash after expires.
	LoginWithTelegram(ctx context.Context, hash []byte, expires time.Time, s teleplay.Session) (teleplay.Session, error)
}

// Sessions stores the login sessions of all users.
type Sessions interface {
	Session(ctx context.Context, id int32) (teleplay.Session, error)
	RotateSession(ctx context.Context, id int32, from int, hash []byte, expires time.Time) (teleplay.Session, error)
	Sessions(ctx context.Context, user int32) ([]teleplay.Session, error)
	EndSession(ctx context.Context, user, id int32) error
	// EndStolen ends a login session whose refresh token was probably stolen. The bot tells the
	// user about it.
	EndStolen(ctx context.Context, id int32) error
	EndSessions(ctx context.Context, user int32) error
	Revoked(ctx context.Context, since time.Time) ([]teleplay.Session, error)
}

// Events reads the events of one user: each event says that something has changed in the user's
// library.
type Events interface {
	// Events returns at most limit events that are newer than revision after. complete is false if
	// the library no longer has all of these events. The client must then read the whole library
	// again.
	Events(ctx context.Context, user int32, after int64, limit int) (list []teleplay.Event, complete bool, err error)
	Rev(ctx context.Context, user int32) (int64, error)
	Revision(ctx context.Context, user int32) (teleplay.Revision, error)
}
