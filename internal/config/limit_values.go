package config

import (
	"cmp"
	"encoding"
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"time"
)

// byteLimit is the most bytes that background traffic may have in a second or a day; 0 = no limit.
type byteLimit int64

func (v *byteLimit) UnmarshalText(b []byte) error { return v.read(b, 16) }

func (v *byteLimit) read(b []byte, leastKiB int64) error {
	n, err := parseSize(string(b))
	if err != nil {
		return err
	}
	const tooLow = "is below %dKiB: write a size with its unit, like 2MiB, or remove the setting to have no limit"
	return accept(v, byteLimit(n), n >= leastKiB<<10, reason(fmt.Sprintf(tooLow, leastKiB)))
}

// uploadLimit is higher than the lowest byteLimit, so that a part of 512 KiB arrives within its time limit.
type uploadLimit byteLimit

func (v *uploadLimit) UnmarshalText(b []byte) error { return (*byteLimit)(v).read(b, 32) }

// hours is a part of each day, which may cross midnight.
type hours struct{ first, count int }

func (v *hours) UnmarshalText(b []byte) error {
	before, after, _ := strings.Cut(string(b), "-")
	from, badFrom := strconv.ParseUint(strings.TrimSpace(before), 10, 8)
	to, badTo := strconv.ParseUint(strings.TrimSpace(after), 10, 8)
	ok := badFrom == nil && badTo == nil && from < 24 && to <= 24 && from != to
	return accept(v, hours{int(from), int(to+23-from)%24 + 1}, ok, "must be two different hours from 0 to 24, like 2-6 or 23-5")
}

// Has reports whether a time is in the hours, in its own time zone.
func (v hours) Has(t time.Time) bool { return (t.Hour()+24-v.first)%24 < v.count }

func (v hours) String() string { return fmt.Sprintf("%d-%d", v.first, (v.first+v.count+23)%24+1) }

// SetLimit gives a setting for background traffic another value; "" = its default. It does not change Vars.
func (s *Settings) SetLimit(name, text string) error {
	f := fieldOf(name)
	field := reflect.ValueOf(s).Elem().FieldByIndex(f.Index)
	if text = cmp.Or(text, f.Tag.Get("envDefault")); text == "" {
		field.SetZero()
		return nil
	}
	return field.Addr().Interface().(encoding.TextUnmarshaler).UnmarshalText([]byte(text))
}
