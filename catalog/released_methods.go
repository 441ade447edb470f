package catalog

import (
	"context"
	"time"

	"github.com/teleplay/teleplay"
)

// releasedMethods are the methods that DB has had in a release. Add none: new methods are reached through DB.Parts.
// Each method has its comment at the type in catalog/internal that stands above it here.
type releasedMethods interface {
	// store.DB

	MoveFiles(ctx context.Context, user int32, ids []int32, folder int32, subtitles bool) (teleplay.BatchResult, error)
	TrashFiles(ctx context.Context, user int32, ids []int32, subtitles bool) (teleplay.BatchResult, error)
	MoveFolders(ctx context.Context, user int32, ids []int32, parent int32) error
	TrashFolders(ctx context.Context, user int32, ids []int32) error
	Notify(ctx context.Context, chats []int64, text string) error
	Duplicates(ctx context.Context, user int32, page, perPage int) (groups [][]teleplay.File, err error)
	Events(ctx context.Context, user int32, after int64, limit int) (events []teleplay.Event, complete bool, err error)
	Rev(ctx context.Context, user int32) (rev int64, err error)
	File(ctx context.Context, user, id int32) (teleplay.File, error)
	ChangeFile(ctx context.Context, user, id int32, c teleplay.FileChange) (teleplay.File, error)
	Folder(ctx context.Context, user, id int32) (teleplay.Folder, error)
	AddFolder(ctx context.Context, user int32, name string, parent int32) (teleplay.Folder, error)
	ChangeFolder(ctx context.Context, user, id int32, c teleplay.FolderChange) (teleplay.Folder, error)
	Once(ctx context.Context, user int32, key string, request []byte, f func(context.Context) ([]byte, error)) (answer []byte, err error)
	Epoch() uint64
	RenewalTime() time.Duration
	LeaseLeft() time.Duration
	Catalog() string
	Lost() <-chan struct{}
	CheckLead(ctx context.Context) error
	MarkFiles(ctx context.Context, user int32, ids []int32, m teleplay.Marks) error
	Name() string
	Close() error
	Progress(ctx context.Context, user, file int32) (teleplay.Progress, error)
	SaveProgress(ctx context.Context, user, file int32, u teleplay.ProgressUpdate) (teleplay.Progress, error)
	ForgetProgress(ctx context.Context, user, file int32) error
	EmptyTrash(ctx context.Context, user int32) error
	PurgeFile(ctx context.Context, user, id int32) error
	PurgeFolder(ctx context.Context, user, id int32, moveFilesTo *int32) error
	ChannelDeletes(ctx context.Context, limit int) (messages []int32, err error)
	ChannelDeleted(ctx context.Context, messages []int32) error
	Shares(ctx context.Context, user, folder int32) (shares []teleplay.Share, err error)
	SetShares(ctx context.Context, user, folder int32, shares []teleplay.Share) error
	Subtitles(ctx context.Context, user, id int32) (files []teleplay.File, err error)
	TrashedSubtitles(ctx context.Context, user, video int32) (ids []int32, err error)
	Trash(ctx context.Context, user int32, page, perPage int) (items []teleplay.Trashed, total int, err error)
	TrashFile(ctx context.Context, user, id int32) error
	TrashFolder(ctx context.Context, user, id int32, moveFilesTo *int32) error
	Restore(ctx context.Context, user int32, files, folders []int32) (gotFiles, gotFolders []int32, err error)
	Changed() <-chan struct{}
	UnsavedChanges(ctx context.Context) (last int64, err error)
	ChangesSaved(ctx context.Context, last int64) error
	NoteSettings(ctx context.Context, settings map[string]string) error
	SaveUser(ctx context.Context, p teleplay.Person) (teleplay.User, error)
	User(ctx context.Context, id int32) (teleplay.User, error)
	UserByTelegram(ctx context.Context, telegramID int64) (teleplay.User, error)
	Users(ctx context.Context, page, perPage int) (users []teleplay.User, total int, err error)
	OtherUsers(ctx context.Context, user int32) (users []teleplay.User, err error)
	Usage(ctx context.Context, user int32) (usage []teleplay.Usage, err error)

	// backups.Backups

	WriteCopy(ctx context.Context, path string, info teleplay.CopyInfo) error
	ComparePosts(ctx context.Context, first, last int32, files []teleplay.Post) (unknown []teleplay.Post, err error)
	AddRecovered(ctx context.Context, files []teleplay.Recovered, admin int64) (isNew []bool, err error)
	HasDocument(ctx context.Context, person, document int64) (isUser, has bool, err error)
	MissingFiles(ctx context.Context) (files []teleplay.File, err error)
	RebuiltTo(ctx context.Context) (post int32, err error)
	SetRebuiltTo(ctx context.Context, post int32) error
	RestoredAt(ctx context.Context) (time.Time, error)
	ReplaceKey(ctx context.Context, old, next [16]byte, oldName string) error
	RetireKeys(ctx context.Context, n int, chats []int64, notice string) error
	RestoredTrashFiles(ctx context.Context) (int, error)
	RestoreSentAgain(ctx context.Context, messages []teleplay.Update) error
	BackupState(ctx context.Context) (teleplay.BackupState, error)
	SetBackupPosts(ctx context.Context, p teleplay.BackupPosts) error
	SetOtherList(ctx context.Context, post int32, chats []int64, notice string) error
	NewestFilePost(ctx context.Context) (post int32, err error)
	HasFiles(ctx context.Context) (has bool, err error)
	ChangesSince(ctx context.Context, since time.Time, limit int) (changes int, err error)

	// browse.Browser

	Files(ctx context.Context, user int32, q teleplay.FileQuery) (teleplay.FileList, error)
	FolderView(ctx context.Context, user, id int32, q teleplay.FolderQuery) (teleplay.FolderView, error)
	Folders(ctx context.Context, user int32, parent *int32) (folders []teleplay.Folder, err error)
	Playlist(ctx context.Context, user, folder int32, deep bool, most int) (name string, files []teleplay.File, err error)
	Revision(ctx context.Context, user int32) (teleplay.Revision, error)
	FindFolders(ctx context.Context, user int32, search string, most int) (folders []teleplay.Folder, err error)

	// chat.Chat

	Duplicate(ctx context.Context, user int32, document int64) (teleplay.File, error)
	DuplicateUpload(ctx context.Context, user int32, chat int64, message int32) (teleplay.Upload, error)
	AddFile(ctx context.Context, u teleplay.Upload) (teleplay.File, error)
	Bind(ctx context.Context, bot, channel int64, accept func() error) error
	NeedsStart(ctx context.Context, person int64) (needs bool, err error)
	Received(ctx context.Context, chat int64, message int32) (exists bool, err error)
	Reply(ctx context.Context, a teleplay.Answer) error
	UnsentReplies(ctx context.Context, limit int) (replies []teleplay.Owed, err error)
	MergeReplies(ctx context.Context, chat int64, messages []int32) error
	ReplySent(ctx context.Context, chat int64, message int32) error
	Jobs(ctx context.Context) (teleplay.Jobs, error)
	Ask(ctx context.Context, chat int64, q teleplay.Question) error
	Asked(ctx context.Context, chat int64) (teleplay.Question, error)
	Postpone(ctx context.Context, u teleplay.Update, now, due time.Time) error
	NextPostponed(ctx context.Context) (teleplay.PostponedFile, error)
	ReadAgain(ctx context.Context, first int32, done []teleplay.Update) error
	Mark(ctx context.Context) (m teleplay.Mark, ok bool, err error)
	Newest(ctx context.Context) (chat, storage int32, err error)
	Advance(ctx context.Context, m teleplay.Mark) error

	// logins.Logins

	AppPasswords(ctx context.Context, user int32) ([]teleplay.AppPassword, error)
	AddAppPassword(ctx context.Context, user int32, name string, hash []byte) (teleplay.AppPassword, error)
	AddScopedAppPassword(ctx context.Context, user int32, name string, scope teleplay.Scope, hash []byte) (teleplay.AppPassword, error)
	DropAppPassword(ctx context.Context, user, id int32) error
	AppPassword(ctx context.Context, hash []byte) (teleplay.AppPassword, error)
	AddCode(ctx context.Context, c teleplay.LoginCode) (teleplay.LoginCode, error)
	ClaimCode(ctx context.Context, code string, user int32) (teleplay.LoginCode, error)
	AnswerCode(ctx context.Context, id, user int32, match int) (teleplay.LoginCode, error)
	Code(ctx context.Context, claim teleplay.CodeClaim) (teleplay.LoginCode, error)
	SpendCode(ctx context.Context, id int32, s teleplay.Session) (teleplay.Session, error)
	AddBotCode(ctx context.Context, user int32) (teleplay.LoginCode, error)
	EnterCode(ctx context.Context, claim teleplay.CodeClaim, device string) (typed bool, err error)
	TypedCodes(ctx context.Context, limit int) (typed []teleplay.Typed, err error)
	JoinRequests(ctx context.Context) ([]teleplay.JoinRequest, error)
	AddJoinRequest(ctx context.Context, u teleplay.Update, admins []int64) error
	DecideJoinRequest(ctx context.Context, c teleplay.JoinDecision) (r teleplay.JoinRequest, changed bool, err error)
	DropJoinRequests(ctx context.Context, people []int64) error
	AddKey(ctx context.Context, hash []byte, user int32, expires time.Time) error
	KeyUser(ctx context.Context, hash []byte) (teleplay.User, error)
	SpendKey(ctx context.Context, hash []byte, s teleplay.Session) (teleplay.Session, error)
	LoginWithTelegram(ctx context.Context, hash []byte, expires time.Time, s teleplay.Session) (teleplay.Session, error)
	AddLink(ctx context.Context, l teleplay.Link) (teleplay.Link, error)
	ShareFile(ctx context.Context, l teleplay.Link, replace bool) (teleplay.File, error)
	Links(ctx context.Context, user int32) (links []teleplay.Link, err error)
	DropLink(ctx context.Context, user, id int32) error
	ChangeLink(ctx context.Context, user, id int32, c teleplay.LinkChange) (teleplay.Link, error)
	Link(ctx context.Context, hash []byte) (teleplay.Link, error)
	FileIn(ctx context.Context, user, folder, id int32) (teleplay.File, error)
	Session(ctx context.Context, id int32) (teleplay.Session, error)
	RotateSession(ctx context.Context, id int32, from int, hash []byte, expires time.Time) (teleplay.Session, error)
	Sessions(ctx context.Context, user int32) (sessions []teleplay.Session, err error)
	EndSession(ctx context.Context, user, id int32) error
	EndStolen(ctx context.Context, id int32) error
	Revoked(ctx context.Context, since time.Time) (sessions []teleplay.Session, err error)
	EndSessions(ctx context.Context, user int32) error

	// oldimport.Importer

	Complete(ctx context.Context, user, file int32, m teleplay.Media, date time.Time) (teleplay.File, error)

	// open.Parts

	Run(ctx context.Context) error
	SweepCodes(ctx context.Context) error
	SweepTrash(ctx context.Context) error

	// tasks.Tasks

	AddDetected(ctx context.Context, f teleplay.File, found teleplay.Detected) error
	DocumentIn(ctx context.Context, post int32) (document int64, err error)
	MarkMissing(ctx context.Context, ids []int32, posts []teleplay.Post) error
	TagsDue(ctx context.Context, after int32, limit int) (files []teleplay.File, err error)
	SetTags(ctx context.Context, file int32, found teleplay.FileTags) error
	RegisterJob(ctx context.Context, job string, version int, kinds []teleplay.FileKind) error
	NextTask(ctx context.Context, job string, slow bool) (f teleplay.File, tries int, wait time.Duration, err error)
	StartTask(ctx context.Context, job string, file int32, retryIn time.Duration) error
	FinishTask(ctx context.Context, job string, file int32, version int, result string) error
	TaskResult(ctx context.Context, job string, user, file int32) (result string, err error)
	Thumb(ctx context.Context, user, file int32) (teleplay.Thumb, error)
	SetThumb(ctx context.Context, file int32, th teleplay.Thumb) error
	AddThumb(ctx context.Context, user, file int32, th teleplay.Thumb) (teleplay.File, error)
	ThumbsDue(ctx context.Context, limit int) (files []teleplay.File, err error)

	// uploads.Uploads

	AddUpload(ctx context.Context, wanted teleplay.ResumableUpload) (teleplay.ResumableUpload, error)
	Upload(ctx context.Context, user, id int32) (teleplay.ResumableUpload, error)
	UnfinishedUploads(ctx context.Context, user int32) (uploads []teleplay.ResumableUpload, err error)
	SaveUpload(ctx context.Context, u teleplay.ResumableUpload) (saved teleplay.ResumableUpload, err error)
	DropUpload(ctx context.Context, user, id int32) error
	FinishUpload(ctx context.Context, u teleplay.ResumableUpload, posted teleplay.Upload) (teleplay.File, error)

	// works.Sequences

	Albums(ctx context.Context, user int32) (albums []teleplay.Album, err error)
	AlbumSongs(ctx context.Context, user int32, key string) (album teleplay.Album, files []teleplay.File, err error)
	Next(ctx context.Context, user, id int32) (next *teleplay.File, err error)
	NextUp(ctx context.Context, user int32, most int) (files []teleplay.File, err error)
	Series(ctx context.Context, user int32, folder *int32) ([]teleplay.Series, error)
	SeriesFiles(ctx context.Context, user int32, key string) (s teleplay.Series, files []teleplay.File, err error)
}
