package finder

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/sqlitetest"
	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/media/convert"
	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/media/skips"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// home has a Finder with the real catalog and ffmpeg. Its converter cannot download, and panics if it tries.
type home struct {
	*Finder
	t          *testing.T
	db         *catalog.DB
	user       int32
	disk       inventory.Memory
	films      [][]byte // by their message, from 1
	processes  int
	unreadable uint16 // the index of a chunk that the disk lists but does not give; 0 = none
}

func newHome(t *testing.T) *home {
	needs.Program(t, "ffmpeg")
	h := &home{t: t, disk: inventory.NewMemory(inventory.Node{Room: cache.Room{Size: 1 << 30}})}
	url, err := sqlitetest.Create(t.TempDir())
	h.check(err)
	h.db, err = catalog.Open(t.Context(), catalog.Options{URL: url})
	h.check(err)
	t.Cleanup(func() { h.db.Close() })
	user, err := h.db.SaveUser(t.Context(), teleplay.Person{ID: 1, FirstName: "A"})
	h.check(err)
	programs, err := ffmpeg.Find(t.Context(), ffmpeg.Options{})
	h.check(err)
	decoder := convert.Open(convert.Options{
		Dir: t.TempDir(), Abilities: programs.Abilities, AtHome: h.open,
		Start: func(ctx context.Context, c ffmpeg.Command) (io.ReadCloser, error) {
			h.processes++
			return programs.Start(ctx, c)
		},
	})
	t.Cleanup(decoder.Close)
	h.user, h.Finder = user.ID, New(Options{Catalog: h.db.Sounds, Changed: h.db.Changed, Inventory: h.disk.Index, Decoder: decoder})
	return h
}

func (h *home) check(err error) {
	h.t.Helper()
	if err != nil {
		h.t.Fatal(err)
	}
}

func (h *home) open(_ context.Context, f teleplay.File) *seekable.File {
	return seekable.New(f, func(p []byte, offset int64) (int, error) {
		c := f.ChunkAt(offset)
		if len(h.disk.Holders("", c.ID)) == 0 || (h.unreadable > 0 && c.ID.Index == h.unreadable) {
			return 0, seekable.ErrNotCached
		}
		return copy(p, h.films[f.Message-1][offset:c.End()]), nil
	})
}

// add adds a film to the library, and a share of it to the disk.
func (h *home) add(path string, share float64) teleplay.File {
	film, err := os.ReadFile(path)
	h.check(err)
	h.films = append(h.films, film)
	n := int32(len(h.films))
	f := teleplay.File{User: h.user, Message: n, Size: int64(len(film)), Date: time.Now(), Name: filepath.Base(path), Kind: teleplay.Video}
	f, err = h.db.AddFile(h.t.Context(), teleplay.Upload{File: f, Chat: 1, Source: n, Random: int64(n), Document: int64(n), DC: 2})
	h.check(err)
	h.fetch(f, share)
	return f
}

// fetch puts the first share of a file on the disk, with the last chunk, which may have the index.
func (h *home) fetch(f teleplay.File, share float64) {
	for c := range f.Chunks(teleplay.Range{Length: int64(share * float64(f.Size))}) {
		h.disk.Put("", c.ID, teleplay.ClassFilled)
		h.disk.Put("", f.ChunkAt(f.Size-1).ID, teleplay.ClassFilled)
	}
}

// settle ends the finder's pauses, and lets it do all that is due.
func (h *home) settle() {
	h.db.CatchUp(h.t.Context())
	h.looked, h.nextScan = time.Time{}, time.Time{}
	clear(h.paused)
	for _, series := range h.due {
		series.after = time.Time{}
	}
	for h.step(h.t.Context()) {
	}
}

// found returns the stored skips, without the priority that a player's request gives.
func (h *home) found(f teleplay.File) []skips.Skip {
	list, err := h.o.Catalog.Skips(h.t.Context(), f)
	h.check(err)
	return list
}
