package store

import (
	"bytes"
	"context"
	"database/sql"
	"errors"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// AnswerLifetime is how long the catalog keeps the response to a write request with an
	// Idempotency-Key.
	AnswerLifetime = 24 * time.Hour
	// maxAnswers is how many responses to write requests with an Idempotency-Key the catalog keeps
	// for each user. For each further response the oldest one is deleted. If a client repeats a
	// request whose response was deleted, the request runs again.
	maxAnswers = 10_000
)

// txKey is the context key under which Once passes its transaction to the function that it runs.
type txKey struct{}

// Once runs a write request of a user only once, even if the client repeats it with the same
// Idempotency-Key within a day. The first call runs the function f and stores the response that f
// returns. Later calls return this response. The changes that f makes with its context and the
// response are one commit, so a crash can neither repeat the changes nor lose the response. If f
// fails, all of its changes are undone and the key can be used again. Once fails with ErrInvalid if
// the key was used for another request.
//
// All other writers wait until f returns, so f must not wait for anything but the catalog.
func (d *DB) Once(ctx context.Context, user int32, key string, request []byte, f func(context.Context) ([]byte, error)) (answer []byte, err error) {
	err = d.Write(ctx, "run request with an Idempotency-Key", func(t *Tx) error {
		var before []byte
		err := t.Row(`SELECT request, answer FROM answers WHERE user_id = $1 AND key = $2 AND created_at > $3`,
			user, key, sqldb.Time(t.Now.Add(-AnswerLifetime))).Scan(&before, &answer)
		switch {
		case err == nil && !bytes.Equal(before, request):
			return teleplay.Fail(teleplay.ErrInvalid, "", "This Idempotency-Key was already used for another request. Use a new key for each request.")
		case !errors.Is(err, sql.ErrNoRows):
			return err
		}
		if answer, err = f(context.WithValue(t.Ctx, txKey{}, t)); err != nil {
			return err
		}
		var n int64
		if err := t.Row(`SELECT coalesce(max(n), 0) + 1 FROM answers WHERE user_id = $1`, user).Scan(&n); err != nil {
			return err
		}
		if _, err := t.Exec(`DELETE FROM answers WHERE user_id = $1 AND (key = $2 OR n <= $3)`, user, key, n-maxAnswers); err != nil {
			return err
		}
		_, err = t.Exec(`INSERT INTO answers (user_id, key, n, request, answer, created_at)
			VALUES ($1, $2, $3, $4, $5, $6)`, user, key, n, request, answer, sqldb.Time(t.Now))
		return err
	})
	return answer, err
}

// A function that Once runs gets a context from Once. If ctx is based on such a context, outerTx
// returns the transaction of Once. Otherwise it returns nil.
func (d *DB) outerTx(ctx context.Context) *Tx {
	if t, _ := ctx.Value(txKey{}).(*Tx); t != nil && t.DB == d {
		return t
	}
	return nil
}

// InOnce reports whether ctx belongs to a call of Once, whose transaction each read and write then uses.
func (d *DB) InOnce(ctx context.Context) bool { return d.outerTx(ctx) != nil }
