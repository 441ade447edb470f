package node_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"math/bits"
	"testing"
	"testing/iotest"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node"
)

// seekables opens a file in each of the three ways.
var seekables = map[string]func(context.Context, *node.Engine, teleplay.File) *seekable.File{
	"streamed": func(ctx context.Context, e *node.Engine, f teleplay.File) *seekable.File {
		return seekable.Streamed(ctx, f, e.View)
	},
	"background": func(ctx context.Context, e *node.Engine, f teleplay.File) *seekable.File { return e.Background(ctx, f) },
	"skimmed":    func(ctx context.Context, e *node.Engine, f teleplay.File) *seekable.File { return e.Skim(ctx, f, mib) },
}

func TestSeekableFile(t *testing.T) {
	for name, open := range seekables {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s, f := &source{}, file(2*mib+100)
				r, got := open(t.Context(), engine(t, s), f), make([]byte, 300)
				if n, err := r.ReadAt(got, 2*mib-50); n != 150 || err != io.EOF || r.Err() != nil || !bytes.Equal(got[:n], slice(f.Message, 2*mib-50, 150)) {
					t.Errorf("a read across two chunks and the end returned %d bytes and %v, or wrong bytes", n, err)
				}
				for _, c := range s.all() {
					if name != "streamed" && c.urgency != teleplay.Prepare {
						t.Errorf("chunk %v was fetched with urgency %d, want the urgency Prepare", c.id, c.urgency)
					}
				}
				if err := iotest.TestReader(open(t.Context(), engine(t, s), file(200)), slice(f.Message, 0, 200)); err != nil {
					t.Error(err)
				}
			})
		})
	}
}

func TestSeekableFileRemembersFailure(t *testing.T) {
	for name, open := range seekables {
		synctest.Test(t, func(t *testing.T) {
			s := &source{fetch: func(context.Context, call) error { return teleplay.ErrUnavailable }}
			r := open(t.Context(), engine(t, s), file(3*mib))
			for at := range int64(3) {
				if _, err := r.ReadAt(make([]byte, 1), at*mib); !errors.Is(err, teleplay.ErrUnavailable) || r.Err() != err || len(s.all()) != 1 {
					t.Errorf("%s: read %d returned %v after %d downloads, and Err is %v", name, at, err, len(s.all()), r.Err())
				}
			}
		})
	}
}

// Skimming thousands of photos must neither download them nor push films out of the cache.
func TestSkimDownloadsLittleAndCachesNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		parts := 0
		s := &source{fetch: func(_ context.Context, c call) error {
			parts += bits.OnesCount64(c.sink.Missing())
			c.putAll()
			return nil
		}}
		// Another node owns all chunks. Asking it would panic, because Peers is nil.
		owners := func(teleplay.ChunkID) node.Owners { return node.Owners{Owner: "other"} }
		e, f := engine(t, &node.ClusterSource{Owners: owners, TelegramSource: s}), file(5*mib)
		got, err := io.ReadAll(e.Skim(t.Context(), f, 256<<10))
		if err != nil || len(got) != 256<<10 || parts*teleplay.PartSize != len(got) || e.Holds([]teleplay.ChunkID{{Message: f.Message}})[0] {
			t.Errorf("read %d bytes (%v) from %d downloaded parts; want 256 KiB, and no cached chunk", len(got), err, parts)
		}

		e, parts = engine(t, s), 0
		_, _ = e.Background(t.Context(), f).ReadAt(got[:1], 0)
		if _, err := e.Skim(t.Context(), f, mib).ReadAt(got, 1000); err != nil || parts != teleplay.Parts(mib) {
			t.Errorf("reading one chunk and skimming it downloaded %d parts (%v), want those of one chunk", parts, err)
		}
	})
}

func TestCachedFileHasOnlyWhatTheSiteHas(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		c, f := newTestCluster(t, 2), file(3*mib)
		holder, reader := c.nodes[0], c.nodes[1]
		reader.cluster.Inventory = holderOfAll(holder.name)
		e, disk := engineWithDisk(t, reader.cluster)
		_, pending, err := holder.ChunkForPeer(teleplay.Want{ID: chunkID(0), Size: mib})
		if err != nil {
			t.Fatal(err)
		}
		defer pending.Leave()
		time.Sleep(time.Second)
		checkFill(t, e, chunkID(1), teleplay.ClassFilled, true)
		time.Sleep(time.Minute)
		if !disk.Has(chunkID(1)) {
			t.Fatal("the filled chunk is not on the disk")
		}
		got, err := io.ReadAll(e.Cached(t.Context(), f))
		if !errors.Is(err, seekable.ErrNotCached) || !bytes.Equal(got, slice(f.Message, 0, 2*mib)) {
			t.Errorf("read %d bytes and %v; want the other node's chunk, the one on the disk, and ErrNotCached", len(got), err)
		}
		if n := len(holder.source.all()) + len(reader.source.all()); n != 2 {
			t.Errorf("%d chunks were downloaded, want only those two", n)
		}
	})
}
