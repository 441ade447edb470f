package library_test

import (
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/catalog/dbtest"
	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestPageOfASongReadsNoAttachedFile(t *testing.T) {
	for _, attached := range []bool{false, true} {
		read := false
		streams := library.NewStreams(func(string, teleplay.File, teleplay.Range) library.Stream {
			read = true
			return failingStream{err: io.ErrClosedPipe}
		}, nil, nil)
		song := teleplay.File{ID: 1, Kind: teleplay.Audio, Size: 1000, Duration: 7200}
		song.Address.Attached = attached
		newLibrary(library.Options{Catalog: dbtest.Open(t), Streams: streams}).SongDetails(t.Context(), access.Viewer{Session: 1}, song)
		if read == attached {
			t.Errorf("attached: %v, read: %v", attached, read)
		}
	}
}

func TestUnreadableSongIsTriedOnceAMinute(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		read, cutOff := false, true
		streams := library.NewStreams(func(string, teleplay.File, teleplay.Range) library.Stream {
			read = true
			return failingStream{err: io.ErrClosedPipe}
		}, nil, nil)
		streams.CutOff = func(teleplay.File) bool { return cutOff }
		lib := newLibrary(library.Options{Catalog: dbtest.Open(t), Streams: streams})
		for i, want := range []bool{false, true, false, true} {
			lib.SongFacts(t.Context(), access.Viewer{Session: 1}, teleplay.File{ID: 1, Kind: teleplay.Audio, Size: 1000})
			if read != want {
				t.Errorf("request %d has read the file: %v", i, read)
			}
			read, cutOff = false, false
			time.Sleep(40 * time.Second)
		}
	})
}
