package sources

import (
	"path"
	"regexp"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/media/filetype"
	"github.com/teleplay/teleplay/internal/media/subtitle"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/title"
)

// A file that stays beside an older one gets a number, as in "IMG_0001 (2).JPG". Its sidecars get the same number, as in
// "IMG_0001 (2).JPG.json".

// TakesNumber reports whether the file with this source gets a number. Films, episodes and what describes them keep their
// names, so that they stay versions of one work, and their subtitles and artwork fit both.
func TakesNumber(source string, role teleplay.Role) bool {
	folders, name := cutName(source)
	if kind, _ := teleplay.KindByName(name); kind == teleplay.Video {
		return !works.NeedsItsName(folders, name)
	}
	return !Candidate{Source: source, Role: role}.isIdentified()
}

// describesWork reports whether a name is that of an NFO file or of subtitles. A drone writes its flight into "DJI_0001.SRT".
func describesWork(name string) bool {
	return strings.EqualFold(path.Ext(name), ".nfo") || (filetype.IsSubtitle(name) && !title.IsAutomatic(Base(name)))
}

// IsSidecar reports whether a name is that of a file that belongs to the photo or video with its Base.
func IsSidecar(name string) bool {
	switch strings.ToLower(path.Ext(name)) {
	case ".json", ".xmp", ".aae", ".thm", ".nfo":
		return true
	}
	return filetype.IsSubtitle(name)
}

// Base returns the beginning of a name that a photo or a video has in common with its sidecars.
func Base(name string) string {
	for end := 1; end < len(name); end++ {
		if kind, _ := teleplay.KindByName(name[:end]); name[end] == '.' && (kind == teleplay.Image || kind == teleplay.Video) {
			name = name[:end]
		}
	}
	base := strings.TrimSuffix(name, path.Ext(name))
	if film, _ := subtitle.CutTags(base); filetype.IsSubtitle(name) && film != "" && strings.HasPrefix(base, film+".") {
		return film
	} else if base == "" {
		return name
	}
	return base
}

// Numbered returns a name with a number. The number 1 is not written.
func Numbered(name string, n int) string {
	if n == 1 {
		return name
	}
	base := Base(name)
	return base + " (" + strconv.Itoa(n) + ")" + name[len(base):]
}

var numberInName = regexp.MustCompile(` \((\d{1,6})\)`)

// NumberOf returns the n for which Numbered(plain, n) is this name, or 0.
func NumberOf(name, plain string) int {
	n := 1
	if m := numberInName.FindStringSubmatch(strings.TrimPrefix(name, Base(plain))); m != nil && name != plain {
		n, _ = strconv.Atoi(m[1])
	}
	if Numbered(plain, n) != name {
		return 0
	}
	return n
}
