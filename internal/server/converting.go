package server

import (
	"cmp"
	"context"
	"errors"
	"hash/crc32"
	"io"
	"math"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/media/convert"
	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/playing"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
	"github.com/teleplay/teleplay/ring"
)

// maxSkimmed is more than the converter reads of a file at once for an ingest job. These jobs read past the cache, because
// thousands of old films would push the watched ones out of it.
const maxSkimmed = 128 << 20

// convertCalls connects this node's converter with ffmpeg and with the converters of the other nodes.
type convertCalls struct {
	cluster *cluster
	service atomic.Pointer[convert.Service] // nil while this node is starting
}

// open returns the node's converter, which takes no new jobs after ctx has ended. closeService ends all its processes.
func (k *convertCalls) open(
	ctx context.Context, s *config.Settings, engine *node.Engine, readings *keep.Readings, tracker *playing.Tracker,
) (_ *convert.Service, closeService func()) {
	c, openStream := k.cluster, k.cluster.posts.streamOpener(engine)
	o := convert.Options{
		Name: s.Name(), Site: s.Site, Pictures: s.PictureLimit(), Dir: filepath.Join(string(s.DataDir), "converted"), DiskSize: int64(s.ConvertDiskSize),
		Open: func(client string, f teleplay.File, r teleplay.Range) seekable.Stream {
			return openStream(client, f, r)
		},
		Background: func(ctx context.Context, f teleplay.File) *seekable.File {
			c.posts.book.Add(f.Posts()...)
			if c.ring != nil && !c.ring.CanFetch(ring.NodeID(c.self)) { // only the node's own bots can skim
				return engine.Background(ctx, f)
			}
			return engine.Skim(ctx, f, maxSkimmed)
		},
		Cached: engine.Cached, AtHome: engine.CachedAnywhere, Playing: readings.Add, Tracker: tracker, Log: c.log,
	}
	if c.ring != nil {
		o.Cluster = k
	}
	options := ffmpeg.Options{Path: string(s.FFmpegPath), Dir: o.Dir, Private: s.PrivatePaths(), Log: c.log}
	programs, err := ffmpeg.Find(ctx, options)
	switch {
	case err == nil:
		o.Abilities, o.Programs.FFmpeg = programs.Abilities, k.programID(programs.Fingerprint())
		o.Start = func(ctx context.Context, c ffmpeg.Command) (io.ReadCloser, error) { return programs.Start(ctx, c) }
		if why := programs.Unconfined(); why != nil {
			c.log.Info("ffmpeg runs without a sandbox", "reason", why)
		}
	case errors.Is(err, ffmpeg.ErrMissing):
		c.log.Info("this node converts no films, because ffmpeg is not installed")
	case !errors.Is(err, ffmpeg.ErrOff) && ctx.Err() == nil:
		c.log.Warn("this node converts no films, because its ffmpeg cannot be used", "err", err)
	}
	if vips, err := ffmpeg.FindVips(options); err == nil {
		trial := vips.Trial(ctx)
		if failure := cmp.Or(trial.HEIC, trial.AVIF); failure != nil && ctx.Err() == nil {
			c.log.Warn("this node's vips cannot convert all photos; run teleplay doctor", "heic", trial.HEIC == nil, "avif", trial.AVIF == nil, "err", failure)
		}
		o.ScalePhoto, o.Programs.Vips = vips.Scale, k.programID(vips.Fingerprint(trial))
	}
	service := convert.Open(o)
	k.service.Store(service)
	if c.ring != nil && service.Can().Photos {
		c.ring.SetScalesPhotos()
	}
	if c.ring != nil && o.Programs != (convert.ProgramIDs{}) && ctx.Err() == nil {
		c.ring.SetPrograms(ring.Programs(o.Programs))
	}
	ctx, stop := context.WithCancel(ctx)
	context.AfterFunc(ctx, service.Drain)
	var trial sync.WaitGroup
	if err == nil {
		k.announce(service.Can())
		trial.Go(func() {
			a := programs.Trial(ctx)
			if ctx.Err() == nil {
				k.announce(service.Can())
				c.log.Info("this node converts films", "ffmpeg", a.Version, "encoder", a.Encoder, "pictures", service.Status().Pictures)
			}
		})
	}
	return service, func() { stop(); trial.Wait(); service.Close() }
}

// programID returns the id of a program, which is never 0. Equal programs on two nodes get different ids, because a
// task that was repeated for the first may have gone to the old program of the second.
func (k *convertCalls) programID(fingerprint string) uint32 {
	return max(1, crc32.ChecksumIEEE([]byte(k.cluster.self+fingerprint)))
}

func (k *convertCalls) announce(c convert.Can) {
	if r := k.cluster.ring; r != nil {
		speed := uint16(min(math.Ceil(100*c.Speed), math.MaxUint16))
		r.SetConverts(ring.Converts{Sound: c.Sound, Picture: c.Picture, ToneMap: c.ToneMap, Speed: speed, MP3: c.MP3})
	}
}

// Others implements convert.Cluster.
func (k *convertCalls) Others() (list []convert.Node) {
	for _, m := range k.cluster.ring.Members() {
		c := m.Converts
		if servesLibrary(m) && string(m.ID) != k.cluster.self {
			can := convert.Can{Sound: c.Sound, Picture: c.Picture, ToneMap: c.ToneMap, Speed: float64(c.Speed) / 100, Photos: m.ScalesPhotos}
			can.Programs, can.MP3 = convert.ProgramIDs(m.Programs), c.MP3
			list = append(list, convert.Node{ID: string(m.ID), Site: m.Site, Draining: m.State == ring.Draining, Can: can})
		}
	}
	return list
}

// Send implements convert.Cluster.
func (k *convertCalls) Send(ctx context.Context, node string, message []byte) (io.ReadCloser, error) {
	return k.cluster.wire.Stream(ctx, node, "convert", message)
}

// handle answers a message of another node's converter. That node takes an empty answer for a failure.
func (k *convertCalls) handle(ctx context.Context, message []byte) io.ReadCloser {
	if service := k.service.Load(); service != nil {
		return service.Handle(ctx, message)
	}
	return io.NopCloser(strings.NewReader(""))
}

// converter sends nothing but the first metric if the node has no ffmpeg.
func (s metricSink) converter(status *convert.Status) {
	s.boolGauge("ffmpeg", "1 if this node has ffmpeg, and so converts films.", status != nil)
	if status == nil {
		return
	}
	viewers, processes := 0, map[bool]int{}
	for _, j := range status.Jobs {
		viewers += j.Viewers
		processes[j.Picture] += j.Processes
	}
	const running = "Processes of ffmpeg that make segments or have paused, by whether they convert or copy the picture."
	s.gauge("convert_processes", running, int64(processes[true]), "picture", "converted")
	s.gauge("convert_processes", running, int64(processes[false]), "picture", "copied")
	s.gauge("convert_pictures_limit", "The most pictures that this node converts at once.", int64(status.Pictures))
	s.gauge("convert_jobs", "Versions of films that this node converts for viewers.", int64(len(status.Jobs)))
	s.gauge("convert_viewers", "Players of the films that this node converts.", int64(viewers))
	s.gauge("convert_disk_bytes", "Bytes of converted segments on the disk.", status.DiskBytes)
	s.counter("convert_runs_total", "Runs of ffmpeg for jobs. Each start and most seeks need one.", status.Counts.Runs)
	s.counter("convert_failures_total", "Runs of ffmpeg that have failed.", status.Counts.Failed)
	s.counter("convert_segments_total", "Segments that this node has converted.", status.Counts.Segments)
	s.counter("convert_refused_total", "Requests for converted films that a limit has refused.", status.Counts.Refused)
}
