package catalog_test

import (
	"math"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
)

func testFiles(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	films := tc.folder(t, tc.a, "Films", 0)
	u := tc.upload(tc.a, "  Alien.mkv ")
	u.File.Size, u.File.Width, u.File.Height, u.File.Folder = 4<<30, 1920, 800, films
	u.File.Duration, u.File.Placeholder, u.Thumb = 7016.25, []byte{0xff, 0xd8}, true
	f := must(tc.AddFile(ctx, u))(t)
	want := u.File
	want.Document = u.Document
	want.ID, want.Name, want.Created, want.Updated = f.ID, "Alien.mkv", tc.clock.Now(), tc.clock.Now()
	equal(t, f, want)
	equal(t, must(tc.File(ctx, tc.a, f.ID))(t), want)

	rev := tc.rev(t, tc.a)
	tc.clock.advance(time.Minute)
	want.Name, want.Folder, want.Updated = "Aliens.mkv", 0, tc.clock.Now()
	equal(t, must(tc.ChangeFile(ctx, tc.a, f.ID, teleplay.FileChange{Name: ptr(" Aliens.mkv"), Folder: ptr(int32(0))}))(t), want)
	equal(t, must(tc.File(ctx, tc.a, f.ID))(t), want)
	tc.clock.advance(time.Minute)
	equal(t, must(tc.ChangeFile(ctx, tc.a, f.ID, teleplay.FileChange{}))(t), want)
	equal(t, must(tc.ChangeFile(ctx, tc.a, f.ID, teleplay.FileChange{Name: &want.Name}))(t), want)
	equal(t, tc.eventsSince(t, tc.a, rev), []teleplay.Event{{Kind: "file", Action: "changed", ID: f.ID}})

	_, err := tc.ChangeFile(ctx, tc.a, f.ID, teleplay.FileChange{Name: ptr("\t ")})
	wantErr(t, err, teleplay.ErrInvalid, "")
	_, err = tc.ChangeFile(ctx, tc.a, f.ID, teleplay.FileChange{Name: ptr("other"), Folder: ptr(int32(77))})
	wantErr(t, err, teleplay.ErrNotFound, "")
	equal(t, must(tc.File(ctx, tc.a, f.ID))(t), want)

	rev = tc.rev(t, tc.a)
	ok(t, tc.TrashFile(ctx, tc.a, f.ID))
	_, err = tc.File(ctx, tc.a, f.ID)
	wantErr(t, err, teleplay.ErrNotFound, "")
	wantErr(t, tc.TrashFile(ctx, tc.a, f.ID), teleplay.ErrNotFound, "")
	equal(t, must(tc.ChannelDeletes(ctx, 10))(t), []int32(nil))
	ok(t, tc.PurgeFile(ctx, tc.a, f.ID))
	equal(t, must(tc.ChannelDeletes(ctx, 10))(t), []int32{f.Message})
	wantErr(t, tc.PurgeFile(ctx, tc.a, f.ID), teleplay.ErrNotFound, "")
	removed := teleplay.Event{Kind: "file", Action: "removed", ID: f.ID}
	equal(t, tc.eventsSince(t, tc.a, rev), []teleplay.Event{removed, removed})

	live := tc.file(t, tc.a, "live.mp4", 0)
	must(tc.SaveProgress(ctx, tc.a, live.ID, teleplay.ProgressUpdate{Position: 5}))(t)
	ok(t, tc.SetThumb(ctx, live.ID, teleplay.Thumb{Bytes: []byte("jpeg")}))
	ok(t, tc.PurgeFile(ctx, tc.a, live.ID))
	equal(t, must(tc.ChannelDeletes(ctx, 10))(t), []int32{f.Message, live.Message})
}

func testNames(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	f := tc.file(t, tc.a, "x", 0)
	for _, good := range []string{"AC/DC", "Amélie.mkv", "七人の侍", "..", strings.Repeat("n", 255), `a\b%_"'`} {
		equal(t, must(tc.ChangeFile(ctx, tc.a, f.ID, teleplay.FileChange{Name: &good}))(t).Name, good)
	}
	for _, bad := range []string{"", "   ", "a\nb", "a\x00b", "a\x7f", "\xff", strings.Repeat("n", 256)} {
		_, err := tc.ChangeFile(ctx, tc.a, f.ID, teleplay.FileChange{Name: &bad})
		wantErr(t, err, teleplay.ErrInvalid, "")
		_, err = tc.AddFolder(ctx, tc.a, bad, 0)
		wantErr(t, err, teleplay.ErrInvalid, "")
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
		got := tc.file(t, tc.a, sent, 0).Name
		if got != kept || len(got) > 255 || !utf8.ValidString(got) {
			t.Errorf("a file that was sent with the name %q is stored as %q, want %q", sent, got, kept)
		}
	}
	u := tc.upload(tc.a, "wild")
	u.File.MIME, u.File.Duration, u.File.Width, u.File.Height = "video/mp4\r\nX: y", math.NaN(), -1, 5
	u.File.Placeholder, u.File.Folder, u.File.Date = make([]byte, 1<<20), 77, time.Time{}
	got := must(tc.AddFile(ctx, u))(t)
	if got.MIME != "" || got.Duration != 0 || got.Width != 0 || got.Height != 0 || got.Placeholder != nil || got.Folder != 0 || got.Date != tc.clock.Now() {
		t.Errorf("AddFile has stored invalid details of a file: %+v", got)
	}
}

// BenchmarkFile compares how long DB.File takes with how long it takes if the database parses and
// plans the query at each call.
func BenchmarkFile(b *testing.B) {
	for name, open := range map[string]func() testDatabase{
		"sqlite":   func() testDatabase { return sqlite(b, false) },
		"postgres": func() testDatabase { return postgres(b, true) },
	} {
		b.Run(name, func(b *testing.B) {
			db, err := catalog.Open(b.Context(), catalog.Options{URL: open().url})
			if err != nil {
				b.Fatal(err)
			}
			defer db.Close()
			user, err := db.SaveUser(b.Context(), teleplay.Person{ID: 1})
			if err != nil {
				b.Fatal(err)
			}
			f, err := db.AddFile(b.Context(), teleplay.Upload{File: teleplay.File{User: user.ID, Message: 1, Name: "x", Kind: teleplay.Video}, Chat: 1, Source: 1})
			if err != nil {
				b.Fatal(err)
			}
			reads := []func() (teleplay.File, error){
				func() (teleplay.File, error) { return db.File(b.Context(), user.ID, f.ID) },
				func() (teleplay.File, error) { return catalog.ParseFile(b.Context(), db, user.ID, f.ID) },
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
