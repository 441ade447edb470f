package api_test

import (
	"context"
	"io"
	"os"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/skips"
	"github.com/teleplay/teleplay/internal/server/apiparts"
	"github.com/teleplay/teleplay/internal/server/catalogparts"
)

// leaderParts returns the parts of a leader for a catalog that the caller has opened.
func leaderParts(db *catalog.DB) apiparts.Parts { return withDoubles(db).parts() }

// withDoubles returns a server that has only its catalog, and what replaces Telegram and the disks.
func withDoubles(db *catalog.DB) *testServer {
	srv := &testServer{db: db, clock: &clock{}, posts: &memoryChannel{files: map[int64][]byte{}, saved: map[int64]map[int64]int{}}}
	srv.disks = &memoryDisks{keeps: srv.db.Keeps(), posts: map[string][]int32{}}
	srv.db.Parts().Disks = srv.disks
	srv.channels = &memoryChannels{db: srv.db}
	return srv
}

// parts connects the catalog as the program does. It lists only the parts that need Telegram, disks or ffmpeg there.
func (srv *testServer) parts() apiparts.Parts {
	contents := ingest.Contents{Catalog: srv.db.Parts()}
	return catalogparts.ForAPI(srv.db, apiparts.Parts{
		Bot: func() (teleplay.Person, bool) {
			return teleplay.Person{Username: "judge_bot", FirstName: "Judge"}, true
		},
		TrashLife:    30 * 24 * time.Hour,
		Backup:       backupStatus,
		BackUpNow:    func() {},
		RecoveryKeys: fixedKeys{},
		Lookups:      srv.lookups(),
		Keeper:       srv.disks.keeper(srv.db),
		Services: library.Services{
			Prepare:          func(teleplay.File, int64) {},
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
			Receiver:         srv.receiver(0),
			CheckUploads:     srv.db.Parts().Sources.Check,
			ReadBack:         readAtOnce,
			ChannelRefused:   func() (time.Time, bool) { return time.Time{}, false },
			StorageLoss:      func() attach.Loss { return attach.Loss{} },
			LostChannels:     func(context.Context, teleplay.User) ([]attach.Channel, error) { return nil, nil },
			Safety:           fixedSafety,
			Channels:         srv.channels,
			Mover:            &memoryMover{},
		},
	})
}

// noProber answers as a cluster without ffprobe does.
type noProber struct{}

func (noProber) CanProbe() bool { return false }

func (noProber) Probe(context.Context, teleplay.File, bool) (facts.Facts, error) {
	return facts.Facts{}, nil
}

func backupStatus(context.Context) (apiparts.BackupStatus, error) {
	return apiparts.BackupStatus{RecoveryKey: "0008Q-M1R6M-0G40R-40M30-E2091-85GR3-8E1W8-82262", Made: time.Unix(1_800_000_000, 0)}, nil
}

// inRepository turns a path from the root of the repository into one from the folder of the running test.
func inRepository(path string) string {
	for root := ".."; len(root) < 30; root += "/.." {
		if _, err := os.Stat(root + "/go.mod"); err == nil {
			return root + "/" + path
		}
	}
	return path
}

func sampleAPKDir() string { return inRepository("internal/apps/apk/testdata") }
