package progress_test

import (
	"math/rand/v2"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/progress"
)

func TestWhatIsAClip(t *testing.T) {
	const mb = 1 << 20
	file := func(name string, minutes float64, size int64) progress.Measure {
		return progress.Measure{Name: "Tide (2001) " + name + ".mkv", Length: 60 * minutes, Size: size}
	}
	film, double := file("720p", 90, 1000*mb), file("720p", 180, 2000*mb)
	double.Episodes = 2
	for name, c := range map[string]struct {
		file, full progress.Measure
		want       bool
	}{
		"trailer":                   {file("1080p", 2, 1500*mb), film, true},
		"half":                      {file("1080p", 45, 1000*mb), film, true},
		"clip with a cut's name":    {file("Extended", 1, 300*mb), film, true},
		"stump":                     {file("1080p", 90, mb/4), film, true},
		"broken download":           {file("1080p", 90, 150*mb), film, true},
		"unread clip":               {file("1080p", 0, 30*mb), film, true},
		"clip of an unread film":    {file("1080p", 1, 30*mb), file("720p", 0, 1000*mb), true},
		"both unread":               {file("", 0, mb/25), file("", 0, 1000*mb), true},
		"stump that claims a day":   {film, file("1080p", 1440, mb), false},
		"stump that claims a year":  {file("1080p", 500_000, mb), film, true},
		"trailer of a small film":   {file("2160p", 2, 300*mb), file("720p", 90, 40*mb), true},
		"small film with a trailer": {file("720p", 90, 40*mb), file("2160p", 2, 300*mb), false},
		"unread version":            {file("1080p", 0, 900*mb), film, false},
		"unknown size":              {file("1080p", 90, 0), film, false},
		"version for a phone":       {file("360p", 90, 150*mb), file("2160p", 90, 60_000*mb), false},
		"without adverts":           {file("1080p", 63, 900*mb), film, false},
		"beside a very long cut":    {film, file("Extended", 200, 3000*mb), false},
		"beside a double episode":   {film, double, false},
	} {
		if got := c.file.IsClipOf(c.full); got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

func TestNoTwoFilesAreClipsOfEachOther(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	file := func() progress.Measure {
		return progress.Measure{Name: "Tide 1080p.mkv", Length: float64(r.IntN(1 << r.IntN(16))), Size: r.Int64N(1 << r.IntN(36)), Episodes: r.IntN(4)}
	}
	for range 5000 {
		if a, b := file(), file(); a.IsClipOf(a) || (a.IsClipOf(b) && b.IsClipOf(a)) {
			t.Fatalf("%+v and %+v", a, b)
		}
	}
}
