package library

import (
	"context"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Catalog has the basic methods of the catalog that the Library calls. Queries has the others.
type Catalog interface {
	access.Catalog
	AllUsers
	Files
	Batches
	Thumbs
	Shares
	Folders
	FolderTrash
	Series
	Albums
	Uploads
	Trash
	ProgressStore
	Links
	Events
	Once(ctx context.Context, user int32, key string, request []byte, f func(context.Context) ([]byte, error)) (response []byte, err error)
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
	// These two fail with ErrConflict for what is not in the trash.
	PurgeTrashedFile(ctx context.Context, user, id int32) error
	PurgeTrashedFolder(ctx context.Context, user, id int32) error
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
