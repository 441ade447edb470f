package keeps_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestAClipReplacesNoKeptVersion(t *testing.T) {
	for _, kind := range []string{"film", "series", "list"} {
		t.Run(kind, func(t *testing.T) {
			catalogtest.RunOnSQLite(t, func(t *testing.T, tc *catalogtest.Catalog) {
				title := map[string]string{"film": "Harbour (2011) ", "series": "Dark S01E01 ", "list": "Harbour (2011) "}[kind]
				add := func(version string, length float64, size int64) teleplay.File {
					u := tc.NextUpload(tc.A, title+version)
					u.File.Duration, u.File.Size = length, size
					return check.Must(tc.AddFile(t.Context(), u))(t)
				}
				film := add("720p.mp4", 5400, 900<<20)
				s, target := surround(t, tc, film), filmOf(film)
				switch kind {
				case "series":
					target = oneVersionOf(t, tc, film)
				case "list":
					target = athome.Target{Watcher: tc.A, List: tc.ListOfWorks(t, tc.A, film)}
				}
				tc.Keep(t, tc.A, target)
				for _, clip := range []teleplay.File{
					add("1080p.mp4", 40, 30<<20), add("1080p.mkv", 5400, 256<<10), add("2160p.mp4", 0, 40<<10),
					add("2160p.mkv", 90_000, 40<<10), add("2160p.HDR.mkv", 300, 1500<<20), add("2160p.Remux.mkv", 60, 50<<30),
				} {
					s.copies[clip.Message] = whereabouts.Kept
					tc.WatchUntil(t, tc.A, clip.ID, 35)
					wantKeptAfterSweep(t, tc, film.Name)
					delete(s.copies, clip.Message)
				}
				add("2160p.DV.mkv", 0, 1500<<20)
				wantKeptAfterSweep(t, tc, film.Name)
				better := add("1080p.x265.mkv", 0, 1600<<20)
				s.copies[better.Message] = whereabouts.Kept
				catalogtest.Exec(t, tc.OpenRaw(t), `UPDATE files SET unopened = true WHERE id = $1`, better.ID)
				wantKeptAfterSweep(t, tc, film.Name, better.Name)
				check.OK(t, tc.AddDetected(t.Context(), better, teleplay.Detected{Duration: 5390}))
				wantKeptAfterSweep(t, tc, better.Name)
			})
		})
	}
}
