package convert

import (
	"context"
	"errors"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/seekable"
)

const (
	previewSide = 320
	// previewStep is the distance between the previews of a film whose keyframes are unknown, in seconds.
	previewStep = 5
	// maxPreviews stay in memory; each has about 10 KiB.
	maxPreviews = 300
	// previewWait limits the wait for other previews. The viewer has moved on by then.
	previewWait = 30 * time.Second
)

// previews has the last previews that this node has made.
type previews struct {
	turn chan struct{} // has an element while one is made, so that previews leave places for subtitles

	mu   sync.Mutex
	list []madePreview // the oldest first
}

type madePreview struct {
	file seekable.Key
	at   shot
	jpeg []byte
}

func (p *previews) get(file seekable.Key, at shot) []byte {
	p.mu.Lock()
	defer p.mu.Unlock()
	if i := slices.IndexFunc(p.list, func(m madePreview) bool { return m.file == file && m.at == at }); i >= 0 {
		return p.list[i].jpeg
	}
	return nil
}

func (p *previews) add(m madePreview) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.list) == maxPreviews {
		p.list = slices.Delete(p.list, 0, 1)
	}
	p.list = append(p.list, m)
}

// preview answers a request of the kind Preview. source.reader gives it only cached bytes, also for the head and the index.
// A pointer that moves over the seek bar must start no download.
func preview(ctx context.Context, s *source, r Request) (Response, error) {
	b, err := s.preview(ctx, r.Time)
	if errors.Is(err, seekable.ErrNotCached) || isFilmsFault(err) || err == ErrBusy {
		err = nil
	}
	return Response{}.withBytes(b), err
}

func (s *source) preview(ctx context.Context, t float64) ([]byte, error) {
	f, keyframes, err := s.facts(ctx)
	if err != nil || !s.showsColours(f) || (f.Duration > 0 && t > f.Duration+1) {
		return nil, err
	}
	made, file := &s.service.previews, seekable.KeyOf(s.request.File)
	at := keyframeNear(previewStep * math.Floor(t/previewStep))
	if len(keyframes) > 0 {
		k, found := s.cachedKeyframe(ctx, keyframes, t)
		if !found {
			return nil, ctx.Err()
		}
		at = keyframeAt(k.Time)
	}
	if b := made.get(file, at); b != nil {
		return b, nil
	}
	select {
	case made.turn <- struct{}{}:
		defer func() { <-made.turn }()
	case <-time.After(previewWait):
		return nil, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	if b := made.get(file, at); b != nil {
		return b, nil
	}
	picture, err := s.picture(ctx, f, at, previewSide, time.Second)
	if picture == nil {
		return nil, err
	}
	b := asJPEG(picture, 70)
	made.add(madePreview{file, at, b})
	return b, nil
}

// cachedKeyframe returns the keyframe before a film time or the one after it, the nearer first, if its first byte is
// in the cache. So no process starts for a part of the film that is not there.
func (s *source) cachedKeyframe(ctx context.Context, keyframes []facts.Keyframe, t float64) (_ facts.Keyframe, found bool) {
	i := keyframeBefore(keyframes, t)
	near := slices.Clone(keyframes[i:min(i+2, len(keyframes))])
	if len(near) == 2 && near[1].Time-t < t-near[0].Time {
		slices.Reverse(near)
	}
	for _, k := range near {
		if math.Abs(k.Time-t) > nearSeconds {
			break
		}
		if _, err := s.reader(ctx).ReadAt(make([]byte, 1), k.Offset); err == nil {
			return k, true
		}
	}
	return facts.Keyframe{}, false
}
