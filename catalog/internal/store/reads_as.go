package store

import (
	"cmp"
	"database/sql"
	"errors"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// A post often says more than the name of its file. The column reads_as has that as a file name (teleplay.Upload.ReadsAs).
// It decides the work of the file and the next video, until a person renames the file.

// SetReadsAs stores what the post of a file says now, and announces a change; "" = the name counts. It does nothing
// for a file that a person has renamed, or that does not exist.
func (t *Tx) SetReadsAs(file int32, readsAs string) error {
	var f teleplay.File
	var trashed bool
	readsAs = sanitizeReadsAs(readsAs)
	err := t.Row(`SELECT user_id, file_name, file_type, deleted_at IS NOT NULL FROM files WHERE id = $1 AND NOT renamed AND reads_as <> $2`,
		file, readsAs).Scan(&f.User, &f.Name, &f.Kind, &trashed)
	if errors.Is(err, sql.ErrNoRows) {
		return nil
	} else if err != nil {
		return err
	}
	_, err = t.Exec(`UPDATE files SET `+SetKeys+`, reads_as = $10 WHERE id = $1`, KeysReadAs(f.Name, readsAs, f.Kind).Values(file, readsAs)...)
	if err != nil || trashed {
		return err
	}
	return t.Announce(f.User, "file", "changed", file)
}

// ReadName returns the name by which a file is grouped.
func (t *Tx) ReadName(f teleplay.File) (string, error) {
	var readsAs string
	err := t.Row(`SELECT reads_as FROM files WHERE id = $1`, f.ID).Scan(&readsAs)
	return cmp.Or(readsAs, f.Name), err
}

// KeysReadAs is KeysOf for a file that may be read as another name. It is sorted by its own name, and found by both.
func KeysReadAs(name, readsAs string, kind teleplay.FileKind) fileKeys {
	k := KeysOf(name, kind)
	if readsAs != "" && readsAs != name {
		read := KeysOf(readsAs, kind)
		k.Text += " " + read.Text
		k.Series, k.Order, k.IsEpisode, k.Film = read.Series, read.Order, read.IsEpisode, read.Film
	}
	return k
}

func sanitizeReadsAs(readsAs string) string {
	if readsAs == "" {
		return ""
	}
	return SanitizeName(readsAs)
}
