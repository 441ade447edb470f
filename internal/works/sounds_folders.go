package works

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"unicode"

	"github.com/teleplay/teleplay/internal/media/subtitle"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// A folder such as "RUS Sound" or "French" may have the sound of the videos above it, so it belongs to their unit. But
// its name can also be that of an album or a series. So all its other files are grouped as if it were a unit of its own.

var soundWords = strings.Fields(`audio audios áudio sound sounds audiotracks dub dubs dubbed dubbing voiceover commentary commentaries tonspur tonspuren
	doblaje doublage dublagem doppiaggio dabing lektor звук звуки звуковые аудио аудиодорожки дорожки озвучка озвучки озвучення дубляж 音轨 音声`)

func isNoWordPart(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsNumber(r) }

func isSoundWord(word string) bool {
	return slices.ContainsFunc(soundWords, func(w string) bool { return strings.EqualFold(w, word) })
}

func hasSoundWord(name string) bool {
	for word := range strings.FieldsFuncSeq(name, isNoWordPart) {
		if isSoundWord(word) {
			return true
		}
	}
	return false
}

// maySaySound reports whether the name of a folder has a word for sound, or begins with a language, or looks like a studio's.
func maySaySound(name string) bool {
	if hasSoundWord(name) || strings.HasSuffix(name, "Dub") || (strings.HasPrefix(name, "[") && strings.Index(name, "]") == len(name)-1) {
		return true
	}
	if end := strings.IndexFunc(name, isNoWordPart); end >= 0 {
		name = name[:end]
	}
	_, tag := subtitle.CutTags(strings.ToLower(name))
	return tag != "" && subtitle.DescribeTags(tag).Language != ""
}

// aboveSound returns how many folders of a path lie above the folder for sound with which it ends, or 0. That
// folder can have one for each studio or language. The folders in a collection are works, and would make its unit large.
func aboveSound(path []string) int {
	switch n := len(path); {
	case n > 2 && hasSoundWord(path[n-2]) && collectionOf(path[n-3]) == 0:
		return n - 2
	case n > 1 && (isSoundWord(path[n-1]) || (maySaySound(path[n-1]) && collectionOf(path[n-2]) == 0)):
		return n - 1
	}
	return 0
}

// UnitDepth returns how many leading folders of a path name the unit of its files.
func UnitDepth(path []string) int {
	depth := OwnDepth(path)
	if above := aboveSound(path[:depth]); above > 0 {
		return UnitDepth(path[:above])
	}
	return depth
}

// section has the files of a unit that are grouped together: those of its top folder, or of a folder for sound.
type section struct {
	path      []string
	root      *folder
	files     []int // indexes into the unit
	hasVideos bool
}

// sections finds a section by the path of each of its folders.
type sections map[string]*section

func (all sections) at(path []string, top *folder) *section {
	key := strings.Join(path, "\x00")
	if all[key] != nil {
		return all[key]
	}
	switch depth := OwnDepth(path); {
	case depth < len(path):
		all[key] = all.at(path[:depth], top)
	case aboveSound(path) > 0:
		all[key] = &section{path: path, root: newRoot()}
	default:
		all[key] = &section{path: path, root: top, hasVideos: true} // Regroup may not have read them
	}
	return all[key]
}

// group groups the sections of a unit from the top down. A section without videos first offers its sound to those above.
func group(root *folder, unit []File) []Place {
	all, used := sections{}, map[*section]bool{}
	for i, f := range unit {
		s := all.at(f.Path, root)
		s.files, s.hasVideos, used[s] = append(s.files, i), s.hasVideos || f.Kind == teleplay.Video, true
	}
	ordered := slices.SortedFunc(maps.Keys(used), func(a, b *section) int { return cmp.Compare(len(a.path), len(b.path)) })
	if len(ordered) == 0 || ordered[len(ordered)-1].root == root {
		return groupOwn(root, unit)
	}
	places := make([]Place, len(unit))
	for _, s := range ordered {
		host, above := s, 0
		for !host.hasVideos {
			above = aboveSound(host.path)
			host = all.at(s.path[:above], root)
		}
		var rest []File
		var indexes []int
		for _, i := range s.files {
			f := unit[i]
			isOffered := host != s && f.Kind == teleplay.Audio && !isAddedFile(f.Name) && !slices.ContainsFunc(f.Path, isAddedFolder)
			if !isOffered || !newEntry(f, host.root.at(f.Path[:above]), &places[i]).placeTrack(f.Path[above:]) {
				rest, indexes = append(rest, f), append(indexes, i)
			}
		}
		for n, p := range groupOwn(s.root, rest) {
			places[indexes[n]] = p
		}
	}
	return places
}
