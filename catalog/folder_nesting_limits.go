package catalog

import (
	"fmt"
	"slices"

	"github.com/teleplay/teleplay"
)

// maxDepth is how many levels deep folders can be nested. A folder directly in the root folder is
// at level 1.
const maxDepth = 100

var errCycle = teleplay.Fail(teleplay.ErrConflict, "folder_cycle", "A folder cannot be moved into itself or into one of its subfolders. Choose another folder.")

// checkParent checks whether folders of the user can move into the target folder, which has the id parent
// and belongs to owner; 0 is the root folder. It fails if the target folder is one of these folders or below one of them, or
// if folders would be nested deeper than maxDepth. If there are no folders to move, it checks
// whether the target folder can get a new subfolder.
func (t *tx) checkParent(user, owner, parent int32, folders ...int32) error {
	ancestors, err := t.ancestors(owner, parent)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(ancestors, func(id int32) bool { return slices.Contains(folders, id) }) {
		return errCycle
	}
	depth := 1
	if len(folders) > 0 {
		if depth, err = t.subtreeDepth(user, folders); err != nil {
			return err
		}
	}
	if len(ancestors)+depth > maxDepth {
		return teleplay.Fail(teleplay.ErrConflict, "", fmt.Sprintf("Folders can be nested at most %d levels deep. Choose a folder further up.", maxDepth))
	}
	return nil
}
