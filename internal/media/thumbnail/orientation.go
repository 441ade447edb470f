package thumbnail

import "image"

// turn returns a picture as it must be shown with this EXIF orientation. The values 2 to 4 mirror it.
// The values 5 to 8 also swap its rows and columns.
func turn(from *image.RGBA, orientation int) *image.RGBA {
	if orientation < 2 || orientation > 8 {
		return from
	}
	size, swap := from.Rect.Size(), orientation >= 5
	if swap {
		size = image.Pt(size.Y, size.X)
	}
	mirror := (orientation - 1) % 4 // 1 = left and right, 2 = both, 3 = top and bottom
	to := image.NewRGBA(image.Rectangle{Max: size})
	for y := range size.Y {
		for x := range size.X {
			at := image.Pt(x, y)
			if mirror == 1 || mirror == 2 {
				at.X = size.X - 1 - x
			}
			if mirror >= 2 {
				at.Y = size.Y - 1 - y
			}
			if swap {
				at = image.Pt(at.Y, at.X)
			}
			to.SetRGBA(x, y, from.RGBAAt(at.X, at.Y))
		}
	}
	return to
}
