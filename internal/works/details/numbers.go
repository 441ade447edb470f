package details

import (
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/nfo"
	"github.com/teleplay/teleplay/internal/works/title"
)

// maxSeason is the highest season that an NFO file can give.
const maxSeason = 9999

// Numbers returns the numbers of episodes in the NFO files that have been read, by the ids of these files.
func (m Memo) Numbers() map[int32]works.Numbers {
	all := map[int32]works.Numbers{}
	for file, entries := range m.NFOs {
		for _, e := range entries {
			if e.Kind != nfo.Episode || e.Episode == 0 || e.Season > maxSeason || e.Episode > title.MaxEpisode {
				continue
			}
			n, has := all[file]
			if !has {
				n = works.Numbers{Season: e.Season, Episode: e.Episode, Special: e.Special}
			} else if e.Season == n.Season && e.Episode > max(n.Episode, n.LastEpisode) {
				n.LastEpisode = e.Episode
			}
			all[file] = n
		}
	}
	return all
}
