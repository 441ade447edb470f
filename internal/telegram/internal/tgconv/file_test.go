package tgconv

import (
	"testing"

	"github.com/gotd/td/tg"
)

func TestImageSentAsFileHasItsSize(t *testing.T) {
	document := &tg.Document{MimeType: "image/png", Attributes: []tg.DocumentAttributeClass{&tg.DocumentAttributeImageSize{W: 800, H: 600}}}
	if m := MediaOf(&tg.Message{Media: &tg.MessageMediaDocument{Document: document}}); m.Width != 800 || m.Height != 600 {
		t.Errorf("the image has %d × %d px, want 800 × 600", m.Width, m.Height)
	}
}

func TestThumbIsLargestPictureWithinLimits(t *testing.T) {
	best := bestThumb([]tg.PhotoSizeClass{
		&tg.PhotoSize{Type: "m", W: 320, H: 240, Size: 9_000},
		&tg.PhotoSize{Type: "x", W: 640, H: 480, Size: MaxThumbBytes + 1},
		&tg.PhotoSize{Type: "y", W: 1280, H: 960, Size: 50_000},
		&tg.PhotoSize{Type: "s", W: 90, H: 68, Size: 1_000},
	}, noLocation)
	if best == nil || best.Length != 9_000 {
		t.Errorf("the thumbnail is %+v, want the picture of 320 × 240 px and 9,000 bytes", best)
	}
}
