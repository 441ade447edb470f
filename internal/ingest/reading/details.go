package reading

import (
	"cmp"
	"sync"

	"github.com/teleplay/teleplay/internal/works"
)

// Details returns what the post i and its announcement say about its work. It must follow Read(i).
func (c *Channel) Details(i int) works.PostDetails {
	p := c.at(i)
	if p.Kind != Video && p.Kind != Picture {
		return works.PostDetails{}
	}
	text, _ := c.captionOf(i)
	d := readDetails(text)
	if p.Kind == Video {
		c.addAnnouncedDetails(&d, i)
	}
	return d
}

// addAnnouncedDetails adds the nearest text that names the work of the video i, and texts without a title directly before the video.
// The later episodes of a series need none, because a work has the details of all its files.
func (c *Channel) addAnnouncedDetails(d *works.PostDetails, i int) {
	p, isAdjacent := c.at(i), true
	named := sync.OnceValue(func() claim { return c.announced(i) })
	for k := i - 1; k >= 0; k-- {
		u := c.Posts[k]
		if i-k > posterReach && u.Message != p.ReplyTo {
			continue
		}
		if u.Media != nil && c.Describe(u).Kind == Video {
			isAdjacent = false
			continue
		}
		said := readDetails(u.Text)
		if said.IsEmpty() {
			continue
		}
		switch text := c.at(k).caption; {
		case text.isAbout(named()):
			addDetails(d, said)
			return
		case text.title == "" && !text.advert && !text.upcoming && (isAdjacent && p.Date.Sub(u.Date) <= maxPause || u.Message == p.ReplyTo):
			addDetails(d, said)
		}
	}
}

// addDetails adds what d lacks, and all age ratings.
func addDetails(d *works.PostDetails, more works.PostDetails) {
	d.Plot, d.AudienceRating = cmp.Or(d.Plot, more.Plot), cmp.Or(d.AudienceRating, more.AudienceRating)
	d.People, d.AgeRatings = append(d.People, more.People...), append(d.AgeRatings, more.AgeRatings...)
	if d.Genres == nil {
		d.Genres = more.Genres
	}
}
