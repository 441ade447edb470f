package jellyfin_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net/url"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/media/skips"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
	"github.com/teleplay/teleplay/internal/works/lists"
)

// wantFields checks fields in the answer for a path. An array or a page gives those of each item.
func (a jellyfinApp) wantFields(ids map[string]string, path, fields, want string) {
	a.T.Helper()
	body := a.WantRaw(200, a.request("GET", fillIDs(path, ids), nil))
	var one map[string]json.RawMessage
	if json.Unmarshal(body, &one) == nil {
		body = one["Items"]
	}
	all := []map[string]json.RawMessage{one}
	if body != nil {
		all = nil
		check.OK(a.T, json.Unmarshal(body, &all))
	}
	var got []string
	for _, it := range all {
		for name := range strings.FieldsSeq(fields) {
			got = append(got, strings.Trim(string(it[name]), `"`))
		}
	}
	if text := strings.Join(got, "|"); text != fillIDs(want, ids) {
		a.T.Errorf("%s has as %s\n%s, want\n%s", path, fields, text, want)
	}
}

// idsWithSets is like ids, with people, collections and playlists.
func (a jellyfinApp) idsWithSets() map[string]string {
	ids := a.ids()
	for _, it := range a.items("/Items?IncludeItemTypes=Person,BoxSet,Playlist") {
		ids[it.Name] = it.ID
	}
	return ids
}

func TestJellyfinPeopleAndCollections(t *testing.T) {
	app, _, files := newJellyfinLibrary(t)
	describe := func(file string, d details.Details) {
		work := app.WorkOf(teleplay.File{User: app.Ada.ID, ID: files[file]})
		task := details.Task{Work: work, Files: []details.File{{Place: works.Place{Role: teleplay.RoleVersion}}}}
		pictures := []details.Picture{{Name: details.Poster, Origin: file, JPEG: []byte(file)}}
		check.OK(t, app.DB.WorkDetails.Store(t.Context(), task, details.Result{Details: d, Pictures: pictures}))
	}
	lead, maker := works.Person{Name: "Léad One", Job: works.Actor, Role: "Keeper"}, works.Person{Name: "Maker Two", Job: works.Director}
	describe("Zone 9 (2010) CD1.avi", details.Details{Collection: "Seas", People: []works.Person{{Name: lead.Name, Job: works.Director}, lead}})
	describe("Kite S01E01 Wind.mkv", details.Details{People: []works.Person{lead}, IDs: teleplay.ProviderIDs{TVDB: 7}})
	describe("Zone 10 (2005).mkv", details.Details{Collection: "Seas", People: []works.Person{maker, lead}, Tagline: "Run.",
		Rating: "PG", AudienceRating: 7.3, IDs: teleplay.ProviderIDs{TMDB: 5, IMDb: "tt0000005"}})
	app.Add(app.Ada, teleplay.File{Name: "Oak (2003) [tmdbid-9].mkv"})
	ids := app.idsWithSets()
	app.wantFields(ids, "/Items/{Zone 10}", "OfficialRating CommunityRating Taglines ProviderIds", `PG|7.3|["Run."]|{"Tmdb":"5","Imdb":"tt0000005"}`)
	app.wantFields(ids, "/Items/{Zone 10}", "People",
		`[{"Name":"Léad One","Id":"{Léad One}","Type":"Actor","Role":"Keeper"},{"Name":"Maker Two","Id":"{Maker Two}","Type":"Director","Role":""}]`)
	app.wantFields(ids, "/Items?Ids={Kite},{Wind},{Oak}&Fields=ProviderIds", "ProviderIds People", `{"Tvdb":"7"}|[]|{}|[]|{"Tmdb":"9"}|[]`)
	app.wantFields(ids, "/Persons/"+url.PathEscape("LÉAD One"), "Id Type IsFolder MovieCount SeriesCount", "{Léad One}|Person|false|2|1")
	app.wantFields(ids, "/Items/{Seas}", "Type ChildCount ProductionYear ParentId", "BoxSet|2|2005|{Collections}")
	if got := app.WantRaw(200, withoutToken("/Items/"+ids["Seas"]+"/Images/Primary")); string(got) != "Zone 10 (2005).mkv" {
		t.Errorf("the collection has the poster of %s", got)
	}
	for _, name := range []string{"Seas", "Maker Two", "The Owls", "Holiday"} {
		app.WantRaw(422, app.request("POST", "/UserFavoriteItems/"+ids[name], nil))
	}
	app.WantRaw(200, app.request("POST", "/UserPlayedItems/"+ids["Seas"], nil))
	app.wantLists(ids, map[string]string{
		"/UserViews":                        "Films|Series|Music|Folders|Collections",
		"/Persons":                          "Léad One|Maker Two",
		"/Persons?StartIndex=1":             "Maker Two",
		"/Persons?SearchTerm=lead":          "Léad One",
		"/Persons?PersonTypes=Actor":        "Léad One",
		"/Persons?ParentId={Series}":        "Léad One",
		"/Persons?AppearsInItemId={Zone 9}": "Léad One",
		"/Persons?IsFavorite=true":          "",
		"/Items?ParentId={Maker Two}":       "Zone 10",
		"/Items?IncludeItemTypes=Movie,Series&PersonIds={Léad One}":       "Zone 9|Zone 10|Kite",
		"/Items?Recursive=true&PersonIds={Léad One}&PersonTypes=Director": "Zone 9",
		"/Items?Recursive=true&Person=maker%20two":                        "Zone 10",
		"/Items?ParentId={Collections}":                                   "Seas",
		"/Items?ParentId={Collections}&IsPlayed=false":                    "",
		"/Items?ParentId={Films}&IncludeItemTypes=BoxSet&SearchTerm=sea":  "Seas",
		"/Items?ParentId={Series}&IncludeItemTypes=BoxSet":                "",
		"/Items?ParentId={Seas}&IsPlayed=true":                            "Zone 10|Zone 9",
		"/Items?ParentId={Seas}&SortBy=SortName":                          "Zone 9|Zone 10",
	})

	check.OK(t, app.DB.TrashFile(t.Context(), app.Ada.ID, files["Zone 10 (2005).mkv"]))
	app.WantRaw(404, app.request("GET", "/Items/"+ids["Maker Two"], nil))
	app.wantFields(ids, "/Items?Ids={Seas},{Léad One}", "ChildCount", "1|2")
	describe("Écho (1999).mp4", details.Details{Collection: "seas", People: []works.Person{maker}})
	app.wantLists(ids, map[string]string{"/Items?ParentId={Seas}": "Écho|Zone 9", "/Items?ParentId={Maker Two}": "Écho"})
}

func TestJellyfinExtrasAndAncestors(t *testing.T) {
	app, _, _ := newJellyfinLibrary(t, func(o *apitest.Options) {
		o.FoundSkips = func(context.Context, teleplay.File) ([]skips.Skip, error) {
			return []skips.Skip{{Kind: skips.Intro, Start: 1, End: 30}}, nil
		}
	})
	own, err := app.DB.AddFolder(t.Context(), app.Ada.ID, "Oak (2003)", 0)
	check.OK(t, err)
	inside, err := app.DB.AddFolder(t.Context(), app.Ada.ID, "Interviews", own.ID)
	check.OK(t, err)
	for name, folder := range map[string]int32{
		"Oak (2003).mkv": own.ID, "Oak (2003)-trailer.mp4": own.ID, "theme.mp3": own.ID, "The crew.mp4": inside.ID, "Kite S02E02-E03 Fog.mkv": 0,
	} {
		kind, _ := teleplay.KindByName(name)
		app.Add(app.Ada, teleplay.File{Name: name, Folder: folder, Kind: kind, Size: 1000, Duration: 6000})
	}
	ids := app.ids()
	ids["root"] = app.item("Root").ID
	for _, c := range [][3]string{
		{"/Items/{Oak}", "LocalTrailerCount SpecialFeatureCount", "1|1"},
		{"/Items?Ids={Oak},{Tide}&Fields=LocalTrailerCount", "LocalTrailerCount", "1|"},
		{"/Items/{Oak}/LocalTrailers", "Name ExtraType MediaType", "Trailer|Trailer|Video"},
		{"/Users/me/Items/{Oak}/SpecialFeatures", "Id ExtraType", "{The crew}|Interview"},
		{"/Items/{The crew}/SpecialFeatures", "Name", ""},
		{"/Shows/{Kite}/Episodes?Season=2", "IndexNumber IndexNumberEnd", "1||2|3"},
		{"/MediaSegments/{Wind}?includeSegmentTypes=Intro&includeSegmentTypes=Outro", "ItemId Type EndTicks", "{Wind}|Intro|300000000"},
		{"/Items/{Oak}/Ancestors", "Id", "{Films}|{root}"},
		{"/Items/{Wind}/Ancestors", "Id", "{Season 1}|{Kite}|{Series}|{root}"},
		{"/Items/{Dawn}/Ancestors", "Id", "{Night}|{Music}|{root}"},
		{"/Items/{The Owls}/Ancestors", "Id", "{Music}|{root}"},
		{"/Items/{The crew}/Ancestors", "Name", "Interviews|Oak (2003)|Folders|TelePlay"},
		{"/Users/me/Items/Root", "Id Type", "{root}|UserRootFolder"},
		{"/Items?ParentId={root}", "Name", "Films|Series|Music|Folders"},
	} {
		app.wantFields(ids, c[0], c[1], c[2])
	}
	for path, want := range map[string]string{
		"/Items/{Oak}/ThemeMedia": `"ExtraType":"ThemeSong"`, "/Items/{The crew}/PlaybackInfo": `"SupportsDirectPlay":true`,
		"/Items/{Wind}/PlaybackInfo": `"HasSegments":true`, // without it, Jellyfin's web app does not ask for the intro
	} {
		if body := app.WantRaw(200, app.request("GET", fillIDs(path, ids), nil)); !strings.Contains(string(body), want) {
			t.Errorf("%s lacks %s: %s", path, want, body)
		}
	}
	if got := app.WantRaw(200, withoutToken("/Videos/"+ids["The crew"]+"/stream")); len(got) != 1000 {
		t.Errorf("the extra has %d bytes", len(got))
	}
}

func TestJellyfinFavoritesAreThoseOfOurApps(t *testing.T) {
	app, ids, files := newJellyfinLibrary(t)
	mark := func(method string, names ...string) {
		for _, name := range names {
			app.WantRaw(200, app.request(method, "/UserFavoriteItems/"+ids[name], nil))
		}
	}
	mark("POST", "Sunrise", "Night", "Kite", "Zone 9, part 2", "Tide")
	mark("DELETE", "Night", "Zone 9")
	check.OK(t, app.DB.TrashFile(t.Context(), app.Ada.ID, files["Tide (2001) 2160p.mkv"]))
	app.wantLists(ids, map[string]string{"/Items?Recursive=true&IsFavorite=true": "Tide|Kite|Sunrise"})
	app.wantOwnList(lists.Favorites, "Sunrise|Kite|Tide")
	if app.item(ids["Night"]).UserData.IsFavorite {
		t.Error("an album is a favourite because its first song is")
	}
}

// wantOwnList checks a list of Ada as our own apps show it.
func (a jellyfinApp) wantOwnList(id int32, want string) {
	a.T.Helper()
	l, err := a.DB.Lists.Page(a.T.Context(), a.Ada.ID, id, lists.Query{Limit: 50})
	check.OK(a.T, err)
	var got []string
	for _, e := range l.Entries {
		got = append(got, e.Title())
	}
	if strings.Join(got, "|") != want {
		a.T.Errorf("our apps show %q, want %s", got, want)
	}
}

func TestJellyfinPlaylists(t *testing.T) {
	app, ids, files := newJellyfinLibrary(t)
	send := func(status int, request, body string) {
		t.Helper()
		method, path, _ := strings.Cut(request, " ")
		app.WantRaw(status, app.request(method, fillIDs(path, ids), fillIDs(body, ids)))
	}
	send(200, "POST /Playlists", `{"Name":"Mix","Ids":["{Tide}","{Night}"],"IsPublic":true}`)
	stored, err := app.DB.Lists.PlaylistIDs(t.Context(), app.Ada.ID)
	check.OK(t, err)
	app.wantOwnList(stored[0], "Tide|Night")
	check.OK(t, app.DB.Lists.Add(t.Context(), app.Ada.ID, lists.WatchLater, lists.Ref{File: files["1.mp3"]}))
	ids = app.idsWithSets()
	app.wantFields(ids, "/Items?ParentId={Playlists}", "Name MediaType ChildCount CanDelete", "Mix|Video|3|true|Watch later|Audio|1|false")
	app.wantFields(ids, "/Items?IncludeItemTypes=Playlist&MediaTypes=Audio&Recursive=true", "Name", "Watch later")
	app.wantFields(ids, "/Playlists/{Mix}/Items?StartIndex=1&Limit=1", "PlaylistItemId", "{Sunrise}")
	app.wantFields(ids, "/Playlists/{Mix}", "OpenAccess ItemIds", `false|["{Tide}","{Sunrise}","{Dawn}"]`)
	for _, step := range []struct {
		status              int
		request, body, want string
	}{
		{204, "POST /Playlists/{Mix}/Items/{Tide}/Move/9", "", "Sunrise|Dawn|Tide"},
		{204, "POST /Playlists/{Mix}/Items?Ids={Season 1},{Tide}&Position=1", "", "Sunrise|Wind|Rain|Dawn|Tide"},
		{204, "DELETE /Playlists/{Mix}/Items?EntryIds={Rain},{Sunrise}", "", "Wind|Dawn|Tide"},
		{204, "POST /Playlists/{Mix}/Items?Ids={Holiday},{The Owls}", "", "Wind|Dawn|Tide|VID_20240712_183000|Sunrise"},
		{204, "POST /Playlists/{Mix}", `{"Name":"Evening","Ids":["{Tide}","{Calm}"]}`, "Tide|Calm"},
		{204, "POST /Playlists/{Mix}", `{"Name":null,"Ids":null}`, "Tide|Calm"},
		{400, "POST /Playlists/{Mix}", `{"Ids":[7]}`, "Tide|Calm"},
		{404, "POST /Playlists/{Mix}", `{"Ids":["42"]}`, "Tide|Calm"},
		{400, "POST /Playlists/{Mix}/Items/{Calm}/Move/-1", "", "Tide|Calm"},
		{400, "POST /Playlists/{Mix}/Items?Ids={Wind}&Position=first", "", "Tide|Calm"},
		{422, "POST /Playlists/{Mix}/Items?Ids={Wind},{IMG_1}", "", "Tide|Calm"},
		{422, "POST /Playlists", `{"Name":" "}`, "Tide|Calm"},
		{422, "POST /UserFavoriteItems/{Mix}", "", "Tide|Calm"},
		{422, "POST /UserPlayedItems/{Mix}", "", "Tide|Calm"},
		{403, "DELETE /Items/{Tide}", "", "Tide|Calm"},
		{403, "DELETE /Items/{Watch later}", "", "Tide|Calm"},
	} {
		send(step.status, step.request, step.body)
		app.wantLists(ids, map[string]string{"/Playlists/{Mix}/Items": step.want, "/Items?ParentId={Mix}": step.want})
	}
	app.wantFields(ids, "/Items/{Mix}", "Name RunTimeTicks", fmt.Sprint("Evening|", int64(12000e7)))
	app.wantFields(ids, "/Playlists/{Mix}/Users/me", "CanEdit", "true")
	send(204, "DELETE /Items/{Mix}", "")
	send(404, "GET /Playlists/{Mix}/Items", "")
	send(200, "GET /Items/{Tide}", "")

	_, err = app.DB.Keeps.Add(t.Context(), app.Ada.ID, athome.Target{List: lists.WatchLater, Watcher: app.Ada.ID})
	check.OK(t, err)
	app.wantFields(ids, "/Playlists/{Watch later}/Users/me", "CanEdit", "false")
	send(403, "DELETE /Playlists/{Watch later}/Items?EntryIds={Sunrise}", "")
	send(403, "POST /Playlists/{Watch later}/Items?Ids={Tide}", "")
}

func TestJellyfinSplitEntryKeepsTrashedEpisodes(t *testing.T) {
	app, _, files := newJellyfinLibrary(t)
	app.Add(app.Ada, teleplay.File{Name: "Kite S02E02 Fog.mkv"})
	other := app.Add(app.Ada, teleplay.File{Name: "Kite S02E02 Fog.mp4"})
	ids := app.ids()
	trashed := []int32{files["Kite S01E01 Wind.mkv"], files["Kite S02E01 Calm.mkv"], other.ID}
	for _, id := range trashed {
		check.OK(t, app.DB.TrashFile(t.Context(), app.Ada.ID, id))
	}
	app.WantRaw(200, app.request("POST", fillIDs("/Playlists?Name=Mix&Ids={Kite},{Tide}", ids), nil))
	ids = app.idsWithSets()
	app.WantRaw(204, app.request("DELETE", fillIDs("/Playlists/{Mix}/Items?EntryIds={Fog}", ids), nil))
	app.wantLists(ids, map[string]string{"/Playlists/{Mix}/Items": "Rain|Tide"})
	_, _, err := app.DB.Restore(t.Context(), app.Ada.ID, trashed, nil)
	check.OK(t, err)
	app.wantLists(ids, map[string]string{"/Playlists/{Mix}/Items": "Wind|Rain|Calm|Tide"})
}
