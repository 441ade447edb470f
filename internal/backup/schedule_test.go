package backup

import (
	"slices"
	"testing"
	"time"
)

// TestCopiesOfAHundredDays makes a copy each night, and ten more on every third day.
func TestCopiesOfAHundredDays(t *testing.T) {
	var copies []Copy
	posts, now := int32(0), time.Time{}
	for day := range 100 {
		for i := range 1 + 10*max(0, 1-day%3) {
			now = time.Date(2026, 1, 1+day, nightHour+i, day%2, 0, 0, time.UTC)
			next := nextCopy(copies, now)
			if len(copies) > 0 && next.Message == copies[0].Message {
				t.Fatalf("on %v the newest copy is replaced", now)
			}
			if next.Message == 0 {
				posts++
				next.Message = posts
			}
			copies = slices.Insert(slices.DeleteFunc(copies, func(c Copy) bool { return c.Message == next.Message }), 0, next)
		}
		days := map[int]bool{}
		for _, c := range copies {
			days[int(now.Truncate(24*time.Hour).Sub(c.Made.Truncate(24*time.Hour)).Hours()/24)] = true
		}
		for age := range min(day+1, 6) {
			if !days[age] {
				t.Fatalf("on %v there is no copy that is %d days old: %v", now, age, days)
			}
		}
		if age := now.Sub(copies[len(copies)-1].Made); day > 30 && (age < 20*24*time.Hour || age > 29*24*time.Hour) {
			t.Fatalf("on %v the oldest copy has the age %v, want three to four weeks", now, age)
		}
	}
	if posts != 11 {
		t.Errorf("the copies have needed %d posts, want 11", posts)
	}
}
