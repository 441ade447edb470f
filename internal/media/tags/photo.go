package tags

import (
	"io"
	"slices"
	"strings"
	"time"

	"github.com/bep/imagemeta"

	"github.com/teleplay/teleplay/internal/ingest/photodate"
)

// timeTags has the tags that say when a photo was taken, the most reliable one first.
var timeTags = []timeTag{
	{imagemeta.EXIF, "DateTimeOriginal"}, {imagemeta.EXIF, "CreateDate"},
	{imagemeta.XMP, "DateTimeOriginal"}, {imagemeta.XMP, "DateCreated"}, {imagemeta.XMP, "CreateDate"},
}

type timeTag struct {
	source imagemeta.Source
	name   string
}

// readTaken returns the time in a photo's EXIF or XMP data, or the zero time. head is the beginning of the file.
func readTaken(r io.ReadSeeker, head string) time.Time {
	format, ok := imageFormat(head)
	if !ok {
		return time.Time{}
	}
	for _, source := range []imagemeta.Source{imagemeta.EXIF, imagemeta.XMP} { // one after the other, because one may be damaged
		texts := map[timeTag]string{}
		_, _ = r.Seek(0, io.SeekStart)
		_, _ = imagemeta.Decode(imagemeta.Options{ // the times before a damaged part still count
			R: r, ImageFormat: format, Sources: source,
			ShouldHandleTag: func(tag imagemeta.TagInfo) bool { return slices.Contains(timeTags, timeTag{tag.Source, tag.Tag}) },
			HandleTag: func(tag imagemeta.TagInfo) error {
				texts[timeTag{tag.Source, tag.Tag}], _ = tag.Value.(string)
				return nil
			},
		})
		for _, tag := range timeTags {
			if t := photodate.ParseTime(texts[tag]); !t.IsZero() {
				return t
			}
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
