package store

import (
	"fmt"
	"regexp"
	"slices"
)

// WithoutCaches runs f with empty caches, and then puts back those of the users. Nothing else may use the catalog meanwhile.
func WithoutCaches(d *DB, f func()) {
	kept := d.userCaches
	d.userCaches, d.Recent = map[int32]*userCache{}, StreamReads{}
	f()
	d.userCaches = kept
}

// CacheNames returns the types for which Cached has values.
func CacheNames(d *DB) (names []string) {
	lastWord := regexp.MustCompile(`(\w+)]?$`)
	for _, c := range d.userCaches {
		for kind := range c.ofParts.Range {
			names = append(names, lastWord.FindStringSubmatch(fmt.Sprint(kind))[1])
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}
