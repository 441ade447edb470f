package tasks_test

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// datedFile has the year inside a file, and the year that it must get. The year 1 is no date.
type datedFile struct {
	name      string
	own, want int
}

// addDated adds a file, and stores its date as the ingest jobs do. photo is the name inside a sidecar of Takeout.
func addDated(t *testing.T, tc *catalogtest.Catalog, folder int32, d datedFile, photo string) teleplay.File {
	taken := time.Date(d.own, 1, 1, 0, 0, 0, 0, time.UTC)
	kind, text := teleplay.Document, ""
	switch path.Ext(d.name) {
	case ".json":
		text = fmt.Sprintf(`{"title":%q,"photoTakenTime":{"timestamp":"%d"}}`, photo, taken.Unix())
	case ".xmp":
		text = fmt.Sprintf(`<a exif:DateTimeOriginal="%d"/>`, d.own)
	case ".MP4":
		kind = teleplay.Video
	default:
		return tc.AddTagged(t, d.name, teleplay.Image, folder, &teleplay.FileTags{Taken: taken})
	}
	f := tc.AddTagged(t, d.name, kind, folder, nil)
	f.Size = int64(len(text))
	job := ingest.Dates{State: tc.Dates.State, Store: tc.Dates.Set, Skim: func(context.Context, teleplay.File, int) *seekable.File {
		return seekable.New(f, strings.NewReader(text).ReadAt)
	}}
	check.Must(job.Job().Run(t.Context(), f))(t)
	return f
}

func TestNamesOfDateSources(t *testing.T) { catalogtest.Run(t, testNamesOfDateSources) }

func testNamesOfDateSources(t *testing.T, tc *catalogtest.Catalog) {
	long := strings.Repeat("holiday", 9)
	for i, files := range [][]datedFile{
		{{"Live_0503.JPG", 2019, 2019}, {"Live_0503.MP4", 1, 2019}, {"Live_503.MP4", 1, 1}},
		{{"image.jpg", 1, 2018}, {"image.jpg.json", 2018, 2018}, {"image-edited.jpg", 1, 2018}, {"image.png", 1, 1}, {"image.MP4", 1, 2018}},
		{{"image.jpg", 2001, 2001}, {"image.jpg.json", 2018, 2018}, {"image(1).jpg", 1, 2017}, {"image.jpg.supplemental-metadata(1).json", 2017, 2017}},
		{{"a.b.MP4", 1, 2016}, {"a.b.MP4.supplemental-metadata.json", 2016, 2016}},
		{{long[:35] + ".jpg", 1, 2015}, {long[:35] + ".jpg.supple.json", 2015, 2015}},
		{{long[:47] + ".jpg", 1, 2014}, {long[:46] + ".json", 2014, 2014}},
		{{"scan12.jpg", 1, 1975}, {"scan12.jpg.xmp", 1975, 1975}, {"scan1.jpg", 1, 1}},
		{{"Scan12.JPG", 2024, 1975}, {"scan12.xmp", 1975, 1975}},
	} {
		photo := files[0].name
		for order := range 2 {
			folder, ids := tc.NewFolder(t, tc.A, fmt.Sprint(i, " ", order), 0), map[datedFile]int32{}
			for _, d := range files {
				ids[d] = addDated(t, tc, folder, d, photo).ID
			}
			for d, id := range ids {
				if got := check.Must(tc.File(t.Context(), tc.A, id))(t).Taken.UTC().Year(); got != d.want {
					t.Errorf("%s of %v has the year %d", d.name, files, got)
				}
			}
			slices.Reverse(files)
		}
	}
}

func TestDateOutlastsItsSource(t *testing.T) { catalogtest.Run(t, testDateOutlastsItsSource) }

func testDateOutlastsItsSource(t *testing.T, tc *catalogtest.Catalog) {
	photo := addDated(t, tc, 0, datedFile{name: "image.jpg", own: 1}, "")
	check.OK(t, tc.PurgeFile(t.Context(), tc.A, addDated(t, tc, 0, datedFile{name: "image.jpg.json", own: 2018}, "").ID))
	tc.RestoreItself(t)
	check.OK(t, tc.SetTags(t.Context(), photo.ID, teleplay.FileTags{}))
	check.Equal(t, check.Must(tc.File(t.Context(), tc.A, photo.ID))(t).Taken.UTC().Year(), 2018)
}

func TestVideosGetTheTimeZoneOfPhotos(t *testing.T) {
	catalogtest.Run(t, testVideosGetTheTimeZoneOfPhotos)
}

func testVideosGetTheTimeZoneOfPhotos(t *testing.T, tc *catalogtest.Catalog) {
	video := func(name string) int32 { return addDated(t, tc, 0, datedFile{name: name}, "").ID }
	before, far, corrected := video("PXL_20231231_044900123.MP4"), video("PXL_20231230_010000000.MP4"), video("PXL_20231231_040000000.MP4")
	addDated(t, tc, 0, datedFile{name: "PXL_20231231_040000000.xmp", own: 1975}, "")
	for name, local := range map[string]string{"PXL_20231231_045000456.jpg": "2023-12-30 20:50:01", "PXL_20231231_230000000.MP.jpg": "2024-01-01 04:30:00"} {
		tc.AddTagged(t, name, teleplay.Image, 0, &teleplay.FileTags{Taken: check.Must(time.Parse(time.DateTime, local))(t)})
	}
	after := video("PXL_20240101_010000000.MP4")
	for id, want := range map[int32]string{
		before: "2023-12-30 20:49:00", after: "2024-01-01 06:30:00", far: "2023-12-30 01:00:00", corrected: "1975-01-01 00:00:00",
	} {
		check.Equal(t, check.Must(tc.File(t.Context(), tc.A, id))(t).Taken.UTC().Format(time.DateTime), want)
	}
}
