package doctor

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/health/calltrace"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
)

const (
	// The test film repeats the test file filmParts times, so that each seek finds nothing in a cache. filmRate is in bytes a second.
	filmParts, filmRate = 64, 512 << 10
	// The player fills its buffer with up to startBytes, for at most startTime.
	startBytes, startTime = 24 << 20, 10 * time.Second
	// After a seek, the picture needs pictureBytes. The player then reads on, so that the next seek meets its read-ahead.
	seeks, pictureBytes, laterBytes, laterTime = 5, 1 << 20, 2 << 20, time.Second
	// No seek begins after lastSeek, and nothing is read after playTimeout.
	lastSeek, playTimeout = 40 * time.Second, 90 * time.Second
)

var errWrongBytes = errors.New("wrong bytes")

// livePlayer plays the file of the live check through an Engine of its own, which leaves the caches of a running node alone.
type livePlayer struct {
	telegram.LiveFile
	*telegram.Pool // for HasRequested
	trace          *calltrace.Trace
	report         func(Finding)
}

// checkWithPool runs all steps of the live check. trace is that of the pool.
func checkWithPool(ctx context.Context, pool *telegram.Pool, trace *calltrace.Trace, person int64, report func(Finding)) {
	play := func(f telegram.LiveFile) { livePlayer{f, pool, trace, report}.run(ctx) }
	pool.CheckLive(ctx, person, play, func(r telegram.LiveResult) { report(liveFinding(r)) })
}

// Fetch implements node.Source.
func (p livePlayer) Fetch(ctx context.Context, w teleplay.Want, s teleplay.Sink) error {
	return p.Download(ctx, w, s)
}

func (p livePlayer) run(ctx context.Context) {
	calls := p.trace.Follow()
	err := p.playAndSeek(ctx)
	downloads := calls()
	e, _ := errors.AsType[*teleplay.Error](err)
	switch {
	case ctx.Err() != nil:
		return // CheckLive reports the interruption
	case errors.Is(err, errWrongBytes):
		p.report(Finding{"play", StateFault, "the player gets wrong bytes", "please report this"})
	case e != nil && e.FloodWait:
		p.report(Finding{"play", StateWarning, fmt.Sprintf("the player has stopped, because Telegram demands a wait of %v", e.Retry.Round(time.Second)), ""})
	case err != nil:
		p.report(Finding{"play", StateFault, "the player has stopped, because its bytes do not arrive", "check the line, and run the check again"})
	}
	for bot := range p.Status() {
		p.report(callsFinding(calltrace.BotLabel(bot), downloads))
	}
}

func (p livePlayer) playAndSeek(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, playTimeout)
	defer cancel()
	chunks := cache.Open(cache.Options{Memory: 16 << 20})
	defer chunks.Close()
	engine := node.New(node.Options{Source: p, Cache: chunks, MemoryBudget: 64 << 20, ReadAhead: node.ReadAheadPerBot * len(p.Status())})
	defer engine.Close()
	parts := make([]teleplay.Segment, filmParts)
	for i := range parts {
		parts[i] = teleplay.Segment{Message: int32(i + 1), Size: int64(len(p.Content))}
	}
	film := teleplay.File{Kind: teleplay.Video}.WithSegments(parts)
	film.Duration = float64(film.Size) / filmRate

	began := time.Now()
	start, err := p.play(ctx, engine, film, 0, startBytes, startTime)
	if err != nil {
		return err
	}
	rate := float64(start.bytes) / max(start.took, time.Millisecond).Seconds()
	p.report(Finding{"play", StateOK, fmt.Sprintf("a player has got its first MB after %.2f s, and %s at %s/s (%.1f Mbit/s)",
		start.picture.Seconds(), teleplay.FormatSize(start.bytes), teleplay.FormatSize(int64(rate)), rate*8/1e6), ""})
	var firstBytes, pictures []string
	for i := int64(1); i <= seeks && err == nil && time.Since(began) < lastSeek; i++ {
		var seek played
		if seek, err = p.play(ctx, engine, film, film.Size/(seeks+2)*i, pictureBytes+laterBytes, laterTime); err == nil {
			firstBytes = append(firstBytes, fmt.Sprintf("%.2f", seek.firstByte.Seconds()))
			pictures = append(pictures, fmt.Sprintf("%.2f", seek.picture.Seconds()))
		}
	}
	if pictures != nil {
		p.report(Finding{"seek", StateOK, fmt.Sprintf("after seeks, it has got the first byte in %s s, and the first MB in %s s",
			strings.Join(firstBytes, ", "), strings.Join(pictures, ", ")), ""})
	}
	return err
}

// played describes one request of the player. Its times count from the request.
type played struct {
	firstByte, picture, took time.Duration
	bytes                    int64
}

// play requests the film from an offset to its end, as players do. It leaves after most bytes, or when it has read on for a time after the picture.
func (p livePlayer) play(ctx context.Context, engine *node.Engine, film teleplay.File, from, most int64, readOn time.Duration) (got played, err error) {
	began, buffer := time.Now(), make([]byte, 64<<10)
	r := engine.View("doctor", film, teleplay.Range{Start: from, Length: film.Size - from})
	defer r.Close()
	defer context.AfterFunc(ctx, func() { r.Close() })()
	for got.bytes < pictureBytes || (got.bytes < most && got.took < got.picture+readOn) {
		n, err := r.Read(buffer)
		if err != nil {
			return got, err
		}
		if !bytes.HasPrefix(p.Content[(from+got.bytes)%int64(len(p.Content)):], buffer[:n]) { // no read crosses the end of a segment
			return got, errWrongBytes
		}
		got.took = time.Since(began)
		if got.bytes == 0 {
			got.firstByte = got.took
		}
		if got.bytes < pictureBytes {
			got.picture = got.took
		}
		got.bytes += int64(n)
	}
	return got, nil
}

// callsFinding counts a bot's downloads among calls, which are in the order in which they began.
func callsFinding(bot string, calls []calltrace.Call) Finding {
	var times []time.Time
	var most, oldest, failures, floods int
	var lastFailure string
	var waitEnd time.Time // the earliest end of the last flood wait; calls that began before have met the same one
	for _, c := range calls {
		if c.Bot != bot || c.Method != "upload.getFile" {
			continue
		}
		times = append(times, c.At)
		for c.At.Sub(times[oldest]) >= time.Second {
			oldest++
		}
		most = max(most, len(times)-oldest)
		if c.Failed {
			failures, lastFailure = failures+1, strings.TrimSuffix(c.Result+", "+c.Remark, ", ")
		}
		if strings.Contains(c.Result, "FLOOD") && !c.At.Before(waitEnd) {
			floods, waitEnd = floods+1, c.At.Add(c.Took+time.Second)
		}
	}
	f := Finding{"calls", StateOK, fmt.Sprintf("%s: calls for bytes: %d; most in a second: %d; flood waits: %d", bot, len(times), most, floods), ""}
	if floods > 0 {
		f.State, f.Cure = StateWarning, "please report this, so that TelePlay can adapt to Telegram's limits"
	}
	if failures > 0 { // some are routine, such as before the first login at a data centre
		f.Text += fmt.Sprintf("; failed calls: %d, the last with %s", failures, lastFailure)
	}
	return f
}
