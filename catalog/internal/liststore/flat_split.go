package liststore

import (
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/works/lists"
)

// keepHiddenSteps adds rows for the hidden and trashed episodes or songs of a work whose entry was split, so that they
// can return. Each gets the rank of the step before it. A list without room does not get them.
func (t userTx) keepHiddenSteps(id int32, split lists.Unfolded, ranks map[lists.Ref]int) error {
	rankOf := func(file int32) int { return ranks[lists.Ref{File: file}] }
	first := slices.IndexFunc(split.Files, func(file int32) bool { return rankOf(file) != 0 })
	if first < 0 { // the whole work was removed
		return nil
	}
	steps, err := t.storedSteps(split.Work)
	if err != nil {
		return err
	}
	_, last, err := t.stored(id, nil)
	if err != nil {
		return err
	}
	var rows [][]any
	rank := rankOf(split.Files[first]) - 1
	for _, versions := range steps {
		if seen := slices.IndexFunc(versions, func(file int32) bool { return slices.Contains(split.Files, file) }); seen < 0 {
			last++
			rows, ranks[lists.Ref{File: versions[0]}] = append(rows, []any{t.view.User, id, last, versions[0]}), rank
		} else if rankOf(versions[seen]) != 0 {
			rank = rankOf(versions[seen])
		}
	}
	if refusal, err := t.refusal(id, len(rows)); err != nil || refusal != nil {
		return err
	}
	return t.InsertRows(`INSERT INTO list_entries (user_id, list_id, position, file_id) VALUES `, rows, "")
}

// storedSteps returns the versions of each episode or song of a work, also hidden and trashed ones.
func (t userTx) storedSteps(work int32) (steps [][]int32, err error) {
	var previous [2]int64
	_, err = store.List(t.Tx, func(s store.Scanner) (file int32, err error) {
		var place [2]int64
		var isSong bool
		err = s.Scan(&file, &isSong, &place[0], &place[1])
		if steps == nil || isSong || place != previous {
			steps = append(steps, nil)
		}
		steps[len(steps)-1], previous = append(steps[len(steps)-1], file), place
		return file, err
	}, `SELECT id, role = 'song', work_order, part FROM files WHERE work_id = $1 AND role IN ('episode', 'song')
		ORDER BY work_order, part, name_sort, id`, work)
	return steps, err
}
