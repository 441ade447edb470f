package cluster

import (
	"cmp"
	"context"
	"errors"
	"hash/crc32"
	"io"
	"math"
	"path/filepath"
	"sync"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/media/convert"
	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/media/playing"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/peer"
	"github.com/teleplay/teleplay/ring"
)

// maxSkimmed limits how many bytes of one file the converter downloads for a background job, such as making a thumbnail. A normal job needs less.
// These downloads bypass the cache. Otherwise jobs for thousands of old films would evict the films that people watch.
const maxSkimmed = 128 << 20

// convertStream is the name of the call that one node's media converter sends to another node's. Its response is streamed.
const convertStream = "convert"

// convertCalls connects this node's converter to those of the other nodes. It implements convert.Cluster.
type convertCalls struct{ cluster *Cluster }

// OpenConverter returns the node's media converter, which accepts no new jobs after ctx has ended.
// The returned function stops the converter and all its child processes.
func (c *Cluster) OpenConverter(
	ctx context.Context, s *config.Settings, chunks *Chunks, memory *cache.Cache, readings *keep.Readings, tracker *playing.Tracker,
) (_ *convert.Service, closeService func()) {
	k, engine := &convertCalls{c}, chunks.Engine
	o := convert.Options{
		Name: s.Name(), Site: s.Site, Pictures: s.PictureLimit(), Dir: filepath.Join(string(s.DataDir), "converted"), DiskSize: int64(s.ConvertDiskSize),
		Open: func(client string, f teleplay.File, r teleplay.Range) seekable.Stream {
			return chunks.OpenStream(client, f, r)
		},
		Background: func(ctx context.Context, f teleplay.File) *seekable.File {
			c.book.Add(f.Posts()...)
			if c.Ring != nil && !c.Ring.CanFetch(ring.NodeID(c.Self)) {
				// This node cannot download from Telegram, which engine.Skim requires. engine.Background reads through the other nodes instead.
				return engine.Background(ctx, f)
			}
			return engine.Skim(ctx, f, maxSkimmed)
		},
		Cached: engine.Cached, AtHome: engine.CachedAnywhere, Playing: readings.Add, Tracker: tracker, Log: c.Log,
		Memory: convert.Memory{Spare: s.ConverterMemory(), Most: s.MostConverterMemory(), Shrink: memory.Shrink},
	}
	if c.Ring != nil {
		o.Cluster = k
	}
	options := ffmpeg.Options{Path: string(s.FFmpegPath), Dir: o.Dir, Private: s.PrivatePaths(), Log: c.Log}
	programs, err := ffmpeg.Find(ctx, options)
	switch {
	case err == nil:
		o.Abilities, o.Programs.FFmpeg = programs.Abilities, k.programID(programs.Fingerprint())
		o.Start = func(ctx context.Context, c ffmpeg.Command) (io.ReadCloser, error) { return programs.Start(ctx, c) }
		if why := programs.Unconfined(); why != nil {
			c.Log.Info("ffmpeg runs without a sandbox", "reason", why)
		}
	case errors.Is(err, ffmpeg.ErrMissing):
		c.Log.Info("this node converts no films, because ffmpeg is not installed")
	case !errors.Is(err, ffmpeg.ErrOff) && ctx.Err() == nil:
		c.Log.Warn("this node converts no films, because its ffmpeg cannot be used", "err", err)
	}
	if vips, err := ffmpeg.FindVips(options); err == nil {
		trial := vips.Trial(ctx)
		if failure := cmp.Or(trial.HEIC, trial.AVIF); failure != nil && ctx.Err() == nil {
			c.Log.Warn("this node's vips cannot convert all photos; run teleplay doctor", "heic", trial.HEIC == nil, "avif", trial.AVIF == nil, "err", failure)
		}
		o.ScalePhoto, o.Programs.Vips = vips.Scale, k.programID(vips.Fingerprint(trial))
	}
	service := convert.Open(o)
	c.handlers.byName.Store(convertStream, peer.StreamHandler(service.Handle))
	if c.Ring != nil && service.Can().Photos {
		c.Ring.SetScalesPhotos()
	}
	if c.Ring != nil && o.Programs != (convert.ProgramIDs{}) && ctx.Err() == nil {
		c.Ring.SetPrograms(ring.Programs(o.Programs))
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
				c.Log.Info("this node converts films", "ffmpeg", a.Version, "encoder", a.Encoder, "pictures", service.Status().Pictures)
			}
		})
	}
	return service, func() { stop(); trial.Wait(); service.Close() }
}

// programID returns a non-zero id for the version of ffmpeg or vips on this node. Failed tasks are retried once whenever a new id appears in the cluster.
// The id includes the node's id, so that upgrading each node triggers a retry of its own. A single retry could run on a node that is not upgraded yet.
func (k *convertCalls) programID(fingerprint string) uint32 {
	return max(1, crc32.ChecksumIEEE([]byte(k.cluster.Self+fingerprint)))
}

func (k *convertCalls) announce(c convert.Can) {
	if r := k.cluster.Ring; r != nil {
		percent := func(speed float64) uint16 { return uint16(min(math.Ceil(100*speed), math.MaxUint16)) }
		m := ring.Machine{ProcessorSpeed: percent(c.Machine.ProcessorSpeed), Threads: uint8(c.Machine.Threads), MemoryMiB: uint32(c.Machine.Memory >> 20)}
		r.SetConverts(ring.Converts{Sound: c.Sound, Picture: c.Picture, ToneMap: c.ToneMap, Speed: percent(c.Machine.Speed), MP3: c.MP3, Machine: m})
	}
}

// Others returns the other nodes that serve the library, and what each can convert.
func (k *convertCalls) Others() (list []convert.Node) {
	for _, m := range k.cluster.Ring.Members() {
		c := m.Converts
		if servesLibrary(m) && string(m.ID) != k.cluster.Self {
			can := convert.Can{Sound: c.Sound, Picture: c.Picture, ToneMap: c.ToneMap, MP3: c.MP3, Photos: m.ScalesPhotos}
			can.Programs = convert.ProgramIDs(m.Programs)
			can.Machine = playback.Machine{
				Speed: float64(c.Speed) / 100, ProcessorSpeed: float64(c.Machine.ProcessorSpeed) / 100,
				Threads: int(c.Machine.Threads), Memory: int64(c.Machine.MemoryMiB) << 20,
			}
			list = append(list, convert.Node{ID: string(m.ID), Site: m.Site, Draining: m.State == ring.Draining, Can: can})
		}
	}
	return list
}

// Send sends a message to another node's converter, and returns the streamed response.
func (k *convertCalls) Send(ctx context.Context, node string, message []byte) (io.ReadCloser, error) {
	return k.cluster.Wire.Stream(ctx, node, convertStream, message)
}
