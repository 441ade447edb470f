package thumbnail_test

import (
	"bytes"
	"image"
	"image/jpeg"
	"image/png"
	"math/rand/v2"
	"testing"

	"github.com/teleplay/teleplay/internal/media/thumbnail"
)

func TestScaledKeepsBothLimits(t *testing.T) {
	noise := image.NewGray(image.Rect(0, 0, 200, 300))
	rand.NewChaCha8([32]byte{}).Read(noise.Pix)
	var b bytes.Buffer
	png.Encode(&b, noise)
	for _, c := range []struct{ side, size, minHeight, maxHeight int }{{900, 1 << 20, 300, 300}, {30, 1 << 20, 30, 30}, {300, 10_000, 100, 225}} {
		data, err := thumbnail.Scaled(t.Context(), b.Bytes(), c.side, c.size)
		got, _ := jpeg.DecodeConfig(bytes.NewReader(data))
		if err != nil || len(data) > c.size || got.Height < c.minHeight || got.Height > c.maxHeight {
			t.Errorf("%+v: %d bytes, %d pixels high, error %v", c, len(data), got.Height, err)
		}
	}
}
