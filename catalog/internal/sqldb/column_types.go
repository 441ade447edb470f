package sqldb

import (
	"database/sql/driver"
	"encoding/json"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5/pgtype"
)

// Time is a time in a column of the database. SQLite stores it as milliseconds since 1970, and
// PostgreSQL as a timestamptz in whole milliseconds. Both store the zero time as NULL.
type Time time.Time

// TimestamptzValue converts the time for the PostgreSQL driver. The SQLite driver calls Value
// instead.
func (s Time) TimestamptzValue() (pgtype.Timestamptz, error) {
	t := time.Time(s)
	return pgtype.Timestamptz{Time: t.Truncate(time.Millisecond), Valid: !t.IsZero()}, nil
}

func (s Time) Value() (driver.Value, error) {
	if t := time.Time(s); !t.IsZero() {
		return t.UnixMilli(), nil
	}
	return nil, nil
}

func (s *Time) Scan(v any) error {
	switch v := v.(type) {
	case nil:
		*s = Time{}
	case int64:
		*s = Time(time.UnixMilli(v).UTC())
	case time.Time:
		*s = Time(v.UTC())
	default:
		return fmt.Errorf("a time column of the database contains a value of type %T", v)
	}
	return nil
}

// Millis reads a time as ms since 1970, and NULL as 0.
type Millis int64

func (m *Millis) Scan(v any) error {
	at := Time(time.UnixMilli(0))
	if v != nil {
		if err := at.Scan(v); err != nil {
			return err
		}
	}
	*m = Millis(time.Time(at).UnixMilli())
	return nil
}

// NullID is an id in a column that may be NULL. The id 0 is stored as NULL, because a foreign key
// accepts NULL but not 0.
type NullID int32

func (r NullID) Value() (driver.Value, error) {
	if r == 0 {
		return nil, nil
	}
	return int64(r), nil
}

func (r *NullID) Scan(v any) error {
	switch v := v.(type) {
	case nil:
		*r = 0
	case int64:
		*r = NullID(v)
	default:
		return fmt.Errorf("an id column of the database contains a value of type %T", v)
	}
	return nil
}

// NullIfZero returns v as the value of a column, or NULL if v is 0. Here 0 means that the value is
// unknown.
func NullIfZero[T int | int32 | int64](v T) any {
	if v == 0 {
		return nil
	}
	return v
}

// NullText is the text of a column that may be NULL. NULL is read as "".
type NullText string

func (w *NullText) Scan(v any) error {
	switch v := v.(type) {
	case nil:
		*w = ""
	case string:
		*w = NullText(v)
	default:
		return fmt.Errorf("a text column of the database contains a value of type %T", v)
	}
	return nil
}

// JSON writes a Go value to a column of the database as JSON text, and reads it back. NULL leaves the
// value unchanged.
type JSON[T any] struct{ v *T }

// AsJSON returns the argument, or the target of Scan, for a column that has *v as JSON.
func AsJSON[T any](v *T) JSON[T] { return JSON[T]{v} }

func (j JSON[T]) Value() (driver.Value, error) {
	b, err := json.Marshal(j.v)
	return string(b), err
}

func (j JSON[T]) Scan(v any) error {
	if v == nil {
		return nil
	}
	s, ok := v.(string)
	if !ok {
		return fmt.Errorf("a JSON column of the database contains a value of type %T", v)
	}
	return json.Unmarshal([]byte(s), j.v)
}
