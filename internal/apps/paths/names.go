package paths

import (
	"path"
	"regexp"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"

	"github.com/teleplay/teleplay/internal/media/filetype"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	maxName    = 255 // in bytes; the limit of most file systems
	suffixRoom = 40  // bytes that the name of a video leaves for the languages in the names of its subtitles

	fileMark, folderMark = "id", "dir" // a file and a folder can have the same id
)

var (
	mark      = regexp.MustCompile(`\[(` + fileMark + `|` + folderMark + `)([1-9][0-9]{0,9})\]`)
	extension = regexp.MustCompile(`\.[A-Za-z0-9]{1,16}$`)
)

// Key returns the form of a name in which case and the encoding of accents do not count.
func Key(name string) string {
	return norm.NFC.String(cases.Fold().String(norm.NFC.String(name)))
}

// safe replaces the characters that an element of a path cannot have.
func safe(name string) string {
	if strings.Trim(name, ".") == "" {
		return strings.Repeat("_", len(name))
	}
	return strings.Map(func(r rune) rune {
		if r == '/' || r == '\\' || unicode.IsControl(r) {
			return '_'
		}
		return r
	}, name)
}

// isUsable reports whether a name from the library can be an element of a path.
func isUsable(name string) bool { return safe(name) == name && !hasMark(name) }

func hasMark(name string) bool { return strings.Contains(name, "[") && mark.MatchString(Key(name)) }

// missingExtension returns the extension that players need to recognize a file, or "" if its name has one.
func missingExtension(f *teleplay.File) string {
	if f.Kind == teleplay.Document || filetype.MediaType(f.Name) != "" {
		return ""
	}
	if ext := filetype.Extension(f.MIME); !strings.EqualFold(path.Ext(f.Name), ext) {
		return ext
	}
	return ""
}

func hasUsableName(f *teleplay.File) bool { return isUsable(f.Name) && missingExtension(f) == "" }

// split returns the name of a file without its extension, and the extension with its dot.
func split(f *teleplay.File) (stem, ext string) {
	if ext = missingExtension(f); ext != "" {
		return f.Name, ext
	}
	ext = extension.FindString(f.Name)
	return strings.TrimSuffix(f.Name, ext), ext
}

func markOf(kind string, id int32) string { return "[" + kind + strconv.Itoa(int(id)) + "]" }

// join shortens start so that it has at most size bytes together with end.
func join(start, end string, size int) string {
	return strings.ToValidUTF8(start[:min(len(start), size-len(end))], "") + end
}

func folderWithID(f *teleplay.Folder) string {
	return join(safe(f.Name), " "+markOf(folderMark, f.ID), maxName)
}

func fileWithID(f *teleplay.File) string {
	stem, ext := split(f)
	switch {
	case f.Kind == teleplay.Video:
		return videoStem(f) + ext
	case isSubtitle(f): // players want a dot after the name of the video
		return join(safe(stem), "."+markOf(fileMark, f.ID)+ext, maxName)
	}
	return join(safe(stem), " "+markOf(fileMark, f.ID)+ext, maxName)
}

// videoStem returns the name of a video with its id, without the extension.
func videoStem(video *teleplay.File) string {
	stem, _ := split(video)
	return join(safe(stem), " "+markOf(fileMark, video.ID), maxName-suffixRoom)
}

func isSubtitle(f *teleplay.File) bool {
	return f.Kind != teleplay.Video && filetype.IsSubtitle(f.Name)
}

// besideVideo returns the name with which players find a subtitle file for a video that has its id in its name.
// It returns "" if the subtitle file does not have the name of the video.
func besideVideo(video, subtitle *teleplay.File, withID bool) string {
	if video.Kind != teleplay.Video || !isSubtitle(subtitle) {
		return ""
	}
	want, _ := split(video)
	stem, ext := split(subtitle)
	parts, n := strings.Split(stem, "."), strings.Count(want, ".")+1
	if len(parts) < n || Key(strings.Join(parts[:n], ".")) != Key(want) {
		return ""
	}
	tags := stem[len(strings.Join(parts[:n], ".")):]
	if !isUsable(tags + ext) {
		return ""
	}
	if withID {
		tags += "." + markOf(fileMark, subtitle.ID)
	}
	if name := videoStem(video) + tags + ext; len(name) <= maxName {
		return name
	}
	return ""
}
