package workstore

import "github.com/teleplay/teleplay/catalog/internal/store"

// CountFilesIn counts the files in a folder of a user. It uses the user's item index, in a transaction of any age.
func CountFilesIn(t *store.Tx, user, folder int32) (int, error) {
	v, err := t.View(user)
	if err != nil {
		return 0, err
	}
	wr := workReader{t: t, view: v}
	r := &itemReader{workReader: wr, index: cachedFor[itemIndex](wr)}
	if err := r.updateIndex(); err != nil {
		return 0, err
	}
	files, err := r.filesIn(user, []int32{folder})
	return len(files), err
}
