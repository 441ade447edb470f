package oldimport_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// addFiles gives the old library 150 more files, whose messages begin with 1001. They need two batches.
const addFiles = `WITH RECURSIVE n (i) AS (SELECT 1001 UNION ALL SELECT i + 1 FROM n WHERE i < 1150)
	INSERT INTO files SELECT i, 1, 3, 'x', 'x', i, 'Part ' || i, 5, NULL, 'video', NULL, NULL, NULL, NULL, NULL, '2026-07-01', '2026-07-01' FROM n`

// With ids in a random order, a large import would rewrite pages all over the database for each batch.
func TestImportedFilesGetAscendingIDs(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		importLibrary(t, tc, oldSQLite(t, addFiles))
		const ascendingPairs = `SELECT count(*) FROM files a JOIN files b ON b.channel_message_id = a.channel_message_id + 1
			WHERE a.channel_message_id > 1000 AND b.id > a.id`
		check.Equal(t, tc.StoredNumber(t, ascendingPairs), int32(149))
	})
}

func TestImportAvoidsTheIDOfAFileThatIsAddedMeanwhile(t *testing.T) {
	t.Parallel()
	const lastFile = `SELECT id FROM files WHERE channel_message_id = 1150`
	old := oldSQLite(t, addFiles)
	rehearsal, tc := catalogtest.New(t, catalogtest.SQLite(t, true)), catalogtest.New(t, catalogtest.SQLite(t, true))
	importLibrary(t, rehearsal, old) // both catalogs draw the same random numbers
	other := teleplay.File{ID: rehearsal.StoredNumber(t, lastFile), User: tc.A, Message: 9999, Name: "a.txt", Kind: teleplay.Document}
	other.Created, other.Updated = tc.Clock.Now(), tc.Clock.Now()

	from := check.Must(catalog.OpenOldLibrary(t.Context(), old))(t)
	defer from.Close()
	check.Must(tc.Import(t.Context(), from, time.Hour, func(string) {}, func(done, all int) {
		if done < all {
			tc.InTransaction(t, func(tx *store.Tx) error { _, err := tx.InsertFile(other, teleplay.Upload{}); return err })
		}
	}))(t)
	check.Equal(t, tc.StoredNumber(t, `SELECT channel_message_id FROM files WHERE id = $1`, other.ID), other.Message)
	if tc.StoredNumber(t, lastFile) == other.ID {
		t.Error("two files have one id")
	}
}
