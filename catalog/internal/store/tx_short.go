package store

import "context"

// Read is DB.Read for a function that returns a value.
func Read[T any](ctx context.Context, d *DB, what string, f func(*Tx) (T, error)) (T, error) {
	return valueFrom(ctx, d.Read, what, f)
}

// Write is DB.Write for a function that returns a value.
func Write[T any](ctx context.Context, d *DB, what string, f func(*Tx) (T, error)) (T, error) {
	return valueFrom(ctx, d.Write, what, f)
}

func valueFrom[T any](ctx context.Context, run func(context.Context, string, func(*Tx) error) error, what string, f func(*Tx) (T, error)) (v T, err error) {
	err = run(ctx, what, func(t *Tx) (err error) {
		v, err = f(t)
		return err
	})
	return v, err
}

// ReadList is List in a transaction of its own.
func ReadList[T any](ctx context.Context, d *DB, what string, scan func(Scanner) (T, error), query string, args ...any) ([]T, error) {
	return Read(ctx, d, what, func(t *Tx) ([]T, error) { return List(t, scan, query, args...) })
}

// ReadValue runs a query for one row with one column in a transaction of its own.
func ReadValue[T any](ctx context.Context, d *DB, what, query string, args ...any) (v T, err error) {
	err = d.Read(ctx, what, func(t *Tx) error { return t.Row(query, args...).Scan(&v) })
	return v, err
}

// Exists is Tx.Exists in a transaction of its own.
func Exists(ctx context.Context, d *DB, what, query string, args ...any) (bool, error) {
	return Read(ctx, d, what, func(t *Tx) (bool, error) { return t.Exists(query, args...) })
}

// Exec is Tx.Exec in a transaction of its own.
func Exec(ctx context.Context, d *DB, what, query string, args ...any) error {
	_, err := Write(ctx, d, what, func(t *Tx) (int64, error) { return t.Exec(query, args...) })
	return err
}

// WithView returns a function for a transaction that calls f with the view of a user.
func WithView(user int32, f func(*Tx, *View) error) func(*Tx) error {
	return func(t *Tx) error {
		v, err := t.View(user)
		if err != nil {
			return err
		}
		return f(t, v)
	}
}
