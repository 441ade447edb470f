package botparts

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Inbox stores the result of each message to the bot, in one commit with the message's position in
// Telegram's updates.
type Inbox interface {
	Received(ctx context.Context, chat int64, message int32) (bool, error)
	AddFile(ctx context.Context, u teleplay.Upload) (teleplay.File, error)
	Reply(ctx context.Context, a teleplay.Answer) error
	Advance(ctx context.Context, m teleplay.Mark) error
}

// Outbox lists the replies that the bot must still send, and the messages that it must still delete
// from the storage channel. It also stores which of them are done.
type Outbox interface {
	UnsentReplies(ctx context.Context, limit int) ([]teleplay.Owed, error)
	ReplySent(ctx context.Context, chat int64, message int32) error
	// MergeReplies replaces the stored replies to these messages, each about one new file, by one
	// shared reply to the first message.
	MergeReplies(ctx context.Context, chat int64, messages []int32) error
	ChannelDeletes(ctx context.Context, limit int) ([]int32, error)
	ChannelDeleted(ctx context.Context, messages []int32) error
	Changed() <-chan struct{} // returns a channel that is closed at the catalog's next commit
}

// Files reads and changes the files of a user.
type Files interface {
	Files(ctx context.Context, user int32, q teleplay.FileQuery) (teleplay.FileList, error)
	File(ctx context.Context, user, id int32) (teleplay.File, error)
	ChangeFile(ctx context.Context, user, id int32, c teleplay.FileChange) (teleplay.File, error)
	TrashFiles(ctx context.Context, user int32, ids []int32, subtitles bool) (teleplay.BatchResult, error)
}

// Links lists and deletes the public links of a user.
type Links interface {
	Links(ctx context.Context, user int32) ([]teleplay.Link, error)
	// FileIn fails with ErrNotFound unless a link to the folder opens the file.
	FileIn(ctx context.Context, user, folder, id int32) (teleplay.File, error)
	DropLink(ctx context.Context, user, id int32) error
}

// Folders reads and changes a user's folders.
type Folders interface {
	Folders(ctx context.Context, user int32, parent *int32) ([]teleplay.Folder, error)
	FindFolders(ctx context.Context, user int32, part string, most int) ([]teleplay.Folder, error)
	Folder(ctx context.Context, user, id int32) (teleplay.Folder, error)
	FolderView(ctx context.Context, user, id int32, q teleplay.FolderQuery) (teleplay.FolderView, error)
	AddFolder(ctx context.Context, user int32, name string, parent int32) (teleplay.Folder, error)
	ChangeFolder(ctx context.Context, user, id int32, c teleplay.FolderChange) (teleplay.Folder, error)
	TrashFolder(ctx context.Context, user, id int32, moveFilesTo *int32) error
}

// Shares reads and replaces the shares of a user's folder, and lists the users who can be members.
type Shares interface {
	Shares(ctx context.Context, user, folder int32) ([]teleplay.Share, error)
	SetShares(ctx context.Context, user, folder int32, shares []teleplay.Share) error
	OtherUsers(ctx context.Context, user int32) ([]teleplay.User, error)
}

// Trash lists and restores a user's deleted files and folders.
type Trash interface {
	Trash(ctx context.Context, user int32, page, perPage int) (items []teleplay.Trashed, total int, err error)
	TrashedSubtitles(ctx context.Context, user, video int32) ([]int32, error)
	Restore(ctx context.Context, user int32, files, folders []int32) (gotFiles, gotFolders []int32, err error)
}

// Dialogs stores the question that the bot has asked in a chat. A chat has at most one open
// question.
type Dialogs interface {
	Ask(ctx context.Context, chat int64, q teleplay.Question) error
	Asked(ctx context.Context, chat int64) (teleplay.Question, error)
}

// Sessions lists and ends the login sessions of a user.
type Sessions interface {
	Sessions(ctx context.Context, user int32) ([]teleplay.Session, error)
	EndSession(ctx context.Context, user, id int32) error
	EndSessions(ctx context.Context, user int32) error
}

// AppPasswords lists and deletes the app passwords of a user.
type AppPasswords interface {
	AppPasswords(ctx context.Context, user int32) ([]teleplay.AppPassword, error)
	DropAppPassword(ctx context.Context, user, id int32) error
}

// Duplicates finds the file that a user already has when the user sends it again.
type Duplicates interface {
	Duplicate(ctx context.Context, user int32, document int64) (teleplay.File, error)
	DuplicateUpload(ctx context.Context, user int32, chat int64, message int32) (teleplay.Upload, error)
}

// People stores users, and handles their login codes and login links.
type People interface {
	SaveUser(ctx context.Context, p teleplay.Person) (teleplay.User, error)
	UserByTelegram(ctx context.Context, id int64) (teleplay.User, error)
	ClaimCode(ctx context.Context, code string, user int32) (teleplay.LoginCode, error)
	AnswerCode(ctx context.Context, id, user int32, match int) (teleplay.LoginCode, error)
	AddKey(ctx context.Context, hash []byte, user int32, expires time.Time) error
}

// JoinRequests stores the requests of strangers to use the library, and the decisions of
// administrators. Each change is stored in one commit with the replies that report it.
type JoinRequests interface {
	JoinRequests(ctx context.Context) ([]teleplay.JoinRequest, error)
	AddJoinRequest(ctx context.Context, u teleplay.Update, admins []int64) error
	DecideJoinRequest(ctx context.Context, d teleplay.JoinDecision) (r teleplay.JoinRequest, changed bool, err error)
	ChooseCreator(ctx context.Context, settings teleplay.People, p teleplay.Person) (chosen bool, err error)
	ChooseAdministrator(ctx context.Context, settings teleplay.People, p teleplay.Person) (chosen bool, err error)
}

// Codes handles login codes that the bot makes and that a user types on a device.
type Codes interface {
	AddBotCode(ctx context.Context, user int32) (teleplay.LoginCode, error)
	// TypedCodes returns login codes that were typed on a device and that the bot has not asked the
	// user about yet. ClaimCode marks a login code as asked.
	TypedCodes(ctx context.Context, limit int) ([]teleplay.Typed, error)
}

// Library has all methods of the catalog that the bot uses.
type Library interface {
	Inbox
	Outbox
	Files
	Links
	Folders
	Shares
	Trash
	Duplicates
	Dialogs
	People
	JoinRequests
	Sessions
	Codes
	AppPasswords
}
