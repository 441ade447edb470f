package api_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

// A look at a watched episode changes nothing, also after a seek and a long pause. A minute of playing begins a second viewing.
func TestShortLookAndSecondViewing(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	path := fmt.Sprint("/api/files/", srv.Add(srv.Ada, teleplay.File{Name: "Kite S01E01.mkv", Duration: 1500}).ID)
	srv.Add(srv.Ada, teleplay.File{Name: "Kite S01E02.mkv", Duration: 1500})
	const untouched = "[] [{Kite · S1 E2 false 0}]"
	wantRows := func(after any, want string) {
		t.Helper()
		type card struct {
			Label     string
			Completed bool
			Start     int `json:"start_at"`
		}
		home := apitest.Decode[struct {
			Started []card `json:"continue_watching"`
			NextUp  []card `json:"next_up"`
		}](t, srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/tv/browse", Token: token}))
		if got := fmt.Sprint(home.Started, home.NextUp); got != want {
			t.Errorf("after %v the rows are %s, want %s", after, got, want)
		}
	}
	for _, row := range []struct {
		seconds   time.Duration
		position  int
		keepalive bool
		want      string
	}{
		{0, 1500, false, untouched},
		{90, 0, true, untouched},
		{2, 900, false, untouched},
		{4, 904, false, untouched},
		{120, 904, true, untouched},
		{1, 1000, false, untouched},
		{50, 1050, false, untouched},
		{10, 1060, false, "[{Kite · S1 E1 true 1060}] []"},
	} {
		srv.Clock.Advance(row.seconds * time.Second)
		srv.WantStatus(200,
			apitest.Call{Method: "PUT", Path: path + "/progress", Token: token, Body: map[string]any{"position": row.position, "keepalive": row.keepalive}})
		wantRows(row.position, row.want)
	}
	srv.WantStatus(204, apitest.Call{Method: "POST", Path: path + "/dismiss", Token: token})
	wantRows("dismissing", "[] []")
	if !apitest.Decode[struct{ Completed bool }](t, srv.WantStatus(200, apitest.Call{Method: "GET", Path: path + "/progress", Token: token})).Completed {
		t.Error("dismissing has removed the mark")
	}
}
