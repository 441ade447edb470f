package uploads_test

import (
	"path"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/ingest/sources"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestOnlyNewVersionsReplace(t *testing.T) { catalogtest.Run(t, testOnlyNewVersionsReplace) }

func testOnlyNewVersionsReplace(t *testing.T, tc *catalogtest.Catalog) {
	for _, c := range []struct {
		source string
		doubt  sources.Doubt
		name   string // of the new file; "" = the old name
	}{
		{"Films/Heat (1995)/Heat (1995).mkv", "", ""},
		{"Films/Heat (1995)/Heat (1995).en.srt", "", ""},
		{"Films/Heat (1995)/movie.nfo", "", ""},
		{"Films/Heat (1995)/poster.jpg", "", ""},
		{"Films/Heat (1995)/Heat (1995).jpg", "", ""},
		{"Films/Heat (1995)/Premiere.jpg", sources.Unidentified, "Premiere (2).jpg"},
		{"Films/Heat (1995)/title_t00.mkv", sources.Unidentified, ""},
		{"TV/Harbor/Season 1/Harbor S01E01.mkv", "", ""},
		{"DCIM/IMG_0001.JPG", sources.Unidentified, "IMG_0001 (2).JPG"},
		{"DCIM/cover.jpg", sources.Unidentified, "cover (2).jpg"},
		{"DCIM/DJI_0001.MP4", sources.Unidentified, "DJI_0001 (2).MP4"},
		{"DCIM/DJI_0001.SRT", sources.Unidentified, "DJI_0001 (2).SRT"},
		{"Rips/title_t00.mkv", sources.Unidentified, "title_t00 (2).mkv"},
		{"Music/01 Track.mp3", sources.Unidentified, "01 Track (2).mp3"},
		{"Taxes.pdf", sources.Unidentified, "Taxes (2).pdf"},
	} {
		old := sendWithoutDoubt(t, tc, originalOf(c.source, 1))
		check.OK(t, tc.Regroup(t.Context()))
		next, doubt := sendOriginal(t, tc, tc.A, originalOf(c.source, 2))
		if c.name == "" {
			c.name = path.Base(c.source)
		}
		_, err := tc.File(t.Context(), tc.A, old.ID)
		if doubt != c.doubt || next.Name != c.name || (err == nil) != (c.doubt != "") {
			t.Errorf("%s has become %q with the doubt %q, and the old file gives the error %v", c.source, next.Name, doubt, err)
		}
		wantState(t, tc, tc.A, 0, originalOf(c.source, 2).File, hashedPresent(next))
	}
}

func TestSortedFilesAndOtherDisksStay(t *testing.T) {
	catalogtest.Run(t, testSortedFilesAndOtherDisksStay)
}

func testSortedFilesAndOtherDisksStay(t *testing.T, tc *catalogtest.Catalog) {
	seen := tc.NewFolder(t, tc.A, "Seen", 0)
	for source, change := range map[string]teleplay.FileChange{"In/A (2001).mkv": {Folder: &seen}, "In/B (2001).mkv": {Name: new("C (2001).mkv")}} {
		old := sendWithoutDoubt(t, tc, originalOf(source, 1))
		check.Must(tc.ChangeFile(t.Context(), tc.A, old.ID, change))(t)
		_, doubt := sendOriginal(t, tc, tc.A, originalOf(source, 2))
		check.Equal(t, doubt, sources.Sorted)
		sendWithoutDoubt(t, tc, originalOf(source, 3)) // it replaces only the second file
	}
	wantPaths(t, tc, tc.A, "Seen/A (2001).mkv", "In/A (2001).mkv", "In/B (2001).mkv", "In/C (2001).mkv")

	first, second := sendWithoutDoubt(t, tc, originalOf("D (2001).mkv", 4)), originalOf("D (2001).mkv", 5)
	second.Path = "/disk2/D (2001).mkv"
	wantState(t, tc, tc.A, 0, second.File, doubted(changed(first), sources.OtherPath))
	kept, _ := sendOriginal(t, tc, tc.A, second)
	wantState(t, tc, tc.A, 0, originalOf("D (2001).mkv", 6).File, changed(first))
	wantState(t, tc, tc.A, 0, second.with(originalOf("", 6).content, 6).File, changed(kept))
	decide(t, tc, second, true) // as the browser does after the upload
	wantTrash(t, tc, "A (2001).mkv*", "B (2001).mkv*", "D (2001).mkv*")

	check.OK(t, tc.MarkMissing(t.Context(), []int32{kept.Message}, nil))
	wantState(t, tc, tc.A, 0, second.with(originalOf("", 6).content, 6).File, doubted(changed(kept), sources.LastCopy))
}

func TestSidecarsGetTheNumberOfTheirPhoto(t *testing.T) {
	catalogtest.Run(t, testSidecarsGetTheNumberOfTheirPhoto)
}

func testSidecarsGetTheNumberOfTheirPhoto(t *testing.T, tc *catalogtest.Catalog) {
	for year, names := range [][]string{
		{"IMG_1.JPG", "IMG_1.xmp"},
		{"IMG_1.JPG.json", "IMG_1.JPG"},
		{"IMG_1.JPG", "IMG_1.xmp", "IMG_1.JPG.json"},
		{"IMG_1.xmp", "IMG_1.JPG"},
	} {
		for _, name := range names {
			sendOriginal(t, tc, tc.A, originalOf(name, byte(1+year)))
		}
	}
	wantPaths(t, tc, tc.A, "IMG_1.JPG", "IMG_1.xmp", "IMG_1 (2).JPG", "IMG_1 (2).JPG.json",
		"IMG_1 (3).JPG", "IMG_1 (3).xmp", "IMG_1 (3).JPG.json", "IMG_1 (4).JPG", "IMG_1 (4).xmp")
}
