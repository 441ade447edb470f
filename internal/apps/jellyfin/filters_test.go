package jellyfin_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"log/slog"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
)

// ratedLibrary has works that differ in ratings, genres, subtitles, extras and resolutions.
type ratedLibrary struct {
	jellyfinApp
	id      map[string]string        // of the items, by their names
	file    map[string]teleplay.File // by name
	folders map[string]int32         // by path
}

func newRatedLibrary(t *testing.T, change ...func(*apitest.Options)) ratedLibrary {
	srv := apitest.New(t, append(change, withJellyfin)...)
	l := ratedLibrary{jellyfinApp: quickConnect(srv, srv.Ada, 0, "tv"), file: map[string]teleplay.File{}, folders: map[string]int32{".": 0}}
	l.addPaths("Movies/Ash (2001).mkv", "Movies/Ash (2001).en.srt", "Movies/Ash (2001)-trailer.mkv", "Movies/Birch (2002).mkv",
		"Movies/Birch (2002)-featurette.mkv", "Movies/Cedar (2003) CD1.mkv", "Movies/Cedar (2003) CD2.mkv",
		"Kite (2010)/Kite S01E01 Wind.mkv", "Kite (2010)/Kite S01E02 Rain.mkv", "Kite (2010)/Kite S01E02 Rain.srt", "Kite (2010)/Kite S00E01 Bonus.mkv",
		"Holiday/VID_20240712_183000.mp4", "Kite (2010)/theme.mp3", "1.mp3")
	check.OK(t,
		l.DB.SetTags(t.Context(), l.file["1.mp3"].ID, teleplay.FileTags{Song: teleplay.Tags{Title: "Dawn", Artist: "Owls, The", Album: "Night", Track: 1}}))
	cast := []works.Person{{Name: "Lead", Job: works.Actor}}
	for name, d := range map[string]details.Details{
		"Ash (2001).mkv":       {Rating: "NC-17", MinAge: new(18), AudienceRating: 6.5, Genres: []string{"Drama", "War"}, People: cast, Collection: "Trees"},
		"Birch (2002).mkv":     {Rating: "PG-13", MinAge: new(13), AudienceRating: 8, Genres: []string{"Drama"}, People: cast, Collection: "Trees"},
		"Kite S01E01 Wind.mkv": {Rating: "TV-Y7", MinAge: new(7), Genres: []string{"Comedy"}},
		"1.mp3":                {Genres: []string{"Folk"}},
	} {
		poster := []details.Picture{{Name: details.Poster, Origin: "test", JPEG: []byte("poster")}}
		check.OK(t, l.DB.WorkDetails.Store(t.Context(), details.Task{Work: l.WorkOf(l.file[name])}, details.Result{Details: d, Pictures: poster}))
	}
	for name, size := range map[string]string{
		"Ash (2001).mkv": "4K", "Ash (2001)-trailer.mkv": "SD", "Birch (2002).mkv": "720p", "Cedar (2003) CD1.mkv": "SD",
	} {
		check.OK(t, l.DB.AddDetected(t.Context(), l.file[name], teleplay.Detected{Summary: teleplay.FilmSummary{Resolution: size}}))
	}
	l.id = l.ids()
	return l
}

func (l ratedLibrary) addPaths(paths ...string) {
	for _, p := range paths {
		folder, name := path.Dir(p), path.Base(p)
		if _, exists := l.folders[folder]; !exists {
			made, err := l.DB.AddFolder(l.T.Context(), l.Ada.ID, path.Base(folder), l.folders[path.Dir(folder)])
			check.OK(l.T, err)
			l.folders[folder] = made.ID
		}
		kind, _ := teleplay.KindByName(name)
		f := teleplay.File{Name: name, Folder: l.folders[folder], Kind: cmp.Or(kind, teleplay.Document), Size: 1000, Duration: 6000}
		if kind == teleplay.Audio || strings.ContainsAny(name, "-_") { // songs, extras and clips
			f.Duration = 100
		}
		l.file[name] = l.Add(l.Ada, f)
	}
}

// storeFacts does what the ingest job does last.
func (l ratedLibrary) storeFacts(name string, f facts.Facts) {
	ctx, id := l.T.Context(), l.file[name].ID
	result, err := json.Marshal(map[string]any{"facts": f, "size": l.file[name].Size})
	check.OK(l.T, err)
	check.OK(l.T, l.DB.RegisterJob(ctx, "contents", 1, []teleplay.FileKind{teleplay.Video}))
	check.OK(l.T, l.DB.StartTask(ctx, "contents", id, time.Minute))
	check.OK(l.T, l.DB.FinishTask(ctx, "contents", id, 1, string(result)))
}

// wantParts checks that responses contain texts.
func (a jellyfinApp) wantParts(ids, parts map[string]string) {
	a.T.Helper()
	for path, want := range parts {
		if got := string(a.WantRaw(200, a.request("GET", fillIDs(path, ids), nil))); !strings.Contains(got, fillIDs(want, ids)) {
			a.T.Errorf("%s returns %.700s, want %s", path, got, want)
		}
	}
}

const filmWall = "/Items?ParentId={Films}&"

func TestJellyfinFiltersAndSorts(t *testing.T) {
	l := newRatedLibrary(t)
	l.wantLists(l.id, map[string]string{
		filmWall + "OfficialRatings=pg-13":                                  "Birch",
		filmWall + "OfficialRatings=PG-13%7CNC-17":                          "Ash|Birch",
		filmWall + "HasOfficialRating=false":                                "Cedar",
		filmWall + "MaxOfficialRating=PG-13":                                "Birch|Cedar",
		filmWall + "MinOfficialRating=16&HasParentalRating=true":            "Ash",
		filmWall + "MinCommunityRating=6.6":                                 "Birch",
		filmWall + "SortBy=OfficialRating":                                  "Cedar|Birch|Ash",
		filmWall + "SortBy=CommunityRating&SortOrder=Descending":            "Birch|Ash|Cedar",
		filmWall + "HasSubtitles=true":                                      "Ash",
		filmWall + "HasSubtitles=false":                                     "Birch|Cedar",
		filmWall + "HasTrailer=true":                                        "Ash",
		filmWall + "HasSpecialFeature=true":                                 "Birch",
		filmWall + "IsHD=false":                                             "Cedar",
		filmWall + "IsHD=true":                                              "Birch",
		filmWall + "IsHD=true&Is4K=true":                                    "Ash|Birch",
		filmWall + "VideoTypes=Dvd,Iso":                                     "",
		filmWall + "LocationTypes=FileSystem,Remote&IsUnaired=false":        "Ash|Birch|Cedar",
		filmWall + "Ids={Kite},{Ash},{Birch}&OfficialRatings=PG-13%7CTV-Y7": "Birch",

		"/Items?ParentId={Series}&Recursive=true&HasSubtitles=true":             "Kite|Season 1|Rain",
		"/Items?ParentId={Kite}&Recursive=true&HasSubtitles=false":              "Specials|Wind|Bonus",
		"/Items?ParentId={Movies}&IncludeItemTypes=Movie&Genres=War":            "Ash",
		"/Items?SearchTerm=rain&IncludeItemTypes=Episode&OfficialRatings=TV-Y7": "Rain",
		"/Items?IncludeItemTypes=Episode&ParentIndexNumber=0":                   "Bonus",
		"/Items?IncludeItemTypes=Episode&IndexNumber=2":                         "Rain",
		"/Items?Recursive=true&Artists=Owls,%20The&Albums=Night":                "Night|Dawn",
		"/Items?ParentId={Music}&ExcludeArtistIds={Owls, The}":                  "",
		"/Shows/{Kite}/Seasons?IsSpecialSeason=false":                           "Season 1",
		"/Items?Recursive=true&HasThemeSong=true":                               "Kite",
		"/Artists?Genres=Folk":                                                  "Owls, The",
		"/Artists?Genres=War":                                                   "",
		"/Genres?IncludeItemTypes=Series":                                       "Comedy",
	})
	for _, bad := range []string{"/Items?HasSubtitles=perhaps", "/Items?MinCommunityRating=NaN", "/Items?IndexNumber=-1", "/Search/Hints"} {
		l.WantRaw(400, l.request("GET", bad, nil))
	}
}

func TestJellyfinFilterOfSubtitlesFollowsChanges(t *testing.T) {
	l := newRatedLibrary(t)
	want := func(names string) {
		t.Helper()
		l.wantLists(l.id, map[string]string{"/Items?IncludeItemTypes=Movie,Video&HasSubtitles=true": names})
	}
	want("Ash")
	l.storeFacts("Birch (2002).mkv", facts.Facts{Container: "mkv", Subtitles: []facts.Track{{Codec: "ass"}}})
	l.storeFacts("Cedar (2003) CD1.mkv", facts.Facts{Container: "mkv", Audio: []facts.Track{{Title: `"subtitles":[{`}}})
	want("Ash|Birch")
	check.OK(t, l.DB.TrashFile(t.Context(), l.Ada.ID, l.file["Ash (2001).en.srt"].ID))
	want("Birch")
	l.addPaths("Holiday/VID_20240712_183000.srt")
	want("Birch|VID_20240712_183000")
	check.OK(t, l.DB.PurgeFile(t.Context(), l.Ada.ID, l.file["VID_20240712_183000.srt"].ID))
	want("Birch")
}

func TestJellyfinAlbumsHaveTheGenresOfLateTags(t *testing.T) {
	l := newRatedLibrary(t)
	l.addPaths("2.mp3", "3.mp3")
	tag := func(file, album, genre string) {
		song := teleplay.Tags{Title: album + " song", Artist: "Owls, The", Album: album, Genre: genre}
		check.OK(t, l.DB.SetTags(t.Context(), l.file[file].ID, teleplay.FileTags{Song: song}))
	}
	const jazz = "/Items?ParentId={Music}&Genres=Jazz"
	tag("2.mp3", "Day", "")
	l.wantLists(l.id, map[string]string{jazz: "", "/Items/{Dawn}/Similar": "Day song"})
	tag("2.mp3", "Day", "Jazz")
	l.wantParts(l.id, map[string]string{jazz: `"Genres":["Jazz"]`})
	tag("3.mp3", "Noon", "jazz")
	l.wantLists(l.id, map[string]string{jazz: "Day|Noon"})
	menu, err := l.DB.WorkLists.Filters(t.Context(), l.Ada.ID, teleplay.WorkAlbum)
	check.OK(t, err)
	found, err := l.DB.WorkLists.List(t.Context(), l.Ada.ID, works.Query{Genre: "Jazz"})
	if !slices.Equal(menu.Genres, []string{"Folk", "Jazz"}) || len(found.Works) != 2 {
		t.Errorf("our own apps get the genres %q and %d albums (%v), want Jazz once with both albums", menu.Genres, len(found.Works), err)
	}
}

func TestJellyfinFindsIDsInTheirViews(t *testing.T) {
	l := newFullLibrary(t)
	ids := l.ids()
	all := "/Items?Ids={Ash},{Owls, The}," + l.id["Evening"] + "," + l.items("/Items?IncludeItemTypes=BoxSet")[0].ID + "&ParentId="
	l.wantLists(ids, map[string]string{all + "{Films}": "Ash", all + "{Music}": "Owls, The", all + "{Collections}": "Trees", all + "{Playlists}": "Evening"})
}

func TestJellyfinPeopleAndCollectionsFollowChanges(t *testing.T) {
	l := newRatedLibrary(t)
	l.id["Trees"] = l.items("/Items?IncludeItemTypes=BoxSet")[0].ID
	want := func(named, films string) {
		t.Helper()
		l.wantLists(l.id, map[string]string{"/Items?IncludeItemTypes=BoxSet,Person": named, "/Items?ParentId={Trees}": films, filmWall + "Person=Lead": films})
	}
	describeCedar := func(collection, actor string) {
		d := details.Details{Collection: collection, People: []works.Person{{Name: actor, Job: works.Actor}}}
		check.OK(t, l.DB.WorkDetails.Store(t.Context(), details.Task{Work: l.WorkOf(l.file["Cedar (2003) CD1.mkv"])}, details.Result{Details: d}))
	}
	want("Trees|Lead", "Ash|Birch")
	describeCedar("Woods", "Guest")
	want("Trees|Woods|Guest|Lead", "Ash|Birch")
	describeCedar("Trees", "Lead")
	want("Trees|Lead", "Ash|Birch|Cedar")
	check.OK(t, l.DB.TrashFile(t.Context(), l.Ada.ID, l.file["Birch (2002).mkv"].ID))
	want("Trees|Lead", "Ash|Cedar")
	describeCedar("", "Guest")
	want("Trees|Guest|Lead", "Ash")
}

func TestJellyfinSumsUpTheLibrary(t *testing.T) {
	l := newRatedLibrary(t)
	l.id["2002"] = l.items("/Years")[1].ID
	l.WantRaw(200, l.request("POST", "/UserPlayedItems/"+l.id["Ash"], nil))
	l.WantRaw(200, l.request("POST", "/UserFavoriteItems/"+l.id["Birch"], nil))
	l.wantLists(l.id, map[string]string{
		"/Years": "2001|2002|2003|2010",
		"/Years?IncludeItemTypes=Movie&SortBy=SortName&SortOrder=Descending&Limit=2": "2003|2002",

		"/Items?ParentId={2002}":         "Birch",
		"/MusicGenres":                   "Folk",
		"/Items/{Ash}/Similar":           "Birch",
		"/Items/{Cedar}/Similar":         "",
		"/Items/Suggestions?Type=Series": "Kite",
	})
	const ofFilms = `{"Genres":["Drama","War"],"OfficialRatings":["PG-13","NC-17"],"Tags":[],"Years":[2003,2002,2001]}`
	l.wantParts(l.id, map[string]string{
		"/Items/Filters?ParentId={Films}":         ofFilms,
		"/Items/Filters?ParentId={Movies}":        ofFilms,
		"/Items/Filters?IncludeItemTypes=Movie":   ofFilms,
		"/Items/Filters2?IncludeItemTypes=Series": `{"Genres":[{"Name":"Comedy","Id":"{Comedy}"}],`,
		"/Items/Counts": `{"AlbumCount":1,"ArtistCount":1,"BookCount":0,"BoxSetCount":1,"EpisodeCount":3,"ItemCount":11,"MovieCount":3,` +
			`"MusicVideoCount":0,"ProgramCount":0,"SeriesCount":1,"SongCount":1,`,
		"/Items/Counts?IsFavorite=true":                    `"ItemCount":1,"MovieCount":1,`,
		"/Search/Hints?SearchTerm=rain&MediaTypes=Video":   `[{"Id":"{Rain}","ItemId":"{Rain}","Name":"Rain",`,
		"/Search/Hints?SearchTerm=owls&IncludeMedia=false": `"Artists":[]}],"TotalRecordCount":1}`,
		"/Search/Hints?SearchTerm=comedy":                  `"Name":"Comedy"`,
	})
	var rows []string
	for _, row := range decodeRaw[[]struct {
		RecommendationType, BaselineItemName string
		Items                                []struct{ Name string }
	}](l.Server, l.request("GET", "/Movies/Recommendations", nil)) {
		rows = append(rows, fmt.Sprint(row))
	}
	if want := []string{"{SimilarToRecentlyPlayed Ash [{Birch}]}", "{SimilarToLikedItem Birch [{Ash}]}"}; !slices.Equal(rows, want) {
		t.Errorf("the recommendations are %q, want %q", rows, want)
	}
}

func TestPermissionsOfJellyfinFilters(t *testing.T) {
	l := newRatedLibrary(t)
	l.addPaths("Shared/Birch (2002) 1080p.mkv")
	bob := quickConnect(l.Server, l.Bob, 0, "tv")
	wantNothing := func() {
		t.Helper()
		bob.WantRaw(404, bob.request("GET", "/Items/"+l.id["Birch"]+"/Similar", nil))
		bob.wantLists(l.id, map[string]string{"/Years": "", "/MusicGenres": "", "/Items/Suggestions": "", filmWall + "HasTrailer=false": ""})
		bob.wantParts(l.id, map[string]string{
			"/Items/Filters":             `{"Genres":[],"OfficialRatings":[],"Tags":[],"Years":[]}`,
			"/Items/Counts":              `"ItemCount":0,`,
			"/Search/Hints?SearchTerm=r": `"TotalRecordCount":0}`,
		})
	}
	wantNothing()
	check.OK(t, l.DB.SetShares(t.Context(), l.Ada.ID, l.folders["Shared"], []teleplay.Share{{Member: l.Bob.ID}}))
	ids := bob.ids()
	bob.WantRaw(200, bob.request("POST", "/UserPlayedItems/"+ids["Birch"], nil))
	bob.wantLists(ids, map[string]string{ // the extra, the HD version and the similar film are outside the share
		"/Years": "2002", filmWall + "HasSpecialFeature=false": "Birch", filmWall + "IsHD=true": "", "/Items/{Birch}/Similar": "",
	})
	bob.wantParts(ids, map[string]string{"/Items/Filters": `["Drama"],"OfficialRatings":["PG-13"]`, "/Items/Counts": `"MovieCount":1,`})
	if rows := decodeRaw[[]any](l.Server, bob.request("GET", "/Movies/Recommendations", nil)); len(rows) > 0 {
		t.Errorf("the member gets the recommendations %v", rows)
	}
	check.OK(t, l.DB.SetShares(t.Context(), l.Ada.ID, l.folders["Shared"], nil))
	wantNothing()
}

func TestJellyfinLogsUnsupportedFiltersOnce(t *testing.T) {
	var log bytes.Buffer
	l := newRatedLibrary(t, func(o *apitest.Options) { o.Log = slog.New(slog.NewTextHandler(&log, nil)) })
	for _, path := range []string{
		filmWall + "Recursive=true&Fields=Overview&HasSubtitles=true&Filters=IsPlayed&SortBy=Name&CollapseBoxSetItems=False&UserId=1&api_key=" + l.token,
		"/System/Info?NoList=1",
		filmWall + "Is3D=true", filmWall + "is3d=false&Invented=secret",
		filmWall + "SortBy=CriticRating,SortName&Filters=IsPlayed,Dislikes&Tags=secret",
		"/Shows/NextUp?HasSubtitles=true", "/Items/Latest?SortBy=Name",
		filmWall + "SortBy=" + l.token, filmWall + "a%0Ab%22%1B=1",
	} {
		l.WantRaw(200, l.request("GET", fillIDs(path, l.id), nil))
	}
	for i := range 120 {
		l.items(fmt.Sprintf("/UserViews?%c%c=1", 'a'+i/26, 'a'+i%26))
	}
	check.OK(t, l.Stop())
	var got []string
	for _, line := range regexp.MustCompile(`app=Test parameter=(.*)`).FindAllStringSubmatch(log.String(), -1) {
		got = append(got, line[1])
	}
	const want = `is3d invented "filters=dislikes" "sortby=criticrating" tags hassubtitles sortby "sortby={id}" "ab\"" aa `
	if !strings.HasPrefix(strings.Join(got, " "), want) || len(got) != 100 {
		t.Errorf("the log has %d parameters: %s\nwant 100, and first %s", len(got), got, want)
	}
}
