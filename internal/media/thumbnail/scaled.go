package thumbnail

import (
	"context"
	"image"

	"golang.org/x/image/draw"
)

// Scaled returns a picture as a JPEG that is at most side pixels wide and high. It makes the picture smaller until
// the JPEG has at most size bytes. It reads the formats that FromPhoto reads, and fails like it.
func Scaled(ctx context.Context, data []byte, side, size int) (scaled []byte, err error) {
	picture, err := decode(ctx, data)
	if err != nil {
		return nil, err
	}
	longest := func(p image.Image) int { return max(p.Bounds().Dx(), p.Bounds().Dy()) }
	for longest(picture) > 2*side { // the filter mixes only 2 × 2 pixels, so one large step would make letters ragged
		picture = shrink(picture, max(2*side, longest(picture)/2), draw.ApproxBiLinear)
	}
	small := turn(shrink(picture, side, draw.ApproxBiLinear), readHeader(data).exif.orientation())
	for {
		if scaled, err = encode(small, 82); err != nil || len(scaled) <= size || longest(small) == 1 {
			return scaled, err
		}
		small = shrink(small, max(1, longest(small)*3/4), draw.ApproxBiLinear)
	}
}
