package catalogtest

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works"
)

// The files of a family. Those below Friend belong to user B, the others to user A. Each name that the child must
// not read matches ForAdults.
var (
	SeenByChild = []string{
		"Films/Bambi/Bambi (1942).mkv", "Films/Bambi/Bambi (1942).en.srt", "Dumbo (1941).mkv", "Home/Kids/Kite S01E01.mkv",
		"Home/Kids/Kite S01E02.mkv", "Friend/Open/Pippi (1969).mkv", "Home/Kids/Sub/Tide (2001).mkv", "Home/Kids/trip.jpg",
		"Friend/Open/Den/Toons/Zebra (2010).mkv",
	}
	HiddenFromChild = []string{
		"Home/Kids/Night (1979).mkv", "Home/Kids/Night (1979).en.srt", "Home/Kids/Night (1979)-poster.jpg",
		"Home/Kids/Night Shift/Night Shift S01E01.mkv", "Home/Kids/Night Shift/Night Shift S01E02.mkv", "Home/Kids/Night Songs/night.mp3",
		"Home/Kite S01E03 Nightfall.mkv", "Films/Night Train (1990).mkv", "Films/Night Owl (1991).mkv", "Night Watch (2004).mkv", "night.jpg",
		"Friend/Open/Night Moves (1975).mkv", "Friend/Open/Den/Toons/Night Bus (2007).mkv", "Friend/Night Light (2000).mkv",
	}
	ratings = map[string]int{
		"Bambi": 0, "Dumbo": 6, "Pippi": 6, "Night": 18, "Night Shift": 7, "Night Songs": 16, "Night Train": 12, "Night Bus": 16,
		"Night Light": 0,
	}

	ForAdults = regexp.MustCompile(`(?i)night|"(home|friend|den)"`)
)

// Family has these files, and a child of user A with the age limit 6 and the folders Kids, Toons and Empty.
type Family struct {
	*Catalog
	IDs     map[string]int32 // of files and folders, by their paths
	WorkIDs map[string]int32 // by their titles
	Child   int32
}

func NewFamily(t *testing.T, tc *Catalog) Family {
	ctx, paths := t.Context(), map[bool][]string{}
	for _, p := range slices.Concat(SeenByChild, HiddenFromChild) {
		paths[strings.HasPrefix(p, "Friend/")] = append(paths[strings.HasPrefix(p, "Friend/")], p)
	}
	f := Family{Catalog: tc, IDs: tc.AddPaths(t, tc.A, paths[false]...), WorkIDs: map[string]int32{}}
	maps.Copy(f.IDs, tc.AddPaths(t, tc.B, paths[true]...))
	f.IDs["Empty"], f.IDs["Home/Kids/Night Plans"] = tc.NewFolder(t, tc.A, "Empty", 0), tc.NewFolder(t, tc.A, "Night Plans", f.IDs["Home/Kids"])
	song := teleplay.Tags{Title: "Song", Artist: "Owls", Album: "Night Songs"}
	check.OK(t, tc.SetTags(ctx, f.IDs["Home/Kids/Night Songs/night.mp3"], teleplay.FileTags{Song: song}))
	for _, user := range []int32{tc.A, tc.B} {
		for _, w := range check.Must(tc.WorkLists.List(ctx, user, works.Query{}))(t).Works {
			f.WorkIDs[w.Title] = w.ID
		}
	}
	for title, age := range ratings {
		f.Rate(t, title, &age)
	}
	tc.Share(t, tc.B, f.IDs["Friend/Open"], teleplay.Share{})
	f.Child = tc.NewProfile(t, tc.A, new(6), f.IDs["Home/Kids"], f.IDs["Home/Kids/Sub"], f.IDs["Friend/Open/Den/Toons"], f.IDs["Empty"])
	return f
}

func (f Family) Rate(t *testing.T, title string, age *int) {
	t.Helper()
	if f.WorkDetails.SetAge(t.Context(), f.A, f.WorkIDs[title], age) != nil {
		check.OK(t, f.WorkDetails.SetAge(t.Context(), f.B, f.WorkIDs[title], age))
	}
}

func BaseNames(paths []string) (names []string) {
	for _, p := range paths {
		names = append(names, path.Base(p))
	}
	return names
}
