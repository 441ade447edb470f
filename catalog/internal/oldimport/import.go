// Package oldimport copies the library of the old TelePlay, whose database has other tables, for "teleplay import".
package oldimport

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/store"
)

// Importer imports an old library.
type Importer struct{ DB *store.DB }

// importBatchSize is how many users, folders or files one transaction imports at most, so that it
// ends within its time limit.
const importBatchSize = 100

// Import copies users, folders, files, playback positions and public links from the library of the
// old TelePlay. The public links never expired there; here they stay valid for linkLife. Import
// calls the function report for each row that it cannot import, renames or moves to the root
// folder. It calls the function progress with the number of files done so far. Import never imports
// a row twice, even if the imported file was deleted since. So after an error it can be called
// again and continues.
func (im Importer) Import(
	ctx context.Context, old *OldLibrary, linkLife time.Duration, report func(line string), progress func(done, all int),
) (ImportResult, error) {
	i := &importRun{
		db:       im.DB,
		old:      old,
		linkLife: linkLife,
		report:   report,
		users:    map[int64]int32{},
		folders:  map[int64]importedFolder{},
		progress: map[int64][]*oldRow{},
		messages: map[int32]int64{},
	}
	for _, step := range []func(context.Context) error{
		i.importUsers,
		i.importFolders,
		i.readProgress,
		func(ctx context.Context) error { return i.importFiles(ctx, progress) },
	} {
		if err := step(ctx); err != nil {
			return i.result, err
		}
	}
	return i.result, im.DB.Write(ctx, "update database statistics", func(t *store.Tx) error {
		for _, query := range im.DB.Dialect.UpdateStatistics() {
			if _, err := t.Exec(query); err != nil {
				return err
			}
		}
		return nil
	})
}

type importRun struct {
	db       *store.DB
	old      *OldLibrary
	report   func(string)
	linkLife time.Duration
	result   ImportResult

	users    map[int64]int32 // ids of the users in this library, by their ids in the old library
	folders  map[int64]importedFolder
	progress map[int64][]*oldRow // playback positions that are not imported yet, by the id of their file in the old library
	messages map[int32]int64     // ids of the old library's files that the import has handled so far, by the id of the file's message in the storage channel

	filesLeft int     // in the old library, including the current batch
	fileIDs   []int32 // unused ids for new files
}

// importedFolder is the folder of this library that a folder of the old library became. The id is 0
// if the folder was deleted or moved to the trash since its import.
type importedFolder struct{ user, id int32 }

// importedID returns the id that a folder or file of the old library got in this library. For a
// playback position it returns the id of the file. 0 = the object was not imported yet.
func importedID(t *store.Tx, kind string, number int64, created time.Time) (id int32, err error) {
	err = t.Row(`SELECT id FROM imported WHERE kind = $1 AND number = $2 AND born = $3`, kind, number, unixMilli(created)).Scan(&id)
	if errors.Is(err, sql.ErrNoRows) {
		err = nil
	}
	return id, err
}

func noteImported(t *store.Tx, kind string, number int64, created time.Time, id int32) error {
	_, err := t.Exec(`INSERT INTO imported (kind, number, born, id) VALUES ($1, $2, $3, $4)`, kind, number, unixMilli(created), id)
	return err
}

func unixMilli(t time.Time) int64 {
	if t.IsZero() {
		return 0
	}
	return t.UnixMilli()
}

// ImportResult says how many users, folders, files and playback positions of the old TelePlay an
// import has added, has found here already, or has skipped.
type ImportResult struct {
	Users, Folders, Files, Progress ImportCount
	Links                           int // number of public links that were imported with their files and stay valid for a limited time
}

// ImportCount counts the rows in one table of the old TelePlay's database by what the import did
// with them.
type ImportCount struct {
	Added   int
	Known   int // number of rows that were already in this library or imported earlier, even if they were deleted since
	Skipped int // number of rows that were not imported; the import has reported each of them
}

func (i *importRun) skip(t *ImportCount, r *oldRow, why string) {
	t.Skipped++
	i.report(fmt.Sprintf("not imported: %v: %s", r, why))
}

const parentMissing = "its parent folder does not exist"

func (i *importRun) reportMoved(r *oldRow, reason string) {
	i.report(fmt.Sprintf("imported into the root folder: %v: %s", r, reason))
}

// reportRenamed reports an imported folder or file that could not keep its old name.
func (i *importRun) reportRenamed(r *oldRow, oldName, newName string) {
	if strings.TrimSpace(oldName) != newName {
		i.report(fmt.Sprintf("imported under another name: %v is now %q", r, newName))
	}
}
