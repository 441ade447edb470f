package longfilm

import (
	"image"
	"image/color"
	"math"
)

// rgb returns a colour like 0xff8800. Its brightness is in the range of video, so no value is zero.
func rgb(v uint32) color.YCbCr {
	y, cb, cr := color.RGBToYCbCr(uint8(v>>16), uint8(v>>8), uint8(v))
	return color.YCbCr{Y: uint8(16 + int(y)*219/255), Cb: max(cb, 16), Cr: max(cr, 16)}
}

// mix returns a colour between two others; part is from 0 to 1.
func mix(from, to color.YCbCr, part float64) color.YCbCr {
	alpha := int(255 * part)
	return color.YCbCr{Y: blend(from.Y, to.Y, alpha), Cb: blend(from.Cb, to.Cb, alpha), Cr: blend(from.Cr, to.Cr, alpha)}
}

func blend(from, to uint8, alpha int) uint8 {
	return uint8((int(from)*(255-alpha) + int(to)*alpha) / 255)
}

// shape returns a mask. cover says how much of the pixel at a point belongs to it; values beyond 0 and 1 count as these.
func shape(width, height int, cover func(x, y float64) float64) *image.Alpha {
	mask := image.NewAlpha(image.Rect(0, 0, width, height))
	for y := range height {
		for x := range width {
			mask.Pix[mask.PixOffset(x, y)] = uint8(255 * min(1, max(0, cover(float64(x), float64(y)))))
		}
	}
	return mask
}

// paint puts a colour onto a picture through a mask whose corner is at a point. strength is from 0 to 1.
func paint(p *image.YCbCr, mask *image.Alpha, at image.Point, c color.YCbCr, strength float64) {
	area, scale := mask.Rect.Add(at).Intersect(p.Rect), int(256*strength)
	for y := area.Min.Y; y < area.Max.Y && scale > 0; y++ {
		brightness := p.Y[p.YOffset(area.Min.X, y):]
		for i, cover := range mask.Pix[mask.PixOffset(area.Min.X-at.X, y-at.Y):][:area.Dx()] {
			if cover == 0 {
				continue
			}
			alpha := int(cover) * scale >> 8
			brightness[i] = blend(brightness[i], c.Y, alpha)
			if x := area.Min.X + i; (x|y)&1 == 0 {
				n := p.COffset(x, y)
				p.Cb[n], p.Cr[n] = blend(p.Cb[n], c.Cb, alpha), blend(p.Cr[n], c.Cr, alpha)
			}
		}
	}
}

// fade fills the rows from top to bottom with a gradient.
func fade(p *image.YCbCr, top, bottom int, from, to color.YCbCr) {
	for y := top; y < bottom; y++ {
		c := mix(from, to, float64(y-top)/float64(bottom-top))
		fill(p.Y[p.YOffset(0, y):][:p.YStride], c.Y)
		fill(p.Cb[p.COffset(0, y):][:p.CStride], c.Cb)
		fill(p.Cr[p.COffset(0, y):][:p.CStride], c.Cr)
	}
}

func fill(row []byte, value byte) {
	for i := range row {
		row[i] = value
	}
}

// copyArea copies an area with even coordinates between two pictures of the same size.
func copyArea(to, from *image.YCbCr, area image.Rectangle) {
	for y := area.Min.Y; y < area.Max.Y; y++ {
		i, c := from.YOffset(area.Min.X, y), from.COffset(area.Min.X, y)
		copy(to.Y[i:], from.Y[i:][:area.Dx()])
		copy(to.Cb[c:], from.Cb[c:][:area.Dx()/2])
		copy(to.Cr[c:], from.Cr[c:][:area.Dx()/2])
	}
}

// distanceToLine returns the distance from a point to a horizontal or vertical line, which is given by its ends.
func distanceToLine(x, y float64, line [4]float64) float64 {
	return math.Hypot(max(line[0]-x, 0, x-line[2]), max(line[1]-y, 0, y-line[3]))
}
