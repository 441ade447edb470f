package browse

import "github.com/teleplay/teleplay/catalog/internal/store"

// LoadIndex loads an owner's search index again; see searchIndex.Load.
func LoadIndex(d *store.DB, owner int32, perQuery int, read func(func(*store.Tx) error) error) error {
	return store.Cached[searchIndex](d, owner).Load(owner, perQuery, read)
}

// IndexEntries returns the ids of all entries of an owner's search index, with the outdated ones.
func IndexEntries(d *store.DB, owner int32) []int32 { return store.Cached[searchIndex](d, owner).IDs }
