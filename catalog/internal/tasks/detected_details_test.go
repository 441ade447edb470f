package tasks_test

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// The library learns the length and the type of a file from its bytes, but keeps what it already
// knows.
func TestDetected(t *testing.T) { catalogtest.Run(t, testDetected) }

func testDetected(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	film := teleplay.Detected{MIME: "video/x-matroska", Duration: 3000}
	for _, c := range []struct {
		name, mime string
		kind       teleplay.FileKind
		length     float64
		found      teleplay.Detected
		wantMIME   string
		wantKind   teleplay.FileKind
		wantLength float64
	}{
		{"Film.mkv", "video/x-matroska", teleplay.Video, 0, film, "video/x-matroska", teleplay.Video, 3000},
		{"Film.mkv", "video/x-matroska", teleplay.Video, 2900, film, "video/x-matroska", teleplay.Video, 2900},
		{"Film.mkv", "video/x-matroska", teleplay.Video, 0, teleplay.Detected{}, "video/x-matroska", teleplay.Video, 0},
		{"Film.avi", "video/x-msvideo", teleplay.Video, 0, film, "video/x-matroska", teleplay.Video, 3000},
		{"Song.mka", "audio/x-matroska", teleplay.Audio, 0, film, "audio/x-matroska", teleplay.Audio, 3000},
		{"Mr. Bean", "application/octet-stream", teleplay.Document, 0, film, "video/x-matroska", teleplay.Video, 3000},
		{"Film v1.2", "application/zip", teleplay.Document, 0, film, "video/x-matroska", teleplay.Video, 3000},
		{"Film.mkv.001", "application/octet-stream", teleplay.Document, 0, film, "application/octet-stream", teleplay.Document, 0},
		{"Film.mkv.1", "application/octet-stream", teleplay.Document, 0, film, "application/octet-stream", teleplay.Document, 0},
		{"Manual.pdf", "application/pdf", teleplay.Document, 0, film, "application/pdf", teleplay.Document, 0},
		{"Scan", "", teleplay.Document, 0, teleplay.Detected{MIME: "image/jpeg"}, "image/jpeg", teleplay.Image, 0},
	} {
		u := tc.NextUpload(tc.A, c.name)
		u.File.MIME, u.File.Kind, u.File.Duration = c.mime, c.kind, c.length
		f := check.Must(tc.AddFile(ctx, u))(t)
		for range 2 {
			check.OK(t, tc.AddDetected(ctx, f, c.found))
		}
		if got := check.Must(tc.File(ctx, tc.A, f.ID))(t); got.MIME != c.wantMIME || got.Kind != c.wantKind || got.Duration != c.wantLength {
			t.Errorf("%s of type %q: the library now has the type %q, the kind %s and the length %v, want %q, %s and %v",
				c.name, c.mime, got.MIME, got.Kind, got.Duration, c.wantMIME, c.wantKind, c.wantLength)
		}
	}

	u := tc.NextUpload(tc.A, "Played.mkv")
	u.File.Duration = 0
	f, rev := check.Must(tc.AddFile(ctx, u))(t), tc.RevOf(t, tc.A)
	for range 2 {
		tc.Clock.Advance(time.Second)
		check.Must(tc.SaveProgress(ctx, tc.A, f.ID, teleplay.ProgressUpdate{Position: 10, Duration: 3000}))(t)
	}
	check.Equal(t, check.Must(tc.File(ctx, tc.A, f.ID))(t).Duration, 3000.0)
	progress := teleplay.Event{Kind: "progress", Action: "changed", ID: f.ID}
	check.Equal(t, tc.EventsSince(t, tc.A, rev), []teleplay.Event{progress, {Kind: "file", Action: "changed", ID: f.ID}, progress})
	for _, length := range [][2]float64{{3000.5, 3000.5}, {4000, 4000}, {12, 4000}} { // a longer length corrects the stored one, a shorter one does not
		check.Must(tc.SaveProgress(ctx, tc.A, f.ID, teleplay.ProgressUpdate{Position: 10, Duration: length[0]}))(t)
		check.Equal(t, check.Must(tc.File(ctx, tc.A, f.ID))(t).Duration, length[1])
	}
}

// Songs and short clips start at the beginning, other files where the user has stopped.
func TestStartPosition(t *testing.T) { catalogtest.Run(t, testStartPosition) }

func testStartPosition(t *testing.T, tc *catalogtest.Catalog) {
	for _, c := range []struct {
		name                   string
		kind                   teleplay.FileKind
		length, position, want float64
	}{
		{"song", teleplay.Audio, 210, 100, 0},
		{"long song", teleplay.Audio, 500, 100, 0},
		{"audiobook", teleplay.Audio, 36_000, 100, 100},
		{"mix of an hour", teleplay.Audio, 3600, 1800, 1800},
		{"clip of a phone", teleplay.Video, 20, 12, 0},
		{"episode", teleplay.Video, 1200, 100, 100},
		{"film that was only opened", teleplay.Video, 6000, 8, 0},
		{"film of unknown length", teleplay.Video, 0, 100, 100},
	} {
		u := tc.NextUpload(tc.A, c.name)
		u.File.Kind, u.File.Duration = c.kind, c.length
		f := check.Must(tc.AddFile(t.Context(), u))(t)
		p := check.Must(tc.SaveProgress(t.Context(), tc.A, f.ID, teleplay.ProgressUpdate{Position: c.position}))(t)
		if p.Start != c.want || p.Position != c.position {
			t.Errorf("%s: after %v s of %v s, apps start at %v, want %v", c.name, c.position, c.length, p.Start, c.want)
		}
		check.Equal(t, check.Must(tc.File(t.Context(), tc.A, f.ID))(t).Progress, &p)
	}
}

// Lists have the summary of a film, also after a restore. An older backup has none, and only its films are read again.
func TestFilmSummaries(t *testing.T) { catalogtest.Run(t, testFilmSummaries) }

func testFilmSummaries(t *testing.T, tc *catalogtest.Catalog) {
	ctx, path := t.Context(), filepath.Join(t.TempDir(), "copy")
	kinds := []teleplay.FileKind{teleplay.Video, teleplay.Audio, teleplay.Image}
	check.OK(t, tc.RegisterJob(ctx, "contents", 1, kinds))
	film, _ := threeFiles(t, tc)
	finishTasks(t, tc, "contents", 1, true)
	summary, rev := teleplay.FilmSummary{Resolution: "4K", HDR: true, Channels: 6, Languages: "de en"}, tc.RevOf(t, tc.A)
	for _, found := range []teleplay.FilmSummary{summary, summary, {}} {
		check.OK(t, tc.AddDetected(ctx, film, teleplay.Detected{Summary: found}))
	}
	check.Equal(t, tc.EventsSince(t, tc.A, rev), []teleplay.Event{{Kind: "file", Action: "changed", ID: film.ID}})
	check.OK(t, tc.WriteCopy(ctx, path, teleplay.CopyInfo{Made: tc.Clock.Now()}))
	restore := func(want teleplay.FilmSummary) {
		t.Helper()
		restored, _ := tc.RestoreCopy(t, path)
		check.OK(t, tc.Overwrite(ctx, restored))
		got := map[string]teleplay.FilmSummary{}
		for _, f := range check.Must(tc.Files(ctx, tc.A, teleplay.FileQuery{PerPage: 10}))(t).Files {
			got[f.Name] = f.Summary
		}
		check.Equal(t, got, map[string]teleplay.FilmSummary{"film": want, "song": {}, "photo": {}})
	}
	restore(summary)
	check.OK(t, catalogtest.MakeCopyOlder(ctx, path, 26))
	restore(teleplay.FilmSummary{})
	check.OK(t, tc.RegisterJob(ctx, "contents", 3, kinds))
	check.Equal(t, finishTasks(t, tc, "contents", 3, true), []string{"film"})
}
