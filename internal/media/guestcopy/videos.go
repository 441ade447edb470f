package guestcopy

import (
	"bytes"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/media/filetype"
	"github.com/teleplay/teleplay/internal/media/position"
	"github.com/teleplay/teleplay/internal/works/title"
)

// A video in another format than MP4 cannot be cleaned. It is a home video if it shows a position, or shows that it comes from
// a camera that may write one anywhere. Any other video is a film, so a film never depends on how the catalog has read its name.

const (
	// filmLength is from how many seconds on a video is probably a film, which must start at once. Cameras in cars and drones
	// cut their recordings into shorter files. filmSize takes its place if the length is unknown.
	filmLength, filmSize = 15 * 60, 500 << 20
	// firstSecond is how many bytes of a shorter video are searched. Those cameras write a position each second.
	firstSecond = 2 << 20

	// camcorderMark begins the notes that an AVCHD camcorder writes into its pictures. They survive a change of the container.
	camcorderMark = "\x20\x0c\x9a\x66MDPM"

	idTags, maxMatroskaReads = 0x1254C367, 16
)

// positionTag matches a position as phones write it (ISO 6709), or after the name of a tag. Converters copy it to other containers.
var positionTag = regexp.MustCompile(`[+-]\d\d?\.\d{2,}[+-]\d{1,3}\.\d\d|(?i:location|latitude|gps)\D{0,40}\d{1,3}[.,]\d{3}`)

// describedExtensions has the formats that describe all their tags and tracks at their beginning or end.
var describedExtensions = strings.Fields(".mp4 .mov .3gp .m4v .mkv .webm")

func hasPositionTag(b []byte) bool {
	return positionTag.Match(bytes.ReplaceAll(b, []byte{0}, nil)) // ASF has its tags in UTF-16
}

func (f *file) isLong() bool {
	return f.Duration >= filmLength || (f.Duration == 0 && f.Size >= filmSize)
}

// isRecording reports whether the file has the name that a camera gives.
func (f *file) isRecording() bool {
	return title.IsRecording(strings.TrimSuffix(f.Name, path.Ext(f.Name)))
}

// isHomeVideo decides for a file in a format that package position does not know.
func (f *file) isHomeVideo() bool {
	isVideo := filetype.Kind(f.Name) == "video" || strings.HasPrefix(f.MIME, "video/")
	hasCameraName := isVideo && (f.extension == ".mts" || (!f.isLong() && f.isRecording()))
	switch {
	case hasAny(f.head, camcorderMark):
		return true
	case f.startsWith(0, container.EBMLHeader): // no camera writes Matroska, so only a converter can have brought a position
		return hasPositionTag(f.matroskaTags()) || f.hasPositionTrack(nil)
	case isText(f.head):
		return false
	case slices.Contains(describedExtensions, f.extension) && !f.isTransportStream() && !f.startsWith(8, "AVI "):
		return f.hasTraceOfPosition() // its beginning is damaged, but the rest may still be read
	case hasCameraName:
		return true
	case f.startsWith(8, "AVI "):
		header := f.head[:max(bytes.Index(f.head, []byte("movi")), min(len(f.head), 4<<10))]
		return hasAny(header, "vidsMJPG", "vidsmjpg", "vidsdvsd", "iavsdvsd", "ncdt") || hasPositionTag(header) || f.hasPositionTrack(nil)
	case f.isTransportStream():
		const droneTrack, dashcamTrack = "\x05\x04KLVA", "\x47\x43\x00\x10\x00\x00\x01\xbf"
		return hasAny(f.head, droneTrack) || f.hasPositionTrack(nil, dashcamTrack)
	case f.startsWith(0, "\x30\x26\xb2\x75", "FLV\x01", "\x06\x0e\x2b\x34") || f.startsWith(28, "\x80theora"): // ASF, FLV, MXF, Ogg
		return hasPositionTag(f.head)
	}
	return false
}

// isTransportStream reports whether the file has packets of 188 bytes, or of 192 as on discs and camcorders.
func (f *file) isTransportStream() bool {
	const sync = "\x47"
	return (f.startsWith(0, sync) && f.startsWith(188, sync) && f.startsWith(376, sync)) ||
		(f.startsWith(4, sync) && f.startsWith(196, sync) && f.startsWith(388, sync))
}

// hasPositionTrack reports whether positions stand between the pictures, as a receiver of GPS or a drone writes them,
// and the patches leave them.
func (f *file) hasPositionTrack(patches position.Patches, more ...string) bool {
	start := slices.Clone(f.head)
	if !f.isLong() {
		start = f.read(0, firstSecond)
	}
	patches.Apply(start, 0)
	return hasAny(start, append(more, "GPRMC,", "GNRMC,", "GPGGA,", "freeGPS ", "LIGOGPSINFO", "[latitude")...)
}

func (f *file) matroskaTags() []byte {
	s := container.NewScanner(f.r, f.Size, maxMatroskaReads)
	tags := s.Body().Find(idTags)
	if f.err == nil {
		f.err = s.Err
	}
	if tags.End == 0 { // the file has none, or is damaged
		return f.head
	}
	return f.read(tags.Data, min(tags.End-tags.Data, headSize))
}
