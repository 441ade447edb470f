package convert

import (
	"context"
	"image"
	"image/color"
	"io"
	"math"
	"slices"
	"sort"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	frameSide = 640 // that of a thumbnail
	// A frame is good if its luma, from 0 to 255, has at least this mean and this standard deviation. So titles
	// on black and frames of one colour are used only if the film has nothing better.
	goodBrightness, goodContrast = 40, 12
	// A frame is black if its mean and its standard deviation are both below blackLevel.
	blackLevel = 6
)

// FrameOf returns a JPEG for the thumbnail of a film, or no bytes if the film has no frame that is worth showing.
// It reads behind all viewers.
func (s *Service) FrameOf(ctx context.Context, f teleplay.File) ([]byte, error) {
	return s.backgroundPicture(ctx, Frame, f)
}

func (s *Service) backgroundPicture(ctx context.Context, kind Kind, f teleplay.File) ([]byte, error) {
	response, err := s.Get(ctx, Request{Kind: kind, File: f, Background: true})
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	return io.ReadAll(io.LimitReader(response.Body, maxTaskOutput))
}

// frame answers a request of the kind Frame with the first good frame, or else with the best one that is not black.
func frame(ctx context.Context, s *source, _ Request) (Response, error) {
	f, keyframes, err := s.facts(ctx)
	if err != nil || !s.showsColours(f) {
		return Response{}.withBytes(nil), err
	}
	var best image.Image
	bestScore := -1.0
	for _, at := range frameShots(f.Duration, keyframes) {
		picture, err := s.picture(ctx, f, at, frameSide, taskWait)
		if err != nil && !isFilmsFault(err) {
			return Response{}, err
		}
		if picture == nil {
			continue
		}
		mean, deviation := luma(picture)
		if score := min(mean/goodBrightness, deviation/goodContrast); score > bestScore && max(mean, deviation) >= blackLevel {
			best, bestScore = picture, score
		}
		if bestScore >= 1 {
			break
		}
	}
	return Response{}.withBytes(asJPEG(best, 90)), nil
}

// frameShots returns the frames to try: keyframes behind the opening titles and before the film's ending. The last frame is
// decoded from the start, because a short clip may have one keyframe, and a damaged film may be unable to seek.
func frameShots(duration float64, keyframes []facts.Keyframe) (list []shot) {
	for _, part := range []float64{0.15, 0.35, 0.6} {
		at := keyframeNear(part * duration)
		if len(keyframes) > 0 {
			at = keyframeAt(keyframes[keyframeBefore(keyframes, part*duration)].Time)
		}
		if !slices.Contains(list, at) {
			list = append(list, at)
		}
	}
	early := min(duration/2, 3)
	return append(list, shot{from: early, to: early + nearSeconds})
}

// keyframeBefore returns the number of the last keyframe at or before a film time, or 0.
func keyframeBefore(keyframes []facts.Keyframe, t float64) int {
	return max(0, sort.Search(len(keyframes), func(i int) bool { return keyframes[i].Time > t })-1)
}

// luma returns the mean and the standard deviation of the brightness in the middle of a picture, which has no black bars.
func luma(picture image.Image) (mean, deviation float64) {
	const grid = 32
	b := picture.Bounds()
	var sum, squares float64
	for i := range grid * grid {
		x, y := b.Dx()/5+b.Dx()*3*(i%grid)/(5*grid), b.Dy()/5+b.Dy()*3*(i/grid)/(5*grid)
		v := float64(color.GrayModel.Convert(picture.At(b.Min.X+x, b.Min.Y+y)).(color.Gray).Y)
		sum, squares = sum+v, squares+v*v
	}
	mean = sum / (grid * grid)
	return mean, math.Sqrt(max(0, squares/(grid*grid)-mean*mean))
}
