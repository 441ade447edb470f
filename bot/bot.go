// Package bot answers people in their private chats with the bot: it handles commands, stores the
// files that people send, asks them to confirm logins, and asks administrators whether a stranger
// may join.
//
// The bot finishes messages one after the other, in the order in which Telegram delivers them. So
// the stored position in Telegram's updates (teleplay.Mark) never passes an unfinished message.
// Pressed buttons have no such position, so the bot handles them in parallel with messages.
//
// When the bot has handled a message, one commit stores this fact and the reply. Only then the bot
// sends the reply, so a crash cannot lose it. If the bot sends the reply again after a crash,
// Telegram ignores the repetition, because both have the same random id. Some messages from the bot
// are not stored first, for example notices about delays.
package bot

import (
	"context"
	"sync"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/ingest"
	"golang.org/x/sync/errgroup"
)

// Feed delivers the messages that people send to the bot, and tells which buttons they press.
type Feed interface {
	Updates() <-chan teleplay.Update
	Presses() <-chan teleplay.Press
}

// Talk sends messages to private chats and answers pressed buttons. Telegram sends only one message
// for each random id.
type Talk interface {
	Send(ctx context.Context, chat int64, m teleplay.Outgoing, random int64) (message int32, err error)
	Edit(ctx context.Context, chat int64, message int32, m teleplay.Outgoing) error
	Answer(ctx context.Context, query int64, text string, alert bool) error
	SetCommands(ctx context.Context, list []teleplay.Command) error
}

// Storage is the storage channel, which keeps the files.
type Storage interface {
	// Store posts the file of a message in the storage channel and returns this copy.
	// Telegram posts only once for each random id; a repeated call looks for the first copy.
	Store(ctx context.Context, chat int64, message int32, document, random int64) (teleplay.Stored, error)
	// StoreAlbum posts the files of up to 100 messages in the storage channel and returns the
	// copies by random id. Some copies may be missing in the result; Store finds them.
	StoreAlbum(ctx context.Context, chat int64, list []teleplay.Forward) (map[int64]teleplay.Stored, error)
	// Keeps returns false if the message is no longer in the channel, or if Telegram will delete
	// it.
	Keeps(ctx context.Context, message int32) (bool, error)
	// Delete deletes up to 100 messages from the storage channel. It returns those that are gone,
	// even if it fails at another message.
	Delete(ctx context.Context, messages []int32) (gone []int32, err error)
	// OtherProgram reports whether this process has noticed that another program uses the same bot.
	OtherProgram() bool
}

// Thumbs downloads the thumbnail of a stored file.
type Thumbs interface {
	Thumb(ctx context.Context, message int32) ([]byte, error)
}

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

// Files reads and changes the files of a user, and deletes their public links.
type Files interface {
	Files(ctx context.Context, user int32, q teleplay.FileQuery) (teleplay.FileList, error)
	File(ctx context.Context, user, id int32) (teleplay.File, error)
	ChangeFile(ctx context.Context, user, id int32, c teleplay.FileChange) (teleplay.File, error)
	TrashFiles(ctx context.Context, user int32, ids []int32, subtitles bool) (teleplay.BatchResult, error)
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
}

// Codes handles login codes that the bot makes and that a user types on a device.
type Codes interface {
	AddBotCode(ctx context.Context, user int32) (teleplay.LoginCode, error)
	// TypedCodes returns login codes that were typed on a device and that the bot has not asked the
	// user about yet. ClaimCode marks a login code as asked.
	TypedCodes(ctx context.Context, limit int) ([]teleplay.Typed, error)
}

// ThumbStore stores the thumbnails of files.
type ThumbStore interface {
	ThumbsDue(ctx context.Context, limit int) ([]teleplay.File, error)
	SetThumb(ctx context.Context, file int32, t teleplay.Thumb) error
}

// Library has all methods of the catalog that the bot uses.
type Library interface {
	Inbox
	Outbox
	Files
	Folders
	Shares
	Trash
	Duplicates
	Dialogs
	People
	JoinRequests
	Sessions
	Codes
	ThumbStore
}

// Bot handles the private chats with the bot. Make one with New.
type Bot struct {
	o           Options
	joined      joinedPeople
	buttonLinks bool // whether the bot's messages may have buttons that open the web app; Telegram refuses them for some addresses, such as localhost

	sharing sync.Mutex // held while the shares of a folder are read and replaced, because presses are handled in parallel

	duplicates   chan duplicateToKeep
	groups       cardGroups
	chatLimits   chatLimits
	sender       *sender
	summaries    *summaries
	earlyAnswers map[messageKey]teleplay.Outgoing // answers to commands that the bot has sent early, because an older message blocked the queue; only handleUpdates uses this map
	// stored has the copies in the storage channel of files that the bot is about to add to the
	// library. The key is the random id with which the bot forwarded the file. Only handleUpdates
	// uses this map.
	stored map[int64]teleplay.Stored
	// postponedDue gets a value when a postponed file may be due, and retrying is the one that the bot
	// is trying now. Only handleUpdates uses both.
	postponedDue <-chan time.Time
	retrying     *teleplay.PostponedFile

	strangerAnswers    limiter // counts the answers to each stranger
	allStrangerAnswers limiter // counts the answers to all strangers together, under the key 0
	wrongCodes         limiter
	// otherProgramNotices limits how often a person is told that another program uses the same bot.
	otherProgramNotices limiter
}

// New makes a bot. The bot sends and reads nothing before Run is called.
func New(o Options) *Bot {
	o.setDefaults()
	b := &Bot{
		o: o, buttonLinks: buttonCanOpen(o.WebBase),
		duplicates: make(chan duplicateToKeep, maxParallelPresses), chatLimits: chatLimits{},
		earlyAnswers: map[messageKey]teleplay.Outgoing{}, stored: map[int64]teleplay.Stored{},
	}
	b.sender = &sender{talk: o.Talk, now: o.Now, log: o.Log}
	b.summaries = &summaries{Bot: b, shown: map[int64]shownProgress{}}
	b.strangerAnswers = limiter{limit: 1, length: strangerAnswerInterval, now: o.Now}
	b.allStrangerAnswers = limiter{limit: maxStrangerAnswers, length: strangerAnswerInterval, now: o.Now}
	b.otherProgramNotices = limiter{limit: 1, length: otherProgramInterval, now: o.Now}
	b.wrongCodes = limiter{limit: maxWrongCodes, length: wrongCodeWindow, now: o.Now}
	return b
}

// Run serves all chats with the bot until ctx ends. It returns nil when all its goroutines have
// ended.
func (b *Bot) Run(ctx context.Context) error {
	g, ctx := errgroup.WithContext(ctx)
	g.Go(func() error { return b.handleUpdates(ctx) })
	g.Go(func() error { return b.handlePresses(ctx) })
	g.Go(func() error { return b.processOutbox(ctx, "send replies", b.sendReplies) })
	g.Go(func() error { return b.processOutbox(ctx, "ask about logins", b.askAboutTypedCodes) })
	g.Go(func() error { return b.processOutbox(ctx, "delete from the channel", b.deleteFromChannel) })
	if b.o.Summaries != nil {
		g.Go(func() error { return b.processOutbox(ctx, "send summaries", b.summaries.send) })
	}
	if o := b.o; o.Thumbs != nil {
		job := ingest.Thumbnails{Download: o.Thumbs.Thumb, ReadFile: o.ReadFile, Store: o.Library.SetThumb}.Job()
		g.Go(func() error {
			ingest.Run(ctx, &ingest.Listed{Due: o.Library.ThumbsDue, Changes: o.Library.Changed}, o.Log, job)
			return nil
		})
	}
	g.Go(func() error { return b.watchJoinRequests(ctx) })
	g.Go(func() error { return b.setCommands(ctx) })
	return g.Wait()
}
