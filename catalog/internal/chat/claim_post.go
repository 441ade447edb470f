package chat

import (
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// AttachedInStorage is the end of a query for the addresses a of people's own posts in the current storage channel.
const AttachedInStorage = ` FROM post_addresses a WHERE a.attached AND a.channel = ` + store.CurrentChannel

// ClaimPost is called for a new stored file whose post may have no note, because an old version has made it. A scan or a
// rebuild has then taken the post for a person's. The stored file takes the place of that attached one, so the post is
// in the library only once. Old versions have posted only in the first channel.
func ClaimPost(t *store.Tx, stored teleplay.File) error {
	const query = `SELECT number FROM post_addresses WHERE attached AND channel = ` + store.FirstChannel + ` AND message = $1`
	numbers, err := store.List(t, store.ScanID, query, stored.Message)
	if err != nil {
		return err
	}
	for _, number := range numbers {
		if err := claimNumber(t, stored, number); err != nil {
			return err
		}
	}
	return nil
}

func claimNumber(t *store.Tx, stored teleplay.File, number int32) error {
	files, err := store.List(t, store.ScanFile, store.SelectFileAsOwner+`WHERE f.id IN (SELECT file_id`+store.FromPost+`)`, number)
	if err != nil || len(files) == 0 {
		return err
	}
	attached := files[0]
	if attached.Joined && attached.Deleted.IsZero() { // its other pieces stay
		if _, err := SeparateFile(t, attached); err != nil {
			return err
		}
		return claimNumber(t, stored, number)
	}
	if err := t.Plays().Replace(attached.ID, stored.ID); err != nil {
		return err
	}
	if err := t.Entries().Replace(attached.ID, stored.ID); err != nil {
		return err
	}
	for _, table := range []string{"favorites", "keeps", "film_choices"} {
		if _, err := t.Exec(`UPDATE `+table+` SET file_id = $2 WHERE file_id = $1`, attached.ID, stored.ID); err != nil {
			return err
		}
	}
	age, err := removeFiles(t, attached)
	if err != nil || age.min == nil {
		return err
	}
	return t.UpdateRows(stored.User, []int32{stored.ID}, `UPDATE files SET min_age = $3, age_inherited = $4`, *age.min, age.inherited)
}
