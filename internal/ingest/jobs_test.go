package ingest_test

import (
	"context"
	"encoding/binary"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func box(kind string, parts ...[]byte) []byte {
	body := slices.Concat(parts...)
	return slices.Concat(binary.BigEndian.AppendUint32(nil, uint32(8+len(body))), []byte(kind), body)
}

// mp4 is a film of 90 seconds with a video track of 3840 × 1600 pixels.
var mp4 = slices.Concat(box("ftyp", []byte("isom\x00\x00\x02\x00")), box("moov",
	box("mvhd", make([]byte, 12), []byte{0, 0, 0, 1, 0, 0, 0, 90}, make([]byte, 80)),
	box("trak", box("tkhd", make([]byte, 84)), box("mdia", box("mdhd", make([]byte, 24)), box("hdlr", make([]byte, 8), []byte("vide"), make([]byte, 13)),
		box("minf", box("stbl", box("stsd", []byte{0, 0, 0, 0, 0, 0, 0, 1}, box("avc1", make([]byte, 24), []byte{15, 0, 6, 64}, make([]byte, 50)))))))))

// open returns mp4, or zeros for an AVI or WMA file, and notes the first read.
func (l *library) open(how string, f teleplay.File) *seekable.File {
	read := false
	return seekable.New(f, func(p []byte, offset int64) (int, error) {
		if !read {
			l.note(how + " " + f.Name)
		}
		read = true
		if !strings.HasSuffix(f.Name, ".avi") && !strings.HasSuffix(f.Name, ".wma") {
			return copy(p, mp4[offset:]), nil
		}
		return copy(p, make([]byte, len(p))), nil
	})
}

func (l *library) Background(_ context.Context, f teleplay.File) *seekable.File {
	return l.open("cached", f)
}
func (l *library) Skim(_ context.Context, f teleplay.File, _ int) *seekable.File {
	return l.open("skimmed", f)
}

func TestContents(t *testing.T) {
	withLibrary(t, func(t *testing.T, l *library) {
		size, contents := int64(len(mp4)), ingest.Contents{Files: l, Catalog: l.DB}
		old := l.add("old", teleplay.Media{Kind: teleplay.MediaVideo, Size: size})
		l.add("photo", teleplay.Media{Kind: teleplay.MediaPhoto, Size: size})
		if _, found, err := contents.Stored(t.Context(), l.user, old.ID); found || err != nil {
			t.Errorf("Stored returns %v and %v before the job has run", found, err)
		}
		l.want(time.Hour)
		defer l.lead(contents.Job())()
		if runs := l.after(time.Hour); len(runs) != 1 || runs[0][:11] != "skimmed old" {
			t.Errorf("want that only the old film is read, past the cache: %q", runs)
		}
		l.add("song", teleplay.Media{Kind: teleplay.MediaVoice, Size: size, Duration: 3})
		l.want(0, "cached song 2h0m0s")
		unknown := l.add("unknown", teleplay.Media{Kind: teleplay.MediaDocument, Size: size})
		l.want(0, "cached unknown 2h0m0s", "cached unknown 2h0m0s") // as a document, and then as a film
		for _, f := range []teleplay.File{old, unknown} {
			f, err := l.File(t.Context(), l.user, f.ID)
			check(t, err)
			c, found, err := contents.Stored(t.Context(), l.user, f.ID)
			hasTrack := err == nil && found && len(c.Tracks) == 1 && c.Tracks[0].Codec == "h264"
			if !hasTrack || f.Kind != teleplay.Video || f.Duration != 90 || f.Summary.Resolution != "4K" {
				t.Errorf("%s is a %s of %v s with the contents %+v (%v)", f.Name, f.Kind, f.Duration, c, err)
			}
		}
	})
}

// prober finds the same film in each file but two, when it is installed.
type prober struct {
	*library
	installed atomic.Bool
}

func (p *prober) CanProbe() bool { return p.installed.Load() }

func (p *prober) Probe(_ context.Context, f teleplay.File, background bool) (facts.Facts, error) {
	if !p.CanProbe() || !background {
		return facts.Facts{}, nil
	}
	if p.note("probed " + f.Name); f.Name == "damaged.avi" {
		return facts.Facts{}, facts.ErrDamaged
	} else if f.Name == "refused.wma" {
		return facts.Facts{}, teleplay.ErrInvalid
	}
	return facts.Facts{
		Container: "avi", Duration: 60, Tags: map[string]string{"title": "Probed"},
		Video: []facts.Track{{Codec: "mpeg4", Width: 1080, Height: 1920, HDR: facts.HLG}},
		Audio: []facts.Track{
			{Language: "ger", Channels: 2}, {Language: "pt-BR", Channels: 6}, {Language: "deu"}, {}, {Language: "eng", Purpose: facts.Commentary},
		},
	}, nil
}

// runs returns what has been noted within an hour, sorted and without the times.
func (p *prober) runs() string {
	runs := p.after(time.Hour)
	for i, run := range runs {
		runs[i] = run[:strings.LastIndex(run, " ")]
	}
	slices.Sort(runs)
	return strings.Join(runs, ", ")
}

func TestFilmsAreProbedWhenFFprobeAppears(t *testing.T) {
	withLibrary(t, func(t *testing.T, l *library) {
		p := &prober{library: l}
		contents, video := ingest.Contents{Files: l, Catalog: l.DB, Prober: p}, teleplay.Media{Kind: teleplay.MediaVideo, Size: int64(len(mp4))}
		want := func(when, runs string) {
			t.Helper()
			if got := p.runs(); got != runs {
				t.Errorf("%s the job has done %q, want %q", when, got, runs)
			}
		}
		stop := l.lead(contents.Job())
		l.add("a.mp4", video)
		l.add("damaged.avi", video)
		avi := l.add("b.avi", video)
		want("without ffprobe", "cached a.mp4, cached b.avi, cached damaged.avi")
		stop()
		stop = l.lead(contents.Job())
		want("after a restart without ffprobe", "")
		p.installed.Store(true)
		want("with ffprobe", "probed b.avi, probed damaged.avi, skimmed b.avi, skimmed damaged.avi")

		p.installed.Store(false)
		l.add("c.avi", video)
		want("while the node with ffprobe is absent", "cached c.avi")
		p.installed.Store(true)
		want("after its return", "probed c.avi, skimmed c.avi")
		stop()
		defer l.lead(contents.Job())()
		want("after a restart with ffprobe", "")

		avi, err := l.File(t.Context(), l.user, avi.ID)
		if want := (teleplay.FilmSummary{Resolution: "1080p", HDR: true, Channels: 6, Languages: "de pt-BR"}); err != nil ||
			avi.Summary != want || avi.Duration != 60 {
			t.Errorf("the film has the summary %+v and a length of %v s (%v), want %+v and 60 s", avi.Summary, avi.Duration, err, want)
		}
		for _, container := range []string{"avi", ""} { // the facts do not count for another size
			if f, err := contents.StoredFacts(t.Context(), l.user, avi); err != nil || f.Container != container {
				t.Errorf("the stored facts are %+v (%v), want the container %q", f, err, container)
			}
			avi.Size++
		}
	})
}

// Upgraded libraries and old backups have the results of version 1.
func TestOldContentsServeUntilTheFilmIsReadAgain(t *testing.T) {
	withLibrary(t, func(t *testing.T, l *library) {
		contents := ingest.Contents{Files: l, Catalog: l.DB}
		stop := l.lead(ingest.Job{
			Name: "contents", Version: 1, Kinds: []teleplay.FileKind{teleplay.Video}, Run: func(context.Context, teleplay.File) (string, error) {
				return `{"Tracks":[{"Kind":"video","Codec":"old","Language":"","Title":""}],"Chapters":[{"Start":2,"Title":"Intro"}]}`, nil
			},
		})
		film := l.add("film", teleplay.Media{Kind: teleplay.MediaVideo, Size: int64(len(mp4))})
		want := func(codec string, chapters int, container string) {
			t.Helper()
			l.after(time.Hour)
			c, _, err := contents.Stored(t.Context(), l.user, film.ID)
			check(t, err)
			f, err := contents.StoredFacts(t.Context(), l.user, film)
			if err != nil || len(c.Tracks) != 1 || c.Tracks[0].Codec != codec || len(c.Chapters) != chapters || f.Container != container || f.Incomplete {
				t.Errorf("the film has the contents %+v and the facts %+v (%v)", c, f, err)
			}
		}
		want("old", 1, "")
		stop()
		defer l.lead(contents.Job())()
		want("h264", 0, "mp4")
	})
}

func TestFactsOfTheReleaseAreCompletedWithoutAScan(t *testing.T) {
	withLibrary(t, func(t *testing.T, l *library) {
		const released = `{"facts":{"container":"mp4","duration":90,"bitrate":43,"video":[{"codec":"h264","width":3840,"height":1600,` +
			`"pixel_aspect":1}]},"size":%d}`
		stop := l.lead(ingest.Job{
			Name: "contents", Version: 3, Kinds: []teleplay.FileKind{teleplay.Video}, Run: func(_ context.Context, f teleplay.File) (string, error) {
				return fmt.Sprintf(released, f.Size), nil
			},
		})
		film := l.add("film", teleplay.Media{Kind: teleplay.MediaVideo, Size: int64(len(mp4))})
		l.want(time.Hour)
		stop()
		contents := ingest.Contents{Files: l, Catalog: l.DB}
		defer l.lead(contents.Job())()
		l.want(24 * time.Hour)
		for _, c := range []struct {
			name, bytes, tag string
			fails            bool
		}{
			{"a failed read", "", "", true},
			{"a film that needs ffprobe", string(make([]byte, len(mp4))), "", false},
			{"a readable film", string(mp4), "avc1", false},
		} {
			failure := contents.CompleteFacts(t.Context(), l.user, film, strings.NewReader(c.bytes))
			f, err := contents.StoredFacts(t.Context(), l.user, film)
			check(t, err)
			old := c.tag == ""
			if (failure != nil) != c.fails || f.Outdated() != old || f.Incomplete != old || len(f.Video) != 1 || f.Video[0].Tag != c.tag {
				t.Errorf("%s gives the error %v and the stored facts %+v", c.name, failure, f)
			}
		}
	})
}

// A film whose thumbnail never arrives may get one from an app.
func TestThumbnailsAndTags(t *testing.T) {
	withLibrary(t, func(t *testing.T, l *library) {
		download := func(_ context.Context, message int32) ([]byte, error) {
			if message == 1 {
				return nil, teleplay.ErrUnavailable
			}
			return []byte("jpeg"), nil
		}
		read := func(context.Context, *io.SectionReader, teleplay.FileKind) teleplay.FileTags {
			return teleplay.FileTags{Song: teleplay.Tags{Title: "Tide"}}
		}
		defer l.lead(ingest.Thumbnails{Download: download, Store: l.SetThumb}.Job(), ingest.Tags{Skim: l.Skim, Read: read, Store: l.SetTags}.Job())()
		film := l.add("film", teleplay.Media{Kind: teleplay.MediaVideo, Thumb: true})
		l.after(time.Minute)
		song, err := l.File(t.Context(), l.user, l.add("song", teleplay.Media{Kind: teleplay.MediaAudio, Thumb: true}).ID)
		if err != nil || song.ThumbETag == "" || song.Tags.Title != "Tide" {
			t.Errorf("the song has the thumbnail %q and the tags %+v (%v)", song.ThumbETag, song.Tags, err)
		}
		for _, givenUp := range []bool{false, true} {
			l.after(24 * time.Hour)
			if f, err := l.AddThumb(t.Context(), l.user, film.ID, teleplay.Thumb{Bytes: []byte("frame")}); err != nil || (f.ThumbETag != "") != givenUp {
				t.Errorf("after %v the film has the thumbnail %q (%v)", time.Since(l.start), f.ThumbETag, err)
			}
		}
	})
}
