package api_test

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/iotest"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/media/convert"
	"github.com/teleplay/teleplay/internal/media/playback"
)

// memoryConverter makes films of three fragments of four seconds each. Each fragment has a line of text.
type memoryConverter struct {
	before func(context.Context, convert.Request) error // may delay or refuse a request
	broken int                                          // a fragment above 0 that fails after its first bytes
	left   chan string                                  // gets the viewers of Leave

	mu       sync.Mutex
	requests []convert.Request
}

func mp4Box(kind string, content ...[]byte) []byte {
	all := slices.Concat(content...)
	return slices.Concat(binary.BigEndian.AppendUint32(nil, uint32(8+len(all))), []byte(kind), all)
}

// initSection has one track with 1000 ticks a second.
var initSection = append(mp4Box("ftyp", []byte("iso5")), mp4Box("moov", mp4Box("trak", mp4Box("mdia", mp4Box("mdhd", binary.BigEndian.AppendUint32(make([]byte, 12), 1000)))))...)

func textFragment(n int) []byte {
	return append(mp4Box("moof"), mp4Box("mdat", fmt.Appendf(nil, "segment %d\n", n))...)
}

func (c *memoryConverter) Get(ctx context.Context, r convert.Request) (convert.Response, error) {
	c.mu.Lock()
	c.requests = append(c.requests, r)
	c.mu.Unlock()
	if c.before != nil {
		if err := c.before(ctx, r); err != nil {
			return convert.Response{}, err
		}
	}
	out := convert.Response{Node: "Büro", Output: "o1", Number: min(int(r.Time/4), 2), Segments: 3}
	body := initSection
	switch r.Kind {
	case convert.Playlist:
		body = []byte("#EXTM3U\n1.m4s?" + r.Query + "&output=o1\n")
	case convert.Preview: // only the first minute is not in the cache
		body = []byte(map[bool]string{true: "jpeg"}[r.Time >= 60])
	case convert.Photo:
		body = []byte("photo")
	case convert.Fragment:
		if out.Number, body = r.Number, textFragment(r.Number); r.Number >= out.Segments {
			return convert.Response{}, teleplay.ErrNotFound
		}
	}
	out.Start, out.Size, out.Body = float64(4*out.Number), int64(len(body)), io.NopCloser(iotest.DataErrReader(bytes.NewReader(body)))
	if r.Kind == convert.Fragment && r.Number > 0 && r.Number == c.broken {
		out.Body = io.NopCloser(iotest.DataErrReader(io.MultiReader(bytes.NewReader(body[:3]), iotest.ErrReader(errOffline))))
	}
	return out, nil
}

func (c *memoryConverter) Leave(viewer string) {
	if c.left != nil {
		c.left <- viewer
	}
}

func (c *memoryConverter) Converters(string) playback.Converters {
	return playback.Converters{Sound: true, Picture: true}
}

func (c *memoryConverter) use(o *options) { o.Converter = c }

// take returns the requests since the last call.
func (c *memoryConverter) take() (list []convert.Request) {
	c.mu.Lock()
	defer c.mu.Unlock()
	list, c.requests = c.requests, nil
	return list
}

func convertedPath(file int32) string {
	return fmt.Sprintf("/api/files/%d/converted/copy-stereo0/", file)
}

// A member of a shared folder plays a file with segments. The node that was asked calls its own converter.
func TestEachNodeSendsConvertedFilms(t *testing.T) {
	atLeader, atFollower := &memoryConverter{}, &memoryConverter{}
	srv := newTestServer(t, atLeader.use)
	follower := srv.anotherNode(atFollower.use, func(o *options) { o.Catalog, o.Peers = nil, connectToLeader(t, srv.api) })
	follower.wantStatus(200, call{method: "GET", path: "/ready"})
	f, err := srv.db.ChangeFile(t.Context(), srv.ada.ID, srv.addJoined(srv.ada, "Film.mkv").ID, teleplay.FileChange{Folder: new(srv.shareWithBob())})
	must(t, err)
	token, base := srv.login(srv.bob).AccessToken, convertedPath(f.ID)
	for node, converter := range map[*testServer]*memoryConverter{srv: atLeader, follower: atFollower} {
		for query, token := range map[string]string{"": token, "&ticket=" + srv.ticket(token, f.ID, "").Ticket: ""} {
			playlist := node.wantStatus(200, call{method: "GET", path: base + "index.m3u8?viewer=v&start=5.5" + query, token: token})
			fragment := node.wantStatus(200, call{method: "GET", path: base + strings.Fields(string(playlist.body))[1], token: token})
			if !bytes.Equal(fragment.body, textFragment(1)) || fragment.Header.Get("Converted-By") != "B%C3%BCro" {
				t.Errorf("the playlist leads to %q, %v", fragment.body, fragment.Header)
			}
			asked := converter.take()
			if len(asked) != 2 || asked[0].Viewer != asked[1].Viewer || asked[1].Time != 5.5 || asked[1].Output != "o1" || asked[1].User != srv.bob.ID || asked[1].Guest ||
				asked[1].Version.String() != "copy-stereo0" || len(asked[1].File.Segments) != 2 {
				t.Errorf("the converter got %+v", asked)
			}
		}
	}
}

// An older leader does not know the routes. Tickets work without it, and other requests get status 404, after which
// players play the file directly.
func TestConvertedFilmsBehindAnOlderLeader(t *testing.T) {
	srv := newTestServer(t)
	token, f := srv.login(srv.ada).AccessToken, srv.add(srv.ada, teleplay.File{Size: 10})
	follower := srv.followerWith(func(n int, leader fasthttp.RequestHandler, req *fasthttp.Request, resp *fasthttp.Response) error {
		req.SetRequestURI(strings.NewReplacer("/converted/", "/unknown/", "playback-plan", "unknown").Replace(string(req.RequestURI())))
		return forwardDirectly(n, leader, req, resp)
	})
	for path, want := range map[string]int{
		fmt.Sprintf("/api/files/%d/playback-plan", f.ID):                           404,
		convertedPath(f.ID) + "0.m4s":                                              404,
		convertedPath(f.ID) + "0.m4s?ticket=" + srv.ticket(token, f.ID, "").Ticket: 200,
		fmt.Sprintf("/api/stream/%d", f.ID):                                        200,
	} {
		if got := follower.do(call{method: "GET", path: path, token: token}).StatusCode; got != want {
			t.Errorf("%.60s: got status %d, want %d", path, got, want)
		}
	}
}

func TestAVersionHasOnlyThePartsOfItsContainer(t *testing.T) {
	converter := &memoryConverter{}
	srv := newTestServer(t, converter.use)
	token, file := srv.login(srv.ada).AccessToken, srv.newObject(srv.ada, "file")
	for _, part := range []string{"copy-ts/init.mp4", "copy-ts/stream.mp4", "copy-ts/1.m4s", "copy-ts/.ts", "copy/1.ts"} {
		srv.wantStatus(404, getWith(token, "/api/files/%d/converted/%s", file, part))
	}
	a := srv.wantStatus(200, getWith(token, "/api/files/%d/converted/copy-ts/1.ts", file))
	if asked := converter.take(); len(asked) != 1 || !asked[0].Version.TS || asked[0].Number != 1 || a.Header.Get("Content-Type") != "video/mp2t" {
		t.Errorf("got the headers %v after the requests %+v", a.Header, asked)
	}
}

func TestPlaylistIsCompressed(t *testing.T) {
	srv := newTestServer(t)
	c := getWith(srv.login(srv.ada).AccessToken, "%sindex.m3u8?viewer=v&other=x", convertedPath(srv.newObject(srv.ada, "file")))
	c.header = http.Header{"Accept-Encoding": {"gzip, br"}}
	a := srv.wantStatus(200, c)
	r, err := gzip.NewReader(bytes.NewReader(a.body))
	must(t, err)
	if playlist, err := io.ReadAll(r); string(playlist) != "#EXTM3U\n1.m4s?viewer=v&output=o1\n" || err != nil || a.Header.Get("Content-Encoding") != "gzip" {
		t.Errorf("got %q, %v, %v", playlist, err, a.Header)
	}
}

func TestSingleStream(t *testing.T) {
	converter := &memoryConverter{left: make(chan string, 1)}
	srv := newTestServer(t, converter.use, func(o *options) { o.CORSOrigins = []string{"http://other.test"} })
	token, path := srv.login(srv.ada).AccessToken, convertedPath(srv.newObject(srv.ada, "file"))+"stream.mp4?start=7.9"
	for _, method := range []string{"HEAD", "GET"} {
		a := srv.wantStatus(200, call{method: method, path: path, token: token, header: http.Header{"Origin": {"http://other.test"}, "Range": {"bytes=0-"}}})
		if a.Header.Get("Stream-Start") != "4.000" || !strings.Contains(a.Header.Get("Access-Control-Expose-Headers"), "Converted-By, Stream-Start") {
			t.Errorf("%s: got the headers %v", method, a.Header)
		}
		init, complete := bytes.CutSuffix(a.body, append(textFragment(1), textFragment(2)...))
		if method == "GET" && (!bytes.Contains(init, []byte("elst")) || !complete) {
			t.Errorf("the stream is %q", a.body)
		}
		left, asked := <-converter.left, converter.take()
		if last := asked[len(asked)-1]; left != last.Viewer || (last.Output == "o1") != (method == "GET") {
			t.Errorf("%s: %q has left after the requests %+v", method, left, asked)
		}
	}
}

func TestAFailedStreamDoesNotEndLikeACompleteOne(t *testing.T) {
	for name, converter := range map[string]*memoryConverter{
		"a fragment breaks off": {broken: 2},
		"a fragment is refused": {before: func(_ context.Context, r convert.Request) error {
			return map[int]error{2: convert.ErrOutputChanged}[r.Number]
		}},
	} {
		srv := newTestServer(t, converter.use)
		a := srv.raw(getWith(srv.login(srv.ada).AccessToken, "%sstream.mp4", convertedPath(srv.newObject(srv.ada, "file"))))
		if body, err := io.ReadAll(a.Body); !errors.Is(err, io.ErrUnexpectedEOF) || !bytes.Contains(body, []byte("segment 1\n")) {
			t.Errorf("%s: got %q, %v", name, body, err)
		}
		_ = a.Body.Close()
	}
}

func TestAPlayerStopsOnlyItsOwnConversion(t *testing.T) {
	converter := &memoryConverter{left: make(chan string, 1)}
	srv := newTestServer(t, converter.use)
	f := srv.add(srv.ada, teleplay.File{Folder: srv.shareWithBob(), Size: 10})
	ticket := func(u teleplay.User) string { return srv.ticket(srv.login(u).AccessToken, f.ID, "").Ticket }
	own := ticket(srv.ada)
	srv.wantStatus(200, getWith("", "%sstream.mp4?viewer=v&ticket=%s", convertedPath(f.ID), own))
	player := converter.take()[0].Viewer
	for query, same := range map[string]bool{"v&ticket=" + own: true, "w&ticket=" + own: false, "v&ticket=" + ticket(srv.ada): false, "v&ticket=" + ticket(srv.bob): false} {
		srv.wantStatus(204, call{method: "POST", path: fmt.Sprintf("/api/files/%d/converted/stop?viewer=%s", f.ID, query)})
		if left := <-converter.left; (left == player) != same {
			t.Errorf("%q has left, and the player is %q; must they be the same? %t", left, player, same)
		}
	}
}

func TestAConversionCountsAsAStreamUntilItsClientLeaves(t *testing.T) {
	waits := make(chan struct{})
	converter := &memoryConverter{left: make(chan string, 1), before: func(ctx context.Context, r convert.Request) error {
		if r.Number == 1 {
			close(waits)
			<-ctx.Done()
		}
		return ctx.Err()
	}}
	srv := newTestServer(t, converter.use, func(o *options) { o.Limits.Streams = 1 })
	token, base := srv.login(srv.ada).AccessToken, convertedPath(srv.newObject(srv.ada, "file"))
	stream := srv.raw(getWith(token, "%sstream.mp4", base))
	<-waits
	srv.wantStatus(429, getWith(token, "%s0.m4s", base))
	_ = stream.Body.Close()
	<-converter.left
	srv.wantStatus(200, getWith(token, "%s0.m4s", base))
}

func TestErrorsOfConvertedFilms(t *testing.T) {
	failures := map[int]*teleplay.Error{409: convert.ErrOutputChanged, 422: convert.ErrDamaged, 503: convert.ErrBusy}
	converter := &memoryConverter{before: func(_ context.Context, r convert.Request) error {
		if err := failures[int(r.Time)]; err != nil {
			return err
		}
		return nil
	}}
	var log logBuffer
	srv := newTestServer(t, converter.use, logTo(&log), func(o *options) { o.Limits.Streams = 1 })
	file := srv.newObject(srv.ada, "file")
	ticket, base := srv.ticket(srv.login(srv.ada).AccessToken, file, "").Ticket, convertedPath(file)
	for status, failure := range failures {
		for _, part := range []string{"index.m3u8", "0.m4s", "stream.mp4"} {
			a := srv.wantError(status, failure.Code, getWith("", "%s%s?start=%d&ticket=%s", base, part, status, ticket))
			if detail := decode[errorResponse](t, a).Detail; detail != failure.Detail {
				t.Errorf("%s: the message is %q", part, detail)
			}
		}
	}
	for rest, status := range map[string]int{
		"3.m4s?": 404, "-1.m4s?": 404, "0.ts?": 404, "0?": 404, "99999999999.m4s?": 404,
		"stream.mp4?start=-1": 422, "stream.mp4?start=NaN": 422, "stream.mp4?start=1e9": 422, "index.m3u8?viewer=a%0Ab": 422,
	} {
		srv.wantStatus(status, getWith("", "%s%s&ticket=%s", base, rest, ticket))
	}
	srv.wantStatus(404, getWith("", "/api/files/%d/converted/721/init.mp4?ticket=%s", file, ticket))
	srv.anotherNode(func(o *options) { o.Converter = nil }).wantError(503, "no_converter", getWith("", "%sinit.mp4?ticket=%s", base, ticket))
	if text := log.String(); strings.Contains(text, ticket[:20]) || !strings.Contains(text, "convert file") {
		t.Errorf("the log has the ticket, or lacks the failures: %s", text)
	}
}
