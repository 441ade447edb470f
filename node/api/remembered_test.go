package api_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// twinTracks gives each film two sounds, and two subtitles with one name. The second of these is the default.
func twinTracks(o *apitest.Options) {
	o.Limits.Off = true
	o.StoredFacts = func(_ context.Context, _ int32, f teleplay.File) (facts.Facts, error) {
		return facts.Facts{
			Container: "mkv", Duration: f.Duration, Indexed: true, Streams: 5, Video: []facts.Track{{Codec: "h264", Width: 640, Height: 360}},
			Audio:     []facts.Track{{Codec: "aac", Language: "jpn", Channels: 2}, {Codec: "aac", Language: "ger", Channels: 2}},
			Subtitles: []facts.Track{{Codec: "srt", Language: "eng"}, {Codec: "srt", Language: "eng", Default: true}},
		}, nil
	}
}

func choosingCall(token string, film int32, body string, args ...any) apitest.Call {
	return apitest.Call{Method: "PATCH", Path: fmt.Sprintf("/api/files/%d/tracks", film), Token: token, Body: fmt.Sprintf(body, args...)}
}

func TestFilmsKeepTheirTracksAndDelays(t *testing.T) {
	srv := newTestServer(t, twinTracks)
	token, otherDevice := srv.Login(srv.Ada).AccessToken, srv.Login(srv.Ada).AccessToken
	profile := srv.SwitchTo(srv.Login(srv.Ada).AccessToken, srv.AddProfile(token, map[string]any{"name": "Kim"}), "").AccessToken
	const fields, untouched = "chosen_audio chosen_subtitle remembered delays offered_delays", "0 1 null null null"
	for _, name := range []string{"Boat (2020).mkv", "IMG_0012.mkv"} {
		film := srv.Add(srv.Ada, teleplay.File{Name: name, Duration: 6000}).ID
		srv.WantStatus(204, choosingCall(token, film, `{"delay":{"subtitle":0,"seconds":-2,"timing":"offset=1; rate=1"}}`))
		srv.WantFields(otherDevice, apitest.PlanPath(film), fields, `0 1 null [{"seconds":-2,"subtitle":0,"timing":"offset=1; rate=1"}] null`)
		srv.WantStatus(204, choosingCall(token, film, `{"audio":1,"delay":{"subtitle":0,"seconds":0,"original":true}}`))
		srv.WantStatus(204, choosingCall(token, film, `{"subtitle":0}`))
		srv.WantFields(otherDevice, apitest.PlanPath(film), fields, `1 0 ["audio","subtitle"] [{"original":true,"seconds":0,"subtitle":0}] null`)
		srv.WantFields(profile, apitest.PlanPath(film), fields, untouched)
		srv.WantStatus(204, choosingCall(token, film, `{"forget":true,"subtitle":-1}`))
		srv.WantFields(otherDevice, apitest.PlanPath(film), "chosen_audio chosen_subtitle remembered delays.#", `0 null ["subtitle"] 1`)
	}
	film := srv.Add(srv.Ada, teleplay.File{Name: "Pond (2020).mkv", Duration: 6000}).ID
	for _, delay := range []string{
		`"seconds":1`, `"subtitle":0`, `"subtitle":0,"seconds":3601`, `"subtitle":-1,"seconds":1`, `"subtitle_file":0,"seconds":1`,
		`"subtitle":0,"subtitle_file":1,"seconds":1`, fmt.Sprintf(`"subtitle":0,"seconds":1,"timing":"%065d"`, 1),
	} {
		srv.WantError(422, "invalid", choosingCall(token, film, `{"audio":1,"delay":{%s}}`, delay))
	}
	srv.WantStatus(404, choosingCall(token, film, `{"audio":1,"delay":{"subtitle":2,"seconds":1}}`))
	srv.WantStatus(404, choosingCall(token, film, `{"delay":{"subtitle_file":%d,"seconds":1}}`, film))
	srv.WantFields(token, apitest.PlanPath(film), fields, untouched)
}

func TestDelayBelongsToTheBytesOfItsSubtitle(t *testing.T) {
	srv := newTestServer(t, twinTracks)
	token, film := srv.Login(srv.Ada).AccessToken, srv.Add(srv.Ada, teleplay.File{Name: "Boat (2020).mkv", Duration: 6000}).ID
	first := wantAdded(srv, token, film, "de.srt", "", oneCue("Hallo")).ID
	want := func(film, chosen int32, hasDelay bool) {
		t.Helper()
		delays := map[bool]string{true: fmt.Sprintf(`[{"seconds":1.5,"subtitle_file":%d}]`, chosen), false: "null"}[hasDelay]
		srv.WantFields(token, apitest.PlanPath(film), "chosen_subtitle_file delays offered_delays", fmt.Sprintf("%d %s null", chosen, delays))
	}
	srv.WantStatus(204, choosingCall(token, film, `{"subtitle_file":%d,"delay":{"subtitle_file":%[1]d,"seconds":1.5}}`, first))
	check.Must(srv.DB.ChangeFile(t.Context(), srv.Ada.ID, first, teleplay.FileChange{Name: new("Boat (2020).nl.srt")}))(t)
	want(film, first, true)
	want(srv.Add(srv.Ada, teleplay.File{Name: "Boat (2020) - 4K.mkv", Duration: 6001}).ID, first, true)

	longer := srv.Add(srv.Ada, teleplay.File{Name: "Boat (2020) - Extended.mkv", Duration: 7000}).ID
	want(longer, wantAdded(srv, token, longer, "de.srt", "", oneCue("Hallo")).ID, false)

	check.OK(t, srv.DB.TrashFile(t.Context(), srv.Ada.ID, first))
	want(film, wantAdded(srv, token, film, "de.srt", "", oneCue("Hallå")).ID, false)
	want(film, wantAdded(srv, token, film, "de.srt", "", oneCue("Hallo")).ID, true)
}

func TestDelayIsOfferedForTheNextEpisode(t *testing.T) {
	srv := newTestServer(t, twinTracks)
	token := srv.Login(srv.Ada).AccessToken
	var episodes, files []int32
	for _, name := range []string{"Harbour S01E01.mkv", "Harbour S01E02.mkv", "Harbour S01E03.mkv", "Pond S01E01.mkv"} {
		id := srv.Add(srv.Ada, teleplay.File{Name: name, Duration: 1500}).ID
		episodes, files = append(episodes, id), append(files, wantAdded(srv, token, id, "en.srt", "", oneCue(name)).ID)
	}
	const fields = "remembered delays offered_delays"
	srv.WantStatus(204, choosingCall(token, episodes[0], `{"delay":{"subtitle_file":%d,"seconds":-2}}`, files[0]))
	srv.WantStatus(204, choosingCall(token, episodes[0], `{"delay":{"subtitle":1,"seconds":4}}`))
	srv.WantFields(token, apitest.PlanPath(episodes[1]), fields,
		fmt.Sprintf(`null null [{"seconds":4,"subtitle":1},{"seconds":-2,"subtitle_file":%d}]`, files[1]))
	srv.WantFields(token, apitest.PlanPath(episodes[3]), fields, "null null null")

	srv.WantStatus(204, choosingCall(token, episodes[1], `{"delay":{"subtitle_file":%d,"seconds":0}}`, files[1]))
	srv.WantStatus(204, choosingCall(token, episodes[1], `{"delay":{"subtitle":1,"seconds":3}}`))
	srv.WantFields(token, apitest.PlanPath(episodes[2]), fields, `null null [{"seconds":3,"subtitle":1}]`)
	srv.WantFields(token, apitest.PlanPath(episodes[0]), "delays.0.seconds delays.1.seconds offered_delays", "4 -2 null")
}

func TestEachVersionKeepsItsOwnDelay(t *testing.T) {
	srv := newTestServer(t, twinTracks)
	token := srv.Login(srv.Ada).AccessToken
	var versions []int32
	for i, name := range []string{"Boat (2020).mkv", "Boat (2020) - 4K.mkv"} {
		versions = append(versions, srv.Add(srv.Ada, teleplay.File{Name: name, Duration: 6000}).ID)
		srv.WantStatus(204, choosingCall(token, versions[i], `{"delay":{"subtitle":0,"seconds":%d}}`, i+1))
	}
	for i, film := range versions {
		srv.WantFields(token, apitest.PlanPath(film), "delays.0.seconds", fmt.Sprint(i+1))
	}
}

func TestOffHidesForcedSubtitlesOfAFilmButNotOfASeries(t *testing.T) {
	srv := newTestServer(t, twinTracks)
	token := srv.Login(srv.Ada).AccessToken
	for name, stays := range map[string]bool{"Boat (2020).mkv": false, "Harbour S01E01.mkv": true} {
		film := srv.Add(srv.Ada, teleplay.File{Name: name, Duration: 6000}).ID
		forced := wantAdded(srv, token, film, "ja.forced.srt", "", oneCue("Hai")).ID
		srv.WantStatus(204, choosingCall(token, film, `{"subtitle":-1}`))
		srv.WantFields(token, apitest.PlanPath(film), "chosen_subtitle_file", map[bool]string{true: fmt.Sprint(forced), false: "null"}[stays])
	}
}

func TestNamesTellThePurposeOfSubtitleFiles(t *testing.T) {
	srv := newTestServer(t, twinTracks)
	token, film := srv.Login(srv.Ada).AccessToken, srv.Add(srv.Ada, teleplay.File{Name: "Boat (2020).mkv"}).ID
	wantAdded(srv, token, film, "de.srt", "", oneCue("Hallo"))
	wantAdded(srv, token, film, "de.sdh.srt", "", oneCue("[Wind] Hallo"))
	srv.WantFields(token, fmt.Sprintf("/api/files/%d/subtitles", film), "0.purpose 1.purpose", `null "deaf"`)
}
