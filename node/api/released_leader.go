package api

import (
	"context"
	"reflect"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/ingest/sources"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/server/apiparts"
	"github.com/teleplay/teleplay/internal/server/required"
	"github.com/teleplay/teleplay/internal/works/lookup"
	"github.com/teleplay/teleplay/node/media"
)

// This file has the released way to give the API a library, and translates it into apiparts.Parts. Its types
// get no new fields or methods.

// Leader contains what the API needs in addition while its node leads. Library is required.
type Leader struct {
	// Library is a catalog.DB or a type that embeds one. With another type, files of attached channels give
	// status 503, because only the catalog knows whether their channels allow sending them.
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

	// Parts is only for TelePlay's own server, which sets it instead of all other fields. Other programs must
	// leave it empty: its fields may change in any version.
	Parts apiparts.Parts
}

// isReleased reports whether l uses the released fields instead of Parts.
func (l Leader) isReleased() bool { return l.Library != nil }

// parts returns what the API uses of l. Only the released fields have defaults; it fails if l.Parts is incomplete.
func (l Leader) parts() (p apiparts.Parts, _ error) {
	if !l.isReleased() {
		return l.Parts, required.Check(l.Parts)
	}
	l.copyTo(&p)
	if p.Bot == nil {
		p.Bot = func() (teleplay.Person, bool) {
			return teleplay.Person{}, false
		}
	}
	if p.Backup == nil {
		p.Backup = func(context.Context) (apiparts.BackupStatus, error) {
			return apiparts.BackupStatus{}, errNotFound
		}
	}
	if p.BackUpNow == nil {
		p.BackUpNow = func() {}
	}
	if l.WriteUpload == nil {
		l.WriteUpload = func(context.Context, int32, int32, int64, []byte) (teleplay.ResumableUpload, error) {
			return teleplay.ResumableUpload{}, errNotFound
		}
	}
	if p.Services.Receiver == nil {
		p.Services.Receiver = library.SequentialReceiver{Catalog: p.Catalog, Write: l.WriteUpload}
	}
	if c := availabilityOf(l.Library); c != nil {
		p.Available = c.Available
	}
	p.Services = p.WithDefaults(p.Catalog)
	return p, nil
}

type availability interface {
	Available(context.Context, teleplay.File) error
}

// availabilityOf returns the part of a catalog.DB that knows which attached files may be sent, or nil for another library.
// It needs reflection, because this package imports no database, and catalog.DB gets no new public methods.
func availabilityOf(lib Library) availability {
	parts := reflect.ValueOf(lib).MethodByName("Parts")
	if !parts.IsValid() || parts.Type().NumIn() != 0 || parts.Type().NumOut() != 1 {
		return nil
	}
	found, _ := reflect.TypeAssert[availability](parts.Call(nil)[0])
	return found
}

// copyTo sets those parts for which Leader has a field of its own.
func (l Leader) copyTo(p *apiparts.Parts) {
	p.Catalog, p.Profiles, p.Apps = l.Library, l.Profiles, l.Apps
	p.Bot, p.TrashLife, p.Checks = l.Bot, l.TrashLife, l.Checks
	p.Keeper, p.Lookups = l.Keeper, l.Lookups
	p.BackUpNow, p.RecoveryKeys = l.BackUpNow, l.RecoveryKeys
	if l.Backup != nil {
		p.Backup = func(ctx context.Context) (apiparts.BackupStatus, error) {
			s, err := l.Backup(ctx)
			return apiparts.BackupStatus{
				RecoveryKey: s.RecoveryKey, Made: s.Made, Busy: s.Busy, Problem: s.Problem, ChangingKey: s.ChangingKey,
			}, err
		}
	}
	s := &p.Services
	s.Prepare, s.PrepareNext, s.Watched = l.Prepare, l.PrepareNext, l.Watched
	s.AddImportDetails, s.SeparateFile = l.AddImportDetails, l.SeparateFile
	s.StoredContents, s.StoredFacts, s.Prober = l.StoredContents, l.StoredFacts, l.Prober
	s.Receiver, s.CheckUploads = l.Receiver, l.CheckUploads
	s.WorkLists, s.WorkDetails, s.Corrections = l.WorkLists, l.WorkDetails, l.Corrections
	s.Languages, s.Paths, s.BotFolders, s.JoinRequests = l.Languages, l.Paths, l.BotFolders, l.Strangers
}

// BackupStatus is the state of the library's backups in the storage channel.
type BackupStatus struct {
	RecoveryKey string
	Made        time.Time // when the newest backup was made; zero = one is due
	Busy        bool
	Problem     string
	ChangingKey bool // the channel may still have backups that an older key opens
}

// RecoveryKeys changes the recovery key in two steps, so that the library never has a key that nobody has seen.
type RecoveryKeys apiparts.RecoveryKeys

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

// The parts of Library are described where they are used. None of them may get a new method.
type (
	Users        access.Users
	PublicLinks  access.PublicLinks
	Login        access.LoginCodes
	AppPasswords access.AppPasswords
	OneTimeKeys  access.OneTimeKeys
	Sessions     access.Sessions

	AllUsers      library.AllUsers
	Files         library.Files
	Batches       library.Batches
	Thumbs        library.Thumbs
	Shares        library.Shares
	Folders       library.Folders
	FolderTrash   library.FolderTrash
	Series        library.Series
	Albums        library.Albums
	Uploads       library.Uploads
	Trash         library.Trash
	ProgressStore library.ProgressStore
	Links         library.Links
	Events        library.Events
)
