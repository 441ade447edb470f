package works

import (
	"cmp"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/title"
)

// ExtraKind says what an extra shows.
type ExtraKind uint8

const (
	OtherExtra ExtraKind = iota
	Trailer
	BehindTheScenes
	DeletedScene
	Interview
	Featurette
	Scene
	Clip
	Short
	Sample
	ThemeSong
	ThemeVideo
)

var extraKindWords = byWord(map[ExtraKind]string{
	Trailer: "trailer teaser", BehindTheScenes: "behindthescene makingof", DeletedScene: "deleted deletedscene", Interview: "interview",
	Featurette: "featurette", Scene: "scene", Clip: "clip", Short: "short", Sample: "sample", ThemeVideo: "backdrop",
})

// KindOfExtra returns the kind of a file with the role of an extra. The suffix of its name decides, then the name of
// its folder, and then a word in its label.
func KindOfExtra(kind teleplay.FileKind, name, label, folder string) ExtraKind {
	if kind == teleplay.Audio {
		return ThemeSong
	}
	named := func(word string) ExtraKind { return extraKindWords[strings.TrimSuffix(Key(word), "s")] }
	var bySuffix, byLabel ExtraKind
	if m := extraSuffix.FindStringSubmatch(title.WithoutExtension(name)); m != nil {
		bySuffix = named(m[1] + m[2] + m[3])
	}
	if m := extraWords.FindStringSubmatch(label); m != nil {
		byLabel = named(m[1])
	}
	return cmp.Or(bySuffix, named(folder), byLabel)
}
