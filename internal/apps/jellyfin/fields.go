package jellyfin

import (
	"cmp"
	"context"
	"hash/crc32"
	"slices"
	"strconv"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/items"
)

// costlyFields has the fields that a list has only if the parameter Fields names them.
var costlyFields = map[string]items.Fields{
	"taglines": items.WithTaglineAndIDs, "providerids": items.WithTaglineAndIDs, "people": items.WithPeople,
	"localtrailercount": items.WithExtras, "specialfeaturecount": items.WithExtras,
}

func (p *parameters) costlyFields() (all items.Fields) {
	for _, name := range p.words("fields") {
		all |= costlyFields[name]
	}
	return all
}

// providerIDs is teleplay.ProviderIDs as Jellyfin writes them.
type providerIDs struct {
	TMDB   int    `json:"Tmdb,omitempty,string"`
	TVDB   int    `json:"Tvdb,omitempty,string"`
	TVmaze int    `json:"TvMaze,omitempty,string"`
	IMDb   string `json:"Imdb,omitempty"`
}

// addCostlyFields adds those that were read for a work.
func (d *describer) addCostlyFields(out *item, w works.Outline) {
	out.People, out.ProviderIDs, out.extras = d.credits(w.People), providerIDs(w.IDs), d.extras[w.ID]
	out.LocalTrailerCount, out.SpecialFeatureCount = len(extrasOfKind(out.extras, works.Trailer)), len(extrasOfKind(out.extras, specialFeature))
	if w.Tagline != "" {
		out.Taglines = []string{w.Tagline}
	}
}

// digest returns a text that changes with what a list shows of an item, except its marks. Kodi's add-ons refresh lists by it.
func (it *item) digest() string {
	shown := it.ID + it.Name + it.Overview + it.DateCreated + it.primary.tag + it.backdrop.tag + strconv.Itoa(it.RecursiveItemCount)
	return strconv.FormatUint(uint64(crc32.ChecksumIEEE([]byte(shown))), 16)
}

// describeBriefly describes any number of items, without their sources and costly fields.
func (r reader) describeBriefly(ctx context.Context, wanted []access.Item) (all []item, err error) {
	r.fields = 0
	for some := range slices.Chunk(wanted, itemsAtOnce) {
		described, err := r.describe(ctx, false, some...)
		if err != nil {
			return nil, err
		}
		all = append(all, described...)
	}
	return all, nil
}

// describeID describes one item without its sources, or fails with ErrNotFound.
func (r reader) describeID(ctx context.Context, id string) (item, error) {
	described, err := r.describe(ctx, false, r.parseAll([]string{id})...)
	if len(described) == 0 {
		return item{}, cmp.Or(err, teleplay.ErrNotFound)
	}
	return described[0], nil
}
