package guestcopy

import (
	"bytes"
	"regexp"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/media/filetype"
)

const (
	// maxText is how many bytes at the beginning of a text are searched, besides its end.
	maxText = 1 << 20
	// A drone writes a position into each cue, and a film may show one or two. So subtitles tell positions if they have
	// one in each bytesPerPosition, or manyPositions in all.
	bytesPerPosition, manyPositions = 4 << 10, 20
)

var (
	// placeExtensions has the formats that are made for positions, or for all that a camera knows about a photo.
	placeExtensions = strings.Fields(".xmp .gpx .kml .kmz .tcx .fit .nmea .geojson .gps .3gf .modd .moff")
	// dataExtensions has the formats in which programs also write such notes.
	dataExtensions = strings.Fields(".json .xml .yml .yaml .plist .csv .ini")

	// positionField matches a position as programs write it: `"latitude": 48.1`, `lat="48.1"`, `name="Latitude" value="48:8"`,
	// `GPS(11.5,48.1)`, `N48.1371`, a sentence of a GPS receiver, or the heading of a table.
	positionField = regexp.MustCompile(`(?i:latitude\w{0,2}|\blat|gps_?(?:position|coordinates)|geotag|\bgps|\bhome)(?:" value|</key>\s*<real)?` +
		`["']?\s*[:=(>][\s"'NSEW:+-]*(?:\d{1,3}[.,:;° ]+(?:deg )?\d|\d{7})` +
		`|\b[NS]:? ?\d\d?\.\d{4}|\d\.\d{4,}°? ?[NS]\b|[+-]\d\d\.\d{2,}[+-]\d{3}\.\d|\$G[PN](?:RMC|GGA),\d|"coordinates"\s*:\s*\[|<coordinates>` +
		`|(?i:latitude[^\n]{0,40}[,;\t][^\n]{0,40}longitude[^\n]*\n)`)
	// sidecarMarks show the format of a sidecar that has been renamed.
	sidecarMarks = []string{"<gpx", "<kml", "<x:xmpmeta", "<TrainingCenterDatabase", "<NonRealTimeMeta", `"geoData"`, `"latitudeE7"`, "RMC,", "GGA,"}
)

// MayBeSidecar reports whether a list must ask Check before it shows a file with this name, which is not that of a sidecar.
func MayBeSidecar(name string) bool {
	return slices.Contains(dataExtensions, extensionOf(name)) || filetype.IsSubtitle(name) || (extensionOf(name) == ".txt" && namesMedia(name))
}

// namesMedia reports whether a name has that of a photo or a video in it, as "IMG_1.jpg.txt" does.
func namesMedia(name string) bool {
	return slices.ContainsFunc(strings.Split(strings.ReplaceAll(name, "(", "."), ".")[1:], func(part string) bool {
		return filetype.Kind("."+part) == "image" || filetype.Kind("."+part) == "video"
	})
}

// IsSidecarName reports whether its name is enough to leave a file out. It knows "IMG_1.jpg.json" and
// "IMG_1.jpg.supplemental-metadata(1).json", so that the list of a folder from Google Takeout reads none of them.
func IsSidecarName(name string) bool {
	return slices.Contains(placeExtensions, extensionOf(name)) || (extensionOf(name) == ".json" && namesMedia(name))
}

// isSidecar reports whether a file is a text with positions that a program has written. What a person has written is a document.
func (f *file) isSidecar() bool {
	start := bytes.TrimLeft(f.head[:min(len(f.head), 4<<10)], "\xef\xbb\xbf\xff\xfe \t\r\n")
	isRenamed := len(start) > 0 && bytes.IndexByte([]byte("<{[$@"), start[0]) >= 0 && hasAny(start, sidecarMarks...) && !hasAny(start, "<svg", "<html")
	if (!isRenamed && !MayBeSidecar(f.Name)) || !isText(f.head) {
		return false
	}
	text := f.read(0, maxText)
	if f.Size > maxText {
		text = append(text, f.tail()...)
	}
	text = bytes.ReplaceAll(text, []byte{0}, nil) // for UTF-16
	found := len(positionField.FindAllIndex(text, manyPositions))
	return found > 0 && (!filetype.IsSubtitle(f.Name) || found >= min(manyPositions, len(text)/bytesPerPosition))
}

// isText reports whether a file begins without the control characters that every video and picture has.
func isText(head []byte) bool {
	isUTF16 := bytes.HasPrefix(head, []byte("\xff\xfe")) || bytes.HasPrefix(head, []byte("\xfe\xff"))
	return isUTF16 || !slices.ContainsFunc(head[:min(len(head), 512)], func(c byte) bool { return c < '\t' })
}
