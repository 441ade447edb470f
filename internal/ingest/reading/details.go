package reading

import (
	"cmp"
	"strings"
	"sync"

	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/title"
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
		c.addLaterDetails(&d, i)
		d.AgeRatings = append(d.AgeRatings, ageMarks(strings.ReplaceAll(title.InUsualSpelling(plain(p.Name)), "_", " "))...)
	}
	return d
}

// addAnnouncedDetails adds the nearest texts that name the work of the video i, and texts without a title directly before the video.
// The later episodes of a series need none, because a work has the details of all its files.
func (c *Channel) addAnnouncedDetails(d *works.PostDetails, i int) {
	p, isAdjacent, found := c.at(i), true, false
	named := sync.OnceValue(func() claim { return c.announced(i) })
	for k := i - 1; k >= 0 && (isAdjacent || !found); k-- {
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
			found = true
		case text.advert || text.upcoming || (u.Message != p.ReplyTo && (!isAdjacent || p.Date.Sub(u.Date) > maxPause)):
		case text.title == "":
			addDetails(d, said)
		case !text.isSure() && text.year == 0 && !found: // a warning
			d.AgeRatings = append(d.AgeRatings, said.AgeRatings...)
		}
	}
}

// addLaterDetails adds the replies to the video i, and the next post if that names its work.
func (c *Channel) addLaterDetails(d *works.PostDetails, i int) {
	for k := i + 1; k < len(c.Posts); k++ {
		u := c.Posts[k]
		isReply := u.ReplyTo == c.Posts[i].Message
		if (k > i+1 && !isReply) || (u.Media != nil && c.Describe(u).Kind == Video) {
			continue
		}
		if said := readDetails(u.Text); !said.IsEmpty() && ((isReply && !c.at(k).caption.isSure()) || c.at(k).caption.isAbout(c.announced(i))) {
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
