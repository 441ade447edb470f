package library_test

import (
	"context"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestOutdatedFactsServeUntilTheyAreCompleted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOwner(t)
		stored, film := facts.Facts{Container: "ts", Video: []facts.Track{{Codec: "h264"}}}, o.add(teleplay.File{})
		reads, state := 0, ""
		streams := library.NewStreams(nil, nil, nil)
		streams.CutOff = func(teleplay.File) bool { return state == "outage" }
		lib := newLibrary(library.Options{Catalog: o.db, Streams: streams, Services: library.Services{
			StoredFacts: func(context.Context, int32, teleplay.File) (facts.Facts, error) { return stored, nil },
			CompleteFacts: func(ctx context.Context, _ int32, _ teleplay.File, _ io.ReaderAt) error {
				reads++
				switch state {
				case "no answer":
					<-ctx.Done()
				case "damaged":
					return facts.ErrDamaged
				case "readable":
					stored.Streams = 1
				}
				return ctx.Err()
			},
		}})
		for _, c := range []struct {
			state    string
			reads    int
			outdated bool
		}{{"outage", 0, true}, {"no answer", 1, true}, {"damaged", 1, true}, {"no ffprobe", 1, true}, {"readable", 1, false}, {"readable", 0, false}} {
			reads, state = 0, c.state
			start := time.Now()
			for range 3 {
				plan, err := lib.Plan(t.Context(), o.Viewer, film.ID, nil, library.Choice{Subtitle: playback.None}, playback.Converters{})
				if f := plan.Facts; err != nil || len(f.Video) != 1 || f.Outdated() != c.outdated {
					t.Errorf("%s: the facts are %+v (%v)", state, f, err)
				}
			}
			if took := time.Since(start); reads != c.reads || took > 5*time.Second {
				t.Errorf("%s: %d reads in %v, want %d in at most 5 s", state, reads, took, c.reads)
			}
			if state != "outage" { // the first play after an outage reads at once
				time.Sleep(time.Minute)
			}
		}
	})
}

func TestAFilmWithIncompleteFactsIsReadOnce(t *testing.T) {
	o := newOwner(t)
	stored, film := facts.Facts{Container: "mp4", Streams: 1, Video: []facts.Track{{Codec: "h264"}}, Incomplete: true}, o.add(teleplay.File{})
	reads, streams := 0, library.NewStreams(nil, nil, nil)
	streams.CutOff = func(teleplay.File) bool { return false }
	lib := newLibrary(library.Options{Catalog: o.db, Streams: streams, Services: library.Services{
		StoredFacts: func(context.Context, int32, teleplay.File) (facts.Facts, error) { return stored, nil },
		CompleteFacts: func(context.Context, int32, teleplay.File, io.ReaderAt) error {
			reads, stored.Fragmented, stored.Incomplete = reads+1, true, false
			return nil
		},
	}})
	for range 2 {
		plan, err := lib.Plan(t.Context(), o.Viewer, film.ID, nil, library.Choice{Subtitle: playback.None}, playback.Converters{})
		if err != nil || !plan.Facts.Fragmented || reads != 1 {
			t.Errorf("after %d reads, the facts are %+v (%v)", reads, plan.Facts, err)
		}
	}
}
