// Package shapes makes the JSON objects that many routes of the API share: files, folders, series and works.
// openapi.json describes them. An object of only one route is beside its handler.
//
// Every field is always present, unless it has omitempty: some apps of an older TelePlay fail if a field that
// they know is missing.
package shapes

import (
	"time"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/keep/athome"
)

// Maker makes the objects for one response.
type Maker struct {
	Access  *access.Checker
	Channel int64 // ID of the storage channel
	Now     func() time.Time
	Badges  athome.Badges // what is at home, and what the viewer keeps
}

// Timestamp returns a time in the format of the API: RFC 3339 in UTC with milliseconds. The zero
// time becomes the beginning of 1970.
func Timestamp(t time.Time) string {
	if t.IsZero() {
		t = time.Unix(0, 0)
	}
	return t.UTC().Format("2006-01-02T15:04:05.000Z")
}

// NullIfEmpty returns nil if s is empty, so that the JSON value becomes null. Otherwise it returns
// a pointer to s.
func NullIfEmpty(s string) *string {
	if s == "" {
		return nil
	}
	return &s
}

// NullIfZero returns nil if n is 0, so that the JSON value becomes null. Otherwise it returns a
// pointer to n.
func NullIfZero[N int | int32](n N) *N {
	if n == 0 {
		return nil
	}
	return &n
}
