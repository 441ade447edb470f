package reading

import (
	"cmp"
	"strings"

	"github.com/teleplay/teleplay/internal/media/subtitle"
)

// companionName gives a subtitle file or an NFO file the name as which its video reads. Its video is the nearest one that fits.
func (c *Channel) companionName(i int) string {
	p := c.at(i)
	stem, language := p.Name, ""
	if !strings.EqualFold(p.Extension, ".nfo") {
		stem, language = subtitle.CutTags(p.Name)
	}
	if language != "" {
		language = "." + language
	}
	name := readName(stem, c.tags)
	own := merge(name.claim, p.caption)
	for distance := 1; distance < len(c.Posts); distance++ {
		for _, k := range []int{i - distance, i + distance} {
			if k < 0 || k >= len(c.Posts) || c.at(k).Kind != Video {
				continue
			}
			o := c.at(k)
			sameName := stem != "" && strings.EqualFold(stem, o.Name)
			follows := own.title == "" && agree(own.episode+own.number, o.own.episode+o.own.number) && c.Name != "" && c.follows(i, k)
			if !sameName && !follows && !own.describes(o.own) {
				continue
			}
			readsAs := c.videoName(k)
			if _, isWork := c.video(k); !isWork || (readsAs == "" && name.describes(o.own) && (sameName || !name.tagged)) {
				return ""
			}
			return cmp.Or(readsAs, o.LibraryName()) + language
		}
	}
	if name.tagged && name.title != "" {
		return name.text + language
	}
	return ""
}

// describes reports whether the claim of a companion names the same film or episode as that of a video.
func (c claim) describes(v claim) bool {
	return c.sameTitle(v) && !v.trailer && agree(c.year, v.year) && agree(c.part, v.part) && agree(c.season, v.season) &&
		cmp.Or(c.episode, c.number) == cmp.Or(v.episode, v.number)
}

// follows reports whether the post i is behind the post k, with only companions between them.
func (c *Channel) follows(i, k int) bool {
	for i > k && c.at(i).Kind == Companion {
		i--
	}
	return i == k
}
