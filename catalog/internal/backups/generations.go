package backups

import (
	"context"
	"crypto/sha256"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Lineage returns the library's generation and runs. Before the first call of Bind it returns the zero value.
func (bs Backups) Lineage(ctx context.Context) (teleplay.Lineage, error) {
	return store.Read(ctx, bs.DB, "read the generation of the library", lineage)
}

func lineage(t *store.Tx) (teleplay.Lineage, error) {
	rows, err := store.List(t, func(s store.Scanner) (l teleplay.Lineage, err error) {
		var secret []byte
		err = s.Scan(&l.Generation, &l.Provisional, sqldb.AsJSON(&l.Runs), &l.Changes, &l.ListKey, &secret)
		if len(l.ListKey) == 0 {
			l.ListKey = listKey(secret)
		}
		return l, err
	}, `SELECT generation, provisional, runs, urgent_changes, list_key, secret FROM backups`)
	if len(rows) == 0 {
		return teleplay.Lineage{}, err
	}
	return rows[0], err
}

// listKey is derived and not random, because an old backup and its old machine must get the same key without meeting.
func listKey(secret []byte) []byte {
	sum := sha256.Sum256(append([]byte("list key/"), secret...))
	return sum[:]
}

// generationIDs is how many numbers a generation can get in one millisecond. All numbers stay below 2^53, so JSON can hold them.
const generationIDs = 1000

// BeginGeneration gives the library a generation above its own, above another one, and above all that have begun
// before a time, which may be zero.
func (bs Backups) BeginGeneration(ctx context.Context, above uint64, now time.Time, provisional bool) error {
	return bs.DB.Write(ctx, "begin a generation of the library", func(t *store.Tx) error {
		l, err := lineage(t)
		if err != nil {
			return err
		}
		id, err := t.RandomBelow(generationIDs)
		if err != nil {
			return err
		}
		tick := max(max(l.Generation, above)/generationIDs+1, uint64(max(0, now.UnixMilli())))
		if !l.Provisional || provisional { // the first leader keeps what the restore has noted
			l.Runs = []string{}
		}
		_, err = t.Exec(`UPDATE backups SET generation = $1, provisional = $2, runs = $3`, int64(tick*generationIDs+id), provisional, sqldb.AsJSON(&l.Runs))
		return err
	})
}

// AdoptGeneration must come before the first Bind. A new library continues the generation of its node, so that this node
// leads it, and the others follow. It does nothing to an existing library.
func (bs Backups) AdoptGeneration(ctx context.Context, generation uint64) error {
	return bs.DB.Write(ctx, "store the generation of a new library", func(t *store.Tx) error {
		if exists, err := t.Exists(`SELECT 1 FROM backups`); err != nil || exists {
			return err
		}
		if err := t.AddBackupState(); err != nil {
			return err
		}
		_, err := t.Exec(`UPDATE backups SET generation = $1`, int64(generation))
		return err
	})
}

// maxRuns is enough, because each leader adds the run that it finds in the list together with its own.
const maxRuns = 8

// AddRuns makes these the newest of Lineage.Runs.
func (bs Backups) AddRuns(ctx context.Context, runs ...string) error {
	return bs.DB.Write(ctx, "store the runs of the library", func(t *store.Tx) error {
		l, err := lineage(t)
		if err != nil {
			return err
		}
		all := append(slices.DeleteFunc(l.Runs, func(run string) bool { return slices.Contains(runs, run) }), runs...)
		all = all[max(0, len(all)-maxRuns):]
		_, err = t.Exec(`UPDATE backups SET runs = $1`, sqldb.AsJSON(&all))
		return err
	})
}

// HoldDeletions is for a database that may be older than another one of its library, in which people may have rescued
// files. What is in the trash now no longer expires, and the posts that wait for their deletion stay in the channel.
func (bs Backups) HoldDeletions(ctx context.Context) error {
	return bs.DB.Write(ctx, "hold the trash and drop pending deletions", func(t *store.Tx) error {
		if _, err := t.Exec(`DELETE FROM channel_deletes`); err != nil {
			return err
		}
		return keepRestoredTrash(t)
	})
}
