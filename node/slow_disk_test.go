package node_test

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
	"github.com/teleplay/teleplay/node"
)

// withWokenDisk calls f with an engine whose disk has a file, and has just responded after it was too slow. A named
// pipe in place of another chunk's file has made it hang, which needs the real clock.
func withWokenDisk(t *testing.T, s node.Source, stored teleplay.File, f func(*node.Engine)) {
	dir, other := t.TempDir(), teleplay.File{Message: stored.Message + 1, Size: 77_777}
	runWithDisk(t, dir, new(source), func(e *node.Engine, _ *cache.Disk) {
		check(t, e, stored, whole(stored))
		check(t, e, other, whole(other))
	})
	runWithDisk(t, dir, s, func(e *node.Engine, disk *cache.Disk) {
		var pipe string
		err := filepath.Walk(dir, func(name string, info fs.FileInfo, err error) error {
			if err == nil && info.Size() >= other.Size && info.Size() < 2*other.Size {
				pipe = name
			}
			return err
		})
		if err = errors.Join(err, os.Remove(pipe), syscall.Mkfifo(pipe, 0o600)); err != nil {
			t.Fatal(err)
		}
		id := teleplay.ChunkID{Message: other.Message}
		if err := disk.Read(t.Context(), id, int(other.Size), 0, nil); !errors.Is(err, teleplay.ErrUnavailable) {
			t.Fatalf("the hanging read returned %v, want ErrUnavailable", err)
		}
		end, err := os.OpenFile(pipe, os.O_RDWR, 0)
		if err != nil {
			t.Fatal(err)
		}
		defer end.Close()
		wait.Until(t, "the hanging read has ended", func() bool {
			return !errors.Is(disk.Read(t.Context(), id, int(other.Size), 0, nil), teleplay.ErrUnavailable)
		})
		f(e)
	})
}

// TestSlowDiskIsTheLastSource: a disk that was asleep is avoided for a while, but not if nothing else has the chunk.
func TestSlowDiskIsTheLastSource(t *testing.T) {
	needs.RaceDetector(t)
	f := file(2 * mib)
	for name, fetch := range map[string]func(context.Context, call) error{
		"Telegram is silent":  func(ctx context.Context, _ call) error { <-ctx.Done(); return ctx.Err() },
		"the post is deleted": func(context.Context, call) error { return teleplay.Fail(teleplay.ErrNotFound, "file_missing", "") },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			withWokenDisk(t, &source{fetch: fetch}, f, func(e *node.Engine) { check(t, e, f, whole(f)) })
		})
	}
	t.Run("another node asks", func(t *testing.T) {
		t.Parallel()
		withWokenDisk(t, new(source), f, func(e *node.Engine) {
			ch, pending, err := e.ChunkForPeer(teleplay.Want{ID: chunkID(0), Size: mib, Peek: true, Last: true})
			if pending != nil { // on a very busy machine the pause has ended
				pending.Leave()
			} else if err != nil || string(ch.Bytes) != string(chunkBytes(chunkID(0), mib)) {
				t.Errorf("the last request of another node got wrong bytes or the error %v", err)
			}
		})
	})
}
