package api_test

import (
	"bufio"
	"context"
	"fmt"
	"net/http"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
	"github.com/teleplay/teleplay/node/api"
)

// eventReader reads the server-sent events of GET /api/events.
type eventReader struct {
	t        *testing.T
	response response
	events   chan event
}

type event struct{ id, name, data string }

func (srv *testServer) openEvents(token, last string) *eventReader {
	srv.t.Helper()
	h := http.Header{}
	if last != "" {
		h.Set("Last-Event-ID", last)
	}
	f := &eventReader{t: srv.t, response: srv.raw(call{method: "GET", path: "/api/events", token: token, header: h}), events: make(chan event, 64)}
	if f.response.StatusCode != 200 || f.response.Header.Get("Content-Type") != "text/event-stream" {
		srv.t.Fatalf("GET /api/events: want status 200 and text/event-stream, got status %d and the headers %v", f.response.StatusCode, f.response.Header)
	}
	go func() {
		defer close(f.events)
		var e event
		for s := bufio.NewScanner(f.response.Body); s.Scan(); {
			switch k, v, _ := strings.Cut(s.Text(), ": "); {
			case s.Text() == "":
				if e != (event{}) {
					f.events <- e
				}
				e = event{}
			case k == "id":
				e.id = v
			case k == "event":
				e.name = v
			case k == "data":
				e.data = v
			}
		}
	}()
	srv.t.Cleanup(f.close)
	return f
}

func (f *eventReader) close() {
	_ = f.response.Body.Close()
	for range f.events {
	}
}

// untilEnd waits until the server ends the stream, and returns the remaining events.
func (f *eventReader) untilEnd() (rest []event) {
	f.t.Helper()
	for limit := time.After(wait.Limit); ; {
		select {
		case e, open := <-f.events:
			if !open {
				return rest
			}
			rest = append(rest, e)
		case <-limit:
			f.t.Fatal("the event stream is still open")
		}
	}
}

// next returns the next event of the stream. It checks the event against openapi.json.
func (f *eventReader) next() event {
	f.t.Helper()
	select {
	case e, ok := <-f.events:
		if !ok {
			f.t.Fatal("the event stream ended")
		}
		checkEvent(f.t, e)
		return e
	case <-time.After(wait.Limit):
		f.t.Fatal("the event stream sent no event")
	}
	return event{}
}

func (f *eventReader) want(name, part string) event {
	f.t.Helper()
	e := f.next()
	if e.name != name || !strings.Contains(e.data, part) {
		f.t.Fatalf("the event stream sent the event %+v, want the event %s with %s in its data", e, name, part)
	}
	return e
}

func TestEvents(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t)
	l := srv.login(srv.ada)
	f := srv.openEvents(l.AccessToken, "")
	start := f.next()
	if start.name != "" || start.id == "" {
		t.Fatalf("the stream starts with %+v, want only an ID", start)
	}
	file := srv.add(srv.ada, teleplay.File{Size: 10})
	first := f.want("file", fmt.Sprintf(`{"action":"added","id":%d,"file":{"id":%d,`, file.ID, file.ID))
	srv.add(srv.bob, teleplay.File{Size: 10}) // Ada gets no event for Bob's file
	folder, err := srv.db.AddFolder(t.Context(), srv.ada.ID, "Films", 0)
	must(t, err)
	f.want("folder", fmt.Sprintf(`{"action":"added","id":%d,"folder":{"id":%d,`, folder.ID, folder.ID))
	srv.wantStatus(200, call{method: "PUT", path: fmt.Sprintf("/api/files/%d/progress", file.ID), body: map[string]any{"position": 7}, token: l.AccessToken})
	f.want("progress", fmt.Sprintf(`"file_id":%d,"position":7`, file.ID))
	must(t, srv.db.TrashFile(t.Context(), srv.ada.ID, file.ID))
	removed := f.want("file", fmt.Sprintf(`{"action":"removed","id":%d,"file":null}`, file.ID))

	// A client that sends the ID of an event in Last-Event-ID gets only the events after that one.
	again := srv.openEvents(l.AccessToken, first.id)
	again.want("folder", "added") // the event about the watching progress of a deleted file is not sent
	if e := again.next(); e != removed {
		t.Errorf("after the client had connected again, it got the event %+v, want %+v", e, removed)
	}
	srv.wantError(401, "unauthenticated", call{method: "GET", path: "/api/events"})
}

// A client that opens its event stream again and again, also after a restart of the node, gets each
// event exactly once.
func TestEventsContinueAfterReconnect(t *testing.T) {
	needs.RaceDetector(t)
	database := "sqlite:///" + filepath.Join(t.TempDir(), "teleplay.db")
	srv := newTestServerWithDB(t, database)
	token := srv.login(srv.ada).AccessToken
	last := srv.openEvents(token, "").next().id
	start, err := strconv.Atoi(last)
	must(t, err)
	const many = 230 // number of events, more than the API reads from the library in one query
	for i := range many {
		if i%10 == 0 {
			_, err := srv.db.AddFolder(t.Context(), srv.ada.ID, fmt.Sprint("Films ", i), 0)
			must(t, err)
			continue
		}
		srv.add(srv.ada, teleplay.File{Size: 10})
	}
	for i := 0; i < many; {
		f := srv.openEvents(token, last)
		for range min(90, many-i) {
			e := f.next()
			if i++; e.id != strconv.Itoa(start+i) {
				t.Fatalf("the event after number %s has the wrong number %s", last, e.id)
			}
			last = e.id
		}
		f.close()
		if i == 180 {
			must(t, srv.stop())
			must(t, srv.db.Close())
			srv.db, err = catalog.Open(t.Context(), catalog.Options{URL: database, Now: srv.clock.now})
			must(t, err)
			t.Cleanup(func() { _ = srv.db.Close() })
			srv = srv.anotherNode()
		}
	}
	f := srv.openEvents(token, last)
	srv.add(srv.ada, teleplay.File{Size: 10})
	if e := f.next(); e.id != strconv.Itoa(start+many+1) {
		t.Errorf("the event after number %s has the wrong number %s", last, e.id)
	}
}

// In this test, 120 outdated events come before the newest one: they are about the progress of
// files that were moved to the trash later. The client must get the newest event, and none of the
// outdated ones.
func TestEventsAfterManyOutdatedOnes(t *testing.T) {
	srv := newTestServer(t)
	token := srv.login(srv.ada).AccessToken
	folder, err := srv.db.AddFolder(t.Context(), srv.ada.ID, "Films", 0)
	must(t, err)
	var files []teleplay.File
	for i := range 120 {
		files = append(files, srv.add(srv.ada, teleplay.File{Name: "Kite S01E" + strconv.Itoa(i+1) + ".mkv", Size: 10, Folder: folder.ID}))
	}
	start := srv.openEvents(token, "").next()
	for _, f := range files {
		_, err := srv.db.SaveProgress(t.Context(), srv.ada.ID, f.ID, teleplay.ProgressUpdate{Position: 1})
		must(t, err)
	}
	must(t, srv.db.TrashFolder(t.Context(), srv.ada.ID, folder.ID, nil))
	srv.openEvents(token, start.id).want("folder", `"action":"removed"`)
}

// A client that opens its event stream again after a file was added and renamed also gets the event
// "added".
func TestAddedEventIsKept(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t)
	token := srv.login(srv.ada).AccessToken
	start := srv.openEvents(token, "").next()
	rename := func(f teleplay.File, name string) {
		_, err := srv.db.ChangeFile(t.Context(), srv.ada.ID, f.ID, teleplay.FileChange{Name: &name})
		must(t, err)
	}
	a, b, gone := srv.add(srv.ada, teleplay.File{Size: 10}), srv.add(srv.ada, teleplay.File{Size: 10}), srv.add(srv.ada, teleplay.File{Size: 10})
	rename(a, "first")
	rename(gone, "first")
	rename(a, "now")
	must(t, srv.db.TrashFile(t.Context(), srv.ada.ID, gone.ID))
	f := srv.openEvents(token, start.id)
	for _, want := range []string{`"added","id":` + itoa(a.ID), `"added","id":` + itoa(b.ID), `"changed","id":` + itoa(a.ID), `"removed","id":` + itoa(gone.ID)} {
		f.want("file", want)
	}
}

// If a folder changes several times while a client is not connected, the client later gets only one
// "changed" event, with the current state.
func TestEventsOfOneObjectAreMerged(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t)
	l := srv.login(srv.ada)
	start := srv.openEvents(l.AccessToken, "").next()
	folder, err := srv.db.AddFolder(t.Context(), srv.ada.ID, "Films", 0)
	must(t, err)
	for i := range 9 {
		name := fmt.Sprintf("Films %d", i)
		_, err := srv.db.ChangeFolder(t.Context(), srv.ada.ID, folder.ID, teleplay.FolderChange{Name: &name})
		must(t, err)
	}
	file := srv.add(srv.ada, teleplay.File{Size: 10})
	f := srv.openEvents(l.AccessToken, start.id)
	f.want("folder", `{"action":"added"`)
	f.want("folder", `"name":"Films 8"`)
	f.want("file", fmt.Sprintf(`"id":%d`, file.ID))
}

// libraryWithoutOldEvents is a library that has deleted the events for which a client asks.
type libraryWithoutOldEvents struct{ api.Library }

func (libraryWithoutOldEvents) Events(context.Context, int32, int64, int) ([]teleplay.Event, bool, error) {
	return nil, false, nil
}

// If the library has deleted events that a client has missed, the client gets a "resync" event.
func TestEventsAfterDeletedOnes(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t, func(o *options) { o.Catalog = libraryWithoutOldEvents{o.Catalog} })
	srv.openEvents(srv.login(srv.ada).AccessToken, "0").want("resync", "{}")
}

func TestEventsAfterUnknownRevision(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t)
	l := srv.login(srv.ada)
	for _, last := range []string{"999999", "-1", "x", "99999999999999999999"} {
		srv.openEvents(l.AccessToken, last).want("resync", "{}")
	}
}

func TestEventsEndWithSession(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t)
	l, other := srv.login(srv.ada), srv.login(srv.ada)
	mine, others := srv.openEvents(l.AccessToken, ""), srv.openEvents(other.AccessToken, "")
	mine.next()
	others.next()
	srv.wantStatus(200, call{method: "POST", path: "/api/auth/logout", token: l.AccessToken})
	ended := fmt.Sprintf(`{"id":%d,"ended":true}`, l.SessionID)
	mine.want("session", ended)
	others.want("session", ended)
	if e := mine.untilEnd(); len(e) > 0 {
		t.Errorf("after its login session had ended, the client got another event: %+v", e)
	}
	srv.add(srv.ada, teleplay.File{Size: 1})
	others.want("file", "added")
}

func TestEventStreamLimit(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t, func(o *options) { o.Limits.EventStreams = 2 })
	l := srv.login(srv.ada)
	first := srv.openEvents(l.AccessToken, "")
	srv.openEvents(l.AccessToken, "").next()
	srv.wantError(429, "rate_limited", call{method: "GET", path: "/api/events", token: l.AccessToken})
	first.close()
	wait.Until(t, "the closed stream no longer counts towards the limit", func() bool {
		a := srv.raw(call{method: "GET", path: "/api/events", token: l.AccessToken})
		_ = a.Body.Close()
		return a.StatusCode == 200
	})
}

// libraryWithoutEvents is a library that never has new events.
type libraryWithoutEvents struct{ api.Library }

func (libraryWithoutEvents) Changed() <-chan struct{} { return nil }

func (libraryWithoutEvents) Events(context.Context, int32, int64, int) ([]teleplay.Event, bool, error) {
	return nil, true, nil
}

func TestHeartbeatEvents(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		stream, b := api.EventStream(libraryWithoutEvents{}, 7), make([]byte, 100)
		for range 3 {
			start := time.Now()
			n, err := stream.Read(b)
			if took := time.Since(start); string(b[:n]) != "event: beat\ndata: {}\n\n" || err != nil || took != 15*time.Second {
				t.Errorf("the event stream returned %q and the error %v after %v, want a \"beat\" event after 15 s", b[:n], err, took)
			}
		}
	})
}
