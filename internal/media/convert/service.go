// Package convert does all work that needs ffmpeg, on this node or on another one.
//
//  1. Service.Get chooses the node for a request, and tries the next one if that node fails (routing.go, remote.go).
//  2. That node reads the facts and keyframes from the file itself (source.go), so it needs no catalog and no leader.
//  3. A job makes one version of one film for all its viewers (jobs.go). It keeps its fragments on the disk (store.go).
//  4. A run is one ffmpeg that makes a job's fragments in order (run.go). Viewers that are near each other share it.
//     It pauses when it is far enough ahead, and ends when no viewer needs its next fragment (job.go).
//
// A client gets the names of the versions from the leader's plan (package playback). It can then ask any node for the
// playlist and the fragments, because their URLs name the file and the version.
package convert

import (
	"bytes"
	"cmp"
	"context"
	"io"
	"log/slog"
	"math"
	"os"
	"time"

	"golang.org/x/sync/semaphore"

	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/media/playing"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/recent"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Options configures a Service. A node without ffmpeg needs only Name, Site and Cluster.
type Options struct {
	Name, Site string  // of this node
	Cluster    Cluster // nil = there are no other nodes

	// Start and Abilities are those of ffmpeg.Programs; nil = this node has no ffmpeg.
	Start     func(context.Context, ffmpeg.Command) (io.ReadCloser, error)
	Abilities func() ffmpeg.Abilities
	// ScalePhoto is ffmpeg.Vips.Scale; nil = this node has no vips.
	ScalePhoto func(ctx context.Context, photo io.Reader, side int) ([]byte, error)
	Pictures   *int // the most pictures that are converted at once; nil = Abilities decides
	Memory     Memory
	Programs   ProgramIDs

	Dir      string // for the fragments; Open empties it
	DiskSize int64  // the most bytes in Dir

	// Open reads a file for somebody who waits, Background for work that can wait, and Cached for previews. See node.Engine.
	Open       func(client string, f teleplay.File, r teleplay.Range) seekable.Stream
	Background func(context.Context, teleplay.File) *seekable.File
	Cached     func(context.Context, teleplay.File) *seekable.File
	// AtHome is node.Engine.CachedAnywhere.
	AtHome func(context.Context, teleplay.File) *seekable.File
	// Playing is keep.Readings.Add; nil = nothing is fetched ahead for viewers.
	Playing func(v keep.Viewer, f teleplay.File, position func() int64) (end func())
	// Tracker learns what the jobs read and wait for; it may be nil.
	Tracker *playing.Tracker

	Log *slog.Logger // nil = silent
}

// kinds has the function that answers each kind of request on a node with ffmpeg.
var kinds = map[Kind]func(context.Context, *source, Request) (Response, error){
	Probe:          probe,
	Playlist:       fromJob,
	Init:           fromJob,
	Fragment:       fromJob,
	Frame:          frame,
	Preview:        preview,
	Photo:          photo,
	PhotoThumbnail: photo,
	homeFacts:      fromHome,
	homeSound:      fromHome,
}

// Service answers requests for converted films. All methods are safe for concurrent use.
type Service struct {
	o        Options
	jobs     *jobs
	heads    heads
	previews previews
	tasks    chan struct{}            // has an element for each running process that belongs to no job
	photos   chan struct{}            // has an element for each running vips
	silent   recent.Map[string, bool] // whether a node has failed to answer its last request
	// newFilm is source.newFilm, except in tests.
	newFilm func(*source, context.Context) (film, error)
}

// Open returns a Service. The caller must close it.
func Open(o Options) *Service {
	o.Log = cmp.Or(o.Log, slog.New(slog.DiscardHandler))
	s := &Service{o: o, tasks: make(chan struct{}, maxTasks), photos: make(chan struct{}, maxPhotos), newFilm: (*source).newFilm}
	s.previews.turn = make(chan struct{}, 1)
	o.Memory.Spare = cmp.Or(o.Memory.Spare, math.MaxInt64/2)
	s.jobs = &jobs{
		byKey: map[jobKey]*job{}, store: openStore(o.Dir, o.DiskSize, o.Log), log: o.Log,
		pictures: s.pictureLimit, countsLoad: o.Pictures == nil, machine: s.machine, budget: o.Memory, memory: semaphore.NewWeighted(o.Memory.Spare),
	}
	if o.Start != nil || o.ScalePhoto != nil {
		_ = os.MkdirAll(o.Dir, 0o700) // if this fails, the first fragment reports it
	}
	return s
}

// Drain makes this node refuse new jobs. Those that it has continue.
func (s *Service) Drain() { s.jobs.drain() }

// Close ends all jobs, and returns when their processes have ended.
func (s *Service) Close() { s.jobs.close() }

func (s *Service) pictureLimit() int {
	switch {
	case s.o.Start == nil || s.o.Abilities().Encoder == "":
		return 0
	case s.o.Pictures != nil:
		return *s.o.Pictures
	}
	return s.o.Abilities().Pictures()
}

func (s *Service) machine() playback.Machine {
	var a ffmpeg.Abilities
	if s.o.Start != nil {
		a = s.o.Abilities()
	}
	return playback.Machine{Speed: a.Speed, ProcessorSpeed: a.ProcessorSpeed, Threads: a.Threads, Memory: s.o.Memory.Most}
}

// answer does the work for a request on this node. asked is when the request has reached the first node.
func (s *Service) answer(ctx context.Context, r Request, asked time.Time) (Response, error) {
	kind := kinds[r.Kind]
	if kind == nil || (!r.Kind.isPhoto() && !s.Can().does(r)) {
		return Response{}, ErrNoConverter
	}
	response, err := kind(ctx, &source{service: s, request: r, asked: asked}, r)
	if err != nil {
		return Response{}, s.explain(ctx, r, err)
	}
	response.Node = s.o.Name
	return response, nil
}

// withBytes returns r with b as its body.
func (r Response) withBytes(b []byte) Response {
	r.Body, r.Size = io.NopCloser(bytes.NewReader(b)), int64(len(b))
	return r
}
