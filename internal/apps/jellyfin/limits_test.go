package jellyfin_test

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/fasthttp/websocket"

	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
	"github.com/teleplay/teleplay/node/api"
)

func TestUnknownRoutesAreLoggedOnceWithoutIDs(t *testing.T) {
	var log bytes.Buffer
	srv := apitest.New(t, withJellyfin, func(o *apitest.Options) { o.Log = slog.New(slog.NewTextHandler(&log, nil)) })
	for _, id := range []string{"06d3f24624f2fb3ffe3882f8a4b101bd", "06d3f246-24f2-fb3f-fe38-82f8a4b101bd", strings.Repeat("f", 32)} {
		srv.WantRaw(404, withoutToken("/Items/"+id+"/Lyrics?api_key=secret"))
	}
	for i := range 120 {
		srv.WantRaw(404, withoutToken(fmt.Sprintf("/Unknown/%c%c", 'a'+i/26, 'a'+i%26)))
	}
	check.OK(t, srv.Stop())
	if text := log.String(); strings.Count(text, `route="GET /jellyfin/Items/{id}/Lyrics"`) != 1 ||
		strings.Count(text, "/Lyrics") != 1 || strings.Count(text, "route=") != 100 {
		t.Errorf("want 100 routes, and the first once without its id:\n%s", text)
	}
}

func TestEachLoginHasItsOwnLimitOfOpenReads(t *testing.T) {
	needs.RaceDetector(t)
	const limit = 64
	begun, finish := make(chan struct{}, limit), make(chan struct{})
	srv := apitest.New(t, func(o *apitest.Options) {
		o.Protocols = []api.Protocol{{Prefix: "/other", Mounts: []api.Mount{
			{Method: "GET", Path: "/quick", Effect: api.Reads, Handle: func(context.Context, api.Call) error { return nil }},
			{Method: "GET", Path: "/slow", Effect: api.Reads, Handle: func(context.Context, api.Call) error { begun <- struct{}{}; <-finish; return nil }},
		}}}
	})
	busy, other := srv.Login(srv.Ada).AccessToken, srv.Login(srv.Ada).AccessToken
	var reads sync.WaitGroup
	endReads := sync.OnceFunc(func() { close(finish); reads.Wait() })
	defer endReads()
	for range limit {
		reads.Go(func() { srv.WantRaw(200, apitest.Call{Method: "GET", Path: "/other/slow", Token: busy}) })
		select {
		case <-begun:
		case <-time.After(wait.Limit):
			t.Fatal("a read within the limit has not begun")
		}
	}
	srv.WantRaw(429, apitest.Call{Method: "GET", Path: "/other/quick", Token: busy})
	srv.WantRaw(200, apitest.Call{Method: "GET", Path: "/other/quick", Token: other})
	endReads()
	srv.WantRaw(200, apitest.Call{Method: "GET", Path: "/other/quick", Token: busy})
}

func TestSocketsAndTheirMessagesHaveLimits(t *testing.T) {
	srv := apitest.New(t, withJellyfin)
	app := quickConnect(srv, srv.Ada, 0, "tv")
	greeted := func() (*websocket.Conn, bool) {
		socket, response, err := websocket.DefaultDialer.DialContext(t.Context(), "ws://"+srv.Addr+"/jellyfin/socket?api_key="+app.token, nil)
		check.OK(t, err)
		t.Cleanup(func() { _ = socket.Close(); _ = response.Body.Close() })
		check.OK(t, socket.SetReadDeadline(time.Now().Add(wait.Limit)))
		_, _, err = socket.ReadMessage()
		return socket, err == nil
	}
	var last *websocket.Conn
	for i := range 32 {
		var ok bool
		if last, ok = greeted(); !ok {
			t.Fatalf("socket %d was closed", i+1)
		}
	}
	if _, ok := greeted(); ok {
		t.Error("a user has 33 sockets")
	}
	check.OK(t, last.WriteJSON(map[string]string{"MessageType": "KeepAlive", "Data": strings.Repeat("x", 4096)}))
	if _, answer, err := last.ReadMessage(); err == nil {
		t.Errorf("a message of more than 4 KiB got the answer %s", answer)
	}
}
