package catalog_test

import (
	"errors"
	"net/http"
	"path/filepath"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
	"github.com/teleplay/teleplay/internal/works/lookup"
	"github.com/teleplay/teleplay/internal/works/lookup/lookuptest"
)

var lookupsOn = lookup.Settings{Enabled: true, Key: lookuptest.Key, Language: "en", Country: "US"}

// lookUp gives all works their details from the fake.
func lookUp(t *testing.T, db *catalog.DB, fake *lookuptest.Fake) {
	t.Helper()
	for range 100 {
		ok(t, db.Works().Regroup(t.Context()))
		if !lookUpNext(t, db, fake) {
			return
		}
	}
	t.Fatal("the works are still due")
}

// lookUpNext does one task as a new leader does it, with nothing in memory.
func lookUpNext(t *testing.T, db *catalog.DB, fake *lookuptest.Fake) (worked bool) {
	t.Helper()
	service := lookup.New(lookup.Options{Catalog: db.Works().Lookups(), TMDB: "http://tmdb.test", TVmaze: "http://tvmaze.test", Transport: fake, Timeout: time.Hour})
	worked, _, err := details.New(details.Options{Catalog: db.Works().Details(), Lookup: service}).Step(t.Context())
	ok(t, err)
	return worked
}

func (tc *testCatalog) wantPlot(t *testing.T, file int32, want string) works.View {
	t.Helper()
	w := tc.workOfFile(t, tc.a, file)
	if w.Plot != want || (w.Poster != "") != (want != "") {
		t.Fatalf("%s has the plot %q and the poster %q, want %q", w.Title, w.Plot, w.Poster, want)
	}
	return w
}

func testLookupConsent(t *testing.T, tc *testCatalog) {
	ctx, lookups := t.Context(), tc.Works().Lookups()
	ids := tc.addPaths(t, tc.a, "Films/Old/Tide (2001).mkv", "Other/Box/Fog (2018).mkv", "Oak.2005.1080p.BluRay.mkv", "Elm (2006).mkv", "Films/VID_20150704_120000.mp4")
	tide, fog, oak, elm := ids["Films/Old/Tide (2001).mkv"], ids["Other/Box/Fog (2018).mkv"], ids["Oak.2005.1080p.BluRay.mkv"], ids["Elm (2006).mkv"]
	tc.addPaths(t, tc.b, "Films/Tide.2001.BluRay.mkv")
	fake := &lookuptest.Fake{TMDB: []lookuptest.Entry{
		{ID: 1, Title: "Tide", Year: 2001, Ratings: map[string]string{"US": "PG-13"}}, {ID: 2, Title: "Fog", Year: 2018}, {ID: 3, Title: "Oak", Year: 2005}, {ID: 4, Title: "Elm", Year: 2006},
	}}
	wantSent := func(want string) {
		t.Helper()
		lookUp(t, tc.DB, fake)
		var sent string
		for _, r := range fake.Requests() {
			if title := r.URL.Query().Get("query"); want == "" {
				t.Fatalf("%s was requested", r.URL)
			} else {
				sent += title
			}
		}
		if sent != want {
			t.Fatalf("the titles %q were sent, want %q", sent, want)
		}
	}
	ok(t, lookups.SetConsent(ctx, tc.a, lookup.Consent{Folders: []int32{ids["Films"]}}))
	wantSent("")
	ok(t, lookups.SetSettings(ctx, lookupsOn))
	wantSent("Tide")
	if w := tc.wantPlot(t, tide, "About Tide."); w.MinAge == nil || *w.MinAge != 13 || w.Source.Provider != "tmdb" {
		t.Errorf("got %+v, want the age 13 from TMDB", w)
	}

	must(tc.ChangeFolder(ctx, tc.a, ids["Other/Box"], teleplay.FolderChange{Parent: new(ids["Films/Old"])}))(t)
	wantSent("Fog")
	must(tc.ChangeFile(ctx, tc.a, elm, teleplay.FileChange{Folder: new(ids["Films"])}))(t)
	wantSent("Elm")
	must(tc.ChangeFile(ctx, tc.a, elm, teleplay.FileChange{Folder: new(int32(0))}))(t)
	wantSent("")
	tc.wantPlot(t, elm, "")

	ok(t, lookups.SetConsent(ctx, tc.a, lookup.Consent{Releases: true}))
	wantSent("Oak")
	tc.wantPlot(t, fog, "")
	tc.wantPlot(t, oak, "About Oak.")
	ok(t, lookups.SetConsent(ctx, tc.a, lookup.Consent{Folders: []int32{ids["Films"]}, Releases: true})) // this queues two works
	ok(t, lookups.SetSettings(ctx, lookup.Settings{Key: lookuptest.Key, Language: "en", Country: "US"}))
	wantSent("")
	tc.wantPlot(t, oak, "")
	lookUp(t, tc.restoredCopy(t), fake)
	wantSent("")
}

func (tc *testCatalog) restoredCopy(t *testing.T) *catalog.DB {
	t.Helper()
	path := filepath.Join(t.TempDir(), "copy")
	ok(t, tc.WriteCopy(t.Context(), path, teleplay.CopyInfo{}))
	restored, _ := tc.restoreCopy(t, path)
	return restored
}

func testLookupAfterLength(t *testing.T, tc *testCatalog) {
	fake := &lookuptest.Fake{TMDB: []lookuptest.Entry{{ID: 1, Title: "Tide", Year: 2001, Minutes: 90}, {ID: 2, Title: "TIDE", Year: 2001, Minutes: 120}}}
	ok(t, tc.Works().Lookups().SetSettings(t.Context(), lookupsOn))
	ok(t, tc.Works().Lookups().SetConsent(t.Context(), tc.a, lookup.Consent{Releases: true}))
	u := tc.upload(tc.a, "Tide.2001.BluRay.mkv")
	u.File.Kind, u.File.Duration = teleplay.Video, 0
	f := must(tc.AddFile(t.Context(), u))(t)
	lookUp(t, tc.DB, fake)
	tc.wantPlot(t, f.ID, "")
	ok(t, tc.AddDetected(t.Context(), f, teleplay.Detected{Duration: 7200}))
	lookUp(t, tc.DB, fake)
	tc.wantPlot(t, f.ID, "About TIDE.")
}

func testLookupJoinsWorks(t *testing.T, tc *testCatalog) {
	fake := &lookuptest.Fake{TMDB: []lookuptest.Entry{
		{ID: 1, Title: "Paper House", Original: "Casa de Papel", Year: 2017, Seasons: []int{1, 2}},
		{ID: 2, Title: "Tide: Part 1", Year: 2010}, {ID: 3, Title: "Tide: Part 2", Year: 2011},
	}}
	ids := tc.addPaths(t, tc.a, "A/Paper House S01E01.mkv", "A/Casa de Papel S02E01.mkv",
		"A/Tide Part 1 (2010) 720p.mkv", "A/Tide Part 1 (2010) 2160p.mkv", "A/Tide Part 2 (2011).mkv")
	ok(t, tc.Works().Lookups().SetSettings(t.Context(), lookupsOn))
	ok(t, tc.Works().Lookups().SetConsent(t.Context(), tc.a, lookup.Consent{Folders: []int32{ids["A"]}}))
	lookUp(t, tc.DB, fake)
	if w := tc.wantPlot(t, ids["A/Casa de Papel S02E01.mkv"], "About Paper House."); w.Seasons != 2 || w.Files[1].Plot != "It goes on." {
		t.Errorf("got %+v, want both seasons with their texts", w)
	}
	if w := tc.wantPlot(t, ids["A/Tide Part 1 (2010) 720p.mkv"], "About Tide: Part 1."); len(w.Files) != 2 {
		t.Errorf("the first part has %d files, want 2", len(w.Files))
	}
	tc.wantPlot(t, ids["A/Tide Part 2 (2011).mkv"], "About Tide: Part 2.")
}

func testChosenMatch(t *testing.T, tc *testCatalog) {
	ctx, lookups := t.Context(), tc.Works().Lookups()
	fake := &lookuptest.Fake{TMDB: []lookuptest.Entry{{ID: 1, Title: "Tide", Year: 2001}, {ID: 2, Title: "Ebb", Year: 1950, Ratings: map[string]string{"US": "R"}}, {ID: 3, Title: "Fog", Year: 2018}}}
	ids := tc.addPaths(t, tc.a, "Films/Tide (2001).mkv", "Films/Fog (2018).mkv")
	tide, fog := ids["Films/Tide (2001).mkv"], ids["Films/Fog (2018).mkv"]
	work := tc.workOfFile(t, tc.a, tide).ID
	for _, want := range []error{teleplay.ErrNotFound, teleplay.ErrOwnerOnly} {
		for _, err := range []error{lookups.SetMatch(ctx, tc.b, work, lookup.NoMatch), lookups.SetConsent(ctx, tc.b, lookup.Consent{Folders: []int32{ids["Films"]}})} {
			if !errors.Is(err, want) {
				t.Errorf("another person gets %v, want %v", err, want)
			}
		}
		tc.share(t, tc.a, ids["Films"], teleplay.Share{Member: tc.b})
	}
	ok(t, lookups.SetSettings(ctx, lookupsOn))
	ok(t, lookups.SetConsent(ctx, tc.a, lookup.Consent{Folders: []int32{ids["Films"]}}))
	lookUp(t, tc.DB, fake)
	ok(t, lookups.SetMatch(ctx, tc.a, work, "tmdb:2"))
	ok(t, lookups.SetMatch(ctx, tc.a, tc.workOfFile(t, tc.a, fog).ID, lookup.NoMatch))
	must(tc.ChangeFile(ctx, tc.a, tide, teleplay.FileChange{Name: new("Flood (2002).mkv")}))(t)
	lookUp(t, tc.DB, fake)
	tc.wantPlot(t, tide, "About Ebb.")
	tc.wantPlot(t, fog, "")

	restored := tc.restoredCopy(t)
	fake.Intercept = func(w http.ResponseWriter, _ *http.Request) bool { w.WriteHeader(503); return true }
	for range 2 { // before and after the files are grouped again
		for range 2 {
			lookUpNext(t, restored, fake)
		}
		if w := must(restored.WorkLists().View(ctx, tc.a, work))(t); w.MinAge == nil || *w.MinAge != 17 {
			t.Errorf("after a restore, while TMDB fails, the work is %+v, want the age 17", w)
		}
	}
	fake.Intercept = nil
	restored = tc.restoredCopy(t)
	lookUp(t, restored, fake)
	if w := must(restored.WorkLists().View(ctx, tc.a, work))(t); w.Plot != "About Ebb." || w.Source.DecidedBy != details.ByPerson {
		t.Errorf("after a restore the work is %+v, want the chosen match", w)
	}
	if w := must(restored.Works().Lookups().Work(ctx, tc.a, tc.workOfFile(t, tc.a, fog).ID))(t); w.Match != lookup.NoMatch || !w.InChosenFolder {
		t.Errorf("after a restore the other work is %+v, want no match in a chosen folder", w)
	}
}
