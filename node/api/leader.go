package api

import (
	"context"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/ingest/readback"
	"github.com/teleplay/teleplay/internal/ingest/sources"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/works/lookup"
	"github.com/teleplay/teleplay/node/media"
)

// Leader contains what the API needs in addition while its node leads. Library is required.
type Leader struct {
	Library
	// Bot returns the Telegram account of the main bot, or false while the account is not known
	// yet. Bot must return immediately, because the API calls it for each new login code. nil = the
	// account never becomes known.
	Bot func() (teleplay.Person, bool)
	// TrashLife is how long deleted files stay in the trash. If this is less than a day, clients
	// are told that there is no trash.
	TrashLife time.Duration
	// Prepare loads the beginning and the index of the film f into the cache. at is the byte offset
	// at which the player will start; if it is above 0, Prepare also loads the chunks around it.
	// Prepare returns immediately and works in the background; nil = no film is prepared.
	Prepare func(f teleplay.File, at int64)
	// PrepareNext gets the IDs of the storage messages of files that a user sees on the screen and
	// may play next. It returns immediately and may prepare these files; nil = nothing is prepared.
	PrepareNext func(messages []int32)
	// Watched is told of each progress report, with the site of the node that got it; "" = this node's site. It must
	// return immediately. nil = nobody is told.
	Watched func(site string, v keep.Viewer, u teleplay.ProgressUpdate)
	// AddImportDetails adds the missing details to a file that was imported without a Date. It
	// returns the file unchanged if the details are not available. If AddImportDetails is nil, such
	// files have no date.
	AddImportDetails func(ctx context.Context, f teleplay.File) teleplay.File
	// SeparateFile replaces a user's joined file by its pieces, and returns them; nil = no file can be separated.
	SeparateFile func(ctx context.Context, user, id int32) ([]teleplay.File, error)
	// Backup returns the state of the library's backups, and BackUpNow asks for a new one and returns
	// immediately. nil = the library has no backups.
	Backup    func(context.Context) (BackupStatus, error)
	BackUpNow func()
	// RecoveryKeys changes the recovery key. nil = it cannot be changed.
	RecoveryKeys RecoveryKeys
	// Receiver takes the bytes of uploads. If it is nil, WriteUpload is required for uploads.
	Receiver library.Receiver
	// WriteUpload takes the next piece of an upload, see upload.Receiver. With it, each file is one post, and its
	// pieces must come one after the other, with at most 1 MiB each.
	WriteUpload func(ctx context.Context, user, id int32, offset int64, data []byte) (teleplay.ResumableUpload, error)
	// StoredContents returns the tracks and chapters of a film that a user sees. If it finds none, or is nil,
	// the API reads them from the film.
	StoredContents func(ctx context.Context, user, file int32) (c media.Contents, found bool, err error)
	// StoredFacts returns the facts of a film that a user sees. If their Container is empty, or it is nil, the API
	// reads them from the film, and asks Prober if it cannot. If Prober is nil, only MP4 and Matroska have facts.
	StoredFacts func(ctx context.Context, user int32, f teleplay.File) (facts.Facts, error)
	Prober      facts.Prober
	// CheckUploads tells which files of a client the library already has. nil = clients get status 404.
	CheckUploads func(ctx context.Context, user, folder int32, files []sources.File, dryRun bool) ([]sources.Result, error)
	// ReadBack reads a file from Telegram again, and stores its hash. nil = clients get status 404.
	ReadBack func(context.Context, teleplay.File) (readback.Progress, error)
	// Languages has the languages that people prefer for films. nil = nobody has any, and they cannot be set.
	Languages library.LanguageStore
	// WorkLists reads films, series and albums. nil = the routes for works give status 404.
	WorkLists library.WorkLists
	// WorkDetails has the pictures and ages of works. nil = their routes give status 404.
	WorkDetails library.WorkDetails
	// Corrections stores to which works people's videos belong. nil = its route gives status 404.
	Corrections library.Corrections
	// Paths shows the library as a file system. nil = no path exists.
	Paths library.Paths
	// BotFolders stores which folder receives each person's files from the bot. nil = none can be chosen.
	BotFolders library.BotFolders
	// Strangers stores who wants to use the library. nil = the routes for join requests give status 404.
	Strangers library.JoinRequests
	// Lookups finds films and series at providers. nil = the routes for look-ups give status 404.
	Lookups *lookup.Service
	// Profiles has people's profiles and PINs. nil = their routes give status 404.
	Profiles access.ProfileStore
	// Apps has the logins of other projects' apps. nil = they cannot log in, and app passwords cannot have a profile.
	Apps access.AppStore
	// Keeper has what people keep at home. nil = nothing is kept or at home, and the routes for keeps give status 404.
	Keeper *athome.Keeper
	// Checks are further checks for GET /ready, in addition to Options.Checks, by name.
	Checks map[string]func(context.Context) error
}

// leaderState is what the API has only while this node leads. The leaderState of a request does not
// change while its handler runs.
type leaderState struct {
	o            Leader // has no Library, because handlers must ask library or accounts
	library      *library.Library
	accounts     *access.Accounts
	whileLeading context.Context
}

// Lead makes this node handle all requests itself, with the library of l, until end is called. Lead
// fails if it cannot read the access lists from l: without them, the API could not refuse the
// tokens of ended login sessions and of removed people.
func (a *API) Lead(ctx context.Context, l Leader) (end func(), err error) {
	if l.Bot == nil {
		l.Bot = func() (teleplay.Person, bool) { return teleplay.Person{}, false }
	}
	accounts, endAccess, err := a.access.Lead(ctx, l.Library, l.Profiles, l.Apps)
	if err != nil {
		return nil, err
	}
	lib := library.New(library.Options{
		Catalog: l.Library, Access: a.access, Streams: a.streams.streams, LinkLife: a.o.LinkLife, Now: a.o.Now, CheckUploads: l.CheckUploads, SeparateFile: l.SeparateFile, Languages: l.Languages,
		Prepare: l.Prepare, Watched: l.Watched, PrepareNext: l.PrepareNext, AddImportDetails: l.AddImportDetails, Receiver: l.Receiver, WriteUpload: l.WriteUpload, StoredContents: l.StoredContents,
		StoredFacts: l.StoredFacts, Prober: l.Prober, WorkLists: l.WorkLists, WorkDetails: l.WorkDetails, Corrections: l.Corrections,
		BotFolders: l.BotFolders, Paths: l.Paths, JoinRequests: l.Strangers, ReadBack: l.ReadBack,
	})
	l.Library = nil
	life, cancel := context.WithCancel(a.whileRunning)
	state := &leaderState{l, lib, accounts, life}
	a.leader.Store(state)
	return func() {
		a.leader.CompareAndSwap(state, nil)
		endAccess()
		cancel()
	}, nil
}

// hasStopped reports whether this node has stopped leading since l was created.
func (l *leaderState) hasStopped() bool { return l.whileLeading.Err() != nil }

// Share returns the URL of a public link to a file of the user, for example for the bot. It creates
// the link if the file has none. Share works only on the leader.
func (a *API) Share(ctx context.Context, user, file int32) (string, error) {
	l := a.leader.Load()
	if l == nil {
		return "", errNoLeader
	}
	f, err := l.library.FileWithLink(ctx, user, file, false)
	if err != nil {
		return "", err
	}
	return a.linkURL(a.access.Keys().LinkToken(*f.Link)), nil
}

// EndedSessions handles the call "ended" from other nodes, which only the leader can answer. It
// returns the login sessions that have ended in the last day as JSON: for each session ID the time
// when the session ended.
func (a *API) EndedSessions(ctx context.Context) ([]byte, error) {
	if l := a.leader.Load(); l != nil {
		return l.accounts.AnswerEnded(ctx)
	}
	return nil, errNoLeader
}

// RefreshAccess handles the call "refresh" from the leader, which sends it when a login has got another
// profile: this node reads the ended login sessions now.
func (a *API) RefreshAccess(ctx context.Context) error { return a.access.Refresh(ctx) }

// JoinedPeople handles the call "people" from other nodes, which only the leader can answer. It
// returns the Telegram IDs of the people whom administrators have allowed, as a JSON array.
func (a *API) JoinedPeople(ctx context.Context) ([]byte, error) {
	if l := a.leader.Load(); l != nil {
		return l.accounts.AnswerPeople(ctx)
	}
	return nil, errNoLeader
}

// EndedLinks handles the call "links" from other nodes, which only the leader can answer. body is a
// JSON array of the uses of public links at that node. The result has those that have ended.
func (a *API) EndedLinks(ctx context.Context, body []byte) ([]byte, error) {
	if l := a.leader.Load(); l != nil {
		return l.accounts.AnswerLinks(ctx, body)
	}
	return nil, errNoLeader
}
