package store

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"strconv"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// keysPerTransaction is how many files or folders one transaction of RefreshKeys changes at most. With
// this number a transaction ends within the time limit of the database even if the disk is slow.
const keysPerTransaction = 500

// RefreshKeys computes the keys of all files and folders again if another version of this program
// has stored them (see keysVersion). If it is interrupted, the next start repeats it.
func (d *DB) RefreshKeys(ctx context.Context) error {
	var stored int
	var hasFiles bool
	if err := d.Read(ctx, "read the version of the stored keys", func(t *Tx) error {
		return t.Row(`SELECT version, EXISTS (SELECT 1 FROM files) FROM stored_keys`).Scan(&stored, &hasFiles)
	}); err != nil || stored == keysVersion {
		return err
	}
	if hasFiles {
		d.Log.Info("computing the keys for searching and sorting of all names; this can take minutes in a large library")
	}
	began, names := time.Now(), 0
	for _, table := range d.keyTables() {
		for last, n := int32(0), keysPerTransaction; n == keysPerTransaction; names += n {
			var changed []works.File
			if err := d.Write(ctx, "compute the keys of names", func(t *Tx) (err error) {
				changed, err = t.refreshBatch(table, last)
				return err
			}); err != nil {
				return err
			}
			if n = len(changed); n > 0 {
				last = changed[n-1].ID
			}
		}
	}
	if err := Exec(ctx, d, "store the version of the keys", `UPDATE stored_keys SET version = $1`, keysVersion); err != nil {
		return err
	}
	if hasFiles {
		d.Log.Info("the keys for searching and sorting are complete", "names", names, "took", time.Since(began).Round(time.Millisecond))
	}
	return nil
}

// keyTable is a table with keys that RefreshKeys computes.
type keyTable struct {
	read   string                   // SQL that reads the id, the name, ReadsAs and the kind of each row
	update string                   // SQL that sets the keys of the row r to those in the JSON list j.value, which begins with the id
	keys   func(f works.File) []any // returns the new keys of a file or folder, in the order of this list
}

func (d *DB) keyTables() []keyTable {
	nameSort := `name_sort = ` + d.Dialect.Unhex(`j.value ->> 1`)
	return []keyTable{
		{`SELECT id, name, '', '' FROM folders`, `UPDATE folders AS r SET ` + nameSort,
			func(f works.File) []any { return []any{hex.EncodeToString(SortKey(f.Name))} }},
		{`SELECT id, file_name, reads_as, file_type FROM files`, `UPDATE files AS r SET ` + nameSort + `,
			name_key = j.value ->> 2, series = j.value ->> 3, episode = CAST(j.value ->> 4 AS BIGINT),
			is_episode = (j.value ->> 5) = 'true', film_key = j.value ->> 6, subtitle_key = j.value ->> 7, subtitle_base = j.value ->> 8`,
			func(f works.File) []any {
				k := KeysReadAs(f.Name, f.ReadsAs, f.Kind)
				return []any{hex.EncodeToString(k.Sort), k.Text, k.Series, k.Order, strconv.FormatBool(k.IsEpisode), k.Film, k.Subtitle, k.Base}
			}},
	}
}

// refreshBatch computes the keys of the rows that follow the id last, and returns these rows. It
// changes all of them with one statement: on PostgreSQL, triggers update the stored file counts after
// each statement that changes files, which would take far longer than the changes themselves. It also
// corrects the kind of the few documents whose extensions say that they are films, songs or images.
func (t *Tx) refreshBatch(table keyTable, last int32) ([]works.File, error) {
	rows, err := List(t, func(s Scanner) (f works.File, err error) {
		err = s.Scan(&f.ID, &f.Name, &f.ReadsAs, &f.Kind)
		return f, err
	}, table.read+` WHERE id > $1 ORDER BY id LIMIT $2`, last, keysPerTransaction)
	if err != nil {
		return nil, err
	}
	keys := make([][]any, len(rows))
	for i, f := range rows {
		// The first release called films and songs documents if the sender's app had the wrong type.
		if kind, known := teleplay.KindByName(f.Name); f.Kind == teleplay.Document && known && kind != f.Kind {
			f.Kind = kind
			if _, err := t.Exec(`UPDATE files SET file_type = $2 WHERE id = $1`, f.ID, f.Kind); err != nil {
				return nil, err
			}
		}
		keys[i] = append([]any{f.ID}, table.keys(f)...)
	}
	text, err := json.Marshal(keys)
	if err == nil {
		err = t.RaiseTimeout()
	}
	if err == nil {
		_, err = t.Exec(table.update+` FROM `+t.DB.Dialect.JSONRows("$1")+` WHERE r.id = CAST(j.value ->> 0 AS INTEGER)`, string(text))
	}
	return rows, err
}
