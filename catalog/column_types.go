package catalog

import (
	"database/sql/driver"
	"encoding/json"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5/pgtype"
)

// dbTime is a time in a column of the database. SQLite stores it as milliseconds since 1970, and
// PostgreSQL as a timestamptz in whole milliseconds. Both store the zero time as NULL.
type dbTime time.Time

// TimestamptzValue converts the time for the PostgreSQL driver. The SQLite driver calls Value
// instead.
func (s dbTime) TimestamptzValue() (pgtype.Timestamptz, error) {
	t := time.Time(s)
	return pgtype.Timestamptz{Time: t.Truncate(time.Millisecond), Valid: !t.IsZero()}, nil
}

func (s dbTime) Value() (driver.Value, error) {
	if t := time.Time(s); !t.IsZero() {
		return t.UnixMilli(), nil
	}
	return nil, nil
}

func (s *dbTime) Scan(v any) error {
	switch v := v.(type) {
	case nil:
		*s = dbTime{}
	case int64:
		*s = dbTime(time.UnixMilli(v).UTC())
	case time.Time:
		*s = dbTime(v.UTC())
	default:
		return fmt.Errorf("a time column of the database contains a value of type %T", v)
	}
	return nil
}

// nullID is an id in a column that may be NULL. The id 0 is stored as NULL, because a foreign key
// accepts NULL but not 0.
type nullID int32

func (r nullID) Value() (driver.Value, error) {
	if r == 0 {
		return nil, nil
	}
	return int64(r), nil
}

func (r *nullID) Scan(v any) error {
	switch v := v.(type) {
	case nil:
		*r = 0
	case int64:
		*r = nullID(v)
	default:
		return fmt.Errorf("an id column of the database contains a value of type %T", v)
	}
	return nil
}

// nullIfZero returns v as the value of a column, or NULL if v is 0. Here 0 means that the value is
// unknown.
func nullIfZero[T int | int32 | int64](v T) any {
	if v == 0 {
		return nil
	}
	return v
}

// nullText is the text of a column that may be NULL. NULL is read as "".
type nullText string

func (w *nullText) Scan(v any) error {
	switch v := v.(type) {
	case nil:
		*w = ""
	case string:
		*w = nullText(v)
	default:
		return fmt.Errorf("a text column of the database contains a value of type %T", v)
	}
	return nil
}

// asJSON writes a Go value to a column of the database as JSON text, and reads it back. NULL leaves the
// value unchanged.
type asJSON[T any] struct{ v *T }

func (j asJSON[T]) Value() (driver.Value, error) {
	b, err := json.Marshal(j.v)
	return string(b), err
}

func (j asJSON[T]) Scan(v any) error {
	if v == nil {
		return nil
	}
	s, ok := v.(string)
	if !ok {
		return fmt.Errorf("a JSON column of the database contains a value of type %T", v)
	}
	return json.Unmarshal([]byte(s), j.v)
}
