package library

import (
	"context"
	"io"
	"strconv"
	"sync"

	"golang.org/x/sync/singleflight"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/access/limits"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/media/embedded"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/media/playing"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/media/subtitle"
	"github.com/teleplay/teleplay/internal/recent"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Stream reads a range of a file; node.Reader implements it. Any goroutine may call Close, also
// more than once. Close ends a Read or WriteTo that waits for data.
type Stream interface {
	io.ReadCloser
	io.WriterTo
	// Ready waits for the first byte of the range. It returns an error if the byte cannot be read.
	// The API can then still respond with an error status.
	Ready(ctx context.Context) error
}

// Streams opens the bytes of files. It needs no catalog, so every node has it. The files must come from
// Library, from a View or from the viewer's ticket.
type Streams struct {
	// Playing is api.Options.Playing. It must be set before the first stream.
	Playing func(v keep.Viewer, f teleplay.File, position func() int64) (end func())
	// Tracker is api.Options.Tracker.
	Tracker *playing.Tracker
	// CutOff reports whether Telegram is unreachable, and bytes of a file are not at home. It returns immediately.
	CutOff func(teleplay.File) bool
	// AtHome reports whether the nodes of a site have all bytes of a file; "" = this node's site. It returns immediately.
	AtHome func(site string, f teleplay.File) bool

	open   func(client string, f teleplay.File, r teleplay.Range) Stream
	access *access.Checker
	limits *limits.Set

	subtitles, largeSubtitles limits.Slots // the subtitle files that are being converted
	addedSubtitles            limits.Slots // one at a time, so that two do not get the same name
	windows                   limits.Slots // the windows of subtitle tracks that are being read
	chapters                  limits.Slots // the audio files whose chapters are being read
	tracks                    recent.Map[trackKey, *embedded.Track]
	indexes                   limits.Slots // the films whose filmTimes are being read
	readingTimes              singleflight.Group
	times                     recent.Map[seekable.Key, filmTimes]
	timings                   recent.Map[[2]seekable.Key, subtitle.Timing] // by a subtitle file and a film
	probed                    recent.Map[seekable.Key, facts.Facts]        // see Library.probed
	uncompleted               recent.Map[seekable.Key, bool]               // see Library.completed
	unreadSongs               recent.Map[seekable.Key, bool]               // see Library.SongFacts
	beside                    recent.Map[BesideQuestion, playback.Beside]
	copies                    *guestCopies
}

// maxRemembered is for how many files Streams remembers the facts, and the files beside them.
const maxRemembered = 512

// NewStreams returns the Streams of a node. open is api.Options.Open.
func NewStreams(open func(string, teleplay.File, teleplay.Range) Stream, checker *access.Checker, limit *limits.Set) *Streams {
	return &Streams{
		CutOff:         func(teleplay.File) bool { return false },
		AtHome:         func(string, teleplay.File) bool { return false },
		open:           open,
		access:         checker,
		limits:         limit,
		subtitles:      make(limits.Slots, maxConversions),
		largeSubtitles: make(limits.Slots, maxLargeSubtitles),
		addedSubtitles: make(limits.Slots, 1),
		windows:        make(limits.Slots, maxWindows),
		chapters:       make(limits.Slots, maxChapterReads),
		tracks:         recent.Map[trackKey, *embedded.Track]{Max: maxOpenTracks},
		indexes:        make(limits.Slots, maxIndexReads),
		times:          recent.Map[seekable.Key, filmTimes]{Max: maxTimedFilms},
		timings:        recent.Map[[2]seekable.Key, subtitle.Timing]{Max: maxRemembered},
		probed:         recent.Map[seekable.Key, facts.Facts]{Max: maxRemembered},
		beside:         recent.Map[BesideQuestion, playback.Beside]{Max: maxRemembered},
		copies:         newGuestCopies(),
	}
}

// Seekable returns a file of which the node itself reads small parts while a viewer waits.
func (s *Streams) Seekable(ctx context.Context, f teleplay.File) *seekable.File {
	return seekable.Streamed(ctx, f, s.open)
}

// Transfer is one response that sends files to a viewer.
type Transfer struct {
	streams             *Streams
	viewer              keep.Viewer // its Client is the same for all requests with the same login session or public link from the same address
	files               []teleplay.File
	reader              access.Viewer
	stop                func() // ends the response
	release, endPlaying func() // endPlaying may be nil
	key                 playing.Key
	endMeasuring        func() // may be nil

	mu           sync.Mutex
	stopWatching func() // nil after End; guarded by mu
}

// End must be called when the response has ended. It may be called more than once.
func (t *Transfer) End() {
	if t.endPlaying != nil {
		t.endPlaying()
	}
	if t.endMeasuring != nil {
		t.endMeasuring()
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.stopWatching != nil {
		t.stopWatching()
		t.release()
		t.stopWatching = nil
	}
}

// watchOnly makes the transfer depend on this file, and no longer on the earlier ones. It fails if the viewer may not read it.
func (t *Transfer) watchOnly(ctx context.Context, f teleplay.File) error {
	if err := t.streams.access.CheckAgain(ctx, t.reader, f); err != nil {
		return err
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.stopWatching == nil {
		return io.ErrClosedPipe
	}
	stopWatching, err := t.streams.access.Watch(t.reader, t.stop, f)
	if err == nil {
		t.stopWatching()
		t.stopWatching = stopWatching
	}
	return err
}

// Begin is the check for each response with the bytes of files. It fails if the viewer may no longer read
// them, or if the user or the public link has too many open streams. If the access ends later, stop is called
// and must end the response.
func (s *Streams) Begin(v access.Viewer, address string, stop func(), files ...teleplay.File) (*Transfer, error) {
	limit, owner, client := s.limits.Streams, v.User.ID, strconv.Itoa(int(v.Session))
	if v.Link != nil { // streams through a public link do not count as streams of the link's owner
		limit, owner, client = s.limits.LinkStreams, v.Link.ID, "link "+strconv.Itoa(int(v.Link.ID))
	}
	release, err := limit.Take(owner)
	if err != nil {
		return nil, err
	}
	stopWatching, err := s.access.Watch(v, stop, files...)
	if err != nil {
		release()
		return nil, err
	}
	return &Transfer{
		streams:      s,
		viewer:       keep.Viewer{Client: client + "@" + address, User: v.User.ID, Guest: v.Link != nil},
		files:        files,
		key:          playKey(v, address),
		reader:       v,
		stop:         stop,
		release:      release,
		stopWatching: stopWatching,
	}, nil
}

// Open returns a range of the transfer's first file, with some changes. Unless it is a download,
// the client may be watching the file.
func (t *Transfer) Open(r teleplay.Range, changes Changes, download bool) Stream {
	f, viewer := t.files[0], t.viewer
	s := t.streams.open(viewer.Client, f, r)
	if p, ok := s.(interface{ Position() int64 }); ok && !download && t.streams.Playing != nil {
		viewer.File = f.ID
		t.endPlaying = t.streams.Playing(viewer, f, p.Position)
	}
	// With a single byte, a player only tests whether the file is available.
	if measured, ok := s.(playing.Stream); ok && !download && r.Length > 1 && isPlayable(f) {
		t.Measure("", measured)
	}
	if changes.touch(r.Start, r.Length) {
		return &patchedStream{s, changes, r.Start}
	}
	return s
}
