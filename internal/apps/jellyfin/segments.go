package jellyfin

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/media/skips"
)

var segmentTypes = map[skips.Kind]string{skips.Intro: "Intro", skips.Credits: "Outro"}

// listSegments returns the intro and the credits of the file that an item or a media source stands for.
func listSegments(ctx context.Context, q *request) (any, error) {
	id, err := parseFile(q.reader.keys, q.Param("id"))
	if err != nil { // other items have none
		return page{Items: []item{}}, nil
	}
	f, err := q.View.File(ctx, id)
	if err != nil {
		return nil, err
	}
	itemID, found := q.reader.id(fileItem(id)), q.Library().StoredSkips(ctx, q.Viewer, f)
	list, wanted := []object{}, q.words("includesegmenttypes")
	for _, s := range found {
		kind, id := segmentTypes[s.Kind], sha256.Sum256(fmt.Append(nil, itemID, s))
		if len(wanted) == 0 || slices.Contains(wanted, strings.ToLower(kind)) {
			list = append(list, object{
				"Id": hex.EncodeToString(id[:16]), "ItemId": itemID, "Type": kind, "StartTicks": ticks(s.Start), "EndTicks": ticks(s.End),
			})
		}
	}
	return object{"Items": list, "TotalRecordCount": len(list), "StartIndex": 0}, nil
}
