package details_test

import (
	"bytes"
	"fmt"
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"math/rand/v2"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
)

func encoded(picture image.Image) string {
	var b bytes.Buffer
	_ = png.Encode(&b, picture)
	return b.String()
}

// logo returns the picture that the last pass has made.
func (l *library) logo() (image.Image, int) {
	for _, p := range l.result.Pictures {
		if picture, err := png.Decode(bytes.NewReader(p.JPEG)); err == nil && p.Name == details.Logo {
			return picture, len(p.JPEG)
		}
	}
	l.t.Fatalf("the work has no logo, only %v", l.task.Origins)
	return nil, 0
}

func TestALogoLosesItsMarginsAndStaysTransparent(t *testing.T) {
	withWork(t, teleplay.WorkFilm, func(l *library) {
		red, letters := color.NRGBA{R: 255, A: 255}, image.NewNRGBA(image.Rect(0, 0, 1500, 100))
		for _, x := range []int{101, 1201} {
			draw.Draw(letters, image.Rect(x, 30, x+100, 70), image.NewUniform(red), image.Point{}, draw.Src)
		}
		l.addArtwork("Tide-ClearLogo.PNG", encoded(letters), works.ArtworkOther, 1)
		l.change()
		logo, _ := l.logo()
		l.want("size, a letter, a gap", fmt.Sprint(logo.Bounds().Max, logo.At(0, 0), logo.At(300, 10)), fmt.Sprint(image.Pt(600, 20), red, color.NRGBA{}))
	})
}

func TestALogoFitsIntoTheCatalog(t *testing.T) {
	withWork(t, teleplay.WorkSeries, func(l *library) {
		noise := image.NewNRGBA(image.Rect(0, 0, 500, 300))
		_, _ = rand.NewChaCha8([32]byte{}).Read(noise.Pix)
		l.addArtwork("logo.png", encoded(noise), works.ArtworkOther, 0)
		l.change()
		logo, size := l.logo()
		l.want("width, small enough", fmt.Sprint(logo.Bounds().Dx(), size <= 512<<10), "250 true")
	})
}

func TestOtherPicturesAreNoLogo(t *testing.T) {
	withWork(t, teleplay.WorkSeries, func(l *library) {
		for _, name := range []string{"banner.png", "logo.jpg", "season01-clearlogo.png", "logo.png"} {
			l.addArtwork(name, picture(4, 2), works.ArtworkOther, 0)
		}
		l.task.Files[len(l.task.Files)-1].WasAttached = true
		l.addArtwork("Tide S01E01-clearlogo.png", picture(4, 2), works.ArtworkOther, 1)
		l.addArtwork("clearlogo.png", "no picture", works.ArtworkOther, 0)
		l.addArtwork("clearlogo1.png", encoded(image.NewNRGBA(image.Rect(0, 0, 4, 2))), works.ArtworkOther, 0)
		l.addArtwork("clearlogo2.png", picture(4000, 3000), works.ArtworkOther, 0)
		l.change()
		l.want("pictures", len(l.task.Origins), 0)
		l.want("notes", l.result.Notes, []string{
			"“clearlogo.png” is not used. This picture is damaged, or has an unknown format. Replace it.",
			"“clearlogo1.png” is not used. This picture is damaged, or has an unknown format. Replace it.",
			"“clearlogo2.png” is not used. This picture has too many pixels for a thumbnail. Replace it.",
		})
	})
}
