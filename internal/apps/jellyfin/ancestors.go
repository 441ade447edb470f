package jellyfin

import (
	"context"

	"github.com/teleplay/teleplay/internal/access"
)

// rootItem contains the views.
var rootItem = access.Item{Kind: kindRoot}

// maxAncestors ends the walk if folders are moved into each other meanwhile.
const maxAncestors = 100

func getRoot(ctx context.Context, q *request) (any, error) {
	return q.reader.describeID(ctx, q.reader.id(rootItem))
}

// listAncestors returns the parent of an item, its parent, and so on. Kodi's add-on looks for a view among them.
func listAncestors(ctx context.Context, q *request) (any, error) {
	all := []item{}
	it, err := q.describeItem(ctx, false)
	for err == nil && it.ParentID != "" && len(all) < maxAncestors {
		it, err = q.reader.describeID(ctx, it.ParentID)
		all = append(all, it)
	}
	return all, err
}
