package fake

import (
	"bytes"
	"image"
	"image/color"
	"image/draw"
	"image/jpeg"
	"image/png"

	"github.com/gotd/td/tgerr"
)

// drawPicture draws the picture of a synthetic photo or thumbnail: a gradient and three rectangles.
// Their colours and positions follow from the seed.
func drawPicture(seed uint32, width, height int) image.Image {
	img := image.NewRGBA(image.Rect(0, 0, width, height))
	n := seed
	next := func() uint32 { n = mix(n + 0x9E3779B9); return n }
	hue := func() color.RGBA { c := next(); return color.RGBA{uint8(c), uint8(c >> 8), uint8(c >> 16), 255} }
	from, to := hue(), hue()
	for y := range height {
		t := y * 255 / height
		blend := func(a, b uint8) uint8 { return uint8((int(a)*(255-t) + int(b)*t) / 255) }
		c := color.RGBA{blend(from.R, to.R), blend(from.G, to.G), blend(from.B, to.B), 255}
		draw.Draw(img, image.Rect(0, y, width, y+1), image.NewUniform(c), image.Point{}, draw.Src)
	}
	for range 3 {
		x, y := int(next())%width, int(next())%height
		block := image.Rect(x, y, x+width/4, y+height/4)
		draw.Draw(img, block.Intersect(img.Bounds()), image.NewUniform(hue()), image.Point{}, draw.Src)
	}
	return img
}

func encodePicture(img image.Image) ([]byte, error) {
	var b bytes.Buffer
	err := jpeg.Encode(&b, img, &jpeg.Options{Quality: 80})
	return b.Bytes(), err
}

// Telegram's limits for the dimensions of photos: maxSides for the sum of width and height in
// pixels, and maxRatio for how many times longer one side may be than the other.
const (
	maxSides = 10000
	maxRatio = 20
)

func checkSides(w, h int) error {
	isTooLarge := w > maxSides || h > maxSides || w+h > maxSides
	isTooNarrow := w > h*maxRatio || h > w*maxRatio
	if w <= 0 || h <= 0 || isTooLarge || isTooNarrow {
		return tgerr.New(400, "PHOTO_INVALID_DIMENSIONS")
	}
	return nil
}

// decodePicture decodes a JPEG or PNG, the two formats that the fake Telegram accepts for photos.
// It checks the dimensions first, because a small file may decode to more pixels than fit into
// memory.
func decodePicture(b []byte) (img image.Image, isJPEG bool, err error) {
	head, _, err := image.DecodeConfig(bytes.NewReader(b))
	if err != nil {
		return nil, false, tgerr.New(400, "IMAGE_PROCESS_FAILED")
	}
	if err := checkSides(head.Width, head.Height); err != nil {
		return nil, false, err
	}
	if img, err = jpeg.Decode(bytes.NewReader(b)); err == nil {
		return img, true, nil
	}
	if img, err = png.Decode(bytes.NewReader(b)); err == nil {
		return img, false, nil
	}
	return nil, false, tgerr.New(400, "IMAGE_PROCESS_FAILED")
}

// createPhoto draws a photo from a seed, or reads it from the photo's source. A PNG is converted to
// a JPEG.
func (w *world) createPhoto(d *document) (image.Image, error) {
	if d.Source.Seed != nil {
		if d.Width <= 0 || d.Height <= 0 {
			d.Width, d.Height = 1280, 720
		}
		if err := checkSides(d.Width, d.Height); err != nil {
			return nil, err
		}
		img := drawPicture(*d.Source.Seed, d.Width, d.Height)
		return img, w.replacePhoto(d, img)
	}
	img, isJPEG, err := w.readPicture(*d)
	if err != nil {
		return nil, err
	}
	d.Width, d.Height = img.Bounds().Dx(), img.Bounds().Dy()
	if isJPEG {
		return img, nil
	}
	return img, w.replacePhoto(d, img)
}

// replacePhoto encodes the picture img as a JPEG, which becomes the content of the photo d.
func (w *world) replacePhoto(d *document, img image.Image) error {
	b, err := encodePicture(img)
	if err != nil {
		return err
	}
	d.Blob, err = w.blobs.take(bytes.NewReader(b))
	d.Size = d.Blob.Size
	return err
}

func (w *world) readPicture(d document) (image.Image, bool, error) {
	c, err := w.content(d)
	if err != nil {
		return nil, false, err
	}
	if c.size > maxPhotoSize {
		return nil, false, refuse(400, "PHOTO_SAVE_FILE_INVALID")
	}
	b := make([]byte, c.size)
	if err := c.fill(b, 0); err != nil {
		return nil, false, err
	}
	return decodePicture(b)
}
