package api_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"net/http"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/apps/jellyfin"
	"github.com/teleplay/teleplay/internal/media/convert"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/languages"
	"github.com/teleplay/teleplay/internal/texts/textstest"
	"github.com/teleplay/teleplay/node/api"
)

// wantTexts checks that a response has a Text for each of these fields, and that all of its Texts can be translated
// and say the same as their English fields.
func wantTexts(srv *apitest.Server, c apitest.Call, fields ...string) {
	srv.T.Helper()
	seen := map[string]bool{}
	var visit func(value, english any)
	visit = func(value, english any) {
		switch value := value.(type) {
		case []any:
			list, _ := english.([]any)
			list = append(list, make([]any, len(value))...)
			for i, v := range value {
				visit(v, list[i])
			}
		case map[string]any:
			if sentence, ok := english.(string); ok {
				data, err := json.Marshal(value)
				check.OK(srv.T, err)
				check.OK(srv.T, textstest.Check(apitest.Decode[texts.Message](srv.T, apitest.Response{Bytes: data}), sentence))
			}
			for name, v := range value {
				if field, ok := strings.CutSuffix(name, "_text"); ok {
					seen[field] = true
					visit(v, value[field])
				} else {
					visit(v, nil)
				}
			}
		}
	}
	a := srv.Do(c)
	visit(apitest.Decode[any](srv.T, a), nil)
	for _, field := range fields {
		if !seen[field] {
			srv.T.Errorf("%s %s: %s_text is missing in %s", c.Method, c.Path, field, a.Bytes)
		}
	}
}

func TestSentencesHaveTexts(t *testing.T) {
	failures := []error{convert.ErrBusy, teleplay.ErrUnavailable, teleplay.ErrDenied, errors.New("a bug")}
	converter := &apitest.MemoryConverter{Before: func(_ context.Context, r convert.Request) error { return failures[int(r.Time)] }}
	srv := newTestServer(t, converter.Use, func(o *apitest.Options) { o.Protocols = []api.Protocol{jellyfin.Protocol(apitest.Channel)} })
	safari := http.Header{"User-Agent": {"Mozilla/5.0 (iPhone) Safari/605"}}
	token := apitest.Decode[apitest.Login](t, srv.WantStatus(200,
		apitest.Call{Method: "POST", Path: "/api/auth/web-link", Body: map[string]any{"key": srv.Key(srv.Ada)}, Header: safari})).AccessToken
	film := uploadFile(srv, token, "Tide (2001).mkv", []byte("film"))
	for _, name := range []string{"Tide (2001)-deleted2.mkv", "Tide (2001).idx", "Tide (2001).pt-BR.forced.srt"} {
		uploadFile(srv, token, name, []byte(name))
	}
	work := apitest.Decode[struct{ Works []struct{ ID int32 } }](t, srv.WantStatus(200, apitest.GetWith(token, "/api/works?kind=film"))).Works[0].ID

	follower := srv.AnotherNode(converter.Use, func(o *apitest.Options) { o.Catalog, o.Peers = nil, apitest.ConnectToLeader(t, srv.API) })
	follower.WantStatus(200, apitest.Call{Method: "GET", Path: "/ready"})
	for _, node := range []*apitest.Server{srv, follower} {
		wantTexts(node, apitest.GetWith("", "/api/files"), "detail")
		wantTexts(node, apitest.GetWith(token, "/api/files/999"), "detail")
		wantTexts(node, apitest.GetWith(token, "/api/stream/999"), "detail")
		wantTexts(node, apitest.Call{Method: "POST", Path: "/api/profiles", Token: token, Body: map[string]any{"name": strings.Repeat("n", 100)}}, "detail")
		wantTexts(node, apitest.GetWith(token, "/api/tv/search?q=%s", strings.Repeat("n", 300)), "detail", "message")
		for i := range failures {
			wantTexts(node, apitest.GetWith(token, "%sindex.m3u8?start=%d", convertedPath(film), i), "detail")
		}
		wantTexts(node, apitest.GetWith(token, "/api/auth/sessions"), "device_name")
		wantTexts(node, apitest.GetWith(token, "/api/works/%d", work), "notes", "label")
		node.WantFields(token, fmt.Sprintf("/api/files/%d/subtitles", film),
			"0.label 0.language_name", `"Brazilian Portuguese (forced)" "Brazilian Portuguese"`)
	}
	if _, body := openPage(srv, "/jellyfin/Items", nil); !strings.Contains(body, `"detail"`) || strings.Contains(body, "detail_text") {
		t.Errorf("an error of Jellyfin's API is %s", body)
	}
}

func TestPagesFollowTheBrowsersLanguage(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	_, link := srv.AddLink(token, map[string]any{"file_id": uploadFile(srv, token, "Film.mp4", []byte("film"))})
	follower := followerWith(srv, forwardDirectly)
	for _, c := range []struct{ accept, tag, start string }{
		{"tlh, ar-EG;q=0.8, en;q=0.5", "ar", `<html lang="ar" dir="rtl">`},
		{"es;q=0.0,ru", "ru", `<html lang="ru">`},
		{"en-GB,ru;q=0.9", "en", `<html lang="en">`},
		{`"><;;,*`, "en", `<html lang="en">`},
	} {
		for path, text := range map[string]string{link: "Download", link + "x": "This link cannot be opened"} {
			_, page := openPage(follower, path, http.Header{"Accept-Language": {c.accept}})
			if !strings.Contains(page, c.start) || !strings.Contains(html.UnescapeString(page), languages.For(c.tag).T(text)) {
				t.Errorf("%s with %q: got %s", path, c.accept, page)
			}
		}
	}
}

func TestLinkPageTranslatesTheNumberOfAnEpisode(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	_, link := srv.AddLink(token, map[string]any{"file_id": uploadFile(srv, token, "Tom & Tide S01E02.mp4", []byte("film"))})
	want := ">Tom &amp; Tide · " + languages.For("ru").T("S{season} E{episode}", texts.Values{"season": 1, "episode": 2}) + "</h1>"
	if _, page := openPage(srv, link, http.Header{"Accept-Language": {"ru"}}); !strings.Contains(page, want) || strings.Contains(page, "S1 E2") {
		t.Errorf("got %s, want %s in it", page, want)
	}
}
