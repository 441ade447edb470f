package api_test

import (
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/convert"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func convertedPath(file int32) string {
	return fmt.Sprintf("/api/files/%d/converted/copy-stereo0/", file)
}

// A member of a shared folder plays a file with segments. The node that was asked calls its own converter.
func TestEachNodeSendsConvertedFilms(t *testing.T) {
	atLeader, atFollower := &apitest.MemoryConverter{}, &apitest.MemoryConverter{}
	srv := newTestServer(t, atLeader.Use)
	follower := srv.AnotherNode(atFollower.Use, func(o *apitest.Options) { o.Catalog, o.Peers = nil, apitest.ConnectToLeader(t, srv.API) })
	follower.WantStatus(200, apitest.Call{Method: "GET", Path: "/ready"})
	f, err := srv.DB.ChangeFile(t.Context(), srv.Ada.ID, srv.AddJoined(srv.Ada, "Film.mkv").ID, teleplay.FileChange{Folder: new(srv.ShareWithBob())})
	check.OK(t, err)
	token, base := srv.Login(srv.Bob).AccessToken, convertedPath(f.ID)
	for node, converter := range map[*apitest.Server]*apitest.MemoryConverter{srv: atLeader, follower: atFollower} {
		for query, token := range map[string]string{"": token, "&ticket=" + srv.Ticket(token, f.ID, "").Ticket: ""} {
			playlist := node.WantStatus(200, apitest.Call{Method: "GET", Path: base + "index.m3u8?viewer=v&start=5.5" + query, Token: token})
			fragment := node.WantStatus(200, apitest.Call{Method: "GET", Path: base + strings.Fields(string(playlist.Bytes))[1], Token: token})
			if !bytes.Equal(fragment.Bytes, apitest.TextFragment(1)) || fragment.Header.Get("Converted-By") != "B%C3%BCro" {
				t.Errorf("the playlist leads to %q, %v", fragment.Bytes, fragment.Header)
			}
			asked := converter.Take()
			isOneViewing := len(asked) == 2 && asked[0].Viewer == asked[1].Viewer && asked[1].User == srv.Bob.ID && !asked[1].Guest
			if !isOneViewing || asked[1].Time != 5.5 || asked[1].Output != "o1" ||
				asked[1].Version.String() != "copy-stereo0" || len(asked[1].File.Segments) != 2 {
				t.Errorf("the converter got %+v", asked)
			}
		}
	}
}

func TestAVersionHasOnlyThePartsOfItsContainer(t *testing.T) {
	converter := &apitest.MemoryConverter{}
	srv := newTestServer(t, converter.Use)
	token, file := srv.Login(srv.Ada).AccessToken, srv.NewObject(srv.Ada, "file")
	for _, part := range []string{"copy-ts/init.mp4", "copy-ts/stream.mp4", "copy-ts/1.m4s", "copy-ts/.ts", "copy/1.ts", "copy-zero/stream.mp4"} {
		srv.WantStatus(404, apitest.GetWith(token, "/api/files/%d/converted/%s", file, part))
	}
	a := srv.WantStatus(200, apitest.GetWith(token, "/api/files/%d/converted/copy-ts/1.ts", file))
	if asked := converter.Take(); len(asked) != 1 || !asked[0].Version.TS || asked[0].Number != 1 || a.Header.Get("Content-Type") != "video/mp2t" {
		t.Errorf("got the headers %v after the requests %+v", a.Header, asked)
	}
}

func TestPlaylistIsCompressed(t *testing.T) {
	srv := newTestServer(t)
	c := apitest.GetWith(srv.Login(srv.Ada).AccessToken, "%sindex.m3u8?viewer=v&other=x", convertedPath(srv.NewObject(srv.Ada, "file")))
	c.Header = http.Header{"Accept-Encoding": {"gzip, br"}}
	a := srv.WantStatus(200, c)
	r, err := gzip.NewReader(bytes.NewReader(a.Bytes))
	check.OK(t, err)
	if playlist, err := io.ReadAll(r); string(playlist) != "#EXTM3U\n1.m4s?viewer=v&output=o1\n" || err != nil || a.Header.Get("Content-Encoding") != "gzip" {
		t.Errorf("got %q, %v, %v", playlist, err, a.Header)
	}
}

func TestSingleStream(t *testing.T) {
	converter := &apitest.MemoryConverter{Left: make(chan string, 1)}
	srv := newTestServer(t, converter.Use, func(o *apitest.Options) { o.CORSOrigins = []string{"http://other.test"} })
	token, path := srv.Login(srv.Ada).AccessToken, convertedPath(srv.NewObject(srv.Ada, "file"))+"stream.mp4?start=7.9"
	for _, method := range []string{"HEAD", "GET"} {
		a := srv.WantStatus(200,
			apitest.Call{Method: method, Path: path, Token: token, Header: http.Header{"Origin": {"http://other.test"}, "Range": {"bytes=0-"}}})
		if a.Header.Get("Stream-Start") != "4.000" || !strings.Contains(a.Header.Get("Access-Control-Expose-Headers"), "Converted-By, Stream-Start") {
			t.Errorf("%s: got the headers %v", method, a.Header)
		}
		init, complete := bytes.CutSuffix(a.Bytes, append(apitest.TextFragment(1), apitest.TextFragment(2)...))
		if method == "GET" && (!bytes.Contains(init, []byte("elst")) || !complete) {
			t.Errorf("the stream is %q", a.Bytes)
		}
		left, asked := <-converter.Left, converter.Take()
		if last := asked[len(asked)-1]; left != last.Viewer || (last.Output == "o1") != (method == "GET") {
			t.Errorf("%s: %q has left after the requests %+v", method, left, asked)
		}
	}
}

func TestAFailedStreamDoesNotEndLikeACompleteOne(t *testing.T) {
	for name, converter := range map[string]*apitest.MemoryConverter{
		"a fragment breaks off": {Broken: 2},
		"a fragment is refused": {Before: func(_ context.Context, r convert.Request) error {
			return map[int]error{2: convert.ErrOutputChanged}[r.Number]
		}},
	} {
		srv := newTestServer(t, converter.Use)
		a := srv.Raw(apitest.GetWith(srv.Login(srv.Ada).AccessToken, "%sstream.mp4", convertedPath(srv.NewObject(srv.Ada, "file"))))
		if body, err := io.ReadAll(a.Body); !errors.Is(err, io.ErrUnexpectedEOF) || !bytes.Contains(body, []byte("segment 1\n")) {
			t.Errorf("%s: got %q, %v", name, body, err)
		}
		_ = a.Body.Close()
	}
}

func TestAPlayerStopsOnlyItsOwnConversion(t *testing.T) {
	converter := &apitest.MemoryConverter{Left: make(chan string, 1)}
	srv := newTestServer(t, converter.Use)
	f := srv.Add(srv.Ada, teleplay.File{Folder: srv.ShareWithBob(), Size: 10})
	ticket := func(u teleplay.User) string { return srv.Ticket(srv.Login(u).AccessToken, f.ID, "").Ticket }
	own := ticket(srv.Ada)
	srv.WantStatus(200, apitest.GetWith("", "%sstream.mp4?viewer=v&ticket=%s", convertedPath(f.ID), own))
	player := converter.Take()[0].Viewer
	for query, same := range map[string]bool{
		"v&ticket=" + own: true, "w&ticket=" + own: false, "v&ticket=" + ticket(srv.Ada): false, "v&ticket=" + ticket(srv.Bob): false,
	} {
		srv.WantStatus(204, apitest.Call{Method: "POST", Path: fmt.Sprintf("/api/files/%d/converted/stop?viewer=%s", f.ID, query)})
		if left := <-converter.Left; (left == player) != same {
			t.Errorf("%q has left, and the player is %q; must they be the same? %t", left, player, same)
		}
	}
}

func TestAConversionCountsAsAStreamUntilItsClientLeaves(t *testing.T) {
	waits := make(chan struct{})
	converter := &apitest.MemoryConverter{Left: make(chan string, 1), Before: func(ctx context.Context, r convert.Request) error {
		if r.Number == 1 {
			close(waits)
			<-ctx.Done()
		}
		return ctx.Err()
	}}
	srv := newTestServer(t, converter.Use, func(o *apitest.Options) { o.Limits.Streams = 1 })
	token, base := srv.Login(srv.Ada).AccessToken, convertedPath(srv.NewObject(srv.Ada, "file"))
	stream := srv.Raw(apitest.GetWith(token, "%sstream.mp4", base))
	<-waits
	srv.WantStatus(429, apitest.GetWith(token, "%s0.m4s", base))
	_ = stream.Body.Close()
	<-converter.Left
	srv.WantStatus(200, apitest.GetWith(token, "%s0.m4s", base))
}

func TestErrorsOfConvertedFilms(t *testing.T) {
	failures := map[int]*teleplay.Error{409: convert.ErrOutputChanged, 422: convert.ErrDamaged, 503: convert.ErrBusy}
	converter := &apitest.MemoryConverter{Before: func(_ context.Context, r convert.Request) error {
		if err := failures[int(r.Time)]; err != nil {
			return err
		}
		return nil
	}}
	var log logBuffer
	srv := newTestServer(t, converter.Use, logTo(&log), func(o *apitest.Options) { o.Limits.Streams = 1 })
	file := srv.NewObject(srv.Ada, "file")
	ticket, base := srv.Ticket(srv.Login(srv.Ada).AccessToken, file, "").Ticket, convertedPath(file)
	for status, failure := range failures {
		for _, part := range []string{"index.m3u8", "0.m4s", "stream.mp4"} {
			a := srv.WantError(status, failure.Code, apitest.GetWith("", "%s%s?start=%d&ticket=%s", base, part, status, ticket))
			if detail := apitest.Decode[apitest.ErrorResponse](t, a).Detail; detail != failure.Detail {
				t.Errorf("%s: the message is %q", part, detail)
			}
		}
	}
	for rest, status := range map[string]int{
		"3.m4s?": 404, "-1.m4s?": 404, "0.ts?": 404, "0?": 404, "99999999999.m4s?": 404,
		"stream.mp4?start=-1": 422, "stream.mp4?start=NaN": 422, "stream.mp4?start=1e9": 422, "index.m3u8?viewer=a%0Ab": 422,
	} {
		srv.WantStatus(status, apitest.GetWith("", "%s%s&ticket=%s", base, rest, ticket))
	}
	srv.WantStatus(404, apitest.GetWith("", "/api/files/%d/converted/721/init.mp4?ticket=%s", file, ticket))
	srv.AnotherNode(func(o *apitest.Options) { o.Converter = nil }).WantError(503, "no_converter", apitest.GetWith("", "%sinit.mp4?ticket=%s", base, ticket))
	if text := log.String(); strings.Contains(text, ticket[:20]) || !strings.Contains(text, "convert file") {
		t.Errorf("the log has the ticket, or lacks the failures: %s", text)
	}
}
