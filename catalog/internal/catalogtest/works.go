package catalogtest

import (
	"bytes"
	"context"
	"fmt"
	"image"
	"image/png"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
	"github.com/teleplay/teleplay/internal/works/lookup"
	"github.com/teleplay/teleplay/internal/works/lookup/lookuptest"
)

var LookupsOn = lookup.Settings{Enabled: true, Key: lookuptest.Key, Language: "en", Country: "US"}

// LookUp gives all works their details from the fake.
func LookUp(t *testing.T, db *catalog.DB, fake *lookuptest.Fake) {
	t.Helper()
	for range 100 {
		check.OK(t, db.Regroup(t.Context()))
		if !LookUpNext(t, db, fake) {
			return
		}
	}
	t.Fatal("the works are still due")
}

// LookUpNext does one task as a new leader does it, with nothing in memory.
func LookUpNext(t *testing.T, db *catalog.DB, fake *lookuptest.Fake) (worked bool) {
	t.Helper()
	service := lookup.New(lookup.Options{
		Catalog: db.Lookups, TMDB: "http://tmdb.test", TVmaze: "http://tvmaze.test", Transport: fake, Timeout: time.Hour,
	})
	worked, _, err := details.New(details.Options{Catalog: db.WorkDetails, Lookup: service}).Step(t.Context())
	check.OK(t, err)
	return worked
}

// NextName returns the name of the file that Next proposes to play after the file id, or "" if
// there is none.
func (tc *Catalog) NextName(t *testing.T, id int32) string {
	t.Helper()
	if f := check.Must(tc.Next(t.Context(), tc.A, id))(t); f != nil {
		return f.Name
	}
	return ""
}

func (tc *Catalog) Correct(t *testing.T, c works.Correction, files ...teleplay.File) int32 {
	t.Helper()
	for _, f := range files {
		c.Files = append(c.Files, f.ID)
	}
	return check.Must(tc.DB.Correct(t.Context(), tc.A, c))(t)
}

// EpisodeNumber returns 100 × the season plus the episode of a file.
func (tc *Catalog) EpisodeNumber(t *testing.T, f teleplay.File) int32 {
	t.Helper()
	tc.CatchUp(t.Context())
	return tc.StoredNumber(t, `SELECT 100 * season + episode_number FROM files WHERE id = $1`, f.ID)
}

// Describe groups the library, and runs the worker until no work is due. Files that are not in texts are pictures.
func (tc *Catalog) Describe(t *testing.T, texts map[string]string) {
	t.Helper()
	w := details.New(details.Options{Catalog: tc.WorkDetails, ReadFile: func(_ context.Context, f teleplay.File) ([]byte, error) {
		if filepath.Ext(f.Name) == ".nfo" {
			return []byte(texts[f.Name]), nil
		}
		var b bytes.Buffer
		err := png.Encode(&b, image.NewGray(image.Rect(0, 0, len(f.Name), 3)))
		return b.Bytes(), err
	}})
	for range 50 {
		check.OK(t, tc.Regroup(t.Context()))
		worked, _, err := w.Step(t.Context())
		check.OK(t, err)
		if !worked {
			return
		}
	}
	t.Fatal("works stay due")
}

func (tc *Catalog) ViewOfWork(t *testing.T, f teleplay.File) works.View {
	t.Helper()
	check.OK(t, tc.Regroup(t.Context()))
	return check.Must(tc.WorkLists.View(t.Context(), f.User, check.Must(tc.File(t.Context(), f.User, f.ID))(t).Work.ID))(t)
}

// ListedWorks returns the titles on all pages of a list of works.
func (tc *Catalog) ListedWorks(t *testing.T, user int32, q works.Query) (titles []string) {
	t.Helper()
	for {
		page := check.Must(tc.WorkLists.List(t.Context(), user, q))(t)
		for _, w := range page.Works {
			titles = append(titles, w.Title)
		}
		if q.Cursor = page.NextCursor; q.Cursor == "" {
			return titles
		}
	}
}

// WorkOfFile returns the work of a file as the user sees it.
func (tc *Catalog) WorkOfFile(t *testing.T, user, file int32) works.View {
	t.Helper()
	f := check.Must(tc.File(t.Context(), user, file))(t)
	if f.Work == nil {
		t.Fatalf("%s belongs to no work", f.Name)
	}
	return check.Must(tc.WorkLists.View(t.Context(), user, f.Work.ID))(t)
}

// WatchUntil saves a position in a file of two hours, in seconds.
func (tc *Catalog) WatchUntil(t *testing.T, user, file int32, position float64) {
	t.Helper()
	tc.Clock.Advance(time.Second)
	check.Must(tc.SaveProgress(t.Context(), user, file, teleplay.ProgressUpdate{Position: position}))(t)
}

// StoredWorks describes the user's works that have files outside the trash, with the roles of these files.
func (tc *Catalog) StoredWorks(t *testing.T, user int32) map[string]string {
	t.Helper()
	tc.CatchUp(t.Context())
	rows := check.Must(tc.Reader.Query(`SELECT w.id, w.kind, w.title, w.year, f.role FROM works w JOIN files f ON f.work_id = w.id
		WHERE w.user_id = $1 AND f.deleted_at IS NULL ORDER BY f.role`, user))(t)
	defer rows.Close()
	all, ids := map[string]string{}, map[string]int{}
	for rows.Next() {
		var id, year int
		var kind, title, role string
		check.OK(t, rows.Scan(&id, &kind, &title, &year, &role))
		name := fmt.Sprint(kind, " ", title, " ", year)
		if ids[name] != 0 && ids[name] != id {
			t.Errorf("two works are called %s", name)
		}
		all[name], ids[name] = strings.TrimSpace(all[name]+" "+role), id
	}
	check.OK(t, rows.Err())
	return all
}

// WorkID returns the id of a file's work, or 0.
func (tc *Catalog) WorkID(t *testing.T, f teleplay.File) int32 {
	t.Helper()
	tc.CatchUp(t.Context())
	return tc.StoredNumber(t, `SELECT coalesce(work_id, 0) FROM files WHERE id = $1`, f.ID)
}
