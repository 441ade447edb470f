package convert

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync/atomic"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/media/skips"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// These kinds read only the bytes that are at home, at any site. Their answer has no bytes if those are too few.
const (
	homeFacts Kind = "home-facts" // the facts as JSON
	homeSound Kind = "home-sound" // Request.Length seconds of the track Request.Number: mono, 16 bits, little-endian
)

func (k Kind) readsHome() bool { return k == homeFacts || k == homeSound }

// maxSoundSeconds fit into maxTaskOutput.
const maxSoundSeconds = 250

// HomeFacts returns the facts of a film without a download. Their Container is empty if that is not possible.
func (s *Service) HomeFacts(ctx context.Context, file teleplay.File) (f facts.Facts, err error) {
	b, err := s.getBytes(ctx, Request{Kind: homeFacts, File: file, Background: true})
	if err == nil && len(b) > 0 {
		err = json.Unmarshal(b, &f)
	}
	return f, err
}

// HomeSound returns up to 250 s of a sound track at skips.SampleRate, without a download. It ends early where the first byte
// is not at home. Where the film has no sound, it has silence.
func (s *Service) HomeSound(ctx context.Context, file teleplay.File, track int, span skips.Span) ([]int16, error) {
	b, err := s.getBytes(ctx, Request{Kind: homeSound, File: file, Background: true, Number: track, Time: span.Start, Length: span.End - span.Start})
	if err != nil {
		return nil, err
	}
	samples := make([]int16, len(b)/2)
	for i := range samples {
		samples[i] = int16(binary.LittleEndian.Uint16(b[2*i:]))
	}
	return samples, nil
}

func (s *Service) getBytes(ctx context.Context, r Request) ([]byte, error) {
	response, err := s.Get(ctx, r)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	return io.ReadAll(io.LimitReader(response.Body, maxTaskOutput))
}

// fromHome answers the requests of the kinds homeFacts and homeSound.
func fromHome(ctx context.Context, s *source, r Request) (Response, error) {
	var b []byte
	f, keyframes, err := s.facts(ctx)
	if err == nil && r.Kind == homeFacts {
		b, err = json.Marshal(f)
	} else if err == nil {
		b, err = s.sound(ctx, f, keyframes)
	}
	if errors.Is(err, seekable.ErrNotCached) || isFilmsFault(err) {
		err = nil
	}
	return Response{}.withBytes(b), err
}

func (s *source) sound(ctx context.Context, f facts.Facts, keyframes []facts.Keyframe) ([]byte, error) {
	r, length := s.request, max(0, min(s.request.Length, maxSoundSeconds))
	seek := r.Time - nearSeconds
	if len(keyframes) > 0 { // no process starts for a part of the film that is not there
		seek = r.Time - 1
		if _, err := s.reader(ctx).ReadAt(make([]byte, 1), keyframes[keyframeBefore(keyframes, max(seek, 0))].Offset); err != nil {
			return nil, err
		}
	}
	before := "-threads 1 -copyts"
	if f.Indexed {
		before += " -probesize 500k -analyzeduration 500k"
	}
	if seek > 0 {
		before += fmt.Sprintf(" -seek_timestamp 1 -noaccurate_seek -ss %.3f", f.Start+seek)
	}
	// The second aresample adds silence where the sound begins late or has a gap.
	after := fmt.Sprintf("-map 0:a:%d -af asetpts=PTS-(%.4f)/TB,atrim=start=0:end=%.3f,aresample=%d,aformat=channel_layouts=mono,"+
		"aresample=async=1:min_hard_comp=0.04:first_pts=0 -f s16le pipe:1", r.Number, f.Start+r.Time, length, skips.SampleRate)
	var gap atomic.Bool
	in := s.input(f)
	in.Open = withGaps(in.Open, &gap)
	b, err := s.outputFrom(ctx, ffmpeg.Command{Input: in, Before: strings.Fields(before), After: strings.Fields(after), Background: true}, f, seek)
	const second = 2 * skips.SampleRate
	missing := max(0, 2*int(length*skips.SampleRate+1)-len(b))
	if gap.Load() && missing > second && (err == nil || isFilmsFault(err)) {
		return b[:max(0, len(b)-second)], nil // the last packet may be cut
	} else if err != nil {
		return nil, err
	}
	return append(b, make([]byte, missing)...), nil
}
