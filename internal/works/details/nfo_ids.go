package details

import (
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// NFOIDs has the providers' ids in the NFO file of a film or a series.
type NFOIDs struct {
	teleplay.ProviderIDs
	IsLink bool `json:"link,omitempty"` // the file has nothing else, like the text of a release group
}

// NFOIDs returns the ids in those NFO files about the whole work that a memo has read, by the ids of these files.
func (t Task) NFOIDs(m Memo) map[int32]NFOIDs {
	all := map[int32]NFOIDs{}
	for _, f := range (&pass{task: t}).companions(teleplay.RoleNFO) {
		entries, read := m.NFOs[f.ID]
		if !read || t.Name.Kind == teleplay.WorkAlbum {
			continue
		}
		var ids NFOIDs
		for _, e := range entries {
			if (e.Kind == "" || e.Kind == nfoKinds[t.Name.Kind]) && e.IDs != (teleplay.ProviderIDs{}) {
				ids = NFOIDs{works.MergeIDs(ids.ProviderIDs, e.IDs), isLink(e)}
			}
		}
		all[f.ID] = ids
	}
	return all
}
