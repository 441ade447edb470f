// Package browse lists and finds the files and folders that a user sees: pages of files, the content of a folder, paths, and the search.
// It changes nothing, and asks store.View who sees what.
package browse

import "github.com/teleplay/teleplay/catalog/internal/store"

// Browser is the part of the catalog that lists and finds files and folders.
type Browser struct{ DB *store.DB }
