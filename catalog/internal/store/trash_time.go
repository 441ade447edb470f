package store

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
)

// clockTolerance is how far the node's clock and the trusted one may differ, and still count as the same.
const clockTolerance = 10 * time.Minute

// TrashTime returns the time of a deletion in this transaction, by the later of both clocks. With a slow one, the trash
// would expire as soon as the clock is corrected. If the trusted time is unknown, ConfirmTrashTimes makes up for that.
func (t *Tx) TrashTime() time.Time {
	trusted := t.DB.TrustedNow()
	t.unconfirmed = t.unconfirmed || trusted.IsZero()
	if trusted.Sub(t.Now) > clockTolerance {
		return trusted.UTC().Truncate(time.Millisecond)
	}
	return t.Now
}

// ConfirmTrashTimes lets the time in the trash begin now for what was deleted while the trusted time was unknown, because the
// node's clock may have been slow then. A clock that is even ahead of the trusted time was not.
func (d *DB) ConfirmTrashTimes(ctx context.Context, trusted time.Time) error {
	scan := func(s Scanner) (at time.Time, err error) { err = s.Scan((*sqldb.Time)(&at)); return at, err }
	times, err := ReadList(ctx, d, "read the unconfirmed times of deletions", scan, `SELECT deleted_at FROM unconfirmed_times ORDER BY 1 DESC`)
	for i := 0; i < len(times) && err == nil; i++ {
		at, now := times[i], trusted.Add(-time.Duration(i)*time.Millisecond) // equal times would make one item of two
		err = d.Write(ctx, "confirm the time of a deletion", func(t *Tx) error {
			if now.Sub(at) <= clockTolerance || t.Now.Sub(trusted) > clockTolerance {
				now = at
			}
			for _, statement := range []string{
				`UPDATE files SET deleted_at = $2, replaced_at = CASE WHEN replaced_at = $1 THEN $2 ELSE replaced_at END,
					held_at = CASE WHEN held_at = $1 THEN $2 ELSE held_at END WHERE deleted_at = $1`,
				`UPDATE folders SET deleted_at = $2 WHERE deleted_at = $1`,
				`UPDATE left_shares SET deleted_at = $2 WHERE deleted_at = $1`,
			} {
				if _, err := t.Exec(statement, sqldb.Time(at), sqldb.Time(now)); err != nil {
					return err
				}
			}
			_, err := t.Exec(`DELETE FROM unconfirmed_times WHERE deleted_at = $1`, sqldb.Time(at))
			return err
		})
	}
	return err
}
