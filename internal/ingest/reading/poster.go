package reading

import (
	"cmp"
	"time"
)

const (
	// posterReach is how many posts after its poster a film can stand: there may be an album of stills and a trailer.
	posterReach = 14
	// silentPause is the longest time between a picture that says nothing and its film.
	silentPause = 30 * time.Minute
)

// posterName returns the name that makes the picture i the poster of the film or series that follows it.
func (c *Channel) posterName(i int) string {
	p := c.at(i)
	if i > 0 && p.inAlbumOf(c.at(i-1)) && c.at(i-1).Kind == Picture && (p.caption.shared || p.Text == "") {
		return "" // the later pictures of an album are stills
	}
	if count(p.Name, artworkWords) > 0 || (c.Name == "" && p.name.title != "" && p.Text == "") {
		return "" // its own name says what it is
	}
	said := p.caption
	if said.title == "" && count(p.name.title, posterWords) == 0 {
		said.title, said.year = p.name.title, p.name.year
	}
	for k := i + 1; k < min(i+1+posterReach, len(c.Posts)); k++ {
		o := c.at(k)
		if o.Kind != Video || o.own.trailer {
			if said.title == "" && (o.Kind == Picture || o.Kind == Other || o.caption.advert) {
				break
			}
			continue
		}
		v, isWork := c.video(k)
		if isWork && (said.isAbout(v) || (said.title == "" && c.isSilentPoster(i, o))) {
			return cmp.Or(c.videoName(k), o.LibraryName()) + "-poster"
		}
		if said.title == "" || !said.isSure() {
			break
		}
	}
	return ""
}

// isAbout reports whether the caption of a picture names the work of a video.
func (c claim) isAbout(v claim) bool {
	return c.sameTitle(v) && (agree(c.year, v.year) || v.episode > 0)
}

// isSilentPoster decides about a picture without a title. It must stand alone, shortly before the video. People send
// their own photos to the bot too, so there it also needs the shape of a poster, which no phone's camera has.
func (c *Channel) isSilentPoster(i int, video *post) bool {
	p := c.at(i)
	phrases, _ := splitLine(plain(p.Text), c.tags)
	isRemark := len(phrases) > 0 && (p.caption.advert || p.caption.upcoming || (!p.caption.series && p.caption.year == 0))
	if isRemark || p.name.fromCamera || video.Date.Sub(p.Date) > silentPause {
		return false
	}
	isAlone := i == 0 || c.at(i-1).Kind != Picture
	hasShape := p.Media.Height*100 > p.Media.Width*138 && p.Media.Height*100 < p.Media.Width*160
	return (c.Name != "" && (isAlone || hasShape)) || (isAlone && hasShape)
}
