package keeps

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
)

// What the nodes keep of a missing file is its last copy. It stays even if the keep no longer covers the file, for
// example after a share has ended or in the trash. Only a person releases it: by ending the last keep that covers
// the file, or by deleting the file for good.

// Gone returns the missing files of which the nodes must release nothing: those of the active keeps, and the others.
func (k Keeps) Gone(ctx context.Context) (kept, others []teleplay.File, err error) {
	k.DB.CatchUp(ctx)
	err = k.DB.Read(ctx, "list the missing files that may have a last copy", func(t *store.Tx) error {
		if err := t.RaiseTimeout(); err != nil {
			return err
		}
		files, err := store.List(t, store.ScanBareFile, store.SelectBareFile+`WHERE f.missing_at IS NOT NULL AND (f.deleted_at IS NULL OR f.deleted_at > $1)
			AND (f.released_missing_at IS NULL OR f.released_missing_at <> f.missing_at) ORDER BY f.missing_at, f.id`, sqldb.Time(store.PurgeAtOnce))
		if err != nil {
			return err
		}
		kept, err = GoneFiles(t, 0)
		isKept := SetOfFiles(kept)
		others = nil
		for _, f := range files {
			if !isKept[f.ID] {
				others = append(others, f.File)
			}
		}
		return err
	})
	return kept, others, err
}

// GoneFiles returns the missing files of all active keeps except one; 0 = none is left out.
func GoneFiles(t *store.Tx, except int32) (files []teleplay.File, err error) {
	keeps, err := everybodysKeeps(t)
	if err != nil {
		return nil, err
	}
	seen := map[int32]bool{}
	for _, k := range slices.DeleteFunc(keeps, func(k *activeKeep) bool { return k.ID == except }) {
		whole, err := withFiles(t, k)
		if err != nil {
			return nil, err
		}
		for _, f := range whole.Gone {
			if !seen[f.ID] {
				files, seen[f.ID] = append(files, f), true
			}
		}
	}
	return files, nil
}

// releaseLastCopies is for a keep that a person ends. It releases its missing files, unless another keep covers them.
func releaseLastCopies(t *store.Tx, k *activeKeep) error {
	whole, err := withFiles(t, k)
	if err != nil || len(whole.Gone) == 0 {
		return err
	}
	elsewhere, err := GoneFiles(t, k.ID)
	if err != nil {
		return err
	}
	covered := SetOfFiles(elsewhere)
	return setReleased(t, slices.DeleteFunc(slices.Clone(whole.Gone), func(f teleplay.File) bool { return covered[f.ID] }), true)
}

func setReleased(t *store.Tx, files []teleplay.File, released bool) error {
	for batch := range slices.Chunk(files, store.FilesPerQuery) {
		ids := make([]int32, len(batch))
		for i, f := range batch {
			ids[i] = f.ID
		}
		update := `UPDATE files SET released_missing_at = CASE WHEN $2 THEN missing_at END
			WHERE ` + t.DB.Dialect.InList("id", "$1")
		if _, err := t.Exec(update, sqldb.JSONList(ids...), released); err != nil {
			return err
		}
		t.ResetTimeout()
	}
	return nil
}

func SetOfFiles(files []teleplay.File) map[int32]bool {
	set := make(map[int32]bool, len(files))
	for _, f := range files {
		set[f.ID] = true
	}
	return set
}
