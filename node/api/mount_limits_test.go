package api_test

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

	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
	"github.com/teleplay/teleplay/node/api"
)

func TestUnknownRoutesAreLoggedOnceWithoutIDs(t *testing.T) {
	var log bytes.Buffer
	srv := newServer(t, withJellyfin, func(o *options) { o.Log = slog.New(slog.NewTextHandler(&log, nil)) })
	for _, id := range []string{"06d3f24624f2fb3ffe3882f8a4b101bd", "06d3f246-24f2-fb3f-fe38-82f8a4b101bd", strings.Repeat("f", 32)} {
		srv.wantRaw(404, withoutToken("/Items/"+id+"/Lyrics?api_key=secret"))
	}
	for i := range 120 {
		srv.wantRaw(404, withoutToken(fmt.Sprintf("/Unknown/%c%c", 'a'+i/26, 'a'+i%26)))
	}
	must(t, srv.stop())
	if text := log.String(); strings.Count(text, `route="GET /jellyfin/Items/{id}/Lyrics"`) != 1 || strings.Count(text, "/Lyrics") != 1 || strings.Count(text, "route=") != 100 {
		t.Errorf("want 100 routes, and the first once without its id:\n%s", text)
	}
}

func TestEachLoginHasItsOwnLimitOfOpenReads(t *testing.T) {
	needs.RaceDetector(t)
	const limit = 64
	begun, finish := make(chan struct{}, limit), make(chan struct{})
	srv := newServer(t, func(o *options) {
		o.Protocols = []api.Protocol{{Prefix: "/other", Mounts: []api.Mount{
			{Method: "GET", Path: "/quick", Effect: api.Reads, Handle: func(context.Context, api.Call) error { return nil }},
			{Method: "GET", Path: "/slow", Effect: api.Reads, Handle: func(context.Context, api.Call) error { begun <- struct{}{}; <-finish; return nil }},
		}}}
	})
	busy, other := srv.login(srv.ada).AccessToken, srv.login(srv.ada).AccessToken
	var reads sync.WaitGroup
	endReads := sync.OnceFunc(func() { close(finish); reads.Wait() })
	defer endReads()
	for range limit {
		reads.Go(func() { srv.wantRaw(200, call{method: "GET", path: "/other/slow", token: busy}) })
		select {
		case <-begun:
		case <-time.After(wait.Limit):
			t.Fatal("a read within the limit has not begun")
		}
	}
	srv.wantRaw(429, call{method: "GET", path: "/other/quick", token: busy})
	srv.wantRaw(200, call{method: "GET", path: "/other/quick", token: other})
	endReads()
	srv.wantRaw(200, call{method: "GET", path: "/other/quick", token: busy})
}

func TestSocketsAndTheirMessagesHaveLimits(t *testing.T) {
	srv := newServer(t, withJellyfin)
	app := srv.quickConnect(srv.ada, 0, "tv")
	greeted := func() (*websocket.Conn, bool) {
		socket, response, err := websocket.DefaultDialer.DialContext(t.Context(), "ws://"+srv.addr+"/jellyfin/socket?api_key="+app.token, nil)
		must(t, err)
		t.Cleanup(func() { _ = socket.Close(); _ = response.Body.Close() })
		must(t, socket.SetReadDeadline(time.Now().Add(wait.Limit)))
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
	must(t, last.WriteJSON(map[string]string{"MessageType": "KeepAlive", "Data": strings.Repeat("x", 4096)}))
	if _, answer, err := last.ReadMessage(); err == nil {
		t.Errorf("a message of more than 4 KiB got the answer %s", answer)
	}
}
