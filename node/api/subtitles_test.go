package api_test

import (
	"context"
	"fmt"
	"io"
	"strings"
	"sync"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node/api"
)

type textStream struct{ *strings.Reader }

func (textStream) Ready(context.Context) error { return nil }
func (textStream) Close() error                { return nil }

// subtitleRequest adds a subtitle file, and returns the request for it.
func subtitleRequest(srv *apitest.Server, size int) apitest.Call {
	return apitest.GetWith(srv.Login(srv.Ada).AccessToken, "/api/subtitles/%d",
		srv.Add(srv.Ada, teleplay.File{Name: "a.srt", Kind: "document", Size: int64(size)}).ID)
}

// Two large subtitles are converted at a time, and usual ones do not wait for them.
func TestLargeSubtitlesWaitForEachOther(t *testing.T) {
	needs.RaceDetector(t)
	const size = 300 << 10
	opened, proceed := make(chan struct{}, 3), make(chan struct{})
	srv := newTestServer(t, func(o *apitest.Options) {
		o.Open = func(_ string, f teleplay.File, _ teleplay.Range) api.Stream {
			if f.Size == size {
				opened <- struct{}{}
				<-proceed
			}
			return textStream{strings.NewReader(strings.Repeat("a", size))}
		}
	})
	large, usual := subtitleRequest(srv, size), subtitleRequest(srv, 2000)
	var clients sync.WaitGroup
	clients.Go(func() { wantTogether(srv, 3, map[int]int{200: 3}, func(int) apitest.Call { return large }) })
	<-opened
	<-opened
	for range 20 {
		srv.WantStatus(200, usual)
	}
	if len(opened) != 0 {
		t.Error("3 large subtitles are converted at a time, want 2")
	}
	close(proceed)
	clients.Wait()
}

func TestSlowReadersOfSubtitlesBlockNobody(t *testing.T) {
	var text strings.Builder
	for i := range 1500 { // the result is larger than the buffers between the node and a client
		fmt.Fprintf(&text, "0:0:1 --> 0:0:2\n%d%s\n", i, strings.Repeat("&", 1000))
	}
	srv := newTestServer(t, func(o *apitest.Options) {
		o.Open = func(string, teleplay.File, teleplay.Range) api.Stream {
			return textStream{strings.NewReader(text.String())}
		}
	})
	large := subtitleRequest(srv, text.Len())
	slow := []apitest.Response{srv.Raw(large), srv.Raw(large)}
	want := srv.WantStatus(200, large).Bytes
	for i, a := range slow {
		if got, err := io.ReadAll(a.Body); err != nil || string(got) != string(want) {
			t.Errorf("slow client %d got %d bytes and the error %v, want %d bytes", i, len(got), err, len(want))
		}
		_ = a.Body.Close()
	}
}

func TestSubtitleFilesKeepTheirStyles(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	get := func(text, query string) []byte {
		f := srv.Add(srv.Ada, teleplay.File{Name: "Film.ru.ass", Kind: "document", Size: int64(len(text))})
		srv.Posts.Given.Store(f.Message, []byte(text))
		return srv.WantStatus(200, apitest.GetWith(token, "/api/subtitles/%d%s", f.ID, query)).Bytes
	}
	const style, dialogue = "Style: Default,Arial,20\r\n", "Dialogue: 0,0:00:01.00,0:00:02.00,,,0,0,0,,{\\pos(1,2)}\xcf\xf0\xe8\xe2\xe5\xf2\r\n"
	wantScript(t, get(style+dialogue, "?styled=1"), `0,0:00:01.00,0:00:02.00,Default,,0,0,0,,{\pos(1,2)}Привет`)
	for text, query := range map[string]string{style + dialogue: "", dialogue: "?styled=1", "0:0:1 --> 0:0:2\nПривет": "?styled=1"} {
		if got := string(get(text, query)); got != "WEBVTT\n\n00:00:01.000 --> 00:00:02.000\nПривет\n" {
			t.Errorf("%q with %q gave %q", text, query, got)
		}
	}
}
