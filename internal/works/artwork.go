package works

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/title"
)

// SeasonArtwork returns the label of the poster of a season, such as "season1". Specials are season 0.
func SeasonArtwork(season int) string { return "season" + strconv.Itoa(season) }

// artworkWords has the words that name each kind of artwork, the preferred ones first.
var artworkWords = map[string][]string{
	ArtworkPoster:   {"poster", "folder", "cover", "default", "movie", "show"},
	ArtworkBackdrop: {"fanart", "backdrop", "background", "art"},
	ArtworkThumb:    {"thumb", "landscape", "thumbnail"},
	ArtworkOther:    {"logo", "clearlogo", "clearart", "banner", "disc", "discart", "cdart", "keyart", "characterart", "artist", "square"},
}

var (
	artworkName = regexp.MustCompile(`^(?:(.+)[-._])?([a-z]+)-?(\d{0,2})$`)
	seasonName  = regexp.MustCompile(`^season[ _-]?(\d{1,4}|specials|all)([a-z]?)$`)
)

// artwork has the parts of the name of a picture.
type artwork struct {
	of    string // "Film" in "Film-poster"; "" = the work of the folder
	word  string // "poster" in "Film-poster"
	label string // "" = the name is not that of artwork
	rank  int64  // the lowest wins among pictures with the same label
}

func readArtwork(stem string) artwork {
	stem = fold(stem)
	if m := artworkName.FindStringSubmatch(stem); m != nil {
		for label, words := range artworkWords {
			if i := slices.Index(words, m[2]); i >= 0 {
				number, _ := strconv.Atoi(m[3])
				return artwork{m[1], m[2], label, int64(number*len(words) + i)}
			}
		}
	}
	if seasonName.MatchString(stem) {
		return artwork{of: stem, label: ArtworkPoster}
	}
	return artwork{}
}

// IsLogo reports whether a picture's name is that of the title of a whole work as artwork, such as "clearlogo.png"
// or "Heat (1995)-logo.png". Other formats than PNG are usually not transparent.
func IsLogo(name string) bool {
	stem, _ := splitExtension(name)
	a := readArtwork(stem)
	return strings.EqualFold(path.Ext(name), ".png") && (a.word == "clearlogo" || a.word == "logo") && !seasonName.MatchString(a.of)
}

// lastRank is the rank of pictures that count only if no other one has their label.
const lastRank = 1000

var numberedPicture = regexp.MustCompile(`-\d{1,2}$`)

// maxNumberedPosters is how many pictures such as "Heat (1995)-1.jpg" a video can have. More are a set of photos.
const maxNumberedPosters = 5

// videosOfPoster returns the videos in f whose name the picture has. A number may follow a name such as
// "Heat (1995)", but "Wedding-1.jpg" is a photo.
func (e *entry) videosOfPoster(f *folder) []*video {
	name := fold(e.stem)
	for _, f := range []*folder{e.folder, f} {
		if videos := f.withStem(name); len(videos) > 0 {
			return videos
		}
	}
	name = numberedPicture.ReplaceAllString(name, "")
	if videos := f.withStem(name); len(videos) > 0 && (videos[0].namesWork() || videos[0].place.Work.Release) && e.folder.numbered[name] <= maxNumberedPosters {
		return videos
	}
	return nil
}

// placeArtwork places a picture that belongs to a film or a series.
func (e *entry) placeArtwork() (placed bool) {
	a, f := readArtwork(e.stem), e.folder.withVideos()
	set := func(work Name, label string) bool {
		*e.place = Place{File: e.ID, Work: work, Role: teleplay.RoleArtwork, Label: label, Order: a.rank}
		return true
	}
	videos := e.videosOfPoster(f)
	if len(videos) > 0 {
		if videos[0].place.Work.Kind == "" {
			return false // it has the name of a clip
		}
		a = artwork{label: ArtworkPoster, rank: lastRank + int64(len(e.stem))}
	} else {
		videos = e.videosMeant(f, a.of)
		if a.label != "" && a.of == "" && f.kind == ofEpisode && f.content().oneTitle {
			videos = f.videos
		}
	}
	if len(videos) > 0 && videos[0].place.Work.Kind != "" {
		v := videos[0].place
		switch {
		case v.Role == teleplay.RoleExtra || (v.Work.Kind == teleplay.WorkSeries && a.label == ArtworkBackdrop):
			a.label = ArtworkOther
		case v.Work.Kind == teleplay.WorkSeries && a.label == ArtworkPoster:
			a.label = ArtworkThumb
		}
		e.accompany(videos, teleplay.RoleArtwork, a.label)
		if v.Work.Kind == teleplay.WorkFilm {
			e.place.Order = a.rank
		}
		return true
	}
	work := f.content().work
	season := seasonName.FindStringSubmatch(a.of)
	switch {
	case work.Kind == "":
		return false
	case season != nil && work.Kind == teleplay.WorkSeries:
		n, _ := strconv.Atoi(season[1])
		if a.label != ArtworkPoster || season[1] == "all" {
			return set(work, ArtworkOther)
		}
		return set(work, SeasonArtwork(n))
	case e.folder.within == ofArtwork || Key(e.folder.name) == "backdrops":
		if !f.isOwnFolderOf(work) || (Key(e.folder.name) == "scans" && a.label == "" && !work.Release) {
			return false
		}
		a.rank += lastRank
		if slices.Contains([]string{"extrafanart", "backdrops"}, Key(e.folder.name)) {
			a.label = ArtworkBackdrop
		} else if a.label == "" || a.of != "" {
			a.label = ArtworkOther
		}
		return set(work, a.label)
	case a.label != "" && (a.of == "" || readLabel(a.of).key == work.Key) && !a.mayBePhotoIn(f, work):
		if e.folder.within == ofExtras {
			a.rank += lastRank
		} else if s := e.folder.nearest(ofSeason); s != nil && work.Kind == teleplay.WorkSeries {
			a.rank += lastRank
			if a.label == ArtworkPoster && s.home.isOwnFolderOf(work) {
				a.label = SeasonArtwork(s.season)
			}
		}
		return set(work, a.label)
	case f.isOwnFolderOf(work) && (work.Release || (f.namesWork() && f.collection == films)) && !title.IsAutomatic(e.stem):
		return set(work, ArtworkOther)
	}
	return false
}

// mayBePhotoIn reports whether a picture that is named like artwork of a work can also be a photo that lies in its folder.
func (a artwork) mayBePhotoIn(f *folder, work Name) bool {
	isAmongOthers := f.photos != 0 || (f.general && a.of == "")
	return isAmongOthers && !f.isOwnFolderOf(work) && !slices.Contains(sureArtwork, a.word)
}

// FollowsVideo reports whether a picture that grouping has assigned to a video is moved, renamed and deleted with
// it. Group also guesses, and a wrong guess must not delete a photo. So the picture needs the name of the video or
// a clear name of artwork. A name such as "poster.jpg" counts only in the work's own folder.
func FollowsVideo(picture, video File, work Name) bool {
	stem, _ := splitExtension(cmp.Or(picture.ReadsAs, picture.Name))
	videoStem, _ := splitExtension(video.Name)
	a := readArtwork(stem)
	if fold(stem) == fold(videoStem) || a.of != "" {
		return true
	}
	f := newRoot().at(picture.Path)
	for f.within >= ofSubtitles {
		f = f.parent
	}
	return a.label != "" && (f.isOwnFolderOf(work) || f.isOwnFolderOf(readLabel(videoStem).filmName()))
}

// IsOwnFolder reports whether the folder at a path is there for a work: it is named after it, or is one for a season, a disc or subtitles.
// If a person has corrected the work of a video, corrected is its file name: the folder may have the earlier title.
func IsOwnFolder(path []string, work Name, corrected string) bool {
	f := newRoot().at(path)
	return f.isOwnFolderOf(work) || (corrected != "" && f.isOwnFolderOf(placeAlone(path, corrected).Work)) ||
		(work.Kind == teleplay.WorkAlbum && !f.general && Key(work.Title) != "" && strings.Contains(Key(f.name), Key(work.Title)))
}

// sureArtwork has the words for artwork that people hardly use for a photo.
var sureArtwork = []string{"poster", "folder", "fanart", "backdrop", "clearlogo", "clearart", "discart", "cdart", "keyart"}

// isStrayArtwork reports whether a picture without a work is artwork all the same, such as the poster of a set of
// films or the picture of an artist. It must not appear among the photos.
func (e *entry) isStrayArtwork() bool {
	a, f := readArtwork(e.stem), e.folder
	switch {
	case f.collection == homeVideos:
		return false
	case f.within == ofDiscFiles:
		return true
	case f.collection == films || f.collection == shows || f.collection == music:
		return a.label != "" || f.within == ofArtwork
	case a.of != "":
		return (seasonName.MatchString(a.of) && a.word != "") || a.word == "fanart" || readLabel(a.of).namesWork()
	}
	return (slices.Contains(sureArtwork, a.word) && ((f.photos == 0 && !f.general) || a.word != "poster")) || (a.label != "" && f.hasShowNFO)
}
