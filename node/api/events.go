package api

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/access/limits"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/api/internal/httpbody"
	"github.com/teleplay/teleplay/node/api/internal/shapes"
)

// eventRoutes tell clients about changes.
type eventRoutes struct {
	converter
	*lifetime
	disconnects *disconnects
	limits      *limits.Set
	heartbeat   *time.Duration
}

const (
	// heartbeatInterval is how long an event stream may send nothing. Then it sends a "beat" event,
	// which shows that the connection works. A comment in the stream would not be enough: browsers
	// do not pass comments to web pages.
	heartbeatInterval = 15 * time.Second
	// maxEventsPerQuery is how many events one database query reads for an event stream. If there
	// are more, further queries follow.
	maxEventsPerQuery = 100
)

// streamEvents handles GET /api/events: it tells the client about changes in the user's library, as
// server-sent events. The ID of an event is its number among the events of the user; it is also
// called the revision.
func (rt eventRoutes) streamEvents(ctx context.Context, q *request) error {
	if rt.draining() {
		return errDraining
	}
	rev, err := q.view().Rev(ctx)
	if err != nil {
		return err
	}
	release, err := rt.limits.EventStreams.Take(q.viewer.User.ID)
	if err != nil {
		return err
	}
	f := &eventStream{
		eventRoutes:  rt,
		view:         q.view(),
		viewer:       q.viewer,
		person:       q.person(),
		leader:       q.leader,
		lastRevision: rev,
		accessEnded:  make(chan struct{}, 1),
	}
	// The event stream continues after the handler has returned, so its queries cannot use the
	// context of the handler.
	f.ctx, f.cancel = context.WithCancel(context.Background())
	endWatch, err := rt.access.Watch(q.viewer, func() { sleep.Wake(f.accessEnded) })
	if err != nil {
		f.cancel()
		release()
		return err
	}
	f.close = sync.OnceFunc(func() {
		f.cancel()
		endWatch()
		release()
	})
	f.stopWatching = rt.disconnects.onDisconnect(q, f.cancel)
	httpbody.SetEndless(q.RequestCtx, f)
	f.writeStart(q)
	h := &q.Response.Header
	h.SetContentType("text/event-stream")
	h.Set("Cache-Control", "no-store")
	h.Set("X-Accel-Buffering", "no")
	return nil
}

// eventStream is the response body of an event stream. fasthttp sends the bytes from each Read
// immediately.
type eventStream struct {
	eventRoutes
	view         *library.View
	viewer       access.Viewer
	person       athome.Person
	leader       *leaderState
	ctx          context.Context
	cancel       func()
	stopWatching func()
	close        func()
	accessEnded  chan struct{} // receives a value when the viewer's access has ended, with or without an event

	lastRevision int64 // revision of the user's library at the last event in the stream
	buffer       bytes.Buffer
	ended        bool // true = the event stream ends after the bytes in buffer
}

// writeStart decides with which event the stream starts. If the client sends the revision of its
// last event in the header Last-Event-ID, the stream continues after that event. If the library has
// not reached this revision, or if the header is invalid, the client gets a "resync" event and must
// read the whole library again. Without the header, the stream contains only new events.
func (f *eventStream) writeStart(q *request) {
	id, once := q.singleHeader("Last-Event-ID")
	seen, err := strconv.ParseInt(id, 10, 64)
	switch {
	case id == "" && once:
		fmt.Fprintf(&f.buffer, ": hello\nid: %d\n\n", f.lastRevision)
	case !once || err != nil || seen < 0 || seen > f.lastRevision:
		f.write("resync", struct{}{})
	default:
		f.lastRevision = seen
		f.buffer.WriteString(": hello\n\n")
	}
}

// Close ends the event stream. It may be called more than once.
func (f *eventStream) Close() error {
	f.stopWatching()
	f.close()
	return nil
}

// Read waits for the user's next events and returns them as bytes of the event stream.
func (f *eventStream) Read(p []byte) (int, error) {
	for f.buffer.Len() == 0 {
		if f.ended {
			return 0, io.EOF
		}
		if err := f.waitForEvents(); err != nil {
			return 0, err
		}
	}
	return f.buffer.Read(p)
}

// waitForEvents waits until the user has new events and writes them to the buffer. After 15 s
// without events, it writes a "beat" event. It returns io.EOF when the stream must end, for example
// because this node shuts down.
func (f *eventStream) waitForEvents() error {
	timer := time.NewTimer(*f.heartbeat)
	defer timer.Stop()
	for {
		if f.access.IsLocked(f.viewer.Session) { // unlike a film, this stream has no end, and tells of new files
			return io.EOF
		}
		changed := f.view.Changed()
		// HasEnded must be called before the query for new events: if the login session ended in between, the event
		// stream would end without the event about it.
		hasEnded := f.access.HasEnded(f.viewer)
		if err := f.writeNewEvents(); err != nil {
			return err
		}
		if f.buffer.Len() > 0 || f.ended {
			return nil
		}
		if hasEnded {
			return io.EOF // no event says that an app password has ended, or that the login session has got another profile
		}
		select {
		case <-changed:
		case <-f.accessEnded:
		case <-timer.C:
			f.buffer.WriteString("event: beat\ndata: {}\n\n")
			return nil
		case <-f.whileServing.Done():
			return io.EOF
		case <-f.leader.whileLeading.Done(): // a client whose event stream ends connects again and reaches the new leader
			return io.EOF
		case <-f.ctx.Done():
			return errClientGone
		}
	}
}

// writeNewEvents writes the events after lastRevision to the buffer. One query finds at most 100
// events. If none of 100 events must be sent, because their objects no longer exist, writeNewEvents
// reads the next ones.
func (f *eventStream) writeNewEvents() error {
	for more := true; more && f.buffer.Len() == 0 && !f.ended; {
		list, complete, err := f.view.Events(f.ctx, f.lastRevision, maxEventsPerQuery)
		if err != nil {
			return fmt.Errorf("read the new events of a user: %w", err)
		}
		if !complete {
			if f.lastRevision, err = f.view.Rev(f.ctx); err != nil {
				return fmt.Errorf("read the current revision of a user's library: %w", err)
			}
			f.write("resync", struct{}{})
			return nil
		}
		more = len(list) == maxEventsPerQuery
		c := f.withoutBadges()
		if slices.ContainsFunc(list, func(e teleplay.Event) bool { return e.Kind == "file" || e.Kind == "folder" }) {
			c.Badges = f.leader.parts.Keeper.Badges(f.ctx, f.person)
		}
		for _, e := range mergeEvents(list) {
			f.lastRevision = e.Rev
			if err := f.writeEvent(c, e); err != nil {
				return err
			}
			if f.ended {
				return nil
			}
		}
	}
	return nil
}

// mergeEvents removes events that are not needed because a later event is about the same object:
// each event is sent with the current state of its object. An "added" event stays even if a
// "changed" event follows, so that the client learns that the object was added.
func mergeEvents(list []teleplay.Event) []teleplay.Event {
	type object struct {
		kind string
		id   int32
	}
	nextAction := map[object]string{}
	var out []teleplay.Event
	for _, e := range slices.Backward(list) {
		o := object{e.Kind, e.ID}
		if nextAction[o] == "" || (nextAction[o] != "removed" && e.Action != "changed") {
			nextAction[o] = e.Action
			out = append(out, e)
		}
	}
	slices.Reverse(out)
	return out
}

type fileEvent struct {
	Action string       `json:"action"`
	ID     int32        `json:"id"`
	File   *shapes.File `json:"file"`
}

type folderEvent struct {
	Action string         `json:"action"`
	ID     int32          `json:"id"`
	Folder *shapes.Folder `json:"folder"`
}

type listEvent struct {
	Action string `json:"action"`
	ID     int32  `json:"id"`
}

type sessionEvent struct {
	ID    int32 `json:"id"`
	Ended bool  `json:"ended"`
}

// writeEvent writes one event to the buffer, with the current state of its object. If the event is
// about a change of an object that no longer exists, it writes nothing: a "removed" event for the
// object or its folder follows.
func (f *eventStream) writeEvent(c shapes.Maker, e teleplay.Event) error {
	if e.Kind != "session" && f.access.HasEnded(f.viewer) { // the login session may be a child's by now
		return nil
	}
	var err error
	switch e.Kind {
	case "file":
		out := fileEvent{Action: e.Action, ID: e.ID}
		if e.Action != "removed" {
			var file teleplay.File
			if file, err = f.view.File(f.ctx, e.ID); err != nil {
				break
			}
			shape := c.File(file)
			out.File = &shape
		}
		f.write("file", out)
	case "folder":
		out := folderEvent{Action: e.Action, ID: e.ID}
		if e.Action != "removed" {
			var folder teleplay.Folder
			if folder, err = f.view.Folder(f.ctx, e.ID); err != nil {
				break
			}
			shape := c.Folder(folder)
			out.Folder = &shape
		}
		f.write("folder", out)
	case "progress":
		var p teleplay.Progress
		if p, err = f.view.Progress(f.ctx, e.ID); err != nil {
			break
		}
		f.write("progress", newProgressJSON(p))
	case "list":
		f.write("list", listEvent{e.Action, e.ID})
	case "session":
		f.write("session", sessionEvent{e.ID, true})
		f.ended = f.ended || e.ID == f.viewer.Session
	}
	if err != nil && !errors.Is(err, teleplay.ErrNotFound) {
		return fmt.Errorf("read the current state of %s %d for an event: %w", e.Kind, e.ID, err)
	}
	return nil
}

func (f *eventStream) write(name string, data any) {
	b, err := json.Marshal(data)
	if err != nil {
		return // cannot happen: every event can be written as JSON
	}
	fmt.Fprintf(&f.buffer, "id: %d\nevent: %s\ndata: %s\n\n", f.lastRevision, name, b)
}
