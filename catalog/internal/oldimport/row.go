package oldimport

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/store"
)

// oldRow is a row in the database of the old TelePlay. SQLite stores values of any type in any
// column, so each value is checked when it is read. An invalid number is noted in the field
// problems and read as 0.
type oldRow struct {
	table    string
	columns  []string
	values   []any
	problems []string
}

func (r *oldRow) value(column string) any { return r.values[slices.Index(r.columns, column)] }

func (r *oldRow) addProblem(column string) {
	r.problems = append(r.problems, fmt.Sprintf("the column %s has the invalid value %v", column, r.value(column)))
}

// number returns an integer from a column; NULL counts as 0. If the value is not an integer from
// low to high, number returns 0 and notes this in r.problems.
func (r *oldRow) number(column string, low, high int64) int64 {
	n, ok := int64(0), true
	switch v := r.value(column).(type) {
	case nil:
	case int64:
		n = v
	case float64:
		n, ok = int64(v), v == math.Trunc(v) && math.Abs(v) < 1<<53
	default:
		ok = false
	}
	if !ok || n < low || n > high {
		r.addProblem(column)
		return 0
	}
	return n
}

func (r *oldRow) rowID() int64 { return r.number("id", 1, math.MaxInt64) }

// id returns the id of another row to which the column refers; NULL gives 0.
func (r *oldRow) id(column string) int64 { return r.number(column, 0, math.MaxInt64) }

// seconds returns a number of seconds from a column, such as a duration; NULL gives 0.
func (r *oldRow) seconds(column string) float64 {
	if v, ok := r.value(column).(float64); ok && v >= 0 && v <= store.MaxSeconds {
		return v
	}
	return float64(r.number(column, 0, store.MaxSeconds))
}

func (r *oldRow) text(column string) string {
	switch v := r.value(column).(type) {
	case nil:
		return ""
	case string:
		return v
	case []byte:
		return string(v)
	default:
		return fmt.Sprint(v)
	}
}

func (r *oldRow) boolean(column string) bool {
	switch v := r.value(column).(type) {
	case bool:
		return v
	case int64:
		return v != 0
	}
	return false
}

// time returns a time from a column of the old database, which stores times in UTC. If the column
// has no valid time, it returns the second argument, so that the row can still be imported.
func (r *oldRow) time(column string, otherwise time.Time) time.Time {
	t, ok := r.value(column).(time.Time)
	if !ok {
		t, _ = time.Parse("2006-01-02 15:04:05", r.text(column)) // time.Parse also accepts fractions of a second, which the layout does not have
	}
	if t.Year() < 1970 || t.Year() > 9999 {
		return otherwise
	}
	return t.UTC().Truncate(time.Millisecond)
}

// String describes a row of the old database in messages to people, for example as: file 12
// "Film.mkv".
func (r *oldRow) String() string {
	kind := map[string]string{"users": "user", "folders": "folder", "files": "file", "watch_progress": "progress"}[r.table]
	s := fmt.Sprintf("%s %v", kind, r.value("id"))
	for _, column := range []string{"name", "file_name", "first_name"} {
		if slices.Contains(r.columns, column) {
			s += fmt.Sprintf(" %q", shorten(r.text(column), 80))
		}
	}
	return s
}

// shorten cuts a text off after the given number of characters, for messages to people.
func shorten(s string, most int) string {
	if runes := []rune(s); len(runes) > most {
		return strings.TrimSpace(string(runes[:most])) + "…"
	}
	return s
}
