package convert

import (
	"bytes"
	"context"
	"encoding/binary"
	"time"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/sleep"
)

// Memory is the budget of ffmpeg and vips, in bytes. The zero value has no limit. ffprobe is not counted, because films that play
// without converting would wait for it. It decodes no picture.
type Memory struct {
	Spare int64 // for all processes together, beside a full cache
	Most  int64 // for a process that runs alone, after Shrink
	// Shrink makes the cache small until restore is called.
	Shrink func() (restore func())
}

// vips needs perPhotoPixel bytes for each pixel of a photo that it decodes whole: about 330 MB for 48 megapixels.
const perPhotoPixel = 6

// wholeMachine is the sum of the loads that a node can bear; see job.load.
const wholeMachine = 1000

// source returns the track whose picture the job converts.
func (j *job) source() facts.Track {
	f, _ := j.film.(hlsFilm)
	if shown, _ := playback.WithoutCovers(f.facts); len(shown.Video) > 0 && shown.Video[0].Width > 0 {
		return shown.Video[0]
	}
	return facts.Track{Width: 1920, Height: 1080}
}

// bytes returns the memory of a run of the job. Songs take nothing from films.
func (j *job) bytes() int64 {
	if j.key.version.IsSong() {
		return 0
	} else if !j.convertsPicture() {
		return playback.ProcessMemory
	}
	return j.all.machine().Bytes(j.source(), j.key.version.Height)
}

// load returns the thousandths of the machine's time that a run of the job takes: at most all, so that it can run alone.
func (j *job) load() int64 {
	if !j.convertsPicture() {
		return 0
	}
	return int64(wholeMachine * min(1, j.all.machine().Load(j.source(), j.key.version.Height)))
}

// share returns the part of the spare memory that a process holds. One that needs more holds all, and so runs alone.
func (all *jobs) share(need int64) int64 { return min(need, all.budget.Spare) }

func (j *job) share() int64 { return j.all.share(j.bytes()) }

// use is called when a process has got its share. If it needs more, the cache makes room.
func (all *jobs) use(need int64) (release func()) {
	restore := func() {}
	if need > all.budget.Spare {
		restore = all.budget.Shrink()
	}
	return func() { restore(); all.memory.Release(all.share(need)) }
}

// heicPixels returns the size of the largest picture that the beginning of a HEIC or AVIF names, or 0.
func heicPixels(head []byte) (pixels int64) {
	for _, box := range bytes.Split(head, []byte("\x00\x00\x00\x14ispe\x00\x00\x00\x00"))[1:] {
		if len(box) >= 8 {
			pixels = max(pixels, int64(binary.BigEndian.Uint32(box))*int64(binary.BigEndian.Uint32(box[4:])))
		}
	}
	return min(pixels, maxPhotoPixels)
}

// makeBudget is makeRoom for the memory and for the machine's time. The caller holds jobs.mu.
func (all *jobs) makeBudget(v *viewer) error {
	yields := func(other *viewer) bool { return other.isQuiet() || (other.guest && !v.guest) }
	if !all.machine().Fits(v.job.bytes()) {
		all.counts.Refused++
		return errFilmMemory
	}
	hasTime := !all.countsLoad || all.stopRunsFor(wholeMachine-v.job.load(), (*job).load, yields)
	if !hasTime || !all.stopRunsFor(all.budget.Spare-v.job.share(), (*job).share, yields) {
		all.counts.Refused++
		return ErrBusy
	}
	return nil
}

// takeMemory waits for the memory of a process that belongs to no job, until ctx ends. It stops the runs of paused players if that helps.
// With Acquire, a film's seek would wait behind this process.
func (all *jobs) takeMemory(ctx context.Context, need int64) (release func(), ok bool) {
	try := func() bool {
		all.mu.Lock()
		defer all.mu.Unlock()
		return all.stopRunsFor(all.budget.Spare-all.share(need), (*job).share, (*viewer).isQuiet) && all.memory.TryAcquire(all.share(need))
	}
	for !try() {
		if sleep.For(ctx, 50*time.Millisecond) != nil {
			return nil, false
		}
	}
	return all.use(need), true
}

// stopRunsFor stops runs whose viewers yield, until the needs of the others are at most left. If that cannot succeed, it stops none and returns false.
func (all *jobs) stopRunsFor(left int64, need func(*job) int64, yields func(*viewer) bool) bool {
	var freeable int64
	for _, r := range all.runs() {
		left -= need(r.job)
		if r.onlyFor(yields) {
			freeable += need(r.job)
		}
	}
	if left+freeable < 0 {
		return false
	}
	for _, r := range all.runs() {
		if left < 0 && need(r.job) > 0 && r.onlyFor(yields) {
			left += need(r.job)
			r.stop()
			defer r.job.update()
		}
	}
	return true
}
