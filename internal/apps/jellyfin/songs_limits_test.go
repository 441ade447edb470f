package jellyfin_test

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/dbtest"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/node/api"
)

func TestJellyfinSongsAndFilmsThroughAFollower(t *testing.T) {
	change := func(o *apitest.Options) {
		withJellyfin(o)
		o.StoredFacts = func(_ context.Context, _ int32, f teleplay.File) (found facts.Facts, _ error) {
			if f.Kind == teleplay.Video {
				found = facts.Facts{Container: "avi", Duration: 60, Streams: 1, Video: []facts.Track{{Codec: "mpeg4", Width: 640, Height: 360, FrameRate: 25}}}
			}
			return found, nil
		}
	}
	srv := apitest.New(t, change)
	addMusic(srv, 0, "Ash/Night/Owls/Folk")
	srv.Add(srv.Ada, teleplay.File{Name: "Tide (2001).avi", Kind: teleplay.Video, Size: 1000})
	app := quickConnect(srv, srv.Ada, 0, "tv")
	ids := app.ids()
	const kodi = `{"DeviceProfile": {"Name": "Kodi", "DirectPlayProfiles": [{"Type": "Video", "Container": "mp4"}],
		"TranscodingProfiles": [{"Type": "Video", "Protocol": "hls", "Container": "ts", "VideoCodec": "h264"}]}}`
	node := srv.FollowerOverNetwork(change)
	song := answerTo(node, app.request("GET", "/Audio/"+ids["Ash"]+"/universal?Container=aac", nil))
	film := decodeRaw[jellyfinItem](node, app.request("POST", "/Items/"+ids["Tide"]+"/PlaybackInfo", kodi)).MediaSources[0].TranscodingURL
	if !strings.HasPrefix(song, "302") || !strings.Contains(film, "/master.m3u8") {
		t.Errorf("got %.20q and %.60q, want a redirect and the multivariant playlist", song, film)
	}
}

func TestJellyfinSongTicketEndsWithTheID(t *testing.T) {
	srv := apitest.New(t, withJellyfin)
	addMusic(srv, 0, "Ash/Night/Owls/Folk")
	app := quickConnect(srv, srv.Ada, 0, "tv")
	id := app.item(app.ids()["Ash"]).ID
	srv.Clock.Advance(23 * time.Hour)
	_, path, _ := strings.Cut(string(srv.WantRaw(200, withoutToken("/Audio/"+id+"/main.m3u8?audioCodec=mp3"))), "../..")
	if !strings.Contains(path, "/song-aac-") {
		t.Errorf("without an encoder for MP3, the address is %.60s", path)
	}
	srv.WantRaw(200, withoutToken(strings.TrimSpace(path)))
	srv.Clock.Advance(2 * time.Hour)
	srv.WantRaw(401, withoutToken(strings.TrimSpace(path)))
}

func TestJellyfinSongThatIsAttachedIsReadOnceAndNotForHEAD(t *testing.T) {
	var reads, opens atomic.Int32
	srv := apitest.New(t, withJellyfin, func(o *apitest.Options) {
		open := o.Open
		o.Opened = func(context.Context, teleplay.File) { opens.Add(1) }
		o.Open = func(client string, f teleplay.File, r teleplay.Range) api.Stream {
			reads.Add(1)
			f.Address = teleplay.File{}.Address
			return open(client, f, r)
		}
	})
	addMusic(srv, 0, "Ash/Night/Owls/Folk")
	for _, f := range check.Must(srv.DB.Files(t.Context(), srv.Ada.ID, teleplay.FileQuery{PerPage: 10}))(t).Files {
		dbtest.Attach(t, srv.DB, f, -1001)
	}
	app := quickConnect(srv, srv.Ada, 0, "tv")
	path := "/Audio/" + app.ids()["Ash"] + "/universal?Container=aac"
	srv.WantRaw(200, app.request("HEAD", path, nil))
	if reads.Load() != 0 || opens.Load() != 0 {
		t.Errorf("HEAD has caused %d reads and %d openings", reads.Load(), opens.Load())
	}
	for _, wantReads := range []bool{true, false} {
		srv.WantRaw(302, app.request("GET", path, nil))
		if n := reads.Swap(0); n > 0 != wantReads || opens.Load() == 0 {
			t.Errorf("GET has caused %d reads and %d openings", n, opens.Load())
		}
	}
}
