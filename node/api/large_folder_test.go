package api_test

import (
	"bytes"
	"database/sql"
	"fmt"
	"math"
	"runtime"
	"runtime/debug"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/sqlitetest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

type folderPage struct {
	FileCount int `json:"file_count"`
	Files     []struct{ ID int32 }
	Next      *string `json:"next_cursor"`
	NextURL   *string `json:"next_url"`
}

// A response lists only a part of a huge folder: 5,000 files for the folder's owner, and 100 for
// the visitor of a public link. Further pages contain the rest. One response with all 11,000 files
// would need too much memory.
func TestLargeFolder(t *testing.T) {
	needs.NoRaceDetector(t)
	const files = 11_000
	url, err := sqlitetest.Create(t.TempDir())
	check.OK(t, err)
	db, err := catalog.Open(t.Context(), catalog.Options{URL: url})
	check.OK(t, err)
	ada, err := db.SaveUser(t.Context(), teleplay.Person{ID: 700000001})
	check.OK(t, err)
	folder, err := db.AddFolder(t.Context(), ada.ID, "Large", 0)
	check.OK(t, err)
	check.OK(t, db.Close())
	raw, err := sql.Open("sqlite", "file:"+strings.TrimPrefix(url, "sqlite:///"))
	check.OK(t, err)
	_, err = raw.Exec(
		`INSERT INTO files (id, user_id, folder_id, channel_message_id, file_name, name_key, name_sort, file_size, mime_type, file_type, duration, width, height, created_at, updated_at)
		WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < $3)
		SELECT 2000000 + i, $1, $2, 100000 + i, 'Episode ' || (10000 + i) || '.mkv', '', '', 1000, 'video/x-matroska', 'video', 100, 1920, 1080, i, i FROM n`,
		ada.ID, folder.ID, files)
	check.OK(t, err)
	_, err = raw.Exec(`UPDATE stored_keys SET version = 0`) // the catalog then computes the keys of the new names when it is opened
	check.OK(t, err)
	check.OK(t, raw.Close())
	srv := newTestServerWithDB(t, url, func(o *apitest.Options) { o.Limits.Off = true })
	token := srv.Login(srv.Ada).AccessToken
	_, public := srv.AddLink(token, map[string]any{"folder_id": folder.ID})
	owned := fmt.Sprintf("/api/folders/%d", folder.ID)

	defer debug.SetGCPercent(debug.SetGCPercent(-1)) // a garbage collection discards the JSON encoder's buffer, and the next request then allocates it again
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))  // each CPU keeps its own buffers, so a request on another CPU would allocate them again
	for _, c := range []struct {
		path  string
		files int
		bytes uint64
	}{{owned, 5000, 25 << 20}, {public, 100, 1 << 20}} {
		// fewest bytes that the process allocated during one of three equal requests, because other goroutines may allocate memory at the same time
		least := uint64(math.MaxUint64)
		for range 3 {
			body := bytes.NewBuffer(make([]byte, 0, 8<<20))
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			a := srv.Raw(apitest.Call{Method: "GET", Path: c.path, Token: token})
			_, err := body.ReadFrom(a.Body)
			check.OK(t, err)
			_ = a.Body.Close()
			runtime.ReadMemStats(&after)
			least = min(least, after.TotalAlloc-before.TotalAlloc)
			a.Bytes = body.Bytes()
			if p := apitest.Decode[folderPage](t, a); len(p.Files) != c.files {
				t.Fatalf("%s: got %d files, want %d", c.path, len(p.Files), c.files)
			}
		}
		t.Logf("the response to %s allocates %d bytes", c.path, least)
		if least > c.bytes {
			t.Errorf("the response to %s allocates %d bytes of memory, want at most %d", c.path, least, c.bytes)
		}
	}

	for name, next := range map[string]func(folderPage) string{
		owned: func(p folderPage) string {
			if p.FileCount != files {
				t.Fatalf("file_count of the huge folder is %d, want 11000", p.FileCount)
			}
			if p.Next == nil {
				return ""
			}
			return owned + "?cursor=" + *p.Next
		},
		public: func(p folderPage) string {
			if p.NextURL == nil {
				return ""
			}
			return *p.NextURL
		},
	} {
		want := int32(2_000_001)
		for path := name; path != ""; {
			a := srv.WantStatus(200, apitest.Call{Method: "GET", Path: path, Token: token})
			p := apitest.Decode[folderPage](t, a)
			for _, f := range p.Files {
				if f.ID != want {
					t.Fatalf("%s: the next file in the list has the ID %d, want %d", path, f.ID, want)
				}
				want++
			}
			path = next(p)
		}
		if want != 2_000_001+files {
			t.Errorf("%s: the pages with the files of the folder end before file %d", name, want)
		}
	}
}
