package details

import (
	"cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/nfo"
)

// These texts occur in the JSON of each Memo whose Marks have such a value.
const WatchedInMemo, PositionInMemo, FavoriteInMemo = `"Watched":true`, `"Position":`, `"Favorite":true`

// Marks returns the kind, the marks and the dates in an NFO file. Several episodes are watched if each one is. A series is at most a favourite.
func (m Memo) Marks(file int32) (all nfo.Entry) {
	for _, e := range m.NFOs[file] {
		switch e.Kind {
		case nfo.Show:
			return nfo.Entry{Kind: e.Kind, Favorite: e.Favorite}
		case nfo.Movie, nfo.Episode:
			all.Watched, all.Favorite = e.Watched && (all.Watched || all.Kind == ""), all.Favorite || e.Favorite
			all.Kind, all.Position, all.Added = e.Kind, max(all.Position, e.Position), cmp.Or(all.Added, e.Added)
			all.LastPlayed = teleplay.Later(all.LastPlayed, e.LastPlayed)
		}
	}
	return all
}
