package api_test

import (
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"github.com/teleplay/teleplay/catalog/dbtest"
	"github.com/teleplay/teleplay/internal/media/subtitle"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func oneCue(text string) string { return "1\r\n00:00:01,000 --> 00:00:03,000\r\n" + text + "\r\n" }

func addingCall(token string, film int32, name, language, content string) apitest.Call {
	query := url.Values{"name": {name}, "language": {language}}.Encode()
	return apitest.Call{
		Method: "POST", Path: fmt.Sprintf("/api/files/%d/subtitles?%s", film, query), Token: token, Body: content,
		Header: http.Header{"Content-Type": {"application/octet-stream"}},
	}
}

type addedSubtitle struct {
	ID    int32
	Label string
}

func wantAdded(srv *apitest.Server, token string, film int32, name, language, content string) addedSubtitle {
	srv.T.Helper()
	return apitest.Decode[addedSubtitle](srv.T, srv.WantStatus(201, addingCall(token, film, name, language, content)))
}

func TestAddedSubtitlesGetTheNameOfTheirFilm(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.Limits.Off = true })
	token, films := srv.Login(srv.Ada).AccessToken, map[string]int32{}
	for i, c := range []struct{ film, name, language, wantName, wantLabel string }{
		{"Boat (2020).mkv", "whatever.SRT", "ger", "Boat (2020).de.srt", "German"},
		{"Boat (2020).mkv", "Boat.2020.WEB.German.srt", "", "Boat (2020).de.2.srt", "German (2)"},
		{"Boat (2020) - 4K.mkv", "de.vtt", "", "Boat (2020) - 4K.de.3.vtt", "German (3)"}, // the other version's two stay in its list
		{"Boat (2020).mkv", "Boat.en.forced.srt", "pt-br", "Boat (2020).pt-BR.forced.srt", "Brazilian Portuguese (forced)"},
		{"Boat (2020).mkv", "2_English [SDH].srt", "", "Boat (2020).en.SDH.srt", "English (SDH)"},
		{"Boat (2020).mkv", "Boat.hi.srt", "", "Boat (2020).hi.srt", "Hindi"},
		{"Boat (2020).mkv", "Boat.srt", "am", "Boat (2020).Amharic.srt", "Amharic"},
		{"Harbour.S01E02.720p.mkv", "Harbour.S01E03.fr.srt", "", "Harbour.S01E02.720p.fr.srt", "French"},
		{"Mr. Pond", "a.srt", "es", "Mr. Pond.es.srt", "Spanish"},
		{"Pond.1999", "a.srt", "es", "Pond.1999.es.srt", "Spanish"},
		{"IMG_0012.MOV", "a.srt", "zh-Hant", "IMG_0012.zh-Hant.srt", "Traditional Chinese"},
		{"Boat (2020)-trailer.mp4", "a.srt", "it", "Boat (2020)-trailer.it.srt", "Italian"},
		{"Reef (2001) cd2.avi", "a.srt", "it", "Reef (2001) cd2.it.srt", "Italian"},
		{"The Good German.mkv", "The Good German.srt", "en", "The Good German.en.srt", "English"},
	} {
		if films[c.film] == 0 {
			films[c.film] = srv.Add(srv.Ada, teleplay.File{Name: c.film, Kind: teleplay.Video}).ID
		}
		content := oneCue(fmt.Sprintf("Line %02d", i))
		added := wantAdded(srv, token, films[c.film], c.name, c.language, content)
		check.Equal(t, added.Label, c.wantLabel)
		srv.WantFields(token, fmt.Sprint("/api/files/", added.ID), "file_name", `"`+c.wantName+`"`)
		check.Equal(t, wantAdded(srv, token, films[c.film], "again.srt", "sv", content), added)
	}
	srv.WantFields(token, fmt.Sprintf("/api/files/%d/subtitles", films["Boat (2020) - 4K.mkv"]), "#", "7")
	srv.WantFields(token, "/api/uploads", "uploads.#", "0")
}

func TestSubtitlesAreAddedAsPeopleSaveThem(t *testing.T) {
	leader := newTestServer(t, func(o *apitest.Options) { o.Limits.Off = true })
	token, film := leader.Login(leader.Ada).AccessToken, leader.Add(leader.Ada, teleplay.File{Name: "Boat.mkv"}).ID
	const line = "Сегодня мы плывём к острову, а завтра вернёмся домой."
	script := "[Events]\nDialogue: 0,0:00:01.00,0:00:03.00,,,0,0,0,," + line + "\n[Fonts]\n"
	for i, srv := range []*apitest.Server{leader, leader.FollowerOverNetwork(func(*apitest.Options) {})} {
		for name, content := range map[string]string{
			"bom.srt":   "\ufeff" + oneCue(line),
			"wide.srt":  check.Must(unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(oneCue(line)))(t),
			"old.srt":   check.Must(charmap.Windows1251.NewEncoder().String(oneCue(line)))(t),
			"old.SUB":   "{25}{75}" + line + "\r\n",
			"fonts.Ass": script + strings.Repeat(strings.Repeat("A", 79)+"\n", []int{subtitle.MaxSize, 1 << 20}[i]/80),
		} {
			added := wantAdded(srv, token, film, name, "ru", content)
			if text := srv.WantStatus(200, apitest.GetWith(token, "/api/subtitles/%d", added.ID)).Bytes; !strings.Contains(string(text), line) {
				t.Errorf("%s is shown as %q", name, text)
			}
		}
	}
}

func TestWrongSubtitlesAreNotAdded(t *testing.T) {
	srv := newTestServer(t)
	token, film := srv.Login(srv.Ada).AccessToken, srv.Add(srv.Ada, teleplay.File{Name: "Boat.mkv"}).ID
	long := srv.Add(srv.Ada, teleplay.File{Name: strings.Repeat("a", 251) + ".mkv"}).ID
	song := srv.Add(srv.Ada, teleplay.File{Name: "Song.mp3", Kind: teleplay.Audio}).ID
	for _, c := range []struct {
		film                          int32
		name, language, content, want string
	}{
		{film, "Boat.srt", "", oneCue("Hello"), `"field":"language"`},
		{film, "Boat.de.srt", "nonsense", oneCue("Hello"), `"field":"language"`},
		{film, "Boat.de.zip", "", oneCue("Hello"), `"field":"name"`},
		{film, "Boat.de.srt", "", "", "no subtitles"},
		{film, "Boat.de.srt", "", "<html><!-- Not found --></html>", "no subtitles"},
		{film, "Boat.de.sub", "", "\x00\x00\x01\xba\x44\x00\x04\x00\x04\x01", "no subtitles"},
		{long, "Boat.de.srt", "", oneCue("Hello"), "too long"},
		{song, "Boat.de.srt", "", oneCue("Hello"), "Only a video"},
	} {
		if body := srv.WantError(422, "invalid", addingCall(token, c.film, c.name, c.language, c.content)).Bytes; !strings.Contains(string(body), c.want) {
			t.Errorf("%+v gets %s", c, body)
		}
	}
	large := addingCall(token, film, "Boat.de.srt", "", oneCue("Hello")+strings.Repeat(" ", subtitle.MaxSize))
	srv.WantError(413, "too_large", large)

	withoutLength := io.MultiReader(strings.NewReader(large.Body.(string)))
	chunked := check.Must(http.NewRequestWithContext(t.Context(), "POST", "http://"+srv.Addr+large.Path, withoutLength))(t)
	chunked.Header.Set("Authorization", "Bearer "+token)
	response := check.Must(srv.Client.Do(chunked))(t)
	defer response.Body.Close()
	check.Equal(t, response.StatusCode, 413)
	check.Equal(t, srv.Posts.SavedBytes(), 0)
}

func TestWhoAddsSubtitles(t *testing.T) {
	srv := newTestServer(t, apitest.JapaneseFilms)
	ada, bob, folder := srv.Login(srv.Ada).AccessToken, srv.Login(srv.Bob).AccessToken, srv.ShareWithBob()
	film := srv.Add(srv.Ada, teleplay.File{Name: "Boat (2020).mkv", Folder: folder}).ID
	kid := srv.AddProfile(ada, map[string]any{"name": "Kim", "folder_ids": []int32{folder}})
	child := srv.SwitchTo(srv.Login(srv.Ada).AccessToken, kid, "").AccessToken
	for _, token := range []string{bob, child, srv.LoginWithScope(srv.Ada, teleplay.ScopeWatch).AccessToken} {
		srv.WantFields(token, apitest.PlanPath(film), "can_add_subtitles", "null")
		srv.WantError(403, "forbidden", addingCall(token, film, "de.srt", "", oneCue("Hallo")))
	}
	srv.WantStatus(401, addingCall("", film, "de.srt", "", oneCue("Hallo")))

	check.OK(t, srv.DB.SetShares(t.Context(), srv.Ada.ID, folder, []teleplay.Share{{Member: srv.Bob.ID, CanAdd: true}}))
	srv.WantFields(bob, apitest.PlanPath(film), "can_add_subtitles", "true")
	added := wantAdded(srv, bob, film, "de.srt", "", oneCue("Hallo"))
	check.OK(t, srv.DB.SetShares(t.Context(), srv.Ada.ID, folder, nil))
	for _, token := range []string{ada, child} {
		srv.WantFields(token, fmt.Sprintf("/api/files/%d/subtitles", film), "# 0.id", fmt.Sprint("1 ", added.ID))
	}
	srv.WantStatus(404, addingCall(bob, film, "fr.srt", "", oneCue("Salut")))
}

func TestSubtitlesJoinAFilmOfAnAttachedChannel(t *testing.T) {
	srv := newTestServer(t)
	token, film := srv.Login(srv.Ada).AccessToken, dbtest.Attach(t, srv.DB, srv.Add(srv.Ada, teleplay.File{Name: "Boat (2020).mkv"}), -1001).ID
	added := wantAdded(srv, token, film, "de.srt", "", oneCue("Hallo"))
	srv.WantFields(token, fmt.Sprintf("/api/files/%d/subtitles", film), "# 0.id", fmt.Sprint("1 ", added.ID))
}
