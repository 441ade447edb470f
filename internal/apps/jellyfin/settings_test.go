package jellyfin_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func (a jellyfinApp) saveSettings(status int, path, body string) {
	a.T.Helper()
	a.WantRaw(status, a.request("POST", path, json.RawMessage(body)))
}

// wantSettings checks that a response has each piece of JSON.
func (a jellyfinApp) wantSettings(path string, pieces ...string) {
	a.T.Helper()
	body := string(a.WantRaw(200, a.request("GET", path, nil)))
	for _, piece := range pieces {
		if !strings.Contains(body, piece) {
			a.T.Errorf("%s lacks %s: %.900s", path, piece, body)
		}
	}
}

func TestJellyfinSavesTheProfilesLanguages(t *testing.T) {
	srv := apitest.New(t, withJellyfin)
	app, stored := quickConnect(srv, srv.Ada, 0, "tv"), srv.DB.Languages
	want := func(want string) {
		t.Helper()
		if l, err := stored.Of(t.Context(), srv.Ada.ID); err != nil || fmt.Sprintf("%v %v %s", l.Audio, l.Subtitles, l.Mode) != want {
			t.Errorf("the languages are %v (%v), want %s", l, err, want)
		}
	}
	saveUnchanged := func() {
		user := decodeRaw[struct{ Configuration json.RawMessage }](srv, app.request("GET", "/Users/Me", nil))
		app.saveSettings(204, "/Users/Configuration", string(user.Configuration))
		app.wantSettings("/Users/Me", string(user.Configuration))
	}
	app.wantSettings("/System/Info", `"CastReceiverApplications":[]`)
	app.wantSettings("/Localization/Cultures", `"DisplayName":"German","TwoLetterISOLanguageName":"de","ThreeLetterISOLanguageName":"deu"`)
	saveUnchanged()
	app.wantSettings("/Users/Me", `"PlayDefaultAudioTrack":true`)
	app.saveSettings(204, "/Users/Configuration", `{"AudioLanguagePreference":"deu","PlayDefaultAudioTrack":true}`)
	app.wantSettings("/Users/Me", `"PlayDefaultAudioTrack":false`) // or else Roku would ignore the language
	check.OK(t, stored.Set(t.Context(), srv.Ada.ID, playback.Languages{Audio: []string{"pt-BR", "ja"}, Subtitles: []string{"en", "fr"}, Mode: playback.Always}))
	app.wantSettings("/Users/Me", `"AudioLanguagePreference":"por"`, `"SubtitleLanguagePreference":"eng"`, `"PlayDefaultAudioTrack":false`)
	saveUnchanged()
	want("[pt-BR ja] [en fr] always")

	changes := []string{`"AudioLanguagePreference":"deu"`, `"SubtitleLanguagePreference":"fra"`, `"EnableNextEpisodeAutoPlay":false`,
		`"PlayDefaultAudioTrack":true`, `"RememberAudioSelections":false`}
	app.saveSettings(204, "/Users/any/Configuration", "{"+strings.Join(changes, ",")+"}")
	for _, mode := range [][2]string{{"Default", ""}, {"None", "forced"}, {"OnlyForced", "forced"}, {"Always", "always"}, {"Smart", "foreign"}} {
		app.saveSettings(204, "/Users/Configuration", `{"AudioLanguagePreference":null,"subtitleMode":"`+mode[0]+`"}`)
		app.wantSettings("/Users/Me", `"SubtitleMode":"`+mode[0]+`"`)
		want("[de pt-BR ja] [fr en] " + mode[1])
	}
	for _, wrong := range []string{`"SubtitleLanguagePreference":"nonsense"`, `"SubtitleMode":"Often"`, `"OrderedViews":7`} {
		app.saveSettings(400, "/Users/Configuration", `{"AudioLanguagePreference":"ita","RememberAudioSelections":true,`+wrong+`}`)
	}
	app.wantSettings("/Users/Me", changes...)
}

func TestJellyfinHomeFollowsTheSavedSettings(t *testing.T) {
	tv, ids, _ := newJellyfinLibrary(t)
	tv.WantRaw(200, tv.request("POST", "/UserPlayedItems/"+ids["Zone 10"], nil))
	newest := func() string {
		return decodeRaw[[]jellyfinItem](tv.Server, tv.request("GET", "/Items/Latest?ParentId="+ids["Films"], nil))[0].Name
	}
	before := newest()
	tv.saveSettings(204, "/Users/Configuration",
		fillIDs(`{"OrderedViews":["{Music}","gone","{Series}"],"MyMediaExcludes":["{Series}"],"LatestItemsExcludes":["{Music}"],"HidePlayedInLatest":true}`,
			ids))
	if after := newest(); before != "Zone 10" || after != "Zone 9" {
		t.Errorf("the newest film is %s, and %s without the played ones", before, after)
	}
	phone := quickConnect(tv.Server, tv.Ada, 0, "phone")
	phone.wantLists(nil, map[string]string{"/UserViews": "Music|Films|Folders", "/UserViews?IncludeHidden=true": "Music|Series|Films|Folders"})
	phone.wantSettings("/Users/Me", fillIDs(`"LatestItemsExcludes":["{Music}"]`, phone.ids()))
}

func TestJellyfinDisplayPreferencesReachOtherDevices(t *testing.T) {
	tv, ids, _ := newJellyfinLibrary(t)
	const ofApp, ofFilms = "/DisplayPreferences/usersettings?client=emby", "/DisplayPreferences/{Films}?client=emby"
	tv.saveSettings(204, ofApp, `{"CustomPrefs":{"removed":"later"}}`)
	tv.saveSettings(204, ofApp, fillIDs(`{"Client":"other","CustomPrefs":{"landing-{Films}":"génres\u0000","length":30000000,"none":null}}`, ids))
	tv.saveSettings(204, fillIDs(ofFilms, ids), `{"SortOrder":"Descending"}`)
	for _, wrong := range []string{`{"SortOrder":"Up"}`, `{"ScrollDirection":""}`, `{"CustomPrefs":[]}`, `{"PrimaryImageWidth":3000000000}`} {
		tv.saveSettings(400, ofApp, wrong)
	}
	phone := quickConnect(tv.Server, tv.Ada, 0, "phone")
	ids = phone.ids()
	phone.wantSettings(ofApp, `"Id":"usersettings"`, fillIDs(`"CustomPrefs":{"landing-{Films}":"génres\u0000","length":"30000000"}`, ids))
	phone.wantSettings(fillIDs(ofFilms, ids), `"SortOrder":"Descending"`, `"CustomPrefs":{}`)
	phone.wantSettings("/DisplayPreferences/usersettings?client=other", `"CustomPrefs":{}`)

	tv.saveSettings(204, "/Devices/Options?id=tv", `{"Id":0,"CustomName":"Kitchen"}`)
	tv.saveSettings(400, "/Devices/Options?id=tv", `{"CustomName":"`+strings.Repeat("x", 201)+`"}`)
	phone.wantSettings("/Devices/Options?id=tv", `"CustomName":"Kitchen"`, `"DeviceId":"tv"`)
	phone.wantSettings("/Devices/Options?id=phone", `"CustomName":null`)
}

func TestPermissionsOfJellyfinSettings(t *testing.T) {
	needs.NoRaceDetector(t)
	h := apitest.NewHousehold(t)
	nodes := jellyfinNodes(h)
	parent, child, bob := quickConnect(nodes[0], h.Ada, 0, "tv"), quickConnect(nodes[1],
		h.Ada, h.Child, "tv"), quickConnect(h.AnotherNode(withJellyfin), h.Bob, 0, "tv")
	ada := decodeRaw[jellyfinItem](parent.Server, parent.request("GET", "/Users/Me", nil)).ID
	preferences, device := "/DisplayPreferences/usersettings?client=emby&userId="+ada, "/Devices/Options?id=tv"
	apps := map[string]jellyfinApp{"deu": parent, "fra": child, "ita": bob}
	for own, app := range apps {
		app.saveSettings(204, "/Users/"+ada+"/Configuration", `{"EnableNextEpisodeAutoPlay":true,"AudioLanguagePreference":"`+own+`"}`)
		app.saveSettings(204, "/Users/Configuration?userId="+ada, `{"CastReceiverId":"`+own+`"}`)
		app.saveSettings(204, preferences, `{"SortBy":"`+own+`"}`)
		app.saveSettings(204, device, `{"CustomName":"`+own+`"}`)
	}
	for own, app := range apps {
		app.wantSettings("/Users/"+ada, `"AudioLanguagePreference":"`+own, `"CastReceiverId":"`+own, fmt.Sprint(`"EnableNextEpisodeAutoPlay":`, app != child))
		app.wantSettings(preferences, `"SortBy":"`+own)
		app.wantSettings(device, `"CustomName":"`+own)
	}
	hidden := "/Sessions/Playing/Stopped?ItemId=" + parent.ids()["Secret Horror"]
	child.WantRaw(404, child.request("POST", hidden, nil))
	bob.WantRaw(404, bob.request("POST", hidden, nil))
}

func TestJellyfinStopWithoutAPositionMarksAsPlayedOnlyIfNoneWasTold(t *testing.T) {
	app, ids, _ := newJellyfinLibrary(t)
	for _, c := range []struct {
		report string
		played bool
		ticks  int64
	}{
		{"Progress?PositionTicks=9000000000", false, 9e9},
		{"Progress?IsPaused=true", false, 9e9},
		{"Stopped?PositionTicks=0", false, 9e9},
		{"Stopped?Failed=true", false, 9e9},
		{"Stopped?Failed=false", false, 9e9},
	} {
		app.WantRaw(204, app.request("POST", "/Sessions/Playing/"+c.report+"&ItemId="+ids["Tide"], nil))
		if got := app.item(ids["Tide"]).UserData; got.Played != c.played || got.PlaybackPositionTicks != c.ticks {
			t.Errorf("after %s the film has %+v", c.report, got)
		}
	}
	app.WantRaw(204, app.request("POST", "/Sessions/Playing/Stopped?ItemId="+ids["Écho"], nil))
	if got := app.item(ids["Écho"]).UserData; !got.Played {
		t.Errorf("after a player that tells no position, the film has %+v", got)
	}
}
