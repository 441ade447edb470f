package logins

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
)

// SetPIN stores the hash of a user's PIN, and forgets the guesses; "" removes the PIN.
func (ps Profiles) SetPIN(ctx context.Context, user int32, hash string) error {
	return ps.DB.Write(ctx, "store a PIN", func(t *store.Tx) error {
		return t.NoteUrgentIf(t.Exec(`UPDATE users SET pin_hash = $2, pin_guesses = 0, pin_guessed_at = NULL WHERE id = $1`, user, hash))
	})
}

// CountGuess counts a guess of a user's PIN, and returns the hash of the PIN; "" = the user has none. wait says how
// long the next guess must wait after so many. If this guess is too early, CountGuess only returns the time that is left.
func (ps Profiles) CountGuess(ctx context.Context, user int32, wait func(guesses int) time.Duration) (hash string, left time.Duration, err error) {
	err = ps.DB.Write(ctx, "count a guess of a PIN", func(t *store.Tx) error {
		var stored string
		var guesses int
		var last time.Time
		if err := t.Row(`SELECT pin_hash, pin_guesses, pin_guessed_at FROM users WHERE id = $1`, user).
			Scan(&stored, &guesses, (*sqldb.Time)(&last)); err != nil {
			return sqldb.MapNoRows(err, "There is no such user.")
		}
		if d := wait(guesses); d > 0 && t.Now.Before(last.Add(d)) {
			left = last.Add(d).Sub(t.Now)
			return nil
		}
		hash = stored
		_, err := t.Exec(`UPDATE users SET pin_guesses = pin_guesses + 1, pin_guessed_at = $2 WHERE id = $1`, user, sqldb.Time(t.Now))
		return err
	})
	return hash, left, err
}

// ForgetGuesses sets the number of guesses of a user's PIN to 0.
func (ps Profiles) ForgetGuesses(ctx context.Context, user int32) error {
	return store.Exec(ctx, ps.DB, "forget the guesses of a PIN", `UPDATE users SET pin_guesses = 0, pin_guessed_at = NULL WHERE id = $1`, user)
}
