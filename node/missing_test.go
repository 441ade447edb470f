package node_test

import (
	"context"
	"errors"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// TestDeletedFileWithCachedBeginning: a file was deleted from the storage channel, but its
// beginning is cached. The first stream ends with an error after the cached bytes. For a minute,
// further streams with missing bytes fail at once, so that the player can say that the file is missing.
func TestDeletedFileWithCachedBeginning(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		missing := teleplay.Fail(teleplay.ErrNotFound, "file_missing", "")
		deleted := false
		e := engine(t, &source{fetch: func(_ context.Context, c call) error {
			if deleted {
				return missing
			}
			c.putAll()
			return nil
		}})
		f := file(8 * mib)
		play := func(f teleplay.File, r teleplay.Range) (int64, error) {
			reader := e.Open(f, r)
			defer reader.Close()
			if err := reader.Ready(t.Context()); err != nil {
				return 0, err
			}
			return reader.WriteTo(io.Discard)
		}
		if _, err := play(f, teleplay.Range{Length: mib}); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		deleted = true
		if n, err := play(f, whole(f)); n == 0 || !errors.Is(err, missing) {
			t.Errorf("the first stream of the deleted file had %d bytes and error %v, want the cached beginning and then file_missing", n, err)
		}
		if n, err := play(f, whole(f)); n != 0 || !errors.Is(err, missing) {
			t.Errorf("the second stream of the deleted file had %d bytes and error %v, want no byte and file_missing", n, err)
		}
		if n, err := play(f, teleplay.Range{Length: mib}); n != mib || err != nil {
			t.Errorf("a stream of only the cached beginning had %d bytes and error %v, want 1 MiB and no error", n, err)
		}
		time.Sleep(time.Minute + time.Second)
		if n, err := play(f, whole(f)); n != mib || !errors.Is(err, missing) {
			t.Errorf("a minute later, the stream had %d bytes and error %v, want the cached beginning and then file_missing", n, err)
		}
		f.Address = posts.Address{Channel: -1001, Message: 8}
		for _, want := range []int64{mib, 0} {
			if n, _ := play(f, whole(f)); n != want {
				t.Errorf("a stream of a copy that is deleted too had %d bytes, want %d", n, want)
			}
		}
		deleted, f.Address.Message = false, 9
		if _, err := play(f, whole(f)); err != nil {
			t.Errorf("the file was posted again, but its stream fails: %v", err)
		}
	})
}

// A move marks the files that it finds nowhere. Their posts stay in the lost channel.
func TestClosedChannelIsNoSlowLine(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := engine(t, &source{fetch: func(context.Context, call) error { return attach.ErrUnavailable }})
		for code, missing := range map[string]time.Time{"channel_unavailable": {}, "file_missing": time.Now()} {
			f := file(mib)
			f.Missing = missing
			reader := e.Open(f, whole(f))
			if err, _ := errors.AsType[*teleplay.Error](reader.Ready(t.Context())); err == nil || err.Code != code {
				t.Errorf("the stream fails with %v, want %s", err, code)
			}
			reader.Close()
			if cause := reader.TakeSupply().Waits; cause != "" {
				t.Errorf("after %s, the player is said to wait for %s", code, cause)
			}
		}
	})
}
