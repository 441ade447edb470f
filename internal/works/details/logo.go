package details

import (
	"bytes"
	"image"
	"image/color"
	"image/png"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

const (
	logoSide      = 1000    // the longer side of a stored logo, in pixels
	maxLogoPixels = 9 << 20 // a little more than 4K
)

var (
	errLogoUnreadable = teleplay.Fail(teleplay.ErrInvalid, "", "This picture is damaged, or has an unknown format.")
	errLogoTooLarge   = teleplay.Fail(teleplay.ErrInvalid, "", "This picture has too many pixels for a thumbnail.")
)

// logos returns the files that show the title of a film or a series. A channel's "logo.png" is rather its own, and does not count.
func (p *pass) logos() []File {
	return p.ofWholeWork(func(f File) bool {
		return f.Place.Role == teleplay.RoleArtwork && p.task.Name.Kind != teleplay.WorkAlbum && !f.WasAttached && works.IsLogo(f.Name)
	})
}

// scaledLogo returns a PNG without its transparent margins, so that it aligns with the text below it. The result is
// at most side pixels wide and high, and has at most maxPictureBytes.
func scaledLogo(data []byte, side int) ([]byte, error) {
	if c, err := png.DecodeConfig(bytes.NewReader(data)); err != nil {
		return nil, errLogoUnreadable
	} else if int64(c.Width)*int64(c.Height) > maxLogoPixels {
		return nil, errLogoTooLarge
	}
	logo, err := png.Decode(bytes.NewReader(data))
	if err != nil {
		return nil, errLogoUnreadable
	}
	visible := visiblePart(logo)
	if visible.Empty() {
		return nil, errLogoUnreadable
	}
	for factor := (max(visible.Dx(), visible.Dy()) + side - 1) / side; ; factor *= 2 {
		var b bytes.Buffer
		if err := png.Encode(&b, reduced(logo, visible, factor)); err != nil || b.Len() <= maxPictureBytes {
			return b.Bytes(), err
		}
	}
}

// visiblePart returns the smallest rectangle around the pixels that are not transparent.
func visiblePart(picture image.Image) (part image.Rectangle) {
	size := picture.Bounds().Max
	for y := range size.Y {
		for x := range size.X {
			if _, _, _, alpha := picture.At(x, y).RGBA(); alpha > 0 {
				part = part.Union(image.Rect(x, y, x+1, y+1))
			}
		}
	}
	return part
}

// reduced returns a part of a picture with one pixel for each square of factor × factor pixels.
func reduced(picture image.Image, part image.Rectangle, factor int) image.Image {
	small := image.NewNRGBA(image.Rect(0, 0, (part.Dx()+factor-1)/factor, (part.Dy()+factor-1)/factor))
	for y := range small.Rect.Dy() {
		for x := range small.Rect.Dx() {
			square := image.Rect(x*factor, y*factor, (x+1)*factor, (y+1)*factor).Add(part.Min)
			small.Set(x, y, meanColor(picture, square.Intersect(part)))
		}
	}
	return small
}

func meanColor(picture image.Image, area image.Rectangle) color.Color {
	var red, green, blue, alpha, n uint64
	for y := area.Min.Y; y < area.Max.Y; y++ {
		for x := area.Min.X; x < area.Max.X; x++ {
			r, g, b, a := picture.At(x, y).RGBA()
			red, green, blue, alpha, n = red+uint64(r), green+uint64(g), blue+uint64(b), alpha+uint64(a), n+1
		}
	}
	return color.RGBA64{R: uint16(red / n), G: uint16(green / n), B: uint16(blue / n), A: uint16(alpha / n)}
}
