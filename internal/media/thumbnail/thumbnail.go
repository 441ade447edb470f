// Package thumbnail makes thumbnails of pictures that anybody may have sent: photos, and frames of films.
// It reads the size of a picture before it decodes it, and the result contains only new pixels, so
// nothing else of the original, such as the place where a photo was taken, gets into it.
package thumbnail

import (
	"bytes"
	"context"
	"image"
	"image/color"
	_ "image/gif" // lets image.Decode read this format
	"image/jpeg"
	_ "image/png" // lets image.Decode read this format
	"io"
	"math"
	"path"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
	_ "golang.org/x/image/bmp" // lets image.Decode read this format
	"golang.org/x/image/draw"
	_ "golang.org/x/image/tiff" // lets image.Decode read this format
	_ "golang.org/x/image/webp" // lets image.Decode read this format
)

const (
	maxPhotoBytes = 32 << 20
	// maxMemory is how many bytes decoding one picture may need. That is enough for a usual JPEG of 100
	// megapixels, or of 20 if it is progressive.
	maxMemory = 160 << 20
	// maxFrameSide is the largest width and height of a frame of a film.
	maxFrameSide = 1920

	// HeadSize is how many bytes at the beginning of a photo contain its EXIF data.
	HeadSize = 128 << 10

	maxSide, maxBytes = 640, 64 << 10 // limits of a teleplay.Thumb
	placeholderSide   = 24
)

var (
	errUnreadable = teleplay.Fail(teleplay.ErrInvalid, "", "This picture is damaged, or has an unknown format.")
	errTooLarge   = teleplay.Fail(teleplay.ErrInvalid, "", "This picture has too many pixels for a thumbnail.")
	errNoPreview  = teleplay.Fail(teleplay.ErrInvalid, "", "This photo contains no usable preview.")
	errNoFrame    = teleplay.Fail(teleplay.ErrInvalid, "", "The picture must be a JPEG that is at most 1920 pixels wide and high.")
)

// IsPhoto reports whether the type and the size of a file promise that FromPhoto can read it.
func IsPhoto(f teleplay.File) bool {
	formats := []string{"jpeg", "jpg", "png", "gif", "webp", "bmp", "tif", "tiff"}
	return f.Kind == teleplay.Image && f.Size > 0 && f.Size <= maxPhotoBytes &&
		(slices.Contains(formats, strings.TrimPrefix(f.MIME, "image/")) || slices.Contains(formats, strings.ToLower(strings.TrimPrefix(path.Ext(f.Name), "."))))
}

// FromFrame does what FromPhoto does, for a JPEG that is at most maxFrameSide pixels wide and high.
func FromFrame(ctx context.Context, data []byte) (teleplay.Thumb, error) {
	if c, err := jpeg.DecodeConfig(bytes.NewReader(data)); err != nil || max(c.Width, c.Height) > maxFrameSide {
		return teleplay.Thumb{}, errNoFrame
	}
	return FromPhoto(ctx, data)
}

// FromPhoto returns the thumbnail and the placeholder for a JPEG, PNG, GIF, WebP, BMP or TIFF, turned as
// browsers turn it. FromPhoto fails with ErrInvalid if the picture is damaged or too large, or if ctx
// ends before it is decoded.
func FromPhoto(ctx context.Context, data []byte) (teleplay.Thumb, error) {
	return fromPicture(ctx, data, readHeader(data).exif.orientation())
}

// FromPreview does what FromPhoto does with the preview in the first HeadSize bytes of a JPEG. It fails with ErrInvalid
// if there is none with a side of at least minSide pixels. A preview in another shape than the photo does not count: it
// has black bars, or shows what somebody has cut off.
func FromPreview(ctx context.Context, head []byte, minSide int) (teleplay.Thumb, error) {
	h := readHeader(head)
	preview := h.exif.preview()
	c, err := jpeg.DecodeConfig(bytes.NewReader(preview))
	if err != nil || max(c.Width, c.Height) < minSide || h.height == 0 || math.Abs(float64(c.Width)-float64(c.Height)*float64(h.width)/float64(h.height)) > 2 {
		return teleplay.Thumb{}, errNoPreview
	}
	return fromPicture(ctx, preview, h.exif.orientation())
}

// IsTurned reports whether the first HeadSize bytes of a picture say that it must be turned or mirrored.
func IsTurned(head []byte) bool { return readHeader(head).exif.orientation() > 1 }

// Pixels returns how many pixels the first HeadSize bytes of a picture promise, or 0 if FromPhoto cannot read them.
func Pixels(head []byte) int64 {
	c, _, _ := image.DecodeConfig(bytes.NewReader(head))
	return int64(c.Width) * int64(c.Height)
}

// decode reads a picture unless that needs more than maxMemory.
func decode(ctx context.Context, data []byte) (image.Image, error) {
	c, format, err := image.DecodeConfig(bytes.NewReader(data))
	if err != nil || c.Width < 1 || c.Height < 1 {
		return nil, errUnreadable
	}
	if float64(c.Width)*float64(c.Height)*bytesPerPixel(format, c.ColorModel, readHeader(data)) > maxMemory {
		return nil, errTooLarge
	}
	photo, _, err := image.Decode(contextReader{ctx, bytes.NewReader(data)})
	if err != nil || photo.Bounds().Empty() {
		return nil, errUnreadable
	}
	return photo, nil
}

func fromPicture(ctx context.Context, data []byte, orientation int) (th teleplay.Thumb, err error) {
	photo, err := decode(ctx, data)
	if err != nil {
		return th, err
	}
	// Each step mixes 2 × 2 pixels. Better filters would need more memory than the photo itself.
	small := turn(shrink(shrink(photo, 2*maxSide, draw.ApproxBiLinear), maxSide, draw.ApproxBiLinear), orientation)
	if th.Placeholder, err = encode(shrink(small, placeholderSide, draw.BiLinear), 50); err != nil {
		return th, err
	}
	for side := maxSide; err == nil && (th.Bytes == nil || len(th.Bytes) > maxBytes); side = side * 3 / 4 {
		th.Bytes, err = encode(shrink(small, side, draw.ApproxBiLinear), 70)
	}
	return th, err
}

// bytesPerPixel returns how much memory the decoder of a format needs at most for each pixel.
func bytesPerPixel(format string, colors color.Model, h header) float64 {
	switch {
	case format == "jpeg" && h.samples == 0:
		return 24
	case format == "jpeg":
		n := h.samples
		if h.progressive { // the decoder keeps a coefficient of four bytes for each sample
			n *= 5
		}
		if colors != color.YCbCrModel && colors != color.GrayModel { // the decoder converts these into a second picture
			n += 4
		}
		return n
	case colors == color.RGBA64Model, colors == color.NRGBA64Model, colors == color.Gray16Model:
		return 16
	case format == "gif":
		return 4
	}
	return 8
}

// shrink returns a picture on a white background, at most side pixels wide and high.
func shrink(from image.Image, side int, filter draw.Scaler) *image.RGBA {
	size := from.Bounds().Size()
	if longest := int64(max(size.X, size.Y)); longest > int64(side) {
		size = image.Pt(max(1, int(int64(size.X)*int64(side)/longest)), max(1, int(int64(size.Y)*int64(side)/longest)))
	}
	to := image.NewRGBA(image.Rectangle{Max: size})
	draw.Draw(to, to.Rect, image.White, image.Point{}, draw.Src)
	filter.Scale(to, to.Rect, from, from.Bounds(), draw.Over, nil)
	return to
}

func encode(picture image.Image, quality int) ([]byte, error) {
	var b bytes.Buffer
	err := jpeg.Encode(&b, picture, &jpeg.Options{Quality: quality})
	return b.Bytes(), err
}

// contextReader fails when its context has ended. That stops a decoder, which takes no context.
type contextReader struct {
	ctx  context.Context
	from io.Reader
}

func (r contextReader) Read(p []byte) (int, error) {
	if err := r.ctx.Err(); err != nil {
		return 0, err
	}
	return r.from.Read(p)
}
