package jellyfin_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/apps/jellyfin"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works/details"
)

func withJellyfin(o *apitest.Options) {
	o.Protocols = append(o.Protocols, jellyfin.Protocol(apitest.Channel))
}

// jellyfinApp is an app that is logged in at /jellyfin.
type jellyfinApp struct {
	*apitest.Server
	token string
}

// jellyfinItem has the fields of an item or a media source that tests read.
type jellyfinItem struct {
	ID, Name, Type, SeriesID, SeasonID, TranscodingURL string
	MediaSources                                       []jellyfinItem
	MediaStreams                                       []struct{ Type, DeliveryMethod, DeliveryURL string }
	DefaultAudioStreamIndex                            int
	UserData                                           struct {
		Played, IsFavorite                       bool
		PlaybackPositionTicks, UnplayedItemCount int64
	}
}

type jellyfinPage struct {
	Items            []jellyfinItem
	TotalRecordCount int
}

// quickConnect logs an app in as a user, with a profile or 0.
func quickConnect(srv *apitest.Server, user teleplay.User, profile int32, device string) jellyfinApp {
	srv.T.Helper()
	header := http.Header{"Authorization": {`MediaBrowser Client="Test", Device="TV", DeviceId="` + device + `"`}}
	code := decodeRaw[struct{ Code, Secret string }](srv, apitest.Call{Method: "POST", Path: "/jellyfin/QuickConnect/Initiate", Header: header})
	logIn := apitest.Call{Method: "POST", Path: "/jellyfin/Users/AuthenticateWithQuickConnect", Header: header, Body: map[string]string{"secret": code.Secret}}
	srv.WantRaw(401, logIn)
	c, err := srv.DB.ClaimCode(srv.T.Context(), code.Code, user.ID)
	check.OK(srv.T, err)
	_, err = srv.DB.Apps.Approve(srv.T.Context(), c.ID, user.ID, profile)
	check.OK(srv.T, err)
	if !decodeRaw[struct{ Authenticated bool }](srv, apitest.Call{Method: "GET", Path: "/jellyfin/QuickConnect/Connect?Secret=" + code.Secret}).Authenticated {
		srv.T.Fatal("the code is confirmed, but Quick Connect does not say so")
	}
	return jellyfinApp{srv, decodeRaw[struct{ AccessToken string }](srv, logIn).AccessToken}
}

func decodeRaw[T any](srv *apitest.Server, c apitest.Call) (v T) {
	srv.T.Helper()
	check.OK(srv.T, json.Unmarshal(srv.WantRaw(200, c), &v))
	return v
}

func (a jellyfinApp) request(method, path string, body any) apitest.Call {
	return apitest.Call{Method: method, Path: "/jellyfin" + path, Body: body, Header: http.Header{"X-Emby-Token": {a.token}}}
}

func (a jellyfinApp) items(path string) []jellyfinItem {
	a.T.Helper()
	return decodeRaw[jellyfinPage](a.Server, a.request("GET", path, nil)).Items
}

// item reads an item, which opens its files.
func (a jellyfinApp) item(id string) jellyfinItem {
	a.T.Helper()
	return decodeRaw[jellyfinItem](a.Server, a.request("GET", "/Items/"+id, nil))
}

// ids returns the ids of all items by their names. Of equal names, that of a work counts.
func (a jellyfinApp) ids() map[string]string {
	a.T.Helper()
	ids := map[string]string{}
	var walk func(query string)
	walk = func(query string) {
		for _, it := range a.items("/Items?" + query) {
			if ids[it.Name] = it.ID; it.Name == "Folders" || it.Type == "Folder" {
				walk("ParentId=" + it.ID)
			}
		}
	}
	walk("")
	walk("Recursive=true")
	walk("IncludeItemTypes=MusicArtist,Genre")
	return ids
}

func withoutToken(path string) apitest.Call {
	return apitest.Call{Method: "GET", Path: "/jellyfin" + path}
}

// newJellyfinLibrary returns an app for a small library, its ids by their names, and its files by theirs.
func newJellyfinLibrary(t *testing.T, change ...func(*apitest.Options)) (jellyfinApp, map[string]string, map[string]int32) {
	srv, files := apitest.New(t, append(change, withJellyfin)...), map[string]int32{}
	folder, err := srv.DB.AddFolder(t.Context(), srv.Ada.ID, "Holiday", 0)
	check.OK(t, err)
	for _, name := range []string{
		"Tide (2001) 1080p.mkv", "Tide (2001) 2160p.mkv", "Écho (1999).mp4", "Zone 9 (2010) CD1.avi", "Zone 9 (2010) CD2.avi", "Zone 10 (2005).mkv",
		"Kite S01E01 Wind.mkv", "Kite S01E02 Rain.mkv", "Kite S02E01 Calm.mkv", "Kite S00E01 Bonus.mkv",
		"VID_20240712_183000.mp4", "IMG_1.jpg", "Notes.pdf", "1.mp3", "2.mp3",
	} {
		f := teleplay.File{Name: name, Size: 1000, Duration: 6000}
		kind, _ := teleplay.KindByName(name)
		if f.Kind = cmp.Or(kind, teleplay.Document); strings.Contains(name, "_") {
			f.Folder, f.Duration = folder.ID, 20
		}
		srv.Clock.Advance(time.Second)
		f = srv.Add(srv.Ada, f)
		if files[name] = f.ID; f.Kind == teleplay.Audio {
			n := int(name[0] - '0')
			check.OK(t, srv.DB.SetTags(t.Context(), f.ID,
				teleplay.FileTags{Song: teleplay.Tags{Title: []string{"Sunrise", "Dawn"}[n-1], Artist: "The Owls", Album: "Night", Track: n}}))
		}
	}
	check.OK(t, srv.DB.WorkDetails.Store(t.Context(), details.Task{Work: srv.WorkOf(teleplay.File{User: srv.Ada.ID, ID: files["Écho (1999).mp4"]})},
		details.Result{
			Details: details.Details{Genres: []string{"Drama"}}, Pictures: []details.Picture{{Name: details.Poster, Origin: "test", JPEG: []byte("poster")}},
		}))
	app := quickConnect(srv, srv.Ada, 0, "tv")
	return app, app.ids(), files
}

// wantLists checks the names in lists. A name in braces in a path stands for its id.
func (a jellyfinApp) wantLists(ids map[string]string, lists map[string]string) {
	a.T.Helper()
	for path, want := range lists {
		var got []string
		for _, it := range a.items(fillIDs(path, ids)) {
			got = append(got, it.Name)
		}
		if strings.Join(got, "|") != want {
			a.T.Errorf("%s lists %q, want %q", path, strings.Join(got, "|"), want)
		}
	}
}

func fillIDs(text string, ids map[string]string) string {
	for name, id := range ids {
		text = strings.ReplaceAll(text, "{"+name+"}", id)
	}
	return text
}

func TestJellyfinLists(t *testing.T) {
	var prepared atomic.Int32
	app, ids, _ := newJellyfinLibrary(t, func(o *apitest.Options) { o.PrepareNext = func([]int32) { prepared.Add(1) } })
	app.wantLists(ids, map[string]string{
		"/UserViews":              "Films|Series|Music|Folders",
		"/Items?ParentId={Films}": "Écho|Tide|Zone 9|Zone 10",
		"//ITEMS/?parentid={Films}&SORTBY=SortName&sortOrder=Descending&StartIndex=1&Limit=2": "Zone 9|Tide",
		"/Users/anybody/Items?ParentId={Films}&SortBy=ProductionYear":                         "Écho|Tide|Zone 10|Zone 9",
		"/Items?includeItemTypes=Movie&includeItemTypes=Series&recursive=true&sortBy=Name":    "Écho|Kite|Tide|Zone 9|Zone 10",
		"/Items?IncludeItemTypes=Movie,%20Series&NameStartsWith=e&UserId=null":                "Écho",
		"/Items?IncludeItemTypes=BoxSet&Recursive=true":                                       "",
		"/Items?IncludeItemTypes=Movie&PersonIds={Tide}":                                      "",
		"/Items?IncludeItemTypes=Movie&GenreIds={Drama}":                                      "Écho",
		"/Items?IncludeItemTypes=Movie&Years=2001,2005&ExcludeItemIds={Tide}":                 "Zone 10",
		"/Items?Recursive=True&SearchTerm=echo":                                               "Écho",
		"/Items?SearchTerm=rain&IncludeItemTypes=Episode":                                     "Rain",
		"/Items?SearchTerm=owl&IncludeItemTypes=MusicArtist":                                  "The Owls",
		"/Items?Recursive=true&MediaTypes=Photo":                                              "IMG_1",
		"/Items?Ids={Tide},42,{Kite}":                                                         "Tide|Kite",
		"/Items?ParentId={Kite}":                                                              "Season 1|Season 2|Specials",
		"/Items?ParentId={Season 1}":                                                          "Wind|Rain",
		"/Items?ParentId={Kite}&IncludeItemTypes=Episode&SortBy=SortName":                     "Wind|Rain|Calm|Bonus",
		"/Items?ParentId={Holiday}":                                                           "IMG_1|VID_20240712_183000",
		"/Items?ParentId={The Owls}":                                                          "Night",
		"/Items?ParentId={Night}&SortBy=SortName":                                             "Sunrise|Dawn",
		"/Items?IncludeItemTypes=Audio&ArtistIds={The Owls}&AlbumIds={Night}&SortBy=Name":     "Dawn|Sunrise",
		"/Artists/AlbumArtists":                                                               "The Owls",
		"/Genres?ParentId={Films}&IncludeItemTypes=Movie":                                     "Drama",
		"/Shows/{Kite}/Seasons":                                                               "Season 1|Season 2|Specials",
		"/Shows/{Season 2}/Episodes":                                                          "Calm",
		"/Shows/{Kite}/Episodes?Season=0":                                                     "Bonus",
		"/Shows/{Kite}/Episodes?StartItemId={Rain}&Limit=2&IsMissing=false":                   "Rain|Calm",
		"/Shows/{Kite}/Episodes?AdjacentTo={Wind}":                                            "Wind|Rain",
		"/Shows/NextUp?SeriesId={Kite}":                                                       "Wind",
		"/Videos/{Zone 9}/AdditionalParts":                                                    "Zone 9, part 2",
	})
	latest := decodeRaw[[]jellyfinItem](app.Server, app.request("GET", "/Items/Latest?Limit=2&IncludeItemTypes=Movie,Episode", nil))
	if len(latest) != 2 || latest[0].Name != "Kite" || latest[1].Name != "Zone 10" {
		t.Errorf("the latest items are %v, want the series and the last film", latest)
	}
	latest = decodeRaw[[]jellyfinItem](app.Server, app.request("GET", "/Items/Latest?IncludeItemTypes=Episode&ParentId="+ids["Kite"], nil))
	if len(latest) != 4 || latest[0].Name != "Bonus" {
		t.Errorf("the latest items of the series are %v, want its episodes", latest)
	}
	if film := app.item(ids["Tide"]); len(film.MediaSources) != 2 || film.MediaSources[0].ID != film.ID || app.item(film.MediaSources[1].ID).Name != "Tide" {
		t.Errorf("the film is %+v, want two sources whose ids are item ids", film)
	}
	if got := app.WantRaw(200, withoutToken("/Items/"+ids["Écho"]+"/Images/Primary/0")); string(got) != "poster" {
		t.Errorf("the poster is %q", got)
	}
	if fetched := app.Engine.Stats(); prepared.Load() != 0 || fetched != (apitest.New(t).Engine.Stats()) {
		t.Errorf("lists have prepared files %d times, and the node has read %+v", prepared.Load(), fetched)
	}
}

func TestJellyfinScanMeetsNoLimit(t *testing.T) {
	srv := apitest.New(t, withJellyfin, func(o *apitest.Options) { o.Limits.CallBurst, o.Limits.Misses = 2, 2 })
	const episodes = 260 // more than are described at once
	for i := range episodes {
		srv.Add(srv.Ada, teleplay.File{Name: fmt.Sprintf("Kite S01E%03d.mkv", i+1)})
	}
	app := quickConnect(srv.FollowerOverNetwork(func(o *apitest.Options) { withJellyfin(o); o.Limits.CallBurst, o.Limits.Misses = 2, 2 }), srv.Ada, 0, "tv")
	page := decodeRaw[jellyfinPage](app.Server, app.request("GET", "/Items?IncludeItemTypes=Episode&StartIndex=1", nil))
	if len(page.Items) != episodes-1 || page.TotalRecordCount != episodes || page.Items[episodes-2].Name != "Episode 260" {
		t.Fatalf("the list has %d of %d items, want all but the first", len(page.Items), page.TotalRecordCount)
	}
	for _, it := range page.Items[:5] {
		app.item(it.ID)
		app.WantRaw(404, withoutToken("/Items/"+it.ID+"/Images/Logo"))
		app.WantRaw(404, withoutToken("/Unknown/"+it.ID))
		app.WantRaw(401, withoutToken("/Items"))
	}
	guess := withoutToken("/Items/" + strings.Repeat("0", 32) + "/Images/Primary")
	app.WantRaw(401, guess) // quickConnect has made the first wrong attempt
	app.WantRaw(429, guess)
}

func TestJellyfinSharesProgressAndMarks(t *testing.T) {
	app, ids, files := newJellyfinLibrary(t)
	report := func(path, name string, seconds int64, paused bool) {
		t.Helper()
		app.WantRaw(204, app.request("POST", "/Sessions/Playing"+path, map[string]any{"ItemId": ids[name], "PositionTicks": seconds * 1e7, "IsPaused": paused}))
	}
	wantStart := func(file string, want float64) {
		t.Helper()
		if p, err := app.DB.Progress(t.Context(), app.Ada.ID, files[file]); err != nil || p.Start != want {
			t.Errorf("%s starts at %v (%v), want %v", file, p.Start, err, want)
		}
	}
	elsewhere := func(file string, position float64) {
		app.Clock.Advance(time.Second)
		_, err := app.DB.SaveProgress(t.Context(), app.Ada.ID, files[file], teleplay.ProgressUpdate{Position: position})
		check.OK(t, err)
	}
	report("/Progress", "Écho", 900, true)
	report("", "Écho", 0, false)
	wantStart("Écho (1999).mp4", 900)
	elsewhere("Écho (1999).mp4", 2000)
	report("/Progress", "Écho", 900, true)
	report("/Stopped", "Écho", 900, false)
	wantStart("Écho (1999).mp4", 2000)

	elsewhere("Tide (2001) 2160p.mkv", 3000)
	if got := app.item(ids["Tide"]).UserData.PlaybackPositionTicks; got != 3000e7 {
		t.Errorf("the film resumes at %d ticks, want the position in its other version", got)
	}
	app.WantRaw(200, app.request("POST", "/UserPlayedItems/"+ids["Season 1"], nil))
	app.WantRaw(200, app.request("POST", "/Users/me/FavoriteItems/"+ids["Night"], nil))
	app.WantRaw(200, app.request("POST", "/UserItems/"+ids["Zone 10"]+"/UserData", `{"PlaybackPositionTicks":7e9,"Played":false,"IsFavorite":true}`))
	wantStart("Zone 10 (2005).mkv", 700)
	app.wantLists(ids, map[string]string{
		"/UserItems/Resume?MediaTypes=Video":          "Zone 10|Tide|Écho",
		"/UserItems/Resume?MediaTypes=Audio":          "",
		"/UserItems/Resume?ParentId={Kite}":           "",
		"/Items?ParentId={Films}&Filters=IsResumable": "Écho|Tide|Zone 10",
		"/Shows/NextUp": "Calm",
		"/Items?IncludeItemTypes=Season,Episode&IsPlayed=true":          "Season 1|Wind|Rain",
		"/Items?ParentId={Kite}&Filters=IsUnplayed":                     "Season 2|Specials",
		"/Items?Recursive=true&Filters=IsFavorite":                      "Zone 10|Night",
		"/Items?Recursive=true&Filters=IsFavorite,IsNotFolder&Limit=00": "",
	})
	if left := app.item(ids["Kite"]).UserData.UnplayedItemCount; left != 1 {
		t.Errorf("the series has %d unplayed episodes, want 1 without its special", left)
	}
	app.WantRaw(200, app.request("DELETE", "/UserPlayedItems/"+ids["Kite"], nil))
	app.WantRaw(200, app.request("DELETE", "/UserFavoriteItems/"+ids["Night"], nil))
	app.wantLists(ids, map[string]string{"/Items?Recursive=true&IsPlayed=true": "", "/Items?Recursive=true&IsFavorite=true": "Zone 10"})
}

func TestJellyfinRefusesBadRequests(t *testing.T) {
	app, ids, _ := newJellyfinLibrary(t)
	for _, row := range []struct {
		status             int
		method, path, body string
	}{
		{400, "GET", "/Items?Limit=many", ""},
		{400, "GET", "/Items?StartIndex=-1", ""},
		{400, "GET", "/Items?Limit=NaN", ""},
		{400, "GET", "/Items?Recursive=perhaps", ""},
		{400, "GET", "/Items?SearchTerm=" + strings.Repeat("a", 201), ""},
		{400, "GET", "/Items?Ids=" + strings.Repeat("1,", 1001), ""},
		{431, "GET", "/Items?Ids=" + strings.Repeat("1,", 10_000), ""},
		{400, "GET", "/Playback/BitrateTest?Size=100000001", ""},
		{400, "GET", "/socket", ""},
		{404, "GET", "/Items?ParentId=42", ""},
		{404, "GET", "/Items/%00", ""},
		{404, "GET", "/Shows/{Tide}/Seasons", ""},
		{404, "GET", "/Videos/{Kite}/stream", ""},
		{404, "GET", "/Videos/{Tide}/{Tide}/Subtitles/-1/Stream.vtt", ""},
		{404, "GET", "/Videos/{Tide}/{Tide}/Subtitles/0/Stream.exe", ""},
		{403, "DELETE", "/Items/{Tide}", ""},
		{404, "POST", "/Items/{Kite}/PlaybackInfo", ""},
		{400, "POST", "/Items/{Tide}/PlaybackInfo", `{"DeviceProfile":{"CodecProfiles":7}}`},
		{400, "POST", "/Items/{Tide}/PlaybackInfo", `{"DeviceProfile":` + strings.Repeat("[", 100_000)},
		{400, "POST", "/Sessions/Playing", `{"ItemId":"{Tide}","PositionTicks":"soon"}`},
		{422, "POST", "/Sessions/Playing", `{"ItemId":"{Tide}","PositionTicks":1e18}`},
		{404, "POST", "/Sessions/Playing", `{"ItemId":null}`},
		{413, "POST", "/Sessions/Playing", strings.Repeat(" ", 1<<20+1)},
		{401, "POST", "/Users/AuthenticateByName", `{"Pw":7}`},
	} {
		app.WantRaw(row.status, app.request(row.method, fillIDs(row.path, ids), fillIDs(row.body, ids)))
	}
}

func TestJellyfinIsOffUntilItIsTurnedOn(t *testing.T) {
	srv := apitest.New(t, func(o *apitest.Options) { o.Protocols = append(o.Protocols, jellyfin.Off()) })
	for _, path := range []string{"", "/System/Info/Public", "/QuickConnect/Initiate"} {
		if body := srv.WantRaw(404, withoutToken(path)); !strings.Contains(string(body), "JELLYFIN_APPS=on") {
			t.Errorf("%s does not name the setting: %s", path, body)
		}
	}
}
