package jellyfin

import (
	"crypto/sha256"
	"encoding/binary"
	"strings"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/items"
)

// The kinds of items besides access.ItemFile. Apps store ids, so these numbers must stay.
const (
	kindCollection access.ItemKind = 2 // the object is an index of collections
	kindFolder     access.ItemKind = 3
	kindWork       access.ItemKind = 4 // a series or an album; see workEntry for a film
	kindSeason     access.ItemKind = 5 // the object is the series, and the part is the number; 0 = the specials
	kindArtist     access.ItemKind = 6 // the object and the part are a hash of the name
	kindGenre      access.ItemKind = 7 // likewise
	kindPerson     access.ItemKind = 8 // the object and the part are an items.PersonID
	kindBoxSet     access.ItemKind = 9
	kindPlaylist   access.ItemKind = 10
	kindRoot       access.ItemKind = 11
	kindYear       access.ItemKind = 12
)

// itemType is Jellyfin's name for the kind of an item.
type itemType string

const (
	typeCollection itemType = "CollectionFolder"
	typeFolder     itemType = "Folder"
	typeMovie      itemType = "Movie"
	typeSeries     itemType = "Series"
	typeSeason     itemType = "Season"
	typeEpisode    itemType = "Episode"
	typeArtist     itemType = "MusicArtist"
	typeAlbum      itemType = "MusicAlbum"
	typeAudio      itemType = "Audio"
	typeVideo      itemType = "Video"
	typePhoto      itemType = "Photo"
	typeGenre      itemType = "Genre"
	typePerson     itemType = "Person"
	typeBoxSet     itemType = "BoxSet"
	typePlaylist   itemType = "Playlist"
	typeRoot       itemType = "UserRootFolder"
	typeYear       itemType = "Year"
)

var libraryTypes = map[itemType]items.Type{
	typeCollection: items.Library, typeFolder: items.Folder, typeMovie: items.Film, typeSeries: items.Series, typeSeason: items.Season,
	typeEpisode: items.Episode, typeArtist: items.Artist, typeAlbum: items.Album, typeAudio: items.Song, typeVideo: items.Video,
	typePhoto: items.Photo, typeGenre: items.Genre, typePerson: items.Person, typeBoxSet: items.Collection, typePlaylist: items.Playlist,
	typeYear: items.Year,
}

const unknownMedia = "Unknown"

// mediaType returns unknownMedia for the types that contain other items.
func (t itemType) mediaType() string {
	switch t {
	case typeMovie, typeEpisode, typeVideo:
		return "Video"
	case typeAudio, typePhoto:
		return string(t)
	}
	return unknownMedia
}

// collection is one of the libraries that an app shows. Jellyfin calls it a user view.
type collection struct {
	name, collectionType string
	kind                 teleplay.WorkKind // "" = it has no works
}

var collections = []collection{
	{"Films", "movies", teleplay.WorkFilm},
	{"Series", "tvshows", teleplay.WorkSeries},
	{"Music", "music", teleplay.WorkAlbum},
	{"Folders", "homevideos", ""},
	{"Collections", "boxsets", ""},
	{"Playlists", "playlists", ""},
}

var boxSetsView, playlistsView = access.Item{Kind: kindCollection, Object: 4}, access.Item{Kind: kindCollection, Object: 5}

// workTypes has the types of a work and of its steps.
var workTypes = map[teleplay.WorkKind]struct{ work, step itemType }{
	teleplay.WorkFilm: {typeMovie, typeMovie}, teleplay.WorkSeries: {typeSeries, typeEpisode}, teleplay.WorkAlbum: {typeAlbum, typeAudio},
}

func collectionItem(kind teleplay.WorkKind) access.Item {
	it := access.Item{Kind: kindCollection}
	for collections[it.Object].kind != kind {
		it.Object++
	}
	return it
}

func fileItem(id int32) access.Item { return access.Item{Kind: access.ItemFile, Object: id} }
func workItem(id int32) access.Item { return access.Item{Kind: kindWork, Object: id} }

func folderItem(id int32) access.Item {
	if id == 0 {
		return collectionItem("")
	}
	return access.Item{Kind: kindFolder, Object: id}
}

// seasonItem returns the season of an episode. Episodes without a season are in the first.
func seasonItem(series int32, s works.Step) access.Item {
	return access.Item{Kind: kindSeason, Object: series, Part: items.SeasonOf(s.Role, s.Season)}
}

// namedItem returns the item of an artist or a genre.
func namedItem(kind access.ItemKind, name string) access.Item {
	sum := sha256.Sum256([]byte(strings.ToLower(name)))
	return access.Item{Kind: kind, Object: int32(binary.BigEndian.Uint32(sum[:])), Part: binary.BigEndian.Uint16(sum[4:])}
}

// fileType returns "" for a file that apps cannot show.
func fileType(f teleplay.File) itemType {
	own := items.TypeOf(f)
	for name, t := range libraryTypes {
		if t == own {
			return name
		}
	}
	return ""
}

// itemOf returns the item of an entry of the library. A film may get that of its work, which describe replaces by that of its file.
func itemOf(e *items.Entry) access.Item {
	switch {
	case e.Type == items.Library:
		return access.Item{Kind: kindCollection, Object: e.ID}
	case e.Type == items.Year:
		return yearEntry(int(e.ID)).item
	case e.Type == items.Folder:
		return folderItem(e.ID)
	case e.Type == items.Artist:
		return namedItem(kindArtist, e.Name.Text)
	case e.Type == items.Genre:
		return namedItem(kindGenre, e.Name.Text)
	case e.Type == items.Person:
		return personItem(e.Name.Text)
	case e.Type == items.Collection:
		return boxSetItem(e.ID)
	case e.Type.Has(items.Playlist):
		return playlistItem(e.ID)
	case e.Type == items.Season:
		return access.Item{Kind: kindSeason, Object: e.Work.ID, Part: uint16(e.Number)}
	case e.ID == 0, e.Type.Has(items.Groups):
		return workItem(e.Work.ID)
	}
	return fileItem(e.ID)
}

// reader reads the library for one viewer. It stays valid after the handler has returned.
type reader struct {
	view    *library.View
	library *library.Library
	viewer  access.Viewer
	keys    access.Keyring
	server  string // its id

	fields     items.Fields // the costly fields that its items get
	inPlaylist bool         // true = its items are the entries of a playlist
}

// id returns the id of an item for the viewer's device.
func (r reader) id(it access.Item) string { return r.keys.ItemID(r.viewer.Device, it) }

func (r reader) parse(id string) (access.Item, error) {
	it, ok := r.keys.ParseItemID(id)
	if !ok || (it.Kind == kindCollection && uint(it.Object) >= uint(len(collections))) {
		return it, teleplay.ErrNotFound
	}
	return it, nil
}

// parseAll leaves out the ids that name nothing.
func (r reader) parseAll(ids []string) (items []access.Item) {
	for _, id := range ids {
		if it, err := r.parse(id); err == nil {
			items = append(items, it)
		}
	}
	return items
}

// parseFile returns the file that the first id names. All ids must be valid.
func parseFile(keys access.Keyring, ids ...string) (file int32, err error) {
	for i, id := range ids {
		it, ok := keys.ParseItemID(id)
		if !ok || it.Kind != access.ItemFile {
			return 0, teleplay.ErrNotFound
		} else if i == 0 {
			file = it.Object
		}
	}
	return file, nil
}
