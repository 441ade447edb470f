package reading

import (
	"cmp"
	"math"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// maxPause is the longest time between an announcement and a video that says nothing about itself. Uploads take hours.
const maxPause = 6 * time.Hour

// announcement is a text or a poster that names the videos behind it.
type announcement struct {
	claim
	earlier []*post // the videos between it and the one that is read, the nearest first
}

// findAnnouncement returns what other posts say about the video i; the zero value = nothing.
func (c *Channel) findAnnouncement(i int) (a announcement) {
	p := c.at(i)
	if k := slices.IndexFunc(c.Posts[:i], func(u teleplay.Update) bool { return u.Message == p.ReplyTo }); k >= 0 && p.ReplyTo != 0 {
		if asked := c.at(k); asked.Kind != Video && asked.caption.isSure() {
			return announcement{claim: asked.caption}
		}
	}
	if p.caption.shared && (p.caption.title != "" || p.caption.series) {
		a.claim = p.caption
	}
	numbered := p.own.episode > 0 || p.own.number > 0
	divided := false
	for k := i - 1; k >= 0 && (!a.isComplete() || (p.caption.shared && c.Posts[k].Album == p.Album)); k-- {
		o := c.at(k)
		if !numbered && c.Posts[k+1].Date.Sub(o.Date) > maxPause {
			break
		}
		switch {
		case o.Kind == Divider:
			divided = true
		case o.Kind == Companion, o.IsPiece && o.Name == c.at(k+1).Name, o.Kind == Video && (o.own.trailer || (o.own.advert && !o.own.series)):
		case o.Kind == Other, o.caption.upcoming && !numbered, o.Kind == Video && divided && !numbered && !a.series:
			return a
		case o.Kind != Video:
			if !a.isComplete() {
				a.add(o.caption, p)
			}
			divided = true
		case a.title != "" && !o.inAlbumOf(p):
			return a
		case o.own.title == "" || o.own.sameTitle(p.own) || (o.caption.shared && o.inAlbumOf(p)):
			if !a.series || o.inAlbumOf(p) {
				a.earlier = append(a.earlier, o)
			}
		default:
			if p.continues(o) || (o.own.episode > 0 && a.episode > o.own.episode) {
				a.add(o.own.ofWork(), p)
			}
			return a
		}
	}
	return a
}

// isComplete is false for a text such as "Enjoy, friends", before which the real announcement may stand.
func (a announcement) isComplete() bool { return a.isSure() || (a.title != "" && a.year > 0) }

// add takes what an earlier text says. A text such as "Season 2" leaves the title to a still earlier one.
func (a *announcement) add(text claim, p *post) {
	isSmallTalk := !text.isSure() && text.title != "" && !text.sameTitle(p.own) && (lowerWords(text.title) > 1 || text.chatty)
	if (a.title != "" && !text.isSure()) || text.upcoming || text.advert || isSmallTalk {
		return
	}
	a.title, a.otherTitle, a.rank = text.title, text.otherTitle, text.rank
	a.fill(text)
}

// continues reports whether a video without a title is a later episode, a later part or another quality of the video o.
func (p *post) continues(o *post) bool {
	own, other := p.own, o.own
	switch {
	case own.title != "" || !other.isSure(), p.name.tagged && p.name.episodeTitle != "": // that may be its series
		return false
	case other.episode > 0:
		return own.episode >= other.episode || own.season > other.season || (own.number > other.episode && o.name.number > 0)
	}
	return own.episode == 0 && o.name.title == "" && (!agree(own.resolution, other.resolution) || own.part > other.part)
}

// announced returns what the video i and its announcement say together.
func (c *Channel) announced(i int) claim {
	p := c.at(i)
	own := p.own
	namesItsFilm := p.caption.isSure() && !p.caption.shared && own.year > 0 && !own.series
	if own.chatty || p.name.advert || (p.name.fromCamera && p.isShort()) || namesItsFilm {
		return own
	}
	a := c.findAnnouncement(i)
	a.shared, a.trailer = true, false
	hasWeakTitle := own.rank <= plainly && own.year == 0 && ((own.number > 0 && a.series) || !own.isSure())
	if p.name.title == "" && a.isSure() && !a.sameTitle(own) && hasWeakTitle {
		own.title = "" // the caption is a remark, or the title of an episode
	}
	if a.isSure() && len(a.earlier) == 0 && own.title != "" && own.rank == plainly && isLatin(own.title) && !isLatin(a.title) {
		a.otherTitle = own.title // the name spells the title in Latin letters
	}
	told := merge(own, a.claim)
	switch {
	case own.title != "" && !told.sameTitle(a.claim) && (a.title != "" || own.episode+own.number == 0), own.advert && p.isShort():
		return own
	case own.episode > 0:
		if told.season > 1 && own.title != "" {
			told.year = own.year // the year of a later season would begin another series
		}
	case own.number > 0 && (a.episode == 0 || a.lastEpisode > 0) && (told.series || (a.title != "" && c.isInList(i))):
		told.episode = own.number
	case a.season > 0 || a.episode > 0:
		if p.name.year == 0 {
			told.episode = a.episodeOf(p)
		}
	case own.title == "" && len(a.earlier) > 0 && !p.isVersionOf(a.earlier[0]):
		return own
	}
	return told
}

// episodeOf counts the videos behind an announcement. It counts each quality by itself.
func (a announcement) episodeOf(p *post) int {
	n := cmp.Or(a.episode, 1)
	if a.episode > 0 && a.lastEpisode == 0 && (len(a.earlier) == 0 || p.isVersionOf(a.earlier[0])) {
		return n
	}
	for _, o := range a.earlier {
		if o.own.episode+o.own.number > 0 && !o.inAlbumOf(p) {
			return 0
		}
		if o.own.resolution == p.own.resolution {
			n++
		}
	}
	if a.episode > 0 && n > a.lastEpisode && p.Album == 0 {
		return 0
	}
	return n
}

// isVersionOf reports whether two videos without titles can be the same film.
func (p *post) isVersionOf(o *post) bool {
	const tolerance = 60 // seconds
	a, b := p.Media.Duration, o.Media.Duration
	return p.own.part > 0 || p.own.resolution > 0 || (!p.name.fromCamera && (a == 0 || b == 0 || math.Abs(a-b) <= tolerance))
}

// isInList reports whether a neighbour of the video i has the number before or after its own.
func (c *Channel) isInList(i int) bool {
	n := c.at(i).own.number
	for k := max(i-2, 0); k < min(i+3, len(c.Posts)); k++ {
		if o := c.at(k); o.Kind == Video && o.own.number > 0 && o.own.number-n == cmp.Compare(k, i) && k != i {
			return true
		}
	}
	return false
}
