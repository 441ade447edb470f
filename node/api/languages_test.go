package api_test

import (
	"strings"
	"testing"
)

func TestEachPersonHasLanguages(t *testing.T) {
	srv := newTestServer(t)
	ada, bob := srv.login(srv.ada).AccessToken, srv.login(srv.bob).AccessToken
	put := func(body string) call { return call{method: "PUT", path: "/api/languages", token: ada, body: body} }
	const fields = "audio.# subtitles.# subtitle_mode offered.0.code offered.0.name"
	srv.wantFields(ada, "/api/languages", fields, `0 0 "forced" "sq" "Albanian"`)

	srv.wantStatus(200, put(`{"audio":["jpn","pt-br","ja"],"subtitles":["afr"],"subtitle_mode":"foreign"}`))
	for _, body := range []string{
		``, `{}`, `{"audio":[],"subtitle_mode":"forced"}`, `{"audio":[],"subtitles":[],"subtitle_mode":"never"}`,
		`{"audio":["en de"],"subtitles":[],"subtitle_mode":"forced"}`, `{"audio":[],"subtitles":[null],"subtitle_mode":"forced"}`,
		`{"audio":[` + strings.Repeat(`"en",`, 10) + `"en"],"subtitles":[],"subtitle_mode":"forced"}`,
	} {
		srv.wantError(422, "invalid", put(body))
	}
	srv.wantFields(ada, "/api/languages", "audio.0 audio.1 "+fields, `"ja" "pt-BR" 2 1 "foreign" "af" "Afrikaans"`)
	srv.wantFields(bob, "/api/languages", fields, `0 0 "forced" "sq" "Albanian"`)
}
