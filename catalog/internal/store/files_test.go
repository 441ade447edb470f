package store_test

import (
	"context"
	"crypto/rand"
	"math"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/jackc/pgx/v5"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestFiles(t *testing.T) { catalogtest.Run(t, testFiles) }

func testFiles(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	films := tc.NewFolder(t, tc.A, "Films", 0)
	u := tc.NextUpload(tc.A, "  Alien.mkv ")
	u.File.Size, u.File.Width, u.File.Height, u.File.Folder = 4<<30, 1920, 800, films
	u.File.Duration, u.File.Placeholder, u.Thumb = 7016.25, []byte{0xff, 0xd8}, true
	f := check.Must(tc.AddFile(ctx, u))(t)
	want := u.File
	want.Document = u.Document
	want.ID, want.Name, want.Created, want.Updated = f.ID, "Alien.mkv", tc.Clock.Now(), tc.Clock.Now()
	check.Equal(t, f, want)
	check.Equal(t, check.Must(tc.File(ctx, tc.A, f.ID))(t), want)

	rev := tc.RevOf(t, tc.A)
	tc.Clock.Advance(time.Minute)
	want.Name, want.Folder, want.Updated = "Aliens.mkv", 0, tc.Clock.Now()
	check.Equal(t, check.Must(tc.ChangeFile(ctx, tc.A, f.ID, teleplay.FileChange{Name: new(" Aliens.mkv"), Folder: new(int32(0))}))(t), want)
	check.Equal(t, check.Must(tc.File(ctx, tc.A, f.ID))(t), want)
	tc.Clock.Advance(time.Minute)
	check.Equal(t, check.Must(tc.ChangeFile(ctx, tc.A, f.ID, teleplay.FileChange{}))(t), want)
	check.Equal(t, check.Must(tc.ChangeFile(ctx, tc.A, f.ID, teleplay.FileChange{Name: &want.Name}))(t), want)
	check.Equal(t, tc.EventsSince(t, tc.A, rev), []teleplay.Event{{Kind: "file", Action: "changed", ID: f.ID}})

	_, err := tc.ChangeFile(ctx, tc.A, f.ID, teleplay.FileChange{Name: new("\t ")})
	check.Error(t, err, teleplay.ErrInvalid, "")
	_, err = tc.ChangeFile(ctx, tc.A, f.ID, teleplay.FileChange{Name: new("other"), Folder: new(int32(77))})
	check.Error(t, err, teleplay.ErrNotFound, "")
	check.Equal(t, check.Must(tc.File(ctx, tc.A, f.ID))(t), want)

	rev = tc.RevOf(t, tc.A)
	check.OK(t, tc.TrashFile(ctx, tc.A, f.ID))
	_, err = tc.File(ctx, tc.A, f.ID)
	check.Error(t, err, teleplay.ErrNotFound, "")
	check.Error(t, tc.TrashFile(ctx, tc.A, f.ID), teleplay.ErrNotFound, "")
	check.Equal(t, check.Must(tc.ChannelDeletes(ctx, 10))(t), []int32(nil))
	check.OK(t, tc.PurgeFile(ctx, tc.A, f.ID))
	check.Equal(t, check.Must(tc.ChannelDeletes(ctx, 10))(t), []int32{f.Message})
	check.Error(t, tc.PurgeFile(ctx, tc.A, f.ID), teleplay.ErrNotFound, "")
	removed := teleplay.Event{Kind: "file", Action: "removed", ID: f.ID}
	check.Equal(t, tc.EventsSince(t, tc.A, rev), []teleplay.Event{removed, removed})

	live := tc.NewFile(t, tc.A, "live.mp4", 0)
	check.Must(tc.SaveProgress(ctx, tc.A, live.ID, teleplay.ProgressUpdate{Position: 5}))(t)
	check.OK(t, tc.SetThumb(ctx, live.ID, teleplay.Thumb{Bytes: []byte("jpeg")}))
	check.OK(t, tc.PurgeFile(ctx, tc.A, live.ID))
	check.Equal(t, check.Must(tc.ChannelDeletes(ctx, 10))(t), []int32{f.Message, live.Message})
}

func TestNames(t *testing.T) { catalogtest.Run(t, testNames) }

func testNames(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	f := tc.NewFile(t, tc.A, "x", 0)
	for _, good := range []string{"AC/DC", "Amélie.mkv", "七人の侍", "..", strings.Repeat("n", 255), `a\b%_"'`} {
		check.Equal(t, check.Must(tc.ChangeFile(ctx, tc.A, f.ID, teleplay.FileChange{Name: &good}))(t).Name, good)
	}
	for _, bad := range []string{"", "   ", "a\nb", "a\x00b", "a\x7f", "\xff", strings.Repeat("n", 256)} {
		_, err := tc.ChangeFile(ctx, tc.A, f.ID, teleplay.FileChange{Name: &bad})
		check.Error(t, err, teleplay.ErrInvalid, "")
		_, err = tc.AddFolder(ctx, tc.A, bad, 0)
		check.Error(t, err, teleplay.ErrInvalid, "")
	}
	// An upload is never refused for its name. Invalid names are repaired.
	for sent, kept := range map[string]string{
		"":                                "file",
		"\r\n":                            "file",
		"a\r\nb.mp4":                      "a  b.mp4",
		"bad \xff.mp4":                    "bad \uFFFD.mp4",
		strings.Repeat("é", 200) + ".mp4": strings.Repeat("é", 125) + ".mp4",
		strings.Repeat("n", 300):          strings.Repeat("n", 255),
		"." + strings.Repeat("n", 300):    "." + strings.Repeat("n", 254),
	} {
		got := tc.NewFile(t, tc.A, sent, 0).Name
		if got != kept || len(got) > 255 || !utf8.ValidString(got) {
			t.Errorf("a file that was sent with the name %q is stored as %q, want %q", sent, got, kept)
		}
	}
	u := tc.NextUpload(tc.A, "wild")
	u.File.MIME, u.File.Duration, u.File.Width, u.File.Height = "video/mp4\r\nX: y", math.NaN(), -1, 5
	u.File.Placeholder, u.File.Folder, u.File.Date = make([]byte, 1<<20), 77, time.Time{}
	got := check.Must(tc.AddFile(ctx, u))(t)
	hasMeasures := got.Duration != 0 || got.Width != 0 || got.Height != 0
	if got.MIME != "" || hasMeasures || got.Placeholder != nil || got.Folder != 0 || got.Date != tc.Clock.Now() {
		t.Errorf("AddFile has stored invalid details of a file: %+v", got)
	}
}

// BenchmarkFile compares how long DB.File takes with how long it takes if the database parses and
// plans the query at each call.
func BenchmarkFile(b *testing.B) {
	for name, open := range map[string]func() catalogtest.Database{
		"sqlite":   func() catalogtest.Database { return catalogtest.SQLite(b, false) },
		"postgres": func() catalogtest.Database { return catalogtest.Postgres(b, true) },
	} {
		b.Run(name, func(b *testing.B) {
			db, err := catalog.Open(b.Context(), catalog.Options{URL: open().URL})
			if err != nil {
				b.Fatal(err)
			}
			defer db.Close()
			user, err := db.SaveUser(b.Context(), teleplay.Person{ID: 1})
			if err != nil {
				b.Fatal(err)
			}
			f, err := db.AddFile(b.Context(),
				teleplay.Upload{File: teleplay.File{User: user.ID, Message: 1, Name: "x", Kind: teleplay.Video}, Chat: 1, Source: 1})
			if err != nil {
				b.Fatal(err)
			}
			reads := []func() (teleplay.File, error){
				func() (teleplay.File, error) { return db.File(b.Context(), user.ID, f.ID) },
				func() (teleplay.File, error) { return parseFile(b.Context(), db, user.ID, f.ID) },
			}
			var took [2]time.Duration
			for b.Loop() {
				for i, read := range reads {
					began := time.Now()
					if got, err := read(); err != nil || got.Name != "x" {
						b.Fatalf("reading the file returned %+v and error %v", got, err)
					}
					took[i] += time.Since(began)
				}
			}
			b.ReportMetric(float64(took[0].Nanoseconds())/float64(b.N), "prepared-ns/op")
			b.ReportMetric(float64(took[1].Nanoseconds())/float64(b.N), "parsed-ns/op")
			b.ReportMetric(float64(took[1])/float64(took[0]), "parsed/prepared")
		})
	}
}

// parseFile reads a file like DB.File, but the database parses and plans the query at each call.
func parseFile(ctx context.Context, d *catalog.DB, user, id int32) (f teleplay.File, err error) {
	args := []any{user, id}
	if _, ok := d.Dialect.(sqldb.Postgres); ok {
		args = []any{pgx.QueryExecModeExec, user, id}
	}
	err = d.Read(ctx, "read file", func(t *store.Tx) error {
		f, err = store.ScanFile(t.QueryRowContext(ctx, store.SelectUserFile+" -- "+rand.Text(), args...))
		return err
	})
	return f, err
}
