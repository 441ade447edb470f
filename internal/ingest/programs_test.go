package ingest_test

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// TestFailedThumbnailsAreTriedOnceWithEachProgram begins with the results of a version that knew no programs.
func TestFailedThumbnailsAreTriedOnceWithEachProgram(t *testing.T) {
	for _, kind := range []struct{ name, mime string }{{"heic", "image/heic"}, {"mkv", "video/x-matroska"}} {
		withLibrary(t, func(t *testing.T, l *library) {
			p := photoLibrary{l, map[string][]byte{}}
			var ids atomic.Pointer[[]uint32]
			var readable atomic.Value
			picture := func(_ context.Context, f teleplay.File) ([]byte, error) {
				name, _, _ := strings.Cut(f.Name, ".")
				if l.note(name); !strings.Contains(readable.Load().(string), name) {
					return nil, teleplay.ErrInvalid
				}
				return grayJPEG(64, 32), nil
			}
			lead := func(programs ingest.Programs) (stop func()) {
				installed := func() bool { return true }
				return l.lead(p.thumbnails().Job(),
					ingest.Photos{Thumbnails: p.thumbnails(), HasVips: installed, Scale: picture, Catalog: l.Frames, Programs: programs}.Job(),
					ingest.Frames{HasConverter: installed, Frame: picture, Catalog: l.Frames, Programs: programs}.Job())
			}
			wantTries := func(when string, want int) {
				t.Helper()
				if got := l.after(time.Hour); len(got) != want {
					t.Errorf("%s, %s: the tries were %q, want %d", kind.name, when, got, want)
				}
			}
			readable.Store("good")
			stop := lead(ingest.Programs{})
			var files []teleplay.File
			for _, name := range []string{"good", "modern", "damaged"} {
				files = append(files, p.addFile(name+"."+kind.name, kind.mime))
			}
			l.after(time.Hour)
			p.wantWidth(files[1], 0)
			stop()

			ids.Store(&[]uint32{1})
			programs := ingest.Programs{IDs: func() []uint32 { return *ids.Load() }, RepeatFailed: l.Frames.RepeatFailed}
			stop = lead(programs)
			wantTries("after the upgrade", 2)
			readable.Store("good modern")
			ids.Store(&[]uint32{1, 1<<32 - 1})
			wantTries("with a new program on another node", 2)
			p.wantWidth(files[1], 64)
			ids.Store(&[]uint32{1})
			wantTries("after that node has left", 0)
			stop()

			ids.Store(&[]uint32{1<<32 - 1})
			defer lead(programs)()
			wantTries("after a restart", 0)
			ids.Store(&[]uint32{3})
			wantTries("with another new program", 1)
		})
	}
}
