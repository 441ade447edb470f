package fake

import (
	"bytes"
	"image"
	"image/draw"
	"image/jpeg"
	"io"
)

// thumbSource returns the picture from which the thumbnail of a file is made, or nil if the sender
// has named none.
func (w *world) thumbSource(s *source) (image.Image, error) {
	switch {
	case s == nil:
		return nil, nil
	case s.Seed != nil:
		return drawPicture(*s.Seed, 320, 180), nil
	}
	d := document{Source: *s}
	if err := w.readSource(&d); err != nil {
		return nil, err
	}
	img, _, err := w.readPicture(d)
	return img, err
}

// createSizes creates the pictures that clients can get instead of the whole file d: a photo in
// several sizes, or the thumbnail of any other file. The thumbnail is made from the picture cover;
// if cover is nil, the file gets no thumbnail.
func (w *world) createSizes(d *document, cover image.Image) error {
	img := cover
	if d.Kind == "photo" {
		var err error
		if img, err = w.createPhoto(d); err != nil {
			return err
		}
	}
	if img == nil {
		return nil
	}
	var err error
	if d.Stripped, err = miniature(img); err != nil {
		return err
	}
	for _, size := range pictureSizes {
		small := scaleDown(img, size.longestSide)
		t := thumb{Type: size.letter, W: small.Bounds().Dx(), H: small.Bounds().Dy()}
		whole := d.Kind == "photo" && (small == img || size.letter == "w")
		if whole { // the largest size is the photo itself, so its bytes are not stored again
			t.W, t.H = d.Width, d.Height
			d.Thumbs = append(d.Thumbs, t)
			return nil
		}
		b, err := encodePicture(small)
		if err != nil {
			return err
		}
		if t.Blob, err = w.blobs.take(bytes.NewReader(b)); err != nil {
			return err
		}
		d.Thumbs = append(d.Thumbs, t)
		if d.Kind != "photo" {
			return nil
		}
	}
	return nil
}

// sizeContent returns access to the bytes of a photo or thumbnail in one size. It returns false if
// the file has no such size.
func (w *world) sizeContent(d document, letter string) (content, bool, error) {
	for _, t := range d.Thumbs {
		if t.Type != letter {
			continue
		}
		if t.Blob.SHA256 == "" {
			c, err := w.content(d)
			return c, true, err
		}
		return w.blobs.content(t.Blob), true, nil
	}
	return content{}, false, nil
}

// thumb is one size in which the fake Telegram offers a photo, or the thumbnail of another file.
type thumb struct {
	Type string `json:"type"` // name of the size in Telegram's photoSize: m, x, y or w, from small to large
	W    int    `json:"w"`
	H    int    `json:"h"`
	Blob blob   `json:"blob"`
}

// pictureSizes are the sizes in which a photo is offered, with their types from
// core.telegram.org/api/files#image-thumbnail-types. box is the longest side in pixels.
var pictureSizes = []struct {
	letter      string
	longestSide int
}{{"m", 320}, {"x", 800}, {"y", 1280}, {"w", 2560}}

// scaleDown scales a picture down to at most box pixels on each side. A smaller picture stays as it
// is.
func scaleDown(img image.Image, box int) image.Image {
	b := img.Bounds()
	w, h := b.Dx(), b.Dy()
	if w <= box && h <= box {
		return img
	}
	if w >= h {
		w, h = box, max(h*box/w, 1)
	} else {
		w, h = max(w*box/h, 1), box
	}
	small := image.NewRGBA(image.Rect(0, 0, w, h))
	for y := range h {
		for x := range w {
			small.Set(x, y, img.At(b.Min.X+x*b.Dx()/w, b.Min.Y+y*b.Dy()/h))
		}
	}
	return small
}

// miniature returns the tiny preview of a picture that Telegram sends inside of messages
// (core.telegram.org/api/files#stripped-thumbnails). It is a JPEG without its header. Every client
// knows the header, which has the standard tables at quality 20, as Go's encoder writes them.
func miniature(img image.Image) ([]byte, error) {
	img = scaleDown(img, 40)
	b := img.Bounds()
	// The miniature is always in colour, because a grey JPEG has another header.
	small := image.NewRGBA(image.Rect(0, 0, b.Dx(), b.Dy()))
	draw.Draw(small, small.Bounds(), img, b.Min, draw.Src)
	var buf bytes.Buffer
	if err := jpeg.Encode(&buf, small, &jpeg.Options{Quality: 20}); err != nil {
		return nil, err
	}
	scan := buf.Bytes()
	start := bytes.Index(scan, []byte{0xFF, 0xDA}) + 14 // skip the JPEG's header, the SOS marker and the 12 bytes of its segment
	body := scan[start : len(scan)-2]                   // leave out the EOI marker at the end of the JPEG
	return append([]byte{1, byte(b.Dy()), byte(b.Dx())}, body...), nil
}

// thumbnail returns the thumbnail of a file, a JPEG of at most 320 pixels on each side, or nil if
// the file has none.
func (w *world) thumbnail(id int64) (*io.SectionReader, error) {
	w.mu.Lock()
	d, ok := w.db.documents.rows[id]
	w.mu.Unlock()
	if !ok {
		return nil, notFound("document")
	}
	c, ok, err := w.sizeContent(d, "m")
	if err != nil || !ok {
		return nil, err
	}
	return io.NewSectionReader(c, 0, c.size), nil
}
