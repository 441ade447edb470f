package apitest

import (
	"context"
	"io"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/cluster/machines/machinestest"
	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/ingest/readback"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/skips"
	"github.com/teleplay/teleplay/internal/settings/setting/settingtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works/lookup"
	"github.com/teleplay/teleplay/internal/works/lookup/lookuptest"
	"github.com/teleplay/teleplay/node/api"
)

// fixedKeys offers one recovery key, and changes nothing. The tests in cmd/teleplay change real keys.
type fixedKeys struct{}

func (fixedKeys) NewKey() (string, []string) {
	return "0008Q-M1R6M-0G40R-40M30-E2091-85GR3-8E1W8-82262", []string{"JWT_SECRET"}
}

func (fixedKeys) ChangeKey(_ context.Context, key string) error {
	if key == "" {
		return teleplay.Fail(teleplay.ErrInvalid, "", "This is not a whole recovery key.")
	}
	return nil
}

// LeaderParts returns the parts of a leader for a catalog that the caller has opened.
func LeaderParts(t testing.TB, db *catalog.DB) api.Leader { return withDoubles(db).parts(t) }

// withDoubles returns a server that has only its catalog, and what replaces Telegram and the disks.
func withDoubles(db *catalog.DB) *Server {
	srv := &Server{DB: db, Clock: &Clock{}, Posts: &MemoryChannel{Files: map[int64][]byte{}, saved: map[int64]map[int64]int{}}}
	srv.Disks = &MemoryDisks{db: db, posts: map[string][]int32{}}
	srv.DB.Disks = srv.Disks
	srv.Channels = &MemoryChannels{db: srv.DB}
	return srv
}

// parts connects the catalog as the program does. It lists only the parts that need Telegram, disks or ffmpeg there.
func (srv *Server) parts(t testing.TB) api.Leader {
	contents := ingest.Contents{Catalog: srv.DB}
	return api.Leader{
		Catalog: srv.DB,
		Bot: func() (teleplay.Person, bool) {
			return teleplay.Person{Username: "judge_bot", FirstName: "Judge"}, true
		},
		TrashLife:    30 * 24 * time.Hour,
		Checks:       nil,
		Backup:       backupStatus,
		BackUpNow:    func() {},
		RecoveryKeys: fixedKeys{},
		Lookups:      srv.lookups(),
		Keeper:       srv.Disks.keeper(),
		Services: library.Services{
			Prepare:          func(teleplay.File, float64) {},
			PrepareLikely:    func(teleplay.File, float64, bool) {},
			HeadStart:        func(teleplay.File, float64) {},
			PrepareNext:      func([]int32) {},
			Opened:           func(context.Context, teleplay.File) {},
			Watched:          func(string, keep.Viewer, teleplay.ProgressUpdate) {},
			AddImportDetails: func(_ context.Context, f teleplay.File) teleplay.File { return f },
			StoredContents:   contents.Stored,
			StoredFacts:      contents.StoredFacts,
			CompleteFacts:    func(context.Context, int32, teleplay.File, io.ReaderAt) error { return nil },
			FoundSkips:       func(context.Context, teleplay.File) ([]skips.Skip, error) { return nil, nil },
			Prober:           noProber{},
			Receiver:         srv.Receiver(t, 0),
			CheckUploads:     srv.DB.Sources.Check,
			ReadBack:         readAtOnce,
			AtRisk:           func(context.Context, []teleplay.File) ([]teleplay.File, error) { return nil, nil },
			ChannelRefused:   func() (time.Time, bool) { return time.Time{}, false },
			StorageLoss:      func() attach.Loss { return attach.Loss{} },
			LostChannels:     func(context.Context, teleplay.User) ([]attach.Channel, error) { return nil, nil },
			Safety:           fixedSafety,
			Channels:         srv.Channels,
			Mover:            &MemoryMover{},
			ServerSettings:   settingtest.Service{},
			Machines:         machinestest.New().Service(srv.DB.Nodes),
		},
	}
}

// noProber answers as a cluster without ffprobe does.
type noProber struct{}

func (noProber) CanProbe() bool { return false }

func (noProber) Probe(context.Context, teleplay.File, bool) (facts.Facts, error) {
	return facts.Facts{}, nil
}

func backupStatus(context.Context) (api.BackupStatus, error) {
	return api.BackupStatus{RecoveryKey: "0008Q-M1R6M-0G40R-40M30-E2091-85GR3-8E1W8-82262", Made: time.Unix(1_800_000_000, 0)}, nil
}

func newProviders() *lookuptest.Fake {
	return &lookuptest.Fake{TMDB: []lookuptest.Entry{{ID: 7, Title: "Tide", Year: 2001}}}
}

// lookups returns a service whose requests stay in the process.
func (srv *Server) lookups() *lookup.Service {
	return lookup.New(lookup.Options{
		Catalog: srv.DB.Lookups, TMDB: "http://tmdb.test", TVmaze: "http://tvmaze.test", Transport: newProviders(), Timeout: time.Hour,
	})
}

func (srv *Server) SwitchLookupsOn() {
	srv.T.Helper()
	check.OK(srv.T, srv.DB.Lookups.SetSettings(srv.T.Context(), lookup.Settings{Enabled: true, Key: lookuptest.Key, Language: "en", Country: "US"}))
}

// readAtOnce stands for a readback.Reader.
func readAtOnce(_ context.Context, f teleplay.File) (readback.Progress, error) {
	return readback.Progress{Bytes: f.Size, Done: true}, nil
}
