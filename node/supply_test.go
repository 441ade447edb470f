package node_test

import (
	"io"
	"testing"
	"testing/synctest"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/media/playing"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
)

func wantSupply(t *testing.T, r *node.Reader, want playing.Supply) {
	t.Helper()
	synctest.Wait()
	got := r.TakeSupply()
	if got.Start = nil; got != want {
		t.Errorf("the supply is %+v, want %+v", got, want)
	}
}

func TestSupplyNamesWaitsAndSources(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fetch, open := gate()
		e, f := engine(t, &source{fetch: fetch}), file(3*mib)
		first, second := e.Open(f, whole(f)), e.Open(f, whole(f))
		defer first.Close()
		defer second.Close()
		go first.WriteTo(io.Discard)
		wantSupply(t, first, playing.Supply{Waits: playing.Telegram})
		open()
		wantSupply(t, first, playing.Supply{Sent: playing.Sources{Telegram: f.Size}})
		wantSupply(t, first, playing.Supply{})
		go second.Read(make([]byte, 100))
		wantSupply(t, second, playing.Supply{Sent: playing.Sources{Memory: 100}})
	})
}

func TestSupplyNamesTheFirstBytesOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e, f := engine(t, &source{}), file(3*mib)
		for _, from := range []playing.Cause{playing.Telegram, ""} {
			r := e.Open(f, teleplay.Range{Start: mib + 5, Length: mib})
			defer r.Close()
			_, _ = r.Read(make([]byte, 100))
			if got := r.TakeSupply().Start; got == nil || got.Offset != mib+5 || got.From != from {
				t.Errorf("the start is %+v, want the offset %d from %q", got, mib+5, from)
			}
			_, _ = r.WriteTo(io.Discard)
			if got := r.TakeSupply().Start; got != nil {
				t.Errorf("later bytes are named as a start: %+v", got)
			}
			synctest.Wait()
		}
	})
}

func TestSupplyFromDisk(t *testing.T) {
	for _, w := range []io.Writer{io.Discard, new(fileClient)} {
		withFilmOnDisk(t, nil, func(t *testing.T, e *node.Engine, _ *cache.Disk, _ *source, f teleplay.File) {
			r := e.Open(f, whole(f))
			defer r.Close()
			r.PreferFiles()
			_, _ = r.WriteTo(w)
			wantSupply(t, r, playing.Supply{Sent: playing.Sources{Disk: f.Size}})
		})
	}
}
