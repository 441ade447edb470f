package jellyfin_test

import (
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestTitlesAreSortedWithoutTheirArticles(t *testing.T) {
	srv := apitest.New(t, withJellyfin)
	add := func(folder string, kind teleplay.FileKind, names ...string) (files []teleplay.File) {
		in := check.Must(srv.DB.AddFolder(t.Context(), srv.Ada.ID, folder, 0))(t)
		for _, name := range names {
			files = append(files, srv.Add(srv.Ada, teleplay.File{Name: name, Kind: kind, Folder: in.ID, Size: 1000, Duration: 6000}))
		}
		return files
	}
	add("Movies", teleplay.Video, "Theory (2000).mp4", "An Echo (2002).mp4", "The Cave (2004).mp4", "A Bridge (2003).mp4", "Alpha (2001).mp4")
	add("The Box", teleplay.Video, "Kite S01E01.mkv", "Kite S01E02.mkv", "The Bay S01E01.mkv", "The Bay S01E02.mkv")
	add("Home Videos", teleplay.Video, "The beach.mp4", "Garden.mp4")
	for i, f := range add("Records", teleplay.Audio, "1.mp3", "2.mp3") {
		check.OK(t, srv.DB.SetTags(t.Context(), f.ID, teleplay.FileTags{Song: teleplay.Tags{Artist: "Owls", Album: []string{"Night", "The Day"}[i]}}))
	}
	app := quickConnect(srv, srv.Ada, 0, "tv")
	const sorted, inOrder = "/Items?SortBy=SortName&", "Alpha|A Bridge|The Cave|An Echo|Theory"
	const films = sorted + "IncludeItemTypes=Movie"
	app.wantLists(app.ids(), map[string]string{
		films:                                  inOrder,
		films + "&NameStartsWith=A":            "Alpha",
		films + "&NameStartsWith=C":            "The Cave",
		films + "&NameLessThan=D":              "Alpha|A Bridge|The Cave",
		films + "&NameStartsWithOrGreater=D":   "An Echo|Theory",
		sorted + "Ids={The Cave},{An Echo}":    "The Cave|An Echo",
		sorted + "IncludeItemTypes=Series":     "The Bay|Kite",
		sorted + "IncludeItemTypes=MusicAlbum": "The Day|Night",
		sorted + "ParentId={Movies}":           inOrder,
		sorted + "ParentId={Home Videos}":      "Garden|The beach",
		sorted + "ParentId={Folders}":          "Home Videos|Movies|Records|The Box",
	})
	for name, want := range map[string]string{"The Cave": "Cave", "Theory": "Theory", "The beach": "The beach", "The Box": "The Box"} {
		check.Equal(t, decodeRaw[struct{ SortName string }](srv, app.request("GET", "/Items/"+app.ids()[name], nil)).SortName, want)
	}
	check.Equal(t, check.Must(srv.DB.Series(t.Context(), srv.Ada.ID, nil))(t)[0].Name, "The Bay")
	check.Equal(t, check.Must(srv.DB.Albums(t.Context(), srv.Ada.ID))(t)[0].Name, "The Day")
}
