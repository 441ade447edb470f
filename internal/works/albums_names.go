package works

import (
	"cmp"
	"math"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
)

var (
	// discOfAlbum matches the end of "Road (Disc 2)", "Road - CD2 of 3", "CD 2" and "Disc 2 - Live".
	discOfAlbum = regexp.MustCompile(`(?i)(?:(?:^|[\s_.,:(\[-]+)(?:cd|dis[ck]|disque|dysk|диск)|(?:^|\s*[(\[-]\s*)disco)` +
		`[\s_.#-]*(\d{1,2})(?:\s*(?:of|/)\s*\d+)?` +
		`(?:\s*[)\]](\s*[(\[].*)?|\s*[-:(].*)?$`)
	// yearOfAlbum matches the year in "Road (2001)", "[2001] Road", "2001 - Road" and "North - 2001 - Road".
	yearOfAlbum = regexp.MustCompile(`\s*[(\[]((?:19|20)\d\d)[)\]](?:\s*-\s)?|(?:^|\s-\s)((?:19|20)\d\d)(?:\s-|\.)\s`)
	// formatOfAlbum matches the end of "Road [FLAC]" and "Road (MP3 320)".
	formatOfAlbum = regexp.MustCompile(`(?i)\s*[(\[{](?:flac|mp3|aac|alac|320|v0|web|\d\d-?bit)\b.*`)
	// guestsOfSong matches the end of "North feat. South" and "North (ft. South)".
	guestsOfSong = regexp.MustCompile(`(?i)[\s(\[]+(?:feat[. ]|ft[. ]|featuring ).*`)
	// betweenArtists matches what separates the artists of one song.
	betweenArtists = regexp.MustCompile(`(?i)\s*[,;/&+()]\s*|\s(?:and|with|x|vs\.?|feat\.?|ft\.?|featuring)\s`)
	// songNumber matches the start of "03 Tide", "1-03 Tide" and "Track 3".
	songNumber = regexp.MustCompile(`(?i)^(?:track[\s_]*)?(?:(\d)[-.])?(\d{1,3})(?:[\s._)-]|$)`)
	// albumCover, albumBackdrop and albumScan match the Key of a picture's name. Windows writes AlbumArt_{…}_Large.jpg.
	albumCover    = regexp.MustCompile(`^(?:cover|folder|front|frontcover|coverfront|album|albumart|jacket|poster|default|albumart[0-9a-f]+large)$`)
	albumBackdrop = regexp.MustCompile(`^(?:fanart|backdrop|background)\d*$`)
	albumScan     = regexp.MustCompile(`^(?:albumart.*|(?:cover|front|back|backcover|coverback|rear|cd|dis[ck]|cdart|discart|` +
		`inlay|inside|tray|booklet|scan|artist|logo|clearlogo|banner|thumb)\d*)$`)
)

// cutDiscOfAlbum splits the name of an album or of its folder into the title and the number of a disc, or 0.
func cutDiscOfAlbum(name string) (title string, disc int) {
	at := discOfAlbum.FindStringSubmatchIndex(name)
	if at == nil {
		return name, 0
	}
	disc, _ = strconv.Atoi(name[at[2]:at[3]])
	title = name[:at[0]]
	if at[4] >= 0 { // as in "Road [Disc 1] (Live)"
		title += name[at[4]:]
	}
	return title, disc
}

// albumOfFolder returns what the name of a folder says about its album. The artist of the tags may be "". The folder
// above counts as the artist only in "Music/North/Road" and "North/Road (2001)": others may have any name.
func albumOfFolder(above []string, name, artist string) (n Name) {
	rest := formatOfAlbum.ReplaceAllString(name, "")
	if at := yearOfAlbum.FindStringSubmatchIndex(rest); at != nil {
		n.Year, _ = strconv.Atoi(string(yearOfAlbum.ExpandString(nil, "$1$2", rest, at)))
		before, after := rest[:at[0]], strings.TrimSpace(rest[at[1]:])
		rest = before + after
		if before != "" && after != "" {
			rest = before + " - " + after
		}
	}
	parent := ""
	if last := len(above) - 1; last >= 0 && collectionOf(above[last]) == 0 && (n.Year > 0 || (last > 0 && collectionOf(above[last-1]) == music)) {
		parent = above[last]
	}
	n.Title, n.Artist = cmp.Or(rest, name), parent
	if first, title, found := strings.Cut(rest, " - "); found && title != "" {
		known := cmp.Or(artist, parent)
		inMusicFolder := len(above) > 0 && collectionOf(above[len(above)-1]) == music
		if Key(first) == Key(known) || (known == "" && (n.Year > 0 || inMusicFolder)) {
			n.Title, n.Artist = title, first
		}
	}
	return n
}

func withoutGuests(artist string) string { return guestsOfSong.ReplaceAllString(artist, "") }

// hasArtist reports whether the artist with this key is one of several, as North is in "South & North".
func hasArtist(artists, key string) bool {
	for _, at := range betweenArtists.FindAllStringIndex(artists, -1) {
		if Key(artists[:at[0]]) == key || Key(artists[at[1]:]) == key {
			return true
		}
	}
	return false
}

func isVarious(key string) bool { return key == "variousartists" || key == "various" || key == "va" }

// numbersOfSong returns the numbers at the start of a file name; 0 = it has none.
func numbersOfSong(name string) (disc, track int) {
	if m := songNumber.FindStringSubmatch(strings.TrimSuffix(name, path.Ext(name))); m != nil {
		disc, _ = strconv.Atoi(m[1])
		track, _ = strconv.Atoi(m[2])
	}
	return disc, track
}

// albumCompanions returns the places of the covers, scans and NFO files among the files of a unit. A picture with the
// title of an album is its cover. "cover.jpg" is one only if all albums of the folder have the same title. The root
// folder has no such files.
func albumCompanions(unit []File, albums []Name, folder []string) (places []Place) {
	if len(folder) == 0 {
		return nil
	}
	byName, isOnly := map[string]Name{}, true
	for _, a := range slices.Backward(albums) {
		byName[Key(a.Title)], byName[Key(a.Artist+a.Title)], isOnly = a, a, isOnly && Key(a.Title) == Key(albums[0].Title)
	}
	for _, f := range unit {
		if len(albums) == 1 && strings.EqualFold(f.Name, "album.nfo") {
			places = append(places, Place{File: f.ID, Work: albums[0], Role: teleplay.RoleNFO, Order: int64(len(f.Path))})
		}
		if f.Kind != teleplay.Image {
			continue
		}
		name := strings.TrimSuffix(f.Name, path.Ext(f.Name))
		p := Place{File: f.ID, Work: albums[0], Role: teleplay.RoleArtwork, Label: ArtworkOther, Order: int64(len(f.Path))}
		key, side := Key(name), Key(name[strings.LastIndexAny(name, "-_(")+1:]) // as in "North - Road - Front"
		switch named, found := byName[key]; {
		case found:
			p.Work, p.Label = named, ArtworkPoster
		case isOnly && (albumCover.MatchString(key) || side == "front" || side == "cover"):
			p.Label = ArtworkPoster
		case isOnly && albumBackdrop.MatchString(key):
			p.Label = ArtworkBackdrop
		case albumCover.MatchString(key), albumBackdrop.MatchString(key), albumScan.MatchString(key), albumScan.MatchString(side):
		case len(f.Path) > len(folder) && kindOfFolder(f.Path) == ofArtwork:
		case isOnly && (strings.HasPrefix(name, "00-") || strings.HasPrefix(name, "00_") || key == Key(folder[len(folder)-1])):
			p.Label, p.Order = ArtworkPoster, math.MaxInt32 // any other cover is surer
		default:
			continue // a photo that happens to be beside songs
		}
		places = append(places, p)
	}
	return places
}
