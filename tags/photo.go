package tags

import (
	"io"
	"strings"
	"time"

	"github.com/bep/imagemeta"
)

// readTaken returns the time in a photo's EXIF data, or the zero time. head is the beginning of the file.
func readTaken(r io.ReadSeeker, head string) time.Time {
	format, ok := imageFormat(head)
	if !ok {
		return time.Time{}
	}
	times := map[string]string{}
	_, _ = imagemeta.Decode(imagemeta.Options{ // the times before a damaged part still count
		R: r, ImageFormat: format, Sources: imagemeta.EXIF,
		ShouldHandleTag: func(tag imagemeta.TagInfo) bool { return tag.Tag == "DateTimeOriginal" || tag.Tag == "CreateDate" },
		HandleTag: func(tag imagemeta.TagInfo) error {
			times[tag.Tag], _ = tag.Value.(string)
			return nil
		},
	})
	for _, name := range []string{"DateTimeOriginal", "CreateDate"} {
		text := strings.NewReplacer("-", ":", "/", ":", "T", " ").Replace(times[name])
		// A camera whose clock was never set writes zeros, or 1970.
		if t, err := time.Parse("2006:01:02 15:04:05", text[:min(len(text), 19)]); err == nil && t.Year() > 1800 && t.Year() < 2200 && t.Unix() != 0 {
			return t
		}
	}
	return time.Time{}
}

func imageFormat(head string) (_ imagemeta.ImageFormat, ok bool) {
	switch {
	case strings.HasPrefix(head, "\xff\xd8"):
		return imagemeta.JPEG, true
	case strings.HasPrefix(head, "\x89PNG"):
		return imagemeta.PNG, true
	case head[8:12] == "WEBP":
		return imagemeta.WebP, true
	case head[4:8] == "ftyp":
		return imagemeta.HEIF, true
	case strings.HasPrefix(head, "II*\x00"), strings.HasPrefix(head, "MM\x00*"): // also most raw formats of cameras
		return imagemeta.TIFF, true
	}
	return 0, false
}
