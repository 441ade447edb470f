package convert

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"image"
	"image/jpeg"
	"image/png"
	"io"
	"strings"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// The answer to these kinds is a JPEG, or has no bytes if there is no such picture.
const (
	Frame   Kind = "frame"   // a frame for the film's thumbnail
	Preview Kind = "preview" // a small picture of a keyframe near Request.Time, made only from bytes in the cache
)

// maxPictureBytes limits what ffmpeg reads for one picture. The index of a long MP4 has up to 10 MiB.
const maxPictureBytes = 24 << 20

// shot says which frame becomes a picture: the first one between two film times.
type shot struct {
	seek     float64 // the film time at which ffmpeg begins; 0 = it does not seek
	from, to float64
	keyframe bool // whether other frames are skipped
}

// keyframeAt takes the keyframe that the index has at a film time. ffmpeg seeks 3/23 s too far back in a film with B-frames.
func keyframeAt(t float64) shot {
	return shot{seek: t + 0.15, from: t - 0.5, to: t + 0.5, keyframe: true}
}

// keyframeNear takes a keyframe of a film whose index is unknown. ffmpeg lands before the time in some containers, and
// behind it in others.
func keyframeNear(t float64) shot {
	return shot{seek: t, from: t - nearSeconds, to: t + nearSeconds, keyframe: true}
}

// nearSeconds is the usual longest distance between two keyframes.
const nearSeconds = 10

// showsColours reports whether a picture of the film would have its real colours. HLG is made to look right without mapping.
func (s *source) showsColours(f facts.Facts) bool {
	if len(f.Video) == 0 {
		return false
	}
	hdr := f.Video[0].HDR
	return hdr != facts.DolbyVision && (hdr != facts.HDR10 || s.service.o.Abilities().ToneMap)
}

// picture returns a frame as a player shows it, at most side pixels wide and high, or nil if the film has no such frame.
// ffmpeg itself turns the frame. It waits for its memory at most for wait.
func (s *source) picture(ctx context.Context, f facts.Facts, at shot, side int, wait time.Duration) (image.Image, error) {
	before := "-threads 1 -copyts -fflags +discardcorrupt -probesize 1M -analyzeduration 500k" // threads would decode further frames
	if at.seek > 0 {
		before += fmt.Sprintf(" -seek_timestamp 1 -noaccurate_seek -ss %.3f", f.Start+at.seek)
	}
	filters := []string{fmt.Sprintf("trim=start=%.3f:end=%.3f", f.Start+at.from, f.Start+at.to)}
	if at.keyframe {
		filters = append(filters, "select=key")
	}
	video := f.Video[0]
	if video.Interlaced {
		filters = append(filters, "field=top,setsar=sar/2") // a deinterlacer would wait for the next frame
	}
	filters = append(filters, fmt.Sprintf("scale=w='max(2,2*round(min(min(%d,%[1]d*dar),iw*max(1,sar))/2))':h='max(2,2*round(ow/dar/2))'", side))
	if video.HDR != "" && s.service.o.Abilities().ToneMap {
		filters = append(filters, ffmpeg.ToneMapFilter(video.HDR))
	}
	in := s.input(f)
	in.MaxBytes, in.Open = maxPictureBytes, withGaps(in.Open, new(atomic.Bool))
	after := "-map 0:V:0 -vf " + strings.Join(filters, ",") +
		" -fps_mode passthrough -frames:v 1 -pix_fmt rgb24 -c:v png -compression_level 0 -f image2pipe pipe:1"
	waiting, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	release, ok := s.service.jobs.takeMemory(waiting, playback.Machine{}.Bytes(video, 0))
	if !ok {
		return nil, cmp.Or(ctx.Err(), error(ErrBusy))
	}
	defer release()
	b, err := s.outputFrom(ctx, ffmpeg.Command{Input: in, Before: strings.Fields(before), After: strings.Fields(after)}, f, at.seek)
	if picture, damage := png.Decode(bytes.NewReader(b)); damage == nil { // a failure after the frame does not matter
		return picture, nil
	}
	return nil, err
}

// opener is ffmpeg.Input.Open.
type opener = func(context.Context, teleplay.Range) (io.ReadCloser, error)

// withGaps lets ffmpeg continue where the cache lacks bytes, and then sets found.
func withGaps(open opener, found *atomic.Bool) opener {
	return func(ctx context.Context, span teleplay.Range) (io.ReadCloser, error) {
		r, err := open(ctx, span)
		return gapReader{r, found}, err
	}
}

type gapReader struct {
	io.ReadCloser
	found *atomic.Bool
}

func (r gapReader) Read(p []byte) (int, error) {
	n, err := r.ReadCloser.Read(p)
	if errors.Is(err, seekable.ErrNotCached) {
		r.found.Store(true)
		err = ffmpeg.ErrGap
	}
	return n, err
}

// asJPEG returns no bytes for no picture.
func asJPEG(picture image.Image, quality int) []byte {
	var b bytes.Buffer
	if picture != nil {
		_ = jpeg.Encode(&b, picture, &jpeg.Options{Quality: quality}) // it fails only for sides above 65,535 pixels
	}
	return b.Bytes()
}

// isFilmsFault reports whether another frame of the film may still be readable after err.
func isFilmsFault(err error) bool {
	return errors.Is(err, ffmpeg.ErrDamaged) || errors.Is(err, ffmpeg.ErrReadLimit)
}
