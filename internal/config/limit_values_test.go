package config

import (
	"fmt"
	"testing"
	"time"
)

func TestEachPairOfHours(t *testing.T) {
	for from := -1; from <= 25; from++ {
		for to := -1; to <= 25; to++ {
			var v hours
			valid := from >= 0 && from < 24 && to >= 0 && to <= 24 && from != to
			if err := v.UnmarshalText(fmt.Appendf(nil, "%d-%d", from, to)); (err == nil) != valid {
				t.Fatalf("%d-%d has the error %v", from, to, err)
			}
			for hour := 0; valid && hour < 24; hour++ {
				want := (from <= hour && hour < to) || (to < from && (from <= hour || hour < to))
				if v.Has(time.Date(2020, 1, 1, hour, 59, 0, 0, time.UTC)) != want {
					t.Errorf("%d-%d has the hour %d: %t, want %t", from, to, hour, !want, want)
				}
			}
		}
	}
}

func FuzzHours(f *testing.F) {
	for _, text := range []string{"2-6", "23 - 0", "0-24", "2", "2-6-8", "+2-6"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		var v, again hours
		if v.UnmarshalText([]byte(text)) == nil && (again.UnmarshalText([]byte(v.String())) != nil || again != v) {
			t.Errorf("%q is written as %v, which is read as %v", text, v, again)
		}
	})
}
