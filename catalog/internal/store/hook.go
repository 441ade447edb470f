package store

import (
	"context"
	"errors"
)

// Hook lets tests watch, delay and fail transactions; see package dbtest. It is called before each transaction with its description,
// and again after it has succeeded. The caller of the transaction gets the hook's error. A reused recent read counts as a transaction.
type Hook func(ctx context.Context, what string, succeeded bool) error

// ErrSkip from a Hook makes the transaction succeed without running.
var ErrSkip = errors.New("skip the transaction")

func (d *DB) withHook(ctx context.Context, what string, run func() error) error {
	hook := d.Hook.Load()
	if hook == nil {
		return run()
	}
	err := (*hook)(ctx, what, false)
	if err == nil {
		err = run()
	}
	if err == nil {
		err = (*hook)(ctx, what, true)
	}
	if errors.Is(err, ErrSkip) {
		return nil
	}
	return err
}
