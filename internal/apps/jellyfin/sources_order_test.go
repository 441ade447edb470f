package jellyfin_test

import (
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestSourceThatPlaysComesFirst(t *testing.T) {
	app, ids, files := newJellyfinLibrary(t)
	wantFirst := func(want string) {
		t.Helper()
		info := decodeRaw[jellyfinItem](app.Server, app.request("POST", "/Items/"+ids["Tide"]+"/PlaybackInfo", nil))
		for _, sources := range [][]jellyfinItem{app.item(ids["Tide"]).MediaSources, info.MediaSources} {
			check.Equal(t, len(sources), 2)
			check.Equal(t, sources[0].Name, want)
		}
	}
	wantFirst("2160p")
	best := check.Must(app.DB.File(t.Context(), app.Ada.ID, files["Tide (2001) 2160p.mkv"]))(t)
	check.OK(t, app.DB.MarkMissing(t.Context(), []int32{best.Message}, nil))
	wantFirst("1080p")
}
