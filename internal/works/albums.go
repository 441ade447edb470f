package works

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// An album's Order is disc*discStep + track. Songs without a number come last, and callers sort songs with
// the same Order by name. So a new song changes the Order of no other, unless it shows that there are several discs.
const discStep, unnumbered = 100_000, 99_999

// song is an audio file with what its tags and its path say, in the form in which songs are compared.
type song struct {
	File
	albumTitle                 string // without the number of a disc
	album, artist, albumArtist string // as Key returns them; artist is without guests
	disc, track                int    // 0 = unknown
}

// album is a group of songs in one unit.
type album struct {
	songs   []song
	edition string // what tells it apart from an album with the same title in this unit
}

// groupSongs returns the places of the songs of a unit, and of the other files that belong to their albums.
// It returns none for the other files.
func groupSongs(unit []File) (places []Place) {
	var songs []song
	for _, f := range unit {
		if f.Kind == teleplay.Audio {
			songs = append(songs, songOf(f))
		}
	}
	if len(songs) == 0 {
		return nil
	}
	keepPostsTogether(songs)
	slices.SortFunc(songs, func(a, b song) int {
		return cmp.Or(cmp.Compare(a.order(), b.order()), strings.Compare(a.Name, b.Name), slices.Compare(a.Path, b.Path), cmp.Compare(a.ID, b.ID))
	})
	folder := songs[0].Path[:OwnDepth(songs[0].Path)]
	var names []Name
	for _, a := range findAlbums(songs, len(folder) == 0) {
		name := a.name(folder)
		names = append(names, name)
		byPosts := a.followsPosts()
		if !byPosts {
			a.numberDiscsByName()
		}
		label := ""
		if a.isBook(folder) {
			label = LabelBook
		}
		for _, s := range a.songs {
			p := Place{File: s.ID, Work: name, Role: teleplay.RoleSong, Episode: s.track, Part: s.disc, Order: s.order(), Label: label}
			if byPosts {
				p.Order = int64(s.Message)
			}
			places = append(places, p)
		}
	}
	return append(places, albumCompanions(unit, names, folder)...)
}

func songOf(f File) song {
	s := song{File: f, artist: Key(withoutGuests(f.Tags.Artist)), albumArtist: Key(withoutGuests(f.Tags.AlbumArtist))}
	s.albumTitle, s.disc = cutDiscOfAlbum(f.Tags.Album)
	if s.albumTitle == "" && strings.HasPrefix(Key(f.Tags.Album), "disco") { // "Disco 2" is an album, but as a folder a disc
		s.albumTitle, s.disc = f.Tags.Album, 0
	}
	if f.Tags.Album == "" {
		s.albumTitle = s.ownBookTitle()
	}
	disc, track := numbersOfSong(f.Name)
	s.album, s.disc, s.track = Key(s.albumTitle), cmp.Or(s.disc, f.Tags.Disc, disc), cmp.Or(f.Tags.Track, track)
	if isVarious(s.albumArtist) || (s.albumArtist == "" && f.Tags.Compilation) {
		s.albumArtist, s.Tags.AlbumArtist = Key(teleplay.VariousArtists), teleplay.VariousArtists
	}
	if len(f.Path) > 0 { // the folder wins, because programs that rip one disc at a time call each disc 1
		_, disc := s.cutDiscOfFolder(f.Path[len(f.Path)-1])
		s.disc = cmp.Or(disc, s.disc)
	}
	return s
}

func (s song) order() int64 {
	if s.track == 0 && strings.HasPrefix(s.Name, "00") { // as in "00 Intro.mp3"
		return int64(max(s.disc, 1)) * discStep
	}
	return int64(max(s.disc, 1))*discStep + int64(cmp.Or(s.track, unnumbered))
}

// findAlbums divides the songs of a unit into albums. The root folder gets all new files, so songs do not belong
// together only because both are there.
func findAlbums(songs []song, inRoot bool) (albums []album) {
	titled := album{songs: songs}.split(func(s song) string { return s.album })
	if !inRoot && len(titled) == 2 && titled[0].songs[0].album == "" && len(titled[0].songs) <= len(titled[1].songs) &&
		!slices.ContainsFunc(titled[0].songs, song.isPosted) {
		titled = []album{{songs: songs}} // a few songs name no album, and all others the same one
	}
	for _, a := range titled {
		a.edition = ""
		parts := []album{a}
		if (a.title() == "" && inRoot) || (a.title() != "" && !a.isWhole(3)) {
			parts = a.byAlbumArtist(inRoot)
		}
		if a.title() != "" {
			for _, by := range []func(song) string{
				func(s song) string { return s.artist },
				func(s song) string { return strconv.Itoa(s.Tags.Year) },
				func(s song) string { return strings.ToLower(path.Ext(s.Name)) },
			} {
				parts = separateEditions(parts, by)
			}
		}
		albums = append(albums, parts...)
	}
	return albums
}

// byAlbumArtist separates the albums of different album artists. A song that names none joins the only one,
// or else counts for its own artist.
func (a album) byAlbumArtist(inRoot bool) []album {
	named := map[string]bool{}
	for _, s := range a.songs {
		named[s.albumArtist] = true
	}
	delete(named, "")
	if len(named) <= 1 && !inRoot {
		return []album{a}
	}
	parts := a.split(func(s song) string { return cmp.Or(s.albumArtist, s.artist) })
	for i := range parts {
		parts[i].edition = "" // the artist is a part of the key
	}
	return parts
}

// separateEditions splits the albums in which track numbers repeat, if by explains that. It leaves a sampler
// together, which would fall into many small parts.
func separateEditions(albums []album, by func(song) string) (result []album) {
	for _, a := range albums {
		repeats, copies := a.repeats()
		parts, left := a.split(by), 0
		for _, p := range parts {
			n, _ := p.repeats()
			left += n
		}
		if left < repeats && len(parts) <= max(copies, len(a.songs)/4) && (repeats > 1 || len(a.songs) < 6) { // one repeat among many songs is a wrong tag
			result = append(result, parts...)
		} else {
			result = append(result, a)
		}
	}
	return result
}

// isWhole reports whether the album has at least so many songs, and their numbers count from 1 without a gap or a
// repeat. Such songs belong together, and lack no others.
func (a album) isWhole(least int) bool {
	previous := int64(0)
	for _, s := range a.songs {
		if order := s.order(); order == previous || (s.track != 1 && order != previous+1) {
			return false
		}
		previous = s.order()
	}
	return len(a.songs) >= least
}

// repeats returns how many songs have the disc and the track number of an earlier one, and how often the most
// frequent number occurs.
func (a album) repeats() (repeats, copies int) {
	seen := map[int64]int{}
	for _, s := range a.songs {
		if s.track == 0 {
			continue
		}
		order := s.order()
		if seen[order]++; seen[order] > 1 {
			repeats++
		}
		copies = max(copies, seen[order])
	}
	return repeats, copies
}

// split returns an album for each value of by, sorted by these values.
func (a album) split(by func(song) string) (parts []album) {
	groups := map[string][]song{}
	for _, s := range a.songs {
		value := by(s)
		groups[value] = append(groups[value], s)
	}
	for _, value := range slices.Sorted(maps.Keys(groups)) {
		parts = append(parts, album{groups[value], a.edition + "\n" + value})
	}
	return parts
}

// first returns the first of the songs' values that is not empty.
func (a album) first(value func(song) string) string {
	for _, s := range a.songs {
		if v := value(s); v != "" {
			return v
		}
	}
	return ""
}

func (a album) title() string { return a.first(func(s song) string { return s.albumTitle }) }

// artist returns the artist that all songs have, alone or with others, or else VariousArtists.
func (a album) artist() string {
	artist := ""
	for _, s := range a.songs {
		if own := withoutGuests(s.Tags.Artist); own != "" && (artist == "" || len(own) < len(artist)) {
			artist = own
		}
	}
	if key := Key(artist); slices.ContainsFunc(a.songs, func(s song) bool { return s.artist != "" && s.artist != key && !hasArtist(s.Tags.Artist, key) }) {
		return teleplay.VariousArtists
	}
	return artist
}

// albumArtist returns the album artist of the tags if they agree, or else the artist of the songs.
func (a album) albumArtist() string {
	artist, key := a.artist(), a.first(func(s song) string { return s.albumArtist })
	switch {
	case key == "", slices.ContainsFunc(a.songs, func(s song) bool { return s.albumArtist != "" && s.albumArtist != key }):
		return artist
	case key == Key(teleplay.VariousArtists) && a.isWhole(2): // many people mark an artist's greatest hits as a compilation
		return cmp.Or(artist, teleplay.VariousArtists)
	}
	return withoutGuests(a.first(func(s song) string { return s.Tags.AlbumArtist }))
}

// name returns the name of the album, whose unit is this folder. The folder is a part of the key, so copies and
// editions in other folders are other albums. Single songs of an album are joined wherever they are, and so are
// the songs of a sampler that lie in the folders of their artists.
func (a album) name(folder []string) Name {
	artist := a.artist()
	n := Name{Kind: teleplay.WorkAlbum, Title: a.title(), Artist: a.albumArtist()}
	partOfSampler := n.Artist == teleplay.VariousArtists && artist != n.Artist && artist != ""
	if !partOfSampler || len(folder) == 0 {
		for _, s := range a.songs {
			n.Year = max(n.Year, s.Tags.Year)
		}
	}
	where := ""
	if len(folder) > 0 && (n.Title == "" || n.Artist == "" || (len(a.songs) > 1 && !partOfSampler)) {
		last, disc := a.cutDiscOfFolder(folder[len(folder)-1]) // "Road CD1" and "Road CD2" are one folder
		where = strings.Join(folder[:len(folder)-1], "/") + "/" + last
		if disc > 0 && slices.ContainsFunc(a.songs, func(s song) bool { return s.Tags.Year != n.Year }) {
			n.Year = 0 // the other discs of a sampler would have other years
		}
		if named := albumOfFolder(folder[:len(folder)-1], cmp.Or(last, folder[len(folder)-1]), n.Artist); n.Title == "" || Key(n.Title) == Key(named.Title) {
			n.Title, n.Artist, n.Year = cmp.Or(n.Title, named.Title), cmp.Or(n.Artist, named.Artist), cmp.Or(n.Year, named.Year)
		}
	}
	sum := sha256.Sum256([]byte(Key(n.Title) + "\n" + Key(n.Artist) + "\n" + where + a.edition))
	n.Key = hex.EncodeToString(sum[:12])
	return n
}
