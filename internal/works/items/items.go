// Package items describes lists that mix works, seasons, episodes, songs, files and folders, for apps that choose any
// filter, order and offset. The catalog offers its entries to a Selector, which keeps only those of one page.
package items

import (
	"cmp"
	"encoding/binary"
	"strconv"
	"strings"
	"sync"

	"golang.org/x/text/collate"
	"golang.org/x/text/language"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/title"
)

// Type is the type of an item, or a set of types.
type Type uint32

const (
	Library Type = 1 << iota // such as Films or Music
	Folder
	Film
	Series
	Season
	Episode
	Artist
	Album
	Song
	Video
	Photo
	Genre
	Person
	Collection
	SongPlaylist
	VideoPlaylist
	Year

	Playlist = SongPlaylist | VideoPlaylist
	// Groups are the types that contain other items.
	Groups = Library | Folder | Series | Season | Artist | Album | Genre | Collection | Playlist | Year
)

// Has reports whether two sets have a type in common.
func (t Type) Has(other Type) bool { return t&other != 0 }

// Entry has the values by which a list selects and sorts an item. Requests share entries, so callers must not change them.
type Entry struct {
	Type              Type
	Favorite, Watched bool
	Book              bool  // true = a song of the whole library is part of an audiobook
	ID                int32 // of a file, a folder, or the first album of an artist; 0 = Work or Name identifies the item
	Work              *Work // nil = it belongs to none
	Added             int64 // in milliseconds since 1970; 0 = unknown
	Name              Name
	Played            int64 // like Added
	Season            int32 // or the disc of a song
	Number            int32
	Albums            int32 // of an artist
	Duration          float64
	Files             []int32 // all files of a film, an episode or another single thing
	Place             string  // see ByPlace
}

// Work has what the entries of one work have in common.
type Work struct {
	ID            int32
	Title, Artist Name
	Year          int
	Genres        []string

	// The entries of files have these, and the genres, only for a query that NeedsWorks.
	Kind           teleplay.WorkKind
	Rating         string // the age rating, such as "PG-13"
	MinAge         int
	HasMinAge      bool
	AudienceRating float64
}

// WorkOf computes the sort keys of a work.
func WorkOf(w *works.Work) *Work {
	return &Work{ID: w.ID, Title: TitleOf(w.Title), Artist: NameOf(w.Artist), Year: w.Year, Genres: w.Genres}
}

// Name is a text with the key by which it is sorted.
type Name struct {
	head      uint64 // the first bytes of key; they decide most comparisons
	initials  works.Initials
	key, Text string
	words     works.Words
}

func (a *Name) compare(b *Name) int {
	if a.head != b.head {
		return cmp.Compare(a.head, b.head)
	}
	return strings.Compare(a.key, b.key)
}

type collator struct {
	*collate.Collator
	buffer collate.Buffer
}

var collators = sync.Pool{New: func() any { return &collator{Collator: collate.New(language.Und, collate.Loose, collate.Numeric)} }}

// NameOf computes the sort key of a text. It ignores case and accents, and puts 2 before 10.
func NameOf(text string) Name { return nameSortedAs(text, text) }

// TitleOf is NameOf for the title of a work.
func TitleOf(text string) Name { return nameSortedAs(text, works.SortTitle(text)) }

// Name returns the name of an item of this type.
func (t Type) Name(text string) Name { return nameSortedAs(text, t.SortText(text)) }

// SortText returns the part of a name by which an item of this type is sorted.
func (t Type) SortText(name string) string {
	if t.Has(Film | Series | Album | Collection) {
		return works.SortTitle(name)
	}
	return name
}

func nameSortedAs(text, sorted string) Name {
	c := collators.Get().(*collator)
	defer collators.Put(c)
	c.buffer.Reset()
	key, head := c.KeyFromString(&c.buffer, sorted), [8]byte{}
	copy(head[:], key)
	words := works.WordsOf(text)
	return Name{binary.BigEndian.Uint64(head[:]), words.Initials(), string(key), text, words}
}

// TypeOf returns 0 for a file that apps cannot show.
func TypeOf(f teleplay.File) Type {
	var role teleplay.Role
	if f.Work != nil {
		role = f.Work.Role
	}
	switch role {
	case teleplay.RoleVersion, teleplay.RolePart:
		return Film
	case teleplay.RoleEpisode, teleplay.RoleSpecial:
		return Episode
	case teleplay.RoleArtwork:
		return 0
	}
	return kindTypes[f.Kind]
}

var kindTypes = map[teleplay.FileKind]Type{teleplay.Video: Video, teleplay.Audio: Song, teleplay.Image: Photo}

// FileName returns the name of a file's item.
func FileName(f teleplay.File) string {
	switch t := TypeOf(f); {
	case t == Film && f.Work.Part > 1:
		return f.Work.Title + partSuffix(f.Work.Part)
	case t == Film:
		return f.Work.Title
	case t == Episode && f.Work.Label != "":
		return f.Work.Label + partSuffix(f.Work.Part)
	case t == Episode && f.Work.Episode > 0:
		return "Episode " + strconv.Itoa(f.Work.Episode) + partSuffix(f.Work.Part)
	case t == Song && f.Tags.Title != "":
		return f.Tags.Title
	}
	return title.WithoutExtension(f.Name)
}

func partSuffix(part int) string {
	if part == 0 {
		return ""
	}
	return ", part " + strconv.Itoa(part)
}

// WorkName returns the name of the item of a work with this title.
func WorkName(title string) string { return cmp.Or(title, "Other songs") }

// SeasonOf returns the season in which an episode is listed; 0 = the specials. Episodes without a season are in the first.
func SeasonOf(role teleplay.Role, season int) uint16 {
	if role == teleplay.RoleSpecial {
		return 0
	}
	return uint16(min(max(season, 1), 1<<16-1))
}

// SeasonName returns the name for a result of SeasonOf.
func SeasonName(season uint16) string {
	if season == 0 {
		return "Specials"
	}
	return "Season " + strconv.Itoa(int(season))
}
