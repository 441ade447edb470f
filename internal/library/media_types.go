package library

import (
	"path"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/teleplay/teleplay/internal/media/filetype"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// OctetStream is the MIME type of files that browsers must only download.
const OctetStream = "application/octet-stream"

// MediaType returns the Content-Type for a file, and whether a browser may show the file. The
// sender's program has chosen the MIME type of the file, and it is often wrong. So if it is not the
// type of a video, audio or image file, or does not fit the kind of the file, the extension of the
// file name decides. Only types are accepted that cannot run as a web page. All other files get the
// type application/octet-stream, and browsers only download them.
func MediaType(f teleplay.File) (mime string, inline bool) {
	mime, byName := strings.ToLower(f.MIME), filetype.MediaType(f.Name)
	kind := string(f.Kind) + "/"
	switch {
	case byName != "" && (!canBrowserShow(mime) || strings.HasPrefix(mime, "image/") != strings.HasPrefix(byName, "image/")),
		strings.HasPrefix(byName, kind) && !strings.HasPrefix(mime, kind):
		return byName, true
	case canBrowserShow(mime):
		return mime, true
	case filetype.UsualType(mime) != "":
		return filetype.UsualType(mime), true
	}
	return OctetStream, false
}

// ShownType returns the MIME type that apps see in the details of a file: the one from MediaType for
// a video, audio or image file, otherwise the one from the sender's program.
func ShownType(f teleplay.File) string {
	if mime, media := MediaType(f); media {
		return mime
	}
	return f.MIME
}

// canBrowserShow reports whether browsers may show files with a MIME type. These are video and audio,
// except playlists, and images, except SVG, which can contain scripts.
func canBrowserShow(mime string) bool {
	switch kind, sub, _ := strings.Cut(mime, "/"); kind {
	case "video", "audio":
		return isHTTPToken(sub) && !strings.HasSuffix(sub, "mpegurl") && !strings.HasSuffix(sub, "scpls")
	case "image":
		switch sub {
		case "avif", "bmp", "gif", "heic", "heif", "jpeg", "jxl", "png", "tiff", "webp":
			return true
		}
	}
	return false
}

// isHTTPToken reports whether s is a token as defined in RFC 9110 §5.6.2: it has at least one
// character and only letters, digits and some other signs.
func isHTTPToken(s string) bool {
	for i := range len(s) {
		c := s[i]
		isLetter := (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z')
		if !isLetter && strings.IndexByte("0123456789!#$%&'*+-.^_`|~", c) < 0 {
			return false
		}
	}
	return s != ""
}

// maxFileName is the maximum length of a file name in URLs, headers and playlists, in bytes.
const maxFileName = 255

// SafeFileName makes a file name safe for headers, playlists and disks. It removes control
// characters, line breaks and characters that reverse the text direction, and replaces slashes and
// backslashes by underscores. It shortens a name that is too long, but keeps its extension. If only
// dots and spaces are left, it returns "file".
func SafeFileName(name string) string {
	name = strings.Map(func(r rune) rune {
		switch {
		case r == '/' || r == '\\':
			return '_'
		case unicode.IsControl(r), r == utf8.RuneError, unicode.In(r, unicode.Bidi_Control, unicode.Zl, unicode.Zp):
			return -1
		}
		return r
	}, name)
	if strings.Trim(name, ". ") == "" {
		return "file"
	}
	if len(name) <= maxFileName {
		return name
	}
	ext := path.Ext(name)
	if len(ext) > 20 {
		ext = ""
	}
	cut := maxFileName - len(ext)
	for !utf8.RuneStart(name[cut]) {
		cut--
	}
	return name[:cut] + ext
}

// DownloadName returns the name under which a client saves a file. If the name in the library has
// no known extension, DownloadName adds the one that fits the type of the file, because other
// programs recognize a file by it.
func DownloadName(f teleplay.File) string {
	ext := strings.ToLower(path.Ext(f.Name))
	fitting := filetype.Extension(ShownType(f))
	if filetype.MediaType(f.Name) != "" || ext == fitting || (strings.HasPrefix(f.MIME, "application/") && ext != "") {
		return f.Name
	}
	return f.Name + fitting
}
