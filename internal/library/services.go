package library

import (
	"context"
	"io"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/ingest/readback"
	"github.com/teleplay/teleplay/internal/ingest/sources"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/filmindex"
	"github.com/teleplay/teleplay/internal/media/skips"
	"github.com/teleplay/teleplay/internal/move"
	"github.com/teleplay/teleplay/internal/settings/setting"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Services are the parts of the leader that the Library calls, besides the catalog. None may be nil.
type Services struct {
	// Prepare loads the beginning and the index of a film into the cache, and its bytes at a second, in the background.
	Prepare func(f teleplay.File, second float64)
	// PrepareLikely is told of a film whose page is open, or else on whose card a viewer rests. It returns immediately.
	PrepareLikely func(f teleplay.File, second float64, onPage bool)
	// HeadStart is told that a player is starting a film at a second. It returns immediately.
	HeadStart func(f teleplay.File, second float64)
	// PrepareNext gets the storage messages of files that a user sees and may play next. It returns immediately.
	PrepareNext func(messages []int32)
	// Opened is told of each file that a viewer plays or downloads. Before that, only PrepareLikely reads an attached file.
	Opened func(ctx context.Context, f teleplay.File)
	// Watched is told of each progress report, with the site of the node that got it; "" = this node's site.
	// It returns immediately.
	Watched func(site string, v keep.Viewer, u teleplay.ProgressUpdate)

	// AddImportDetails completes a file that was imported without a Date, or returns it unchanged.
	AddImportDetails func(ctx context.Context, f teleplay.File) teleplay.File
	// StoredContents returns the tracks and chapters of a film that a user sees.
	StoredContents func(ctx context.Context, user, file int32) (c filmindex.Contents, found bool, err error)
	// StoredFacts returns the facts of a film that a user sees. Their Container is empty if none are stored.
	StoredFacts func(ctx context.Context, user int32, f teleplay.File) (facts.Facts, error)
	// CompleteFacts replaces the stored facts of a film that a user sees by those in its bytes r.
	CompleteFacts func(ctx context.Context, user int32, f teleplay.File, r io.ReaderAt) error
	// FoundSkips returns the intro and the credits that were found in the sound of an episode.
	FoundSkips func(ctx context.Context, f teleplay.File) ([]skips.Skip, error)
	// Prober finds the facts of films that are neither MP4 nor Matroska.
	Prober facts.Prober

	// Receiver takes the bytes of uploads.
	Receiver Receiver
	// CheckUploads tells which files of a client the library already has.
	CheckUploads func(ctx context.Context, user, folder int32, files []sources.File, dryRun bool) ([]sources.Result, error)
	// ReadBack reads a file from Telegram again, and stores its hash.
	ReadBack func(context.Context, teleplay.File) (readback.Progress, error)
	// AtRisk asks Telegram for the posts of some files, and returns those files that it lacks or will delete.
	AtRisk func(context.Context, []teleplay.File) ([]teleplay.File, error)

	// ChannelRefused says since when the storage channel refuses all bots, and whether it counts as lost. It returns immediately.
	ChannelRefused func() (since time.Time, lost bool)
	StorageLoss    func() attach.Loss // what is known about such a refusal
	// LostChannels returns the user's attached channels that need an alarm.
	LostChannels func(context.Context, teleplay.User) ([]attach.Channel, error)
	// Safety counts the files that have a copy at home, and suggests folders that a user should keep.
	Safety func(ctx context.Context, user int32) (move.Safety, error)

	Channels Channels
	Mover    Mover
	Machines *machines.Service

	ServerSettings setting.Service
}
