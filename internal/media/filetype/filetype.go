// Package filetype has the one table of file extensions and MIME types. "make gen" copies the
// extensions into the web app.
package filetype

import (
	"maps"
	"path"
	"slices"
	"strings"
)

// The kinds of files, with the values of teleplay.FileKind.
const video, audio, image, document = "video", "audio", "image", "document"

// format is a row of the table. Spaces separate the items of its lists.
type format struct {
	kind       string // "" = the extension does not decide the kind
	types      string // the usual MIME type, then those that some programs use instead
	added      string // the extension that a download without one gets; "" = none
	extensions string // the other extensions
}

// rawPhotos has the extensions of the raw formats that are TIFF files with a JPEG inside.
const rawPhotos = ".arw .cr2 .dng .nef .nrw"

var formats = []format{
	{video, "video/3gpp", ".3gp", ""},
	{video, "video/3gpp2", "", ".3g2"},
	{video, "video/h264", "", ".h264"},
	{video, "video/h265", "", ".h265 .hevc"},
	{video, "video/mp2t", ".ts", ".m2t .m2ts .mts .tod .tp .trp"},
	{video, "video/mp4 application/mp4", ".mp4", ".f4v"},
	{video, "video/mpeg", ".mpg", ".m1v .m2v .mod .mpe .mpeg .mpv .vob"},
	{video, "video/ogg", ".ogv", ".ogm .ogx"},
	{video, "video/quicktime", ".mov", ".qt"},
	{video, "video/webm", ".webm", ""},
	{video, "video/x-dv", "", ".dv"},
	{video, "video/x-flv", ".flv", ""},
	{video, "video/x-m4v", ".m4v", ""},
	{video, "video/x-matroska application/matroska application/x-matroska", ".mkv", ".mk3d"},
	{video, "video/x-ms-asf", "", ".asf"},
	{video, "video/x-ms-wmv", ".wmv", ""},
	{video, "video/x-ms-wtv", "", ".wtv"},
	{video, "video/x-msvideo application/x-troff-msvideo", ".avi", ".amv .divx .xvid"},
	{video, "video/x-mxf application/mxf", "", ".mxf"},
	{video, "video/x-pn-realvideo application/vnd.rn-realmedia", "", ".rm .rmvb"},
	{audio, "audio/aac", ".aac", ""},
	{audio, "audio/ac3", "", ".ac3"},
	{audio, "audio/aiff", "", ".aif .aifc .aiff"},
	{audio, "audio/alac", "", ".alac"},
	{audio, "audio/amr", "", ".amr"},
	{audio, "audio/basic", "", ".au"},
	{audio, "audio/eac3", "", ".eac3"},
	{audio, "audio/flac audio/x-flac application/flac application/x-flac", ".flac", ""},
	{audio, "audio/mp4 audio/x-m4a", ".m4a", ".m4b .m4r"},
	{audio, "audio/mpeg application/x-mp3", ".mp3", ".mp2 .mpa"},
	{audio, "audio/ogg application/ogg application/x-ogg", ".ogg", ".oga .opus .spx"},
	{audio, "audio/vnd.dts", "", ".dts"},
	{audio, "audio/wav audio/x-wav", ".wav", ""},
	{audio, "audio/webm", "", ".weba"},
	{audio, "audio/x-ape", "", ".ape"},
	{audio, "audio/x-caf", "", ".caf"},
	{audio, "audio/x-dsd", "", ".dff .dsf"},
	{audio, "audio/x-matroska", ".mka", ""},
	{audio, "audio/x-ms-wma", ".wma", ""},
	{audio, "audio/x-musepack", "", ".mpc"},
	{audio, "audio/x-pn-realaudio", "", ".ra"},
	{audio, "audio/x-tak", "", ".tak"},
	{audio, "audio/x-tta", "", ".tta"},
	{audio, "audio/x-wavpack", "", ".wv"},
	{image, "image/avif", ".avif", ""},
	{image, "image/bmp", "", ".bmp .dib"},
	{image, "image/gif", ".gif", ""},
	{image, "image/heic", ".heic", ""},
	{image, "image/heif", "", ".heif"},
	{image, "image/jpeg", ".jpg", ".jfif .jpe .jpeg"},
	{image, "image/jxl", "", ".jxl"},
	{image, "image/png", ".png", ""},
	{image, "image/tiff", "", ".tif .tiff"},
	{image, "image/webp", ".webp", ""},
	{image, "", "", rawPhotos},
	// These are documents, although their MIME types begin with audio, video or image.
	{document, "", "", ".asx .djvu .dwg .dxf .m3u .m3u8 .mid .midi .pls .psd .ram .sub .wax .wvx"},
	{"", "application/epub+zip", ".epub", ""},
	{"", "application/pdf", ".pdf", ""},
	{"", "application/x-subrip", ".srt", ""},
	{"", "application/zip", ".zip", ""},
	{"", "", "", ".ass .bin .idx .iso .ssa .txt .vtt"},
}

var (
	byExtension = index(func(f format) string { return f.added + " " + f.extensions })
	byType      = index(func(f format) string { return f.types })
)

func index(keys func(format) string) map[string]format {
	m := map[string]format{}
	for _, f := range formats {
		for key := range strings.FieldsSeq(keys(f)) {
			m[key] = f
		}
	}
	return m
}

func extension(name string) string { return strings.ToLower(path.Ext(name)) }

func (f format) mediaType() string {
	if f.kind == "" {
		return ""
	}
	usual, _, _ := strings.Cut(f.types, " ")
	return usual
}

// Kind returns video, audio, image or document for a file name, or "" if its extension does not say which.
func Kind(name string) string { return byExtension[extension(name)].kind }

// MediaType returns the MIME type for the name of a video, audio or image file, and "" for other names.
func MediaType(name string) string { return byExtension[extension(name)].mediaType() }

// UsualType returns the usual form of the MIME type of a video, audio or image file, such as video/mp4
// for application/mp4, and "" for other types.
func UsualType(mime string) string { return byType[strings.ToLower(mime)].mediaType() }

// Extension returns the extension to add to the name of a file with this MIME type, or "" if there is none.
func Extension(mime string) string { return byType[strings.ToLower(mime)].added }

// Extensions returns all known extensions, sorted.
func Extensions() []string { return slices.Sorted(maps.Keys(byExtension)) }

// IsSubtitle reports whether a file with this name has subtitles, as text or as pictures.
func IsSubtitle(name string) bool {
	return slices.Contains([]string{".ass", ".idx", ".srt", ".ssa", ".sub", ".vtt"}, extension(name))
}

// IsRawPhoto reports whether a file with this name has the sensor data of a camera.
func IsRawPhoto(name string) bool { return slices.Contains(strings.Fields(rawPhotos), extension(name)) }

// IsSoundOrVideo reports whether a file with this name can be a video or have only sound.
func IsSoundOrVideo(name string) bool {
	return slices.Contains([]string{".3g2", ".3gp", ".asf", ".mp4", ".ogg", ".ogx", ".webm"}, extension(name))
}

// LacksExtension reports whether the end of a file name does not say what the file contains, as in
// "Film", "Mr. Bean", "Film v1.2" or "Film.bin". Only such a file can turn out to be of another kind.
func LacksExtension(name string) bool {
	switch ext := path.Ext(name); strings.ToLower(ext) {
	case ".bin", ".dat", ".file", ".tmp":
		return true
	default:
		return strings.Contains(ext, " ") || (len(ext) <= 2 && path.Ext(name[:len(name)-len(ext)]) == "") // "Film.mkv.1" is a piece of a file
	}
}
