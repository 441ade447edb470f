package browse

import (
	"github.com/teleplay/teleplay/catalog/internal/fulltext"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/slicesx"
)

// titledEntry is an entry of a search index that is also found or sorted by the titles of its work.
type titledEntry struct {
	at           uint
	work, folder int32
	ownWords     string
}

// notePrivateTitles remembers the entries whose titles may be private. One index serves all members, so none of them finds these titles.
func (n *searchIndex) notePrivateTitles(t *store.Tx, entries []titledEntry) error {
	ids := slicesx.Map(entries, func(e titledEntry) int32 { return e.work })
	private, err := t.MayBePrivate(ids)
	for _, e := range entries {
		if private[[2]int32{e.work, e.folder}] {
			if n.withoutTitles == nil {
				n.withoutTitles = map[uint]string{}
			}
			n.withoutTitles[e.at] = e.ownWords
		}
	}
	return err
}

// dropPrivateMatches removes the entries from s.withWord that a member would find only by such a title.
func (s searcher) dropPrivateMatches(word string, forgiving bool) {
	if s.shared == nil || len(s.withoutTitles) == 0 {
		return
	}
	matches := fulltext.Matcher(word, forgiving)
	for at, words := range s.withoutTitles {
		if s.withWord.Test(at) && !matches(words) {
			s.withWord.Clear(at)
		}
	}
}
