package api_test

import (
	"bufio"
	"fmt"
	"net/http"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/dbtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
	"github.com/teleplay/teleplay/node/api"
)

// eventReader reads the server-sent events of GET /api/events.
type eventReader struct {
	t        *testing.T
	response apitest.Response
	events   chan event
}

type event struct{ id, name, data string }

func openEvents(srv *apitest.Server, token, last string) *eventReader {
	srv.T.Helper()
	h := http.Header{}
	if last != "" {
		h.Set("Last-Event-ID", last)
	}
	f := &eventReader{t: srv.T, response: srv.Raw(apitest.Call{Method: "GET", Path: "/api/events", Token: token, Header: h}), events: make(chan event, 64)}
	if f.response.StatusCode != 200 || f.response.Header.Get("Content-Type") != "text/event-stream" {
		srv.T.Fatalf("GET /api/events: want status 200 and text/event-stream, got status %d and the headers %v", f.response.StatusCode, f.response.Header)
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
	srv.T.Cleanup(f.close)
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
	l := srv.Login(srv.Ada)
	f := openEvents(srv, l.AccessToken, "")
	start := f.next()
	if start.name != "" || start.id == "" {
		t.Fatalf("the stream starts with %+v, want only an ID", start)
	}
	file := srv.Add(srv.Ada, teleplay.File{Size: 10})
	first := f.want("file", fmt.Sprintf(`{"action":"added","id":%d,"file":{"id":%d,`, file.ID, file.ID))
	srv.Add(srv.Bob, teleplay.File{Size: 10}) // Ada gets no event for Bob's file
	folder, err := srv.DB.AddFolder(t.Context(), srv.Ada.ID, "Films", 0)
	check.OK(t, err)
	f.want("folder", fmt.Sprintf(`{"action":"added","id":%d,"folder":{"id":%d,`, folder.ID, folder.ID))
	srv.WantStatus(200,
		apitest.Call{Method: "PUT", Path: fmt.Sprintf("/api/files/%d/progress", file.ID), Body: map[string]any{"position": 7}, Token: l.AccessToken})
	f.want("progress", fmt.Sprintf(`"file_id":%d,"position":7`, file.ID))
	check.OK(t, srv.DB.TrashFile(t.Context(), srv.Ada.ID, file.ID))
	removed := f.want("file", fmt.Sprintf(`{"action":"removed","id":%d,"file":null}`, file.ID))

	// A client that sends the ID of an event in Last-Event-ID gets only the events after that one.
	again := openEvents(srv, l.AccessToken, first.id)
	again.want("folder", "added") // the event about the watching progress of a deleted file is not sent
	if e := again.next(); e != removed {
		t.Errorf("after the client had connected again, it got the event %+v, want %+v", e, removed)
	}
	srv.WantError(401, "unauthenticated", apitest.Call{Method: "GET", Path: "/api/events"})
}

// A client that opens its event stream again and again, also after a restart of the node, gets each
// event exactly once.
func TestEventsContinueAfterReconnect(t *testing.T) {
	needs.RaceDetector(t)
	database := "sqlite:///" + filepath.Join(t.TempDir(), "teleplay.db")
	srv := newTestServerWithDB(t, database)
	token := srv.Login(srv.Ada).AccessToken
	last := openEvents(srv, token, "").next().id
	start, err := strconv.Atoi(last)
	check.OK(t, err)
	const many = 230 // number of events, more than the API reads from the library in one query
	for i := range many {
		if i%10 == 0 {
			_, err := srv.DB.AddFolder(t.Context(), srv.Ada.ID, fmt.Sprint("Films ", i), 0)
			check.OK(t, err)
			continue
		}
		srv.Add(srv.Ada, teleplay.File{Size: 10})
	}
	for i := 0; i < many; {
		f := openEvents(srv, token, last)
		for range min(90, many-i) {
			e := f.next()
			if i++; e.id != strconv.Itoa(start+i) {
				t.Fatalf("the event after number %s has the wrong number %s", last, e.id)
			}
			last = e.id
		}
		f.close()
		if i == 180 {
			check.OK(t, srv.Stop())
			check.OK(t, srv.DB.Close())
			srv.DB, err = catalog.Open(t.Context(), catalog.Options{URL: database, Now: srv.Clock.Now})
			check.OK(t, err)
			t.Cleanup(func() { _ = srv.DB.Close() })
			srv = srv.AnotherNode()
		}
	}
	f := openEvents(srv, token, last)
	srv.Add(srv.Ada, teleplay.File{Size: 10})
	if e := f.next(); e.id != strconv.Itoa(start+many+1) {
		t.Errorf("the event after number %s has the wrong number %s", last, e.id)
	}
}

// In this test, 120 outdated events come before the newest one: they are about the progress of
// files that were moved to the trash later. The client must get the newest event, and none of the
// outdated ones.
func TestEventsAfterManyOutdatedOnes(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	folder, err := srv.DB.AddFolder(t.Context(), srv.Ada.ID, "Films", 0)
	check.OK(t, err)
	var files []teleplay.File
	for i := range 120 {
		files = append(files, srv.Add(srv.Ada, teleplay.File{Name: "Kite S01E" + strconv.Itoa(i+1) + ".mkv", Size: 10, Folder: folder.ID}))
	}
	start := openEvents(srv, token, "").next()
	for _, f := range files {
		_, err := srv.DB.SaveProgress(t.Context(), srv.Ada.ID, f.ID, teleplay.ProgressUpdate{Position: 1})
		check.OK(t, err)
	}
	check.OK(t, srv.DB.TrashFolder(t.Context(), srv.Ada.ID, folder.ID, nil))
	openEvents(srv, token, start.id).want("folder", `"action":"removed"`)
}

// A client that opens its event stream again after a file was added and renamed also gets the event
// "added".
func TestAddedEventIsKept(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	start := openEvents(srv, token, "").next()
	rename := func(f teleplay.File, name string) {
		_, err := srv.DB.ChangeFile(t.Context(), srv.Ada.ID, f.ID, teleplay.FileChange{Name: &name})
		check.OK(t, err)
	}
	a, b, gone := srv.Add(srv.Ada, teleplay.File{Size: 10}), srv.Add(srv.Ada, teleplay.File{Size: 10}), srv.Add(srv.Ada, teleplay.File{Size: 10})
	rename(a, "first")
	rename(gone, "first")
	rename(a, "now")
	check.OK(t, srv.DB.TrashFile(t.Context(), srv.Ada.ID, gone.ID))
	f := openEvents(srv, token, start.id)
	for _, want := range []string{`"added","id":` + apitest.Itoa(a.ID), `"added","id":` +
		apitest.Itoa(b.ID), `"changed","id":` + apitest.Itoa(a.ID), `"removed","id":` + apitest.Itoa(gone.ID)} {
		f.want("file", want)
	}
}

// If a folder changes several times while a client is not connected, the client later gets only one
// "changed" event, with the current state.
func TestEventsOfOneObjectAreMerged(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t)
	l := srv.Login(srv.Ada)
	start := openEvents(srv, l.AccessToken, "").next()
	folder, err := srv.DB.AddFolder(t.Context(), srv.Ada.ID, "Films", 0)
	check.OK(t, err)
	for i := range 9 {
		name := fmt.Sprintf("Films %d", i)
		_, err := srv.DB.ChangeFolder(t.Context(), srv.Ada.ID, folder.ID, teleplay.FolderChange{Name: &name})
		check.OK(t, err)
	}
	file := srv.Add(srv.Ada, teleplay.File{Size: 10})
	f := openEvents(srv, l.AccessToken, start.id)
	f.want("folder", `{"action":"added"`)
	f.want("folder", `"name":"Films 8"`)
	f.want("file", fmt.Sprintf(`"id":%d`, file.ID))
}

// If the library has deleted events that a client has missed, the client gets a "resync" event.
func TestEventsAfterDeletedOnes(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t)
	dbtest.Fail(t, srv.DB, "read events", dbtest.ErrSkip) // the result is an incomplete list
	openEvents(srv, srv.Login(srv.Ada).AccessToken, "0").want("resync", "{}")
}

func TestEventsAfterUnknownRevision(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t)
	l := srv.Login(srv.Ada)
	for _, last := range []string{"999999", "-1", "x", "99999999999999999999"} {
		openEvents(srv, l.AccessToken, last).want("resync", "{}")
	}
}

func TestEventsEndWithSession(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t)
	l, other := srv.Login(srv.Ada), srv.Login(srv.Ada)
	mine, others := openEvents(srv, l.AccessToken, ""), openEvents(srv, other.AccessToken, "")
	mine.next()
	others.next()
	srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/logout", Token: l.AccessToken})
	ended := fmt.Sprintf(`{"id":%d,"ended":true}`, l.SessionID)
	mine.want("session", ended)
	others.want("session", ended)
	if e := mine.untilEnd(); len(e) > 0 {
		t.Errorf("after its login session had ended, the client got another event: %+v", e)
	}
	srv.Add(srv.Ada, teleplay.File{Size: 1})
	others.want("file", "added")
}

func TestEventStreamLimit(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t, func(o *apitest.Options) { o.Limits.EventStreams = 2 })
	l := srv.Login(srv.Ada)
	first := openEvents(srv, l.AccessToken, "")
	openEvents(srv, l.AccessToken, "").next()
	srv.WantError(429, "rate_limited", apitest.Call{Method: "GET", Path: "/api/events", Token: l.AccessToken})
	first.close()
	wait.Until(t, "the closed stream no longer counts towards the limit", func() bool {
		a := srv.Raw(apitest.Call{Method: "GET", Path: "/api/events", Token: l.AccessToken})
		_ = a.Body.Close()
		return a.StatusCode == 200
	})
}

func TestHeartbeatEvents(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db := dbtest.Open(t)
		user := check.Must(db.SaveUser(t.Context(), teleplay.Person{ID: 1}))(t)
		stream, b := api.EventStream(db, user, check.Must(db.Rev(t.Context(), user.ID))(t)), make([]byte, 100)
		for range 3 {
			start := time.Now()
			n, err := stream.Read(b)
			if took := time.Since(start); string(b[:n]) != "event: beat\ndata: {}\n\n" || err != nil || took != 15*time.Second {
				t.Errorf("the event stream returned %q and the error %v after %v, want a \"beat\" event after 15 s", b[:n], err, took)
			}
		}
	})
}
