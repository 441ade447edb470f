package details

import (
	"cmp"
	"slices"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// PostedAge returns the strictest age that posts name, or nil.
func PostedAge(d works.PostDetails) *int { return postedRating(d).age }

func postedRating(d works.PostDetails) (strictest rating) {
	for _, text := range d.AgeRatings {
		// A post names no country. "A" is for all in Spain, but for adults in India. "C" is known from Mexico.
		if age := cmp.Or(stricter(MinAge(text, ""), MinAge(text, "IN")), MinAge(text, "MX")); age != nil {
			strictest = strictest.orStricter(rating{text, age})
		}
	}
	return strictest
}

// readPosts returns what the posts of the work say. Its poster comes first, because the caption of an episode may be only about that.
// The rating is only shown: the catalog has applied its age already.
func (p *pass) readPosts() (d Details, shown rating) {
	videos := slices.DeleteFunc(slices.Clone(p.task.Files), func(f File) bool { return !works.IsMain(f.Place.Role) })
	for _, f := range slices.Concat(p.companions(teleplay.RoleArtwork), videos) {
		if said := f.Posted; !said.IsEmpty() {
			d = complete(d, Details{Plot: said.Plot, Genres: said.Genres, People: said.People, AudienceRating: said.AudienceRating})
			shown = shown.orStricter(postedRating(said))
		}
	}
	return d, shown
}
