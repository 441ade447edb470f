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

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/apps/jellyfin"
	"github.com/teleplay/teleplay/internal/media/convert"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/languages"
	"github.com/teleplay/teleplay/internal/texts/textstest"
	"github.com/teleplay/teleplay/node/api"
)

// wantTexts checks that a response has a Text for each of these fields, and that all of its Texts can be translated
// and say the same as their English fields.
func (srv *testServer) wantTexts(c call, fields ...string) {
	srv.t.Helper()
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
				must(srv.t, err)
				must(srv.t, textstest.Check(decode[texts.Message](srv.t, response{body: data}), sentence))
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
	a := srv.do(c)
	visit(decode[any](srv.t, a), nil)
	for _, field := range fields {
		if !seen[field] {
			srv.t.Errorf("%s %s: %s_text is missing in %s", c.method, c.path, field, a.body)
		}
	}
}

func TestSentencesHaveTexts(t *testing.T) {
	failures := []error{convert.ErrBusy, teleplay.ErrUnavailable, teleplay.ErrDenied, errors.New("a bug")}
	converter := &memoryConverter{before: func(_ context.Context, r convert.Request) error { return failures[int(r.Time)] }}
	srv := newTestServer(t, converter.use, func(o *options) { o.Protocols = []api.Protocol{jellyfin.Protocol(channel)} })
	safari := http.Header{"User-Agent": {"Mozilla/5.0 (iPhone) Safari/605"}}
	token := decode[login](t, srv.wantStatus(200, call{method: "POST", path: "/api/auth/web-link", body: map[string]any{"key": srv.key(srv.ada)}, header: safari})).AccessToken
	film := srv.upload(token, "Tide (2001).mkv", []byte("film"))
	for _, name := range []string{"Tide (2001)-deleted2.mkv", "Tide (2001).idx", "Tide (2001).pt-BR.forced.srt"} {
		srv.upload(token, name, []byte(name))
	}
	work := decode[struct{ Works []struct{ ID int32 } }](t, srv.wantStatus(200, getWith(token, "/api/works?kind=film"))).Works[0].ID

	follower := srv.anotherNode(converter.use, func(o *options) { o.Catalog, o.Peers = nil, connectToLeader(t, srv.api) })
	follower.wantStatus(200, call{method: "GET", path: "/ready"})
	for _, node := range []*testServer{srv, follower} {
		node.wantTexts(getWith("", "/api/files"), "detail")
		node.wantTexts(getWith(token, "/api/files/999"), "detail")
		node.wantTexts(getWith(token, "/api/stream/999"), "detail")
		node.wantTexts(call{method: "POST", path: "/api/profiles", token: token, body: map[string]any{"name": strings.Repeat("n", 100)}}, "detail")
		node.wantTexts(getWith(token, "/api/tv/search?q=%s", strings.Repeat("n", 300)), "detail", "message")
		for i := range failures {
			node.wantTexts(getWith(token, "%sindex.m3u8?start=%d", convertedPath(film), i), "detail")
		}
		node.wantTexts(getWith(token, "/api/auth/sessions"), "device_name")
		node.wantTexts(getWith(token, "/api/works/%d", work), "notes", "label")
		node.wantFields(token, fmt.Sprintf("/api/files/%d/subtitles", film), "0.label 0.language_name", `"Brazilian Portuguese (forced)" "Brazilian Portuguese"`)
	}
	if _, body := srv.open("/jellyfin/Items", nil); !strings.Contains(body, `"detail"`) || strings.Contains(body, "detail_text") {
		t.Errorf("an error of Jellyfin's API is %s", body)
	}
}

func TestPagesFollowTheBrowsersLanguage(t *testing.T) {
	srv := newTestServer(t)
	token := srv.login(srv.ada).AccessToken
	_, link := srv.addLink(token, map[string]any{"file_id": srv.upload(token, "Film.mp4", []byte("film"))})
	follower := srv.followerWith(forwardDirectly)
	for _, c := range []struct{ accept, tag, start string }{
		{"tlh, ar-EG;q=0.8, en;q=0.5", "ar", `<html lang="ar" dir="rtl">`},
		{"es;q=0.0,ru", "ru", `<html lang="ru">`},
		{"en-GB,ru;q=0.9", "en", `<html lang="en">`},
		{`"><;;,*`, "en", `<html lang="en">`},
	} {
		for path, text := range map[string]string{link: "Download", link + "x": "This link cannot be opened"} {
			_, page := follower.open(path, http.Header{"Accept-Language": {c.accept}})
			if !strings.Contains(page, c.start) || !strings.Contains(html.UnescapeString(page), languages.For(c.tag).T(text)) {
				t.Errorf("%s with %q: got %s", path, c.accept, page)
			}
		}
	}
}

func TestLinkPageTranslatesTheNumberOfAnEpisode(t *testing.T) {
	srv := newTestServer(t)
	token := srv.login(srv.ada).AccessToken
	_, link := srv.addLink(token, map[string]any{"file_id": srv.upload(token, "Tom & Tide S01E02.mp4", []byte("film"))})
	want := ">Tom &amp; Tide · " + languages.For("ru").T("S{season} E{episode}", texts.Values{"season": 1, "episode": 2}) + "</h1>"
	if _, page := srv.open(link, http.Header{"Accept-Language": {"ru"}}); !strings.Contains(page, want) || strings.Contains(page, "S1 E2") {
		t.Errorf("got %s, want %s in it", page, want)
	}
}
